//! Assigning a primitive (PLACE section 10).

use crate::cib::{NoQuorumPolicy, Score};
use crate::model::{
    AssignStep, Cause, ColocationId, NodeId, ResourceId, Role, SchedulerState, add_score, has_usable, restore_scores,
    save_scores, this_with, with_this,
};
use crate::place::assignment::{AssignmentMode, AssignmentProgress, AssignmentRequest};
use crate::place::colocation::apply::apply;
use crate::place::colocation::effect::has_influence;
use crate::place::colocation::merge::Merge;
use crate::place::node_assignment::{commit, leave_without_node, pin};
use crate::place::node_choice::choose;
use crate::place::score_lines::note_scores;
use crate::place::state::PlacementState;

/// Assigns a primitive to a node, if there is one for it.
#[derive(Debug)]
pub(super) struct PrimitiveAssignment {
    request: AssignmentRequest,
    stage: PrimitiveStage,
}

#[derive(Debug)]
enum PrimitiveStage {
    /// The parent is assigned first.
    Parent,
    /// Then the primitive itself begins.
    Start,
    /// The colocations change its scores.
    Colocations {
        left: std::vec::IntoIter<ColocationPull>,
        /// The colocation whose primary is being assigned.
        awaited: Option<ColocationId>,
    },
}

/// A colocation that changes the scores of a primitive.
#[derive(Debug, Clone, Copy)]
enum ColocationPull {
    /// The primitive is the dependent.
    ToPrimary(ColocationId),
    /// The primitive is the primary.
    ToDependent(ColocationId),
}

impl PrimitiveAssignment {
    pub(super) fn new(request: AssignmentRequest) -> Self {
        Self { request, stage: PrimitiveStage::Parent }
    }

    /// Continues until another resource has to be assigned first, or until this one is assigned.
    pub(super) fn resume(&mut self, run: &mut PlacementState<'_>) -> AssignmentProgress {
        let resource = self.request.resource;
        loop {
            match &mut self.stage {
                PrimitiveStage::Parent => {
                    self.stage = PrimitiveStage::Start;
                    if let Some(parent) = run[resource].parent.filter(|&parent| !run[parent].assigning) {
                        return AssignmentProgress::Wait(self.request.of(parent));
                    }
                }
                PrimitiveStage::Start if !run[resource].unassigned => return AssignmentProgress::Done(run[resource].assigned),
                PrimitiveStage::Start if run[resource].assigning => return AssignmentProgress::Done(None),
                PrimitiveStage::Start => {
                    run[resource].assigning = true;
                    self.stage = PrimitiveStage::Colocations { left: pulls(run, resource).into_iter(), awaited: None };
                }
                PrimitiveStage::Colocations { left, awaited } => {
                    if let Some(primary) = apply_colocations(run, resource, left, awaited) {
                        return AssignmentProgress::Wait(AssignmentRequest {
                            resource: primary,
                            preferred: None,
                            mode: AssignmentMode::Final,
                        });
                    }
                    return AssignmentProgress::Done(self.finish(run));
                }
            }
        }
    }

    fn finish(&self, run: &mut PlacementState<'_>) -> Option<NodeId> {
        let AssignmentRequest { resource, preferred, mode } = self.request;
        settle_next_role(run, resource);
        note_scores(run, AssignStep::Primitive, resource);
        let options = &run.cluster.options;
        let stop_all = options.stop_all_resources;
        if options.fencing_enabled && !run.cluster.has_fencing_device() {
            run[resource].managed = false;
        }
        if !run[resource].managed {
            run[resource].next_role = run[resource].role;
            let current = run.cluster.current_node(resource);
            pin(run, resource, current, mode);
        } else if stop_all {
            leave_without_node(run, resource, mode);
        } else if let Some(node) = node_to_outstay(run, resource) {
            pin(run, resource, Some(node), mode);
        } else {
            let chosen = choose(run, resource, preferred);
            commit(run, resource, chosen, mode);
        }
        run[resource].assigning = false;
        if run[resource].is_connection {
            update_connected_node(run, resource);
        }
        run[resource].assigned
    }
}

/// The node in standby on which a careful decision keeps a replica until enough others serve (NODE-93).
fn node_to_outstay(run: &SchedulerState<'_>, resource: ResourceId) -> Option<NodeId> {
    let nodes = run[resource].active_on.iter().copied();
    nodes
        .filter(|&node| run[node].standby)
        .find(|&node| run.precautions.keeps_leaving_replica(&run[resource].xml_id, &run[node].name))
}

/// Returns the colocations in the order in which they apply: mandatory ones first. Of each kind, those with primaries come first
/// (PLACE-65.5).
fn pulls(run: &SchedulerState<'_>, resource: ResourceId) -> Vec<ColocationPull> {
    let primaries = this_with(run, resource);
    let dependents = with_this(run, resource);
    let mut pulls = Vec::with_capacity(primaries.len() + dependents.len());
    for mandatory in [true, false] {
        let is_due = |id: &&ColocationId| run[**id].score.is_mandatory() == mandatory;
        pulls.extend(primaries.iter().filter(is_due).copied().map(ColocationPull::ToPrimary));
        pulls.extend(dependents.iter().filter(is_due).copied().map(ColocationPull::ToDependent));
    }
    pulls
}

/// Applies colocations until one has a primary that isn't assigned yet. Returns that primary.
fn apply_colocations(
    run: &mut PlacementState<'_>,
    resource: ResourceId,
    left: &mut std::vec::IntoIter<ColocationPull>,
    awaited: &mut Option<ColocationId>,
) -> Option<ResourceId> {
    if let Some(id) = awaited.take() {
        follow_primary(run, resource, id);
    }
    let merge = Merge { target: resource, nonnegative: false, may_roll_back: true };
    for pull in left {
        match pull {
            ColocationPull::ToPrimary(id) if run[run[id].primary].unassigned => {
                *awaited = Some(id);
                return Some(run[id].primary);
            }
            ColocationPull::ToPrimary(id) => follow_primary(run, resource, id),
            ColocationPull::ToDependent(id) if has_influence(run, &run[id], run[id].primary) => merge.apply_dependent(run, id),
            ColocationPull::ToDependent(_) => {}
        }
    }
    None
}

/// Applies a colocation whose primary has been assigned, or can't be.
fn follow_primary(run: &mut PlacementState<'_>, resource: ResourceId, id: ColocationId) {
    let primary = run[id].primary;
    let score = run[id].score;
    let optional_negative = score.is_negative() && !score.is_minus_infinite();
    if !optional_negative && run[id].dependent_role != Some(Role::Promoted) {
        apply(run, resource, primary, id);
        return;
    }
    let before = save_scores(run, resource);
    apply(run, resource, primary, id);
    if !has_usable(run, &run.cluster.allowed[resource]) {
        restore_scores(run, resource, &before);
    }
}

/// Bans a resource that has to stop from all nodes. Without quorum, a frozen resource keeps its role at most (PLACE-65.6).
fn settle_next_role(run: &mut PlacementState<'_>, resource: ResourceId) {
    if run[resource].next_role == Role::Stopped {
        add_score(run, resource, None, Score::MINUS_INFINITY, Cause::TargetRole);
    } else if run[resource].next_role > run[resource].role && is_frozen(run) {
        run[resource].next_role = run[resource].role;
    }
}

/// Returns whether the cluster is frozen because it has no quorum.
pub(super) fn is_frozen(run: &SchedulerState<'_>) -> bool {
    !run.cluster.has_quorum && run.cluster.options.no_quorum_policy == NoQuorumPolicy::Freeze
}

/// A remote node can take resources only if its connection was given a node (PLACE-57).
fn update_connected_node(run: &mut PlacementState<'_>, connection: ResourceId) {
    let Some(node) = run.cluster.node_of_connection(connection) else { return };
    if run[connection].assigned.is_some() && run[connection].next_role != Role::Stopped {
        run[node].online = true;
        if !run[node].seen {
            run[node].unclean = false;
        }
    } else {
        run[node].shutting_down = true;
    }
}
