//! Promotion scores. Agents set them as node attributes, to say where an instance should be promoted (INST-31, INST-32).

use crate::cib::Score;
use crate::model::{NodeId, ResourceId, SchedulerState};

/// Returns a resource's promotion score on a node, or nothing if no agent has set one. A group has the sum of its members'
/// scores, which may be greater than infinity (INST-31).
pub(super) fn promotion_score(run: &SchedulerState<'_>, resource: ResourceId, node: NodeId) -> Option<i32> {
    if run[resource].is_group() {
        let members = run[resource].children.iter();
        return members.filter_map(|&member| promotion_score(run, member, node)).reduce(i32::saturating_add);
    }
    let text = attribute(run, resource, node).filter(|_| applies(run, resource, node))?;
    Some(Score::parse(text, run.cluster.options.health_words).unwrap_or_default().value())
}

/// Returns the promotion score that a primitive's agent has set on a node, also if it is for another instance of the same clone.
pub fn agent_score(run: &SchedulerState<'_>, resource: ResourceId, node: NodeId) -> Option<Score> {
    let text = attribute(run, resource, node)?;
    Some(Score::parse(text, run.cluster.options.health_words).unwrap_or_default())
}

/// Returns whether the score on a node is for this instance, not for another one of the same clone (INST-32).
fn applies(run: &SchedulerState<'_>, id: ResourceId, node: NodeId) -> bool {
    let resource = &run[id];
    if run.cluster.allowed[id].score(node).is_none_or(Score::is_negative) {
        return false;
    }
    let is_active = |at: &ResourceId| run[*at].active_on.contains(&node);
    if !resource.unique {
        let namesakes = namesakes(run, id);
        match namesakes.iter().find(|at| is_active(at)) {
            Some(&active) if active == id => return true,
            Some(_) => {}
            None if namesakes.iter().any(|&at| run[at].known_on.contains(node)) => return true,
            None => {}
        }
    }
    let is_new = resource.active_on.is_empty() && resource.known_on.is_empty();
    is_new || is_active(&id) || resource.known_on.contains(node)
}

/// Returns the primitives with the same base name in all instances of a clone.
fn namesakes(run: &SchedulerState<'_>, id: ResourceId) -> Vec<ResourceId> {
    let instances = run[run.cluster.top_of(id)].children.iter();
    let leaves = instances.flat_map(|&instance| run.cluster.leaves(instance));
    leaves.filter(|&at| run[at].xml_id == run[id].xml_id).collect()
}

/// Returns the node attribute that the agent sets. Its name contains that of the resource in the history, or the name without
/// number.
fn attribute<'r>(run: &'r SchedulerState<'_>, id: ResourceId, node: NodeId) -> Option<&'r str> {
    let resource = &run[id];
    let node = attribute_node(run, id, node)?;
    let name = resource.history_name.as_deref().unwrap_or(&resource.id);
    let value = run[node].attribute(&format!("master-{name}"));
    let base = resource.id.rsplit_once(':').map(|(base, _)| base).filter(|_| !resource.unique);
    value.or_else(|| run[node].attribute(&format!("master-{}", base?)))
}

/// Returns the node whose attributes count: with `container-attribute-target=host` the host of a guest or bundle node.
fn attribute_node(run: &SchedulerState<'_>, id: ResourceId, node: NodeId) -> Option<NodeId> {
    if run[id].meta("container-attribute-target") != Some("host") || !run.cluster.is_guest(node) {
        return Some(node);
    }
    let launcher = run.cluster.launcher_of(node)?;
    if run[id].unassigned { run[launcher].active_on.first().copied() } else { run[launcher].assigned }
}
