//! Choosing the node of a primitive (PLACE-69 to PLACE-73).

use crate::cib::Score;
use crate::model::{NodeId, ResourceId, SchedulerState, is_usable};
use crate::place::node_order::{Candidate, best};
use crate::place::state::PlacementState;
use crate::place::utilization::ban_full_nodes;

/// Returns the best node for a primitive, and bans it from nodes that are full.
pub(super) fn choose(run: &mut PlacementState<'_>, resource: ResourceId, preferred: Option<NodeId>) -> Option<NodeId> {
    let most_capable = ban_full_nodes(run, resource);
    let current = run.cluster.current_node(resource);
    let best = best(run, &run.cluster.allowed[resource], current)?;
    let preferred =
        preferred.or(most_capable).or_else(|| planned_node(run, resource)).filter(|&node| is_as_good(run, resource, node, best));
    let favourite = preferred.or_else(|| current.filter(|&node| stays(run, resource, node, best)));
    if favourite.is_none() {
        note_tie(run, resource, current, best);
    }
    favourite.or(Some(best.0))
}

/// The node where an interrupted plan was going to start a primitive (NODE-102). A move that has not begun doesn't count, because
/// its reason may be gone.
pub(super) fn planned_node(run: &SchedulerState<'_>, resource: ResourceId) -> Option<NodeId> {
    let node = run.cluster.node_named(&run.precautions.planned_starts.get(&run[resource].xml_id)?.node)?;
    run[resource].active_on.iter().all(|&active| active == node).then_some(node)
}

/// Records which nodes were as good as the best one, apart from their load.
fn note_tie(run: &mut SchedulerState<'_>, resource: ResourceId, current: Option<NodeId>, best: Candidate) {
    let Some(mut trace) = run.load_trace.take() else { return };
    let nodes = run.cluster.allowed[resource].iter().map(|(node, _)| node);
    trace.note_tie(&run.cluster, nodes.filter(|&node| is_as_good(run, resource, node, best)), current, best.0);
    run.load_trace = Some(trace);
}

fn is_as_good(run: &SchedulerState<'_>, resource: ResourceId, node: NodeId, best: Candidate) -> bool {
    let entry = run.cluster.allowed[resource].get(node);
    entry.is_some_and(|entry| entry.score >= best.1 && is_usable(run, node, entry))
}

/// Among equally good nodes a resource stays on its own, if their score is above zero (PLACE-72).
fn stays(run: &SchedulerState<'_>, resource: ResourceId, current: NodeId, (best, score): Candidate) -> bool {
    let in_unique_clone = run[resource].parent.is_some_and(|parent| run[parent].is_clone() && run[parent].unique);
    !in_unique_clone
        && score > Score::ZERO
        && run[best].is_available()
        && run[current].is_available()
        && !run[current].score.is_negative()
        && run.cluster.allowed[resource].score(current) == Some(score)
}
