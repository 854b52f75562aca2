//! Which configuration wins when nodes meet (NODE-26).
//!
//! As in Raft, the one whose last confirmed change was made in the latest term wins. That loses no acknowledged change: a majority has
//! saved it, so every later majority has a node with it, and builds on it. Provisional changes survive only if they undo no confirmed
//! change, or if their partition has quorum and has fenced the nodes whose changes they undo.
//!
//! Each node ranks by itself, so all releases in one cluster must rank alike.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::lineage::{Integrity, Provisional};
use crate::message::Join;
use crate::term::NodeId;

#[derive(Clone, Copy)]
struct Candidate<'j> {
    id: NodeId,
    join: &'j Join,
}

impl<'j> Candidate<'j> {
    /// The epoch and the digest after its last confirmed change.
    fn confirmed(self) -> (u32, &'j str) {
        match &self.join.claim.lineage.provisional {
            Some(Provisional { base: (epoch, digest), .. }) => (*epoch, digest),
            None => (self.join.version.epoch, &self.join.digest),
        }
    }

    /// Newly installed nodes may have formed a majority by themselves. Their terms must not wipe out the real configuration.
    fn term(self) -> Option<u64> {
        self.join.claim.lineage.term.filter(|_| self.join.claim.has_resources)
    }

    /// Whether it has gone on from the term in which its peer made its last change. Both nodes of a pair save a change before it is
    /// acknowledged, so what only the peer has from that term was promised to nobody.
    fn supersedes(self, peer: Self) -> bool {
        let has_stood_still = !peer.join.claim.lineage.is_provisional() && !peer.join.claim.is_in_charge;
        let is_from_shared_term =
            self.join.claim.paired_term.is_some() && self.join.claim.paired_term == peer.join.claim.lineage.term;
        self.join.claim.lineage.is_provisional() && has_stood_still && is_from_shared_term
    }

    /// Whether it has been changed in a running partition that has quorum, and has fenced each node with another configuration. The
    /// services depend on these changes, whatever the fenced nodes had confirmed before.
    fn has_taken_over_from(self, all: &[Self]) -> bool {
        let has_fenced = |other: &Self| self.join.claim.fenced.contains(&other.join.name);
        let mut rivals = all.iter().filter(|other| other.join.digest != self.join.digest).peekable();
        // If two nodes have fenced each other, both may have confirmed changes before the fencing took effect.
        let has_own_changes = |rival: &Self| {
            let (ours, theirs) = (&self.join.claim.lineage, &rival.join.claim.lineage);
            ours.has_requested_changes() || ours.loses_changes(self.join.version, theirs, rival.join.version)
        };
        rivals.peek().is_some()
            && rivals.all(|rival| has_fenced(rival) && !rival.join.claim.is_in_charge && has_own_changes(rival))
    }

    fn is_contested(self) -> bool {
        self.join.claim.lineage.provisional.as_ref().is_some_and(|provisional| provisional.is_contested)
    }

    /// Breaks ties between equal lineages. The newest version comes first, and then the later term with quorum, because changes are
    /// acknowledged only with quorum. The rest only makes the choice unique.
    fn tie_breaker(self) -> impl Ord + use<> {
        let Join { version, configuration_term, term, applied_index, .. } = *self.join;
        let term = term.map(|term| term.number);
        ((version.admin_epoch, version.epoch), configuration_term, term, applied_index, version.num_updates, Reverse(self.id))
    }
}

/// The node whose configuration wins. None if there are no joins.
pub(super) fn winner(joins: &BTreeMap<NodeId, Join>) -> Option<NodeId> {
    let mut candidates: Vec<Candidate<'_>> = joins.iter().map(|(&id, join)| Candidate { id, join }).collect();

    // A person raises `admin_epoch` to overrule all that follows.
    let admin_epoch = candidates.iter().map(|node| node.join.version.admin_epoch).max()?;
    candidates.retain(|node| node.join.version.admin_epoch == admin_epoch);

    let successors: Vec<Candidate<'_>> =
        candidates.iter().copied().filter(|node| node.has_taken_over_from(&candidates)).collect();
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

    let confirmed = with_newest_confirmed_change(&candidates)?.confirmed();
    candidates.retain(|node| node.confirmed() == confirmed);

    // What agents wrote on the losing side of a split, such as a ban of the other primary, must not reach the running cluster.
    if candidates.iter().any(|node| node.join.claim.is_in_charge) {
        candidates.retain(|node| node.join.claim.is_in_charge || !node.is_contested());
    }
    let best = candidates.iter().max_by_key(|node| (node.join.version.epoch, node.join.claim.lineage.term, node.tie_breaker()));
    best.map(|node| node.id)
}

fn with_newest_confirmed_change<'j>(candidates: &[Candidate<'j>]) -> Option<Candidate<'j>> {
    let latest = candidates.iter().filter_map(|node| node.term()).max();
    // A configuration without a term competes by its epoch.
    let newest = candidates.iter().copied().filter(|node| node.term().is_none() || node.term() == latest);
    newest.max_by_key(|node| (node.confirmed().0, node.join.claim.lineage.term, node.join.configuration_term, node.tie_breaker()))
}

/// The node that is in maintenance after a damaged configuration, if the others can't tell what it has lost: they have nothing newer,
/// have not been running, and are too few.
fn damaged_without_witnesses(candidates: &[Candidate<'_>]) -> Option<NodeId> {
    if candidates.iter().any(|node| node.join.claim.integrity.is_none() || node.join.claim.is_in_charge) {
        return None;
    }
    let whole = candidates.iter().filter(|node| node.join.claim.integrity == Some(Integrity::Whole)).count();
    let age = |node: &Candidate<'_>| (node.join.version.epoch, node.term());
    let is_unrefuted = |node: &&Candidate<'_>| {
        matches!(node.join.claim.integrity, Some(Integrity::Damaged { witnesses }) if whole < witnesses)
            && candidates.iter().all(|other| age(other).0 <= age(node).0 && age(other).1 <= age(node).1)
    };
    candidates.iter().filter(is_unrefuted).max_by_key(|node| node.tie_breaker()).map(|node| node.id)
}

#[cfg(test)]
mod tests;
