//! Assigning the instances of a clone or the containers of a bundle (INST section 6).

use crate::cib::Score;
use crate::model::{
    Cause, NodeId, NodeTable, ResourceId, SavedScores, SchedulerState, add_if_known, add_score, copy_table, is_usable,
    known_nodes, restore_scores, save_scores,
};
use crate::place::assignment::{AssignmentMode, AssignmentRequest};
use crate::place::node_assignment::{set_unassigned, unassign};
use crate::place::state::PlacementState;

/// How many instances a clone or bundle may have.
#[derive(Debug, Clone, Copy)]
pub(super) struct InstanceLimits {
    /// The clone or bundle. Its table counts the instances on each node.
    pub collective: ResourceId,
    /// On all nodes together.
    pub total: u32,
    /// On each node.
    pub per_node: u32,
}

/// Assigns instances in their order: first those that can stay on their node, then the others.
#[derive(Debug)]
pub(super) struct InstanceAssignments {
    limits: InstanceLimits,
    /// How many instances a node gets if they are spread evenly. More don't stay on one node.
    optimal: u32,
    assigned: u32,
    /// Instances that have not tried to stay yet.
    to_keep: std::vec::IntoIter<ResourceId>,
    /// Instances that have not been placed yet.
    to_place: std::vec::IntoIter<ResourceId>,
    awaited: Option<Attempt>,
}

/// The assignment that was requested last.
#[derive(Debug)]
enum Attempt {
    Stay(StayAttempt),
    Place,
}

/// An attempt to leave an instance on its node.
#[derive(Debug)]
struct StayAttempt {
    instance: ResourceId,
    node: NodeId,
    /// The scores of the instance and its members from before.
    scores: Vec<(ResourceId, SavedScores)>,
    /// The table of the clone or bundle with the true numbers of instances.
    counts: NodeTable,
    /// How many attempts are left.
    room: u32,
}

impl InstanceAssignments {
    pub(super) fn new(run: &mut PlacementState<'_>, instances: Vec<ResourceId>, limits: InstanceLimits) -> Self {
        reset_counts(run, limits.collective);
        let available = run.cluster.allowed[limits.collective].iter().filter(|(node, _)| run[*node].is_available()).count();
        let available = u32::try_from(available).unwrap_or(u32::MAX);
        let optimal = limits.total.checked_div(available).unwrap_or(1).max(1);
        let (to_keep, to_place) = (instances.clone().into_iter(), instances.into_iter());
        Self { limits, optimal, assigned: 0, to_keep, to_place, awaited: None }
    }

    /// Returns what has to be assigned next. `node` is the node of the last one.
    pub(super) fn resume(&mut self, run: &mut PlacementState<'_>, node: Option<NodeId>) -> Option<AssignmentRequest> {
        let next_attempt = match self.awaited.take() {
            Some(Attempt::Stay(stay)) => self.finish_stay(run, stay, node),
            Some(Attempt::Place) => {
                self.count_placed(run, node);
                None
            }
            None => None,
        };
        next_attempt.or_else(|| self.keep_next(run)).or_else(|| self.place_next(run))
    }

    fn keep_next(&mut self, run: &mut PlacementState<'_>) -> Option<AssignmentRequest> {
        while self.assigned < self.limits.total {
            let instance = self.to_keep.next()?;
            let stay = self.node_to_keep(run, instance).map(|node| self.begin_stay(run, instance, node));
            if let Some(request) = stay.and_then(|stay| self.try_to_stay(run, stay)) {
                return Some(request);
            }
        }
        None
    }

    /// Returns the node where an instance should stay if it can (INST-17).
    fn node_to_keep(&self, run: &SchedulerState<'_>, instance: ResourceId) -> Option<NodeId> {
        if !run[instance].unassigned || run[instance].failed {
            return None;
        }
        let node = run.cluster.current_node(instance)?;
        let is_full = run.cluster.allowed[self.limits.collective].get(node).is_some_and(|entry| entry.count >= self.optimal);
        let may_have = run[node].is_available() && !run[node].score.is_negative();
        let is_usable = || run.cluster.allowed[instance].get(node).is_some_and(|entry| is_usable(run, node, entry));
        (may_have && !is_full && is_usable()).then_some(node)
    }

    /// Begins to assign an instance to its current node, before the others. If it prefers another node, a place there is
    /// reserved for another instance before the next attempt (INST-18).
    fn begin_stay(&self, run: &mut PlacementState<'_>, instance: ResourceId, node: NodeId) -> StayAttempt {
        let InstanceLimits { collective, total, .. } = self.limits;
        let scores = run.cluster.tree_of(instance).into_iter().map(|at| (at, save_scores(run, at))).collect();
        let scratch = copy_table(run, &run.cluster.allowed[collective]);
        let counts = std::mem::replace(run.cluster.allowed.table_mut(collective), scratch);
        StayAttempt { instance, node, scores, counts, room: total - self.assigned }
    }

    fn try_to_stay(&mut self, run: &mut PlacementState<'_>, stay: StayAttempt) -> Option<AssignmentRequest> {
        let request = self.request(run, stay.instance, Some(stay.node), AssignmentMode::Tentative);
        if request.is_none() {
            return self.finish_stay(run, stay, None);
        }
        self.awaited = Some(Attempt::Stay(stay));
        request
    }

    /// Ends an attempt. Returns another one, unless the instance stays, can run nowhere, or has no attempt left.
    fn finish_stay(
        &mut self,
        run: &mut PlacementState<'_>,
        mut stay: StayAttempt,
        chosen: Option<NodeId>,
    ) -> Option<AssignmentRequest> {
        if let Some(chosen) = chosen {
            count(run, self.limits.collective, chosen);
        }
        if chosen == Some(stay.node) {
            *run.cluster.allowed.table_mut(self.limits.collective) = stay.counts;
            self.count_placed(run, chosen);
            return None;
        }
        for (at, scores) in &stay.scores {
            restore_scores(run, *at, scores);
        }
        if chosen.is_none() {
            set_unassigned(run, stay.instance, true);
        } else {
            unassign(run, stay.instance);
            stay.room -= 1;
            if stay.room > 0 {
                return self.try_to_stay(run, stay);
            }
        }
        *run.cluster.allowed.table_mut(self.limits.collective) = stay.counts;
        None
    }

    fn place_next(&mut self, run: &mut PlacementState<'_>) -> Option<AssignmentRequest> {
        while let Some(instance) = self.to_place.next() {
            if !run[instance].unassigned {
                continue;
            }
            if self.assigned >= self.limits.total {
                // One instance too many stays unassigned, and is stopped later (INST-19).
                add_score(run, instance, None, Score::MINUS_INFINITY, Cause::Instances);
            } else if let Some(request) = self.request(run, instance, None, AssignmentMode::Final) {
                self.awaited = Some(Attempt::Place);
                return Some(request);
            }
        }
        None
    }

    fn count_placed(&mut self, run: &mut PlacementState<'_>, node: Option<NodeId>) {
        if let Some(node) = node {
            count(run, self.limits.collective, node);
            self.assigned += 1;
        }
    }

    /// Requests that an instance be assigned, unless that has begun already.
    fn request(
        &self,
        run: &mut PlacementState<'_>,
        instance: ResourceId,
        preferred: Option<NodeId>,
        mode: AssignmentMode,
    ) -> Option<AssignmentRequest> {
        if run[instance].assigning {
            return None;
        }
        ban_unfit_nodes(run, instance, self.limits);
        Some(AssignmentRequest { resource: instance, preferred, mode })
    }
}

/// Sets the number of instances on each node to zero.
pub(super) fn reset_counts(run: &mut PlacementState<'_>, collective: ResourceId) {
    for (_, entry) in run.cluster.allowed.table_mut(collective).iter_mut() {
        entry.count = 0;
    }
}

/// Counts one more instance on a node, if the node is in the table.
pub(super) fn count(run: &mut PlacementState<'_>, collective: ResourceId, node: NodeId) {
    if let Some(entry) = run.cluster.allowed.table_mut(collective).get_mut(node) {
        entry.count += 1;
    }
}

/// Bans an instance from nodes that are full or that its clone or bundle can't use (INST-20).
fn ban_unfit_nodes(run: &mut PlacementState<'_>, instance: ResourceId, limits: InstanceLimits) {
    let (removed, counts) = (run[instance].removed, &run.cluster.allowed[limits.collective]);
    let fits = |node| counts.get(node).is_some_and(|entry| entry.count < limits.per_node && is_usable(run, node, entry));
    let mut unfit = known_nodes(run, instance);
    unfit.retain(|&node| removed || !fits(node));
    let members = run[instance].children.clone();
    for node in unfit {
        add_if_known(run, instance, node, Score::MINUS_INFINITY, Cause::Instances);
        for &member in &members {
            add_if_known(run, member, node, Score::MINUS_INFINITY, Cause::Instances);
        }
    }
}
