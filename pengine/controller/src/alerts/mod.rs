//! Alerts: programs that are called when something happens. This module is pure: it takes changes and events, and returns
//! calls.
//!
//! Every node calls its own programs: for results of its own agents, and for all changes of nodes, fencing and attributes.

mod agents;
mod event;

use std::collections::BTreeMap;

use pengine::Cib;
use pengine_control::Event as ClusterEvent;

use crate::core::{Member, Now, StateChange};

use agents::AlertAgent;
use event::AlertEvent;

/// A call of an alert agent.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Alert {
    /// The id of the alert in the configuration.
    pub id: String,
    /// The program.
    pub path: String,
    /// How long it may take, in milliseconds.
    pub timeout_ms: u32,
    /// The format of the time for the agent.
    pub timestamp_format: String,
    /// The variables for the agent.
    pub variables: BTreeMap<String, String>,
}

/// What a node needs to know to find changes.
#[derive(Debug, Default)]
pub struct Alerts {
    members: Vec<Member>,
}

impl Alerts {
    /// The alerts for a change of the state. The document already has the change.
    pub fn of_state_change(&mut self, here: &str, cib: &Cib, now: Now, change: &StateChange) -> Vec<Alert> {
        match change {
            StateChange::Members { membership, .. } => {
                let before = std::mem::replace(&mut self.members, membership.members.clone());
                let lost =
                    before.iter().filter(|node| !membership.has(&node.name)).map(|node| AlertEvent::Node { node, there: false });
                let is_new = |node: &&Member| before.iter().all(|known| known.name != node.name);
                let new = membership.members.iter().filter(is_new).map(|node| AlertEvent::Node { node, there: true });
                lost.chain(new).flat_map(|happened| calls(cib, now, &happened)).collect()
            }
            // A notification of an instance is no event.
            StateChange::Result(recorded) if recorded.operation.node == here && recorded.operation.action != "notify" => {
                calls(cib, now, &AlertEvent::Resource(recorded))
            }
            StateChange::Attribute { node, name, value } => {
                calls(cib, now, &AlertEvent::Attribute { node, name, value: value.as_deref().unwrap_or_default() })
            }
            _ => Vec::new(),
        }
    }
}

/// The alerts for an event that the coordinator published. Only such events tell that fencing has ended.
#[must_use]
pub fn of_event(coordinator: &str, cib: &Cib, now: Now, event: &ClusterEvent) -> Vec<Alert> {
    AlertEvent::fencing(coordinator, &event.what).map(|happened| calls(cib, now, &happened)).unwrap_or_default()
}

fn calls(cib: &Cib, now: Now, happened: &AlertEvent<'_>) -> Vec<Alert> {
    let agents = AlertAgent::all(cib, now.epoch_s).into_iter().filter(|agent| agent.selection.has(happened));
    agents.flat_map(|agent| agent.calls(&happened.variables())).collect()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests;
