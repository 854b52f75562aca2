//! Resources' scores on nodes. All changes go through these functions, so that the score trace is complete.

use crate::cib::Score;
use crate::model::{AllowedNode, Cause, Node, NodeId, NodeTable, ResourceId, SchedulerState, Sheet, copy_table};

/// Adds the nodes for which `is_allowed` holds to a resource's table, each with its base score (PLACE-11).
pub fn allow_nodes(run: &mut SchedulerState<'_>, resource: ResourceId, is_allowed: impl Fn(&Node) -> bool) {
    let SchedulerState { cluster, score_trace: trace, .. } = run;
    let table = cluster.allowed.table_mut(resource);
    table.make_room(cluster.nodes.len());
    for &id in cluster.node_order.iter().filter(|&&id| is_allowed(&cluster.nodes[id])) {
        let node = &cluster.nodes[id];
        if let Some(trace) = trace {
            if !table.contains(id) {
                trace.add(resource, id, node.score, Cause::Node);
            }
            trace.add(resource, id, Score::ZERO, Cause::Node);
        }
        table.entry(id, node);
    }
}

/// Adds a score to a resource and everything inside it, for one node or for all (PLACE-12).
pub fn add_score(run: &mut SchedulerState<'_>, resource: ResourceId, node: Option<NodeId>, score: Score, cause: Cause) {
    for child in run[resource].children.clone() {
        add_score(run, child, node, score, cause);
    }
    if let Some(node) = node {
        return add_or_insert_node(run, resource, node, score, cause);
    }
    for index in 0..run.cluster.node_order.len() {
        add_or_insert_node(run, resource, run.cluster.node_order[index], score, cause);
    }
    // A resource that is banned from all nodes loses its node. The node still counts it (PLACE-13).
    if score.is_minus_infinite() {
        run[resource].assigned = None;
    }
}

fn add_or_insert_node(run: &mut SchedulerState<'_>, resource: ResourceId, id: NodeId, score: Score, cause: Cause) {
    let SchedulerState { cluster, score_trace: trace, .. } = run;
    let (table, node) = (cluster.allowed.table_mut(resource), &cluster.nodes[id]);
    if let Some(trace) = trace {
        if !table.contains(id) {
            trace.add(resource, id, node.score, Cause::Node);
        }
        trace.add(resource, id, score, cause);
    }
    table.entry(id, node).score += score;
}

/// Adds a score to this resource only. A missing node is added with exactly this score (PLACE-41).
pub fn add_exactly(run: &mut SchedulerState<'_>, resource: ResourceId, node: NodeId, score: Score, cause: Cause) {
    let SchedulerState { cluster, score_trace: trace, .. } = run;
    if let Some(trace) = trace {
        trace.add(resource, node, score, cause);
    }
    cluster.allowed.table_mut(resource).add_or_insert(node, &cluster.nodes[node], score);
}

/// Adds a score to this resource only, if its table has the node.
pub fn add_if_known(run: &mut SchedulerState<'_>, resource: ResourceId, node: NodeId, score: Score, cause: Cause) {
    let SchedulerState { cluster, score_trace: trace, .. } = run;
    if let Some(entry) = cluster.allowed.table_mut(resource).get_mut(node) {
        entry.score += score;
        if let Some(trace) = trace {
            trace.add(resource, node, score, cause);
        }
    }
}

/// Sets the score of this resource only, if its table has the node.
pub fn set_score(run: &mut SchedulerState<'_>, resource: ResourceId, node: NodeId, score: Score, cause: Cause) {
    let SchedulerState { cluster, score_trace: trace, .. } = run;
    if let Some(entry) = cluster.allowed.table_mut(resource).get_mut(node) {
        entry.score = score;
        if let Some(trace) = trace {
            trace.set(resource, node, score, cause);
        }
    }
}

/// Replaces a resource's table. The score trace starts again with this cause.
pub fn replace_table(run: &mut SchedulerState<'_>, resource: ResourceId, table: NodeTable, cause: Cause) {
    if let Some(trace) = &mut run.score_trace {
        trace.replace(resource, Sheet::default());
        for (node, entry) in table.iter() {
            trace.add(resource, node, entry.score, cause);
        }
    }
    *run.cluster.allowed.table_mut(resource) = table;
}

/// Adds a node to this resource's table, or replaces its entry.
pub fn insert_node(run: &mut SchedulerState<'_>, resource: ResourceId, node: NodeId, entry: AllowedNode, cause: Cause) {
    if let Some(trace) = &mut run.score_trace {
        trace.set(resource, node, entry.score, cause);
    }
    run.cluster.allowed.table_mut(resource).insert(node, entry);
}

/// A copy of a resource's scores.
#[derive(Debug)]
pub struct SavedScores {
    table: NodeTable,
    sheet: Option<Sheet>,
}

/// Copies the scores of a resource.
pub fn save_scores(run: &SchedulerState<'_>, resource: ResourceId) -> SavedScores {
    let sheet = run.score_trace.as_ref().map(|trace| trace.sheet(resource).clone());
    SavedScores { table: run.cluster.allowed[resource].clone(), sheet }
}

/// Restores the scores of a resource from a copy.
pub fn restore_scores(run: &mut SchedulerState<'_>, resource: ResourceId, saved: &SavedScores) {
    let table = copy_table(run, &saved.table);
    *run.cluster.allowed.table_mut(resource) = table;
    if let (Some(trace), Some(sheet)) = (&mut run.score_trace, &saved.sheet) {
        trace.replace(resource, sheet.clone());
    }
}

/// Gives a new resource the scores of another one, with the nodes in the same order.
pub fn copy_scores(run: &mut SchedulerState<'_>, from: ResourceId, to: ResourceId) {
    let SavedScores { table, sheet } = save_scores(run, from);
    *run.cluster.allowed.table_mut(to) = table;
    if let (Some(trace), Some(sheet)) = (&mut run.score_trace, sheet) {
        trace.replace(to, sheet);
    }
}

/// Whether a resource can run on a node: the node is available and the resource's score isn't negative (PLACE-60).
pub fn is_usable(run: &SchedulerState<'_>, node: NodeId, entry: &AllowedNode) -> bool {
    !entry.score.is_negative() && run[node].is_available()
}

/// Whether the table has a node that the resource can run on.
pub fn has_usable(run: &SchedulerState<'_>, table: &NodeTable) -> bool {
    table.iter().any(|(node, entry)| is_usable(run, node, entry))
}

/// Returns the nodes in a resource's table, in order of creation.
pub fn known_nodes(run: &SchedulerState<'_>, resource: ResourceId) -> Vec<NodeId> {
    let table = &run.cluster.allowed[resource];
    let mut nodes = Vec::with_capacity(table.insertion_order().len());
    nodes.extend(table.iter().map(|(node, _)| node));
    nodes
}

/// Bans this resource only, from all nodes in its table for which `is_banned` holds.
pub fn ban_where(
    run: &mut SchedulerState<'_>,
    resource: ResourceId,
    cause: Cause,
    is_banned: impl Fn(&SchedulerState<'_>, NodeId) -> bool,
) {
    for node in known_nodes(run, resource) {
        if is_banned(run, node) {
            set_score(run, resource, node, Score::MINUS_INFINITY, cause);
        }
    }
}
