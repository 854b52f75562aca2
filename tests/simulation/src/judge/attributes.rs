//! Private and dampened attributes last while their node is online (ATTR-1), and agents get their answers in time (EXEC-16).

use std::collections::BTreeMap;

use pengine::cib::storable::as_stored;
use pengine_control::{AgentAnswer, AgentRequest, Lifetime, Reply, Request};

use crate::trace::{Call, Entry, Event};
use crate::world::World;

/// How long a new daemon may take for its first answer, in milliseconds.
const FIRST_ANSWER_MS: u64 = 500;

#[derive(Debug, Clone)]
struct Value {
    text: String,
    is_private: bool,
}

/// The values that nodes have set for themselves.
#[derive(Debug, Clone, Default)]
pub(super) struct Values {
    values: BTreeMap<(u32, String), Value>,
    /// Until when daemons have hung, in milliseconds.
    hung_until: BTreeMap<u32, u64>,
    /// When the present daemons were started, in milliseconds.
    started_at: BTreeMap<u32, u64>,
}

impl Values {
    pub(super) fn observe(&mut self, entry: &Entry) {
        if matches!(entry.event, Event::DaemonStarted) {
            self.started_at.insert(entry.node, entry.at_ms);
        }
        match entry.event {
            Event::DaemonStarted | Event::Fenced(..) => self.values.retain(|(node, _), _| *node != entry.node),
            Event::Hangs(span_ms) => {
                let until = self.hung_until.entry(entry.node).or_default();
                *until = (entry.at_ms + span_ms).max(*until);
            }
            _ => {}
        }
    }

    pub(super) fn observe_request(&mut self, node: u32, request: &Request) {
        if let Request::Agent(AgentRequest::SetAttribute { name, value: Some(text), private, dampening, .. }) = request
            && (*private || dampening.is_some())
        {
            self.values.insert((node, name.clone()), Value { text: as_stored(text).into_owned(), is_private: *private });
        }
    }

    pub(super) fn check_answer(&self, now_ms: u64, call: &Call, request: &AgentRequest, reply: Option<&Reply>) {
        let Call { node, resource, action, .. } = call;
        let has_hung = self.hung_until.get(node).is_some_and(|&until| until > call.began_ms);
        match (request, reply) {
            // A change of the configuration may wait for the cluster.
            (AgentRequest::SetAttribute { lifetime: Lifetime::Forever, .. }, None) => {}
            // The timeout has passed while the node had no daemon.
            (_, None) if self.started_at.get(node).is_some_and(|&at| now_ms < at + FIRST_ANSWER_MS) => {}
            (_, None) => {
                assert!(has_hung, "EXEC-16: {action} of {resource} on n{node} times out without an answer to {request:?}")
            }
            (_, Some(Reply::Refused(refusal))) => panic!("NODE-20: {action} of {resource} on n{node} is refused: {refusal}"),
            (AgentRequest::GetAttribute { name, .. }, Some(Reply::Agent(AgentAnswer::Values { values }))) => {
                if let Some(set) = self.values.get(&(*node, name.clone())) {
                    let found = values.first().map(|found| &found.value);
                    assert!(found == Some(&set.text), "ATTR-1: {action} on n{node} finds {name}={found:?}, and not {}", set.text);
                }
            }
            _ => {}
        }
    }

    /// A cluster at rest knows all values, and shows those that aren't private.
    pub(super) fn check_all(&self, world: &mut World) {
        for ((node, name), Value { text, is_private }) in &self.values {
            let other = node % world.site.nodes + 1;
            let found = world.query(other, *node, name);
            assert!(found.as_ref() == Some(text), "ATTR-1: n{other} finds {name}={found:?} for n{node}, and not {text}");
            let visible = world.visible_attribute(other, *node, name);
            assert!(visible == (!is_private).then_some(text), "ATTR-8, ATTR-10: {name} of n{node} is visible as {visible:?}");
        }
    }
}
