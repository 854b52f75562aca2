//! Location constraints: their scores go into the tables of the resources (PLACE-40, PLACE-41).

use crate::cib::Score;
use crate::model::{Cause, Discovery, Group, Kind, LocationId, NodeId, ResourceId, Role, SchedulerState, add_exactly};

/// Applies all location constraints, the latest first.
pub fn apply_all(run: &mut SchedulerState<'_>) {
    for id in run.cluster.locations.ids().rev() {
        let resource = run[id].resource;
        apply(run, id, resource);
    }
}

/// Applies a location constraint to a resource and to what it consists of.
pub fn apply(run: &mut SchedulerState<'_>, id: LocationId, resource: ResourceId) {
    let nodes = run[id].nodes.clone();
    apply_here(run, id, resource, &nodes);
    match run[resource].kind.clone() {
        Kind::Primitive => {}
        Kind::Group(group) => apply_to_members(run, id, resource, group, &nodes),
        Kind::Clone(_) => {
            for instance in run[resource].children.clone() {
                apply(run, id, instance);
            }
        }
        Kind::Bundle(bundle) => {
            for replica in &bundle.replicas {
                for part in [replica.container, replica.ip].into_iter().flatten() {
                    apply(run, id, part);
                }
            }
            // The scores of the clone inside don't change, but its roles are chosen by them (INST-86).
            if let Some(inner) = bundle.inner
                && run[id].role == Some(Role::Promoted)
            {
                run[inner].locations.push(id);
            }
        }
    }
}

/// In a colocated group only the first member gets the scores. The others get the nodes, with a score of zero.
fn apply_to_members(run: &mut SchedulerState<'_>, id: LocationId, resource: ResourceId, group: Group, nodes: &[(NodeId, Score)]) {
    let zero_scores: Vec<_> = nodes.iter().rev().map(|&(node, _)| (node, Score::ZERO)).collect();
    for (index, member) in run[resource].children.clone().into_iter().enumerate() {
        apply_here(run, id, member, if group.collocated && index > 0 { &zero_scores } else { nodes });
    }
}

fn apply_here(run: &mut SchedulerState<'_>, id: LocationId, resource: ResourceId, nodes: &[(NodeId, Score)]) {
    if !concerns(run, id, resource) {
        return;
    }
    let discovery = run[id].discovery;
    for &(node, score) in nodes {
        add_exactly(run, resource, node, score, Cause::Location(id));
        if let Some(entry) = run.cluster.allowed.table_mut(resource).get_mut(node)
            && entry.discovery < discovery
        {
            entry.discovery = discovery;
            if discovery == Discovery::Exclusive {
                run[resource].exclusive_discovery = true;
            }
        }
    }
}

/// Returns whether a location constraint counts for a resource. One with a role counts only if that is the resource's next role.
pub(super) fn concerns(run: &SchedulerState<'_>, id: LocationId, resource: ResourceId) -> bool {
    run[id].role.is_none_or(|role| run[resource].next_role == role)
}
