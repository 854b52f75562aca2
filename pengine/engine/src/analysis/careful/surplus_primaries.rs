//! Keeps the primary when a clone gets fewer instances.
//!
//! The scheduler gives out instances in the order of the node states, and stops those on the last nodes, even the primary. So its node
//! comes first.

use std::collections::BTreeSet;

use crate::model::{BanReason, Role, SchedulerState};

/// The nodes of primaries that count as too many, because their anonymous clone runs on more nodes than it has instances.
pub(super) fn nodes(run: &SchedulerState<'_>) -> BTreeSet<String> {
    let resources = run.cluster.resources.iter().map(|(_, resource)| resource);
    let surplus = resources.filter(|resource| resource.removed && resource.parent.is_some() && !resource.unique);
    let mut found = BTreeSet::new();
    for primary in surplus.filter(|instance| instance.role == Role::Promoted) {
        let names = primary.active_on.iter().map(|&node| &run[node].name);
        // If a leftover primary came first, the serving one could be the one that is too many.
        found.extend(names.filter(|name| !run.precautions.is_banned(BanReason::LeftoverPrimary, &primary.xml_id, name)).cloned());
    }
    found
}
