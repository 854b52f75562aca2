//! Constraints after reading: locations, colocations and tickets. Orderings are in [`crate::model::plan`].

use crate::base::arena::Id;
use crate::cib::Score;
use crate::model::{BanReason, Discovery, NodeId, ResourceId, Role, SchedulerState};

/// The index of a location.
pub type LocationId = Id<Location>;
/// The index of a colocation.
pub type ColocationId = Id<Colocation>;
/// The index of a ticket's use.
pub type TicketUseId = Id<TicketUse>;

/// A preference of one resource for nodes (PLACE-40).
#[derive(Debug, Clone)]
pub struct Location {
    /// The id of the constraint, of its rule, or of the health strategy.
    pub id: String,
    /// The resource that has the preference.
    pub resource: ResourceId,
    /// Nodes and scores, in the order they are applied.
    pub nodes: Vec<(NodeId, Score)>,
    /// The role that the resource must have for this to apply.
    pub role: Option<Role>,
    /// Whether and where the resource is probed.
    pub discovery: Discovery,
    /// It comes from node health, not from a constraint.
    pub is_health: bool,
    /// It is the ban of a precaution, not a constraint.
    pub precaution: Option<BanReason>,
}

/// A rule that one resource must, should or must not be where another one is (COLO-19).
#[derive(Debug, Clone)]
pub struct Colocation {
    /// The id of the constraint or resource set. Ids with `#` are from colocations that the cluster created.
    pub id: String,
    /// The node attribute that has to be equal. `#uname` means the same node.
    pub attribute: String,
    /// The resource that is placed depending on the other.
    pub dependent: ResourceId,
    /// The resource that the dependent is placed with.
    pub primary: ResourceId,
    /// The role that the dependent must have for this to apply.
    pub dependent_role: Option<Role>,
    /// The role that the primary must have for this to apply.
    pub primary_role: Option<Role>,
    /// How strong the preference is; never 0.
    pub score: Score,
    /// The dependent's preferences may move the primary even if that is active (COLO-23).
    pub influence: bool,
    /// It comes from the configuration; the cluster didn't create it.
    pub explicit: bool,
}

/// A ticket, which is granted to one of several sites.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Ticket {
    /// Its name.
    pub id: String,
    /// It is granted to this site.
    pub granted: bool,
    /// Resources that depend on it should leave soon.
    pub standby: bool,
}

/// What happens to resources when their ticket is lost.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LossPolicy {
    /// They stop.
    Stop,
    /// They are demoted.
    Demote,
    /// Their nodes are fenced.
    Fence,
    /// They are left alone.
    Freeze,
}

/// A resource's dependence on a ticket (`rsc_ticket`).
#[derive(Debug, Clone)]
pub struct TicketUse {
    /// The constraint's id.
    pub id: String,
    /// Index of the ticket in the cluster's list.
    pub ticket: usize,
    /// The role that the resource must have for this to apply.
    pub role: Option<Role>,
    /// What happens when the ticket is lost.
    pub loss_policy: LossPolicy,
}

/// Adds a location constraint to the cluster, and to the front of its resource's list.
pub fn add_location(run: &mut SchedulerState<'_>, location: Location) -> LocationId {
    let resource = location.resource;
    let id = run.cluster.locations.alloc(location);
    run[resource].locations.insert(0, id);
    id
}
