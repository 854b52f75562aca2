//! Who may be promoted. The candidate publishes a claim, the voters check it and promise, and the candidate counts the promises.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::members::{Members, Membership};
use super::position::{Position, Timeline};

/// What an instance tells the others for an election.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Voter {
    /// The highest timeline that it has heard of. This is on its disk.
    pub promise: Timeline,
    /// The newest announcement that it has stored.
    pub membership: Membership,
    /// Its position, read after its WAL receiver had stopped. During a repair, a position that covers each commit that it has confirmed.
    pub ballot: Option<Position>,
    /// The candidate to which it has given its promise, unless it has followed a primary since.
    pub vote: Option<String>,
    /// It has been active ever since it has got its announcement from a primary. So no primary has dropped it without its knowledge.
    pub is_current: bool,
}

/// The voters by their nodes.
pub type Voters = BTreeMap<String, Voter>;

/// A candidate's request for promises.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Claim {
    /// The timeline that it will begin.
    pub timeline: Timeline,
    /// Its position.
    pub position: Position,
    /// The newest announcement that it has seen.
    pub membership: Membership,
}

/// An election as one instance sees it.
#[derive(Debug)]
pub struct Election<'a> {
    /// All instances that it hears from, including itself.
    pub voters: &'a Voters,
    /// The nodes that run no primary, and are known not to be [current](Voter::is_current).
    pub away: &'a Members,
}

impl Voter {
    /// Whether it may promise the timeline of a claim. It must store the timeline and the announcement before it says so.
    #[must_use]
    pub fn accepts(&self, claim: &Claim) -> bool {
        claim.timeline > self.promise && claim.membership >= self.membership && self.supports(claim)
    }

    fn supports(&self, claim: &Claim) -> bool {
        // An instance enters a new era only by following, where its data is compared with the primary's first.
        self.membership.is_related_to(&claim.membership) && self.ballot.is_some_and(|ballot| ballot <= claim.position)
    }
}

impl Election<'_> {
    /// The newest announcement.
    #[must_use]
    pub fn membership(&self) -> Option<&Membership> {
        self.voters.values().map(|voter| &voter.membership).max()
    }

    /// The claim of an instance with intact data, if the ballots say that it would win.
    #[must_use]
    pub fn claim(&self, candidate: &str) -> Option<Claim> {
        let claim = Claim {
            timeline: self.voters.values().map(|voter| voter.promise).max()?.next(),
            position: self.voters.get(candidate)?.ballot?,
            membership: self.membership()?.clone(),
        };
        self.wins(candidate, &claim, |voter| voter.supports(&claim)).then_some(claim)
    }

    /// Whether enough voters have promised. A candidate claims each timeline only once, so no promise of an earlier round counts.
    #[must_use]
    pub fn is_elected(&self, candidate: &str, claim: &Claim) -> bool {
        self.wins(candidate, claim, |voter| voter.promise == claim.timeline && voter.vote.as_deref() == Some(candidate))
    }

    fn wins(&self, candidate: &str, claim: &Claim, agrees: impl Fn(&Voter) -> bool) -> bool {
        let supporters: BTreeMap<&str, &Voter> =
            self.voters.iter().filter(|(_, voter)| agrees(voter)).map(|(node, voter)| (node.as_str(), voter)).collect();
        supporters.contains_key(candidate)
            && claim.membership.has(candidate)
            && claim.membership.sets.iter().all(|members| self.is_enough(members, &supporters))
    }

    fn is_enough(&self, members: &Members, supporters: &BTreeMap<&str, &Voter>) -> bool {
        let (present, missing): (Vec<&String>, Vec<&String>) =
            members.iter().partition(|node| supporters.contains_key(node.as_str()));
        match (present.as_slice(), missing.as_slice()) {
            // Each of two members has every commit, unless the other one has dropped it and has gone on alone.
            ([one], [other]) => supporters.get(one.as_str()).is_some_and(|one| one.is_current) && self.away.contains(*other),
            _ => present.len() > missing.len(),
        }
    }
}
