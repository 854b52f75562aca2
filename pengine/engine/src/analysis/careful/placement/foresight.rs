//! Plays a repair through where the model can't promise that it lasts.

use super::layout::Layout;
use crate::analysis::simulate::{ExecutionOptions, PlannedTransition, execute};
use crate::cib::{Score, parse_integer};
use crate::model::{Cluster, NodeId};
use crate::schedule::{Schedule, Snapshot};

impl Layout<'_> {
    /// Whether the model knows all that the next decision will weigh, and no unit has a reason to move again.
    pub fn is_certain_to_last(&self) -> bool {
        let (cluster, units) = (self.fleet.cluster, &self.fleet.units);
        let mut colocations = cluster.colocations.iter().map(|(_, colocation)| colocation);
        let is_content = |at: usize| {
            let unit = &units[at];
            // The scheduler may start a part of a unit that is down.
            let Some(node) = self.node(at) else { return unit.leaves.len() == 1 };
            let sticks = unit.leaves.iter().fold(Score::ZERO, |sum, &leaf| sum + cluster[leaf].stickiness);
            let score = unit.score(node).map(|score| if unit.home == Some(node) { score } else { score + sticks });
            !unit.is_ordered_first && unit.scores.iter().all(|&other| other <= score)
        };
        self.fleet.is_whole
            && colocations.all(|at| (at.keeps_apart() || at.keeps_together()) && !cluster[at.primary].is_clone())
            && (0..units.len()).all(is_content)
    }
}

impl Schedule<'_> {
    /// Whether this repair of a usual decision can be carried out, and the next decision leaves everything where it is then.
    pub(super) fn lasts(&self, usual: &Self, makes_room: bool) -> bool {
        let cluster = &self.run.cluster;
        if cluster
            .resources
            .iter()
            .all(|(_, resource)| !resource.is_primitive() || resource.active_on == resource.assigned.as_slice())
        {
            return true;
        }
        let (mut cib, settings) = (self.run.cib.clone(), self.run.settings);
        let times = cib.root().descendants().filter_map(|entry| parse_integer(entry.attr("last-rc-change")?));
        let real_now = times.fold(settings.now, i64::max).saturating_add(1);
        let options = ExecutionOptions { real_now, forgets: true, ..ExecutionOptions::default() };
        // A repair that can't be played through is not proven, so the usual decision stands.
        if self.stuck_actions().len() > usual.stuck_actions().len()
            || execute(&mut cib, cluster, PlannedTransition::of(&self.run, &self.selection), options).is_err()
        {
            return false;
        }
        let next = Snapshot::read_with(&cib, settings, usual.run.precautions.clone()).schedule();
        let repaired = next.may_gain(makes_room).then(|| next.first_repair(makes_room, |_, _| true)).flatten();
        places(&repaired.as_ref().map_or(&next, |(repaired, _)| repaired).run.cluster) == places(cluster)
    }
}

/// The primitives with their nodes. Instances may take each other's numbers, and fence devices serve from anywhere.
fn places(cluster: &Cluster) -> Vec<(&str, NodeId)> {
    let leaves = cluster.resources.iter().filter(|(_, resource)| resource.is_primitive() && !resource.fencing_device);
    let mut places = Vec::from_iter(leaves.filter_map(|(_, resource)| Some((resource.xml_id.as_str(), resource.assigned?))));
    places.sort_unstable();
    places
}
