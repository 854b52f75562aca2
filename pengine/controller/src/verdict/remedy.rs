//! What ends an issue.

use pengine::explain::{Change, Measure, SettingPlace};
use pengine::fencing::WatchdogObstacle;
use pengine::readiness::Unready;
use pengine::votes::VoteTrouble;
use pengine::wanted::{AwaitedPrimary, Hindrance, Restraint, Shortfall};
use serde::{Deserialize, Serialize};

/// The transient attribute by which people request the fencing of a node.
pub const TERMINATE: &str = "terminate";

/// What ends an issue, or shows more about it, in the form that nodes of all versions send each other. Commands and buttons are made
/// from its [`Measure`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Remedy {
    Cleanup {
        resource: String,
        node: Option<String>,
    },
    ClearBans {
        resource: String,
    },
    Start {
        resource: String,
    },
    Manage {
        resource: String,
    },
    EndMaintenance {
        resource: String,
    },
    EndNodeMaintenance {
        node: String,
    },
    SetOption {
        name: String,
        value: bool,
    },
    SetDefault {
        name: String,
        value: bool,
    },
    SetInTemplate {
        template: String,
        name: String,
        value: bool,
    },
    ConfirmOff {
        node: String,
    },
    WithdrawFencing {
        node: String,
    },
    DeleteNode {
        node: String,
    },
    Explain {
        resource: String,
    },
    ShowHistory {
        node: String,
    },
    ShowTickets,
    StartCluster,
    Rebalance,
    Uncordon {
        node: String,
    },
    RestoreQuorum,
    StartOrUnlist {
        node: String,
    },
    StartBeforeManaging {
        node: String,
    },
    ReachBeforeManaging {
        node: String,
    },
    RepairOrUnmanage,
    /// Keep the cluster from looking for a resource on a node, so that the node stays up for a repair.
    RepairUnprobed {
        resource: String,
        node: String,
    },
    FreeDisk {
        node: String,
    },
    AddFenceDevice {
        node: String,
    },
    /// Start the node of the last primary, or give up its data. Only a person can weigh that, so it is no measure.
    StartOrGiveUp(AwaitedPrimary),
    RepairAlert,
    /// Give a node what it lacks, or ban the resource from it.
    Prepare(Box<Unready>),
    RepairVotes(Box<VoteTrouble>),
    RepairWatchdog(WatchdogObstacle),
    /// The words of a daemon of another version.
    Reported(String),
}

impl Remedy {
    /// A cleanup on all nodes.
    #[must_use]
    pub fn cleanup(resource: &str) -> Self {
        Self::Cleanup { resource: pengine::base_name(resource).to_owned(), node: None }
    }

    /// The change that it stands for. None if it is only advice.
    #[must_use]
    pub fn measure(&self) -> Option<Measure> {
        let change = |change| Measure::Change { change };
        Some(match self.clone() {
            Self::Cleanup { resource, node: Some(node) } => change(Change::Cleanup { resource, node }),
            Self::Cleanup { resource, node: None } => Measure::CleanupEverywhere { resource },
            Self::ClearBans { resource } => Measure::ClearMoves { resource },
            Self::Start { resource } => change(Change::Start { resource }),
            Self::Manage { resource } => change(Change::Manage { resource }),
            Self::EndMaintenance { resource } => {
                Measure::SetMeta { resource, name: "maintenance".to_owned(), value: "false".to_owned() }
            }
            Self::EndNodeMaintenance { node } => change(Change::LeaveMaintenance { node }),
            Self::SetOption { name, value } => Measure::SetOption { name, value: value.to_string() },
            Self::SetDefault { name, value } => Measure::SetDefault { name, value: value.to_string() },
            Self::SetInTemplate { template, name, value } => Measure::in_template(&template, &name, &value.to_string()),
            Self::ConfirmOff { node } => Measure::ConfirmOff { node },
            Self::WithdrawFencing { node } => Measure::without_transient(&node, TERMINATE),
            _ => return None,
        })
    }

    pub(super) fn end_of_cluster_maintenance() -> Self {
        Self::SetOption { name: "maintenance-mode".to_owned(), value: false }
    }

    /// None if the hindrance is an issue of its own, which has the remedy.
    pub(super) fn against(shortfall: &Shortfall) -> Option<Self> {
        Some(match &shortfall.hindrance {
            Hindrance::Held(primitive, restraint) => Self::ending(primitive, restraint),
            Hindrance::Awaits(other) | Hindrance::NoPromotionScore(other) => Self::Explain { resource: other.clone() },
            Hindrance::NoNode | Hindrance::Ordering | Hindrance::Postponed => {
                Self::Explain { resource: shortfall.resource.clone() }
            }
            Hindrance::LastPrimary(awaited) => Self::StartOrGiveUp(awaited.clone()),
            Hindrance::PendingNodes(nodes) => Self::StartOrUnlist { node: nodes.first()?.clone() },
            Hindrance::Fencing(_) | Hindrance::AwaitedDaemons(_) | Hindrance::NoQuorum | Hindrance::NoFenceDevice => return None,
        })
    }

    /// Changes a setting in the place where it is made.
    fn ending(primitive: &str, restraint: &Restraint) -> Self {
        let explain = Self::Explain { resource: primitive.to_owned() };
        let (place, name, value) = match restraint {
            Restraint::Failure => return Self::cleanup(primitive),
            // Another site may have the ticket, and a second instance must be stopped by hand, so no command is safe advice.
            Restraint::Frozen | Restraint::SeveralNodes => return explain,
            Restraint::ClusterMaintenance => return Self::end_of_cluster_maintenance(),
            Restraint::NodeMaintenance(node) => return Self::EndNodeMaintenance { node: node.clone() },
            Restraint::Maintenance(Some(SettingPlace::Resource { id })) => return Self::EndMaintenance { resource: id.clone() },
            Restraint::Unmanaged(Some(SettingPlace::Resource { id })) => return Self::Manage { resource: id.clone() },
            Restraint::Maintenance(place) => (place, "maintenance".to_owned(), false),
            Restraint::Unmanaged(place) => (place, "is-managed".to_owned(), true),
        };
        match place {
            Some(SettingPlace::Template { id }) => Self::SetInTemplate { template: id.clone(), name, value },
            Some(SettingPlace::Defaults) => Self::SetDefault { name, value },
            _ => explain,
        }
    }
}
