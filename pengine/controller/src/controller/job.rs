//! Jobs for the caller, and how they end.

use std::fmt;
use std::time::Duration;

use pengine::cib::storable::is_unprintable;
use pengine::transition::Work;
use serde::{Deserialize, Serialize};

use crate::core::{AgentCall, CallEnd, CallResult};

/// The beginning of the names of parameters that the cluster adds.
const META: &str = "CRM_meta_";

/// Identifies a job. Controllers that were made at different times give different ids.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct JobId(pub(super) u64);

impl fmt::Display for JobId {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "job {}", self.0)
    }
}

/// Something that you have to do. Report its end with [`Controller::finish`](super::Controller::finish).
///
/// You can serialize it, to send it to its node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Job {
    pub(super) id: JobId,
    pub(super) work: Work,
    /// The node whose worker has asked for it.
    pub(super) node: String,
    pub(super) call: AgentCall,
}

impl Job {
    /// The job for a call of a worker.
    pub(super) fn new(id: JobId, node: String, call: AgentCall) -> Self {
        let detail = |name: &str| call.parameters.get(name).map(String::as_str);
        let work = match detail(AgentCall::USER).and(detail(AgentCall::TARGET)) {
            Some(target) => Work::of_fencing(&call.action, target),
            None => Work::of_operation(&call.action, &call.resource, call.remote().unwrap_or(&node), detail),
        };
        Self { id, work, node, call }
    }

    /// Its id.
    #[must_use]
    pub fn id(&self) -> JobId {
        self.id
    }

    /// What to do.
    #[must_use]
    pub fn work(&self) -> &Work {
        &self.work
    }

    /// How long it may take. Then you must end it, and report [`Outcome::TimedOut`].
    #[must_use]
    pub fn timeout(&self) -> Duration {
        Duration::from_millis(self.call.timeout_ms.into())
    }

    /// The [kind](pengine::config::Resource::kind) of the resource, or the name of its agent. For fencing, that of the device.
    #[must_use]
    pub fn kind(&self) -> &str {
        &self.call.agent.name
    }

    /// The parameters of the resource or the fence device. A stop gets those of the start, even if they have changed since.
    pub fn parameters(&self) -> impl Iterator<Item = (&str, &str)> {
        let own = self.call.parameters.iter().filter(|(name, _)| !name.starts_with(META) && *name != "crm_feature_set");
        own.map(|(name, value)| (name.as_str(), value.as_str()))
    }

    /// One of the [parameters](Self::parameters).
    #[must_use]
    pub fn parameter(&self, name: &str) -> Option<&str> {
        self.parameters().find(|(known, _)| *known == name).map(|(_, value)| value)
    }

    /// For a [`Work::Notify`], the nodes where its operation takes place.
    pub fn notified_of(&self) -> impl Iterator<Item = &str> {
        let nodes = self.meta("notify_operation").and_then(|operation| self.meta(&format!("notify_{operation}_uname")));
        nodes.into_iter().flat_map(str::split_whitespace)
    }

    /// What Pacemaker's agents get as `OCF_RESKEY_CRM_meta_NAME`.
    #[must_use]
    pub fn meta(&self, name: &str) -> Option<&str> {
        self.call.parameters.get(&format!("{META}{name}")).map(String::as_str)
    }

    /// The name of its action for agents, such as `migrate_to` or `reboot`.
    #[must_use]
    pub fn action(&self) -> &str {
        &self.call.action
    }
}

impl fmt::Display for Job {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.work.fmt(out)
    }
}

/// How a job has ended.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Outcome {
    /// The work is done. A monitor can't end like this.
    Done,
    /// A monitor has found the resource running, and not promoted.
    Running,
    /// A monitor has found the resource promoted.
    Promoted,
    /// A monitor has found that nothing of the resource runs.
    Stopped,
    /// The work has failed for this reason, or a monitor has found the resource broken. It may be partly active, so a stop follows.
    Failed(String),
    /// The node lacks something that the resource needs. The resource stays away from it until a cleanup.
    Unavailable(String),
    /// You have ended the job after its timeout.
    TimedOut,
    /// A [`Work::MigrateTo`] was refused for this reason. The resource still runs on its source, and nothing of it is on the target. It
    /// is not restarted. The controller tries at most two other targets, and then leaves it where it is until a cleanup.
    Refused(String),
}

impl Outcome {
    /// Makes an [`Outcome::Failed`].
    pub fn failed(reason: impl ToString) -> Self {
        Self::Failed(reason.to_string())
    }

    /// The result of an agent that means the same. None if this work can't end like this.
    pub(super) fn into_result(self, work: &Work) -> Option<CallResult> {
        let is_monitor = matches!(work, Work::Monitor { .. });
        // An operation with another name may repeat like a monitor.
        let may_find = is_monitor || matches!(work, Work::Other { .. });
        let (end, exit_status, reason) = match self {
            Self::Done if !is_monitor => (CallEnd::Exited, 0, String::new()),
            Self::Running if may_find => (CallEnd::Exited, 0, "it is running".to_owned()),
            Self::Promoted if may_find => (CallEnd::Exited, 8, "it is promoted".to_owned()),
            Self::Stopped if may_find => (CallEnd::Exited, 7, "it is not running".to_owned()),
            Self::Failed(reason) => (CallEnd::Exited, 1, reason),
            Self::Unavailable(reason) => (CallEnd::Exited, 5, reason),
            Self::TimedOut => (CallEnd::TimedOut, 1, "it has timed out".to_owned()),
            Self::Refused(reason) if matches!(work, Work::MigrateTo { .. }) => (CallEnd::Exited, CallResult::REFUSED, reason),
            Self::Done | Self::Running | Self::Promoted | Self::Stopped | Self::Refused(_) => return None,
        };
        Some(result(end, exit_status, &reason.replace(is_unprintable, " ")))
    }
}

pub(super) fn result(end: CallEnd, exit_status: i32, reason: &str) -> CallResult {
    CallResult { end, exit_status, reason: reason.to_owned(), output: String::new(), exec_ms: 0, queue_ms: 0 }
}
