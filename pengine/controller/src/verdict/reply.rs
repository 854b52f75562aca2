//! A verdict as the socket has always carried it: lists of sentences.

use pengine_control::{Health, Problem, ProblemKind, ReplyDetails};

use super::{Issue, IssueKind, Level, Verdict};

impl From<&Issue> for Problem {
    fn from(issue: &Issue) -> Self {
        Self {
            kind: issue.what.category(),
            subject: issue.subject().to_owned(),
            text: issue.what.to_string(),
            cause: issue.cause(),
            remedy: issue.remedy.as_ref().map(ToString::to_string).unwrap_or_default(),
        }
    }
}

/// Released programs look for options without effect among the problems.
fn is_listed_as_problem(issue: &Issue) -> bool {
    issue.level == Level::Problem || issue.what.category() == ProblemKind::UnheededOption
}

/// The reply to a request for the health of a cluster.
#[must_use]
pub fn to_reply(verdict: &Verdict) -> (Health, ReplyDetails) {
    let failed_fencing = verdict.issues.iter().filter_map(|issue| match &issue.what {
        IssueKind::FailedFencing { failure, .. } => Some(failure.clone()),
        _ => None,
    });
    let problems = verdict.issues.iter().filter(|issue| is_listed_as_problem(issue)).map(Problem::from).collect();
    let mut details = ReplyDetails::default();
    details.notes = verdict.notes().filter(|note| !is_listed_as_problem(note)).map(Problem::from).collect();
    details.verdict = serde_json::to_value(verdict).ok();
    (Health { problems, failed_fencing: failed_fencing.collect(), local_copy: None }, details)
}

/// The verdict in such a reply. A daemon of another version may send unknown values. Then its sentences are used.
#[must_use]
pub fn from_reply(health: &Health, details: &ReplyDetails) -> Verdict {
    if let Some(Ok(verdict)) = details.verdict.clone().map(serde_json::from_value) {
        return verdict;
    }
    let problems = health.problems.iter().map(|problem| Issue::reported(problem, problem.kind == ProblemKind::UnheededOption));
    Verdict {
        issues: problems.chain(details.notes.iter().map(|note| Issue::reported(note, true))).collect(),
        ..Verdict::default()
    }
}
