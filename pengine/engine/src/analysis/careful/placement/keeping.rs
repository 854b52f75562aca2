//! Leaves instances where they are active or assigned, unless the node is unavailable or forbidden, or they have outgrown it (NODE-70).

use std::cmp::Reverse;

use super::assignments::Claim;
use super::fleet::{Fleet, Home};
use super::ledger::Ledger;

/// A ledger with all instances that stay.
pub(super) fn kept<'f>(fleet: &'f Fleet<'f>) -> Ledger<'f> {
    let mut ledger = Ledger::empty(fleet);
    let mut claims = Vec::new();
    for unit in 0..fleet.units.len() {
        claims.extend(ledger.of_unit(unit).zip(best_homes(fleet, unit)));
    }
    // If they no longer fit together, the one that has grown must go, and otherwise the one that is least important and easiest to move.
    claims.sort_by_cached_key(|&(instance, home)| {
        let (at, unit) = (ledger.get(instance).unit, ledger.unit(instance));
        let yields = |other: usize| fleet.units[other].partners.iter().any(|partner| partner.unit == at && partner.yields);
        let is_easy_to_move = (!home.is_starting && !unit.is_ordered_first && !home.is_primary, unit.migrates);
        let rank = (Reverse(unit.priority), unit.partners.iter().filter(|partner| yields(partner.unit)).count());
        (!home.is_fixed, home.has_grown, !home.is_active, rank, !home.is_healthy, is_easy_to_move, Reverse(ledger.size(instance)))
    });
    for &(instance, home) in &claims {
        keep(&mut ledger, instance, home);
    }
    for &(instance, home) in &claims {
        add_parts(&mut ledger, instance, home);
    }
    return_home(&mut ledger);
    for (at, unit) in fleet.units.iter().enumerate().filter(|(_, unit)| unit.min_available > 0) {
        for home in unit.homes.iter().filter(|home| home.is_healthy && home.claim != Claim::Leaving) {
            if unit.parts[0].scores.on(home.node).is_some() && ledger.instance_on(at, home.node).is_none() {
                ledger.retire(at, home.node);
            }
        }
    }
    ledger
}

/// The homes that a unit would keep if there is room, the best first. A clone that has too many keeps those that spread it best.
fn best_homes<'f>(fleet: &'f Fleet<'f>, at: usize) -> Vec<&'f Home> {
    let unit = &fleet.units[at];
    let score = |home: &Home| unit.parts[0].scores.on(home.node);
    let mut left = Vec::from_iter(unit.homes.iter().filter(|home| home.is_fixed || home.claim.stays() && score(home).is_some()));
    let mut chosen: Vec<&Home> = Vec::new();
    while chosen.len() < unit.count {
        let crowd = |home: &Home| {
            let is_near =
                |other: &&&Home| unit.spread.is_some_and(|spread| fleet.share_domain(spread.partition, home.node, other.node));
            chosen.iter().filter(is_near).count()
        };
        let rank = |home: &Home| {
            (!home.is_fixed, !home.is_primary, !home.is_healthy, !home.is_active, crowd(home), Reverse(score(home)))
        };
        let Some(best) = (0..left.len()).min_by_key(|&index| rank(left[index])) else { break };
        let home = left.remove(best);
        if home.is_active || unit.spread.is_none_or(|spread| crowd(home) < spread.most) {
            chosen.push(home);
        }
    }
    chosen
}

/// Keeps the parts that an instance has on its node, as far as they fit. Further parts must not take the room of a neighbour.
fn keep(ledger: &mut Ledger<'_>, instance: usize, home: &Home) {
    let parts = &ledger.unit(instance).parts;
    let is_wanted = |part: usize| home.has_part[part] || parts[part].needs.iter().all(|&need| need == 0);
    let left_out = if home.is_fixed {
        Some((0..parts.len()).filter(|&part| !home.has_part[part] && home.is_active).collect())
    } else {
        ledger.misfits(instance, home.node, is_wanted)
    };
    if let Some(left_out) = left_out {
        ledger.put_without(instance, Some(home.node), left_out);
    }
}

fn add_parts(ledger: &mut Ledger<'_>, instance: usize, home: &Home) {
    let (mark, missing) = (ledger.mark(), ledger.get(instance).left_out.clone());
    if missing.is_empty() {
        return;
    }
    ledger.evict(instance);
    match ledger.misfits(instance, home.node, |_| true).filter(|left_out| left_out.iter().all(|part| missing.contains(part))) {
        Some(left_out) => ledger.put_without(instance, Some(home.node), left_out),
        None => ledger.undo(mark),
    }
}

/// Lets instances stay that were to make way, if the reason has gone before they have stopped.
pub(super) fn return_home(ledger: &mut Ledger<'_>) {
    for (at, unit) in ledger.fleet.units.iter().enumerate() {
        for home in unit.homes.iter().filter(|home| home.is_healthy) {
            let may_return = |&instance: &usize| {
                let score = ledger.score(instance, home.node);
                !ledger.is_active(instance)
                    && ledger.fits(instance, home.node, &[])
                    && ledger.node(instance).is_none_or(|node| ledger.score(instance, node) <= score)
            };
            if let Some(instance) = ledger.of_unit(at).filter(may_return).min_by_key(|&instance| ledger.node(instance).is_some())
            {
                ledger.put(instance, Some(home.node));
            }
        }
    }
}
