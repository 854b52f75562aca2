//! Why the cluster doesn't start or stop a primitive.

use crate::analysis::blocked::Blocker;
use crate::analysis::explain::{ExplainContext, SettingPlace};
use crate::cib::is_true;
use crate::model::ResourceId;

/// Why the cluster doesn't start or stop a primitive.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Restraint {
    /// A failure blocks it.
    Failure,
    /// It is blocked because it, or a member of its group, is active on several nodes.
    SeveralNodes,
    /// It has lost a ticket, and its `loss-policy` is `freeze`.
    Frozen,
    /// The cluster is in maintenance.
    ClusterMaintenance,
    /// This node is in maintenance.
    NodeMaintenance(String),
    /// It has `maintenance=true`, from this place if that is known.
    Maintenance(Option<SettingPlace>),
    /// It has `is-managed=false`, from this place if that is known.
    Unmanaged(Option<SettingPlace>),
}

impl Restraint {
    /// The restraint of a primitive that is not managed. If there are several, the next one shows when this one has ended.
    pub(super) fn of(context: &ExplainContext<'_, '_>, id: ResourceId) -> Self {
        let (cluster, resource) = (&context.run.cluster, &context.run[id]);
        let place = |name| context.setting(id, name).map(|setting| setting.place);
        match Blocker::of(cluster, id) {
            Blocker::Blocked => Self::Failure,
            Blocker::Frozen => Self::Frozen,
            _ if resource.blocked => Self::SeveralNodes,
            _ if cluster.options.maintenance_mode => Self::ClusterMaintenance,
            _ if resource.meta("maintenance").is_some_and(is_true) => Self::Maintenance(place("maintenance")),
            _ => match resource.active_on.iter().find(|&&node| cluster[node].maintenance) {
                Some(&node) => Self::NodeMaintenance(cluster[node].name.clone()),
                None => Self::Unmanaged(place("is-managed")),
            },
        }
    }
}
