//! Failures are counted, so the cluster doesn't repeat a start or a promotion on the same node without end (EXEC-6). It doesn't forget
//! a failed stop either, however old it is (NODE-10, NODE-62).

use std::collections::{BTreeMap, BTreeSet};

use super::{Rules, begun, ended, failed};
use crate::site::number;
use crate::trace::{Entry, Event};
use crate::world::World;

/// Histories have times in whole seconds, and results take a moment to arrive.
const SLACK_MS: u64 = 5_000;

/// The failures that the cluster must remember.
#[derive(Debug, Clone, Default)]
pub struct Failures {
    /// When operations have failed, by node, resource and action.
    moments: BTreeMap<(u32, String, String), Vec<u64>>,
    /// The resources whose stops have failed, with the nodes that have kept their power since.
    unstopped: BTreeSet<(String, u32)>,
    /// Somebody has asked for a cleanup.
    pub are_cleaned: bool,
    /// The resources whose parameters somebody has changed. The scheduler then clears their failures.
    pub changed: BTreeSet<String>,
}

impl Failures {
    /// A stop that has failed may have left a part of the service, even if no probe finds it.
    fn check_stops(&mut self, world: &World, rules: &Rules, entry: &Entry) {
        if matches!(entry.event, Event::PowerLost | Event::Fenced(..)) {
            self.unstopped.retain(|(_, node)| *node != entry.node);
        }
        match ended(world, entry).filter(|call| call.action == "stop" && rules.is_strict) {
            Some(call) if call.has_succeeded() => drop(self.unstopped.remove(&(call.resource.clone(), call.node))),
            Some(call) => drop(self.unstopped.insert((call.resource.clone(), call.node))),
            None => {}
        }
        let Some(call) = begun(world, entry).filter(|call| call.action == "start") else { return };
        // A clone may start on other nodes.
        let is_same =
            |(resource, node): &&(String, u32)| *resource == call.resource && (*node == call.node || !call.is_of_clone());
        if let Some((resource, node)) = self.unstopped.iter().find(is_same) {
            panic!("NODE-62: {resource} starts on n{}, although its stop has failed on n{node}", call.node);
        }
    }

    pub(super) fn observe(&mut self, world: &World, rules: &Rules, entry: &Entry) {
        self.check_stops(world, rules, entry);
        // Failures outlast a crash of the daemon (NODE-51).
        let has_memo = || rules.is_strict && world.machine(entry.node).memo.read(world.now).is_some();
        if matches!(entry.event, Event::DaemonStarted) && !has_memo() {
            self.moments.retain(|(node, ..), _| *node != entry.node);
        }
        // A remote node loses its fail counts when its connection stops (REMOTE-25).
        if let Some(call) = ended(world, entry).filter(|call| call.is_of_connection && call.action == "stop") {
            self.moments.retain(|(node, ..), _| *node != number(&call.resource));
        }
        // The restart of a guest clears the failures of its connection.
        if let Some(call) = failed(world, entry).filter(|call| !call.is_of_connection) {
            self.moments.entry((call.node, call.resource.clone(), call.action.clone())).or_default().push(world.now);
        }
        let Some(call) = begun(world, entry).filter(|call| !self.are_cleaned && !self.changed.contains(&call.resource)) else {
            return;
        };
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
