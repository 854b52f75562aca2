//! How corosync counts votes, and what follows for the cluster (NODE-99). All commands ask here.
//!
//! A CIB only says whether there is quorum. So a node whose corosync counts in an unusual way records that in an attribute, and a
//! program that has corosync's files notes it in the status section.

mod record;
#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests;
mod trouble;

use std::collections::BTreeMap;

pub use trouble::{Tally, VoteTrouble};

use super::careful::is_of_pengined;
use super::fencing::WatchdogObstacle;
use crate::cib::edit::pairs_named;
use crate::cib::{Cib, ElementRef, is_true, parse_integer};
use crate::model::Cluster;

/// The name of the transient node attribute, and of the XML attribute of the status section.
pub const VOTES: &str = "corosync-votes";

/// How the corosync of one node counts.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Counting {
    /// The votes of all nodes and of the device.
    pub expected: u32,
    /// The votes that give quorum.
    pub needed: u32,
    /// Whether somebody has lowered the expected votes at run time, so that a minority has quorum.
    #[cfg_attr(feature = "serde", serde(default))]
    pub is_lowered: bool,
    /// The votes of the nodes that don't have exactly one, by their ids.
    pub weights: BTreeMap<String, u32>,
    /// The id of the node whose half keeps quorum after an even split (`auto_tie_breaker`).
    pub tie_breaker: Option<String>,
    /// The quorum device, if corosync is configured with one.
    pub device: Option<Device>,
    /// Whether `wait_for_all` is set beside a quorum device, so that even the device's vote may give no quorum.
    #[cfg_attr(feature = "serde", serde(default))]
    pub waits_despite_device: bool,
    /// The timeout of sbd's watchdog in milliseconds, if sbd has no disks and so depends on corosync.
    pub watchdog_ms: Option<u64>,
}

/// A quorum device, as one node sees it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Device {
    /// How many votes it has.
    pub votes: u32,
    /// Whether it gives them.
    pub state: DeviceState,
    /// How long corosync waits for it after a node is lost (`sync_timeout`), in milliseconds.
    pub sync_ms: u64,
}

/// What a quorum device does for a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum DeviceState {
    /// Its corosync has forgotten the device that other nodes know, as after `pengine cluster go-on-alone`.
    Forgotten,
    /// `corosync-qdevice` doesn't run.
    Stopped,
    /// It runs, and gives no vote.
    Silent,
    /// Only the configuration is known.
    Unknown,
    /// It gives its votes.
    Voting,
}

impl Device {
    /// Corosync's default for [`Self::sync_ms`].
    pub const USUAL_SYNC_MS: u64 = 30_000;
}

impl Counting {
    /// The tie breaker among the ids of the nodes, for a value of `auto_tie_breaker_node`.
    #[must_use]
    pub fn tie_breaker_among(ids: impl Iterator<Item = u64>, choice: Option<&str>) -> Option<String> {
        match choice {
            None | Some("lowest") => ids.min().map(|id| id.to_string()),
            Some("highest") => ids.max().map(|id| id.to_string()),
            Some(list) => list.split_whitespace().next().map(str::to_owned),
        }
    }

    /// One vote for each of so many nodes, of which the majority has quorum, or one of two.
    #[must_use]
    pub fn usual(nodes: usize) -> Self {
        let number = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
        Self { expected: number(nodes), needed: number(Cluster::usual_quorum(nodes)), ..Self::default() }
    }

    /// The value of the attribute in which a node of this cluster records it. None if it is the usual way, which needs no record.
    #[must_use]
    pub fn record_for(&self, cib: &Cib) -> Option<String> {
        (*self != Self::usual(cluster_nodes(cib).count())).then(|| self.record())
    }

    /// How corosync counts with `last_man_standing`, once the members of a CIB have had quorum for a while: it expects only their votes.
    #[must_use]
    pub fn for_last_men_in(self, cib: &Cib) -> Self {
        let votes = Votes::with(cib, self.clone(), &BTreeMap::new());
        let members = votes.members_in(cib);
        let has_quorum = cib.root().attr("have-quorum").is_some_and(is_true);
        // Corosync refuses the option beside a quorum device.
        if !has_quorum || members.is_empty() || members.len() == votes.voters.len() || self.device.is_some() {
            return self;
        }
        let expected = votes.sum(&members);
        Self { expected, needed: expected / 2 + 1, ..self }
    }

    /// Notes it for all nodes of a CIB that has no records of its own.
    pub fn note_in(&self, cib: &mut Cib) {
        if let Some(status) = cib.root().child("status").map(ElementRef::element_id) {
            cib.tree_mut().set(status, VOTES, &self.record());
        }
    }

    /// The watchdog's timeout and the device's, if the watchdog resets a node while its corosync waits for the device.
    #[must_use]
    pub fn early_reset(&self) -> Option<(u64, u64)> {
        let times @ (watchdog_ms, sync_ms) = (self.watchdog_ms?, self.device?.sync_ms);
        WatchdogObstacle::of_quorum_device(watchdog_ms, sync_ms).map(|_| times)
    }
}

/// The voters of a cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Votes {
    counting: Counting,
    voters: Vec<Voter>,
    /// Sbd runs. A report has its settings also if it is only installed.
    has_watchdog: bool,
}

#[derive(Debug, Clone, PartialEq, Eq)]
struct Voter {
    name: String,
    votes: u32,
    breaks_ties: bool,
    /// None without a device.
    device: Option<DeviceState>,
}

impl Votes {
    /// None if the CIB doesn't tell how they are counted.
    pub(crate) fn of(cib: &Cib) -> Option<Self> {
        Self::recorded(cib).or_else(|| {
            let is_usual = option(cib, STACK) == Some("corosync") && is_of_pengined(cib);
            is_usual.then(|| Self::with(cib, Counting::usual(cluster_nodes(cib).count()), &BTreeMap::new()))
        })
    }

    /// The same only if there is a record.
    pub(crate) fn recorded(cib: &Cib) -> Option<Self> {
        let mut records = BTreeMap::new();
        // After a hand-back, nobody would keep the attributes up to date.
        for state in member_states(cib).filter(|_| is_of_pengined(cib)) {
            let sets = state.children_named("transient_attributes");
            let value = sets.flat_map(|sets| pairs_named(sets, "instance_attributes", VOTES)).find_map(|pair| pair.attr("value"));
            records.extend(state.attr("uname").zip(value.and_then(Counting::of_record)));
        }
        let strictest = records.values().max_by_key(|counting| (counting.needed, counting.device.is_some())).cloned();
        let counting = strictest.or_else(|| Counting::of_record(cib.section("status")?.attr(VOTES)?))?;
        Some(Self::with(cib, counting, &records))
    }

    fn with(cib: &Cib, counting: Counting, records: &BTreeMap<&str, Counting>) -> Self {
        let mut voters = Vec::new();
        for (id, name) in cluster_nodes(cib).filter_map(|node| node.id().zip(node.attr("uname"))) {
            let device = match records.get(name) {
                // If this node expects fewer votes than the others, the device is only being added or removed.
                Some(own) if own.device.is_none() && own.expected >= counting.expected => {
                    counting.device.map(|_| DeviceState::Forgotten)
                }
                Some(own) => own.device.map(|device| device.state),
                None => counting.device.map(|device| if records.is_empty() { device.state } else { DeviceState::Unknown }),
            };
            let (votes, breaks_ties) =
                (counting.weights.get(id).copied().unwrap_or(1), counting.tie_breaker.as_deref() == Some(id));
            voters.push(Voter { name: name.to_owned(), votes, breaks_ties, device });
        }
        Self { counting, voters, has_watchdog: option(cib, "have-watchdog").is_some_and(is_true) }
    }

    /// Whether the members that a CIB has now have quorum. It may be a later state of the cluster.
    pub(crate) fn give_quorum_in(&self, cib: &Cib) -> bool {
        self.suffice(&self.members_in(cib))
    }

    pub(crate) fn counting(&self) -> &Counting {
        &self.counting
    }

    /// The nodes that don't have exactly one vote, with theirs.
    pub(crate) fn weights(&self) -> Vec<(String, u32)> {
        self.voters.iter().filter(|voter| voter.votes != 1).map(|voter| (voter.name.clone(), voter.votes)).collect()
    }

    /// The node whose half keeps quorum, if the votes can be split evenly.
    pub(crate) fn tie_breaker(&self) -> Option<&str> {
        let breaker = self.voters.iter().find(|voter| voter.breaks_ties && self.counting.expected.is_multiple_of(2));
        breaker.map(|voter| voter.name.as_str())
    }

    /// How many nodes have quorum, whichever they are.
    pub(crate) fn nodes_for_quorum(&self) -> usize {
        let mut weakest_first = Vec::from_iter(&self.voters);
        weakest_first.sort_by_key(|voter| (!voter.lacks_device(), voter.votes, voter.breaks_ties));
        (1..self.voters.len()).find(|&count| self.suffice(&weakest_first[..count])).unwrap_or(self.voters.len())
    }

    /// Whether only one side of a split keeps quorum, and so only that side fences.
    #[cfg(feature = "check")]
    pub(crate) fn decide_splits(&self) -> bool {
        2 * u64::from(self.counting.needed) > u64::from(self.counting.expected)
    }

    /// See [`Counting::early_reset`].
    pub(crate) fn early_reset(&self) -> Option<(u64, u64)> {
        self.counting.early_reset().filter(|_| self.has_watchdog)
    }

    fn members_in(&self, cib: &Cib) -> Vec<&Voter> {
        let names = Vec::from_iter(member_states(cib).filter_map(|state| state.attr("uname")));
        self.voters.iter().filter(|voter| names.contains(&voter.name.as_str())).collect()
    }

    /// Each node counts for itself, so the device helps only a partition in which all nodes get its votes.
    fn sum(&self, members: &[&Voter]) -> u32 {
        let has_device = !members.is_empty() && !members.iter().any(|voter| voter.lacks_device());
        let of_device = self.counting.device.filter(|_| has_device).map_or(0, |device| device.votes);
        members.iter().fold(of_device, |sum, voter| sum.saturating_add(voter.votes))
    }

    fn suffice(&self, members: &[&Voter]) -> bool {
        let sum = self.sum(members);
        let wins_tie = sum.saturating_mul(2) == self.counting.expected && members.iter().any(|voter| voter.breaks_ties);
        sum >= self.counting.needed || wins_tie
    }
}

/// The option that names the messaging layer. A program that embeds the controller has none.
const STACK: &str = "cluster-infrastructure";

impl Voter {
    fn lacks_device(&self) -> bool {
        matches!(self.device, Some(DeviceState::Forgotten | DeviceState::Stopped | DeviceState::Silent))
    }
}

/// An option that the cluster manager sets itself, so no rule applies to it.
fn option<'c>(cib: &'c Cib, name: &'c str) -> Option<&'c str> {
    pairs_named(cib.section("crm_config")?, "cluster_property_set", name).find_map(|pair| pair.attr("value"))
}

fn cluster_nodes(cib: &Cib) -> impl Iterator<Item = ElementRef<'_>> {
    let nodes = cib.section("nodes").into_iter().flat_map(|nodes| nodes.children_named("node"));
    nodes.filter(|node| node.attr("type") != Some("remote"))
}

/// The states of the nodes that vote. A node needs no running daemon for that.
pub(crate) fn member_states(cib: &Cib) -> impl Iterator<Item = ElementRef<'_>> {
    let states = cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"));
    let is_member = |since: &str| is_true(since) || parse_integer(since).is_some_and(|time| time > 0);
    states.filter(move |state| !state.attr("remote_node").is_some_and(is_true) && state.attr("in_ccm").is_some_and(is_member))
}
