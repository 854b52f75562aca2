//! Sends one of the resources that swap their nodes to a third node first (NODE-71). The next decision moves it on.

use super::ledger::Ledger;
use crate::model::{NodeId, PinReason};
use crate::schedule::Schedule;

/// How many plans one decision may spend on detours.
const MOST_PLANS: usize = 8;

impl Schedule<'_> {
    /// A decision with fewer swaps than `placed`, which was planned with this ledger. Only a plan shows which migrations wait for each other.
    pub(super) fn with_detours(&self, placed: &Self, ledger: &mut Ledger<'_>) -> Option<Self> {
        let (mut best, mut plans) = (None, MOST_PLANS);
        while let Some(better) = self.with_detour(best.as_ref().unwrap_or(placed), ledger, &mut plans) {
            best = Some(better);
        }
        best
    }

    fn with_detour(&self, placed: &Self, ledger: &mut Ledger<'_>, plans: &mut usize) -> Option<Self> {
        let swapping = Vec::from_iter(placed.swapping().into_iter().map(|leaf| &placed.run[leaf].id));
        for (instance, goal, node) in detours(ledger, &swapping) {
            *plans = plans.checked_sub(1)?;
            let (mark, unit) = (ledger.mark(), ledger.get(instance).unit);
            ledger.put(instance, Some(node));
            ledger.reasons.insert(unit, PinReason::Detour(ledger.fleet.cluster[goal].name.clone()));
            if let Some(schedule) = self.carry_out(ledger).filter(|schedule| schedule.swapping().len() < swapping.len()) {
                return Some(schedule);
            }
            ledger.undo(mark);
            ledger.reasons.remove(&unit);
        }
        None
    }
}

/// Each instance of these primitives, with its goal and a third node that has room for it. The best come first.
fn detours(ledger: &Ledger<'_>, swapping: &[&String]) -> Vec<(usize, NodeId, NodeId)> {
    let (fleet, mut found) = (ledger.fleet, Vec::new());
    for instance in ledger.all().filter(|&instance| ledger.unit(instance).migrates) {
        let unit = ledger.unit(instance);
        let swaps = unit.parts.iter().any(|part| swapping.contains(&&fleet.cluster[part.leaf].id));
        let Some(goal) = ledger.node(instance).filter(|_| swaps) else { continue };
        let thirds = fleet.nodes.iter().filter(|&&node| !unit.is_active_on(node) && ledger.fits(instance, node, &[]));
        found.extend(thirds.map(|&node| (instance, goal, node)));
    }
    // A node that nothing leaves has its room already. An instance without a preference can stay there.
    let is_being_left =
        |node| (0..fleet.units.len()).any(|at| fleet.units[at].is_active_on(node) && ledger.instance_on(at, node).is_none());
    found.sort_by_cached_key(|&(instance, goal, node)| {
        (is_being_left(node), ledger.score(instance, goal) > ledger.score(instance, node), ledger.size(instance))
    });
    found
}
