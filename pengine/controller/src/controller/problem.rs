//! What needs attention in a cluster.

use std::collections::BTreeSet;
use std::fmt;

use pengine::base_name;
use pengine::wanted::Wanted;
use serde::{Deserialize, Serialize};

use crate::verdict::{Aftermath, Issue, IssueKind};

/// Something that needs attention. It prints as a sentence.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Problem {
    /// What it is about.
    pub kind: ProblemKind,
    /// The resource or the node, unless it is about the whole cluster.
    pub subject: Option<String>,
    /// What is wrong.
    pub text: String,
    /// Why, if that is known.
    pub cause: Option<String>,
}

/// What a [`Problem`] is about. A later release may give a kind of its own to what is [`Other`](Self::Other) now.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ProblemKind {
    /// The online nodes have no quorum.
    NoQuorum,
    /// A node has to be fenced.
    UncleanNode,
    /// Fencing has failed, or nothing can fence.
    CannotFence,
    /// A node was fenced in the last day.
    RecentFencing,
    /// A resource runs, or is promoted, on more nodes than it may.
    Duplicate,
    /// A resource should run, and runs nowhere.
    Down,
    /// A promotable resource has no primary.
    NoPrimary,
    /// Another start, stop, move or recovery of a resource can't be carried out.
    Stuck,
    /// A resource has failed, and is recovered or being recovered.
    Failed,
    /// A resource has failed, and the controller leaves it alone until a cleanup.
    Blocked,
    /// A node lacks something that a resource needs.
    Unavailable,
    /// A resource is kept off nodes, so it may have nowhere to fail over to.
    Banned,
    /// A resource, a node or the cluster is unmanaged or in maintenance.
    Unmanaged,
    /// A resource needs a ticket that this cluster lacks.
    MissingTicket,
    /// Resources are still being probed, so they may run although they are shown as stopped.
    Probing,
    /// Anything else.
    #[serde(other)]
    Other,
}

impl Problem {
    pub(super) fn of(issue: &Issue, down: &mut BTreeSet<&str>) -> Self {
        let some = |text: String| (!text.is_empty()).then_some(text);
        let (subject, cause) = (some(issue.subject().to_owned()), some(issue.cause()));
        // The first failure that explains an outage stands for it.
        let kind = match ProblemKind::of(&issue.what) {
            ProblemKind::Failed | ProblemKind::Unavailable if down.remove(base_name(issue.subject())) => ProblemKind::Down,
            kind => kind,
        };
        Self { kind, subject, text: issue.what.fact(), cause }
    }
}

impl ProblemKind {
    fn of(issue: &IssueKind) -> Self {
        use IssueKind as Kind;
        match issue {
            Kind::NoQuorum { .. } => Self::NoQuorum,
            Kind::UncleanNode { .. } | Kind::DueFencing { .. } => Self::UncleanNode,
            Kind::FailedFencing { .. }
            | Kind::NoFenceDevice { .. }
            | Kind::DisabledFenceDevices { .. }
            | Kind::FencingDisabled => Self::CannotFence,
            Kind::RecentFencing { .. } => Self::RecentFencing,
            Kind::Duplicate(_) => Self::Duplicate,
            Kind::Unmet(shortfall) if shortfall.wanted == Wanted::Running => Self::Down,
            Kind::Unmet(shortfall) if shortfall.wanted == Wanted::Primary => Self::NoPrimary,
            Kind::Failed { aftermath: Aftermath::NotPromoted, .. } => Self::NoPrimary,
            Kind::Unmet(_) => Self::Stuck,
            Kind::Failed { aftermath: Aftermath::Blocked, .. } | Kind::Faulty { is_blocked: true, .. } => Self::Blocked,
            Kind::Failed { .. } | Kind::Faulty { .. } | Kind::RepeatedActions { .. } => Self::Failed,
            Kind::Unusable { .. } => Self::Unavailable,
            Kind::NoFailover { .. } | Kind::BannedByFailCount { .. } | Kind::PassedOver { .. } => Self::Banned,
            Kind::ClusterMaintenance | Kind::ClusterStopped | Kind::NodeMaintenance { .. } | Kind::Unmanaged { .. } => {
                Self::Unmanaged
            }
            Kind::MissingTicket { .. } => Self::MissingTicket,
            Kind::Probing => Self::Probing,
            _ => Self::Other,
        }
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.text)?;
        self.cause.iter().try_for_each(|cause| write!(out, " ({cause})"))
    }
}
