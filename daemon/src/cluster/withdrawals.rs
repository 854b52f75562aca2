//! Holds back the refusal of a change until no disk has it any more. A node that restarted earlier would bring the change back.
//! If the term ends meanwhile, the client learns that the outcome is uncertain.

use std::collections::BTreeSet;

use pengine_control::{Refusal, Version};
use pengine_controller::rejection::Rejection;

use super::NodeId;
use crate::core::{Answer, CoreOutput};

/// The configurations that were given up, and that nodes may still have on their disks.
#[derive(Debug, Clone, Default)]
pub(super) struct Withdrawals {
    missing: BTreeSet<(Version, NodeId)>,
    refusals: Vec<CoreOutput>,
}

impl Withdrawals {
    pub(super) fn wait_for(&mut self, version: Version, nodes: impl Iterator<Item = NodeId>) {
        self.missing.extend(nodes.map(|node| (version, node)));
    }

    /// Returns an effect, unless it is a refusal that has to wait.
    pub(super) fn pass(&mut self, effect: CoreOutput) -> Option<CoreOutput> {
        let is_refusal = matches!(&effect, CoreOutput::Answer(_, answer) if matches!(**answer, Answer::Refused(Rejection::General(Refusal::NotSaved { .. }))));
        if !is_refusal || self.missing.is_empty() {
            return Some(effect);
        }
        self.refusals.push(effect);
        None
    }

    /// Notes the report of a node, and returns the refusals that need wait no longer.
    pub(super) fn note(&mut self, version: Version, node: NodeId) -> Vec<CoreOutput> {
        self.missing.remove(&(version, node));
        if self.missing.is_empty() { std::mem::take(&mut self.refusals) } else { Vec::new() }
    }
}
