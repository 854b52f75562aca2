//! Keeps the primary when a clone gets fewer instances.
//!
//! The scheduler gives out instances in the order of the node states, and stops those on the last nodes, even the primary. So its node
//! comes first.

use std::collections::BTreeSet;

use crate::model::{Cluster, Role};

/// The nodes of primaries that count as too many, because their anonymous clone runs on more nodes than it has instances.
pub(super) fn nodes(cluster: &Cluster) -> BTreeSet<String> {
    let resources = cluster.resources.iter().map(|(_, resource)| resource);
    let surplus = resources.filter(|resource| resource.removed && resource.parent.is_some() && !resource.unique);
    let primaries = surplus.filter(|instance| instance.role == Role::Promoted);
    primaries.flat_map(|instance| &instance.active_on).map(|&node| cluster[node].name.clone()).collect()
}
