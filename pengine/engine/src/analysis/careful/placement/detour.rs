//! Sends one of the resources that swap their nodes to a third node first (NODE-71). The next decision moves it on.

use super::fates::Fates;
use super::layout::Layout;
use super::units::Fleet;
use crate::model::{NodeId, PinReason};
use crate::schedule::Schedule;

/// How many plans one decision may spend on detours.
const MOST_PLANS: usize = 8;

impl Schedule<'_> {
    /// The decision with fewer swaps, if there is one.
    pub(in super::super) fn with_detours(&self) -> Option<Self> {
        let (mut best, mut plans) = (None, MOST_PLANS);
        while let Some(better) = best.as_ref().unwrap_or(self).with_detour(&mut plans) {
            best = Some(better);
        }
        best
    }

    fn with_detour(&self, plans: &mut usize) -> Option<Self> {
        let swapping = Some(self.swapping()).filter(|swapping| !swapping.is_empty())?;
        let (cluster, fleet, old) = (&self.run.cluster, Fleet::of(&self.run, &self.unplaced()), Fates::of(self));
        let planned = Layout::planned(&fleet);
        let mut detours = Vec::new();
        for (at, unit) in fleet
            .units
            .iter()
            .enumerate()
            .filter(|(_, unit)| unit.migrates && unit.leaves.iter().any(|leaf| swapping.contains(leaf)))
        {
            let is_third = |node: NodeId| unit.planned != Some(node) && unit.home != Some(node);
            detours.extend(
                cluster.node_order.iter().filter(|&&node| is_third(node) && planned.fits(at, node, &[])).map(|&node| (at, node)),
            );
        }
        // A node that nothing leaves has its room already. A unit without a preference can stay there.
        let is_being_left = |node: NodeId| cluster[node].running.iter().any(|&leaf| cluster[leaf].assigned != Some(node));
        detours.sort_by_cached_key(|&(at, node)| (is_being_left(node), fleet.units[at].wants_to_move(), &fleet.units[at].needs));
        for (at, node) in detours {
            *plans = plans.checked_sub(1)?;
            let mut layout = planned.clone();
            layout.put(at, Some(node));
            layout.reasons.extend(fleet.units[at].planned.map(|goal| (at, PinReason::Detour(cluster[goal].name.clone()))));
            if let Some((schedule, new)) = layout.carry_out(self, &old)
                && new.cost(cluster) <= old.cost(cluster)
                && schedule.swapping().len() < swapping.len()
            {
                return Some(schedule);
            }
        }
        None
    }
}
