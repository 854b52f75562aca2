//! Bans and holds that a careful decision adds to the configured ones. `analysis/careful/` finds them.

use std::collections::{BTreeMap, BTreeSet};

use super::Role;

/// How the name of the transient attribute begins that stores a planned start on its node. The primitive's id follows.
pub const PLANNED_START: &str = "#planned-start-";

/// How the name of the transient attribute begins that keeps a primitive on its node, to end a loop. The primitive's id follows.
pub const KEPT: &str = "#kept-";

/// The names of nodes, by primitive.
pub type Places = BTreeMap<String, BTreeSet<String>>;

/// What one run adds to the configuration.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Precautions {
    /// The nodes that the clones of some primitives are banned from, by the reason.
    pub bans: BTreeMap<BanReason, Places>,
    /// The primaries that stay for a resource that the cluster can't stop.
    pub holds: Vec<Hold>,
    /// The nodes whose histories are read first, so that they get the instances of a clone first.
    pub first_nodes: BTreeSet<String>,
    /// The remote nodes on which nothing can be running, so that they need no fencing.
    pub idle_remotes: BTreeSet<String>,
    /// Those of them that get no resources and no probes until they are connected.
    pub absent_remotes: BTreeSet<String>,
    /// A failed stop that has expired is repeated, and not forgotten.
    pub repeats_failed_stops: bool,
    /// The nodes that were chosen for some resources, by their ids in the configuration.
    pub pins: BTreeMap<String, Pin>,
    /// The node on which the placer keeps room for each single primitive that it leaves to the scheduler.
    pub reservations: BTreeMap<String, String>,
    /// The replicas that wait for their turn in a planned change, by primitive and node.
    pub held_replicas: BTreeMap<String, BTreeMap<String, Deferred>>,
    /// For each primitive with a minimum, the nodes where it waits until another replica has proved a new version. Each has the
    /// digest of that version.
    pub awaited_trials: BTreeMap<String, BTreeMap<String, String>>,
    /// The clones that have more instances than `clone-max` for the moment, with their number.
    pub instance_counts: BTreeMap<String, u32>,
    /// The nodes where replicas will start once another one is promoted, by primitive.
    pub later_starts: Places,
    /// The nodes in standby where primaries keep their role until a successor serves, by clone.
    pub outstaying_primaries: Places,
    /// The nodes that win a tie of promotion scores, by clone.
    pub next_primaries: Places,
    /// The nodes that win whatever their promotion scores, if they may be promoted at all, by clone.
    pub fixed_primaries: Places,
    /// The ids of the optional colocations whose dependents have no say in the choice of a primary, because they would lack room there.
    pub futile_colocations: BTreeSet<String>,
    /// The nodes on which a healthy primitive has an infinite stickiness, because it would otherwise move back and forth.
    pub kept_places: Places,
    /// No primitive loses its present node for lack of room. Such a run only tells the placer what resources prefer, and is never carried out.
    pub spares_present_nodes: bool,
    /// The primitives that are left alone, because a live migration was refused.
    pub unmovable: BTreeSet<String>,
    /// The nodes where a failed probe counts against that node alone.
    pub contained_probes: Places,
    /// Those of them that are read apart from the node where the resource is active, by the id of the instance.
    pub strays: Places,
    /// For the ids of some instances and their nodes, the instance that the cluster leaves alone, and that keeps them from stopping.
    pub held_stops: BTreeMap<(String, String), String>,
    /// The nodes that had the last primaries before a cold start, and that promotions wait for.
    pub awaited_primaries: Places,
    /// The lost nodes on which a primitive can't be active, so that it doesn't wait for their fencing.
    pub stopped_on_lost: Places,
    /// The starts of an interrupted plan that are still to come, by primitive.
    pub planned_starts: BTreeMap<String, PlannedStart>,
    /// What the rest of the cluster has, if the run is on the excerpt of a component.
    pub beyond: Option<Beyond>,
}

/// Where an interrupted plan was going to start a primitive.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PlannedStart {
    pub node: String,
    /// It was running there before.
    pub is_restart: bool,
}

/// What the scheduler reads of all resources. One of them is always managed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Beyond {
    pub has_fence_device: bool,
}

/// What a replica doesn't do yet, because too few would serve meanwhile.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Deferred {
    Restart,
    Departure,
}

/// Bans a resource from all nodes but some.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Pin {
    /// The nodes that are left. Only a clone has several.
    pub nodes: Vec<String>,
    pub reason: PinReason,
}

/// Why a precaution has chosen the node of a resource.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PinReason {
    /// Its live migration there has begun.
    Migrating,
    /// It runs there, and need not make way.
    Stays,
    /// That is the best node with room for it.
    Fits,
    /// No replica starts or restarts until a healthy one is promoted.
    PromotionFirst,
    /// Its replicas are spread over the values of this node attribute.
    Spread(String),
    /// Each value of the attribute has as many replicas as it may.
    SpreadLimit { attribute: String, most: usize },
    /// Its needs have grown beyond the room on this node.
    Outgrown(String),
    /// This resource has a higher priority, and fits nowhere else.
    Preempted(String),
    /// It has to stay apart from this resource, which has no other node.
    Yields(String),
    /// The scheduler chooses among the nodes. The others are full, or have one of its partners.
    Limited,
    /// It makes way for this resource.
    MakesRoom(String),
    /// It fits nowhere.
    NoRoom,
    /// It has to run with another resource, and doesn't fit on any of that resource's nodes.
    NoRoomWith { other: String, nodes: Vec<String> },
    /// It waits there for room on this node.
    Detour(String),
    /// Somebody has asked to even out the load.
    Rebalance,
}

/// Why a precaution bans a resource from a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum BanReason {
    /// Its instance there is blocked by a failed stop.
    FailedStop,
    /// Its promotion has failed there, and the primary is healthy.
    FailedPromotion,
    /// The primary elsewhere can't be demoted.
    HeldPrimary,
    /// The remote node was fenced or has shut down, and is not connected again yet.
    AbsentRemote,
    /// It has a [`Pin`].
    Pinned,
    /// A resource that it must stay apart from is migrating there.
    ArrivingPartner,
    /// Its live migration there was refused.
    RefusedMigration,
    /// After a cold start, the node of its last primary has not joined yet.
    ColdStart,
    /// The file system with its data is not mounted there.
    MissingData,
    /// The node is cordoned, and doesn't have it yet.
    Cordon,
    /// A rebalance gives the role of the primary to another node.
    Switchover,
    /// The primary there has to restart, and gives its role to another node first.
    DueRestart,
    /// The replica there is still starting, which can take long.
    Starting,
    /// A probe has found a primary there, and another one is serving.
    LeftoverPrimary,
}

/// A primary that stays, and the resource that holds it.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Hold {
    /// The promotable clone.
    pub primary: String,
    /// The node where it stays promoted.
    pub node: String,
    /// The primitive that has to run with it.
    pub dependent: String,
    /// That primitive is blocked by a failure. Otherwise it is unmanaged.
    pub is_blocked: bool,
    /// The resources that are unmanaged for it, with their parts.
    pub(crate) left_alone: BTreeSet<String>,
    /// Those of them that are clones or in clones. They are unmanaged only on the node.
    pub(crate) cloned: BTreeSet<String>,
    /// The primitives and nodes that must not be promoted. The scheduler could put them before an unmanaged primary (INST-49).
    pub(crate) rivals: Vec<(String, String)>,
}

impl Precautions {
    /// Whether they unmanage a resource on all nodes.
    pub fn unmanage(&self, resource: &str) -> bool {
        self.unmovable.contains(resource)
            || self.holds.iter().any(|hold| hold.left_alone.contains(resource) && !hold.cloned.contains(resource))
    }

    /// Whether a hold unmanages the instance of a cloned resource on a node.
    pub fn unmanage_on(&self, resource: &str, node: &str) -> bool {
        self.holds.iter().any(|hold| hold.node == node && hold.cloned.contains(resource))
    }

    /// Whether the node of a resource was chosen, so that its room is counted already.
    pub fn has_placed(&self, resource: &str) -> bool {
        self.pins.get(resource).is_some_and(|pin| pin.reason != PinReason::Limited)
    }

    /// Whether they ban a primitive from a node for this reason.
    pub fn is_banned(&self, reason: BanReason, primitive: &str, node: &str) -> bool {
        self.bans.get(&reason).and_then(|places| places.get(primitive)).is_some_and(|nodes| nodes.contains(node))
    }

    /// Whether a replica waits for its turn to restart or to leave.
    pub fn holds_replica(&self, primitive: &str, node: &str) -> bool {
        self.held_replicas.get(primitive).is_some_and(|nodes| nodes.contains_key(node))
    }

    /// Whether a replica stays on a node that it has to leave, until enough others serve.
    pub fn keeps_leaving_replica(&self, primitive: &str, node: &str) -> bool {
        self.held_replicas.get(primitive).and_then(|nodes| nodes.get(node)) == Some(&Deferred::Departure)
    }

    /// The same precautions with these holds, and with the bans of their rivals.
    pub fn holding(mut self, holds: Vec<Hold>) -> Self {
        for (primitive, node) in holds.iter().flat_map(|hold| &hold.rivals) {
            self.bans.entry(BanReason::HeldPrimary).or_default().entry(primitive.clone()).or_default().insert(node.clone());
        }
        Self { holds, ..self }
    }

    /// The same precautions with further bans.
    pub fn banning(mut self, reason: BanReason, places: Places) -> Self {
        if !places.is_empty() {
            self.bans.insert(reason, places);
        }
        self
    }
}

impl BanReason {
    /// The role that is banned. None means all roles.
    pub fn role(self) -> Option<Role> {
        matches!(
            self,
            Self::FailedPromotion
                | Self::HeldPrimary
                | Self::ColdStart
                | Self::Switchover
                | Self::DueRestart
                | Self::Starting
                | Self::LeftoverPrimary
        )
        .then_some(Role::Promoted)
    }

    /// What lists of scores show in place of a constraint's id.
    pub fn label(self) -> &'static str {
        match self {
            Self::FailedStop => "pengine:failed-stop",
            Self::FailedPromotion => "pengine:failed-promotion",
            Self::HeldPrimary => "pengine:held-primary",
            Self::AbsentRemote => "pengine:absent-remote",
            Self::Pinned => "pengine:placement",
            Self::ArrivingPartner => "pengine:arriving-partner",
            Self::RefusedMigration => "pengine:refused-migration",
            Self::ColdStart => "pengine:cold-start",
            Self::MissingData => "pengine:missing-data",
            Self::Cordon => "pengine:cordon",
            Self::Switchover => "pengine:rebalance",
            Self::DueRestart => "pengine:due-restart",
            Self::Starting => "pengine:starting",
            Self::LeftoverPrimary => "pengine:leftover-primary",
        }
    }

    /// The reason that has this label, or this id in an old input.
    pub fn of_id(id: &str) -> Option<Self> {
        let all = [
            Self::FailedStop,
            Self::FailedPromotion,
            Self::HeldPrimary,
            Self::AbsentRemote,
            Self::Pinned,
            Self::ArrivingPartner,
            Self::RefusedMigration,
            Self::ColdStart,
            Self::MissingData,
            Self::Cordon,
            Self::Switchover,
            Self::DueRestart,
            Self::Starting,
            Self::LeftoverPrimary,
        ];
        all.into_iter().find(|reason| reason.label() == id).or_else(|| Self::of_old_id(id))
    }

    /// The reason for an element of an old input. Earlier versions saved their precautions as constraints and sets with these ids.
    pub fn of_old_id(id: &str) -> Option<Self> {
        let prefixes = [
            ("failed-stop-blocks-", Self::FailedStop),
            ("failed-promotion-on-", Self::FailedPromotion),
            ("held-for-a-dependent-", Self::HeldPrimary),
        ];
        prefixes.into_iter().find(|(prefix, _)| id.starts_with(prefix)).map(|(_, reason)| reason)
    }
}
