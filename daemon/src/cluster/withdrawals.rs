//! Holds back the refusal of a change until no disk has it any more. A node that restarted earlier would bring the change back.
//! If the term ends meanwhile, or a disk hangs, the client learns that the outcome is uncertain.

use std::collections::BTreeSet;

use pengine_control::{Refusal, Version};
use pengine_controller::rejection::Rejection;

use super::NodeId;
use crate::core::{Answer, CoreOutput, Now};
use crate::disk_watch::{CHANGE_MAY_RETURN, SHORT_DISK_PATIENCE_MS};

/// The configurations that were given up, and that nodes may still have on their disks.
#[derive(Debug, Clone, Default)]
pub(super) struct Withdrawals {
    missing: BTreeSet<(Version, NodeId)>,
    refusals: Vec<CoreOutput>,
    /// When the wait for the missing reports ends, in milliseconds.
    until_ms: u64,
}

/// The reason of a refusal because a change could not be saved.
fn reason_in(effect: &mut CoreOutput) -> Option<&mut String> {
    let CoreOutput::Answer(_, answer) = effect else { return None };
    if let Answer::Refused(Rejection::General(Refusal::NotSaved { reason })) = &mut **answer { Some(reason) } else { None }
}

impl Withdrawals {
    pub(super) fn wait_for(&mut self, now: Now, version: Version, nodes: impl Iterator<Item = NodeId>) {
        // Further changes must not put off the refusals that are waiting.
        if self.refusals.is_empty() {
            self.until_ms = now.monotonic_ms + SHORT_DISK_PATIENCE_MS;
        }
        self.missing.extend(nodes.map(|node| (version, node)));
    }

    /// Returns an effect, unless it is a refusal that has to wait.
    pub(super) fn pass(&mut self, mut effect: CoreOutput) -> Option<CoreOutput> {
        if self.missing.is_empty() || reason_in(&mut effect).is_none() {
            return Some(effect);
        }
        self.refusals.push(effect);
        None
    }

    pub(super) fn deadline(&self) -> Option<u64> {
        (!self.refusals.is_empty()).then_some(self.until_ms)
    }

    /// Returns the refusals that have waited long enough (NODE-60).
    pub(super) fn expire(&mut self, now: Now) -> Vec<CoreOutput> {
        if self.until_ms > now.monotonic_ms {
            return Vec::new();
        }
        self.refusals.iter_mut().filter_map(reason_in).for_each(|reason| *reason = format!("{reason}. {CHANGE_MAY_RETURN}"));
        std::mem::take(&mut self.refusals)
    }

    /// Notes the report of a node, and returns the refusals that need wait no longer.
    pub(super) fn note(&mut self, version: Version, node: NodeId) -> Vec<CoreOutput> {
        self.missing.remove(&(version, node));
        if self.missing.is_empty() { std::mem::take(&mut self.refusals) } else { Vec::new() }
    }
}
