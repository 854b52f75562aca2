//! Finds the replicas that can't take over from their primary.

use std::collections::{BTreeMap, BTreeSet};

use pengine::report::document::{ClusterStatus, PrimitiveStatus, Role};
use pengine::wanted::ConfigurationView;
use pengine::{Cib, Settings, base_name};

use super::{Aftermath, Issue, IssueKind, Remedy};

/// Only notes, because a replica that has just started has such a score until it has caught up.
pub(super) fn outdated(status: &ClusterStatus) -> Vec<Issue> {
    let mut clones: BTreeMap<&str, Vec<&PrimitiveStatus>> = BTreeMap::new();
    for instance in status.primitives().into_iter().filter(|instance| instance.role > Role::Started) {
        clones.entry(base_name(&instance.name)).or_default().push(instance);
    }
    let issue = |(resource, instances): (&str, Vec<&PrimitiveStatus>)| {
        let (primaries, replicas): (Vec<_>, Vec<_>) = instances.into_iter().partition(|instance| instance.role == Role::Promoted);
        let nodes: Vec<String> = replicas.iter().flat_map(|replica| &replica.nodes).map(|node| node.name.clone()).collect();
        let is_alone = primaries.len() == 1 && !nodes.is_empty() && nodes.iter().all(|node| is_ruled_out(status, resource, node));
        let resource = is_alone.then(|| resource.to_owned())?;
        Some(Issue::note(IssueKind::OutdatedReplicas { resource: resource.clone(), nodes }, Remedy::Explain { resource }))
    };
    clones.into_iter().filter_map(issue).collect()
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

/// Whether an agent has set a negative promotion score on a node.
fn is_ruled_out(status: &ClusterStatus, resource: &str, node: &str) -> bool {
    let mut attributes = status.node_attributes.iter().flatten().filter(|own| own.node == node).flat_map(|own| &own.attributes);
    attributes.any(|attribute| attribute.name.strip_prefix("master-") == Some(resource) && attribute.value.starts_with('-'))
}
