//! Finds room for a resource that the scheduler leaves down, and keeps healthy ones that it would displace (NODE-70).

use std::collections::BTreeSet;

use super::Relocation;
use super::fates::{Cost, Fates};
use super::layout::Layout;
use super::search::{Tactic, search};
use super::units::Fleet;
use crate::cib::{PlacementStrategy, is_true};
use crate::model::{NodeId, ResourceId};
use crate::schedule::Schedule;

/// The cluster option that lets the repair move healthy resources.
pub const MAKE_ROOM: &str = "make-room";

/// A placement in which more resources would run than in the planned one. It prints as a sentence.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AvoidableLoss {
    /// The primitives that would run, too, each with its node.
    pub(crate) rescued: Vec<(String, String)>,
    /// The healthy primitives that would have to move.
    pub(crate) moves: Vec<Relocation>,
    /// The other primitives that would get another node than planned, each with that node.
    pub(crate) redirected: Vec<(String, String)>,
}

impl Schedule<'_> {
    fn makes_room(&self) -> bool {
        is_true(self.run.cluster.options.text(MAKE_ROOM))
    }

    /// Whether a repair could gain anything. This also works for an excerpt.
    pub(in super::super) fn may_need_repair(&self) -> bool {
        self.run.own_scores.is_some() && self.may_gain(self.makes_room())
    }

    pub(super) fn may_gain(&self, makes_room: bool) -> bool {
        let (run, all) = (&self.run, || self.run.cluster.resources.ids());
        let arrives = |leaf: ResourceId| run[leaf].assigned.is_some_and(|node| !run[leaf].active_on.contains(&node));
        all().any(|leaf| run.is_displaced(leaf))
            || all().any(|leaf| run.is_crowded_out(leaf)) && (makes_room || all().any(arrives))
            || !self.swapping().is_empty()
    }

    /// The decision with a better placement, if one is found.
    pub(in super::super) fn repaired(&self) -> Option<Self> {
        self.may_need_repair().then(|| self.repaired_by(self.makes_room())).flatten().map(|(schedule, _)| schedule)
    }

    /// What a repair with `make-room=true` would rescue, if one of these primitives is among that.
    pub(crate) fn avoidable_loss(&self, lost: &[&String]) -> Option<AvoidableLoss> {
        let cluster = &self.run.cluster;
        cluster.resources.ids().find(|&leaf| !lost.is_empty() && self.run.is_crowded_out(leaf))?;
        let (old, (_, new)) = (Fates::of(self), self.repaired_by(true)?);
        let (gains, name) = (new.gains_over(&old, cluster), |node: NodeId| cluster[node].name.clone());
        let mut loss = AvoidableLoss { rescued: Vec::new(), moves: Vec::new(), redirected: Vec::new() };
        for leaf in cluster.resources.ids().filter(|&leaf| cluster.is_single(leaf) && !cluster[leaf].fencing_device) {
            let Some(node) = new.0[leaf.index()].node.filter(|&node| old.0[leaf.index()].node != Some(node)) else { continue };
            let (resource, to) = (cluster[leaf].id.clone(), name(node));
            match cluster.healthy_node(leaf).filter(|&home| home != node && cluster[home].is_available()) {
                _ if gains.contains(&leaf) => loss.rescued.push((resource, to)),
                Some(home) => loss.moves.push(Relocation { resource, from: name(home), to }),
                None => loss.redirected.push((resource, to)),
            }
        }
        (gains.iter().any(|&leaf| lost.contains(&&cluster[leaf].id)) && old.gains_over(&new, cluster).is_empty()).then_some(loss)
    }

    fn repaired_by(&self, makes_room: bool) -> Option<(Self, Fates)> {
        self.first_repair(makes_room, |layout, repaired| layout.is_certain_to_last() || repaired.lasts(self, makes_room))
    }

    pub(super) fn first_repair(&self, makes_room: bool, accepts: impl Fn(&Layout<'_>, &Self) -> bool) -> Option<(Self, Fates)> {
        let (cluster, old) = (&self.run.cluster, Fates::of(self));
        if cluster.options.stop_all_resources {
            return None;
        }
        let whole = Fleet::of(&self.run, &BTreeSet::new());
        let attempt = |fleet: &Fleet<'_>| {
            let layout = best_layout(fleet, &old, makes_room)?;
            layout.carry_out(self, &old).filter(|(repaired, new)| new.is_better_than(&old, cluster) && accepts(&layout, repaired))
        };
        // A unit that doesn't fit as a whole keeps the parts that the scheduler has placed.
        let parted =
            whole.units.iter().filter(|unit| unit.planned.is_some() || unit.home.is_some()).flat_map(|unit| &unit.leaves);
        let given_up = BTreeSet::from_iter(
            parted.copied().filter(|&leaf| cluster[leaf].assigned.is_none() && cluster.healthy_node(leaf).is_none()),
        );
        let hopeful = makes_room.then(|| attempt(&whole.with_migrating_groups()?)).flatten();
        hopeful
            .or_else(|| attempt(&whole))
            .or_else(|| (!given_up.is_empty()).then(|| attempt(&Fleet::of(&self.run, &given_up))).flatten())
    }
}

/// Tries the gentler tactics first, and the others only while something stays down.
fn best_layout<'f>(fleet: &'f Fleet<'f>, old: &Fates, makes_room: bool) -> Option<Layout<'f>> {
    let (cluster, units) = (fleet.cluster, &fleet.units);
    let packs = cluster.options.placement_strategy == PlacementStrategy::Minimal;
    let has_preferences = units.iter().any(|unit| unit.least_score().value() > 0);
    let (mut best, mut least): (Option<Layout<'f>>, Cost) = (None, old.cost(cluster));
    for (moves_healthy, is_relaxed) in [(false, false), (false, true), (true, false), (true, true)] {
        if moves_healthy && !makes_room || is_relaxed && !has_preferences {
            continue;
        }
        let mut is_complete = false;
        for (packs, by_claim) in [(packs, false), (!packs, false), (true, true)] {
            let layout = search(fleet, Tactic { packs, by_claim, moves_healthy, is_relaxed });
            let fates = layout.fates(old);
            let cost = fates.cost(cluster);
            // A preference gives way only to keep something running.
            if cost < least && (!is_relaxed || cost.down < least.down) && fates.is_better_than(old, cluster) {
                is_complete = (0..units.len()).all(|unit| layout.node(unit).is_some());
                (best, least) = (Some(layout), cost);
            }
            if is_complete && !moves_healthy {
                break;
            }
        }
        if is_complete {
            break;
        }
    }
    best
}
