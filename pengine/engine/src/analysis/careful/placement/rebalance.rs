//! Evens out the load of the nodes by live migrations, on request (NODE-72).
//!
//! The moves are kept in a transient attribute until they are done. So they leave no constraint behind, whoever crashes meanwhile.

use super::Relocation;
use super::fates::Fates;
use super::layout::Layout;
use super::units::{Fleet, Unit};
use crate::analysis::careful::{Policy, decide};
use crate::cib::{Cib, Score};
use crate::model::{Cluster, NodeId, PinReason, Settings};
use crate::schedule::Schedule;

/// The attribute of a cluster node that has the moves.
pub const REBALANCE: &str = "pengine-rebalance";
/// A node that is full has this load.
const FULL: i64 = 10_000;
/// A difference of loads up to this one is not worth a migration.
const TOLERANCE: i64 = 8 * FULL / 100;

/// The live migrations that even out the load.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct Rebalance {
    /// The capacity of which the largest share is in use. It is the one that is evened out.
    pub capacity: String,
    /// The moves. There are none if no move helps.
    pub moves: Vec<Relocation>,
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
        "no resource can be moved; a resource has to be running and managed, and needs allow-migrate=true and a finite resource-stickiness above 0"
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
    /// Plans at most so many moves.
    ///
    /// # Errors
    ///
    /// The cluster is not set up for it, or is busy.
    pub fn plan(cib: &Cib, settings: &Settings, most_moves: usize) -> Result<Self, RebalanceError> {
        let schedule = decide(cib, settings, Policy::Careful);
        let (cluster, fleet) = (&schedule.run.cluster, Fleet::of(&schedule.run, &schedule.unplaced()));
        let mut layout = Layout::planned(&fleet);
        let all =
            (0..fleet.capacities.len()).map(|capacity| Loads::of(&fleet, capacity)).filter(|loads| !loads.totals.is_empty());
        let loads = all.max_by_key(|loads| loads.mean(&layout)).ok_or(RebalanceError::NoCapacities)?;
        if schedule.to_plan().steps.iter().any(|step| step.call().is_some() && (step.verb.takes_down() || step.verb.brings_up()))
        {
            return Err(RebalanceError::Busy);
        }
        if !fleet.units.iter().any(may_move) {
            return Err(RebalanceError::NothingMigrates);
        }
        let (before, mut moves) = (loads.range(&layout), Vec::new());
        while let Some((unit, from, to)) = loads.best_move(&layout, most_moves - moves.len()) {
            layout.put(unit, Some(to));
            let relocation = |&leaf| Relocation {
                resource: cluster.resources[leaf].id.clone(),
                from: cluster[from].name.clone(),
                to: cluster[to].name.clone(),
            };
            moves.extend(fleet.units[unit].leaves.iter().map(relocation));
        }
        let [before, after] = [before, loads.range(&layout)].map(|range| range.map(|load| (load * 100 + FULL / 2) / FULL));
        let holder = cluster.nodes.iter().map(|(_, node)| node).find(|node| node.online && !node.is_remote_kind());
        let holder = holder.ok_or(RebalanceError::NothingMigrates)?.name.clone();
        Ok(Self { capacity: fleet.capacities[loads.capacity].to_owned(), moves, before, after, holder })
    }

    /// Whether these are still the moves to make. Under another load, they could leave it less even than it is.
    #[must_use]
    pub fn is_current(&self, cib: &Cib, settings: &Settings) -> bool {
        Self::plan(cib, settings, self.moves.len()).is_ok_and(|plan| plan.moves == self.moves)
    }

    /// The value of the attribute that asks for the moves.
    #[must_use]
    pub fn to_attribute(&self) -> String {
        Vec::from_iter(self.moves.iter().map(|Relocation { resource, from, to }| format!("{resource},{from},{to}"))).join(" ")
    }
}

/// Without a stickiness, the next decision could move it back.
fn may_move(unit: &Unit) -> bool {
    unit.migrates
        && unit.is_free_to_move()
        && unit.home.is_some()
        && unit.stickiness > Score::ZERO
        && unit.stickiness < Score::INFINITY
}

fn may_go(layout: &Layout<'_>, at: usize, from: NodeId, to: NodeId) -> bool {
    let unit = &layout.fleet.units[at];
    may_move(unit)
        && [unit.home, layout.node(at)] == [Some(from); 2]
        && unit.score(to) >= Some(unit.least_score())
        && layout.fits(at, to, &[])
}

impl Loads {
    fn of(fleet: &Fleet<'_>, capacity: usize) -> Self {
        let (cluster, name) = (fleet.cluster, fleet.capacities[capacity]);
        let mut totals = Vec::from_iter(cluster.nodes.ids().map(|node| (node, cluster.room(node, name))));
        for (leaf, node) in cluster.resources.iter().filter_map(|(leaf, resource)| Some((leaf, resource.assigned?))) {
            totals[node.index()].1 += cluster.needs(leaf).find(|&(own, _)| own == name).map_or(0, |(_, need)| need);
        }
        totals.retain(|&(node, total)| cluster[node].is_available() && total > 0);
        Self { capacity, totals }
    }

    /// The load of a node with so much more on it.
    fn with(&self, layout: &Layout<'_>, (node, total): (NodeId, i64), more: i64) -> i64 {
        (total - layout.free(node)[self.capacity] + more).clamp(0, 100 * total) * FULL / total
    }

    fn mean(&self, layout: &Layout<'_>) -> i64 {
        let (sum, count) = self.totals.iter().fold((0, 0), |(sum, count), &node| (sum + self.with(layout, node, 0), count + 1));
        sum / i64::max(count, 1)
    }

    fn range(&self, layout: &Layout<'_>) -> [i64; 2] {
        let loads = || self.totals.iter().map(|&node| self.with(layout, node, 0));
        [loads().min(), loads().max()].map(Option::unwrap_or_default)
    }

    /// The move that brings its two nodes closest to the mean. It leads to the emptiest node that can take anything.
    fn best_move(&self, layout: &Layout<'_>, most_leaves: usize) -> Option<(usize, NodeId, NodeId)> {
        let (mean, mut targets) = (self.mean(layout), self.totals.clone());
        let deviation = |node, more| (self.with(layout, node, more) - mean).pow(2);
        targets.sort_by_key(|&node| self.with(layout, node, 0));
        targets.into_iter().find_map(|to| {
            let sources = self.totals.iter().filter(|&&from| self.with(layout, from, 0) - self.with(layout, to, 0) > TOLERANCE);
            let moves = sources.flat_map(|&from| layout.guests(from.0).map(move |unit| (unit, from)));
            let moves = moves.filter(|&(unit, from)| {
                layout.fleet.units[unit].leaves.len() <= most_leaves && may_go(layout, unit, from.0, to.0)
            });
            let rated = moves.map(|(unit, from)| {
                let need = layout.fleet.units[unit].needs[self.capacity];
                (deviation(from, -need) + deviation(to, need) - deviation(from, 0) - deviation(to, 0), need, unit, from.0)
            });
            rated.min().filter(|&(change, ..)| change < -(TOLERANCE / 2).pow(2)).map(|(_, _, unit, from)| (unit, from, to.0))
        })
    }
}

/// The moves that were asked for. Remote nodes may set their own attributes, so theirs don't count.
pub(in super::super) fn requests(cluster: &Cluster) -> impl Iterator<Item = [&str; 3]> {
    let values =
        cluster.nodes.iter().filter(|(_, node)| !node.is_remote_kind()).filter_map(|(_, node)| node.attribute(REBALANCE));
    values.flat_map(|value| value.split(' ')).filter_map(|entry| Vec::from_iter(entry.split(',')).try_into().ok())
}

impl Schedule<'_> {
    /// The decision with those of the requested moves that are still possible, and harm nothing.
    pub(in super::super) fn rebalanced(&self) -> Option<Self> {
        let cluster = &self.run.cluster;
        requests(cluster).next()?;
        let (fleet, old) = (Fleet::of(&self.run, &self.unplaced()), Fates::of(self));
        let (owners, mut layout) = (fleet.owners(), Layout::planned(&fleet));
        let find = |[resource, from, to]: [&str; 3]| {
            Some((*owners.get(&cluster.find(resource)?)?, cluster.node_named(from)?, cluster.node_named(to)?))
        };
        for (unit, from, to) in requests(cluster).filter_map(find) {
            if may_go(&layout, unit, from, to) {
                layout.put(unit, Some(to));
                layout.reasons.insert(unit, PinReason::Rebalance);
            }
        }
        layout.reasons.first_key_value()?;
        let (schedule, new) = layout.carry_out(self, &old)?;
        (old.gains_over(&new, cluster).is_empty() && schedule.swapping().is_empty()).then_some(schedule)
    }
}
