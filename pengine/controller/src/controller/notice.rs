//! What a controller tells its caller beside jobs.

use std::fmt;

use pengine::transition::Work;
use pengine_control::Happening;
use serde::{Deserialize, Serialize};

use super::{Job, State};
use crate::core::{CoreOutput, RecordedResult, StateChange, reason_of};

/// How many notices a controller keeps.
const KEPT: usize = 1000;

/// Something that your log or your program should know. It prints as a sentence.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum Notice {
    /// Some work has failed, and the controller recovers the resource.
    #[non_exhaustive]
    Failed { work: Work, reason: String },
    /// The controller waits no longer for a job: it has timed out, or its node is gone. End it if it still runs.
    #[non_exhaustive]
    JobClosed { job: Job },
    /// A node that wants to leave runs nothing that the controller manages, and isn't fenced when it goes. If it takes an unmanaged
    /// resource along, it is fenced when that one is managed again.
    #[non_exhaustive]
    MayLeave { node: String },
    /// A change is given up, because a resource that it removes did not stop. What it removes remains told to stop.
    #[non_exhaustive]
    ChangeRefused { reason: String },
    /// Anything else, such as a tolerated failure or the reason for fencing.
    #[non_exhaustive]
    Warning { text: String },
    /// A resource has started on a node, or has arrived there by a live migration.
    #[non_exhaustive]
    Started { resource: String, node: String },
    /// A resource has stopped on a node. What ran on a fenced node gets no such notice.
    #[non_exhaustive]
    Stopped { resource: String, node: String },
    /// An instance has become the primary.
    #[non_exhaustive]
    Promoted { resource: String, node: String },
    /// An instance is no longer the primary.
    #[non_exhaustive]
    Demoted { resource: String, node: String },
    /// A node is fenced or confirmed to be off, so nothing runs there.
    #[non_exhaustive]
    Fenced { node: String },
}

impl Notice {
    pub(super) fn of(effect: &CoreOutput) -> Option<Self> {
        match effect {
            CoreOutput::ShutdownAllowed(node) => Some(Self::MayLeave { node: node.clone() }),
            CoreOutput::Publish(event) => match &event.what {
                Happening::Warning { text } => Some(Self::Warning { text: text.clone() }),
                _ => None,
            },
            CoreOutput::StateChanged(change) => match &**change {
                StateChange::Result(recorded) => Self::of_result(recorded).or_else(|| Self::of_success(recorded)),
                StateChange::Fenced { node } => Some(Self::Fenced { node: node.clone() }),
                _ => None,
            },
            _ => None,
        }
    }

    fn of_success(RecordedResult { operation, .. }: &RecordedResult) -> Option<Self> {
        let notice: fn(String, String) -> Self = match operation.action.as_str() {
            "start" | "migrate_from" => |resource, node| Self::Started { resource, node },
            "stop" => |resource, node| Self::Stopped { resource, node },
            "promote" => |resource, node| Self::Promoted { resource, node },
            "demote" => |resource, node| Self::Demoted { resource, node },
            _ => return None,
        };
        Some(notice(operation.resource.clone(), operation.node.clone()))
    }

    /// Whether it only tells of work on a resource that went as planned.
    #[must_use]
    pub fn is_routine(&self) -> bool {
        matches!(self, Self::Started { .. } | Self::Stopped { .. } | Self::Promoted { .. } | Self::Demoted { .. })
    }

    fn of_result(RecordedResult { operation, result, .. }: &RecordedResult) -> Option<Self> {
        operation.is_failure(result).then(|| {
            // A failure that the caller has reported is like that of a monitor.
            let action = if operation.action == "asyncmon" { "monitor" } else { &operation.action };
            let work = Work::of_operation(action, &operation.resource, &operation.node, |name| operation.meta(name));
            Self::Failed { work, reason: reason_of(result) }
        })
    }
}

impl fmt::Display for Notice {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Failed { work, reason } => write!(out, "{work} failed: {reason}"),
            Self::JobClosed { job } => write!(out, "the controller has stopped waiting for this job: {job}"),
            Self::MayLeave { node } => write!(out, "{node} may leave"),
            Self::ChangeRefused { reason } => out.write_str(reason),
            Self::Warning { text } => out.write_str(text),
            Self::Started { resource, node } => write!(out, "{resource} has started on {node}"),
            Self::Stopped { resource, node } => write!(out, "{resource} has stopped on {node}"),
            Self::Promoted { resource, node } => write!(out, "{resource} was promoted on {node}"),
            Self::Demoted { resource, node } => write!(out, "{resource} was demoted on {node}"),
            Self::Fenced { node } => write!(out, "{node} is fenced"),
        }
    }
}

impl State {
    pub(super) fn notify(&mut self, notice: Notice) {
        self.notices.push_back(notice);
        if self.notices.len() > KEPT {
            self.notices.remove(self.notices.iter().position(Notice::is_routine).unwrap_or(0));
        }
    }
}
