//! The state of a scheduler run, which all phases share.

use std::ops::{Index, IndexMut};
use std::sync::Arc;

use crate::base::limits::UsedLimits;
use crate::cib::{Cib, ElementRef, Score};
use crate::model::{
    Action, ActionId, CapacityTrace, Cluster, CollectiveCounts, ColocatedUtilization, Colocation, ColocationId, Diagnostic,
    HistoryNotes, KnownHistories, LoadTrace, Location, LocationId, Node, NodeId, OpElement, OwnScores, Plan, Precautions,
    Problem, Resource, ResourceId, ScoreTrace, Settings,
};

/// The state of a scheduler run.
#[derive(Debug)]
pub struct SchedulerState<'c> {
    /// The CIB that decisions are made for.
    pub cib: &'c Cib,
    /// The settings of the run.
    pub settings: &'c Settings,
    /// What a careful decision adds to the configuration.
    pub precautions: Precautions,
    /// Configuration and state of the cluster.
    pub cluster: Cluster,
    /// The plan. Reading the operation history already adds actions to it.
    pub plan: Plan,
    /// How much of the limits is used up.
    pub used_limits: UsedLimits,
    /// What sets of colocated primitives need together.
    pub colocated_utilization: ColocatedUtilization,
    /// Counts over the actions of collectives, for orderings.
    pub collective_counts: CollectiveCounts,
    /// The lines for `--show-scores` and `--show-utilization`, in order.
    pub scores: Vec<ScoreLine>,
    /// The contributions to all scores, if the settings ask for them.
    pub score_trace: Option<ScoreTrace>,
    /// How the load of nodes takes part in the assignment, if later plans need to know.
    pub load_trace: Option<LoadTrace>,
    /// The same for the capacities of nodes, if the placement strategy counts them.
    pub capacity_trace: Option<CapacityTrace>,
    /// The scores before the assignment, if resources compete for nodes.
    pub own_scores: Option<Arc<OwnScores>>,
    /// Results of reading the operation histories.
    pub history: HistoryNotes<'c>,
    /// What an earlier run has found out about the histories.
    pub known_histories: Option<&'c KnownHistories>,
    /// Problems in the configuration, in the order they were found.
    pub diagnostics: Vec<Diagnostic>,
}

impl SchedulerState<'_> {
    /// Records a problem with the element that has this id.
    pub fn diagnose(&mut self, element: &str, what: Problem) {
        self.diagnostics.push(Diagnostic { severity: what.severity(), element: element.to_owned(), what });
    }
}

impl<'c> SchedulerState<'c> {
    /// Creates the state at the start of a run.
    #[must_use]
    pub fn new(cib: &'c Cib, settings: &'c Settings, cluster: Cluster) -> Self {
        let (plan, history) = (Plan::default(), HistoryNotes::default());
        Self {
            cib,
            settings,
            precautions: Precautions::default(),
            cluster,
            plan,
            used_limits: UsedLimits::default(),
            colocated_utilization: ColocatedUtilization::default(),
            collective_counts: CollectiveCounts::default(),
            scores: Vec::new(),
            score_trace: settings.keep_causes.then(ScoreTrace::default),
            load_trace: None,
            capacity_trace: None,
            own_scores: None,
            history,
            known_histories: None,
            diagnostics: Vec::new(),
        }
    }
}

/// The kind of assignment that printed a score line (PLACE-97).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
#[allow(missing_docs)]
pub enum AssignStep {
    Primitive,
    Group,
    Clone,
    Bundle,
}

/// A line of the score and utilization output.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum ScoreLine {
    /// A resource's score on a node.
    Assignment { step: AssignStep, resource: ResourceId, node: NodeId, score: Score },
    /// An instance's promotion score.
    Promotion { resource: ResourceId, node: Option<NodeId>, score: Score },
    /// A node's capacity before anything is assigned, with names and values in table order.
    OriginalCapacity { node: NodeId, values: Vec<(String, String)> },
    /// A node's capacity after everything is assigned.
    RemainingCapacity { node: NodeId, values: Vec<(String, String)> },
    /// What a resource uses on a node.
    Utilization { resource: ResourceId, node: NodeId, values: Vec<(String, String)> },
    /// A message between the scores.
    Note(String),
}

/// Returns an `op` element.
#[must_use]
pub fn op_element<'r>(run: &'r SchedulerState<'_>, element: OpElement) -> ElementRef<'r> {
    match element {
        OpElement::Cib(id) => run.cib.element(id),
        OpElement::Definition(id) => run.cluster.definitions.get(id),
    }
}

macro_rules! index {
    ($id:ty, $target:ty, $field:ident) => {
        impl Index<$id> for SchedulerState<'_> {
            type Output = $target;
            fn index(&self, id: $id) -> &$target {
                &self.$field[id]
            }
        }
    };
    ($id:ty, $target:ty, $field:ident, mut) => {
        index!($id, $target, $field);
        impl IndexMut<$id> for SchedulerState<'_> {
            fn index_mut(&mut self, id: $id) -> &mut $target {
                &mut self.$field[id]
            }
        }
    };
}

index!(NodeId, Node, cluster, mut);
index!(ResourceId, Resource, cluster, mut);
index!(ActionId, Action, plan);
index!(LocationId, Location, cluster);
index!(ColocationId, Colocation, cluster);

impl IndexMut<ActionId> for SchedulerState<'_> {
    fn index_mut(&mut self, id: ActionId) -> &mut Action {
        let action = &mut self.plan.graph[id];
        if let Some(resource) = action.resource {
            self.collective_counts.mark_outdated(&self.cluster, resource);
        }
        action
    }
}
