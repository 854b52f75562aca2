//! Finds the clones that lack replicas, have them unevenly spread, or can't go on with a planned change.

use std::collections::{BTreeMap, BTreeSet};

use crate::agent::CALLER;
use crate::model::{Cluster, Deferred, NodeId, ResourceId, SchedulerState};

/// Something that is wrong with the replicas of a clone.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ReplicaIssue {
    /// The primitive or the group in the clone.
    pub resource: String,
    /// What is wrong.
    pub what: ReplicaTrouble,
}

/// What is wrong with the replicas of a clone.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[allow(missing_docs)]
pub enum ReplicaTrouble {
    /// Only some of them have a node.
    Missing { placed: usize, wanted: usize },
    /// One domain has so many, and another one that could take more has at least two fewer.
    Uneven { attribute: String, domain: String, count: usize },
    /// Those on these nodes wait to restart or to leave, and nothing is under way that would end the wait.
    /// With a replica to spare, a restart waits only because the first one has failed.
    Held { nodes: Vec<String>, is_restart: bool, min_available: usize, has_spare: bool },
}

impl ReplicaIssue {
    /// The issues of a decision.
    pub(crate) fn all(run: &SchedulerState<'_>) -> Vec<Self> {
        let (cluster, mut found) = (&run.cluster, Vec::new());
        for &clone in cluster.top.iter().filter(|&&top| cluster[top].is_clone() && cluster[top].managed) {
            found.extend(Self::of(run, clone));
        }
        // The order of the scheduler depends on the room that the nodes have.
        found.sort_by(|one, other| one.resource.cmp(&other.resource));
        found
    }

    /// The issues of one clone.
    pub(crate) fn of(run: &SchedulerState<'_>, clone: ResourceId) -> Vec<Self> {
        let Some(&first) = run[clone].children.first() else { return Vec::new() };
        let troubles = [missing(run, clone), uneven(run, clone), held(run, clone)];
        troubles.into_iter().flatten().map(|what| Self { resource: run[first].xml_id.clone(), what }).collect()
    }
}

/// The nodes of the instances that stay or come.
fn nodes(run: &SchedulerState<'_>, clone: ResourceId) -> Vec<NodeId> {
    let first_leaves = run[clone].children.iter().filter_map(|&instance| run.cluster.leaves(instance).first().copied());
    first_leaves.filter_map(|leaf| run[leaf].assigned).collect()
}

/// How many replicas a clone asks for. None for one that runs on all nodes.
pub(crate) fn wanted_replicas(cluster: &Cluster, clone: ResourceId) -> Option<usize> {
    usize::try_from(crate::cib::parse_integer(cluster[clone].meta("clone-max")?)?).ok()
}

/// A clone without any instance is down, which is another issue. A standby or a ban takes a replica away on purpose, so it counts only for a
/// clone that is spread or has a minimum.
fn missing(run: &SchedulerState<'_>, clone: ResourceId) -> Option<ReplicaTrouble> {
    let cluster = &run.cluster;
    let later = run.precautions.later_starts.get(&cluster[*cluster.leaves(clone).first()?].xml_id);
    let placed = nodes(run, clone).len() + later.map_or(0, BTreeSet::len);
    let is_crowded_out = cluster.leaves(clone).into_iter().any(|leaf| run.is_crowded_out(leaf));
    let usable = || {
        cluster.nodes.ids().filter(|&node| cluster.leaves(clone).iter().any(|&leaf| run.own_score(leaf, node).is_some())).count()
    };
    let wanted = wanted_replicas(cluster, clone).or_else(|| is_crowded_out.then(usable))?;
    // In Pacemaker's configurations, `clone-max` often only repeats the number of nodes, and a lost node is an issue of its own.
    let is_count_meant =
        run.own_scores.is_some() || cluster.leaves(clone).iter().any(|&leaf| cluster[leaf].meta("provider") == Some(CALLER));
    let online = cluster.nodes.iter().filter(|(_, node)| node.is_online_clean()).count();
    let lacks_nodes = is_count_meant && !cluster[clone].unique && wanted > online;
    let counts = is_crowded_out || lacks_nodes || cluster.replica_rules(clone).has_any();
    (counts && (1..wanted).contains(&placed)).then_some(ReplicaTrouble::Missing { placed, wanted })
}

fn uneven(run: &SchedulerState<'_>, clone: ResourceId) -> Option<ReplicaTrouble> {
    let (cluster, leaves) = (&run.cluster, run.cluster.leaves(clone));
    let attribute = cluster.replica_rules(clone).spread_over?;
    let mut taken = nodes(run, clone);
    taken.retain(|&node| {
        !leaves.iter().any(|&leaf| run.precautions.keeps_leaving_replica(&cluster[leaf].xml_id, &cluster[node].name))
    });
    let mut counts: BTreeMap<Option<String>, (usize, NodeId)> = BTreeMap::new();
    for &node in &taken {
        counts.entry(cluster.domain_of(node, attribute)).or_insert((0, node)).0 += 1;
    }
    let free = cluster
        .nodes
        .ids()
        .filter(|node| !taken.contains(node) && leaves.iter().any(|&leaf| run.own_score(leaf, *node).is_some()));
    let least = free.map(|node| counts.get(&cluster.domain_of(node, attribute)).map_or(0, |&(count, _)| count)).min()?;
    let &(count, node) = counts.values().max_by_key(|(count, _)| count).filter(|(count, _)| *count > least + 1)?;
    let domain = cluster[node].attribute(attribute).unwrap_or_default().to_owned();
    Some(ReplicaTrouble::Uneven { attribute: attribute.to_owned(), domain, count })
}

fn held(run: &SchedulerState<'_>, clone: ResourceId) -> Option<ReplicaTrouble> {
    let (cluster, leaves) = (&run.cluster, run.cluster.leaves(clone));
    let holds = run.precautions.held_replicas.get(&cluster[*leaves.first()?].xml_id)?;
    let min_available = Some(cluster.replica_rules(clone).min_available).filter(|&count| count > 0)?;
    let actions = leaves.iter().flat_map(|&leaf| &cluster[leaf].actions).map(|&action| &run[action]);
    let is_pending = leaves.iter().any(|&leaf| cluster[leaf].pending.is_some());
    if is_pending || actions.into_iter().any(|action| !action.optional && action.runnable) {
        return None;
    }
    let is_restart = holds.values().all(|&what| what == Deferred::Restart);
    let has_spare = nodes(run, clone).len() > min_available;
    let nodes = holds.iter().filter(|&(_, &what)| is_restart || what == Deferred::Departure).map(|(node, _)| node.clone());
    Some(ReplicaTrouble::Held { nodes: Vec::from_iter(BTreeSet::from_iter(nodes)), is_restart, min_available, has_spare })
}
