//! Why a change is not carried out, as a value and in words.

use std::fmt;

use pengine::report::operation_name;
use pengine_control::{Failure, NodeStatus};

use crate::verdict::{Issue, Remedy};

/// Why a change is not carried out.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Miss {
    /// These operations have failed.
    Failures(Vec<Failure>),
    /// The change has led to this issue, or is held up by it.
    Issue(Box<Issue>),
    /// This node was fenced or went offline meanwhile.
    NodeLost(String),
    /// A resource is not as the command wanted it. `target` is the node of a move, and `issue` one that may say why.
    Goal { resource: String, deviation: Deviation, target: Option<NodeStatus>, issue: Option<Box<Issue>> },
}

/// How a resource differs from what a command wanted. The names are those of nodes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Deviation {
    Down,
    Failed { is_blocked: bool },
    Unmanaged,
    NoPrimary,
    NotOn(String),
    NotPromotedOn(String),
    StillActive { node: Option<String>, has_failed: bool },
    StillPromoted(Option<String>),
    OnLostNode(String),
}

impl fmt::Display for Miss {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Failures(failures) => {
                let text = |Failure { operation, resource, node, .. }: &Failure| {
                    format!("the {} of {resource} fails on {node}", operation_name(operation))
                };
                out.write_str(&failures.iter().map(text).collect::<Vec<_>>().join("; "))
            }
            Self::Issue(issue) => issue.fmt(out),
            Self::NodeLost(node) => write!(out, "{node} was fenced or went offline; 'pengine history' says why"),
            Self::Goal { resource, deviation, target, issue } => {
                write!(out, "{resource} {deviation}")?;
                match (target.as_ref().and_then(why_unusable), issue) {
                    (Some(reason), _) => write!(out, ", because {reason}"),
                    (None, Some(issue)) if issue.subject() == resource => write!(out, ", because {}", issue.cause()),
                    (None, Some(issue)) => write!(out, ", because {issue}"),
                    (None, None) => write!(out, "; '{}' says why", Remedy::Explain { resource: resource.clone() }),
                }
            }
        }
    }
}

fn why_unusable(node: &NodeStatus) -> Option<String> {
    let states = [
        (node.unclean, "has to be fenced"),
        (!node.online, "is offline"),
        (node.standby, "is in standby"),
        (node.maintenance, "is in maintenance"),
    ];
    states.into_iter().find(|(holds, _)| *holds).map(|(_, state)| format!("{} {state}", node.name))
}

impl fmt::Display for Deviation {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let on = |node: &Option<String>| node.as_ref().map_or_else(String::new, |node| format!(" on {node}"));
        match self {
            Self::Down => out.write_str("does not run"),
            Self::Failed { is_blocked: true } => out.write_str("has failed and is blocked"),
            Self::Failed { .. } => out.write_str("has failed and is not recovered"),
            Self::Unmanaged => out.write_str("is still unmanaged"),
            Self::NoPrimary => out.write_str("has no primary"),
            Self::NotOn(node) => write!(out, "does not run on {node}"),
            Self::NotPromotedOn(node) => write!(out, "is not promoted on {node}"),
            Self::StillActive { node, has_failed: true } => write!(out, "has failed, and may still run{}", on(node)),
            Self::StillActive { node, .. } => write!(out, "still runs{}", on(node)),
            Self::StillPromoted(node) => write!(out, "is still promoted{}", on(node)),
            Self::OnLostNode(node) => write!(out, "may still run on {node}, which is lost"),
        }
    }
}
