//! Finds the replicas that can't take over from their primary.

use std::collections::BTreeSet;

use pengine::report::document::ClusterStatus;
use pengine::wanted::{ConfigurationView, Fitness, Redundancy};
use pengine::{Cib, Settings, base_name};

use super::{Aftermath, Issue, IssueKind, Remedy};

/// The ends of the node attributes in which a program says why a primary doesn't serve, what an instance needs, and what is only worth
/// knowing about it. They begin with the id of the primitive.
const OUTAGE: &str = "-outage";
const REPAIR: &str = "-repair";
const NOTE: &str = "-note";

/// What a promotable resource lacks of its redundancy. That is only a note while an administrator has chosen it, or a replica may
/// still catch up.
pub(super) fn issues(redundancy: &Redundancy, status: &ClusterStatus) -> Vec<Issue> {
    let resource = || redundancy.resource.clone();
    let explain = || Remedy::Explain { resource: resource() };
    let [mut unfit, mut catching_up] = [Fitness::Unfit, Fitness::CatchingUp].map(|fitness| redundancy.those(fitness));
    let mut issues = Vec::new();
    if redundancy.is_lost() {
        let [offline, out_of_service, unready] =
            [Fitness::Offline, Fitness::OutOfService, Fitness::Unready].map(|fitness| Vec::from_iter(redundancy.those(fitness)));
        let is_lasting = !unfit.is_empty() || !unready.is_empty() || catching_up.is_empty() && !offline.is_empty();
        let outdated = Vec::from_iter(&std::mem::take(&mut unfit) | &std::mem::take(&mut catching_up));
        let what = IssueKind::NoCandidate { resource: resource(), outdated, offline, out_of_service, unready };
        issues.push(if is_lasting { Issue::problem(what, explain()) } else { Issue::note(what, explain()) });
    }
    for own in status.node_attributes.iter().flatten() {
        let value = |end| {
            own.attributes.iter().find(|at| at.name.strip_suffix(end) == Some(&redundancy.resource)).map(|at| at.value.clone())
        };
        let node = || own.node.clone();
        issues
            .extend(value(NOTE).map(|text| Issue::note(IssueKind::AgentNote { resource: resource(), node: node(), text }, None)));
        if let Some(explanation) = value(OUTAGE).filter(|_| redundancy.nodes.get(&own.node) == Some(&Fitness::Primary)) {
            issues.push(Issue {
                explanation,
                ..Issue::problem(IssueKind::BlockedPrimary { resource: resource(), node: node() }, None)
            });
        }
        let Some(explanation) = value(REPAIR) else { continue };
        unfit.remove(&own.node);
        catching_up.remove(&own.node);
        let what = match redundancy.nodes.get(&own.node) {
            Some(Fitness::Primary) => IssueKind::ImpairedPrimary { resource: resource(), node: node() },
            _ => IssueKind::UnfitReplica { resource: resource(), node: node() },
        };
        issues.push(Issue { explanation, ..Issue::problem(what, None) });
    }
    // Without a primary there is nothing to follow, and that is an issue of its own.
    if !redundancy.those(Fitness::Primary).is_empty() {
        let what = |node| IssueKind::UnfitReplica { resource: resource(), node };
        issues.extend(unfit.into_iter().map(|node| Issue::problem(what(node), explain())));
        issues.extend(catching_up.into_iter().map(|node| Issue::note(what(node), None)));
    }
    issues
}

/// Notes for the failed instances that stay down, where the usual cleanup may not be enough.
pub(super) fn may_need_repair(cib: &Cib, settings: &Settings, issues: &[Issue]) -> Vec<Issue> {
    let down = issues.iter().filter_map(|issue| match &issue.what {
        IssueKind::Failed { failure, aftermath: Aftermath::RunsElsewhere | Aftermath::Down } => {
            Some((base_name(&failure.resource), &failure.node))
        }
        _ => None,
    });
    let down: BTreeSet<(&str, &String)> = down.collect();
    if down.is_empty() {
        return Vec::new();
    }
    let view = ConfigurationView::of(cib, settings);
    let note = |(resource, node): (&str, &String)| {
        Issue::note(IssueKind::MayNeedRepair { resource: resource.to_owned(), node: node.clone() }, None)
    };
    down.into_iter().filter(|(resource, _)| view.needs_repair_after_switchover(resource)).map(note).collect()
}
