//! Where a configuration comes from, and which one wins when nodes meet (NODE-26).
//!
//! As in Raft, the configuration whose last change was made in the latest term wins. Only changes of a partition with full
//! [`Authority`] are *confirmed*, and count for that. Others are *provisional*: they survive only if they undo no confirmed change,
//! or if their partition has quorum and has fenced the nodes whose changes they undo.

use std::collections::{BTreeMap, BTreeSet};

use pengine_control::Version;
use serde::{Deserialize, Serialize};

use super::agreement::rank;
use super::ancestry::Ancestry;
use super::{Join, NodeId};
use crate::core::{Authority, Document};
use crate::digest::sha256;

/// The comment around a lineage. It ends a saved configuration, so that a crash can't separate the two.
const COMMENT: (&str, &str) = ("<!-- lineage ", " -->\n");

/// Where a configuration comes from.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Lineage {
    /// The term of its last confirmed change. None if it comes from a file, a standalone daemon, or version 0.1.0.
    term: Option<u64>,
    provisional: Option<Provisional>,
    /// One node of two has gone on alone with it, and has not met the other since. So no newer configuration exists.
    is_of_survivor: bool,
    #[serde(skip_serializing_if = "Ancestry::is_empty")]
    ancestry: Ancestry,
}

/// The changes since the last confirmed one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Provisional {
    /// The epoch and the digest of the configuration before them.
    base: (u32, String),
    /// Another partition may have been running when one of them was made.
    is_contested: bool,
    /// The daemon has made all of them by itself, as it does for `dc-version`, and would make them again.
    #[serde(default)]
    is_automatic: bool,
}

impl Lineage {
    /// The lineage at the end of a saved configuration. The store's checksum covers it, so it is never damaged.
    #[cfg(any(test, feature = "corosync"))]
    pub(crate) fn of_saved(text: &str) -> Self {
        let comment = text.strip_suffix(COMMENT.1).and_then(|text| text.rsplit_once(COMMENT.0));
        comment.and_then(|(_, json)| serde_json::from_str(json).ok()).unwrap_or_default()
    }

    /// A configuration with this lineage, as it is saved.
    pub(super) fn attach_to(&self, xml: &str) -> String {
        format!("{xml}{}{}{}", COMMENT.0, serde_json::json!(self), COMMENT.1)
    }

    pub(super) fn is_provisional(&self) -> bool {
        self.provisional.is_some()
    }

    /// Whether another node may have confirmed changes on top of this configuration.
    pub(super) fn may_be_behind(&self) -> bool {
        self.term.is_some() && !self.is_of_survivor
    }

    pub(super) fn is_of_survivor(&self) -> bool {
        self.is_of_survivor
    }

    pub(super) fn of_survivor(&self, is_of_survivor: bool) -> Self {
        Self { is_of_survivor, ..self.clone() }
    }

    /// The lineage after a partition has changed the configuration of `before` in a term. `is_automatic` is asked only for a
    /// provisional change.
    pub(super) fn after_change(
        &self,
        before: &Document,
        term: Option<u64>,
        authority: Authority,
        is_automatic: impl FnOnce() -> bool,
    ) -> Self {
        if authority == Authority::Full {
            return self.confirmed_in(term);
        }
        let first = || Provisional { base: (before.version().epoch, digest_of(before)), is_contested: false, is_automatic: true };
        let mut provisional = self.provisional.clone().unwrap_or_else(first);
        provisional.is_contested |= authority == Authority::Contested;
        provisional.is_automatic = provisional.is_automatic && is_automatic();
        Self { provisional: Some(provisional), ..self.clone() }
    }

    /// The lineage after all changes were confirmed in a term.
    pub(super) fn confirmed_in(&self, term: Option<u64>) -> Self {
        // The numbers of terms begin again if all nodes have lost their records.
        Self { term: term.max(self.term), provisional: None, ..self.clone() }
    }

    /// The same with a version that was made in the term with this origin.
    pub(super) fn with_version(mut self, version: Version, origin: u64) -> Self {
        self.ancestry.add(version, origin);
        self
    }

    /// Whether it has provisional changes that a person or an agent has asked for.
    fn has_requested_changes(&self) -> bool {
        self.provisional.as_ref().is_some_and(|provisional| !provisional.is_automatic)
    }

    /// Whether the configuration with this lineage and version has changes that the winner lacks. If not, it is merely out of date.
    pub(super) fn loses_changes(&self, version: Version, winner: &Self, winners_version: Version) -> bool {
        let epoch =
            self.provisional.as_ref().filter(|changes| changes.is_automatic).map_or(version.epoch, |changes| changes.base.0);
        let ours = Version { epoch, ..version };
        if (ours.admin_epoch, ours.epoch) > (winners_version.admin_epoch, winners_version.epoch) {
            return true;
        }
        match (self.ancestry.origin_of(ours), winner.ancestry.origin_of(ours)) {
            (Some(ours), Some(theirs)) => ours != theirs,
            // It was edited in a file, while the winner has made the same version in the cluster.
            (None, Some(_)) if self.term.is_none() => true,
            // Earlier versions keep no ancestry.
            _ => {
                let common =
                    winner.provisional.as_ref().map_or(winners_version.epoch.saturating_sub(1), |changes| changes.base.0);
                self.has_requested_changes() || (ours.admin_epoch == winners_version.admin_epoch && epoch > common)
            }
        }
    }
}

/// The digest of a document's configuration.
pub(super) fn digest_of(document: &Document) -> String {
    sha256(document.configuration_section().as_bytes())
}

/// What a node says for its configuration before a new term.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Claim {
    pub(super) lineage: Lineage,
    /// The node comes straight from a partition with full authority.
    pub(super) is_in_charge: bool,
    /// It comes straight from a partition with quorum. Version 0.1.1 doesn't say so.
    #[serde(default)]
    pub(super) has_quorum: bool,
    pub(super) has_resources: bool,
    /// The last term that its daemon shared with the other node of a two-node cluster.
    #[serde(default)]
    pub(super) paired_term: Option<u64>,
    /// The names of the nodes that its partition has fenced, if that has quorum. Version 0.1.1 sends none, and doesn't rank by it.
    #[serde(default)]
    pub(super) fenced: Option<BTreeSet<String>>,
    /// Version 0.1.3 sends none, and doesn't rank by it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) integrity: Option<Integrity>,
}

/// Whether a node may have lost a change with its newest saved configuration (NODE-77).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Integrity {
    Whole,
    /// Among this many whole nodes, one must have each change that was acknowledged.
    Damaged {
        witnesses: usize,
    },
}

#[derive(Clone, Copy)]
struct Candidate<'j> {
    id: NodeId,
    join: &'j Join,
    claim: &'j Claim,
}

impl<'j> Candidate<'j> {
    /// The epoch and the digest after its last confirmed change.
    fn confirmed(self) -> (u32, &'j str) {
        match &self.claim.lineage.provisional {
            Some(Provisional { base: (epoch, digest), .. }) => (*epoch, digest),
            None => (self.join.version.epoch, &self.join.digest),
        }
    }

    /// Newly installed nodes may have formed a majority by themselves. Their terms must not wipe out the real configuration.
    fn term(self) -> Option<u64> {
        self.claim.lineage.term.filter(|_| self.claim.has_resources)
    }

    /// Whether it has gone on from the term in which its peer made its last change. Both nodes of a pair save a change before it is
    /// acknowledged, so what only the peer has from that term was promised to nobody.
    fn supersedes(self, peer: Self) -> bool {
        let has_stood_still = !peer.claim.lineage.is_provisional() && !peer.claim.is_in_charge;
        let is_from_shared_term = self.claim.paired_term.is_some() && self.claim.paired_term == peer.claim.lineage.term;
        self.claim.lineage.is_provisional() && has_stood_still && is_from_shared_term
    }

    /// Whether it has been changed in a running partition that has quorum, and has fenced each node with another configuration. The
    /// services depend on these changes, whatever the fenced nodes had confirmed before.
    fn has_taken_over_from(self, all: &[Self]) -> bool {
        let has_fenced = |other: &Self| self.claim.fenced.as_ref().is_some_and(|fenced| fenced.contains(&other.join.name));
        let mut rivals = all.iter().filter(|other| other.join.digest != self.join.digest).peekable();
        // If two nodes have fenced each other, both may have confirmed changes before the fencing took effect.
        let has_own_changes = |rival: &Self| {
            let (ours, theirs) = (&self.claim.lineage, &rival.claim.lineage);
            ours.has_requested_changes() || ours.loses_changes(self.join.version, theirs, rival.join.version)
        };
        rivals.peek().is_some() && rivals.all(|rival| has_fenced(rival) && !rival.claim.is_in_charge && has_own_changes(rival))
    }

    fn is_contested(self) -> bool {
        self.claim.lineage.provisional.as_ref().is_some_and(|provisional| provisional.is_contested)
    }
}

/// The node whose configuration wins. None if a node has made no claim: it ranks by versions alone, and all nodes must agree.
pub(super) fn winner<'j>(joins: &'j BTreeMap<NodeId, Join>, claim_of: impl Fn(NodeId) -> Option<&'j Claim>) -> Option<NodeId> {
    let candidates = joins.iter().map(|(&id, join)| Some(Candidate { id, join, claim: claim_of(id)? }));
    let mut candidates: Vec<Candidate<'j>> = candidates.collect::<Option<_>>()?;
    let all_know_takeovers = candidates.iter().all(|node| node.claim.fenced.is_some());
    let admin_epoch = candidates.iter().map(|node| node.join.version.admin_epoch).max()?;
    candidates.retain(|node| node.join.version.admin_epoch == admin_epoch);
    let successors: Vec<Candidate<'j>> =
        candidates.iter().copied().filter(|node| all_know_takeovers && node.has_taken_over_from(&candidates)).collect();
    // If two partitions have fenced each other, that decides nothing.
    if successors.first().is_some_and(|first| successors.iter().all(|node| node.join.digest == first.join.digest)) {
        candidates = successors;
    }
    if let [one, two] = candidates[..] {
        candidates.retain(|&node| !one.supersedes(node) && !two.supersedes(node));
    }

    if let Some(damaged) = damaged_without_witnesses(&candidates) {
        return Some(damaged);
    }

    // A configuration without a term competes by its epoch.
    let latest = candidates.iter().filter_map(|node| node.term()).max();
    let newest = candidates.iter().filter(|node| node.term().is_none() || node.term() == latest);
    let order = |node: &&Candidate<'j>| {
        (node.confirmed().0, node.claim.lineage.term, node.join.configuration_term, rank(node.id, node.join))
    };
    let confirmed = newest.max_by_key(order)?.confirmed();
    candidates.retain(|node| node.confirmed() == confirmed);

    // What agents wrote on the losing side of a split, such as a ban of the other primary, must not reach the running cluster.
    if candidates.iter().any(|node| node.claim.is_in_charge) {
        candidates.retain(|node| node.claim.is_in_charge || !node.is_contested());
    }
    let order = |node: &&Candidate<'j>| (node.join.version.epoch, node.claim.lineage.term, rank(node.id, node.join));
    candidates.iter().max_by_key(order).map(|node| node.id)
}

/// The node that is in maintenance after a damaged configuration, if the others can't tell what it has lost: they have nothing newer,
/// have not been running, and are too few.
fn damaged_without_witnesses(candidates: &[Candidate<'_>]) -> Option<NodeId> {
    if candidates.iter().any(|node| node.claim.integrity.is_none() || node.claim.is_in_charge) {
        return None;
    }
    let whole = candidates.iter().filter(|node| node.claim.integrity == Some(Integrity::Whole)).count();
    let age = |node: &Candidate<'_>| (node.join.version.epoch, node.term());
    let is_unrefuted = |node: &&Candidate<'_>| {
        matches!(node.claim.integrity, Some(Integrity::Damaged { witnesses }) if whole < witnesses)
            && candidates.iter().all(|other| age(other).0 <= age(node).0 && age(other).1 <= age(node).1)
    };
    candidates.iter().filter(is_unrefuted).max_by_key(|node| rank(node.id, node.join)).map(|node| node.id)
}

#[cfg(test)]
mod tests;
