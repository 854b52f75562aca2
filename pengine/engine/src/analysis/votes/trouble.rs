//! What is wrong with the votes of a cluster.

use super::{DeviceState, Voter, Votes};
use crate::cib::{Cib, NoQuorumPolicy};
use crate::model::Cluster;

/// The votes that a partition has, and those that it lacks.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Tally {
    /// The votes that it has.
    pub present: u32,
    /// The votes that give quorum.
    pub needed: u32,
    /// All votes.
    pub expected: u32,
    /// The nodes that are missing.
    pub absent: Vec<String>,
    /// The members that get no vote from the quorum device.
    pub without_device: Vec<String>,
    /// The node that breaks the tie, if the partition has exactly half of the votes.
    pub(crate) tie_breaker: Option<String>,
    /// The worst state that the device has on a member. None without a device.
    pub device: Option<DeviceState>,
}

/// What is wrong with the votes.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum VoteTrouble {
    /// There are too few for quorum.
    TooFew(Tally),
    /// There are enough, but corosync waits until it has seen all nodes once.
    AwaitsAll(Tally),
    /// The cluster has quorum without these nodes, because somebody has lowered the expected votes.
    Lowered(Vec<String>),
    /// The cluster has quorum, but not the vote of its device.
    SilentDevice(Tally),
    /// The cluster has quorum, and would lose it with any one of these nodes.
    NoSpareVote(Tally, Vec<String>),
    /// After the loss of a node, sbd resets the others, because corosync waits longer for the device than the watchdog does.
    #[allow(missing_docs)]
    EarlyReset { watchdog_ms: u64, sync_ms: u64 },
}

impl VoteTrouble {
    /// The gravest one. None if all is well, or if the votes are unknown.
    pub(crate) fn of(cib: &Cib, cluster: &Cluster) -> Option<Self> {
        let votes = Votes::of(cib)?;
        if !cluster.has_quorum {
            return votes.lack_in(cib);
        }
        if cluster.options.no_quorum_policy == NoQuorumPolicy::Ignore {
            return None;
        }
        let members = votes.members_in(cib);
        // This comes before the device, because corosync no longer asks for its vote.
        if votes.counting.is_lowered && members.len() < votes.voters.len() {
            return Some(Self::Lowered(votes.tally(&members).absent));
        }
        if members.iter().any(|voter| voter.lacks_device()) {
            return Some(Self::SilentDevice(votes.tally(&members)));
        }
        if let Some((watchdog_ms, sync_ms)) = votes.early_reset() {
            return Some(Self::EarlyReset { watchdog_ms, sync_ms });
        }
        let without = |lost: &Voter| Vec::from_iter(members.iter().copied().filter(|voter| voter.name != lost.name));
        let needed =
            Vec::from_iter(members.iter().filter(|voter| !votes.suffice(&without(voter))).map(|voter| voter.name.clone()));
        // Without the last node, nothing is left that could need quorum.
        (members.len() > 1 && !needed.is_empty() && votes.suffice(&members))
            .then(|| Self::NoSpareVote(votes.tally(&members), needed))
    }

    /// The trouble of a node whose quorum device is in a bad state, for a caller that has asked the node itself.
    #[must_use]
    pub fn of_device(node: &str, state: DeviceState) -> Self {
        Self::SilentDevice(Tally { without_device: vec![node.to_owned()], device: Some(state), ..Tally::default() })
    }

    /// Whether it says why there is no quorum.
    #[must_use]
    pub fn is_of_lost_quorum(&self) -> bool {
        matches!(self, Self::TooFew(_) | Self::AwaitsAll(_))
    }

    /// Whether it only follows from a node that is offline, or from votes that somebody has changed on purpose.
    #[must_use]
    pub fn is_expected(&self) -> bool {
        match self {
            Self::Lowered(_) => true,
            Self::NoSpareVote(tally, _) => tally.present < tally.expected || !self.is_of_plain_pair(),
            _ => false,
        }
    }

    /// Whether it is about two nodes that each need the other.
    pub(crate) fn is_of_plain_pair(&self) -> bool {
        matches!(self, Self::NoSpareVote(Tally { expected: 2, needed: 2, .. }, nodes) if nodes.len() == 2)
    }
}

impl Votes {
    /// Why the members of a CIB have no quorum. None if the votes don't tell.
    pub(crate) fn lack_in(&self, cib: &Cib) -> Option<VoteTrouble> {
        let members = self.members_in(cib);
        let mut tally = self.tally(&members);
        if !self.suffice(&members) {
            return (!members.is_empty()).then_some(VoteTrouble::TooFew(tally));
        }
        // The quorum is lost before a node can record that the device has stopped voting.
        let is_doubtful = tally.device == Some(DeviceState::Unknown)
            || (tally.device == Some(DeviceState::Voting) && !self.counting.waits_despite_device);
        match self.counting.device {
            // With the device's vote there would be quorum, so it hasn't given any.
            Some(device) if is_doubtful && tally.present - device.votes < tally.needed => {
                tally.present -= device.votes;
                tally.without_device = members.iter().map(|voter| voter.name.clone()).collect();
                Some(VoteTrouble::TooFew(tally))
            }
            _ => (!tally.absent.is_empty()).then_some(VoteTrouble::AwaitsAll(tally)),
        }
    }

    fn tally(&self, members: &[&Voter]) -> Tally {
        let device = members.iter().filter_map(|voter| voter.device).min();
        // The remedy for a forgotten device also starts it on the other nodes.
        let is_named =
            |voter: &&&Voter| voter.lacks_device() && (device != Some(DeviceState::Forgotten) || voter.device == device);
        Tally {
            present: self.sum(members),
            needed: self.counting.needed,
            expected: self.counting.expected,
            absent: self.voters.iter().filter(|voter| !members.contains(voter)).map(|voter| voter.name.clone()).collect(),
            without_device: members.iter().filter(is_named).map(|voter| voter.name.clone()).collect(),
            tie_breaker: self
                .tie_breaker()
                .filter(|_| self.sum(members).saturating_mul(2) == self.counting.expected)
                .map(str::to_owned),
            device,
        }
    }
}
