//! Finds the components that have to be planned together, because one may have to wait for room that another one still has (NODE-68).

use std::collections::BTreeMap;

use petgraph::unionfind::UnionFind;

use super::super::fleet::Amounts;
use super::choices::{Choice, Placed, Placement};
use super::model::{Model, Occupied};
use crate::model::NodeId;

/// The components that concern one node, by their indices.
#[derive(Default)]
struct Traffic {
    /// What is still taken by primitives that leave.
    taken: Amounts,
    holders: Vec<usize>,
    arrivals: Vec<usize>,
}

/// The groups of components, by their indices. Any other component waits for no room.
pub(super) fn linked(components: &[(&Model, &Placed)], placement: &Placement) -> Vec<Vec<usize>> {
    let mut nodes: BTreeMap<NodeId, Traffic> = BTreeMap::new();
    for (at, &(model, placed)) in components.iter().enumerate() {
        for occupied in model.occupied.iter().filter(|occupied| !is_counted(model, placed, occupied)) {
            let traffic = nodes.entry(occupied.node).or_default();
            traffic.taken.resize(occupied.needs.len(), 0);
            for (sum, need) in traffic.taken.iter_mut().zip(&occupied.needs) {
                *sum += need;
            }
            traffic.holders.push(at);
        }
        // An instance that stays counts, too, because a restart also waits while its node is short of room.
        for node in placed.choices.iter().flat_map(Choice::nodes) {
            nodes.entry(node).or_default().arrivals.push(at);
        }
    }
    let (mut sets, mut is_linked) = (UnionFind::new(components.len()), vec![false; components.len()]);
    for (node, Traffic { taken, holders, arrivals }) in nodes {
        let is_short = taken.iter().zip(&placement.free[node.index()]).any(|(&taken, &free)| taken > free.max(0));
        let Some(&first) = arrivals.first().filter(|_| is_short) else { continue };
        for other in arrivals.into_iter().chain(holders) {
            sets.union(first, other);
            is_linked[other] = true;
        }
    }
    let mut groups: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
    for at in (0..components.len()).filter(|&at| is_linked[at]) {
        groups.entry(sets.find_mut(at)).or_default().push(at);
    }
    groups.into_values().collect()
}

/// Whether the placer has counted the room of a primitive on a node.
fn is_counted(model: &Model, placed: &Placed, occupied: &Occupied) -> bool {
    model.labels.iter().zip(&placed.choices).any(|(label, choice)| {
        let Some(part) = label.primitives.iter().position(|primitive| *primitive == occupied.primitive) else { return false };
        choice.instances.iter().any(|(node, left_out)| *node == Some(occupied.node) && !left_out.contains(&part))
    })
}
