//! The temporary decisions of administrators. None of them may begin or end unnoticed.

use std::collections::BTreeSet;

use crate::cib::edit::{MoveKind, is_resource, moves};
use crate::cib::{Cib, ConfiguredResource, ElementRef, is_true, parse_bool, parse_configured_time};
use crate::model::Cluster;

/// A standby, a maintenance, a move or a ban.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(tag = "kind", rename_all = "snake_case"))]
#[allow(missing_docs)]
pub enum Override {
    ClusterMaintenance,
    DefaultMaintenance,
    DefaultUnmanaged,
    NodeMaintenance { node: String },
    Standby { node: String },
    Maintenance { resource: String },
    Unmanaged { resource: String },
    Move { resource: String, node: String, is_of_primary: bool },
    Ban { resource: String, node: String, is_of_primary: bool },
}

impl Override {
    /// All that are in force. `cluster` is the model of the CIB.
    pub(super) fn all(cib: &Cib, cluster: &Cluster) -> BTreeSet<Self> {
        let mut all: BTreeSet<Self> = Self::moves(cib, cluster.now).collect();
        all.extend(cluster.options.maintenance_mode.then_some(Self::ClusterMaintenance));
        let default =
            |name| ConfiguredResource::of(cib.section("rsc_defaults")?).value("meta_attributes", name).and_then(parse_bool);
        all.extend((default("maintenance") == Some(true)).then_some(Self::DefaultMaintenance));
        all.extend((default("is-managed") == Some(false)).then_some(Self::DefaultUnmanaged));
        // The model also takes a node for one in standby while it joins, and after some failures.
        for (_, node) in cluster.nodes.iter() {
            let has = |name| node.attribute(name).is_some_and(is_true);
            all.extend(has("standby").then(|| Self::Standby { node: node.name.clone() }));
            all.extend(has("maintenance").then(|| Self::NodeMaintenance { node: node.name.clone() }));
        }
        for element in cib.resources().into_iter().flat_map(ElementRef::descendants).filter(|at| is_resource(at.name())) {
            let flag = |name| ConfiguredResource::of(element).value("meta_attributes", name).and_then(parse_bool);
            let id = || element.id().unwrap_or_default().to_owned();
            all.extend((flag("maintenance") == Some(true)).then(|| Self::Maintenance { resource: id() }));
            all.extend((flag("is-managed") == Some(false)).then(|| Self::Unmanaged { resource: id() }));
        }
        all
    }

    /// The moves and bans whose lifetime is not over.
    pub fn moves(cib: &Cib, now: i64) -> impl Iterator<Item = Self> {
        moves(cib.root()).filter_map(move |found| {
            let parts = || found.element.descendants();
            let end = parts().find_map(|part| parse_configured_time(part.attr("end")?, now, &cib.zone_or_utc()));
            let is_of_primary = parts().any(|part| matches!(part.attr("role"), Some("Promoted" | "Master")));
            let (resource, node) = (found.resource.to_owned(), found.node?.to_owned());
            end.is_none_or(|end| now < end).then_some(match found.kind {
                MoveKind::Prefer => Self::Move { resource, node, is_of_primary },
                MoveKind::Ban => Self::Ban { resource, node, is_of_primary },
            })
        })
    }

    /// Its resource, if it is about one.
    #[must_use]
    pub fn resource(&self) -> Option<&str> {
        match self {
            Self::Maintenance { resource }
            | Self::Unmanaged { resource }
            | Self::Move { resource, .. }
            | Self::Ban { resource, .. } => Some(resource),
            Self::ClusterMaintenance
            | Self::DefaultMaintenance
            | Self::DefaultUnmanaged
            | Self::NodeMaintenance { .. }
            | Self::Standby { .. } => None,
        }
    }
}
