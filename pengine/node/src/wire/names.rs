//! The names in messages between daemons and in the files of the state folder. Other versions of the daemon read them.
#![allow(clippy::unwrap_used)]

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;

use pengine::record::ParameterDigest;
use pengine_control::{Event as ClusterEvent, Happening, Reply, Version};
use pengine_controller::core::{
    Agent, AgentCall, AgentClass, Ask, Author, Call, CallEnd, CallId, CallResult, Caller, Command, Digests, Forget, Member,
    Membership, Operation, RecordedResult, RecurringKey, ReportSource, RequestId, Requester, StartedInstance, StateChange,
    Tickets, Work, WorkerReport,
};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

use super::envelope::Envelope;
use crate::message::{Batch, Join, Message, TermStart};
use crate::term::{LastTerm, NodeId, Term};

/// Values by name, as JSON.
#[derive(Default)]
struct Samples(Map<String, Value>);

impl Samples {
    fn add<T: Serialize + DeserializeOwned + PartialEq + Debug>(&mut self, name: &str, value: &T) {
        let json = serde_json::to_value(value).unwrap();
        assert_eq!(serde_json::from_value::<T>(json.clone()).unwrap(), *value, "{name}");
        self.0.insert(name.to_owned(), json);
    }
}

fn text(text: &str) -> String {
    text.to_owned()
}

fn operation() -> Operation {
    Operation {
        resource: text("web"),
        class: text("ocf"),
        provider: Some(text("heartbeat")),
        kind: text("apache"),
        action: text("monitor"),
        interval_ms: 10_000,
        timeout_ms: 20_000,
        node: text("alice"),
        expected: 0,
        digest: text("d1"),
        parameters: [(text("port"), text("80"))].into(),
        number: 3,
        transition: 4,
        owner: text("run"),
        is_fatal: false,
    }
}

fn fencing() -> AgentCall {
    AgentCall {
        id: CallId(5),
        resource: text("power"),
        agent: Agent { class: AgentClass::Stonith, provider: None, name: text("fence_apc") },
        action: text("off"),
        interval_ms: 0,
        timeout_ms: 60_000,
        parameters: BTreeMap::new(),
    }
}

fn result(end: CallEnd) -> CallResult {
    CallResult { end, exit_status: 1, reason: text("broken"), output: text("out"), exec_ms: 6, queue_ms: 7 }
}

fn digests() -> Digests {
    let digest = |digest: &str| Some(ParameterDigest { names: vec![text("port")], digest: text(digest) });
    Digests { restart: digest("r"), secure: digest("s") }
}

fn state_changes() -> Vec<(&'static str, StateChange)> {
    let membership = Membership { members: vec![Member { name: text("alice"), id: text("1") }], quorum: true };
    let recorded = RecordedResult { operation: operation(), result: result(CallEnd::Exited), digests: digests(), at: 8 };
    let key = RecurringKey { resource: text("web"), action: text("monitor"), interval_ms: 10_000 };
    let (node, primitives) = (text("alice"), vec![text("web")]);
    let forgotten = |what| StateChange::Forgotten { primitives: primitives.clone(), node: Some(node.clone()), what };
    vec![
        ("members", StateChange::Members { membership, coordinator: text("1") }),
        ("result", StateChange::Result(Box::new(recorded))),
        ("fenced", StateChange::Fenced { node: node.clone() }),
        ("shutdown allowed", StateChange::ShutdownAllowed { node: node.clone() }),
        ("histories removed", StateChange::HistoriesRemoved { node: node.clone(), names: vec![text("web")] }),
        ("not repeated", StateChange::RecurringCancelled { node: node.clone(), key }),
        ("history forgotten", forgotten(Forget::History)),
        ("parameters forgotten", forgotten(Forget::Parameters)),
        ("failures forgotten", StateChange::FailuresForgotten { resource: text("web"), node: None }),
        ("attribute", StateChange::Attribute { node: node.clone(), name: text("rack"), value: Some(text("7")) }),
        ("ticket", StateChange::Ticket { ticket: text("t"), attributes: Some([(text("granted"), Some(text("true")))].into()) }),
    ]
}

fn term() -> Term {
    Term { number: 2, coordinator: NodeId(1), origin: 9 }
}

fn join(command: &Command) -> Join {
    Join {
        protocol: (1, 3),
        name: text("alice"),
        run: (text("run"), 1),
        term: Some(term()),
        members: [(NodeId(2), text("other run"))].into(),
        applied_index: Some(3),
        configuration_term: Some(4),
        state_term: Some(5),
        present_since: 6,
        version: Version::default(),
        digest: text("d"),
        state: Some(text("<node_state/>")),
        open_commands: vec![command.clone()],
        watchdog_ms: Some(10_000),
        tickets: tickets(),
        ..Join::default()
    }
}

fn tickets() -> Tickets {
    Tickets { changed: (2, 3), states: [(text("t"), [(text("granted"), text("true"))].into())].into() }
}

fn messages() -> Vec<(&'static str, Message)> {
    let command = Command { id: CallId(1), node: text("alice"), work: Work::Operation(Box::new(operation())) };
    let fence = Command { id: CallId(2), node: text("bob"), work: Work::Fencing { call: Box::new(fencing()), is_enough: true } };
    let report = |source, end| {
        let (node, result, digests) = (text("alice"), result(end), Digests::default());
        Message::WorkerReport(Box::new(WorkerReport { node, number: 4, source, result, digests }))
    };
    let recurring = ReportSource::Recurring { operation: Box::new(operation()), is_first: true };
    let (version, request) = (Version { admin_epoch: 1, epoch: 2, num_updates: 3 }, RequestId(5));
    let user = Requester { user: text("eve"), groups: vec![text("haclient")] };
    let ask = |limited, author| {
        let call = Box::new(Call { by: Caller { limited, author, ..Caller::default() }, ..Call::of(Ask::Status) });
        Message::Call { request, call, wants_details: false }
    };
    vec![
        ("join", Message::Join(Box::new(join(&command)))),
        ("without", Message::Exclude { silent: BTreeSet::from([NodeId(3)]), run: (text("run"), 1) }),
        (
            "base",
            Message::TermStart(Box::new(TermStart {
                configuration: Some(text("<cib/>")),
                absent: Some(vec![text("<node_state/>")]),
            })),
        ),
        ("command", Message::Command(Box::new(command.clone()))),
        ("fencing command", Message::Command(Box::new(fence))),
        ("state change", Message::StateChanged(Box::new(StateChange::Fenced { node: text("bob") }))),
        ("report handled", Message::ReportHandled { node: text("alice"), number: 4 }),
        ("save", Message::Save { version, xml: text("<cib/>") }),
        ("adopted", Message::Adopted(version)),
        ("abandoned", Message::Abandoned(version)),
        ("reply", Message::Answer { to: NodeId(2), request, response: Box::new(Reply::Following.into()) }),
        ("event", Message::Publish(ClusterEvent { at: 6, what: Happening::Elected { node: text("alice") } })),
        ("shutdown allowed", Message::ShutdownAllowed(text("bob"))),
        ("result of a command", report(ReportSource::Command(command), CallEnd::TimedOut)),
        ("cancelled", report(recurring.clone(), CallEnd::Cancelled)),
        ("not installed", report(recurring.clone(), CallEnd::NotInstalled)),
        ("error", report(recurring, CallEnd::Error)),
        ("request", ask(None, None)),
        ("request of a user", ask(Some(user), None)),
        ("request with its author", ask(None, Some(Author::new("ann", "console")))),
        ("saved", Message::Saved(version, Err(text("full")))),
        ("leave", Message::ShutdownRequested),
        ("heartbeat", Message::Heartbeat),
        ("unresponsive", Message::Unresponsive([(NodeId(2), 7)].into())),
    ]
}

fn envelope(message: Message) -> Envelope {
    Envelope::of(Batch { term: Some(term()), messages: vec![message], ..Batch::default() }).unwrap()
}

fn samples() -> Value {
    let mut samples = Samples::default();
    for (name, change) in state_changes() {
        samples.add(&format!("state change: {name}"), &change);
    }
    for (name, message) in messages() {
        samples.add(&format!("message: {name}"), &envelope(message).messages[0]);
    }
    samples.add("batch", &envelope(Message::ShutdownRequested));
    samples.add("file: term", &LastTerm { term: term(), quorate: Some(1) });
    samples.add("file: tickets", &tickets());
    let Operation { resource, class, provider, kind, parameters, .. } = operation();
    samples.add("file: instance", &StartedInstance { resource, class, provider, kind, parameters });
    for class in ["ocf", "lsb", "systemd", "service", "heartbeat", "stonith"] {
        samples.add(&format!("agent class: {class}"), &AgentClass::from_name(class).unwrap());
    }
    Value::Object(samples.0)
}

#[test]
fn names_in_messages_and_files_stay() {
    let expected: Value = serde_json::from_str(include_str!("../../tests/recorded/wire_format.json")).unwrap();
    let found = samples();
    for (name, expected) in expected.as_object().unwrap() {
        assert_eq!(found.get(name), Some(expected), "{name}");
    }
    assert_eq!(found.as_object().unwrap().len(), expected.as_object().unwrap().len(), "a sample is missing in the file");
}
