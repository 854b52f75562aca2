//! Assigning a clone (INST section 4).

use crate::model::{AssignStep, ColocationId, NodeId, this_with, with_this};
use crate::place::assignment::{AssignmentProgress, AssignmentRequest};
use crate::place::colocation::effect::has_influence;
use crate::place::colocation::merge::Merge;
use crate::place::instance_order::sort_for_assignment;
use crate::place::instances::{InstanceAssignments, InstanceLimits};
use crate::place::promotion::{choose_roles, prefer_promoted_nodes};
use crate::place::score_lines::note_scores;
use crate::place::state::PlacementState;

/// Assigns the instances of a clone; the clone itself never has a node.
#[derive(Debug)]
pub(super) struct CloneAssignment {
    request: AssignmentRequest,
    stage: CloneStage,
}

#[derive(Debug)]
enum CloneStage {
    NotStarted,
    /// The resources that the clone is colocated with are assigned first.
    Primaries(std::vec::IntoIter<ColocationId>),
    Instances(InstanceAssignments),
}

impl CloneAssignment {
    pub(super) fn new(request: AssignmentRequest) -> Self {
        Self { request, stage: CloneStage::NotStarted }
    }

    /// Continues with the node of the resource that the clone waited for.
    pub(super) fn resume(&mut self, run: &mut PlacementState<'_>, node: Option<NodeId>) -> AssignmentProgress {
        let clone = self.request.resource;
        loop {
            match &mut self.stage {
                CloneStage::NotStarted if !run[clone].unassigned || run[clone].assigning => {
                    return AssignmentProgress::Done(None);
                }
                CloneStage::NotStarted => {
                    run[clone].assigning = true;
                    if run[clone].promotable {
                        prefer_promoted_nodes(run, clone);
                    }
                    self.stage = CloneStage::Primaries(this_with(run, clone).into_iter());
                }
                CloneStage::Primaries(left) => match left.next() {
                    Some(id) => return AssignmentProgress::Wait(self.request.of(run[id].primary)),
                    None => self.stage = CloneStage::Instances(self.begin_instances(run)),
                },
                CloneStage::Instances(instances) => {
                    if let Some(request) = instances.resume(run, node) {
                        return AssignmentProgress::Wait(request);
                    }
                    self.finish(run);
                    return AssignmentProgress::Done(None);
                }
            }
        }
    }

    fn begin_instances(&self, run: &mut PlacementState<'_>) -> InstanceAssignments {
        let clone = self.request.resource;
        let merge = Merge { target: clone, nonnegative: true, may_roll_back: true };
        for id in with_this(run, clone) {
            if has_influence(run, &run[id], run[id].primary) {
                merge.apply_dependent(run, id);
            }
        }
        note_scores(run, AssignStep::Clone, clone);
        let mut instances = run[clone].children.clone();
        sort_for_assignment(run, &mut instances);
        run.cluster.reorder_instances(clone, instances.clone());
        let (total, per_node) = run[clone].clone_config().map_or((0, 0), |config| (config.max, config.node_max));
        InstanceAssignments::new(run, instances, InstanceLimits { collective: clone, total, per_node })
    }

    fn finish(&self, run: &mut PlacementState<'_>) {
        let clone = self.request.resource;
        if run[clone].promotable {
            choose_roles(run, clone);
        }
        run[clone].unassigned = false;
        run[clone].assigning = false;
    }
}
