//! Finds promotions that would add a primary to one that the cluster can't demote.
//!
//! The scheduler promotes the instances with the best scores first, and only then counts a blocked or unmanaged primary (INST-49).

use super::held_primaries::rivals;
use crate::model::{Cluster, NodeId, Places, ResourceId, Role};

/// The nodes that must not get a primary, by primitive. The resources of the cluster have to be assigned.
pub(super) fn nodes(cluster: &Cluster) -> Places {
    let mut found = Places::new();
    for (clone, _) in cluster.resources.iter().filter(|(_, resource)| resource.promotable && resource.is_clone()) {
        if gets_too_many(cluster, clone) {
            for (primitive, node) in rivals(cluster, clone) {
                found.entry(primitive).or_default().insert(node);
            }
        }
    }
    found
}

fn gets_too_many(cluster: &Cluster, clone: ResourceId) -> bool {
    let (mut kept, mut planned, mut is_new) = (0, 0, false);
    for &instance in &cluster[clone].children {
        let leaves = cluster.leaves(instance);
        let mut parts = leaves.iter().map(|&leaf| &cluster[leaf]);
        let is_up = |&node: &NodeId| cluster[node].online && !cluster[node].unclean;
        if parts.clone().any(|part| !part.managed && part.role == Role::Promoted && part.active_on.iter().any(is_up)) {
            kept += 1;
        } else if let Some(part) = parts.find(|part| part.managed && part.next_role == Role::Promoted) {
            planned += 1;
            is_new |= part.role != Role::Promoted;
        }
    }
    kept > 0 && is_new && cluster[clone].clone_config().is_some_and(|config| kept + planned > config.promoted_max)
}
