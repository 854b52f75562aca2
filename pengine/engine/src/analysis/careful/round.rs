//! A decision in the form that a simulation carries out.

use std::collections::BTreeSet;

use super::AssignmentChange;
use crate::analysis::simulate::PlannedTransition;
use crate::model::{Cluster, NodeId, ResourceId, Task};
use crate::schedule::Schedule;
use crate::transition::ExecutableAction;

/// The next transition, without the state that it was planned from.
#[derive(Debug, Clone)]
pub(crate) struct Round {
    pub transition: PlannedTransition,
    /// The numbers of actions that the controller leaves out.
    pub left_out: BTreeSet<u32>,
    /// The attributes that nodes get when they are unfenced, as node, name and value (HIST-91).
    pub unfencing: Vec<(NodeId, &'static str, String)>,
    pub swapping: BTreeSet<ResourceId>,
    pub assignments: Vec<AssignmentChange>,
    pub has_waiting_instances: bool,
    /// See [`Decision::may_loop`](super::Decision::may_loop).
    pub may_loop: bool,
}

/// A round with that state.
pub(crate) type ClusterRound = (Cluster, Round);

impl Round {
    /// `is_own`: the controller is ours, not that of Pacemaker. It has no assignments yet.
    pub fn of(planned: &Schedule<'_>, is_own: bool) -> Self {
        let mut transition = PlannedTransition::of(&planned.run, &planned.selection);
        let left_out = match planned.filtered_plan(is_own) {
            Some((plan, orderings)) => {
                transition.add_orderings(&planned.selection, &orderings);
                transition.actions().iter().map(ExecutableAction::number).filter(|number| !plan.contains(number)).collect()
            }
            None => BTreeSet::new(),
        };
        let mut unfencing = Vec::new();
        for action in transition.actions().iter().filter(|action| action.task == Task::Fence && action.fence_target().is_none()) {
            let meta = &planned.run[action.action].meta;
            let digests = ["#digests-all", "#digests-secure"].into_iter();
            let digests = digests.filter_map(|name| Some((name, meta.get(name.trim_start_matches('#'))?.to_owned())));
            let values = digests.chain([("#node-unfenced", "1".to_owned())]);
            unfencing.extend(values.filter_map(|(name, value)| Some((action.node?, name, value))));
        }
        let (swapping, has_waiting_instances) = (planned.selection.swapping.clone(), is_own && planned.has_waiting_instances());
        Self {
            transition,
            left_out,
            unfencing,
            swapping,
            assignments: Vec::new(),
            has_waiting_instances,
            may_loop: is_own && planned.may_loop(),
        }
    }

    /// Whether the rounds of one decision free room for an instance that waits. A controller then decides again, even without any action.
    pub fn free_room<'r>(mut rounds: impl Iterator<Item = &'r Self> + Clone) -> bool {
        rounds.clone().any(|round| round.has_waiting_instances)
            && rounds.any(|round| round.assignments.iter().any(AssignmentChange::frees_room))
    }
}
