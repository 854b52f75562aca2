//! The instances whose votes and confirmations count, and how the primary changes them.
//!
//! A change has three steps. The primary announces both sets. When enough old members have stored that, commits wait for the new
//! members. When enough of those have confirmed all earlier WAL, the old set is dropped. Meanwhile an election needs a majority of both.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::position::Timeline;

/// Names of nodes.
pub type Members = BTreeSet<String>;

/// An announcement of the members. The greater one is the newer one.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Membership {
    /// How often an administrator has told an instance to go on alone. No rule relates the commits of two eras.
    pub era: u32,
    /// The timeline of the primary that has made the announcement.
    pub timeline: Timeline,
    /// Counts the announcements of that primary.
    pub serial: u32,
    /// The system identifier of the database.
    pub system: u64,
    /// The members. During a change, the old ones come first. An instance that knows of no database has no set.
    pub sets: Vec<Members>,
    /// The node that has begun the era. Two nodes may go on alone without knowing of each other.
    pub founder: String,
}

/// What a primary does next in a change.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Advance {
    /// From now on, commits wait for these members.
    Count(Members),
    /// It stores and publishes this.
    Announce(Membership),
}

/// What a primary knows about a change.
#[derive(Debug)]
pub struct Progress<'a> {
    /// The members for which commits wait.
    pub counted: &'a Members,
    /// The nodes that have stored the present announcement, including the primary.
    pub informed: Members,
    /// The nodes whose instances are stopped or fenced. They learn the announcement before they count again.
    pub away: Members,
    /// The nodes that have all WAL from before commits began to wait for `counted`, including the primary.
    pub caught_up: Members,
}

/// How many members have a commit before it is acknowledged. Every majority contains one of them, and so does each half of a pair.
#[must_use]
pub fn copies(members: &Members) -> usize {
    if members.len() == 2 { 2 } else { members.len().div_ceil(2) }
}

impl Membership {
    /// The members after the present change.
    #[must_use]
    pub fn newest(&self) -> Members {
        self.sets.last().cloned().unwrap_or_default()
    }

    /// Whether a node is in any set.
    #[must_use]
    pub fn has(&self, node: &str) -> bool {
        self.sets.iter().any(|members| members.contains(node))
    }

    /// Whether both belong to the same database, and to the same era of it.
    #[must_use]
    pub fn is_related_to(&self, other: &Self) -> bool {
        (self.system, self.era, &self.founder) == (other.system, other.era, &other.founder)
    }

    /// The first announcement of a new primary. A claim keeps the old stamp, or an abandoned one could outrank a later change.
    #[must_use]
    pub fn taken_over(&self, timeline: Timeline) -> Self {
        Self { timeline, serial: 0, ..self.clone() }
    }

    /// The announcement that adds a node, or removes it. None during another change, or if the primary would be no member afterwards.
    #[must_use]
    pub fn toggling(&self, node: &str, primary: &str) -> Option<Self> {
        let [old] = self.sets.as_slice() else { return None };
        let new = old ^ &Members::from([node.to_owned()]);
        new.contains(primary).then(|| self.announcing(vec![old.clone(), new]))
    }

    /// The announcement that undoes an unfinished change. It takes the same three steps.
    #[must_use]
    pub fn reversed(&self) -> Option<Self> {
        let [old, new] = self.sets.as_slice() else { return None };
        Some(self.announcing(vec![new.clone(), old.clone()]))
    }

    /// The announcement after the command to go on alone.
    #[must_use]
    pub fn alone(&self, node: &str) -> Self {
        Self {
            era: self.era.saturating_add(1),
            founder: node.to_owned(),
            ..self.announcing(vec![Members::from([node.to_owned()])])
        }
    }

    /// The next step of the present change, if it is due.
    #[must_use]
    pub fn advance(&self, progress: &Progress<'_>) -> Option<Advance> {
        let (old, new) = (self.sets.first()?, self.sets.last()?);
        if progress.counted != new {
            // Then every majority of the old members knows of the new ones. One of two can't win alone after it has been away.
            let knows = |node: &&String| progress.informed.contains(*node) || old.len() == 2 && progress.away.contains(*node);
            return (old.iter().filter(knows).count() >= copies(old)).then(|| Advance::Count(new.clone()));
        }
        let is_safe = new.intersection(&progress.caught_up).count() >= copies(new);
        (old != new && is_safe).then(|| Advance::Announce(self.announcing(vec![new.clone()])))
    }

    fn announcing(&self, sets: Vec<Members>) -> Self {
        Self { serial: self.serial.saturating_add(1), sets, ..self.clone() }
    }
}

/// How a primary sees the other nodes.
#[derive(Debug)]
pub struct Peers {
    /// All nodes of the cluster.
    pub configured: Members,
    /// The replicas that stream and have little to catch up.
    pub current: Members,
    /// The nodes that confirm no commits, and are not about to.
    pub failing: Members,
}

/// The change that a primary should begin. Safety doesn't depend on this choice.
#[must_use]
pub fn proposal(membership: &Membership, primary: &str, peers: &Peers) -> Option<Membership> {
    let members = membership.newest();
    let mut others = members.iter().filter(|node| *node != primary);
    let failing_partner = others.clone().find(|node| members.len() == 2 && peers.failing.contains(*node));
    if let [old, _] = membership.sets.as_slice() {
        // A second member that fails while it joins would otherwise hold up all commits.
        return membership.reversed().filter(|_| old.len() == 1 && old.contains(primary) && failing_partner.is_some());
    }
    if !members.contains(primary) {
        return membership.toggling(primary, primary);
    }
    let removed = others.find(|node| !peers.configured.contains(*node));
    let node = failing_partner.or(removed).or_else(|| peers.current.difference(&members).next())?;
    membership.toggling(node, primary)
}
