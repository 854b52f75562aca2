//! Alerts: programs that are called when something happens. This module is pure: it takes changes and events, and returns
//! calls.
//!
//! Every node calls its own programs: for results of its own agents, and for all changes of nodes, fencing and attributes.
//! Only the coordinator calls those that want incidents instead.

mod agents;
mod event;
mod incident_recipients;
mod test_alert;

use std::collections::{BTreeMap, BTreeSet};

use pengine::Cib;
use pengine_control::Event as ClusterEvent;

use crate::core::{Member, Now, RemoteState, StateChange};

use agents::AlertAgent;
use event::AlertEvent;
pub use incident_recipients::IncidentRecipient;
pub use test_alert::test_calls;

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
#[derive(Debug, Clone, Default)]
pub struct Alerts {
    members: Vec<Member>,
    /// The remote nodes that are up. None before the first change.
    remotes: Option<BTreeSet<String>>,
}

impl Alerts {
    /// The alerts for a change of the state. The document already has the change.
    pub fn of_state_change(&mut self, here: &str, cib: &Cib, now: Now, change: &StateChange) -> Vec<Alert> {
        let mut alerts = self.of_own_change(here, cib, now, change);
        let may_change_remotes = match change {
            StateChange::Result(recorded) => recorded.operation.is_connection(),
            change => matches!(change, StateChange::Members { .. } | StateChange::Fenced { .. }),
        };
        if may_change_remotes {
            alerts.extend(self.of_remotes(cib, now));
        }
        alerts
    }

    /// The alerts for remote nodes that have come up or gone down (REMOTE-45).
    fn of_remotes(&mut self, cib: &Cib, now: Now) -> Vec<Alert> {
        let up: BTreeSet<String> =
            RemoteState::all(cib).filter(|remote| remote.is_up()).map(|remote| remote.name().to_owned()).collect();
        let Some(before) = self.remotes.replace(up.clone()) else { return Vec::new() };
        let alerts = |name: &String| {
            let node = Member { name: name.clone(), id: "0".to_owned() };
            calls(cib, now, &AlertEvent::Node { node: &node, there: up.contains(name) })
        };
        before.symmetric_difference(&up).flat_map(alerts).collect()
    }

    fn of_own_change(&mut self, here: &str, cib: &Cib, now: Now, change: &StateChange) -> Vec<Alert> {
        let runs_here = |node: &str| node == here || RemoteState::of(cib, node).and_then(RemoteState::host) == Some(here);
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
            StateChange::Result(recorded) if runs_here(&recorded.operation.node) && recorded.operation.action != "notify" => {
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
