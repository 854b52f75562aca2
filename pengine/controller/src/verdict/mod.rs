//! The verdict on a cluster: what is wrong, why, and what helps.
//!
//! `status`, `--wait`, dry runs, the metrics, the console and the library all show these values. Only `text.rs` has words for them.

mod absent_remotes;
mod bans;
mod doubts;
mod evidence;
mod failures;
mod hazards;
mod hold;
mod issue;
mod levels;
pub mod lines;
mod missing_sbd;
mod of_cib;
mod outage;
mod pauses;
mod remedy;
mod replicas;
pub mod reply;
mod saved;
mod set_aside;
mod status;
mod text;

use std::collections::BTreeSet;

pub(crate) use doubts::maintenance_after_damage;
pub use doubts::{AFTER_DAMAGE, UNACKNOWLEDGED, is_after_damage};
pub use evidence::{evidence_for, evidence_for_causes, evidence_on, evidence_on_some};
pub use failures::{failures, is_degraded};
pub use hold::Hold;
pub use issue::{Absence, Aftermath, Issue, IssueKind, Level};
pub(crate) use missing_sbd::MissingSbd;
pub(crate) use of_cib::Reading;
pub use pauses::{ROLL, cordoned_nodes, rolled_nodes};
use pengine::outcome::MissingVotes;
use pengine::wanted::{Hindrance, Shortfall, Wanted};
pub use remedy::{Remedy, TERMINATE};
use serde::{Deserialize, Serialize};
pub use set_aside::SET_ASIDE;
pub(crate) use status::{VERSION, pending_word};
pub use status::{status_of, version_of};
pub(crate) use text::REPAIR_GUIDE;
pub use text::{hindrance_text, last_attempts, short_list};

/// All issues of a cluster, the most urgent first.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Verdict {
    issues: Vec<Issue>,
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    starting: BTreeSet<String>,
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    failing: BTreeSet<String>,
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    without_primary: BTreeSet<String>,
    #[serde(default)]
    missing_votes: MissingVotes,
}

impl Verdict {
    /// All issues, also those that others imply.
    #[must_use]
    pub fn issues(&self) -> &[Issue] {
        &self.issues
    }

    /// What needs attention.
    pub fn problems(&self) -> impl Iterator<Item = &Issue> {
        self.issues.iter().filter(|issue| issue.level == Level::Problem)
    }

    /// The problems for people to read. A failure that is the same on several nodes is listed once, with all of them as its node.
    /// Without quorum, what follows from that is left out.
    #[must_use]
    pub fn distinct_problems(&self) -> Vec<Issue> {
        let mut groups: Vec<(&Issue, Vec<&str>)> = Vec::new();
        let lacks_quorum = self.lacks_quorum();
        for problem in self.problems().filter(|problem| !(lacks_quorum && problem.follows_from_lost_quorum())) {
            let node = if let IssueKind::Failed { failure, .. } = &problem.what { Some(failure.node.as_str()) } else { None };
            match groups.iter_mut().find(|(first, _)| is_same_failure(first, problem)) {
                Some((_, nodes)) => nodes.extend(node),
                None => groups.push((problem, node.into_iter().collect())),
            }
        }
        let merged = |(first, nodes): (&Issue, Vec<&str>)| {
            let mut problem = first.clone();
            if let IssueKind::Failed { failure, .. } = &mut problem.what {
                failure.node = short_list(nodes.into_iter());
            }
            problem
        };
        groups.into_iter().map(merged).collect()
    }

    /// Whether the cluster has no quorum, and doesn't ignore that.
    fn lacks_quorum(&self) -> bool {
        self.issues.iter().any(|issue| issue.what == IssueKind::NoQuorum { is_ignored: false })
    }

    /// What is no problem, but good to know.
    pub fn notes(&self) -> impl Iterator<Item = &Issue> {
        // The resource runs well where it is, but its move will come as a surprise later.
        let is_waiting_move = |issue: &Issue| {
            matches!(issue.shortfall(), Some(Shortfall { wanted: Wanted::Move(_), hindrance: Hindrance::Fencing(_), .. }))
        };
        self.issues.iter().filter(move |issue| issue.level == Level::Note || is_waiting_move(issue))
    }

    /// The primitives that should run, and run nowhere.
    #[must_use]
    pub fn down(&self) -> BTreeSet<&str> {
        let is_down = |issue: &&Issue| matches!(issue.shortfall(), Some(Shortfall { wanted: Wanted::Running, .. }));
        self.issues.iter().filter(is_down).map(Issue::subject).collect()
    }

    /// The primitives that run nowhere yet, and that the cluster is about to start.
    #[must_use]
    pub fn starting(&self) -> &BTreeSet<String> {
        &self.starting
    }

    /// Keeps the issues for which a function returns true. It may change them.
    pub fn retain(&mut self, keeps: impl FnMut(&mut Issue) -> bool) {
        self.issues.retain_mut(keeps);
    }

    /// Without quorum, the missing nodes may be the majority, which runs the resources. Nobody should be told to confirm that they are off.
    pub(crate) fn drop_unsafe_confirmations(&mut self) {
        if self.lacks_quorum() {
            for issue in &mut self.issues {
                issue.remedy.take_if(|remedy| matches!(remedy, Remedy::ConfirmOff { .. }));
            }
        }
    }

    /// Drops the causes that may name constraints and attributes, for a user from whom access control lists hide those.
    pub fn hide_explanations(&mut self) {
        self.issues.retain(|issue| !matches!(issue.what, IssueKind::LeftoverMove(_)));
        for issue in &mut self.issues {
            issue.explanation.clear();
        }
    }

    pub(crate) fn sort_by_subject(&mut self) {
        self.issues.sort_by(|one, other| one.subject().cmp(other.subject()));
    }
}

/// Whether two issues are failures that differ only in their nodes and times.
fn is_same_failure(one: &Issue, other: &Issue) -> bool {
    let (IssueKind::Failed { failure, aftermath }, IssueKind::Failed { failure: second, aftermath: second_aftermath }) =
        (&one.what, &other.what)
    else {
        return false;
    };
    (&failure.resource, &failure.operation, aftermath) == (&second.resource, &second.operation, second_aftermath)
        && failure.node != second.node
        && one.remedy == other.remedy
        && one.cause() == other.cause()
}

impl Extend<Issue> for Verdict {
    fn extend<I: IntoIterator<Item = Issue>>(&mut self, issues: I) {
        self.issues.extend(issues);
        self.issues.sort_by(|one, other| one.rank().cmp(&other.rank()));
    }
}
