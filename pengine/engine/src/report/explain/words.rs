//! The texts for causes, conditions and changes.

use crate::analysis::explain::{CauseKind, Change, ContributionNote, NodeCondition, Relation};
use crate::model::Role;
use crate::model::{BanReason, Pin, PinReason};

/// The id of the colocations that keep a group together.
const GROUP_MEMBERS: &str = "#group-members";

/// Describes the condition of a node.
pub(super) fn condition_text(condition: NodeCondition) -> &'static str {
    match condition {
        NodeCondition::Online => "online",
        NodeCondition::Standby => "in standby",
        NodeCondition::Maintenance => "in maintenance",
        NodeCondition::ShuttingDown => "shutting down",
        NodeCondition::Pending => "joining",
        NodeCondition::Unclean => "unclean",
        NodeCondition::Offline => "offline",
    }
}

/// Describes the role and the nodes of a resource.
pub(super) fn place_text(role: Role, nodes: &[String]) -> String {
    if nodes.is_empty() {
        return "stopped".to_owned();
    }
    let role = if role > Role::Started { role.as_str().to_lowercase() } else { "started".to_owned() };
    format!("{role} on {}", nodes.join(" and "))
}

/// Describes the cause of a contribution to a score.
pub(super) fn contribution_text(note: &ContributionNote) -> String {
    let id = note.id.as_deref().unwrap_or_default();
    match note.cause {
        CauseKind::Location => {
            BanReason::of_id(id).map_or_else(|| format!("the location constraint {id}"), |ban| precaution_text(ban).to_owned())
        }
        CauseKind::Health => format!("the health of the node (node-health-strategy={id})"),
        CauseKind::Ticket => format!("the constraint {id} needs a ticket, and that ticket is either not granted or in standby"),
        CauseKind::Colocation => colocation_text(note, id),
        CauseKind::NestedRemote if !id.is_empty() => format!("it must run inside {id} (container={id})"),
        CauseKind::BundleNode if !note.is_ban() => "this is the node inside its own container".to_owned(),
        other => plain_text(other).to_owned(),
    }
}

/// The same in a few words, as the source of a term in a sum.
pub(super) fn source_text(note: &ContributionNote) -> String {
    match (note.cause, note.id.as_deref(), note.resource.as_deref()) {
        (CauseKind::Colocation, Some(id), Some(other)) if id != GROUP_MEMBERS => {
            format!("the colocation with {other} (constraint '{id}')")
        }
        (CauseKind::Location, Some(id), _) if BanReason::of_id(id).is_none() => format!("the constraint {id}"),
        (CauseKind::Colocation, _, Some(other)) if !note.is_ban() => format!("the group member '{other}'"),
        (CauseKind::Stickiness, ..) => "stickiness".to_owned(),
        (CauseKind::KeptPlace, ..) => "the place that the cluster keeps it in, which ends a loop".to_owned(),
        _ => contribution_text(note),
    }
}

/// Why a precaution keeps a resource off a node.
pub(super) fn precaution_text(reason: BanReason) -> &'static str {
    match reason {
        BanReason::FailedPromotion => {
            "its promotion failed there, and is not retried until the failure is cleaned up or expires, because a retry \
             would demote the healthy promoted instance on another node"
        }
        BanReason::Pinned => "the cluster has chosen its place together with those of other resources",
        BanReason::Cordon => "the node is cordoned, so it gets no resources that it doesn't have yet",
        BanReason::Switchover => "a rebalance is moving the primary to another node",
        BanReason::DueRestart => "the primary has to restart there, and hands its role to a replica first",
        BanReason::Starting => "the replica there is still starting, and a promotion doesn't wait for that",
        BanReason::LeftoverPrimary => {
            "a probe has found it promoted there while another primary was serving, so it is demoted first"
        }
        BanReason::ArrivingPartner => "a resource that it must stay apart from is migrating there",
        BanReason::RefusedMigration => "its live migration there was refused, and is not retried until a cleanup",
        BanReason::ColdStart => "the cluster has just started, and waits for the node of the last primary",
        BanReason::MissingData => "the file system that has its data is not mounted there",
        BanReason::HeldPrimary => "the present primary can't be demoted",
        BanReason::AbsentRemote => "the cluster has not reconnected to the remote node yet",
        BanReason::FailedStop => "its stop has failed there, and it is blocked until a cleanup",
    }
}

/// Why a precaution has chosen the node of a resource.
pub(super) fn pin_text(resource: &str, Pin { nodes, reason }: &Pin) -> String {
    let node = names_text(nodes);
    match reason {
        PinReason::Migrating => {
            format!("{resource} completes its live migration to {node} first, because a change of target would restart it")
        }
        PinReason::Stays => {
            format!("{resource} stays on {node}, because it runs there, and no node with room has a higher score")
        }
        PinReason::Fits => {
            format!("{resource} goes to {node}, which is the best choice that leaves room for the other resources")
        }
        PinReason::PromotionFirst => format!("{resource} stays as it is on {node} until one of these replicas is promoted"),
        PinReason::Spread(attribute) => {
            format!("{resource} runs on {node}, because a new replica goes to the {attribute} that has the fewest")
        }
        PinReason::SpreadLimit { attribute, most } => {
            format!("{resource} gets no further replica, because each {attribute} that is left has {most} (spread-max={most})")
        }
        PinReason::Outgrown(old) => format!("{resource} leaves {old}, because its needs have grown beyond the room there"),
        PinReason::Preempted(other) => {
            format!("{resource} gives up its room to {other}, which has a higher priority and fits nowhere else")
        }
        PinReason::Yields(other) => {
            format!("{resource} gives up its node to {other}, which it must stay apart from, and which has no other node")
        }
        PinReason::Limited => {
            format!("the room there is needed for other resources, or {resource} must stay apart from one of them")
        }
        PinReason::NoRoom if !nodes.is_empty() => {
            format!("{resource} runs only on {node}, because no other node has room for it beside the other resources")
        }
        PinReason::MakesRoom(other) => format!("{resource} moves to {node} to make room for {other} (make-room=true)"),
        PinReason::NoRoom => format!("no node has room for {resource} beside the other resources"),
        PinReason::NoRoomWith { other, nodes } => {
            format!("{resource} has to run with {other} on {}, and can't be placed there", names_text(nodes))
        }
        PinReason::Detour(goal) => {
            format!("{resource} migrates to {node} first, because it swaps places with a resource on {goal}")
        }
        PinReason::Rebalance => format!("{resource} moves to {node}, because somebody has asked to rebalance the cluster"),
    }
}

fn colocation_text(note: &ContributionNote, id: &str) -> String {
    let other = note.resource.as_deref().unwrap_or_default();
    let is_group = id == GROUP_MEMBERS;
    match (note.relation, note.is_ban()) {
        (Some(Relation::With), true) if is_group => {
            format!("it must run with the group member {other}, which will not run there")
        }
        // The other resource may run there, but in another role than the colocation names.
        (Some(Relation::With), true) => {
            format!("the mandatory colocation with {other} (constraint '{id}') can't be satisfied on this node")
        }
        (Some(Relation::Apart), true) => format!("it must not run with {other} (colocation '{id}'), which will run there"),
        (Some(Relation::For), true) if is_group => format!("the group member {other} can't run there"),
        (Some(Relation::For), true) => {
            format!("{other} must run with it (colocation '{id}'), and {other} can't run on this node")
        }
        (Some(Relation::With | Relation::Apart), false) if is_group => format!("the placement of the group member {other}"),
        (Some(Relation::With), false) if note.score.is_negative() => {
            format!("the colocation with {other} (constraint '{id}') counts against this node")
        }
        (Some(Relation::With), false) => {
            format!("the colocation with {other} (constraint '{id}') attracts it to this node")
        }
        (Some(Relation::Apart), false) => format!("the colocation '{id}', which discourages running on the same node as {other}"),
        _ if is_group => format!("the stickiness and location scores of the group member {other}"),
        _ => format!("the stickiness and location scores of {other}, which count here too because of the colocation '{id}'"),
    }
}

fn plain_text(cause: CauseKind) -> &'static str {
    match cause {
        CauseKind::Node => "the node's own score",
        CauseKind::BundleNode => {
            "the resource of a bundle can run only inside the bundle's containers, and other resources can't run in those"
        }
        CauseKind::Unmanaged => "the scheduler gives this score to the current node of a resource that is unmanaged or blocked",
        CauseKind::MultiplyActive => "it is active on several nodes, so it is stopped on all of them (multiple-active)",
        CauseKind::FailedStop => "a stop failed there",
        CauseKind::Failure => "an operation failed, and its on-fail setting bans the resource",
        CauseKind::HardError => "an operation failed there with an error that a retry can't fix",
        CauseKind::FatalError => "an operation failed with an error that bans the resource from all nodes",
        CauseKind::MaskedProbe => "its probe reported 'not installed' or 'invalid parameter' there",
        CauseKind::Removed => "it was removed from the configuration",
        CauseKind::ShutdownLock => "it is locked to a node that was shut down (shutdown-lock)",
        CauseKind::Stickiness => "its resource-stickiness, because it already runs there",
        CauseKind::KeptPlace => {
            "the cluster keeps it there, because its colocations and the capacities would otherwise move it back and forth; \
             a higher resource-stickiness usually ends that"
        }
        CauseKind::Failures => "its fail count there has reached migration-threshold",
        CauseKind::ExclusiveDiscovery => "resource-discovery allows other nodes only",
        CauseKind::NestedRemote => "remote nodes can't run fence devices or remote connections",
        CauseKind::TargetRole => "it is disabled",
        CauseKind::Utilization => "the node has too little capacity left",
        CauseKind::Instances => "the node already has its maximum number of instances, or enough instances run on other nodes",
        CauseKind::Promotion => "promotion score",
        CauseKind::Location | CauseKind::Health | CauseKind::Ticket | CauseKind::Colocation => "",
    }
}

/// Describes a change as something that an administrator does.
pub(super) fn change_text(change: &Change) -> String {
    match change {
        Change::Prefer { resource, node, score } => {
            format!("adding a location constraint that gives {resource} a score of {score} on {node}")
        }
        Change::Cleanup { resource, node } => format!("cleaning up the failures of {resource} on {node}"),
        Change::LeaveStandby { node } => format!("taking {node} out of standby"),
        Change::LeaveMaintenance { node } => format!("taking {node} out of maintenance"),
        Change::Recover { node } => format!("the health of {node} turning green"),
        Change::Enlarge { node, attribute, by } => format!("raising the {attribute} capacity of {node} by {by}"),
        Change::Online { node } => format!("bringing {node} online"),
        Change::Manage { resource } => format!("letting the cluster manage {resource}"),
        Change::Start { resource } => format!("setting target-role of {resource} to Started"),
        Change::Grant { ticket } => format!("granting the ticket {ticket}"),
        Change::Quorum => "having quorum".to_owned(),
        Change::Remove { constraint } => format!("deleting the constraint {constraint}"),
    }
}

/// Joins names as a sentence does. A long list ends in a number.
pub(super) fn names_text(names: &[impl AsRef<str>]) -> String {
    const SHOWN: usize = 8;
    let names: Vec<&str> = names.iter().map(AsRef::as_ref).collect();
    match names.split_last() {
        _ if names.len() > SHOWN + 1 => format!("{} and {} more", names[..SHOWN].join(", "), names.len() - SHOWN),
        Some((last, others)) if !others.is_empty() => format!("{} and {last}", others.join(", ")),
        _ => names.concat(),
    }
}
