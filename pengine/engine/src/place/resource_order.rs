//! The order in which resources are assigned if utilization matters (PLACE-55).

use std::cmp::Reverse;

use crate::cib::Score;
use crate::model::{NodeId, ResourceId};
use crate::place::colocation::merge::table_with_primaries;
use crate::place::node_order::sorted_by_base_score;
use crate::place::state::PlacementState;

/// What a resource is sorted by: its priority, the score of its current node, the scores of all nodes.
type SortKey = Reverse<(i32, Score, Vec<Score>)>;

/// Sorts the top-level resources: the highest priority and scores come first. All later phases see this order.
pub(super) fn sort_top(run: &mut PlacementState<'_>) {
    let nodes = sorted_by_base_score(run);
    let mut keyed = Vec::with_capacity(run.cluster.top.len());
    for top in run.cluster.top.clone() {
        keyed.push((key(run, top, &nodes), top));
    }
    keyed.sort_by(|(a, _), (b, _)| a.cmp(b));
    run.cluster.top = keyed.into_iter().map(|(_, top)| top).collect();
}

fn key(run: &mut PlacementState<'_>, resource: ResourceId, nodes: &[NodeId]) -> SortKey {
    let table = table_with_primaries(run, resource);
    let score = |node: NodeId| table.score(node).unwrap_or(Score::MINUS_INFINITY);
    let current = run.cluster.current_node(resource).map_or(Score::MINUS_INFINITY, score);
    Reverse((run[resource].priority, current, nodes.iter().map(|&node| score(node)).collect()))
}
