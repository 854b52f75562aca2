//! Holds back the refusal of a change until no disk has it any more. A node that restarted earlier would bring the change back.
//! If the term ends meanwhile, or a disk hangs, the client learns that the outcome is uncertain.

use std::collections::BTreeSet;

use pengine_control::Version;
use pengine_controller::core::{CoreOutput, Now};

use crate::disk_watch::{SHORT_DISK_PATIENCE_MS, is_unsaved, note_open_write};
use crate::term::NodeId;

/// The configurations that were given up, and that nodes may still have on their disks.
#[derive(Debug, Clone, Default)]
pub(super) struct Withdrawals {
    missing: BTreeSet<(Version, NodeId)>,
    refusals: Vec<CoreOutput>,
    /// When the wait for the missing reports ends, in milliseconds.
    until_ms: u64,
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
    pub(super) fn pass(&mut self, effect: CoreOutput) -> Option<CoreOutput> {
        if self.missing.is_empty() || !matches!(&effect, CoreOutput::Answer(_, answer) if is_unsaved(answer)) {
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
        for refusal in &mut self.refusals {
            if let CoreOutput::Answer(_, answer) = refusal {
                note_open_write(answer);
            }
        }
        std::mem::take(&mut self.refusals)
    }

    /// Notes the report of a node, and returns the refusals that need wait no longer.
    pub(super) fn note(&mut self, version: Version, node: NodeId) -> Vec<CoreOutput> {
        self.missing.remove(&(version, node));
        if self.missing.is_empty() { std::mem::take(&mut self.refusals) } else { Vec::new() }
    }
}
