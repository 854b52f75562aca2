//! What a verdict means for incidents.

use std::collections::BTreeSet;

use pengine::base_name;
use pengine::report::document::{NodeStatus, NodeType};
use pengine_control::{ClusterStatus, ResourceStatus, TransitionState};

use crate::verdict::{Issue, IssueKind, Level, Verdict};

/// The subject of a trouble that concerns no single resource or node. No id has a space.
const CLUSTER: &str = "the cluster";

/// Something that begins, prolongs or explains an incident.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Trouble {
    /// The resource or node.
    pub subject: String,
    /// What it means for an incident.
    pub course: Course,
    /// What is wrong, and why. None if other troubles say that.
    pub text: Option<String>,
}

/// What a trouble means for an incident.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Course {
    /// It begins one, which lasts as long as it does.
    Lasting,
    /// It happened at this time, in seconds since the epoch. It begins one even if the cluster has recovered since.
    Happened(i64),
    /// It begins none, but an incident of its subject is not over yet.
    Unfinished,
    /// It only helps to explain one.
    Background,
}

fn course(issue: &Issue) -> Option<Course> {
    match &issue.what {
        _ if issue.is_critical() => Some(Course::Lasting),
        IssueKind::NoCandidate { .. }
        | IssueKind::UnfitReplica { .. }
        | IssueKind::ImpairedPrimary { .. }
        | IssueKind::FencingLoop { .. }
            if issue.level == Level::Problem =>
        {
            Some(Course::Lasting)
        }
        IssueKind::Failed { failure, .. } => Some(Course::Happened(failure.at)),
        IssueKind::RecentFencing { at, .. } => Some(Course::Happened(*at)),
        _ => (issue.level == Level::Problem).then_some(Course::Background),
    }
}

/// The troubles of a cluster with these nodes. Lost nodes come first, because they explain much else.
pub(super) fn troubles(verdict: &Verdict, nodes: &[NodeStatus]) -> Vec<Trouble> {
    // The machines of a stopped cluster boot one after the other, and nobody expects a service meanwhile.
    if verdict.notes().any(|note| note.what == IssueKind::ClusterStopped) {
        return Vec::new();
    }
    let of_node = |node: &NodeStatus| {
        // Without fencing a lost node is no issue. A node that has shut down is not expected back.
        if node.kind == NodeType::Member && node.expected_up && !node.unclean {
            let text = Some(format!("{} has left the cluster without shutting down", node.name));
            return Trouble { subject: node.name.clone(), course: Course::Lasting, text };
        }
        unfinished(&node.name)
    };
    let of_issue = |issue: &Issue| {
        let subject = if issue.subject().is_empty() { CLUSTER } else { base_name(issue.subject()) };
        Some(Trouble { subject: subject.to_owned(), course: course(issue)?, text: Some(issue.to_string()) })
    };
    let offline = nodes.iter().filter(|node| !node.online).map(of_node);
    offline
        .chain(verdict.issues().iter().filter_map(of_issue))
        .chain(verdict.starting().iter().map(|id| unfinished(id)))
        .collect()
}

fn unfinished(subject: &str) -> Trouble {
    Trouble { subject: subject.to_owned(), course: Course::Unfinished, text: None }
}

/// The resources that a busy cluster is still working on, or that have no primary yet. That is no issue, but their users still wait.
pub(super) fn recovering(status: &ClusterStatus, awaited: &BTreeSet<&str>) -> Vec<Trouble> {
    if status.transition.state == TransitionState::Idle {
        return Vec::new();
    }
    (awaited | &those(status, |found| found.pending.is_some())).into_iter().map(unfinished).collect()
}

fn those(status: &ClusterStatus, is_meant: impl Fn(&ResourceStatus) -> bool) -> BTreeSet<&str> {
    status.resources.iter().filter(|found| is_meant(found)).map(|found| base_name(&found.id)).collect()
}
