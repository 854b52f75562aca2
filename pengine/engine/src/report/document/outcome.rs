//! The scores, planned actions and steps of a simulation as data.

use crate::analysis::departure::why_it_leaves;
use crate::analysis::reason::{ReasonNote, describe};
use crate::analysis::simulate::{Event, Modification, TicketChange};
use crate::cib::Score;
use crate::model::{AssignStep, Cluster, NodeId, Role, ScoreLine};
use crate::report::summary::{Movement, NodeTask, SummaryLine, Verb};
use std::collections::BTreeMap;

/// Names and their values.
pub type Values = BTreeMap<String, String>;

/// A score.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "kind", rename_all = "snake_case"))]
pub enum ScoreEntry {
    /// The score of a resource on a node.
    Assignment {
        /// The kind of resource that was being assigned.
        step: AssignStep,
        /// The resource.
        resource: String,
        /// The node.
        node: String,
        /// The score.
        score: Score,
    },
    /// The promotion score of an instance.
    Promotion {
        /// The instance.
        resource: String,
        /// The node that it is assigned to, if any.
        node: Option<String>,
        /// The score.
        score: Score,
    },
}

/// A capacity, or the part of it that a resource uses.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "kind", rename_all = "snake_case"))]
pub enum UtilizationEntry {
    /// A node's capacity before anything was assigned.
    Original {
        /// The node.
        node: String,
        /// The capacity for each attribute.
        values: Values,
    },
    /// The capacity that a resource uses on its node.
    Used {
        /// The resource.
        resource: String,
        /// The node.
        node: String,
        /// The used capacity for each attribute.
        values: Values,
    },
    /// A node's capacity after everything was assigned.
    Remaining {
        /// The node.
        node: String,
        /// The remaining capacity for each attribute.
        values: Values,
    },
}

/// An entry of the transition summary.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "kind", rename_all = "snake_case"))]
pub enum PlannedAction {
    /// A node is fenced or leaves.
    Node(NodeAction),
    /// Something happens to a resource.
    Resource(ResourceAction),
}

/// A node is fenced or leaves.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct NodeAction {
    /// What is done.
    pub action: NodeVerb,
    /// How it is fenced: `reboot`, `off` or `on`.
    pub fencing: Option<String>,
    /// The node.
    pub node: String,
    /// The resource that launches it, if it is a guest.
    pub launcher: Option<String>,
    /// Why.
    pub reason: ReasonNote,
}

/// What happens to a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
#[allow(missing_docs)]
pub enum NodeVerb {
    Fence,
    Shutdown,
}

/// Something happens to a resource.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ResourceAction {
    /// What.
    pub action: Verb,
    /// The resource.
    pub resource: String,
    /// The current node.
    pub origin: Option<String>,
    /// The new node; the same as the current one if it stays.
    pub destination: Option<String>,
    /// The current role.
    pub role: Role,
    /// The new role.
    pub next_role: Role,
    /// Whether it is impossible.
    pub blocked: bool,
    /// Why.
    pub reason: Option<ReasonNote>,
}

impl ResourceAction {
    /// Whether it also promotes an instance, although its verb says something else.
    #[cfg(feature = "configure")]
    pub(crate) fn promotes_besides(&self) -> bool {
        matches!(self.action, Verb::Recover | Verb::Restart | Verb::Move)
            && self.role != Role::Promoted
            && self.next_role == Role::Promoted
    }
}

/// The result of carrying out a transition.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ExecutionReport {
    /// The steps in order.
    pub steps: Vec<Step>,
    /// Whether all actions ran, or a failure ended the transition.
    pub complete: bool,
}

/// One step of a simulation.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "kind", rename_all = "snake_case"))]
pub enum Step {
    /// The quorum was set.
    Quorum {
        /// What was said.
        value: String,
    },
    /// The option `have-watchdog` was set.
    Watchdog {
        /// What was said.
        value: String,
    },
    /// A node was changed.
    Node {
        /// The node.
        node: String,
        /// How.
        change: NodeChange,
    },
    /// A ticket was changed.
    Ticket {
        /// The ticket.
        ticket: String,
        /// How.
        change: TicketChange,
    },
    /// The result of an operation was injected into the history.
    Operation {
        /// `RESOURCE_TASK_INTERVAL@NODE=STATUS`.
        specification: String,
    },
    /// A transient attribute was set.
    Attribute {
        /// Its name.
        name: String,
        /// Its new value.
        value: String,
        /// The id of the node.
        node_id: String,
    },
    /// A pseudo-action was carried out.
    Pseudo {
        /// Its key.
        key: String,
        /// Its node.
        node: Option<String>,
    },
    /// An agent was called.
    Resource {
        /// The resource.
        resource: String,
        /// The operation.
        operation: String,
        /// Its interval in milliseconds; 0 for a single call.
        interval_ms: u32,
        /// The node.
        node: String,
    },
    /// The last action failed because the user asked for it.
    PretendedFailure {
        /// The number of the action in the transition.
        action: u32,
        /// The exit status that it failed with.
        exit_status: i32,
    },
    /// A node was fenced.
    Fencing {
        /// The node.
        node: String,
        /// How: `reboot`, `off` or `on`.
        fencing: String,
    },
    /// The cluster itself carried out an action.
    Cluster {
        /// What.
        operation: String,
        /// The resource, if it is about one.
        resource: Option<String>,
        /// The node.
        node: String,
    },
}

/// A change of a node in the input.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
#[allow(missing_docs)]
pub enum NodeChange {
    Online,
    Offline,
    Failing,
}

/// Picks the scores from the lines of the score output.
pub(crate) fn score_entries(cluster: &Cluster, lines: &[ScoreLine]) -> Vec<ScoreEntry> {
    lines.iter().filter_map(|line| Names(cluster).score(line)).collect()
}

/// Converts the lines of a summary.
pub(crate) fn planned_actions(cluster: &Cluster, lines: &[SummaryLine]) -> Vec<PlannedAction> {
    lines.iter().map(|line| Names(cluster).planned(line)).collect()
}

/// Replaces internal ids with names.
pub(super) struct Names<'a>(pub(super) &'a Cluster);

impl Names<'_> {
    fn node(&self, node: NodeId) -> String {
        self.0[node].name.clone()
    }

    /// A score line, if it is about a score.
    pub(super) fn score(&self, line: &ScoreLine) -> Option<ScoreEntry> {
        Some(match *line {
            ScoreLine::Assignment { step, resource, node, score } => {
                ScoreEntry::Assignment { step, resource: self.0[resource].id.clone(), node: self.node(node), score }
            }
            ScoreLine::Promotion { resource, node, score } => {
                let node = node.map(|node| self.node(node));
                ScoreEntry::Promotion { resource: self.0[resource].id.clone(), node, score }
            }
            _ => return None,
        })
    }

    /// A score line, if it is about utilization.
    pub(super) fn utilization(&self, line: &ScoreLine) -> Option<UtilizationEntry> {
        let values = |values: &[(String, String)]| values.iter().cloned().collect();
        Some(match line {
            ScoreLine::OriginalCapacity { node, values: all } => {
                UtilizationEntry::Original { node: self.node(*node), values: values(all) }
            }
            ScoreLine::RemainingCapacity { node, values: all } => {
                UtilizationEntry::Remaining { node: self.node(*node), values: values(all) }
            }
            ScoreLine::Utilization { resource, node, values: all } => {
                let resource = self.0[*resource].id.clone();
                UtilizationEntry::Used { resource, node: self.node(*node), values: values(all) }
            }
            _ => return None,
        })
    }

    /// A line of the transition summary.
    pub(super) fn planned(&self, line: &SummaryLine) -> PlannedAction {
        match line {
            SummaryLine::Node { task, node, reason } => {
                let (action, fencing) = match task {
                    NodeTask::Fence(how) => (NodeVerb::Fence, Some(how.clone())),
                    NodeTask::Shutdown => (NodeVerb::Shutdown, None),
                };
                let launcher = self.0.launcher_of(*node).map(|launcher| self.0[launcher].id.clone());
                let reason = describe(self.0, reason);
                PlannedAction::Node(NodeAction { action, fencing, node: self.node(*node), launcher, reason })
            }
            SummaryLine::Resource { verb, resource, movement, reason, blocked } => {
                let Movement { origin, destination, current, next } = *movement;
                let leaves = matches!(verb, Verb::Stop | Verb::Move | Verb::Migrate | Verb::Recover | Verb::Demote);
                let departure = || origin.filter(|_| leaves).and_then(|node| why_it_leaves(self.0, *resource, node));
                PlannedAction::Resource(ResourceAction {
                    action: *verb,
                    resource: self.0[*resource].id.clone(),
                    origin: origin.map(|node| self.node(node)),
                    destination: destination.map(|node| self.node(node)),
                    role: current,
                    next_role: next,
                    blocked: *blocked,
                    reason: reason.as_ref().map(|reason| describe(self.0, reason)).or_else(departure),
                })
            }
        }
    }
}

impl Step {
    /// Converts an event; `None` for a complaint.
    #[must_use]
    pub(super) fn of(event: &Event) -> Option<Self> {
        Some(match event.clone() {
            Event::Modified(modification) => Self::of_modification(modification),
            Event::Attribute { name, value, node } => Self::Attribute { name, value, node_id: node },
            Event::Pseudo { key, node } => Self::Pseudo { key: key.into(), node: node.map(String::from) },
            Event::Resource { name, operation, interval: interval_ms, node } => {
                let [resource, operation, node] = [name, operation, node].map(String::from);
                Self::Resource { resource, operation, interval_ms, node }
            }
            Event::Pretended { action, status } => Self::PretendedFailure { action, exit_status: status },
            Event::Fenced { node, action } => Self::Fencing { node: node.into(), fencing: action.into() },
            Event::Cluster { operation, resource, node } => {
                Self::Cluster { operation: operation.into(), resource: resource.map(String::from), node: node.into() }
            }
            Event::Complaint(_) => return None,
        })
    }

    fn of_modification(modification: Modification) -> Self {
        match modification {
            Modification::Quorum(value) => Self::Quorum { value },
            Modification::Watchdog(value) => Self::Watchdog { value },
            Modification::NodeUp(node) => Self::Node { node, change: NodeChange::Online },
            Modification::NodeDown(node) => Self::Node { node, change: NodeChange::Offline },
            Modification::NodeFail(node) => Self::Node { node, change: NodeChange::Failing },
            Modification::Ticket(change, ticket) => Self::Ticket { ticket, change },
            Modification::Operation(specification) => Self::Operation { specification },
        }
    }
}
