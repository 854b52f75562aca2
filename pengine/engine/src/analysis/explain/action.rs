//! Why an action is planned, not needed or impossible: the chain of causes, from action to action and resource to resource.

use petgraph::Direction::Incoming;
use petgraph::visit::EdgeRef;

use super::context::{ExplainContext, with_causes};
use super::{FORMAT, NodeCondition, PlacementLink, Unknown};
use crate::analysis::careful::{Policy, decide};
use crate::analysis::reason::{REQUESTED_RESTART, ReasonNote, describe};
use crate::analysis::record::OUTDATED;
use crate::cib::Cib;
use crate::model::{
    Action, ActionId, ActionKey, ActionRef, NodeId, OrderingKinds, PrintedKey, Reason, ResourceId, Role, Settings, Task,
};
use crate::transition::{key_text, shown_key};

/// What happens to an action, and why.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ActionExplanation {
    /// Its key.
    pub action: String,
    /// Its node, if it has one.
    pub node: Option<String>,
    /// What happens to it.
    pub verdict: Verdict,
    /// The chain of causes: each link explains the one before.
    pub causes: Vec<ActionLink>,
    /// Why the resource of the last link is placed as it is, if the action follows from its placement.
    pub placement: Vec<PlacementLink>,
    /// The actions that have to finish before it.
    pub waits_for: Vec<String>,
    /// The actions that wait for it.
    pub before: Vec<String>,
}

/// What happens to an action.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
pub enum Verdict {
    /// The transition has it.
    Planned,
    /// It isn't needed.
    NotNeeded,
    /// It is impossible.
    Impossible,
    /// It is needed, but the transition leaves it out, for example because the resource isn't managed.
    Held,
}

/// A link of the chain of causes.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ActionLink {
    /// The action that this link is about.
    pub action: String,
    /// Its node, if it has one.
    pub node: Option<String>,
    /// What happens to it.
    pub verdict: Verdict,
    /// Why that happens.
    pub reason: ActionReason,
}

/// Why an action is required or impossible.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "kind", rename_all = "snake_case"))]
pub enum ActionReason {
    /// The reason that the plan gives.
    Plan {
        /// Its kind and its text.
        reason: ReasonNote,
    },
    /// The resource has to run on the node, and doesn't run there yet.
    NotThere,
    /// The resource moves to another node.
    Leaves {
        /// The other node.
        to: String,
    },
    /// The resource has to stop.
    Stops,
    /// The resource failed on the node.
    Failed,
    /// The resource gets another role.
    Role {
        /// The new role.
        next: Role,
    },
    /// The resource is restarted.
    Restart,
    /// The resource is active on several nodes.
    MultiplyActive,
    /// The agent of the resource changed.
    AgentChanged,
    /// A start of the resource was running, and its result is unknown.
    StartUnderWay,
    /// A resource that runs inside this one failed.
    ContentFailed {
        /// The failed resource.
        resource: String,
    },
    /// It is the action of a group, clone or bundle, and follows from an action of one of its parts.
    StandsFor {
        /// The action of the part.
        action: String,
    },
    /// No node can run the resource.
    NoNode,
    /// The node can't carry out actions.
    Condition {
        /// Why it can't.
        condition: NodeCondition,
    },
    /// The resource is not managed.
    Unmanaged,
    /// An action that has to come first is impossible.
    Behind {
        /// The action that has to come first.
        action: String,
    },
    /// Too few of the actions that have to come first are possible.
    TooFew {
        /// How many have to be possible.
        needed: u32,
    },
    /// Nothing has to change.
    AlreadySo,
    /// The plan gives no reason.
    Unspoken,
}

/// The explanation of the actions with one key.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ActionReport {
    /// [`FORMAT`].
    pub format: u32,
    /// The key.
    pub action: String,
    /// The actions with that key, one for each node.
    pub found: Vec<ActionExplanation>,
    /// The state of the resource that the key names, if the plan has no action with that key.
    pub absent: Option<super::Part>,
}

/// A reason, and the action that caused it.
type ActionStep = (ActionReason, Option<ActionId>);

/// Explains the actions with a key, on all nodes or on one.
///
/// # Errors
///
/// If neither the action nor its resource exists, or if the node doesn't exist.
pub fn explain_action(cib: &Cib, settings: &Settings, key: &str, node: Option<&str>) -> Result<ActionReport, Unknown> {
    let settings = with_causes(settings);
    let schedule = decide(cib, &settings, Policy::of(cib));
    let context = ExplainContext::of(&schedule);
    let node = node.map(|node| context.node(node)).transpose()?;
    let matches = |&id: &ActionId| context.has_key(id, key) && node.is_none_or(|node| context.run[id].node == Some(node));
    let found = context.run.plan.graph.node_indices().filter(matches);
    let found: Vec<ActionExplanation> = found.map(|id| context.explain_with_neighbours(id)).collect();
    let absent = if found.is_empty() {
        let resource = PrintedKey::parse(key).map_or(key, |key| key.resource);
        Some(context.part(context.resource(resource)?))
    } else {
        None
    };
    Ok(ActionReport { format: FORMAT, action: key.to_owned(), found, absent })
}

impl ExplainContext<'_, '_> {
    /// Whether an action has a key. The key may name the instance, the configured resource, or the resource as the graph shows it.
    fn has_key(&self, id: ActionId, key: &str) -> bool {
        let action_key = key_text(self.run, id);
        let is_by_resource = |resource: ResourceId| {
            let rest = action_key.strip_prefix(self.run[resource].id.as_str());
            rest.is_some() && rest == key.strip_prefix(self.run[resource].xml_id.as_str())
        };
        action_key == key || self.run[id].resource.is_some_and(is_by_resource) || shown_key(self.run, id) == key
    }

    /// Explains the planned actions of a resource, and the required ones that are impossible, in the order of execution.
    pub(super) fn explain_actions(&self, resource: ResourceId) -> Vec<ActionExplanation> {
        let leaves = self.run.cluster.leaves(resource);
        let actions = leaves.iter().flat_map(|&leaf| self.run[leaf].actions.iter().copied());
        let mut relevant: Vec<ActionId> = actions.filter(|&id| self.is_relevant(id)).collect();
        relevant.sort_by_key(|&id| execution_order(self.run[id].task));
        relevant.into_iter().map(|id| self.explain_one(id, Some(resource))).collect()
    }

    /// Whether a resource can be started on its node.
    pub(super) fn can_run(&self, resource: ResourceId) -> bool {
        !self.run.cluster.leaves(resource).iter().any(|&leaf| self.impossible_start(leaf).is_some())
    }

    fn impossible_start(&self, leaf: ResourceId) -> Option<ActionId> {
        let assigned = self.run[leaf].assigned?;
        let mut stops = self.run.plan.on_node(leaf, ActionKey::once(Task::Stop), assigned);
        // A resource that stays active needs no start.
        if self.run[leaf].active_on.contains(&assigned) && !stops.any(|stop| self.verdict_of(stop) == Verdict::Planned) {
            return None;
        }
        let mut starts = self.run.plan.on_node(leaf, ActionKey::once(Task::Start), assigned);
        starts.find(|&start| self.verdict_of(start) == Verdict::Impossible)
    }

    /// The resource, and those whose actions block its start.
    pub(super) fn blocking(&self, resource: ResourceId) -> Vec<ResourceId> {
        let mut found = vec![resource];
        for leaf in self.run.cluster.leaves(resource) {
            let (mut seen, mut next) = (Vec::new(), self.impossible_start(leaf));
            while let Some(at) = next.filter(|at| !seen.contains(at)) {
                seen.push(at);
                found.extend(self.run[at].resource);
                next = self.why(at).1;
            }
        }
        found
    }

    /// Whether an action tells something about its resource.
    pub(super) fn is_relevant(&self, id: ActionId) -> bool {
        let action = &self.run[id];
        let is_active = action.resource.is_some_and(|resource| self.run.cluster.is_active(resource));
        match self.verdict_of(id) {
            Verdict::Planned | Verdict::Held => execution_order(action.task).is_some(),
            Verdict::Impossible if action.task == Task::Promote => {
                action.resource.is_some_and(|resource| self.run[resource].next_role == Role::Promoted)
            }
            Verdict::Impossible => action.task == Task::Start && !(action.optional && is_active),
            Verdict::NotNeeded => false,
        }
    }

    fn explain_with_neighbours(&self, id: ActionId) -> ActionExplanation {
        let name = |id: ActionId| self.action_name(id);
        let waiting = self.selection.chosen.iter().filter(|&&then| self.selection.triggers(then).any(|first| first == id));
        let planned = self.verdict_of(id) == Verdict::Planned;
        let waits_for = self.selection.triggers(id).filter(|_| planned).map(name).collect();
        let before = waiting.filter(|_| planned).map(|&then| name(then)).collect();
        ActionExplanation { waits_for, before, ..self.explain_one(id, None) }
    }

    /// Explains an action. Leaves out the placement of `about`, which the caller explains itself.
    fn explain_one(&self, id: ActionId, about: Option<ResourceId>) -> ActionExplanation {
        let (mut causes, mut seen, mut next) = (Vec::new(), Vec::new(), Some(id));
        let mut placed = None;
        while let Some(at) = next.filter(|at| !seen.contains(at)) {
            seen.push(at);
            let (reason, cause) = self.why(at);
            placed = self.run[at].resource.filter(|_| comes_from_placement(&reason));
            causes.push(ActionLink {
                action: key_text(self.run, at),
                node: self.run[at].node.map(|node| self.node_name(node)),
                verdict: self.verdict_of(at),
                reason,
            });
            next = cause;
        }
        let is_other = |at: &ResourceId| about.is_none_or(|about| !self.run.cluster.tree_of(about).contains(at));
        ActionExplanation {
            action: key_text(self.run, id),
            node: self.run[id].node.map(|node| self.node_name(node)),
            verdict: self.verdict_of(id),
            causes,
            placement: placed.filter(is_other).map(|at| self.placement_chain(at)).unwrap_or_default(),
            waits_for: Vec::new(),
            before: Vec::new(),
        }
    }

    /// The key of an action with its node.
    fn action_name(&self, id: ActionId) -> String {
        let key = key_text(self.run, id);
        self.run[id].node.map_or(key.clone(), |node| format!("{key} on {}", self.run[node].name))
    }

    pub(super) fn verdict_of(&self, id: ActionId) -> Verdict {
        let action = &self.run[id];
        match () {
            () if self.stuck.contains_key(&id) => Verdict::Impossible,
            () if self.selection.in_graph.get(id.index()) == Some(&true) => Verdict::Planned,
            () if !action.runnable => Verdict::Impossible,
            () if action.optional => Verdict::NotNeeded,
            () => Verdict::Held,
        }
    }

    /// The reason for what happens to an action, and the action that caused it.
    pub(super) fn why(&self, id: ActionId) -> ActionStep {
        let action = &self.run[id];
        if let Some(&first) = self.stuck.get(&id) {
            // A stop that is left out follows from the start after it.
            let is_futile = action.task == Task::Stop && self.run[first].resource == action.resource;
            let action = self.action_name(first);
            return (if is_futile { ActionReason::StandsFor { action } } else { ActionReason::Behind { action } }, Some(first));
        }
        if let Some(reason) = action.reason.as_ref().filter(|reason| is_current(reason, action)) {
            let (mut reason, next) = self.reason_of_plan(reason, action.task);
            if let ActionReason::Plan { reason: note } = &mut reason
                && self.is_requested_restart(action)
            {
                REQUESTED_RESTART.clone_into(&mut note.text);
            }
            return (reason, next);
        }
        match self.verdict_of(id) {
            Verdict::Impossible => self.why_impossible(id),
            Verdict::Held => (self.why_held(id), None),
            Verdict::NotNeeded => (ActionReason::AlreadySo, None),
            Verdict::Planned => self.why_required(id),
        }
    }

    /// `pengined` restarts a resource by marking its parameters as outdated, although they have not changed.
    fn is_requested_restart(&self, action: &Action) -> bool {
        let entry = action.resource.and_then(|resource| self.run.history.changed_parameters.get(&resource));
        matches!(action.reason, Some(Reason::DefinitionChange))
            && entry.is_some_and(|&entry| self.run.cib.element(entry).attr("op-digest") == Some(OUTDATED))
    }

    fn reason_of_plan(&self, reason: &Reason, task: Task) -> ActionStep {
        let next = match reason {
            Reason::Required(ActionRef { action, .. })
            | Reason::Unrunnable(ActionRef { action, .. })
            | Reason::Unmigrateable(ActionRef { action, .. }) => Some(*action),
            Reason::Colocation(with) => self.find(*with, task, |id| !self.run[id].runnable),
            Reason::RequiredBy { resource, task } => self.find(*resource, *task, |_| true),
            _ => None,
        };
        (ActionReason::Plan { reason: describe(&self.run.cluster, reason) }, next)
    }

    fn find(&self, resource: ResourceId, task: Task, matches: impl Fn(ActionId) -> bool) -> Option<ActionId> {
        let same = self.run.plan.with_key(resource, ActionKey::once(task));
        same.iter().rev().copied().find(|&id| matches(id))
    }

    fn why_impossible(&self, id: ActionId) -> ActionStep {
        let action = &self.run[id];
        if let Some(resource) = action.resource {
            if !self.run[resource].managed {
                return (ActionReason::Unmanaged, None);
            }
            if action.task == Task::Promote && self.run[resource].is_primitive() && self.run[resource].next_role != Role::Promoted
            {
                return (ActionReason::Role { next: self.run[resource].next_role }, None);
            }
            let activates = matches!(action.task, Task::Start | Task::Promote);
            if activates && self.run.cluster.assigned_nodes(resource).is_empty() {
                return (ActionReason::NoNode, None);
            }
        }
        let unreachable = |&node: &NodeId| !action.on_dc && (!self.run[node].online || self.run[node].pending);
        if let Some(node) = action.node.filter(unreachable) {
            return (ActionReason::Condition { condition: self.condition(node) }, None);
        }
        if action.required_firsts > 0 {
            return (
                ActionReason::TooFew { needed: action.required_firsts },
                self.impossible_first(id, OrderingKinds::MIN_RUNNABLE),
            );
        }
        if let Some(part) = self.part_action(id) {
            return (ActionReason::StandsFor { action: self.action_name(part) }, Some(part));
        }
        let blocking = self.impossible_first(id, OrderingKinds::UNRUNNABLE_BLOCKS);
        match blocking.or_else(|| self.impossible_first(id, OrderingKinds::empty())) {
            Some(first) => (ActionReason::Behind { action: self.action_name(first) }, Some(first)),
            None => (ActionReason::Unspoken, None),
        }
    }

    /// The action of a part of a group, clone or bundle that its own action follows from: the same task with the same verdict.
    fn part_action(&self, id: ActionId) -> Option<ActionId> {
        let resource = self.run[id].resource.filter(|&at| !self.run[at].is_primitive())?;
        let (task, verdict) = (self.run[id].task.original(), self.verdict_of(id));
        let leaves = self.run.cluster.leaves(resource).into_iter();
        leaves.flat_map(|leaf| self.find(leaf, task, |part| self.verdict_of(part) == verdict)).next()
    }

    /// An impossible action that has to come before another one by an ordering of these kinds.
    fn impossible_first(&self, then: ActionId, kinds: OrderingKinds) -> Option<ActionId> {
        let mut before = self.run.plan.graph.edges_directed(then, Incoming).filter(|edge| edge.weight().after.contains(kinds));
        before.find(|edge| !self.run[edge.source()].runnable).map(|edge| edge.source())
    }

    fn why_held(&self, id: ActionId) -> ActionReason {
        let action = &self.run[id];
        match (action.resource, action.node) {
            (Some(resource), _) if !self.run[resource].managed => ActionReason::Unmanaged,
            (_, Some(node)) => ActionReason::Condition { condition: self.condition(node) },
            _ => ActionReason::Unspoken,
        }
    }

    fn why_required(&self, id: ActionId) -> ActionStep {
        let action = &self.run[id];
        let Some((at, resource)) = action.resource.map(|at| (at, &self.run[at])) else { return (ActionReason::Unspoken, None) };
        if let Some(part) = self.part_action(id) {
            return (ActionReason::StandsFor { action: self.action_name(part) }, Some(part));
        }
        let active_there = action.node.is_some_and(|node| resource.active_on.contains(&node));
        let other = |task: Task| self.find(at, task, |id| !self.run[id].optional);
        match action.task {
            Task::Start | Task::MigrateFrom if active_there => (ActionReason::Restart, other(Task::Stop)),
            Task::Start | Task::MigrateFrom => (ActionReason::NotThere, None),
            // A primary that restarts or moves is demoted only so that it can stop.
            Task::Demote if resource.next_role == Role::Promoted => match other(Task::Stop) {
                Some(stop) => (ActionReason::StandsFor { action: self.action_name(stop) }, Some(stop)),
                None if resource.failed => (ActionReason::Failed, None),
                None => (ActionReason::Unspoken, None),
            },
            Task::Promote | Task::Demote => (ActionReason::Role { next: resource.next_role }, None),
            Task::Stop | Task::MigrateTo => match resource.assigned {
                None => (ActionReason::Stops, None),
                Some(node) if action.node != Some(node) => (ActionReason::Leaves { to: self.node_name(node) }, None),
                Some(_) if resource.active_on.len() > 1 => (ActionReason::MultiplyActive, None),
                Some(_) if resource.start_pending && resource.pending.is_none() => (ActionReason::AgentChanged, None),
                Some(_) if resource.start_pending => (ActionReason::StartUnderWay, None),
                Some(_) if resource.failed => (ActionReason::Failed, None),
                Some(_) => match self.failed_content(at) {
                    Some(content) => (ActionReason::ContentFailed { resource: self.resource_name(content) }, None),
                    None if !self.can_run(at) => (ActionReason::Stops, other(Task::Start)),
                    None => (ActionReason::Restart, other(Task::Start).filter(|&start| self.run[start].reason.is_some())),
                },
            },
            _ => (ActionReason::Unspoken, None),
        }
    }

    /// A failed resource inside a container.
    fn failed_content(&self, container: ResourceId) -> Option<ResourceId> {
        let cluster = &self.run.cluster;
        cluster.all_resources().into_iter().find(|&at| cluster[at].launcher == Some(container) && cluster[at].failed)
    }
}

/// Whether a reason fits the final state of an action. An action mostly keeps its first reason, even if its state changes (ACT-24).
fn is_current(reason: &Reason, action: &Action) -> bool {
    match reason {
        Reason::Required(_) => action.runnable && !action.optional,
        Reason::Unrunnable(_) | Reason::Colocation(_) | Reason::NoQuorum | Reason::QuorumFreeze => !action.runnable,
        Reason::Unmigrateable(_) => !action.optional,
        // The other reasons say why a resource should go down, and not why it can't.
        _ => action.runnable || !matches!(action.task, Task::Stop | Task::Demote),
    }
}

fn comes_from_placement(reason: &ActionReason) -> bool {
    match reason {
        ActionReason::Plan { reason } => reason.kind == "node_availability",
        ActionReason::Leaves { .. } | ActionReason::Stops | ActionReason::NoNode => true,
        _ => false,
    }
}

/// The position of a task among the actions of a resource; `None` for tasks that only follow from others.
fn execution_order(task: Task) -> Option<usize> {
    const ORDER: [Task; 9] = [
        Task::Demote,
        Task::MigrateTo,
        Task::MigrateFrom,
        Task::Stop,
        Task::LrmDelete,
        Task::ClearFailcount,
        Task::ReloadAgent,
        Task::Start,
        Task::Promote,
    ];
    ORDER.iter().position(|&at| at == task)
}
