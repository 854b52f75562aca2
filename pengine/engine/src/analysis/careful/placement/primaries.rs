//! Chooses among replicas with equal promotion scores, so that the primaries don't pile up on one node (NODE-94).

use super::assignments::Claim;
use super::fleet::UnitKind;
use super::ledger::Ledger;
use crate::model::{NodeId, Places, Role};

/// How many primaries each node has, or is about to get by an earlier choice.
pub(super) fn counts(ledger: &Ledger<'_>) -> Vec<usize> {
    let cluster = ledger.fleet.cluster;
    let mut counts = vec![0; cluster.nodes.len()];
    for (at, unit) in ledger.fleet.units.iter().enumerate() {
        let is_reserved_primary = unit.kind == UnitKind::Reserved && cluster[unit.parts[0].leaf].next_role == Role::Promoted;
        let nodes = if is_reserved_primary { ledger.nodes_of(at).collect() } else { known(ledger, at).concat() };
        for node in nodes {
            counts[node.index()] += 1;
        }
    }
    counts
}

fn wanted(ledger: &Ledger<'_>, unit: usize) -> usize {
    let UnitKind::Clone(clone) = ledger.fleet.units[unit].kind else { return 0 };
    ledger.fleet.cluster[clone].clone_config().map_or(0, |config| config.promoted_max as usize)
}

/// The nodes of the primaries that a unit keeps, and those that were chosen for the missing ones.
fn known(ledger: &Ledger<'_>, unit: usize) -> [Vec<NodeId>; 2] {
    let homes = || ledger.of_unit(unit).filter_map(|instance| ledger.home(instance));
    let present = Vec::from_iter(homes().filter(|home| home.is_primary).map(|home| home.node).take(wanted(ledger, unit)));
    let chosen = homes().filter(|home| !home.is_primary && home.claim == Claim::Primary).map(|home| home.node);
    let chosen = chosen.take(wanted(ledger, unit) - present.len()).collect();
    [present, chosen]
}

/// The nodes that win a tie, by the ids of the clones that lack a primary. A healthy replica goes before one that has yet to start or
/// to restart.
pub(super) fn choose(ledger: &Ledger<'_>) -> Places {
    let (cluster, mut counts, mut found) = (ledger.fleet.cluster, counts(ledger), Places::new());
    for (at, unit) in ledger.fleet.units.iter().enumerate() {
        let UnitKind::Clone(clone) = unit.kind else { continue };
        let [present, mut chosen] = known(ledger, at);
        while present.len() + chosen.len() < wanted(ledger, at) {
            let candidates = ledger.nodes_of(at).filter(|node| !present.contains(node) && !chosen.contains(node));
            let rank = |&node: &NodeId| {
                let home = unit.home(node).filter(|home| home.is_healthy && !home.is_starting);
                (home.is_none(), home.is_some_and(|home| home.is_outdated), counts[node.index()], &cluster[node].name)
            };
            let Some(node) = candidates.min_by_key(rank) else { break };
            counts[node.index()] += 1;
            chosen.push(node);
        }
        if !chosen.is_empty() {
            found.insert(cluster[clone].id.clone(), chosen.into_iter().map(|node| cluster[node].name.clone()).collect());
        }
    }
    found
}
