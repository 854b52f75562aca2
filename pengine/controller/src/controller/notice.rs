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
                StateChange::Result(recorded) => Self::of_result(recorded),
                _ => None,
            },
            _ => None,
        }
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
        }
    }
}

impl State {
    pub(super) fn notify(&mut self, notice: Notice) {
        if self.notices.len() == KEPT {
            self.notices.pop_front();
        }
        self.notices.push_back(notice);
    }
}
