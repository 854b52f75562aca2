//! Tells the checks that a running service has got after its start, and has never passed.
//!
//! If such a check fails, its setting is more likely wrong than the service. A recovery would then take a healthy service down on one
//! node after the other, because no start could pass it either. The coordinator remembers such a check beyond a stop, and for other nodes.

use std::collections::{BTreeSet, HashMap};
use std::sync::{Mutex, MutexGuard, PoisonError};

use pengine_controller::core::AgentCall;

/// What is known of the checks of each resource.
#[derive(Debug, Default)]
pub(in crate::executor) struct NewChecks(Mutex<HashMap<String, Service>>);

#[derive(Debug, Default)]
struct Service {
    /// The values of the checks that it has had since its start.
    established: BTreeSet<String>,
    /// Those that it has passed on this node, also before its last stop.
    passed: BTreeSet<String>,
    /// This daemon has seen its start. Otherwise the first run of each monitor shows which checks it has had all along.
    has_started: bool,
    /// The intervals of the monitors that have run.
    monitors: BTreeSet<u32>,
}

impl NewChecks {
    fn services(&self) -> MutexGuard<'_, HashMap<String, Service>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Follows each call, with the values of the checks that the coordinator requires.
    pub(super) fn note_call<'v>(&self, call: &AgentCall, values: impl Iterator<Item = &'v str>) {
        let mut services = self.services();
        let is_start = match call.action.as_str() {
            "start" | "migrate_from" => true,
            "promote" => false,
            "monitor" if call.interval_ms > 0 => false,
            "stop" => {
                let passed = services.remove(&call.resource).map(|service| service.passed).filter(|passed| !passed.is_empty());
                services.extend(passed.map(|passed| (call.resource.clone(), Service { passed, ..Service::default() })));
                return;
            }
            _ => return,
        };
        let service = services.entry(call.resource.clone()).or_default();
        service.has_started |= is_start;
        if call.interval_ms == 0 || !service.has_started && service.monitors.insert(call.interval_ms) {
            service.established.extend(values.map(str::to_owned));
        }
    }

    pub(super) fn note_passed(&self, call: &AgentCall, value: &str) {
        if let Some(service) = self.services().get_mut(&call.resource) {
            service.passed.insert(value.to_owned());
        }
    }

    pub(super) fn has(&self, call: &AgentCall, value: &str) -> bool {
        self.services()
            .get(&call.resource)
            .is_some_and(|service| !service.established.contains(value) && !service.passed.contains(value))
    }
}
