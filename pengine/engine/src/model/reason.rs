//! Why an action is required or can't run, and why a node is fenced.

use crate::model::{ActionId, ResourceId, Task};

/// Why a flag of an action changed. Usually the first reason is kept (ACT-24).
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Reason {
    /// No node can run the resource.
    NodeAvailability,
    /// The resource is active on too many nodes.
    MultiplyActive,
    /// The resource's parameters or agent changed.
    DefinitionChange,
    /// The cluster has no quorum.
    NoQuorum,
    /// The cluster has no quorum, and the policy is to freeze resources.
    QuorumFreeze,
    /// Another action requires this one.
    Required(ActionRef),
    /// Another action can't run, so this one can't either.
    Unrunnable(ActionRef),
    /// Another action can't migrate, so this one can't either.
    Unmigrateable(ActionRef),
    /// This resource must be on the same node, but it can't run.
    Colocation(ResourceId),
    /// A node is fenced.
    Fence(FenceReason),
    /// The resource needs the node to be unfenced (FENCE-11).
    RequiredBy { resource: ResourceId, task: Task },
    /// A failure expired.
    Expired,
    /// The parameters changed after the failure.
    ParametersChanged,
    /// The operation's definition changed.
    OperationChanged,
    /// The resource was removed from the configuration.
    Removed,
    /// The resource or node is in maintenance.
    Maintenance,
    /// The fencing device's agent changed.
    DeviceDefinitionChanged,
    /// The fencing device's parameters changed.
    DeviceParametersChanged,
    /// The fencing device's parameters changed, and its agent can reload them.
    DeviceParametersChangedReload,
    /// The fencing device's parameters changed, and its recurring operation is scheduled again.
    DeviceParametersChangedReschedule,
}

/// The action that is the reason.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ActionRef {
    /// Its resource, if it has one.
    pub resource: Option<ResourceId>,
    /// Its task.
    pub task: Task,
    /// The action.
    pub action: ActionId,
}

/// Why a node is fenced (STATE-65).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum FenceReason {
    /// The cluster has no quorum, and the policy is to fence.
    NoQuorum,
    PeerNotSeen,
    PeerBanned,
    FencingRequested,
    PendingTimeout,
    NoLongerMember,
    ProcessGone,
    UnknownState,
    UnexpectedlyDown,
    /// The resource is probably active on the node.
    ActiveThere(ResourceId),
    /// The resource is probably active on the remote node, but the node's connection may recover.
    ActiveThereRevocable(ResourceId),
    /// The resource failed on the node.
    FailedThere(ResourceId),
    RemoteConnectionUnrecoverable,
    TicketLost,
    StopUnrunnable,
    ConnectionUnrecoverable,
    ActiveConnectionUnrecoverable,
    UnknownConnectionUnrecoverable,
    GuestUnclean,
    NodeUnclean,
}
