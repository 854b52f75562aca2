//! Utilization: what resources need, what nodes offer, and which nodes have enough (PLACE section 13).

use std::cmp::Ordering;
use std::collections::BTreeMap;

use smol_str::SmolStr;

use crate::cib::{NameValues, PlacementStrategy, Score};
use crate::model::{Cause, NodeId, ResourceId, SchedulerState, add_score, amount, clip, is_usable, walking_order};
use crate::place::colocated_set::demand_together;
use crate::place::state::PlacementState;

fn amount_of(values: &NameValues, name: &str) -> i32 {
    values.get(name).map_or(0, amount)
}

/// Compares the capacities of two nodes. The node with more of most attributes comes first, so it is `Less` (PLACE-88).
pub(super) fn compare_capacity(run: &SchedulerState<'_>, a: NodeId, b: NodeId) -> Ordering {
    let (first, second) = (&run[a].utilization, &run[b].utilization);
    let only_second = second.names().filter(|name| !first.contains_key(name));
    let balance: i32 = first
        .names()
        .chain(only_second)
        .map(|name| match amount_of(first, name).cmp(&amount_of(second, name)) {
            Ordering::Greater => 1,
            Ordering::Equal => 0,
            Ordering::Less => -1,
        })
        .sum();
    0.cmp(&balance)
}

/// Subtracts what a resource uses from a node's capacity (PLACE-89).
pub(super) fn take(run: &mut SchedulerState<'_>, resource: ResourceId, node: NodeId) {
    change_capacity(run, resource, node, |free, used| free - used);
}

/// Adds what a resource uses to a node's capacity again.
pub(super) fn give_back(run: &mut SchedulerState<'_>, resource: ResourceId, node: NodeId) {
    change_capacity(run, resource, node, |free, used| free + used);
}

fn change_capacity(run: &mut SchedulerState<'_>, resource: ResourceId, node: NodeId, change: impl Fn(i64, i64) -> i64) {
    let cluster = &mut run.cluster;
    let capacity = &mut cluster.nodes[node].utilization;
    for (name, used) in &cluster.resources[resource].utilization {
        let free = amount_of(capacity, name);
        capacity.insert(name.clone(), clip(change(free.into(), amount(used).into())).to_string());
    }
}

/// What some resources need together: an amount for each attribute.
#[derive(Debug, Default)]
pub struct Demand {
    amounts: Vec<(SmolStr, i32)>,
}

impl FromIterator<(SmolStr, i32)> for Demand {
    fn from_iter<I: IntoIterator<Item = (SmolStr, i32)>>(amounts: I) -> Self {
        Self { amounts: amounts.into_iter().collect() }
    }
}

impl Demand {
    /// Adds what a primitive uses.
    pub(super) fn add(&mut self, values: &NameValues) {
        for (name, text) in values {
            self.add_one(name, amount(text));
        }
    }

    pub(super) fn add_all(&mut self, other: &Self) {
        for (name, more) in &other.amounts {
            self.add_one(name, *more);
        }
    }

    fn add_one(&mut self, name: &SmolStr, more: i32) {
        match self.amounts.iter_mut().find(|(known, _)| known == name) {
            Some((_, sum)) => *sum = clip(i64::from(*sum) + i64::from(more)),
            None => self.amounts.push((name.clone(), more)),
        }
    }

    /// Whether a node has enough beside the room that is reserved there.
    fn fits(&self, run: &SchedulerState<'_>, node: NodeId, reserved: &BTreeMap<NodeId, Self>) -> bool {
        self.amounts.iter().all(|(name, needed)| {
            let mut of_others = reserved.get(&node).into_iter().flat_map(|demand| &demand.amounts).filter(|_| *needed > 0);
            let of_others = of_others.find(|(known, _)| known == name).map_or(0, |&(_, amount)| amount.max(0));
            amount_of(&run[node].utilization, name).saturating_sub(of_others) >= *needed
        })
    }
}

/// Bans a primitive from the nodes without enough capacity for it and for all that must run with it. If no node has enough, only
/// the primitive itself counts, and the node with the greatest capacity is returned (PLACE-90).
pub(super) fn ban_full_nodes(run: &mut PlacementState<'_>, resource: ResourceId) -> Option<NodeId> {
    // The placer has counted the room of what it has placed, and a live migration that has begun has taken it.
    let is_placed = || run.cluster.ancestry(resource).any(|part| run.precautions.has_placed(&run[part].xml_id));
    if run.cluster.options.placement_strategy == PlacementStrategy::Default || !run.precautions.pins.is_empty() && is_placed() {
        return None;
    }
    let table = &run.cluster.allowed[resource];
    let usable: Vec<NodeId> = table.iter().filter(|(node, entry)| is_usable(run, *node, entry)).map(|(node, _)| node).collect();
    let (together, reserved) = (demand_together(run, resource), &run.reserved_room.for_others(run, resource));
    if run.precautions.spares_present_nodes
        && let Some(home) = run.cluster.present_node(resource).filter(|home| usable.contains(home))
    {
        let others = Vec::from_iter(usable.into_iter().filter(|&node| node != home));
        ban_unfit(run, resource, &others, &together, reserved);
        return None;
    }
    // A primitive that is kept in place doesn't leave in order to find room for others (NODE-103).
    if run.kept_node(resource).is_none() && usable.iter().any(|&node| together.fits(run, node, reserved)) {
        ban_unfit(run, resource, &usable, &together, reserved);
        return None;
    }
    let greatest = greatest(run, resource, &usable);
    let mut alone = Demand::default();
    alone.add(&run[resource].utilization);
    ban_unfit(run, resource, &usable, &alone, reserved);
    greatest.filter(|_| run.kept_node(resource).is_none())
}

fn ban_unfit(
    run: &mut SchedulerState<'_>,
    resource: ResourceId,
    nodes: &[NodeId],
    demand: &Demand,
    reserved: &BTreeMap<NodeId, Demand>,
) {
    for &node in nodes {
        if !demand.fits(run, node, reserved) {
            add_score(run, resource, Some(node), Score::MINUS_INFINITY, Cause::Utilization);
        }
    }
}

/// Returns the node with the greatest capacity. Of equal nodes the first in the table's walking order wins (PLACE-90.2).
fn greatest(run: &SchedulerState<'_>, resource: ResourceId, usable: &[NodeId]) -> Option<NodeId> {
    let walk = walking_order(run, &run.cluster.allowed[resource]);
    let nodes = walk.into_iter().filter(|node| usable.contains(node));
    nodes.reduce(|best, next| if compare_capacity(run, next, best) == Ordering::Less { next } else { best })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_are_what_the_text_begins_with() {
        assert_eq!(amount("3x"), 3);
        assert_eq!(amount("99999999999"), i32::MAX);
        assert_eq!(amount("many"), i32::MIN);
    }

    #[test]
    fn demands_are_clipped_sums() {
        let values = NameValues::from_iter([("cpu", "2000000000")]);
        let mut demand = Demand::default();
        demand.add(&values);
        demand.add(&values);
        assert_eq!(demand.amounts, [("cpu".into(), i32::MAX)]);
    }
}
