//! The order in which instances are assigned and promoted (INST-14, INST-44).

use std::cmp::Ordering;

use rustc_hash::{FxBuildHasher, FxHashMap};

use crate::base::pacemaker_order::merge_sort;
use crate::cib::Score;
use crate::model::{AllowedNode, NodeId, NodeTable, ResourceId, SchedulerState, this_with, with_this};
use crate::place::colocation::effect::has_influence;
use crate::place::colocation::merge::Merge;
use crate::place::state::PlacementState;

/// What decides an instance's place in the order.
#[derive(Debug, Clone, Copy)]
struct InstanceRank {
    id: ResourceId,
    active: usize,
    /// True if the instance is inactive or may stay on its node.
    may_stay: bool,
    current: Option<CurrentPlace>,
    priority: i32,
    failed: bool,
    number: u64,
}

/// The node of an instance that may stay there.
#[derive(Debug, Clone, Copy)]
struct CurrentPlace {
    node: NodeId,
    is_available: bool,
    /// How many instances the clone or bundle has there; nothing if the node isn't in its table.
    count: Option<u32>,
}

impl InstanceRank {
    fn of(run: &SchedulerState<'_>, id: ResourceId) -> Self {
        let resource = &run[id];
        let node = run.cluster.current_node(id);
        let allowed = |&node: &NodeId| run.cluster.allowed[id].score(node).is_some_and(|score| !score.is_negative());
        let count = |node: NodeId| run.cluster.allowed[resource.parent?].get(node).map(|entry| entry.count);
        let current = |node: NodeId| CurrentPlace { node, is_available: run[node].is_available(), count: count(node) };
        Self {
            id,
            active: resource.active_on.len(),
            may_stay: node.is_none_or(|node| allowed(&node)),
            current: node.filter(allowed).map(current),
            priority: resource.priority,
            failed: resource.failed || resource.children.iter().any(|&member| run[member].failed),
            number: run.cluster.instance_number(id),
        }
    }
}

/// Sorts instances for assignment.
pub(super) fn sort_for_assignment(run: &mut PlacementState<'_>, instances: &mut [ResourceId]) {
    sort_by(run, instances, |_, _, _| Ordering::Equal);
}

/// Sorts instances for promotion: by promotion priority, then current role, then as for assignment.
pub(super) fn sort_for_promotion(run: &mut PlacementState<'_>, instances: &mut [ResourceId]) {
    sort_by(run, instances, |run, a, b| {
        let by_priority = run[b].promotion_priority.cmp(&run[a].promotion_priority);
        let by_role = || run.cluster.role_of(b).cmp(&run.cluster.role_of(a));
        by_priority.then_with(|| by_role_or_choice(run, [a, b], by_role))
    });
}

/// In a careful decision, the placer may have chosen among the instances that are not promoted (NODE-94).
fn by_role_or_choice(run: &SchedulerState<'_>, instances: [ResourceId; 2], by_role: impl Fn() -> Ordering) -> Ordering {
    let Some(chosen) = run.precautions.next_primaries.get(&run[run.cluster.top_of(instances[0])].id) else { return by_role() };
    let [a, b] = instances.map(|instance| {
        let is_chosen = run.cluster.single_assigned_node(instance).is_some_and(|node| chosen.contains(&run[node].name));
        (run.cluster.is_primary_in_place(instance), is_chosen)
    });
    b.cmp(&a).then_with(by_role)
}

fn sort_by(
    run: &mut PlacementState<'_>,
    instances: &mut [ResourceId],
    first: impl Fn(&SchedulerState<'_>, ResourceId, ResourceId) -> Ordering,
) {
    let mut ranked: Vec<InstanceRank> = instances.iter().map(|&id| InstanceRank::of(run, id)).collect();
    let mut colocation_scores = FxHashMap::with_capacity_and_hasher(instances.len(), FxBuildHasher);
    // The comparison isn't transitive, so the sort algorithm decides the result. This one is Pacemaker's (INST-10).
    merge_sort(&mut ranked, &mut |a, b| first(run, a.id, b.id).then_with(|| compare(run, &mut colocation_scores, a, b)));
    for (slot, instance) in instances.iter_mut().zip(ranked) {
        *slot = instance.id;
    }
}

/// Compares two instances. The one that is assigned first is the smaller one.
fn compare(
    run: &mut PlacementState<'_>,
    colocation_scores: &mut FxHashMap<ResourceId, Score>,
    a: &InstanceRank,
    b: &InstanceRank,
) -> Ordering {
    if a.active > 0 && b.active > 0 && a.active != b.active {
        return a.active.cmp(&b.active);
    }
    let by_rank = b.may_stay.cmp(&a.may_stay).then_with(|| b.priority.cmp(&a.priority));
    if by_rank.is_ne() {
        return by_rank;
    }
    let (first, second) = match (a.current, b.current) {
        (None, None) => return Ordering::Equal,
        (Some(first), Some(second)) => (first, second),
        (first, second) => return second.is_some().cmp(&first.is_some()),
    };
    let by_node = second.is_available.cmp(&first.is_available).then_with(|| match (first.count, second.count) {
        (Some(first), Some(second)) => first.cmp(&second),
        (first, second) => second.is_some().cmp(&first.is_some()),
    });
    if by_node.is_ne() || first.count.is_none() {
        return by_node;
    }
    a.failed
        .cmp(&b.failed)
        .then_with(|| {
            let mut score_of = |id, node| *colocation_scores.entry(id).or_insert_with(|| colocation_score(run, id, node));
            score_of(b.id, second.node).cmp(&score_of(a.id, first.node))
        })
        .then_with(|| a.number.cmp(&b.number))
}

/// Returns the score that an instance's colocations give to its current node (INST-15).
fn colocation_score(run: &mut PlacementState<'_>, instance: ResourceId, node: NodeId) -> Score {
    let (primaries, dependents) = (this_with(run, instance), with_this(run, instance));
    if primaries.is_empty() && dependents.is_empty() {
        return run[node].score;
    }
    let mut table = NodeTable::default();
    table.insert(node, AllowedNode { score: run[node].score, count: 0, discovery: run[node].discovery });
    let merge = Merge { target: instance, nonnegative: false, may_roll_back: false };
    for id in primaries {
        let primary = run[id].primary;
        table = merge.merge(run, primary, id, table);
    }
    for id in dependents {
        if has_influence(run, &run[id], instance) {
            let dependent = run[id].dependent;
            table = Merge { nonnegative: true, ..merge }.merge(run, dependent, id, table);
        }
    }
    table.score(node).unwrap_or_default()
}
