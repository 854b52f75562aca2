//! Which constraints keep nodes from using a device (STON-15).

use rustc_hash::{FxHashMap, FxHashSet};

use crate::analysis::fence_devices::enabled_fence_devices;
use crate::cib::ElementRef;
use crate::model::{Cluster, NodeId, ResourceId, SchedulerState};

/// A node that may not use a device.
#[derive(Debug)]
pub(super) struct Ban {
    /// Its position among the cluster nodes.
    pub(super) caller: usize,
    /// `None` if no constraint allows the device there, in a cluster that is opt-in.
    pub(super) constraint: Option<String>,
}

/// The ids of the constraints that give negative scores to devices, or to their groups and clones.
pub(super) struct Locations(FxHashMap<(ResourceId, NodeId), String>);

impl Locations {
    pub(super) fn of(run: &SchedulerState<'_>) -> Self {
        let cluster = &run.cluster;
        // A rule has an id of its own, which its author has rarely chosen.
        let constraints = run.cib.section("constraints").into_iter().flat_map(|section| section.children_named("rsc_location"));
        let owners: FxHashMap<&str, &str> = constraints
            .flat_map(|constraint| {
                constraint.children().filter_map(ElementRef::id).filter_map(move |id| Some((id, constraint.id()?)))
            })
            .collect();
        let devices: FxHashSet<ResourceId> =
            enabled_fence_devices(cluster).into_iter().flat_map(|id| cluster.ancestry(id)).collect();
        let mut found = FxHashMap::default();
        for (_, location) in cluster.locations.iter().filter(|(_, at)| devices.contains(&at.resource)) {
            let id = owners.get(location.id.as_str()).copied().unwrap_or(&location.id);
            for &(node, _) in location.nodes.iter().filter(|(_, score)| score.is_negative()) {
                found.entry((location.resource, node)).or_insert_with(|| id.to_owned());
            }
        }
        Self(found)
    }

    /// Why a node may not use a device. `None` if neither a constraint nor opt-in is the reason.
    pub(super) fn ban(&self, cluster: &Cluster, device: ResourceId, (caller, node): (usize, NodeId)) -> Option<Ban> {
        let constraint = cluster.ancestry(device).find_map(|resource| self.0.get(&(resource, node))).cloned();
        (constraint.is_some() || !cluster.options.symmetric_cluster).then_some(Ban { caller, constraint })
    }
}
