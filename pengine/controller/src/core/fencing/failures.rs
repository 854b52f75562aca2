//! Fencing that failed: when to try again, and what to keep for people and for the next coordinator.
//!
//! The core tries again after growing pauses. After `fencing-max-attempts` failures it tries again only with the next decision
//! that has another reason.

use std::collections::BTreeMap;

use pengine::cib::write_xml;
use pengine::record::FAILED_FENCING;
use pengine::{Cib, Snapshot};
use pengine_control::{DeviceFailure, FailedFencing};
use serde::{Deserialize, Serialize};

use super::Fencer;
use crate::core::context::Context;
use crate::core::status_change::node_states;
use crate::core::{ClusterOption, Document, Now, StateChange};

/// The pause after the first failure. Each further one is twice as long.
const FIRST_PAUSE_S: u32 = 5;
/// The longest pause.
const LONGEST_PAUSE_S: u32 = 60;

/// The nodes that could not be fenced last time.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct FencingFailures(BTreeMap<String, FencingFailure>);

#[derive(Debug, Clone, Serialize, Deserialize)]
struct FencingFailure {
    failure: FailedFencing,
    /// The next attempt must not start before this moment, in milliseconds.
    not_before: u64,
}

/// The pause after this many failures in a row.
fn pause_s(failures: u32) -> u32 {
    let doublings = failures.saturating_sub(1).min(LONGEST_PAUSE_S.ilog2());
    (FIRST_PAUSE_S << doublings).min(LONGEST_PAUSE_S)
}

impl FencingFailures {
    /// The failures that an earlier coordinator recorded. This one tries again at once, because it may reach other devices.
    pub fn from_document(document: &Document) -> Self {
        let kept = failed_fencing(document).into_iter();
        Self(kept.map(|failure| (failure.node.clone(), FencingFailure { failure, not_before: 0 })).collect())
    }

    /// How long the next attempt must wait, in milliseconds. None if it may start.
    pub fn delay_ms(&self, node: &str, now: Now) -> Option<u64> {
        self.0.get(node)?.not_before.checked_sub(now.monotonic_ms).filter(|&pause| pause > 0)
    }

    /// Allows the next attempt at once.
    pub fn retry_now(&mut self, node: &str) {
        if let Some(failure) = self.0.get_mut(node) {
            failure.not_before = 0;
        }
    }

    /// Allows all next attempts at once.
    pub fn retry_all(&mut self) {
        for failure in self.0.values_mut() {
            failure.not_before = 0;
        }
    }

    /// All failures, by node.
    pub fn all(&self) -> impl Iterator<Item = &FailedFencing> {
        self.0.values().map(|failure| &failure.failure)
    }

    /// Whether the next attempt starts by itself after the pause.
    pub fn is_planned(&self, node: &str) -> bool {
        self.0.get(node).is_some_and(|failure| failure.failure.next_attempt.is_some())
    }

    fn add(&mut self, node: &str, devices: Vec<DeviceFailure>, most_attempts: Option<u32>, now: Now) -> FailedFencing {
        let attempts = self.0.get(node).map_or(0, |failure| failure.failure.attempts).saturating_add(1);
        let pause = pause_s(attempts);
        let is_planned = most_attempts.is_none_or(|most| attempts < most);
        let failure = FailedFencing {
            node: node.to_owned(),
            attempts,
            at: now.epoch_s,
            next_attempt: is_planned.then_some(now.epoch_s + i64::from(pause)),
            devices,
        };
        let not_before = now.monotonic_ms + u64::from(pause) * 1000;
        self.0.insert(node.to_owned(), FencingFailure { failure: failure.clone(), not_before });
        failure
    }
}

/// The failures that a document records.
pub fn failed_fencing(document: &Document) -> Vec<FailedFencing> {
    let states = node_states(document.cib());
    let attributes = states.flat_map(|state| state.children_named("transient_attributes")).flat_map(|at| at.descendants());
    let kept = attributes.filter(|at| at.attr("name") == Some(FAILED_FENCING)).filter_map(|at| at.attr("value"));
    // Another version of the daemon may have recorded them in another form. Then counting begins again.
    kept.filter_map(|text| serde_json::from_str(text).ok()).collect()
}

/// The names and values of the cluster options that concern fencing.
fn fencing_options(cib: &Cib) -> Vec<(&str, Option<&str>)> {
    let pairs = cib.section("crm_config").into_iter().flat_map(|section| section.descendants());
    let options = pairs.filter_map(|pair| Some((pair.attr("name")?, pair.attr("value"))));
    options.filter(|(name, _)| name.contains("fencing") || name.contains("stonith")).collect()
}

impl Fencer {
    /// Records that a node could not be fenced, and plans the next attempt.
    pub(super) fn record_failed_fencing(&mut self, context: &mut Context, node: &str, devices: Vec<DeviceFailure>, cause: &str) {
        let most = context.document.option(ClusterOption::FencingMaxAttempts);
        let most = most.and_then(|most| most.trim().parse().ok());
        let failure = self.failures.add(node, devices, most, context.now);
        let kept = serde_json::to_string(&failure).ok();
        save_failed_fencing(context, node, kept);
        self.wait_for_next_attempt(context, node, cause);
    }

    /// If a node's next attempt must wait, plans a decision for that time. Returns whether it must wait.
    pub(super) fn wait_for_next_attempt(&mut self, context: &mut Context, node: &str, cause: &str) -> bool {
        let pause = self.failures.delay_ms(node, context.now);
        if let Some(pause) = pause.filter(|_| self.failures.is_planned(node)) {
            context.decide_after(pause, cause);
        }
        pause.is_some()
    }

    /// Forgets that a node could not be fenced.
    pub(super) fn forget_failed_fencing(&mut self, context: &mut Context, node: &str) {
        if self.failures.0.remove(node).is_some() {
            save_failed_fencing(context, node, None);
        }
    }

    /// Forgets failures of all nodes but those that must be fenced. Does nothing without quorum: then a node may need fencing
    /// though the plan doesn't fence it.
    pub(in super::super) fn forget_failed_fencing_except(
        &mut self,
        context: &mut Context,
        has_to_be_fenced: impl Fn(&str) -> bool,
    ) {
        if context.members.online().quorum {
            let over = self.failures.0.keys().filter(|node| !has_to_be_fenced(node));
            over.cloned().collect::<Vec<_>>().iter().for_each(|node| self.forget_failed_fencing(context, node));
        }
    }

    /// Forgets failures of these devices after a cleanup, so that they are tried again at once.
    pub(in super::super) fn forget_failed_fencing_by(&mut self, context: &mut Context, devices: &[String]) {
        let is_meant = |failure: &&FailedFencing| failure.devices.iter().any(|failed| devices.contains(&failed.device));
        let nodes: Vec<String> = self.failures.all().filter(is_meant).map(|failure| failure.node.clone()).collect();
        nodes.iter().for_each(|node| self.forget_failed_fencing(context, node));
    }
}

/// Whether another configuration has other devices, levels or options of fencing.
pub(in crate::core) fn fences_differently(context: &Context, other: &Cib) -> bool {
    !has_fence_devices_of(context, other) || fencing_options(other) != fencing_options(context.document.cib())
}

/// Whether another configuration has the same devices and levels.
pub(in crate::core) fn has_fence_devices_of(context: &Context, other: &Cib) -> bool {
    let settings = context.engine_settings();
    let means = |cib: &Cib| {
        let mut devices = Snapshot::read(cib, &settings).fence_devices();
        // A device fails wherever it is active.
        devices.iter_mut().for_each(|device| device.active_on.clear());
        (devices, cib.section("fencing-topology").map(write_xml))
    };
    means(other) == means(context.document.cib())
}

fn save_failed_fencing(context: &mut Context, node: &str, value: Option<String>) {
    context.change_state(StateChange::Attribute { node: node.to_owned(), name: FAILED_FENCING.to_owned(), value });
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pauses_grow_to_a_minute() {
        let pauses: Vec<u32> = [1, 2, 3, 4, 5, 6, 1000, u32::MAX].into_iter().map(pause_s).collect();
        assert_eq!(pauses, [5, 10, 20, 40, 60, 60, 60, 60]);
    }
}
