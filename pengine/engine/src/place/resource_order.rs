//! The order in which resources are assigned if utilization matters (PLACE-55).

use crate::cib::Score;
use crate::model::{NodeId, Precedence, ResourceId};
use crate::place::colocation::merge::table_with_primaries;
use crate::place::node_order::sorted_by_base_score;
use crate::place::state::PlacementState;

/// Sorts the top-level resources: the highest priority and scores come first. All later phases see this order.
pub(super) fn sort_top(run: &mut PlacementState<'_>) {
    let nodes = sorted_by_base_score(run);
    let mut keyed = Vec::with_capacity(run.cluster.top.len());
    for top in run.cluster.top.clone() {
        keyed.push((key(run, top, &nodes), top));
    }
    keyed.sort_by(|(a, _), (b, _)| b.cmp(a));
    if !run.precautions.pins.is_empty() {
        // What has a pin has its room already, so the others get what is left.
        keyed.sort_by_cached_key(|&(_, top)| {
            !run.cluster.tree_of(top).into_iter().any(|part| run.precautions.has_placed(&run[part].xml_id))
        });
    }
    let (precedences, tops) = keyed.into_iter().unzip();
    run.cluster.top = tops;
    if let Some(trace) = &mut run.capacity_trace {
        trace.precedences = precedences;
    }
}

fn key(run: &mut PlacementState<'_>, resource: ResourceId, nodes: &[NodeId]) -> Precedence {
    let table = table_with_primaries(run, resource);
    let score = |node: NodeId| table.score(node).unwrap_or(Score::MINUS_INFINITY);
    let current = run.cluster.current_node(resource).map_or(Score::MINUS_INFINITY, score);
    (run[resource].priority, current, nodes.iter().map(|&node| score(node)).collect())
}
