//! Gives a service time to answer again after a demotion or a reload.
//!
//! These operations can't wait for a check as a start does. A replica may be healthy only once there is a new primary, whose promotion
//! waits for the demotion. So the next run of each monitor waits instead.

use std::collections::{BTreeSet, HashMap};
use std::sync::{Mutex, MutexGuard, PoisonError};

use pengine_controller::core::AgentCall;

/// The resources whose last change was of this kind.
#[derive(Debug, Default)]
pub(in crate::executor) struct RecentChanges(Mutex<HashMap<String, Change>>);

#[derive(Debug)]
struct Change {
    name: &'static str,
    /// The intervals of the monitors that have made their checks since.
    checked: BTreeSet<u32>,
}

impl RecentChanges {
    fn changes(&self) -> MutexGuard<'_, HashMap<String, Change>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn note_operation(&self, call: &AgentCall) {
        let name = match call.action.as_str() {
            "demote" => "demotion",
            "reload" | "reload-agent" => "reload",
            "start" | "stop" | "promote" => {
                self.changes().remove(&call.resource);
                return;
            }
            _ => return,
        };
        self.changes().insert(call.resource.clone(), Change { name, checked: BTreeSet::new() });
    }

    pub(super) fn note_checked(&self, monitor: &AgentCall) {
        if let Some(change) = self.changes().get_mut(&monitor.resource) {
            change.checked.insert(monitor.interval_ms);
        }
    }

    /// The name of the change since the last checks of a monitor, if there was one.
    pub(super) fn before(&self, monitor: &AgentCall) -> Option<&'static str> {
        let changes = self.changes();
        changes.get(&monitor.resource).filter(|change| !change.checked.contains(&monitor.interval_ms)).map(|change| change.name)
    }
}
