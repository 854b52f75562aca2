//! Assigning one resource, and every resource that has to be assigned before it.
//!
//! A chain of colocations can be as long as the list of resources. So a resource that waits for another one is kept in a list,
//! not on the program's stack.

use crate::model::{Kind, NodeId, ResourceId, SchedulerState};
use crate::place::bundle::BundleAssignment;
use crate::place::clone::CloneAssignment;
use crate::place::group::GroupAssignment;
use crate::place::primitive::PrimitiveAssignment;
use crate::place::state::PlacementState;

/// What happens if no node can be found for a resource (PLACE-81).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AssignmentMode {
    /// The resource stops.
    Final,
    /// Nothing yet: the caller may undo this assignment and try again.
    Tentative,
}

/// A request to assign a resource.
#[derive(Debug, Clone, Copy)]
pub(super) struct AssignmentRequest {
    pub resource: ResourceId,
    /// The resource gets this node if no other is better.
    pub preferred: Option<NodeId>,
    pub mode: AssignmentMode,
}

impl AssignmentRequest {
    /// Returns the same request for another resource.
    pub(super) fn of(self, resource: ResourceId) -> Self {
        Self { resource, ..self }
    }
}

/// What an assignment needs next.
#[derive(Debug)]
pub(super) enum AssignmentProgress {
    /// This resource has to be assigned first. The next call of `resume` gets its node.
    Wait(AssignmentRequest),
    /// The resource is assigned, to this node. Clones and bundles have no node themselves.
    Done(Option<NodeId>),
}

/// An assignment that has begun.
#[derive(Debug)]
enum Assignment {
    Primitive(PrimitiveAssignment),
    Group(GroupAssignment),
    Clone(CloneAssignment),
    Bundle(BundleAssignment),
}

impl Assignment {
    fn new(run: &SchedulerState<'_>, request: AssignmentRequest) -> Self {
        match run[request.resource].kind {
            Kind::Primitive => Self::Primitive(PrimitiveAssignment::new(request)),
            Kind::Group(_) => Self::Group(GroupAssignment::new(request)),
            Kind::Clone(_) => Self::Clone(CloneAssignment::new(request)),
            Kind::Bundle(_) => Self::Bundle(BundleAssignment::new(request)),
        }
    }

    fn resume(&mut self, run: &mut PlacementState<'_>, node: Option<NodeId>) -> AssignmentProgress {
        match self {
            Self::Primitive(assignment) => assignment.resume(run),
            Self::Group(assignment) => assignment.resume(run, node),
            Self::Clone(assignment) => assignment.resume(run, node),
            Self::Bundle(assignment) => assignment.resume(run, node),
        }
    }
}

/// Assigns a resource.
pub(super) fn assign(run: &mut PlacementState<'_>, request: AssignmentRequest) {
    let mut waiting = vec![Assignment::new(run, request)];
    let mut node = None;
    while let Some(last) = waiting.last_mut() {
        match last.resume(run, node.take()) {
            AssignmentProgress::Wait(request) => waiting.push(Assignment::new(run, request)),
            AssignmentProgress::Done(chosen) => {
                node = chosen;
                waiting.pop();
            }
        }
    }
}
