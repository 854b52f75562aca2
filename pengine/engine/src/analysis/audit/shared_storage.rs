//! Finds the storage whose data a split brain can destroy.

use std::collections::BTreeSet;

use crate::agent::{Need, has_need};
use crate::cib::{Cib, ConfiguredResource, ElementRef};

/// File systems without a device that another node could mount.
const LOCAL: [&str; 3] = ["none", "tmpfs", "overlay"];
/// File systems whose servers keep them consistent for any number of clients.
const OF_SERVERS: [&str; 7] = ["nfs", "nfs4", "cifs", "smbfs", "glusterfs", "ceph", "lustre"];

/// The ids of those of these services that are such storage.
pub(super) fn among<'s>(cib: &Cib, services: impl Iterator<Item = &'s String>) -> Vec<String> {
    let primitives = cib.resources().into_iter().flat_map(ElementRef::descendants).filter(|at| at.name() == "primitive");
    let shared: BTreeSet<&str> = primitives.filter(|&at| is_shared(at)).filter_map(ElementRef::id).collect();
    services.filter(|service| shared.contains(service.as_str())).cloned().collect()
}

fn is_shared(primitive: ElementRef<'_>) -> bool {
    let resource = ConfiguredResource::of(primitive);
    if !resource.agent().is_some_and(|agent| has_need(agent, Need::Storage)) {
        return false;
    }
    let kind = resource.parameter("fstype").unwrap_or_default();
    let mut options = resource.parameter("options").unwrap_or_default().split(',');
    // Without a clone, the service on top expects to be the only writer, whatever the server allows.
    let is_for_all = OF_SERVERS.contains(&kind) && primitive.ancestry().any(|at| matches!(at.name(), "clone" | "master"));
    !(LOCAL.contains(&kind) || is_for_all || options.any(|option| matches!(option, "bind" | "ro")))
}
