//! Explains one resource: its placement, its scores on each node, and its actions.

use super::context::{ExplainContext, with_causes};
use super::{ActionExplanation, ChangeNote, ContributionNote, FORMAT, NodeCondition, PlacementLink, Unknown};
use crate::analysis::careful::{Policy, decide};
use crate::cib::{Cib, Score};
use crate::model::{Kind, NodeId, ResourceId, Role, SchedulerState, Settings, Task};
use crate::read::history::{CountedFailures, update_fail_count};
use crate::schedule::{Planner, Schedule};

/// Why a resource runs where it does, and what happens to it.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Explanation {
    /// [`FORMAT`].
    pub format: u32,
    /// The resource.
    pub resource: String,
    /// Its kind.
    pub kind: ResourceKind,
    /// The nodes that it is active on.
    pub active_on: Vec<String>,
    /// The node that it is assigned to; `None` if there is none, or if there are several.
    pub assigned_to: Option<String>,
    /// Its current role.
    pub role: Role,
    /// Its role after the transition.
    pub next_role: Role,
    /// Whether the cluster manages it.
    pub managed: bool,
    /// Whether it failed on its node.
    pub failed: bool,
    /// Whether it failed in a way that an administrator has to clean up.
    pub blocked: bool,
    /// How often it may fail on a node before it has to leave; `None` if there is no limit.
    pub migration_threshold: Option<Score>,
    /// Its primitives, if it is a group, clone or bundle.
    pub parts: Vec<Part>,
    /// Why it is assigned to its node, from resource to resource.
    pub causes: Vec<PlacementLink>,
    /// The nodes that it has scores for, best first.
    pub nodes: Vec<NodeVerdict>,
    /// Its actions: the planned ones, and the required ones that are impossible.
    pub actions: Vec<ActionExplanation>,
    /// The smallest single change that would move it to another node.
    pub change: Option<ChangeNote>,
}

/// The kind of a resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
#[allow(missing_docs)]
pub enum ResourceKind {
    Primitive,
    Group,
    Clone,
    Bundle,
}

/// The current and the planned state of a primitive.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Part {
    /// The primitive.
    pub resource: String,
    /// The nodes that it is active on.
    pub active_on: Vec<String>,
    /// The node that it is assigned to.
    pub assigned_to: Option<String>,
    /// Its current role.
    pub role: Role,
    /// Its role after the transition.
    pub next_role: Role,
}

/// What is for and against a node.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct NodeVerdict {
    /// The node.
    pub node: String,
    /// The score, as `crm_simulate` shows it.
    pub score: Score,
    /// The parts of the score. Added in this order, by the rules of score arithmetic, they give the score.
    pub contributions: Vec<ContributionNote>,
    /// Whether the node can run resources at all.
    pub condition: NodeCondition,
    /// What bans the resource from the node, including bans that came after the scores were reported.
    pub bans: Vec<ContributionNote>,
    /// How often the resource failed there.
    pub fail_count: Score,
    /// Whether the resource is assigned to this node.
    pub chosen: bool,
}

/// Only the details of a [`diagnose`](super::diagnose), without its short answer and its remedies.
///
/// # Errors
///
/// If there is no such resource or node.
pub fn explain(cib: &Cib, settings: &Settings, resource: &str, node: Option<&str>) -> Result<Explanation, Unknown> {
    let settings = with_causes(settings);
    let mut schedule = decide(cib, &settings, Policy::of(cib));
    let explanation = explain_schedule(&mut schedule, resource, node)?;
    let context = ExplainContext::of(&schedule);
    let change = context.smallest_change(context.resource(resource)?, node, &[], &Planner::default())?;
    Ok(Explanation { change, ..explanation })
}

/// Explains a resource in a schedule that has recorded its causes. The smallest change is left out.
pub(super) fn explain_schedule(schedule: &mut Schedule<'_>, resource: &str, node: Option<&str>) -> Result<Explanation, Unknown> {
    let (id, node) = {
        let context = ExplainContext::of(schedule);
        (context.resource(resource)?, node.map(|node| context.node(node)).transpose()?)
    };
    let nodes = schedule.run.cluster.node_order.clone();
    let counts: Vec<(NodeId, Score)> = nodes.into_iter().map(|at| (at, failures(&mut schedule.run, id, at))).collect();
    let context = ExplainContext::of(schedule);
    let mut explanation = context.explanation(id);
    let nodes = context.ranked(id).into_iter().filter(|at| node.is_none_or(|node| node == *at));
    explanation.nodes = nodes.map(|at| context.verdict(id, at, &counts)).collect();
    Ok(explanation)
}

fn failures(run: &mut SchedulerState<'_>, resource: ResourceId, node: NodeId) -> Score {
    Score::new(update_fail_count(run, resource, node, CountedFailures::WithLaunched).count.into())
}

impl ExplainContext<'_, '_> {
    fn explanation(&self, id: ResourceId) -> Explanation {
        let cluster = &self.run.cluster;
        let resource = &cluster[id];
        let leaves = cluster.leaves(id).into_iter().filter(|&leaf| leaf != id);
        Explanation {
            format: FORMAT,
            resource: resource.id.clone(),
            kind: match resource.kind {
                Kind::Primitive => ResourceKind::Primitive,
                Kind::Group(_) => ResourceKind::Group,
                Kind::Clone(_) => ResourceKind::Clone,
                Kind::Bundle(_) => ResourceKind::Bundle,
            },
            active_on: self.active_on(id),
            assigned_to: self.assigned(id).map(|node| self.node_name(node)),
            role: cluster.role_of(id),
            next_role: cluster.next_role_of(id),
            managed: resource.managed,
            failed: cluster.tree_of(id).iter().any(|&part| cluster[part].failed),
            blocked: resource.blocked,
            migration_threshold: Some(resource.migration_threshold).filter(|&most| most > Score::ZERO && !most.is_infinite()),
            parts: leaves.map(|leaf| self.part(leaf)).collect(),
            causes: if self.scores(id).is_empty() && !resource.is_primitive() { Vec::new() } else { self.placement_chain(id) },
            nodes: Vec::new(),
            actions: self.explain_actions(id),
            change: None,
        }
    }

    pub(super) fn part(&self, id: ResourceId) -> Part {
        Part {
            resource: self.resource_name(id),
            active_on: self.active_on(id),
            assigned_to: self.assigned(id).map(|node| self.node_name(node)),
            role: self.run[id].role,
            next_role: if self.cannot_promote(id) && self.run[id].role == Role::Unpromoted {
                Role::Unpromoted
            } else {
                self.run[id].next_role
            },
        }
    }

    /// Whether a primitive is chosen as a new primary, and its promotion can't run.
    pub(crate) fn cannot_promote(&self, leaf: ResourceId) -> bool {
        let (resource, promotions) = (&self.run[leaf], self.run.plan.with_task(leaf, Task::Promote));
        resource.next_role == Role::Promoted
            && resource.role != Role::Promoted
            && !promotions.is_empty()
            && promotions.iter().all(|&promotion| !self.run[promotion].runnable)
    }

    fn active_on(&self, id: ResourceId) -> Vec<String> {
        self.run.cluster.active_nodes(id).into_iter().map(|node| self.node_name(node)).collect()
    }

    fn verdict(&self, resource: ResourceId, node: NodeId, counts: &[(NodeId, Score)]) -> NodeVerdict {
        NodeVerdict {
            node: self.node_name(node),
            score: self.score(resource, node).unwrap_or_default(),
            contributions: self.contributions(resource, node).iter().map(|&part| self.note(part)).collect(),
            condition: self.condition(node),
            bans: self.bans(resource, node).into_iter().map(|ban| self.note(ban)).collect(),
            fail_count: counts.iter().find(|(at, _)| *at == node).map(|&(_, count)| count).unwrap_or_default(),
            chosen: self.run.cluster.leaves(resource).into_iter().any(|leaf| self.is_placed_on(leaf, node, resource)),
        }
    }

    /// The connection of a bundle's replica gets a node even if its container has none. That is no choice for the bundle.
    fn is_placed_on(&self, leaf: ResourceId, node: NodeId, explained: ResourceId) -> bool {
        let lacks_container = self.run[leaf].launcher.is_some_and(|launcher| self.run[launcher].assigned.is_none());
        self.run[leaf].assigned == Some(node) && (leaf == explained || !lacks_container)
    }
}
