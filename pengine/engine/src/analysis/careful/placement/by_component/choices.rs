//! Runs the placer on the models of components.
//!
//! It is usually enough to give it the open components, and the room that the others leave. If that is not certain to have the result of
//! the whole fleet, it gets all models. That still needs no run of the scheduler for the others.

use std::collections::{BTreeMap, BTreeSet};

use smol_str::SmolStr;

use super::super::fleet::{Amounts, Fleet, Partition, UnitKind};
use super::super::keeping::kept;
use super::super::ledger::Ledger;
use super::super::{placer, primaries};
use super::FleetPlanner;
use super::definitions::Key;
use super::model::Model;
use crate::cib::Score;
use crate::model::NodeId;

/// What the placer has chosen for a unit.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Choice {
    /// The node of each instance, with the parts that it leaves out, sorted.
    pub instances: Vec<(Option<NodeId>, Vec<usize>)>,
    pub retiring: Vec<NodeId>,
    pub next_primaries: Vec<NodeId>,
}

/// What the placer has chosen for a component.
#[derive(Debug, Clone, Default)]
pub(super) struct Placed {
    pub choices: Vec<Choice>,
    /// The nodes on which it counts as a primary.
    pub primaries: Vec<NodeId>,
    /// Each instance runs on its node with all parts, and prefers no other one. So no change of others can move it but a displacement.
    pub is_at_rest: bool,
}

#[derive(Debug)]
pub(super) struct Placement {
    /// The open components, and those that have to make way.
    pub components: BTreeMap<Key, Placed>,
    /// What each node has left.
    pub free: Vec<Amounts>,
    pub has_displaced: bool,
}

impl Choice {
    /// `outer` gives the number of a node in the whole cluster.
    pub fn of(ledger: &Ledger<'_>, unit: usize, outer: impl Fn(NodeId) -> NodeId) -> Self {
        let mut instances =
            Vec::from_iter(ledger.of_unit(unit).map(|at| (ledger.node(at).map(&outer), ledger.get(at).left_out.clone())));
        instances.sort_unstable();
        let retiring = ledger.retiring.range((unit, NodeId::new(0))..(unit + 1, NodeId::new(0))).map(|&(_, node)| outer(node));
        let next_primaries = ledger.next_primaries.get(&unit).into_iter().flatten().map(|&node| outer(node)).collect();
        Self { instances, retiring: retiring.collect(), next_primaries }
    }

    pub fn nodes(&self) -> impl Iterator<Item = NodeId> {
        self.instances.iter().filter_map(|&(node, _)| node)
    }
}

impl FleetPlanner {
    /// No healthy instance makes way for the units with the names in `blocked`.
    pub(super) fn place(&self, blocked: &BTreeSet<SmolStr>) -> Placement {
        let open = Vec::from_iter(self.open.iter().filter_map(|key| Some((key, &*self.entries.get(key)?.model))));
        let (mut fleet, numbers) = self.fleet_of(&open, blocked);
        fleet.preempts = false;
        fleet.makes_room = false;
        self.totals.leave_room_to_settled(&mut fleet);
        let mut ledger = placer::place(&fleet, false);
        if has_room_for_all(&ledger) {
            primaries::choose(&mut ledger);
            return self.placement(&ledger, &open, &numbers);
        }
        let all = Vec::from_iter(self.entries.iter().map(|(key, entry)| (key, &*entry.model)));
        let (fleet, numbers) = self.fleet_of(&all, blocked);
        let mut ledger = placer::place(&fleet, fleet.makes_room);
        primaries::choose(&mut ledger);
        self.placement(&ledger, &all, &numbers)
    }

    /// Also returns the numbers that the units of each component have in the fleet.
    pub(super) fn fleet_of<'p>(
        &'p self,
        components: &[(&Key, &Model)],
        blocked: &BTreeSet<SmolStr>,
    ) -> (Fleet<'p>, Vec<Vec<usize>>) {
        let hosts = &self.index.hosts;
        let capacities = hosts.capacities.iter().map(String::as_str).collect();
        let mut fleet = Fleet::empty(&hosts.cluster, hosts.available.clone(), capacities, hosts.rooms.clone());
        self.totals.describe(&mut fleet);
        let partitions = self.attributes.iter().zip(&self.domains);
        fleet.partitions = partitions.map(|(attribute, domains)| Partition { attribute, domains: domains.clone() }).collect();

        // This is the order of a whole plan's fleet, which settles ties.
        let mut order = Vec::new();
        for (component, (_, model)) in components.iter().enumerate() {
            for (at, (unit, label)) in model.units.iter().zip(&model.labels).enumerate() {
                let kind = match unit.kind {
                    UnitKind::Single => 0,
                    UnitKind::Clone(_) => 1,
                    UnitKind::Reserved => 2,
                };
                order.push((kind, self.index.definitions.position(&label.top), at, component));
            }
        }
        order.sort_unstable();
        let mut numbers = Vec::from_iter(components.iter().map(|(_, model)| vec![0; model.units.len()]));
        for (number, &(.., at, component)) in order.iter().enumerate() {
            numbers[component][at] = number;
        }
        for (.., at, component) in order {
            let model = components[component].1;
            let mut unit = model.units[at].clone();
            unit.may_displace &= !blocked.contains(&model.labels[at].name);
            for partner in &mut unit.partners {
                partner.unit = numbers[component][partner.unit];
            }
            for (followed, _) in &mut unit.followed {
                *followed = numbers[component][*followed];
            }
            fleet.units.push(unit);
        }
        (fleet, numbers)
    }

    fn placement(&self, ledger: &Ledger<'_>, components: &[(&Key, &Model)], numbers: &[Vec<usize>]) -> Placement {
        let mut found = BTreeMap::new();
        for (&(key, _), units) in components.iter().zip(numbers) {
            let choices = Vec::from_iter(units.iter().map(|&unit| Choice::of(ledger, unit, |node| node)));
            let settled = self.entries.get(key).and_then(|entry| entry.settled.as_ref());
            if settled.is_none_or(|settled| settled.placed.choices != choices) {
                let primaries = units.iter().flat_map(|&unit| primaries::nodes_of(ledger, unit)).collect();
                let is_at_rest = choices.iter().all(|choice| choice.retiring.is_empty())
                    && units.iter().flat_map(|&unit| ledger.of_unit(unit)).all(|instance| is_at_rest(ledger, instance));
                found.insert(key.clone(), Placed { choices, primaries, is_at_rest });
            }
        }
        let free = ledger.fleet.cluster.nodes.ids().map(|node| ledger.free(node).iter().copied().collect()).collect();
        Placement { components: found, free, has_displaced: ledger.has_displaced }
    }
}

fn is_whole(ledger: &Ledger<'_>, instance: usize) -> bool {
    ledger.node(instance).is_some() && ledger.get(instance).left_out.is_empty()
}

/// The nodes that an instance would rather be on, and that no sibling has.
fn better_nodes(ledger: &Ledger<'_>, instance: usize) -> impl Iterator<Item = NodeId> {
    let higher = ledger.node(instance).into_iter().flat_map(move |node| ledger.higher_nodes(instance, node));
    higher.filter(move |&node| ledger.instance_on(ledger.get(instance).unit, node).is_none())
}

fn is_at_rest(ledger: &Ledger<'_>, instance: usize) -> bool {
    is_whole(ledger, instance) && ledger.is_active(instance) && better_nodes(ledger, instance).next().is_none()
}

/// Whether the settled components can have no bearing on a result. They could only if something lacked room: then one of them might
/// have to make way.
pub(super) fn has_room_for_all(ledger: &Ledger<'_>) -> bool {
    let fleet = ledger.fleet;
    let (kept, is_demanding) =
        (kept(fleet), |at| better_nodes(ledger, at).any(|node| ledger.score(at, node) == Some(Score::INFINITY)));
    let has_lost_home = |unit: usize| {
        let claims = fleet.units[unit]
            .homes
            .iter()
            .filter(|home| home.claim.stays() && fleet.units[unit].parts[0].scores.on(home.node).is_some());
        let keeps = |node| kept.instance_on(unit, node).is_some_and(|instance| is_whole(&kept, instance));
        claims.clone().filter(|home| keeps(home.node)).count() < claims.count().min(fleet.units[unit].count)
    };
    !ledger.has_displaced
        && ledger.all().all(|instance| is_whole(ledger, instance) && !is_demanding(instance))
        && !(0..fleet.units.len()).any(has_lost_home)
        && fleet.nodes.iter().all(|&node| kept.free(node).iter().all(|&free| free >= 0))
}
