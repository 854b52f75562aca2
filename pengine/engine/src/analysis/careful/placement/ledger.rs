//! Where the instances of all units are, and what they leave free. A journal undoes trials.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use super::fleet::{Amounts, Fleet, Home, Unit};
use crate::cib::Score;
use crate::model::{NodeId, PinReason};

/// One copy of a unit.
#[derive(Debug, Clone)]
pub(super) struct Instance {
    pub unit: usize,
    pub node: Option<NodeId>,
    /// The parts that stay down, because the whole unit fits nowhere.
    pub left_out: Vec<usize>,
    pub needs: Amounts,
}

/// Instances are named by their indices.
#[derive(Debug, Clone)]
pub(super) struct Ledger<'f> {
    pub fleet: &'f Fleet<'f>,
    instances: Vec<Instance>,
    of_units: Vec<Range<usize>>,
    guests: Vec<BTreeSet<usize>>,
    free: Vec<Amounts>,
    /// Each change so far, with what the instance was before.
    journal: Vec<(usize, Instance)>,
    /// The units and nodes of replicas that go on serving until their replacements do. They keep their room.
    pub retiring: BTreeSet<(usize, NodeId)>,
    /// Why some units move, if their place doesn't show that.
    pub reasons: BTreeMap<usize, PinReason>,
    /// The units whose starts wait for a promotion, each with the nodes where a restart waits for it.
    pub promoting: BTreeMap<usize, BTreeSet<NodeId>>,
    /// The nodes that win a tie of promotion scores, by unit.
    pub next_primaries: BTreeMap<usize, Vec<NodeId>>,
    /// A healthy instance has made way for another one.
    pub has_displaced: bool,
}

impl<'f> Ledger<'f> {
    pub fn empty(fleet: &'f Fleet<'f>) -> Self {
        let (mut instances, mut of_units) = (Vec::new(), Vec::new());
        for (at, unit) in fleet.units.iter().enumerate() {
            of_units.push(instances.len()..instances.len() + unit.count);
            instances.resize(
                instances.len() + unit.count,
                Instance { unit: at, node: None, left_out: Vec::new(), needs: unit.needs(&[]) },
            );
        }
        let (journal, retiring, reasons, promoting, next_primaries) = Default::default();
        let guests = vec![BTreeSet::new(); fleet.rooms.len()];
        Self {
            fleet,
            instances,
            of_units,
            guests,
            free: fleet.rooms.clone(),
            journal,
            retiring,
            reasons,
            promoting,
            next_primaries,
            has_displaced: false,
        }
    }

    pub fn all(&self) -> Range<usize> {
        0..self.instances.len()
    }

    pub fn of_unit(&self, unit: usize) -> Range<usize> {
        self.of_units[unit].clone()
    }

    pub fn get(&self, instance: usize) -> &Instance {
        &self.instances[instance]
    }

    pub fn node(&self, instance: usize) -> Option<NodeId> {
        self.instances[instance].node
    }

    pub fn unit(&self, instance: usize) -> &'f Unit {
        &self.fleet.units[self.instances[instance].unit]
    }

    /// The home that an instance has kept.
    pub fn home(&self, instance: usize) -> Option<&'f Home> {
        self.unit(instance).home(self.node(instance)?)
    }

    pub fn is_active(&self, instance: usize) -> bool {
        self.home(instance).is_some_and(|home| home.is_active)
    }

    pub fn nodes_of(&self, unit: usize) -> impl Iterator<Item = NodeId> {
        self.of_unit(unit).filter_map(|instance| self.node(instance))
    }

    pub fn instance_on(&self, unit: usize, node: NodeId) -> Option<usize> {
        self.of_unit(unit).find(|&instance| self.node(instance) == Some(node))
    }

    pub fn guests(&self, node: NodeId) -> impl ExactSizeIterator<Item = usize> {
        self.guests[node.index()].iter().copied()
    }

    pub fn free(&self, node: NodeId) -> &[i64] {
        &self.free[node.index()]
    }

    pub fn size(&self, instance: usize) -> i64 {
        self.fleet.size(&self.instances[instance].needs)
    }

    pub fn score(&self, instance: usize, node: NodeId) -> Option<Score> {
        self.unit(instance).score(node, &self.instances[instance].left_out)
    }

    /// The available nodes where an instance has a higher score than on this one.
    pub fn higher_nodes(&self, instance: usize, node: NodeId) -> impl Iterator<Item = NodeId> {
        let own = self.score(instance, node);
        let few = self.unit(instance).nodes_above(own, &self.instances[instance].left_out);
        let all = if few.is_none() { &self.fleet.nodes[..] } else { &[] };
        let available = few.into_iter().flatten().filter(|&other| self.fleet.cluster[other].is_available());
        available.chain(all.iter().copied()).filter(move |&other| self.score(instance, other) > own)
    }

    /// Moves an instance with the parts that it has.
    pub fn put(&mut self, instance: usize, node: Option<NodeId>) {
        self.change(instance, Instance { node, ..self.instances[instance].clone() });
    }

    /// Moves an instance, and chooses its parts.
    pub fn put_without(&mut self, instance: usize, node: Option<NodeId>, left_out: Vec<usize>) {
        let (unit, needs) = (self.instances[instance].unit, self.unit(instance).needs(&left_out));
        self.change(instance, Instance { unit, node, left_out, needs });
    }

    /// Takes an instance off its node. It waits as a whole.
    pub fn evict(&mut self, instance: usize) {
        self.put_without(instance, None, Vec::new());
    }

    /// Keeps the room of a replica that has left the ledger, but goes on running.
    pub fn retire(&mut self, unit: usize, node: NodeId) {
        if self.retiring.insert((unit, node)) {
            add(&mut self.free[node.index()], &self.fleet.units[unit].needs(&[]), -1);
        }
    }

    /// The present moment, for [`Self::undo`].
    pub fn mark(&self) -> usize {
        self.journal.len()
    }

    pub fn undo(&mut self, mark: usize) {
        for (instance, before) in self.journal.split_off(mark).into_iter().rev() {
            self.replace(instance, before);
        }
    }

    fn change(&mut self, instance: usize, new: Instance) {
        let before = self.replace(instance, new);
        self.journal.push((instance, before));
    }

    fn replace(&mut self, instance: usize, new: Instance) -> Instance {
        let old = std::mem::replace(&mut self.instances[instance], new);
        if let Some(node) = old.node {
            self.guests[node.index()].remove(&instance);
            add(&mut self.free[node.index()], &old.needs, 1);
        }
        if let Some(node) = self.node(instance) {
            self.guests[node.index()].insert(instance);
            add(&mut self.free[node.index()], &self.instances[instance].needs, -1);
        }
        old
    }

    /// Whether an instance could come to another node, once some guests have left that node.
    pub fn fits(&self, instance: usize, node: NodeId, leaving: &[usize]) -> bool {
        let Instance { unit, needs, .. } = &self.instances[instance];
        self.has_room(needs, node, leaving)
            && self.admits(instance, node)
            && self.rivals(*unit, node).all(|rival| leaving.contains(&rival))
    }

    /// Whether its scores and its siblings allow a node.
    pub fn admits(&self, instance: usize, node: NodeId) -> bool {
        let (at, unit) = (self.instances[instance].unit, self.unit(instance));
        // The limit of a domain stops no replica that runs there already.
        let is_within_limit =
            || unit.spread.is_none_or(|spread| self.crowd(instance, node) < spread.most) || unit.is_active_on(node);
        self.score(instance, node).is_some()
            && self.instance_on(at, node).is_none()
            && !self.retiring.contains(&(at, node))
            && is_within_limit()
    }

    pub fn has_room(&self, needs: &[i64], node: NodeId, leaving: &[usize]) -> bool {
        let room = |at: usize| self.free(node)[at] + leaving.iter().map(|&other| self.instances[other].needs[at]).sum::<i64>();
        needs.iter().enumerate().all(|(at, &need)| need == 0 || need <= room(at))
    }

    /// The instances of a unit's partners that keep it off a node.
    pub fn rivals(&self, unit: usize, node: NodeId) -> impl Iterator<Item = usize> {
        self.fleet.units[unit].partners.iter().flat_map(move |partner| {
            let is_near = move |other| self.fleet.share_domain(partner.partition, node, other);
            self.of_unit(partner.unit).filter(move |&rival| self.node(rival).is_some_and(is_near))
        })
    }

    /// How many siblings of an instance are in the domain of a node. It is 0 for a unit that isn't spread.
    pub fn crowd(&self, instance: usize, node: NodeId) -> usize {
        let Some(spread) = self.unit(instance).spread else { return 0 };
        let siblings = self.of_unit(self.instances[instance].unit).filter(|&other| other != instance);
        siblings
            .filter_map(|other| self.node(other))
            .filter(|&other| self.fleet.share_domain(spread.partition, node, other))
            .count()
    }

    /// The parts that an instance without a node would have to leave out there. None if that leaves nothing.
    pub fn misfits(&self, instance: usize, node: NodeId, is_wanted: impl Fn(usize) -> bool) -> Option<Vec<usize>> {
        let (at, unit) = (self.instances[instance].unit, self.unit(instance));
        if self.instance_on(at, node).is_some() || self.rivals(at, node).next().is_some() {
            return None;
        }
        let (mut left_out, mut needs) = (Vec::new(), vec![0; self.fleet.capacities.len()]);
        for (index, part) in unit.parts.iter().enumerate() {
            add(&mut needs, &part.needs, 1);
            let is_possible = part.scores.on(node).is_some() && !part.after.iter().any(|first| left_out.contains(first));
            if !(is_wanted(index) && is_possible && self.has_room(&needs, node, &[])) {
                add(&mut needs, &part.needs, -1);
                left_out.push(index);
            }
        }
        (left_out.len() < unit.parts.len()).then_some(left_out)
    }
}

pub(super) fn add(sums: &mut [i64], amounts: &[i64], factor: i64) {
    for (sum, amount) in sums.iter_mut().zip(amounts) {
        *sum += factor * amount;
    }
}
