//! Evens out the replicas over their domains, the load of the nodes, and the primaries, on request (NODE-72).
//!
//! The moves are kept in a transient attribute until they are done. So they leave no constraint behind, whoever crashes meanwhile.

use super::fleet::{Fleet, UnitKind};
use super::ledger::Ledger;
use super::search::{Filling, best_node};
use super::units::wishes_of_dependents;
use super::{Relocation, placer, primaries};
use crate::analysis::careful::{Policy, decide};
use crate::cib::{Cib, Score};
use crate::model::{BanReason, Cluster, NodeId, PinReason, Places, ResourceId, Role, SchedulerState, Settings};
use crate::place::promotion_score::agent_score;
use crate::schedule::Schedule;

/// The attribute of a cluster node that has the moves.
pub const REBALANCE: &str = "pengine-rebalance";
/// A node that is full has this load.
const FULL: i64 = 10_000;
/// A difference of loads up to this one is not worth a migration.
const TOLERANCE: i64 = 8 * FULL / 100;

/// The last word of an entry that moves only the role of a primary.
const SWITCHOVER: &str = "primary";

/// The moves that even out a cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct Rebalance {
    /// The capacity of which the largest share is in use. It is the one that is evened out. It is empty if none counts.
    pub capacity: String,
    /// The live migrations, and the replicas that start on another node before they stop. There are none if no move helps.
    pub moves: Vec<Relocation>,
    /// The primaries that hand their role to a replica.
    pub switchovers: Vec<Relocation>,
    /// The loads of the emptiest and the fullest node before the moves, in percent.
    pub before: [i64; 2],
    /// The same after the moves.
    pub after: [i64; 2],
    /// The cluster node that gets the attribute.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub holder: String,
}

/// Why the load can't be evened out.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum RebalanceError {
    /// No capacity counts.
    #[error(
        "the load of the nodes is unknown; give the nodes and the resources utilization attributes, and set placement-strategy=balanced"
    )]
    NoCapacities,
    /// Nothing could migrate, and then stay on its new node.
    #[error(
        "no resource can be moved; a resource has to be running and managed, and needs min-available, or allow-migrate=true and a finite resource-stickiness above 0"
    )]
    NothingMigrates,
    /// The cluster has other things to do first.
    #[error("resources are still starting, stopping or moving; try again when the cluster is idle")]
    Busy,
}

/// The loads of the available nodes in one capacity.
struct Loads {
    capacity: usize,
    totals: Vec<(NodeId, i64)>,
}

impl Rebalance {
    /// Plans at most so many moves and switchovers.
    ///
    /// # Errors
    ///
    /// The cluster is not set up for it, or is busy.
    pub fn plan(cib: &Cib, settings: &Settings, most_moves: usize) -> Result<Self, RebalanceError> {
        // A decision has the bans from cordoned nodes only if it needs them.
        let schedule = decide(cib, settings, Policy::Careful);
        let schedule = schedule.with_cordons().unwrap_or(schedule);
        let (cluster, fleet) = (&schedule.run.cluster, Fleet::of(&schedule.run));
        let mut ledger = placer::place(&fleet, false);
        let all =
            (0..fleet.capacities.len()).map(|capacity| Loads::of(&fleet, capacity)).filter(|loads| !loads.totals.is_empty());
        let loads = all.max_by_key(|loads| loads.mean(&ledger));
        let has_replicas = fleet
            .units
            .iter()
            .any(|unit| matches!(unit.kind, UnitKind::Clone(clone) if unit.spread.is_some() || cluster[clone].promotable));
        if loads.is_none() && !has_replicas {
            return Err(RebalanceError::NoCapacities);
        }
        let steps = schedule.to_plan().steps;
        if steps.iter().any(|step| step.call().is_some() && (step.verb.takes_down() || step.verb.brings_up())) {
            return Err(RebalanceError::Busy);
        }
        if !has_replicas && !ledger.all().any(|instance| may_move(&ledger, instance)) {
            return Err(RebalanceError::NothingMigrates);
        }
        let range = |ledger: &Ledger<'_>| {
            loads.as_ref().map_or([0; 2], |loads| loads.range(ledger).map(|load| (load * 100 + FULL / 2) / FULL))
        };
        let (before, mut moves) = (range(&ledger), Vec::new());
        loop {
            let left = most_moves - moves.len();
            let Some((instance, from, to)) = spreading_move(&ledger, left).or_else(|| loads.as_ref()?.best_move(&ledger, left))
            else {
                break;
            };
            ledger.put(instance, Some(to));
            moves.extend(ledger.unit(instance).parts.iter().map(|part| relocation(cluster, part.leaf, from, to)));
        }
        let holder = cluster.nodes.iter().map(|(_, node)| node).find(|node| node.online && !node.is_remote_kind());
        Ok(Self {
            capacity: loads.as_ref().map_or("", |loads| fleet.capacities[loads.capacity]).to_owned(),
            switchovers: switchovers(&ledger, &schedule.run, most_moves - moves.len()),
            moves,
            before,
            after: range(&ledger),
            holder: holder.ok_or(RebalanceError::NothingMigrates)?.name.clone(),
        })
    }

    /// Whether there is nothing to do.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.moves.is_empty() && self.switchovers.is_empty()
    }

    /// Whether these are still the moves to make. Under another load, they could leave it less even than it is.
    #[must_use]
    pub fn is_current(&self, cib: &Cib, settings: &Settings) -> bool {
        let plan = Self::plan(cib, settings, self.moves.len() + self.switchovers.len());
        plan.is_ok_and(|plan| plan.moves == self.moves && plan.switchovers == self.switchovers)
    }

    /// The value of the attribute that asks for the moves.
    #[must_use]
    pub fn to_attribute(&self) -> String {
        let entry = |Relocation { resource, from, to }: &Relocation| format!("{resource},{from},{to}");
        let switchovers = self.switchovers.iter().map(|switchover| format!("{},{SWITCHOVER}", entry(switchover)));
        Vec::from_iter(self.moves.iter().map(entry).chain(switchovers)).join(" ")
    }
}

fn relocation(cluster: &Cluster, leaf: ResourceId, from: NodeId, to: NodeId) -> Relocation {
    Relocation { resource: cluster[leaf].xml_id.clone(), from: cluster[from].name.clone(), to: cluster[to].name.clone() }
}

/// Only what causes no downtime moves: a resource that migrates, or a replica of a clone that is spread or has a minimum.
fn may_move(ledger: &Ledger<'_>, instance: usize) -> bool {
    let unit = ledger.unit(instance);
    let is_movable = match unit.kind {
        UnitKind::Single => unit.migrates && !unit.is_ordered_first && unit.stickiness > Score::ZERO,
        UnitKind::Clone(clone) => ledger.fleet.cluster.replica_rules(clone).has_any(),
        UnitKind::Reserved => false,
    };
    is_movable
        && unit.stickiness < Score::INFINITY
        && ledger.get(instance).left_out.is_empty()
        && ledger.home(instance).is_some_and(|home| home.is_healthy && !home.is_starting && !home.is_primary && !home.is_fixed)
}

/// A move must not go against a preference, or the next decision would take it back.
fn may_go(ledger: &Ledger<'_>, instance: usize, from: NodeId, to: NodeId) -> bool {
    let (unit, crowds) = (ledger.unit(instance), [from, to].map(|node| ledger.crowd(instance, node)));
    // The score that the agent gives to a replica follows it.
    let lasting = |node| match unit.kind {
        UnitKind::Clone(clone) => ledger.fleet.cluster.location_score(clone, node, None).value(),
        _ => ledger.score(instance, node).unwrap_or_default().value() - if node == from { unit.stickiness.value() } else { 0 },
    };
    may_move(ledger, instance)
        && ledger.score(instance, from) != Some(Score::INFINITY)
        && (crowds[1] < crowds[0] || crowds[1] == crowds[0] && lasting(to) >= lasting(from))
        && !unit.is_active_on(to)
        && ledger.fits(instance, to, &[])
}

/// The move of a replica to a domain that has at least two fewer.
fn spreading_move(ledger: &Ledger<'_>, most_parts: usize) -> Option<(usize, NodeId, NodeId)> {
    ledger
        .all()
        .filter(|&instance| ledger.unit(instance).spread.is_some() && ledger.unit(instance).parts.len() <= most_parts)
        .find_map(|instance| {
            let from = ledger.node(instance)?;
            let helps = |to| ledger.crowd(instance, to) < ledger.crowd(instance, from) && may_go(ledger, instance, from, to);
            Some((instance, from, best_node(ledger, instance, Filling::of(ledger.fleet), helps)?))
        })
}

/// Each takes a primary from a node to one that has at least two fewer.
fn switchovers(ledger: &Ledger<'_>, run: &SchedulerState<'_>, most: usize) -> Vec<Relocation> {
    let (mut counts, mut choices, mut found) = (primaries::counts(ledger), Vec::new(), Vec::new());
    for (at, unit) in ledger.fleet.units.iter().enumerate() {
        let UnitKind::Clone(clone) = unit.kind else { continue };
        let homes =
            ledger.of_unit(at).filter_map(|instance| ledger.home(instance)).filter(|home| home.is_healthy && !home.is_fixed);
        let (primaries, replicas): (Vec<_>, Vec<_>) = homes.partition(|home| home.is_primary);
        let ([primary], leaf) = (&primaries[..], unit.parts[0].leaf) else { continue };
        // Many agents raise the score of the primary, so only those of the replicas tell who could take over.
        let best = replicas.iter().map(|home| agent_score(run, leaf, home.node)).max().flatten();
        let wish = |node| run.cluster.location_score(clone, node, Some(Role::Promoted)) + wishes_of_dependents(run, clone, node);
        for replica in
            replicas.iter().filter(|home| agent_score(run, leaf, home.node) == best && wish(home.node) >= wish(primary.node))
        {
            if best.unwrap_or_default() + wish(replica.node) > Score::ZERO {
                choices.push((leaf, primary.node, replica.node));
            }
        }
    }
    while found.len() < most {
        let gain = |&(_, from, to): &(ResourceId, NodeId, NodeId)| counts[from.index()].saturating_sub(counts[to.index()]);
        let Some((leaf, from, to)) = choices.iter().copied().rev().max_by_key(gain).filter(|choice| gain(choice) > 1) else {
            break;
        };
        counts[from.index()] -= 1;
        counts[to.index()] += 1;
        choices.retain(|&(other, ..)| other != leaf);
        found.push(relocation(&run.cluster, leaf, from, to));
    }
    found
}

impl Loads {
    fn of(fleet: &Fleet<'_>, capacity: usize) -> Self {
        let totals = fleet.nodes.iter().map(|&node| (node, fleet.rooms[node.index()][capacity]));
        Self { capacity, totals: totals.filter(|&(_, total)| total > 0).collect() }
    }

    /// The load of a node with so much more on it.
    fn with(&self, ledger: &Ledger<'_>, (node, total): (NodeId, i64), more: i64) -> i64 {
        (total - ledger.free(node)[self.capacity] + more).clamp(0, 100 * total) * FULL / total
    }

    fn mean(&self, ledger: &Ledger<'_>) -> i64 {
        let (sum, count) = self.totals.iter().fold((0, 0), |(sum, count), &node| (sum + self.with(ledger, node, 0), count + 1));
        sum / i64::max(count, 1)
    }

    fn range(&self, ledger: &Ledger<'_>) -> [i64; 2] {
        let loads = || self.totals.iter().map(|&node| self.with(ledger, node, 0));
        [loads().min(), loads().max()].map(Option::unwrap_or_default)
    }

    /// The move that brings its two nodes closest to the mean. It leads to the emptiest node that can take anything.
    fn best_move(&self, ledger: &Ledger<'_>, most_parts: usize) -> Option<(usize, NodeId, NodeId)> {
        let (mean, mut targets) = (self.mean(ledger), self.totals.clone());
        let deviation = |node, more| (self.with(ledger, node, more) - mean).pow(2);
        targets.sort_by_key(|&node| self.with(ledger, node, 0));
        targets.into_iter().find_map(|to| {
            let sources = self.totals.iter().filter(|&&from| self.with(ledger, from, 0) - self.with(ledger, to, 0) > TOLERANCE);
            let moves = sources.flat_map(|&from| ledger.guests(from.0).map(move |instance| (instance, from)));
            let moves = moves.filter(|&(instance, from)| {
                ledger.unit(instance).parts.len() <= most_parts && may_go(ledger, instance, from.0, to.0)
            });
            let rated = moves.map(|(instance, from)| {
                let need = ledger.get(instance).needs[self.capacity];
                (deviation(from, -need) + deviation(to, need) - deviation(from, 0) - deviation(to, 0), need, instance, from.0)
            });
            rated
                .min()
                .filter(|&(change, ..)| change < -(TOLERANCE / 2).pow(2))
                .map(|(_, _, instance, from)| (instance, from, to.0))
        })
    }
}

/// An entry of the attribute.
#[derive(Debug, Clone, Copy)]
pub(super) struct Request<'c> {
    primitive: &'c str,
    from: NodeId,
    to: NodeId,
    is_switchover: bool,
}

/// The moves that were asked for. Remote nodes may set their own attributes, so theirs don't count.
pub(super) fn requests(cluster: &Cluster) -> impl Iterator<Item = Request<'_>> {
    let values =
        cluster.nodes.iter().filter(|(_, node)| !node.is_remote_kind()).filter_map(|(_, node)| node.attribute(REBALANCE));
    values.flat_map(|value| value.split(' ')).filter_map(|entry| {
        let mut words = entry.split(',');
        let (primitive, from, to) = (words.next()?, cluster.node_named(words.next()?)?, cluster.node_named(words.next()?)?);
        Some(Request { primitive, from, to, is_switchover: words.next() == Some(SWITCHOVER) })
    })
}

/// Whether a replica of a primitive is to move.
pub(super) fn moves_replica(cluster: &Cluster, leaf: ResourceId) -> bool {
    requests(cluster).any(|request| !request.is_switchover && request.primitive == cluster[leaf].xml_id)
}

/// Makes those of the requested moves that are still possible. A replica that waits for the room of another one gets it in a later decision.
pub(super) fn make_moves(ledger: &mut Ledger<'_>) {
    let (fleet, cluster) = (ledger.fleet, ledger.fleet.cluster);
    for Request { primitive, from, to, .. } in requests(cluster).filter(|request| !request.is_switchover) {
        let Some(unit) = fleet.units.iter().position(|unit| cluster[unit.parts[0].leaf].xml_id == primitive) else { continue };
        if let Some(instance) = ledger.instance_on(unit, from).filter(|&instance| may_go(ledger, instance, from, to)) {
            ledger.put(instance, Some(to));
            if fleet.units[unit].min_available > 0 {
                ledger.retire(unit, from);
            }
        }
        if fleet.units[unit].is_active_on(from)
            && ledger.instance_on(unit, from).is_none()
            && ledger.instance_on(unit, to).is_some()
        {
            ledger.reasons.insert(unit, PinReason::Rebalance);
        }
    }
}

impl Schedule<'_> {
    /// The decision with those of the requested switchovers whose replicas the scheduler does promote.
    pub(in super::super) fn with_switchovers(&self) -> Option<Self> {
        let cluster = &self.run.cluster;
        let replica = |cluster: &Cluster, request: &Request<'_>| {
            let is_meant =
                |&leaf: &ResourceId| cluster[leaf].xml_id == request.primitive && cluster.healthy_node(leaf) == Some(request.to);
            cluster.resources.ids().find(is_meant).map(|leaf| (cluster[leaf].role, cluster[leaf].next_role))
        };
        let is_open = |request: &Request<'_>| replica(cluster, request).is_some_and(|(role, _)| role != Role::Promoted);
        let mut open = Vec::from_iter(requests(cluster).filter(|request| request.is_switchover && is_open(request)));
        // Each round gives up at least one switchover.
        while !open.is_empty() {
            let mut bans = Places::new();
            for request in &open {
                let others = cluster.nodes.iter().filter(|&(node, _)| node != request.to).map(|(_, node)| node.name.clone());
                bans.insert(request.primitive.to_owned(), others.collect());
            }
            let (switched, count) =
                (self.again_with(self.run.precautions.clone().banning(BanReason::Switchover, bans)), open.len());
            open.retain(|request| replica(&switched.run.cluster, request).is_some_and(|(_, next)| next == Role::Promoted));
            if open.len() == count {
                return Some(switched);
            }
        }
        None
    }

    /// Whether it carries out a part of a rebalance.
    #[must_use]
    pub fn is_rebalancing(&self) -> bool {
        let precautions = &self.run.precautions;
        precautions.bans.contains_key(&BanReason::Switchover)
            || precautions.pins.values().any(|pin| pin.reason == PinReason::Rebalance)
    }
}
