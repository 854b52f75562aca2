//! The calls of alert agents for a test that an administrator has asked for.

use std::collections::BTreeMap;

use pengine::Cib;

use super::agents::{AlertAgent, Selection};
use super::event::AlertEvent;
use super::{Alert, IncidentRecipient};
use crate::core::{CallEnd, CallResult, Digests, Member, Operation, RecordedResult};

/// The calls for the recipients of single events, and those for the recipients of incidents. The caller adds the incident to these.
#[must_use]
pub fn test_calls(here: &str, cib: &Cib, now: i64) -> (Vec<Alert>, Vec<Alert>) {
    // An agent may act on what it is told, so the event is about a node or a resource that doesn't exist.
    let subject = format!("test-alert-from-{here}");
    let agents = AlertAgent::all(cib, now);
    let of_events = agents.iter().flat_map(|agent| agent.calls(&harmless_event(&agent.selection, &subject, here, now)));
    (of_events.collect(), IncidentRecipient::all(cib, now).into_iter().map(|recipient| recipient.call).collect())
}

/// The variables of an event that the agent has selected, because it may ignore or mistake any other kind.
fn harmless_event(selection: &Selection<'_>, subject: &str, here: &str, now: i64) -> BTreeMap<String, String> {
    let (node, start) = (Member { name: subject.to_owned(), id: "0".to_owned() }, successful_start(subject, here, now));
    let join = AlertEvent::Node { node: &node, there: true };
    let events = [
        join,
        AlertEvent::Resource(&start),
        AlertEvent::Attribute { node: subject, name: selection.first_attribute().unwrap_or(subject), value: "test" },
        AlertEvent::Fencing { target: subject, action: "reboot", coordinator: here, failure: None },
    ];
    events.into_iter().find(|event| selection.has(event)).unwrap_or(join).variables()
}

fn successful_start(resource: &str, node: &str, at: i64) -> RecordedResult {
    let operation = Operation {
        resource: resource.to_owned(),
        class: String::new(),
        provider: None,
        kind: String::new(),
        action: "start".to_owned(),
        interval_ms: 0,
        timeout_ms: 0,
        node: node.to_owned(),
        expected: 0,
        digest: String::new(),
        parameters: BTreeMap::new(),
        number: 0,
        transition: 0,
        owner: String::new(),
        is_fatal: false,
    };
    let result = CallResult {
        end: CallEnd::Exited,
        exit_status: 0,
        reason: String::new(),
        output: String::new(),
        exec_ms: 0,
        queue_ms: 0,
    };
    RecordedResult { operation, result, digests: Digests::default(), at }
}
