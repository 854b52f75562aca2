//! The issues that failed operations cause.

use std::collections::{BTreeMap, BTreeSet};

use pengine::careful::{failed_promotions, remembers_failed_promotion};
use pengine::cib::Score;
use pengine::record::Entry;
use pengine::report::document::{ClusterStatus, FailedAction, PrimitiveStatus, Role};
use pengine::{Cib, Settings, base_name};
use pengine_control::Failure;

use super::{Aftermath, Issue, IssueKind, Remedy};

/// The exit status of an agent that lacks something it needs.
const NOT_INSTALLED: i32 = 5;

/// Whether an agent says with this exit status that its resource runs, but might fail soon.
#[must_use]
pub fn is_degraded(exit_status: i32) -> bool {
    matches!(exit_status, 190 | 191)
}

/// Operations that failed and are not forgotten, oldest first.
#[must_use]
pub fn failures(status: &ClusterStatus) -> Vec<Failure> {
    let counted = |resource: &str, node: &str| {
        let nodes = status.fail_counts.iter().flatten().filter(|at| at.node == node);
        let mut entries = nodes.flat_map(|at| &at.failures).filter(|entry| entry.resource == resource);
        entries.next().map(|entry| entry.fail_count)
    };
    let failure = |action: &FailedAction| {
        let suffix = format!("_{}_{}", action.operation, action.interval_ms);
        let resource = action.key.strip_suffix(&suffix).unwrap_or(&action.key).to_owned();
        let exit_status = i32::try_from(action.exit_status).unwrap_or(-1);
        let counted = counted(&resource, &action.node);
        let count = counted.filter(|count| !count.is_infinite()).and_then(|count| u64::try_from(count.value()).ok());
        Failure {
            // None means INFINITY, so a failure without a fail count, such as that of a probe, gets 0.
            count: if counted.is_none() { Some(0) } else { count },
            resource,
            operation: action.operation.clone(),
            interval_ms: u64::from(action.interval_ms),
            node: action.node.clone(),
            exit_status,
            exit_text: action.exit_text.clone(),
            reason: action.exit_reason.clone().unwrap_or_default(),
            at: action.last_change.unwrap_or(0),
        }
    };
    let mut failures: Vec<Failure> = status.failed_actions.iter().flatten().map(failure).collect();
    failures.sort_by_key(|failure| failure.at);
    failures
}

/// One issue for each node where a resource has failed, and one for each resource that is failed or blocked in another way.
pub(super) fn issues(cib: &Cib, status: &ClusterStatus) -> Vec<Issue> {
    let newest: BTreeMap<(String, String), Failure> =
        failures(status).into_iter().map(|failure| ((failure.resource.clone(), failure.node.clone()), failure)).collect();
    let mut by_name: BTreeMap<&str, Vec<&PrimitiveStatus>> = BTreeMap::new();
    for primitive in status.primitives_with_connections() {
        by_name.entry(primitive.name.as_str()).or_default().push(primitive);
    }
    let instances = |failure: &Failure| by_name.get(failure.resource.as_str()).map_or(&[][..], Vec::as_slice);
    let mut issues: Vec<Issue> = newest.values().map(|failure| of_failure(failure, instances(failure))).collect();
    let failed: BTreeSet<&str> = newest.keys().map(|(resource, _)| resource.as_str()).collect();
    let has_failed_probes = by_name.values().flatten().any(|instance| instance.failed_probe.is_some());
    let probes = if has_failed_probes { useless_probes(cib) } else { BTreeMap::new() };
    for (name, instances) in by_name.iter().filter(|(name, _)| !failed.contains(*name)) {
        issues.extend(instances.iter().find_map(|instance| without_failure(instance, probes.get(name).copied())));
    }
    issues.extend(unlisted_bans(status, &newest));
    issues
}

/// A handover and a planned restart of the daemon keep the fail counts of a node, but not its failed operations.
fn unlisted_bans(status: &ClusterStatus, listed: &BTreeMap<(String, String), Failure>) -> Vec<Issue> {
    let listed: BTreeSet<(&str, &str)> = listed.keys().map(|(resource, node)| (base_name(resource), node.as_str())).collect();
    let counts = status.fail_counts.iter().flatten().flat_map(|own| own.failures.iter().map(|entry| (own.node.as_str(), entry)));
    let bans = counts.filter(|(_, entry)| {
        !entry.orphaned && entry.migration_threshold > Score::ZERO && entry.fail_count >= entry.migration_threshold
    });
    let bans: BTreeSet<(&str, &str)> = bans.map(|(node, entry)| (base_name(&entry.resource), node)).collect();
    let note = |&(resource, node): &(&str, &str)| {
        let remedy = Remedy::Cleanup { resource: resource.to_owned(), node: Some(node.to_owned()) };
        Issue::note(IssueKind::BannedByFailCount { resource: resource.to_owned(), node: node.to_owned() }, remedy)
    };
    bans.difference(&listed).map(note).collect()
}

/// The failed promotions that no other issue shows. They still keep a primary from moving to their nodes.
pub(super) fn unlisted_promotions(cib: &Cib, settings: &Settings, known: &[Issue]) -> std::vec::IntoIter<Issue> {
    let mut found = Vec::new();
    for (resource, nodes) in remembers_failed_promotion(cib).then(|| failed_promotions(cib, settings)).into_iter().flatten() {
        let is_listed = |node: &String| {
            known.iter().filter(|issue| base_name(issue.subject()) == resource).any(|issue| match &issue.what {
                IssueKind::Failed { failure, .. } => failure.node == *node,
                IssueKind::PassedOver { nodes, .. } => nodes.contains(node),
                _ => false,
            })
        };
        for node in nodes.into_iter().filter(|node| !is_listed(node)) {
            let remedy = Remedy::Cleanup { resource: resource.clone(), node: Some(node.clone()) };
            found.push(Issue::problem(IssueKind::FailedPromotion { resource: resource.clone(), node }, remedy));
        }
    }
    found.into_iter()
}

fn of_failure(failure: &Failure, instances: &[&PrimitiveStatus]) -> Issue {
    let Failure { resource, node, .. } = failure.clone();
    // A cleanup on all nodes would also try a failed promotion again, and demote the primary for it.
    let has_primary = instances.iter().any(|instance| instance.role == Role::Promoted);
    let remedy = Remedy::Cleanup { resource: base_name(&resource).to_owned(), node: has_primary.then(|| node.clone()) };
    let aftermath = aftermath(failure, instances);
    let what = if aftermath != Aftermath::Blocked && failure.exit_status == NOT_INSTALLED {
        IssueKind::Unusable { resource, node, is_not_installed: true, reason: reason_of(failure).to_owned() }
    } else {
        IssueKind::Failed { failure: failure.clone(), aftermath }
    };
    Issue::problem(what, (aftermath != Aftermath::Degraded).then_some(remedy))
}

/// The agent's message, or else the meaning of its exit status.
pub(super) fn reason_of(failure: &Failure) -> &str {
    if failure.reason.is_empty() { &failure.exit_text } else { &failure.reason }
}

fn aftermath(failure: &Failure, instances: &[&PrimitiveStatus]) -> Aftermath {
    let any = |holds: &dyn Fn(&PrimitiveStatus) -> bool| instances.iter().any(|instance| holds(instance));
    let is_there = |instance: &PrimitiveStatus| instance.nodes.iter().any(|node| node.name == failure.node);
    let is_online = |instance: &PrimitiveStatus| instance.nodes.iter().any(|node| node.online);
    let is_healthy = |instance: &PrimitiveStatus| is_online(instance) && !instance.failed;
    let is_same = |instance: &PrimitiveStatus| is_there(instance) || instances.len() == 1;
    // An instance whose promotion has failed counts as promoted until it is demoted, but it doesn't serve.
    let is_primary = |instance: &PrimitiveStatus| instance.role == Role::Promoted && !(instance.failed && is_there(instance));
    match () {
        () if is_degraded(failure.exit_status) && any(&is_healthy) => Aftermath::Degraded,
        () if any(&|instance| instance.blocked && (instance.nodes.is_empty() || is_there(instance))) => Aftermath::Blocked,
        () if any(&|instance| instance.failure_ignored) => Aftermath::Ignored,
        () if failure.operation == "promote" && !any(&is_primary) => Aftermath::NotPromoted,
        () if any(&|instance| instance.pending.is_some() && is_online(instance) && is_same(instance)) => Aftermath::Recovering,
        () if any(&|instance| is_healthy(instance) && is_same(instance)) => Aftermath::Recovered,
        () if any(&|instance| is_online(instance) && is_there(instance)) => Aftermath::NotRecovered,
        () if any(&is_healthy) => Aftermath::RunsElsewhere,
        () if any(&is_online) => Aftermath::NotRecovered,
        () if any(&|instance| instance.active) => Aftermath::Unknown,
        () => Aftermath::Down,
    }
}

/// A node, and the entry of a probe which found that a resource can't run there.
type Probe<'c> = (&'c str, Entry<'c>);

/// Such probes by resource. They don't count as failures (HIST-31).
fn useless_probes(cib: &Cib) -> BTreeMap<&str, Probe<'_>> {
    let mut found = BTreeMap::new();
    for state in cib.root().children_named("status").flat_map(|status| status.children_named("node_state")) {
        let useless = Entry::all_below(state).filter(Entry::is_masked_probe);
        found.extend(useless.filter_map(|probe| Some((probe.element().parent()?.id()?, (state.attr("uname")?, probe)))));
    }
    found
}

fn without_failure(primitive: &PrimitiveStatus, probe: Option<Probe<'_>>) -> Option<Issue> {
    let resource = primitive.name.clone();
    // The scheduler takes what runs in a guest for failed when the host is lost. Nobody knows that, and the shortfalls say so.
    let is_unknown = !primitive.nodes.is_empty() && primitive.nodes.iter().all(|node| !node.online);
    let what = if primitive.blocked || (primitive.failed && !is_unknown) {
        IssueKind::Faulty { resource, is_blocked: primitive.blocked, is_on_several: primitive.nodes.len() > 1 }
    } else {
        let (meaning, (node, entry)) = primitive.failed_probe.as_deref().zip(probe)?;
        let reason = entry.reason().unwrap_or(meaning).to_owned();
        IssueKind::Unusable { resource, node: node.to_owned(), is_not_installed: entry.is_not_installed(), reason }
    };
    Some(Issue::problem(what, Remedy::cleanup(&primitive.name)))
}
