//! Chooses a node for each instance: its present one, then free room, then room that a search makes, and only then preemption (NODE-70).

use std::cmp::Reverse;

use super::fleet::{Fleet, UnitKind};
use super::keeping::{kept, return_home};
use super::ledger::Ledger;
use super::preemption::preempt;
use super::search::{Filling, Search, best_node};
use crate::cib::Score;
use crate::model::NodeId;

/// The cluster option that lets the placer move healthy resources for one that would otherwise stay down.
pub const MAKE_ROOM: &str = "make-room";

/// A move or a preemption frees room for others. The next decision would use that room, so this one does, in at most so many rounds.
const MOST_ROUNDS: usize = 8;

/// The lower one is better.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Cost {
    /// For each instance without a node, the highest first: its priority, and whether its unit has none at all.
    down: Vec<(i32, bool)>,
    restarts: usize,
    migrations: usize,
}

pub(super) fn place<'f>(fleet: &'f Fleet<'f>, makes_room: bool) -> Ledger<'f> {
    let mut ledger = best_packing(kept(fleet), makes_room);
    for _ in 0..MOST_ROUNDS {
        let mark = ledger.mark();
        follow_preferences(&mut ledger);
        fill(&mut ledger, Filling::of(fleet), true, false);
        if ledger.mark() == mark && fleet.preempts {
            preempt(&mut ledger);
        }
        if ledger.mark() == mark {
            break;
        }
    }
    for instance in waiting(&ledger, true) {
        place_in_part(&mut ledger, instance);
    }
    return_home(&mut ledger);
    ledger
}

/// Fills the nodes as the placement strategy says. If something stays down, it tries other ways, too.
fn best_packing(kept: Ledger<'_>, makes_room: bool) -> Ledger<'_> {
    let usual = Filling::of(kept.fleet);
    let other = if usual == Filling::First { Filling::Emptiest } else { Filling::Fullest };
    let tactics = [(usual, true), (usual, false), (other, false), (Filling::Fullest, true)];
    let tried = if waiting(&kept, true).len() > 1 || makes_room { &tactics[..] } else { &tactics[..1] };
    let mut best: Option<(Cost, Ledger<'_>)> = None;
    for moves_healthy in [false, true].into_iter().filter(|&moves_healthy| makes_room || !moves_healthy) {
        for &(filling, by_claim) in tried {
            let mut ledger = kept.clone();
            fill(&mut ledger, filling, by_claim, moves_healthy);
            let cost = cost(&ledger);
            if cost.down.is_empty() && !ledger.has_displaced {
                return ledger;
            }
            if best.as_ref().is_none_or(|(least, _)| cost < *least) {
                best = Some((cost, ledger));
            }
        }
    }
    best.map_or(kept, |(_, ledger)| ledger)
}

fn cost(ledger: &Ledger<'_>) -> Cost {
    let mut cost = Cost { down: Vec::new(), restarts: 0, migrations: 0 };
    for instance in ledger.all().filter(|&instance| is_waiting(ledger, instance)) {
        let unit = ledger.get(instance).unit;
        let is_down = ledger.of_unit(unit).all(|sibling| is_waiting(ledger, sibling));
        cost.down.push((ledger.unit(instance).priority, is_down));
    }
    cost.down.sort_unstable_by_key(|&claim| Reverse(claim));
    for (at, unit) in ledger.fleet.units.iter().enumerate() {
        let left = unit.homes.iter().filter(|home| home.is_healthy && ledger.instance_on(at, home.node).is_none()).count();
        *(if unit.migrates { &mut cost.migrations } else { &mut cost.restarts }) += left;
    }
    cost
}

fn is_waiting(ledger: &Ledger<'_>, instance: usize) -> bool {
    let lacks_something = ledger.node(instance).is_none() || !ledger.get(instance).left_out.is_empty();
    lacks_something && !ledger.home(instance).is_some_and(|home| home.is_fixed)
}

/// The instances that lack a node or a part. By claim, they go by priority, then by how many replicas their unit has. The rest of the
/// order puts those first that are hard to place.
pub(super) fn waiting(ledger: &Ledger<'_>, by_claim: bool) -> Vec<usize> {
    waiting_of(ledger, 0..ledger.fleet.units.len(), by_claim)
}

/// Gives the waiting instances of some units free room, in the way that [`place`] tries first. Returns whether all have found some.
#[cfg(feature = "check")]
pub(super) fn fill_free_room(
    ledger: &mut Ledger<'_>,
    units: impl Iterator<Item = usize>,
    is_open: impl Fn(NodeId) -> bool,
) -> bool {
    for instance in waiting_of(ledger, units, true) {
        let Some(node) = best_node(ledger, instance, Filling::of(ledger.fleet), &is_open) else { return false };
        ledger.put(instance, Some(node));
    }
    true
}

fn waiting_of(ledger: &Ledger<'_>, units: impl Iterator<Item = usize>, by_claim: bool) -> Vec<usize> {
    let mut found = Vec::new();
    for (at, unit) in units.map(|at| (at, &ledger.fleet.units[at])) {
        let (waiting, placed): (Vec<usize>, Vec<usize>) = ledger.of_unit(at).partition(|&instance| is_waiting(ledger, instance));
        for (index, instance) in waiting.into_iter().enumerate() {
            let choices = ledger.fleet.nodes.iter().filter(|&&node| ledger.fits(instance, node, &[])).take(2).count();
            let claim = by_claim.then_some((Reverse(unit.priority), placed.len() + index));
            found.push((claim, choices > 1, Reverse(ledger.fleet.size(&unit.needs(&[]))), instance));
        }
    }
    found.sort_unstable();
    found.into_iter().map(|(.., instance)| instance).collect()
}

fn fill(ledger: &mut Ledger<'_>, filling: Filling, by_claim: bool, moves_healthy: bool) {
    let all = waiting(ledger, by_claim);
    let mut search = Search::new(ledger, filling);
    for instance in all {
        search.place(instance, moves_healthy);
    }
}

/// The first members of a group run even if the others fit nowhere, and so does a resource without its dependents.
fn place_in_part(ledger: &mut Ledger<'_>, instance: usize) {
    let unit = ledger.unit(instance);
    if unit.parts.len() == 1 || ledger.node(instance).is_some() {
        return;
    }
    let is_within_limit =
        |node| unit.is_active_on(node) || unit.spread.is_none_or(|spread| ledger.crowd(instance, node) < spread.most);
    let nodes = ledger.fleet.nodes.iter().copied().filter(|&node| is_within_limit(node));
    let choices = nodes.filter_map(|node| Some((node, ledger.misfits(instance, node, |_| true)?)));
    let rank = |(node, left_out): &(NodeId, Vec<usize>)| {
        (!unit.is_active_on(*node), left_out.len(), Reverse(unit.score(*node, left_out)))
    };
    if let Some((node, left_out)) = choices.min_by_key(rank) {
        ledger.put_without(instance, Some(node), left_out);
    }
}

/// Whether an instance has a higher score on a node than on its own. Only an infinite one moves a primary, or spoils the spreading.
fn prefers(ledger: &Ledger<'_>, instance: usize, from: NodeId, to: NodeId) -> bool {
    let (own, other) = (ledger.score(instance, from), ledger.score(instance, to));
    let is_harmless = || {
        !ledger.unit(instance).home(from).is_some_and(|home| home.is_primary)
            && ledger.crowd(instance, to) <= ledger.crowd(instance, from)
    };
    other > own && (other == Some(Score::INFINITY) || is_harmless())
}

/// Moves the instances whose nodes are outscored, as far as there is room.
fn follow_preferences(ledger: &mut Ledger<'_>) {
    let mut outscored = Vec::new();
    for instance in ledger.all().filter(|&instance| ledger.unit(instance).kind != UnitKind::Reserved) {
        let Some(from) = ledger.node(instance).filter(|_| !ledger.home(instance).is_some_and(|home| home.is_fixed)) else {
            continue;
        };
        if ledger.higher_nodes(instance, from).any(|to| prefers(ledger, instance, from, to) && ledger.admits(instance, to)) {
            outscored.push((instance, from));
        }
    }
    outscored.sort_by_key(|&(instance, _)| Reverse(ledger.unit(instance).priority));
    outscored.retain(|&(instance, from)| !move_alone(ledger, instance, from));
    // The others may be waiting for each other's nodes. A replica that keeps its room until it is replaced can't take part in a swap.
    outscored.retain(|&(instance, from)| ledger.unit(instance).min_available == 0 && ledger.node(instance) == Some(from));
    while outscored.len() > 1 {
        let mark = ledger.mark();
        for &(instance, _) in &outscored {
            ledger.put(instance, None);
        }
        let Some(stuck) = outscored.iter().position(|&(instance, from)| !move_to_better(ledger, instance, from)) else { return };
        ledger.undo(mark);
        outscored.remove(stuck);
    }
}

/// An infinite score is an order, so healthy instances move to other nodes for it. None of them stops for it.
fn move_alone(ledger: &mut Ledger<'_>, instance: usize, from: NodeId) -> bool {
    let (unit, stays_a_while) =
        (ledger.get(instance).unit, ledger.unit(instance).min_available > 0 && ledger.is_active(instance));
    // An earlier search may have pushed it.
    if ledger.node(instance) != Some(from) {
        return true;
    }
    if move_to_better(ledger, instance, from) {
        if stays_a_while {
            ledger.retire(unit, from);
        }
        return true;
    }
    let is_demanded = |node| ledger.score(instance, node) == Some(Score::INFINITY) && prefers(ledger, instance, from, node);
    let closed = Vec::from_iter(ledger.fleet.nodes.iter().copied().filter(|&node| !is_demanded(node)));
    let filling = Filling::of(ledger.fleet);
    !stays_a_while && closed.len() < ledger.fleet.nodes.len() && Search::new(ledger, filling).force(instance, &closed)
}

fn move_to_better(ledger: &mut Ledger<'_>, instance: usize, from: NodeId) -> bool {
    let better = best_node(ledger, instance, Filling::of(ledger.fleet), |to| prefers(ledger, instance, from, to));
    if better.is_some() {
        ledger.put(instance, better);
    }
    better.is_some()
}
