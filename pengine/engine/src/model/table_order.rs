//! The order of the nodes in a table. It decides ties when capacities are compared.

use crate::base::pacemaker_order;
use crate::cib::PlacementStrategy;
use crate::model::{NodeId, NodeTable, SchedulerState};

/// Copies a table as Pacemaker does.
pub fn copy_table(run: &SchedulerState<'_>, table: &NodeTable) -> NodeTable {
    let mut copy = table.clone();
    // Copying changes the order of the nodes (CIB-141). The order matters only when capacities are compared.
    if run.cluster.options.placement_strategy != PlacementStrategy::Default {
        copy.reorder(walking_order(run, table));
    }
    copy
}

/// Reorders a table as if it had been copied this many times.
pub fn reorder_like_copy(run: &SchedulerState<'_>, table: &mut NodeTable, copies: u64) {
    if run.cluster.options.placement_strategy == PlacementStrategy::Default {
        return;
    }
    let mut orders = vec![table.insertion_order().to_vec()];
    let mut last = 0;
    for left in (0..copies).rev() {
        let next = pacemaker_walk(run, &orders[last]);
        // The orders repeat, usually after the first one.
        if let Some(first) = orders.iter().position(|order| *order == next) {
            let period = (orders.len() - first) as u64;
            last = first + (left % period) as usize;
            break;
        }
        last = orders.len();
        orders.push(next);
    }
    table.reorder(orders.swap_remove(last));
}

/// Returns the nodes of a table in the order in which Pacemaker walks over them (PLACE-106).
pub fn walking_order(run: &SchedulerState<'_>, table: &NodeTable) -> Vec<NodeId> {
    pacemaker_walk(run, table.insertion_order())
}

fn pacemaker_walk(run: &SchedulerState<'_>, nodes: &[NodeId]) -> Vec<NodeId> {
    let ids: Vec<&str> = nodes.iter().map(|&node| run[node].id.as_str()).collect();
    pacemaker_order::table_order(&ids).into_iter().filter_map(|index| nodes.get(index).copied()).collect()
}
