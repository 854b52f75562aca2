//! The order in which nodes are preferred for one resource (PLACE-61).

use std::cmp::Ordering;

use crate::base::pacemaker_order::merge_sort;
use crate::cib::{PlacementStrategy, Score};
use crate::model::{NodeId, NodeTable, SchedulerState, walking_order};
use crate::place::utilization::compare_capacity;

/// A node with its score.
pub(super) type Candidate = (NodeId, Score);

/// Compares two nodes. The better one is the smaller one.
pub(super) fn compare(run: &SchedulerState<'_>, a: Candidate, b: Candidate, preferred: Option<NodeId>) -> Ordering {
    let (first, second) = (&run[a.0], &run[b.0]);
    let by_name = || first.name.as_bytes().cmp(second.name.as_bytes());
    let by_score = effective_score(run, b).cmp(&effective_score(run, a));
    match run.cluster.options.placement_strategy {
        PlacementStrategy::Minimal => return by_score.then_with(by_name),
        PlacementStrategy::Balanced => by_score.then_with(|| compare_capacity(run, a.0, b.0)),
        PlacementStrategy::Default | PlacementStrategy::Utilization => by_score,
    }
    .then_with(|| first.assigned.cmp(&second.assigned))
    .then_with(|| (preferred == Some(b.0)).cmp(&(preferred == Some(a.0))))
    .then_with(by_name)
}

/// Returns the score of a node; an unavailable one counts as banned.
fn effective_score(run: &SchedulerState<'_>, (node, score): Candidate) -> Score {
    if run[node].is_available() { score } else { Score::MINUS_INFINITY }
}

/// Returns the nodes of a table, best first.
pub(super) fn sorted(run: &SchedulerState<'_>, table: &NodeTable, preferred: Option<NodeId>) -> Vec<NodeId> {
    let mut candidates = candidates(run, table);
    sort(run, &mut candidates, preferred);
    candidates.into_iter().map(|(node, _)| node).collect()
}

/// Returns all nodes by their base scores, best first (PLACE-55.3).
pub(super) fn sorted_by_base_score(run: &SchedulerState<'_>) -> Vec<NodeId> {
    let mut candidates: Vec<Candidate> = run.cluster.node_order.iter().map(|&node| (node, run[node].score)).collect();
    sort(run, &mut candidates, None);
    candidates.into_iter().map(|(node, _)| node).collect()
}

/// Returns the best node of a table.
pub(super) fn best(run: &SchedulerState<'_>, table: &NodeTable, preferred: Option<NodeId>) -> Option<Candidate> {
    if is_transitive(run) {
        // Comparing scores first saves the ties among the other nodes.
        let all = || table.iter().map(|(node, entry)| (node, entry.score));
        let highest = all().map(|candidate| effective_score(run, candidate)).max()?;
        let good = all().filter(|&candidate| candidate.1 >= highest && effective_score(run, candidate) == highest);
        return good.min_by(|&a, &b| compare(run, a, b, preferred));
    }
    let mut candidates = candidates(run, table);
    sort(run, &mut candidates, preferred);
    candidates.first().copied()
}

/// Returns whether the comparison is transitive. A comparison of capacities may not be; then the sort algorithm decides
/// (PLACE-62).
fn is_transitive(run: &SchedulerState<'_>) -> bool {
    run.cluster.options.placement_strategy != PlacementStrategy::Balanced
}

fn candidates(run: &SchedulerState<'_>, table: &NodeTable) -> Vec<Candidate> {
    if is_transitive(run) {
        return table.iter().map(|(node, entry)| (node, entry.score)).collect();
    }
    // The values of a table are listed in the reverse of its walking order (PLACE-106).
    let nodes = walking_order(run, table).into_iter().rev();
    nodes.filter_map(|node| Some((node, table.score(node)?))).collect()
}

fn sort(run: &SchedulerState<'_>, candidates: &mut [Candidate], preferred: Option<NodeId>) {
    if is_transitive(run) {
        candidates.sort_unstable_by(|&a, &b| compare(run, a, b, preferred));
    } else {
        merge_sort(candidates, &mut |&a, &b| compare(run, a, b, preferred));
    }
}
