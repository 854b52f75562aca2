//! Chooses among replicas with equal promotion scores, so that the primaries don't pile up on one node (NODE-94).

use super::assignments::Claim;
use super::fleet::UnitKind;
use super::ledger::Ledger;
use crate::model::{NodeId, Places};

/// How many primaries each node has, or is about to get by an earlier choice.
pub(super) fn counts(ledger: &Ledger<'_>) -> Vec<usize> {
    let mut counts = ledger.fleet.other_primaries.clone();
    for node in (0..ledger.fleet.units.len()).flat_map(|unit| nodes_of(ledger, unit)) {
        counts[node.index()] += 1;
    }
    counts
}

/// The nodes on which a unit counts for that.
pub(super) fn nodes_of(ledger: &Ledger<'_>, at: usize) -> Vec<NodeId> {
    match &ledger.fleet.units[at] {
        unit if unit.primaries == 0 => Vec::new(),
        unit if unit.kind == UnitKind::Reserved => ledger.nodes_of(at).collect(),
        _ => known(ledger, at).concat(),
    }
}

/// The nodes of the primaries that a unit keeps, and those that were chosen for the missing ones.
fn known(ledger: &Ledger<'_>, unit: usize) -> [Vec<NodeId>; 2] {
    let (wanted, homes) =
        (ledger.fleet.units[unit].primaries, || ledger.of_unit(unit).filter_map(|instance| ledger.home(instance)));
    let present = Vec::from_iter(homes().filter(|home| home.is_primary).map(|home| home.node).take(wanted));
    let chosen = homes().filter(|home| !home.is_primary && home.claim == Claim::Primary).map(|home| home.node);
    let chosen = chosen.take(wanted - present.len()).collect();
    [present, chosen]
}

/// Chooses the nodes that win a tie, for the clones that lack a primary. A healthy replica goes before one that has yet to start or
/// to restart.
pub(super) fn choose(ledger: &mut Ledger<'_>) {
    let (fleet, mut counts) = (ledger.fleet, counts(ledger));
    for (at, unit) in fleet.units.iter().enumerate().filter(|(_, unit)| unit.primaries > 0 && unit.kind != UnitKind::Reserved) {
        let [present, mut chosen] = known(ledger, at);
        while present.len() + chosen.len() < unit.primaries {
            let candidates = ledger.nodes_of(at).filter(|node| !present.contains(node) && !chosen.contains(node));
            let rank = |&node: &NodeId| {
                let home = unit.home(node).filter(|home| home.is_healthy && !home.is_starting);
                (home.is_none(), home.is_some_and(|home| home.is_outdated), counts[node.index()], &fleet.cluster[node].name)
            };
            let Some(node) = candidates.min_by_key(rank) else { break };
            counts[node.index()] += 1;
            chosen.push(node);
        }
        if !chosen.is_empty() {
            ledger.next_primaries.insert(at, chosen);
        }
    }
}

/// These choices by the ids of the clones.
pub(super) fn by_name(ledger: &Ledger<'_>) -> Places {
    let (cluster, mut found) = (ledger.fleet.cluster, Places::new());
    for (&at, nodes) in &ledger.next_primaries {
        let UnitKind::Clone(clone) = ledger.fleet.units[at].kind else { continue };
        found.insert(cluster[clone].id.clone(), nodes.iter().map(|&node| cluster[node].name.clone()).collect());
    }
    found
}
