//! Stops less important instances for one that fits nowhere (NODE-92).

use std::cmp::Reverse;

use super::ledger::Ledger;
use super::placer::waiting;
use super::search::{Filling, Search};
use crate::model::NodeId;

/// The cluster option that says whether a resource may be stopped for a more important one.
pub const PREEMPTION: &str = "preemption";

/// Serves the waiting instances by priority. A victim then waits, too, and may find free room or a less important victim.
pub(super) fn preempt(ledger: &mut Ledger<'_>) {
    let mut open = waiting(ledger, true);
    open.reverse();
    while let Some(instance) = open.pop() {
        let (mark, filling) = (ledger.mark(), Filling::of(ledger.fleet));
        // An earlier preemption may have left room.
        Search::new(ledger, filling).place(instance, false);
        if ledger.mark() != mark {
            continue;
        }
        let is_down = ledger.node(instance).is_none();
        ledger.evict(instance);
        let choice = best_choice(ledger, instance);
        let Some((node, victims)) = choice.or_else(|| is_down.then(|| choice_without_dependents(ledger, instance))?) else {
            ledger.undo(mark);
            continue;
        };
        for &victim in &victims {
            ledger.has_displaced |= ledger.is_active(victim);
            ledger.evict(victim);
        }
        ledger.put(instance, Some(node));
        // Each victim is less important than its winner, so this ends.
        open.retain(|other| !victims.contains(other));
        open.extend(victims);
        open.sort_by_key(|&other| ledger.unit(other).priority);
    }
}

/// A resource doesn't stay down because those that must run with it fit nowhere.
fn choice_without_dependents(ledger: &mut Ledger<'_>, instance: usize) -> Option<(NodeId, Vec<usize>)> {
    let unit = ledger.unit(instance);
    if !unit.may_run_alone {
        return None;
    }
    ledger.put_without(instance, None, (1..unit.parts.len()).collect());
    // In free room, it may get some of its dependents later.
    best_choice(ledger, instance).filter(|(_, victims)| !victims.is_empty())
}

/// The node whose most important victim is the least important, then the one whose victims find room elsewhere, and then the one with the
/// fewest victims.
fn best_choice(ledger: &Ledger<'_>, instance: usize) -> Option<(NodeId, Vec<usize>)> {
    let nodes = ledger.fleet.nodes.iter().copied().filter(|&node| ledger.admits(instance, node));
    nodes.filter_map(|node| Some((node, victims_on(ledger, instance, node)?))).min_by_key(|(node, victims)| {
        // An instance that this decision has placed costs nothing.
        let settled = || victims.iter().copied().filter(|&victim| ledger.home(victim).is_some());
        let breaks_minimum = settled().any(|victim| is_needed_for_minimum(ledger, victim));
        let highest = settled().map(|victim| ledger.unit(victim).priority).max();
        let primaries = settled().filter(|&victim| ledger.home(victim).is_some_and(|home| home.is_primary)).count();
        let wish =
            (!ledger.unit(instance).is_active_on(*node), ledger.crowd(instance, *node), Reverse(ledger.score(instance, *node)));
        let stranded = settled().filter(|&victim| !fits_elsewhere(ledger, victim)).count();
        (breaks_minimum, highest, stranded, settled().count(), primaries, victims.len(), wish)
    })
}

fn fits_elsewhere(ledger: &Ledger<'_>, victim: usize) -> bool {
    ledger.fleet.nodes.iter().any(|&node| ledger.fits(victim, node, &[]))
}

fn is_needed_for_minimum(ledger: &Ledger<'_>, victim: usize) -> bool {
    let active = ledger.of_unit(ledger.get(victim).unit).filter(|&instance| ledger.is_active(instance)).count();
    ledger.is_active(victim) && active <= ledger.unit(victim).min_available
}

/// The fewest instances that have to go so that another one fits on a node. None if that is not possible.
fn victims_on(ledger: &Ledger<'_>, instance: usize, node: NodeId) -> Option<Vec<usize>> {
    let (unit, needs) = (ledger.unit(instance), &ledger.get(instance).needs);
    let may_stop = |victim: usize| {
        let yields = unit.partners.iter().any(|partner| partner.yields && partner.unit == ledger.get(victim).unit);
        (yields || ledger.unit(victim).priority < unit.priority)
            && !unit.followed.contains(&(ledger.get(victim).unit, node))
            && ledger.home(victim).is_none_or(|home| unit.may_displace && !home.is_fixed)
    };
    let mut rivals = Vec::from_iter(ledger.rivals(ledger.get(instance).unit, node));
    rivals.sort_unstable();
    rivals.dedup();
    let mut leaving = Vec::from_iter(ledger.guests(node).filter(|&guest| may_stop(guest)));
    if !rivals.iter().all(|&rival| may_stop(rival)) || !ledger.has_room(needs, node, &leaving) {
        return None;
    }
    // Each is spared if the others leave enough room. The most important get that chance first, then those that others follow, then
    // those that would stay down, and then the smallest.
    let mut candidates = Vec::from_iter(leaving.iter().copied().filter(|guest| !rivals.contains(guest)));
    candidates.sort_by_key(|&guest| {
        let (home, priority) = (ledger.home(guest), ledger.unit(guest).priority);
        (
            home.is_none(),
            !is_needed_for_minimum(ledger, guest),
            Reverse(priority),
            !ledger.unit(guest).is_followed,
            fits_elsewhere(ledger, guest),
            !home.is_some_and(|home| home.is_primary),
            ledger.size(guest),
        )
    });
    for candidate in candidates {
        leaving.retain(|&guest| guest != candidate);
        if !ledger.has_room(needs, node, &leaving) {
            leaving.push(candidate);
        }
    }
    rivals.retain(|rival| !leaving.contains(rival));
    Some([leaving, rivals].concat())
}
