//! What the scheduler doesn't decide: whether fencing succeeds, whether the nodes have quorum, and what agents set.

use std::collections::BTreeSet;

use super::agents::{Agents, Locks};
use super::caveats::{Caveat, below_scheduler};
use super::pending::has_pending;
use super::premises::{Assumption, Premises, has_live_state, is_of_no_cluster};
use crate::analysis::careful::{Policy, is_of_pengined};
use crate::analysis::fencing::{FenceSetup, callers};
use crate::analysis::record::StatusSection;
use crate::analysis::record::{FAILED_FENCING, nodes_with_attribute};
use crate::analysis::votes::{Counting, DeviceState, Votes, member_states};
use crate::cib::{Cib, NoQuorumPolicy, is_true};
use crate::model::{Cluster, NodeId, Settings};
use crate::schedule::Snapshot;

/// What surrounds the scheduler in all scenarios.
#[derive(Debug, Default)]
pub(super) struct Environment {
    /// Nothing if fencing always succeeds.
    pub fencing: Option<FenceSetup>,
    /// How many members have quorum.
    pub quorum: usize,
    /// How corosync counts, if that is recorded, and the caller doesn't know better. It takes the place of that number.
    pub votes: Option<Votes>,
    pub agents: Agents,
    /// The controller is ours, not that of Pacemaker. A configuration without live state counts as ours.
    pub is_own: bool,
    /// The audit may pass although shared storage has no fencing.
    pub accepts_split_brain: bool,
    /// Operations are under way.
    pub has_pending: bool,
    pub locks: Locks,
    /// What the input shows of the layers below the scheduler.
    pub caveats: Vec<Caveat>,
    /// The nodes whose last fencing has failed. It is taken to keep failing, as in a dry run.
    unfenced: BTreeSet<String>,
}

impl Environment {
    /// Also returns what it has assumed.
    pub fn of(cib: &Cib, settings: &Settings, premises: &Premises) -> (Self, Vec<Assumption>) {
        Self::of_snapshot(Snapshot::read(cib, settings), premises)
    }

    /// The same for a CIB that was read.
    pub fn of_snapshot(Snapshot { mut run }: Snapshot<'_>, premises: &Premises) -> (Self, Vec<Assumption>) {
        let (cib, settings) = (run.cib, run.settings);
        let (agents, of_agents) = Agents::of(&mut run, premises);
        let (locks, caveats) = (agents.locks_in(&run.cluster), below_scheduler(cib, &run.cluster, premises, settings.now));
        let fencing = (!premises.fencing_works).then(|| FenceSetup::after_status(&mut run));
        let cluster = &run.cluster;
        let fencing = fencing
            .map(|setup| if is_of_pengined(cib) && has_live_state(cib) { setup.distrusting_sbd(cib, cluster) } else { setup });
        let members: Vec<&str> = cluster_nodes(cluster).map(|node| cluster[node].name.as_str()).collect();
        let (nodes, present) = (members.len() - premises.leftovers(cib, cluster).len(), count_members(cib));
        let usual = Cluster::usual_quorum(nodes);
        // Fewer nodes may have quorum now, by a quorum device. Nothing says that even fewer would.
        let votes = Votes::recorded(cib).filter(|_| premises.quorum.is_none());
        let known = premises.quorum.or(votes.as_ref().map(Votes::nodes_for_quorum));
        let quorum = known.unwrap_or(if cluster.has_quorum { usual.min(present) } else { usual });

        let is_all_new = nodes > 0 && present == nodes && !has_live_state(cib);
        let mut assumptions: Vec<Assumption> =
            is_all_new.then_some(Assumption::NoLiveState).into_iter().chain(of_agents).collect();
        if cluster.options.fencing_enabled {
            assumptions.extend(premises.fencing_works.then_some(Assumption::FencingWorks));
        } else if cluster.node_order.iter().filter(|&&node| !cluster.is_guest(node)).count() > 1 {
            assumptions.insert(0, Assumption::LostNodesAreOff);
        }
        if nodes > 1 && cluster.options.no_quorum_policy != NoQuorumPolicy::Ignore {
            let needs_watchdog = |setup: &FenceSetup| members.iter().any(|node| setup.has_only_watchdog(node));
            let needs_device = votes.is_none()
                && nodes == 2
                && quorum == 1
                && cluster.options.fencing_enabled
                && fencing.as_ref().is_some_and(needs_watchdog);
            let by_number = if needs_device { Assumption::QuorumDevice } else { Assumption::Quorum { needed: quorum, nodes } };
            assumptions.push(votes.as_ref().and_then(|votes| unequal_votes(votes, nodes)).unwrap_or(by_number));
        }
        let mut unfenced = nodes_with_attribute(cib, FAILED_FENCING);
        unfenced.retain(|node| fencing.is_some() && cluster.node_named(node).is_some_and(|node| cluster[node].unclean));
        assumptions.extend((!unfenced.is_empty()).then(|| Assumption::FencingKeepsFailing(unfenced.iter().cloned().collect())));
        let is_own = Policy::of(cib) == Policy::Careful || is_of_no_cluster(cib);
        let (accepts_split_brain, has_pending) = (premises.accepts_split_brain, has_pending(cib));
        (Self { fencing, quorum, votes, agents, is_own, accepts_split_brain, has_pending, locks, caveats, unfenced }, assumptions)
    }

    /// Goes on from a cluster that has become stable.
    pub fn come_to_rest(&mut self, cluster: &Cluster, locks: Locks) {
        self.agents.come_to_rest(cluster);
        (self.has_pending, self.locks) = (false, locks);
    }

    /// Takes the quorum away if too few members are left.
    pub fn count_votes(&self, cib: &mut Cib) {
        let is_enough = self.votes.as_ref().map_or_else(|| count_members(cib) >= self.quorum, |votes| votes.give_quorum_in(cib));
        if !is_enough && cib.root().attr("have-quorum").is_some_and(is_true) {
            let mut section = StatusSection::new(cib, false);
            section.set_quorum("false");
            section.finish();
        }
    }

    /// Whether the nodes that are there can fence a target.
    pub fn can_fence(&self, cluster: &Cluster, target: NodeId) -> bool {
        let Some(setup) = &self.fencing else { return true };
        if self.unfenced.contains(&cluster[target].name) {
            return false;
        }
        // A node without quorum that is to be fenced resets itself.
        cluster[target].online && !cluster.has_quorum || setup.can_be_fenced_by(&cluster[target].name, &callers(cluster, target))
    }
}

/// None if the number of nodes says it all. For a pair, the usual assumption names the device.
fn unequal_votes(votes: &Votes, nodes: usize) -> Option<Assumption> {
    let (weights, tie_breaker) = (votes.weights(), votes.tie_breaker().map(str::to_owned));
    let &Counting { needed, expected, device, .. } = votes.counting();
    let of_device = device.filter(|device| nodes > 2 && device.state >= DeviceState::Unknown).map(|device| device.votes);
    (!weights.is_empty() || tie_breaker.is_some() || of_device.is_some()).then_some(Assumption::Votes {
        needed,
        expected,
        weights,
        of_device,
        tie_breaker,
    })
}

/// The nodes that run the whole cluster software.
pub(super) fn cluster_nodes(cluster: &Cluster) -> impl Iterator<Item = NodeId> {
    cluster.node_order.iter().copied().filter(|&node| !cluster[node].is_remote_kind())
}

/// How many nodes vote.
pub(super) fn count_members(cib: &Cib) -> usize {
    member_states(cib).count()
}
