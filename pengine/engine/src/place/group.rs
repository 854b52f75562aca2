//! Assigning a group (PLACE-83).

use crate::model::{AssignStep, NodeId, ResourceId};
use crate::place::assignment::{AssignmentProgress, AssignmentRequest};
use crate::place::score_lines::note_scores;
use crate::place::state::PlacementState;

/// Assigns the members in their order. The group itself has no node; it reports that of its first member.
#[derive(Debug)]
pub(super) struct GroupAssignment {
    request: AssignmentRequest,
    /// The members that are left; nothing before the first call.
    members: Option<std::vec::IntoIter<ResourceId>>,
    /// The node of the first member that has one.
    chosen: Option<NodeId>,
}

impl GroupAssignment {
    pub(super) fn new(request: AssignmentRequest) -> Self {
        Self { request, members: None, chosen: None }
    }

    /// Continues with the next member. `node` is the node of the last one.
    pub(super) fn resume(&mut self, run: &mut PlacementState<'_>, node: Option<NodeId>) -> AssignmentProgress {
        let group = self.request.resource;
        if self.members.is_none() && (!run[group].unassigned || run[group].assigning) {
            return AssignmentProgress::Done(None);
        }
        self.chosen = self.chosen.or(node);
        match self.members.get_or_insert_with(|| begin(run, group)).next() {
            Some(member) => AssignmentProgress::Wait(self.request.of(member)),
            None => AssignmentProgress::Done(self.finish(run)),
        }
    }

    fn finish(&self, run: &mut PlacementState<'_>) -> Option<NodeId> {
        let group = self.request.resource;
        if let Some(&first) = run[group].children.first() {
            run[group].next_role = run[first].next_role;
        }
        run[group].assigning = false;
        run[group].unassigned = false;
        self.chosen.filter(|_| run[group].group().is_some_and(|group| group.collocated))
    }
}

fn begin(run: &mut PlacementState<'_>, group: ResourceId) -> std::vec::IntoIter<ResourceId> {
    run[group].assigning = true;
    if let Some(&first) = run[group].children.first() {
        run[group].role = run[first].role;
    }
    note_scores(run, AssignStep::Group, group);
    run[group].children.clone().into_iter()
}
