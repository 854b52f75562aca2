//! The metrics of each node, resource and problem. Labels have only names and keywords, because a text might have a secret.

use std::collections::{BTreeMap, BTreeSet};

use pengine::base_name;
use pengine::outcome::{EffectKind, Groups};
use pengine::report::document;
use pengine::wanted::Redundancy;
use pengine_control::{ClusterStatus, NodeStatus};

use super::Overview;
use super::metric_family::MetricFamily;
use crate::verdict::{IssueKind, Verdict};

impl Overview<'_> {
    pub(in crate::core) fn labelled_metrics(&self) -> String {
        let (verdict, reading) = self.verdict_with_reading();
        let (read, status) = (&reading.status, self.status_without_text(&reading.status));
        let families = [outages(&status, &verdict), instances(&status)];
        let families = of_nodes(&status)
            .into_iter()
            .chain(families)
            .chain(settings(read))
            .chain([candidates(&reading.redundancy)])
            .chain(self.replication_metrics(&reading.redundancy))
            .chain(named_problems(&verdict));
        families.chain([fail_counts(read), problems(&verdict)]).map(|family| family.to_string()).collect()
    }
}

/// A gauge that says for each name whether something holds.
fn flags<'s>(
    name: &'static str,
    help: &str,
    label: &str,
    all: impl IntoIterator<Item = (&'s str, bool)>,
) -> MetricFamily<'static> {
    let mut family = MetricFamily::new("gauge", name, help);
    for (subject, holds) in all {
        family.add(&[(label, subject)], u8::from(holds));
    }
    family
}

fn of_nodes(status: &ClusterStatus) -> [MetricFamily<'static>; 4] {
    let family = |name, help, holds: fn(&NodeStatus) -> bool| {
        flags(name, help, "node", status.nodes.iter().map(|node| (node.name.as_str(), holds(node))))
    };
    [
        family("node_online", "Whether a node is online.", |node| node.online),
        family("node_standby", "Whether a node is in standby.", |node| node.standby),
        family("node_maintenance", "Whether a node is in maintenance.", |node| node.maintenance),
        family("node_unclean", "Whether a node has to be fenced.", |node| node.unclean),
    ]
}

fn outages(status: &ClusterStatus, verdict: &Verdict) -> MetricFamily<'static> {
    let outage = verdict.outage_for_clients(status, &Groups::default());
    let down = outage.resources(EffectKind::is_outage);
    let all: BTreeSet<&str> = status.resources.iter().map(|found| base_name(&found.id)).chain(down.iter().copied()).collect();
    let help = "Whether a resource that should run is down, has no primary, or was only active on lost nodes.";
    flags("resource_outage", help, "resource", all.into_iter().map(|resource| (resource, down.contains(resource))))
}

fn instances(status: &ClusterStatus) -> MetricFamily<'static> {
    let mut counts: BTreeMap<[&str; 3], usize> = BTreeMap::new();
    for instance in &status.resources {
        let Some(node) = &instance.node else { continue };
        let state = match () {
            () if status.is_unknown(instance) => "Unknown",
            () if instance.blocked => "Blocked",
            () if instance.failed => "Failed",
            () => instance.role.as_str(),
        };
        *counts.entry([base_name(&instance.id), node, state]).or_default() += 1;
    }
    let mut family = MetricFamily::new("gauge", "resource_instances", "Active instances of a resource on a node, by state.");
    for ([resource, node, state], count) in counts {
        family.add(&[("resource", resource), ("node", node), ("state", state)], count);
    }
    family
}

fn settings(read: &document::ClusterStatus) -> [MetricFamily<'static>; 2] {
    let primitives = read.primitives();
    let family = |name, help, holds: fn(&document::PrimitiveStatus) -> bool| {
        let mut of_all_instances: BTreeMap<&str, bool> = BTreeMap::new();
        for primitive in &primitives {
            *of_all_instances.entry(base_name(&primitive.id)).or_insert(true) &= holds(primitive);
        }
        flags(name, help, "resource", of_all_instances)
    };
    [
        family("resource_disabled", "Whether a resource is stopped on purpose.", |primitive| primitive.disabled),
        family("resource_managed", "Whether the cluster may start and stop all instances of a resource.", |primitive| {
            primitive.managed
        }),
    ]
}

fn fail_counts(read: &document::ClusterStatus) -> MetricFamily<'static> {
    // The instances of a unique clone have counts of their own, and Prometheus rejects a repeated series.
    let mut highest = BTreeMap::new();
    for own in read.fail_counts.iter().flatten() {
        for entry in &own.failures {
            let count = highest.entry((base_name(&entry.resource), own.node.as_str())).or_insert(0);
            *count = entry.fail_count.value().max(*count);
        }
    }
    let help = "The fail count of a resource on a node, if it has one. INFINITY is 1000000.";
    let mut family = MetricFamily::new("gauge", "resource_fail_count", help);
    for ((resource, node), count) in highest {
        family.add(&[("resource", resource), ("node", node)], count);
    }
    family
}

fn problems(verdict: &Verdict) -> MetricFamily<'static> {
    let mut counts: BTreeMap<_, usize> = BTreeMap::new();
    for issue in verdict.problems() {
        *counts.entry((issue.what.category(), base_name(issue.subject()), issue.is_critical())).or_default() += 1;
    }
    let mut family = MetricFamily::new("gauge", "problem", "Problems that the status names, by kind and by resource or node.");
    for ((kind, subject, is_critical), count) in counts {
        // The kind has the same name as in the JSON of the status.
        let kind = serde_json::json!(kind);
        let severity = if is_critical { "critical" } else { "warning" };
        family.add(&[("kind", kind.as_str().unwrap_or_default()), ("subject", subject), ("severity", severity)], count);
    }
    family
}

fn candidates(all: &[Redundancy]) -> MetricFamily<'static> {
    let mut family = MetricFamily::new("gauge", "resource_candidates", "Replicas that could take over from the primary now.");
    for redundancy in all {
        family.add(&[("resource", &redundancy.resource)], redundancy.successors());
    }
    family
}

/// The problems that have an alert of their own.
fn named_problems(verdict: &Verdict) -> [MetricFamily<'static>; 4] {
    let subjects = |is_meant: fn(&IssueKind) -> bool| {
        BTreeMap::from_iter(verdict.problems().filter(|issue| is_meant(&issue.what)).map(|issue| (issue.subject(), true)))
    };
    let weakened = subjects(|what| matches!(what, IssueKind::NoCandidate { .. } | IssueKind::UnfitReplica { .. }));
    let looping = subjects(|what| matches!(what, IssueKind::FencingLoop { .. }));
    let mut unready =
        MetricFamily::new("gauge", "resource_unready", "Whether a node lacks something that it needs to take a resource over.");
    let mut lacks_vote =
        MetricFamily::new("gauge", "vote_missing", "Whether the cluster has quorum, but lacks a vote that it should have.");
    lacks_vote.add(&[], u8::from(verdict.problems().any(|issue| matches!(issue.what, IssueKind::Votes(_)))));
    for issue in verdict.problems() {
        if let IssueKind::Unready(found) = &issue.what {
            unready.add(&[("resource", &found.resource), ("node", &found.node)], 1);
        }
    }
    [
        unready,
        lacks_vote,
        flags("resource_redundancy_lost", "Whether a replica stays unfit, or none could take over.", "resource", weakened),
        flags("node_fencing_loop", "Whether a node was fenced repeatedly for the same failed stop.", "node", looping),
    ]
}
