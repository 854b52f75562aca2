//! Keeps the serving primary when a probe finds a further one, as on a node that returns after a failover (NODE-101).
//!
//! The scheduler would choose between the two by their scores, and the one that was found lacks all writes since that failover.

use super::placement::has_monitor;
use crate::analysis::record::Entry;
use crate::model::{NodeId, Places, ResourceId, Role, SchedulerState};

/// The nodes of the primaries that have to give up their role, by primitive.
pub(super) fn nodes(run: &SchedulerState<'_>) -> Places {
    let (cluster, mut found) = (&run.cluster, Places::new());
    for (_, clone) in cluster.resources.iter().filter(|(_, resource)| resource.promotable) {
        let Some(most) = clone.clone_config().map(|config| config.promoted_max as usize) else { continue };
        let primaries = || clone.children.iter().copied().filter(|&instance| cluster.role_of(instance) == Role::Promoted);
        if primaries().count() <= most || primaries().filter(|&instance| is_serving(run, instance)).count() < most {
            continue;
        }
        for leaf in primaries().flat_map(|instance| cluster.leaves(instance)).filter(|&leaf| cluster[leaf].managed) {
            if let Some(node) = promoted_on(run, leaf).filter(|&node| was_only_probed(run, leaf, node)) {
                found.entry(cluster[leaf].xml_id.clone()).or_default().insert(cluster[node].name.clone());
            }
        }
    }
    found
}

/// The node of a primary that has not failed.
fn promoted_on(run: &SchedulerState<'_>, leaf: ResourceId) -> Option<NodeId> {
    let &[node] = &run[leaf].active_on[..] else { return None };
    (run[leaf].role == Role::Promoted && !run[leaf].failed && run[node].is_online_clean()).then_some(node)
}

fn was_only_probed(run: &SchedulerState<'_>, leaf: ResourceId, node: NodeId) -> bool {
    let tells_no_more = |entry: Entry<'_>| entry.is_probe() || entry.is_pending() || entry.operation() == "notify";
    run.history_on(leaf, node).is_some_and(|history| Entry::all_in(history).all(tells_no_more))
}

/// A promotion proves that only if there is no monitor to ask. Maintenance ends the monitors, and somebody may have changed the roles
/// by hand meanwhile.
fn is_serving(run: &SchedulerState<'_>, instance: ResourceId) -> bool {
    run.cluster.leaves(instance).into_iter().all(|leaf| {
        let Some(history) = promoted_on(run, leaf).and_then(|node| run.history_on(leaf, node)) else { return false };
        let is_proof = |entry: Entry<'_>| {
            entry.has_succeeded()
                && entry.reported_role() == Some(Role::Promoted)
                && (entry.interval_ms() > 0 || !entry.is_probe() && !has_monitor(run, leaf))
        };
        Entry::all_in(history).any(is_proof)
    })
}
