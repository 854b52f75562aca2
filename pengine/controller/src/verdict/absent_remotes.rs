//! Names a remote node that is off once, and not for each cluster node that has failed to connect to it.

use pengine::Cib;
use pengine::careful::Idleness;
use pengine_control::Failure;

use super::failures::reason_of;
use super::{Issue, IssueKind, Level, Remedy};

/// Puts one issue in the place of the failed starts of each such connection.
pub(super) fn summarize(cib: &Cib, issues: &mut Vec<Issue>) {
    for state in cib.root().children_named("status").flat_map(|status| status.children_named("node_state")) {
        let (Some(node), Some(idleness @ (Idleness::Left | Idleness::Fenced))) = (state.attr("uname"), Idleness::of(state))
        else {
            continue;
        };
        let own = issues.iter().filter(|issue| issue.subject() == node);
        let Some(newest) = own.filter_map(failed_start).max_by_key(|failure| failure.at) else { continue };
        let what = IssueKind::AbsentRemote {
            node: node.to_owned(),
            was_fenced: idleness == Idleness::Fenced,
            reason: reason_of(newest).to_owned(),
        };
        for issue in issues.iter_mut().filter(|issue| issue.subject() == node && failed_start(issue).is_some()) {
            issue.level = Level::Implied;
        }
        issues.push(Issue::problem(what, Remedy::cleanup(node)));
    }
}

fn failed_start(issue: &Issue) -> Option<&Failure> {
    match &issue.what {
        IssueKind::Failed { failure, .. } if failure.operation == "start" => Some(failure),
        _ => None,
    }
}
