//! What is well now, and would spoil the next failover: nodes that lack something, and votes that are missing.

use pengine::base_name;
use pengine::readiness::Unready;
use pengine::votes::VoteTrouble;

use super::{Issue, IssueKind, Remedy};

/// A failure on the same node has already shown the gap, so it is not told again.
pub(super) fn of_unready(unready: Vec<Unready>, known: &[Issue]) -> Vec<Issue> {
    let places = known.iter().filter_map(|issue| match &issue.what {
        IssueKind::Failed { failure, .. } => Some((base_name(&failure.resource), &failure.node)),
        IssueKind::Unusable { resource, node, .. } => Some((base_name(resource), node)),
        _ => None,
    });
    let places = Vec::from_iter(places);
    let new = unready.into_iter().filter(|found| !places.contains(&(&found.resource, &found.node)));
    new.map(|found| Issue::problem(IssueKind::Unready(found.clone()), Remedy::Prepare(Box::new(found)))).collect()
}

/// The issue of a cluster that has quorum.
pub(super) fn of_votes(trouble: VoteTrouble) -> Issue {
    let (is_expected, remedy) = (trouble.is_expected(), Remedy::RepairVotes(Box::new(trouble.clone())));
    if is_expected { Issue::note(IssueKind::Votes(trouble), remedy) } else { Issue::problem(IssueKind::Votes(trouble), remedy) }
}

/// The issue of a cluster without quorum, with the sum of its votes if that is known.
pub(super) fn no_quorum(is_ignored: bool, trouble: Option<VoteTrouble>) -> Issue {
    let explanation = trouble.as_ref().map(VoteTrouble::cause).unwrap_or_default();
    let remedy = trouble.map_or(Remedy::RestoreQuorum, |trouble| Remedy::RepairVotes(Box::new(trouble)));
    Issue { explanation, ..Issue::problem(IssueKind::NoQuorum { is_ignored }, remedy) }
}
