//! A node for each unit, and the decision that follows from it.

use std::collections::{BTreeMap, BTreeSet};

use super::fates::{Fate, Fates, Harm};
use super::units::Fleet;
use crate::model::{NodeId, Pin, PinReason, ResourceId};
use crate::schedule::Schedule;

/// Where the units are, and what they leave free.
#[derive(Debug, Clone)]
pub(super) struct Layout<'f> {
    pub fleet: &'f Fleet<'f>,
    nodes: Vec<Option<NodeId>>,
    guests: Vec<BTreeSet<usize>>,
    free: Vec<Vec<i64>>,
    /// Why some units move.
    pub reasons: BTreeMap<usize, PinReason>,
}

impl<'f> Layout<'f> {
    pub fn empty(fleet: &'f Fleet<'f>) -> Self {
        let (nodes, guests) = (vec![None; fleet.units.len()], vec![BTreeSet::new(); fleet.rooms.len()]);
        Self { fleet, nodes, guests, free: fleet.rooms.clone(), reasons: BTreeMap::new() }
    }

    /// The layout that the scheduler has chosen.
    pub fn planned(fleet: &'f Fleet<'f>) -> Self {
        let mut layout = Self::empty(fleet);
        fleet.units.iter().enumerate().for_each(|(at, unit)| layout.put(at, unit.planned));
        layout
    }

    pub fn node(&self, unit: usize) -> Option<NodeId> {
        self.nodes[unit]
    }

    pub fn guests(&self, node: NodeId) -> impl Iterator<Item = usize> {
        self.guests[node.index()].iter().copied()
    }

    pub fn free(&self, node: NodeId) -> &[i64] {
        &self.free[node.index()]
    }

    pub fn put(&mut self, unit: usize, node: Option<NodeId>) {
        let needs = &self.fleet.units[unit].needs;
        if let Some(old) = std::mem::replace(&mut self.nodes[unit], node) {
            self.guests[old.index()].remove(&unit);
            self.free[old.index()].iter_mut().zip(needs).for_each(|(free, need)| *free += need);
        }
        if let Some(new) = node {
            self.guests[new.index()].insert(unit);
            self.free[new.index()].iter_mut().zip(needs).for_each(|(free, need)| *free -= need);
        }
    }

    /// Whether a unit could come to a node once some others have left it.
    pub fn fits(&self, unit: usize, node: NodeId, leaving: &[usize]) -> bool {
        let units = &self.fleet.units;
        let room = |at: usize| self.free(node)[at] + leaving.iter().map(|&other| units[other].needs[at]).sum::<i64>();
        units[unit].score(node).is_some()
            && units[unit].needs.iter().enumerate().all(|(at, &need)| need == 0 || need <= room(at))
            && units[unit].partners.iter().all(|partner| self.nodes[*partner] != Some(node) || leaving.contains(partner))
    }

    /// What would become of the primitives. `old` is what the scheduler has planned for them.
    pub fn fates(&self, old: &Fates) -> Fates {
        let (cluster, mut fates) = (self.fleet.cluster, old.clone());
        for (unit, &node) in self.fleet.units.iter().zip(&self.nodes) {
            for &leaf in unit.leaves.iter().filter(|&&leaf| cluster[leaf].assigned != node) {
                let before = old.0[leaf.index()];
                let harm = match cluster.healthy_node(leaf) {
                    None => Harm::None,
                    Some(_) if node.is_none() || before.is_blocked => Harm::Stop,
                    home if home == node => Harm::None,
                    Some(_) if unit.migrates || before.harm == Harm::Migration => Harm::Migration,
                    Some(_) => Harm::Restart,
                };
                fates.0[leaf.index()] = Fate { node, harm, ..before };
            }
        }
        fates
    }

    /// Lets the scheduler plan with this layout. None if that has effects which the model didn't foresee.
    pub fn carry_out<'c>(&self, schedule: &Schedule<'c>, old: &Fates) -> Option<(Schedule<'c>, Fates)> {
        let mut precautions = schedule.run.precautions.clone();
        for (resource, pin) in self.pins(schedule) {
            let id = &self.fleet.cluster[resource].id;
            if precautions.pins.get(id).is_none_or(|earlier| earlier.nodes != pin.nodes) {
                precautions.pins.insert(id.clone(), pin);
            }
        }
        let mut pinned = schedule.again_with(precautions);
        // A later step may choose among the same nodes.
        pinned.run.own_scores.clone_from(&schedule.run.own_scores);
        let (fates, mut tolerated) = (Fates::of(&pinned), self.fates(old));
        tolerated.0.iter_mut().zip(&old.0).for_each(|(fate, old)| fate.harm = fate.harm.max(old.harm));
        fates.keeps_to(&tolerated, self.fleet.cluster).then_some((pinned, fates))
    }

    /// Each resource needs a pin, or it could take the room of another one.
    fn pins(&self, schedule: &Schedule<'_>) -> Vec<(ResourceId, Pin)> {
        let (cluster, owners, mut pins) = (self.fleet.cluster, self.fleet.owners(), Vec::new());
        for (id, resource) in cluster.resources.iter().filter(|(_, resource)| resource.managed) {
            let nodes = match owners.get(&id) {
                Some(&unit) => Vec::from_iter(self.nodes[unit]),
                None if cluster.is_single(id) || resource.is_clone() && resource.parent.is_none() => cluster.assigned_nodes(id),
                None => continue,
            };
            let reason = match owners.get(&id).and_then(|unit| self.reasons.get(unit)) {
                _ if nodes.is_empty() && resource.assigned.is_none() && !schedule.run.is_crowded_out(id) => continue,
                _ if nodes.is_empty() => PinReason::NoRoom,
                _ if nodes.iter().all(|node| cluster.active_nodes(id).contains(node)) => PinReason::Stays,
                reason => reason.cloned().unwrap_or(PinReason::Fits),
            };
            pins.push((id, Pin { nodes: nodes.into_iter().map(|node| cluster[node].name.clone()).collect(), reason }));
        }
        pins
    }
}
