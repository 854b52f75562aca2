//! Finds location constraints that contradict each other, and resources that no node is allowed for.

use rustc_hash::{FxHashMap, FxHashSet};

use super::Code;
use super::collector::FindingCollector;
use super::constraint_view::{ConstraintView, fixed_locations};
use crate::model::{Cluster, NodeId, ResourceId};

pub(super) fn check(collector: &mut FindingCollector<'_>, view: &ConstraintView<'_>) {
    check_contradictions(collector, view.cluster);
    if view.cluster.options.symmetric_cluster {
        check_bans(collector, view);
    } else {
        check_permissions(collector, view.cluster);
    }
}

/// Finds nodes that a resource has to be on and is banned from.
fn check_contradictions(collector: &mut FindingCollector<'_>, cluster: &Cluster) {
    let mut required: FxHashMap<(ResourceId, NodeId), &str> = FxHashMap::default();
    let fixed: Vec<_> = fixed_locations(cluster, collector).collect();
    for &(resource, (node, id), _) in fixed.iter().filter(|(_, _, score)| score.is_infinite()) {
        required.insert((resource, node), id);
    }
    for &(resource, (node, id), _) in fixed.iter().filter(|(_, _, score)| score.is_minus_infinite()) {
        let Some(requirement) = required.get(&(resource, node)).and_then(|id| collector.element(id)) else { continue };
        let Some(ban) = collector.element(id) else { continue };
        let (resource, node) = (&cluster[resource].id, &cluster[node].name);
        let message = format!(
            "{resource} is banned from {node} by this constraint, but another constraint requires it to run \
            there"
        );
        collector.note_pair(Code::ContradictingLocations, ban, (requirement, "this has no effect"), message);
    }
}

/// Finds resources that are banned from every node.
fn check_bans(collector: &mut FindingCollector<'_>, view: &ConstraintView<'_>) {
    let cluster = view.cluster;
    for &resource in view.bans.keys() {
        if cluster.bundle_of(resource).is_some_and(|bundle| bundle != resource) {
            continue;
        }
        let bans = cluster.ancestry(resource).filter_map(|at| view.bans.get(&at));
        let banned: FxHashSet<NodeId> = bans.flatten().copied().collect();
        if view.are_all(&banned) {
            note_nowhere(collector, cluster, resource, "it is banned from every node");
        }
    }
}

/// Finds resources of an opt-in cluster that no constraint allows on any node.
fn check_permissions(collector: &mut FindingCollector<'_>, cluster: &Cluster) {
    let Some(mut allowed) = resources_with_rules(collector, cluster) else { return };
    for (_, location) in cluster.locations.iter() {
        if location.nodes.iter().any(|(_, score)| !score.is_negative()) {
            allowed.insert(cluster.outermost_of(location.resource));
        }
    }
    for &resource in cluster.top.iter().filter(|top| !allowed.contains(top)) {
        note_nowhere(collector, cluster, resource, "the cluster is opt-in, and no constraint allows it anywhere");
    }
}

/// The resources that a rule may allow at some time; `None` if a pattern makes that unclear.
fn resources_with_rules(collector: &FindingCollector<'_>, cluster: &Cluster) -> Option<FxHashSet<ResourceId>> {
    let mut found = FxHashSet::default();
    for location in collector.named("rsc_location").filter(|at| at.children().any(|child| child.has_tag_name("rule"))) {
        if location.has_attribute("rsc-pattern") {
            return None;
        }
        let members = location.descendants().filter(|at| at.has_tag_name("resource_ref")).map(|at| at.attribute("id"));
        for name in members.chain([location.attribute("rsc")]).flatten() {
            found.insert(cluster.outermost_of(cluster.find_for_constraint(name)?));
        }
    }
    Some(found)
}

fn note_nowhere(collector: &mut FindingCollector<'_>, cluster: &Cluster, resource: ResourceId, why: &str) {
    let name = &cluster[resource].xml_id;
    // Implicit resources, and those known from the history only, aren't in the configuration.
    if let Some(element) = collector.element(name) {
        collector.note(Code::RunsNowhere, element, "id", format!("{name} can run nowhere: {why}"));
    }
}
