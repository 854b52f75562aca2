//! Failures are counted, so the cluster doesn't repeat a start or a promotion on the same node without end (EXEC-6).

use std::collections::BTreeMap;

use super::{Rules, begun, failed};
use crate::simulation::trace::{Entry, Event};
use crate::simulation::world::World;

/// Histories have times in whole seconds, and results take a moment to arrive.
const SLACK_MS: u64 = 5_000;

/// The failures that the cluster must remember.
#[derive(Debug, Default)]
pub struct Failures {
    /// When operations have failed, by node, resource and action.
    moments: BTreeMap<(u32, String, String), Vec<u64>>,
    /// Somebody has asked for a cleanup.
    pub are_cleaned: bool,
}

impl Failures {
    pub(super) fn observe(&mut self, world: &World, rules: &Rules, entry: &Entry) {
        if matches!(entry.event, Event::DaemonStarted) {
            self.moments.retain(|(node, ..), _| *node != entry.node);
        }
        if let Some(call) = failed(world, entry) {
            self.moments.entry((call.node, call.resource.clone(), call.action.clone())).or_default().push(world.now);
        }
        let Some(call) = begun(world, entry).filter(|_| !self.are_cleaned) else { return };
        let most = match call.action.as_str() {
            "start" => 1,
            "promote" => rules.migration_threshold,
            _ => return,
        };
        let moments = self.moments.get(&(call.node, call.resource.clone(), call.action.clone())).into_iter().flatten();
        let recent = moments.filter(|&&moment| world.now + SLACK_MS < moment + rules.failure_timeout_ms).count();
        assert!(
            recent < most,
            "EXEC-6: {} of {} is tried again on n{} after {recent} failures",
            call.action,
            call.resource,
            call.node
        );
    }
}
