//! The causes that a diagnosis can name, as values. The module `report` turns them into sentences.

use super::super::{ActionNote, ContributionNote, NodeCondition, Part, PlacementLink};
use crate::analysis::wanted::AwaitedPrimary;
use crate::cib::Score;
use crate::model::{BanReason, Pin, Role};

/// Why a resource is where it is, or isn't running.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "kind", rename_all = "snake_case"))]
#[non_exhaustive]
pub enum MainCause {
    /// Fencing is enabled, but there is no fence device. So the cluster leaves all resources as they are.
    NoFenceDevice,
    /// The option `maintenance-mode` is on. So the cluster leaves all resources as they are.
    MaintenanceMode,
    /// The option `stop-all-resources` is on.
    StopAllResources,
    /// There is no quorum.
    NoQuorum {
        /// The value of `no-quorum-policy`.
        policy: String,
    },
    /// An administrator has to clean up a failure first.
    Blocked {
        /// The resource that failed.
        resource: String,
        /// The failed operation, if the history still has it.
        failure: Option<FailureNote>,
        /// Whether fencing is off, so that the cluster can't recover from a failed stop.
        is_fencing_off: bool,
    },
    /// The resource is active on several nodes, and `multiple-active` is `block`.
    ActiveOnSeveral {
        /// The resource.
        resource: String,
        /// The nodes.
        nodes: Vec<String>,
    },
    /// The node of the resource is in maintenance.
    NodeMaintenance {
        /// The node.
        node: String,
    },
    /// The cluster doesn't manage the resource.
    NotManaged {
        /// The resource.
        resource: String,
        /// The setting that says so.
        setting: Option<SettingNote>,
    },
    /// `pengined` or a controller leaves the resource alone, so that a primary isn't demoted below another resource.
    Held {
        /// The resource.
        resource: String,
        /// The promotable clone.
        primary: String,
        /// The node where it stays promoted.
        node: String,
        /// The primitive that has to run with it.
        dependent: String,
        /// That primitive is blocked by a failure. Otherwise it is unmanaged.
        is_blocked: bool,
    },
    /// The resource has to be stopped, or may not be promoted.
    TargetRole {
        /// The resource.
        resource: String,
        /// The setting that says so.
        setting: Option<SettingNote>,
    },
    /// The resource was removed from the configuration.
    Removed {
        /// The resource.
        resource: String,
    },
    /// `symmetric-cluster` is off, and no location constraint allows the resource anywhere.
    NotAllowed {
        /// The resource.
        resource: String,
    },
    /// Something keeps the resource off the nodes.
    KeptOff {
        /// The resource.
        resource: String,
        /// Whether another node is left for it.
        has_place: bool,
        /// What keeps it off each of them.
        nodes: Vec<NodeObstacle>,
    },
    /// The resource may not run on a node, but its agent failed there when the cluster looked for running instances.
    FailedWhereForbidden {
        /// The resource.
        resource: String,
        /// The node.
        node: String,
        /// The constraint that forbids the node.
        constraint: String,
        /// The failed operation.
        failure: FailureNote,
    },
    /// No instance of a clone is promoted.
    NotPromoted {
        /// The clone.
        resource: String,
        /// What keeps its instances from being promoted.
        nodes: Vec<PromotionNote>,
    },
    /// Instances of a clone are promoted, those with the best scores.
    Promoted {
        /// The clone.
        resource: String,
        /// The scores of all instances, best first.
        nodes: Vec<PromotionNote>,
    },
    /// The resource runs, and the scores of the nodes decide where.
    Scores {
        /// How the chosen node compares with the next best one.
        link: PlacementLink,
    },
}

/// A step on the way from the explained resource to the cause.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct Dependency {
    /// The resource that depends on the other one.
    pub resource: String,
    /// The other resource.
    pub on: String,
    /// What makes it depend on the other one.
    pub by: Bond,
}

/// What connects two resources.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "kind", rename_all = "snake_case"))]
#[non_exhaustive]
pub enum Bond {
    /// Both are members of a group.
    Group {
        /// The group.
        id: String,
    },
    /// A colocation: they have to be on the same node.
    Colocation {
        /// The constraint.
        id: String,
        /// The role that the other resource must have there.
        role: Option<Role>,
    },
    /// One can start only after the other.
    Order,
    /// An order constraint.
    Ordered {
        /// The constraint.
        id: String,
    },
    /// Both are in one set of a colocation, where each resource depends on the one before it.
    Set {
        /// The constraint.
        id: String,
        /// The members of the set.
        members: Vec<String>,
    },
    /// A colocation with a positive score below `INFINITY`.
    Preferred {
        /// The constraint.
        id: String,
    },
    /// A colocation with a negative score.
    Apart {
        /// The constraint.
        id: String,
    },
    /// The other resource is placed by this one, so its preferences count here.
    Followed {
        /// The constraint.
        id: String,
    },
    /// The other resource decides about a node that this one uses.
    Node {
        /// The node.
        node: String,
    },
    /// Both are parts of a clone or bundle.
    Parts {
        /// The clone or bundle.
        id: String,
    },
    /// The other resource changes the load of the nodes.
    Load,
}

/// Another resource that changes its place, too, because of a colocation.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct Companion {
    /// The resource, now and after the transition.
    pub part: Part,
    /// The constraint that connects it.
    pub constraint: String,
}

/// A finding of `check` about the resource or one of its constraints.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct Hint {
    /// The name of the finding's kind.
    pub code: String,
    /// The id of the element that it is about.
    pub id: Option<String>,
    /// What is wrong.
    pub message: String,
}

/// An action of another resource that waits for one of the explained resource.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct LaterAction {
    /// The action of the explained resource.
    pub first: ActionNote,
    /// The action that waits for it.
    pub then: ActionNote,
    /// The order constraint between the two resources, if there is one.
    pub constraint: Option<String>,
    /// The group that both are members of, if there is one.
    pub group: Option<String>,
}

/// What keeps a resource off a node.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct NodeObstacle {
    /// The node.
    pub node: String,
    /// The obstacle.
    pub obstacle: Obstacle,
}

/// Something that keeps a resource off a node.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "kind", rename_all = "snake_case"))]
#[non_exhaustive]
pub enum Obstacle {
    /// The node can't run resources.
    Condition {
        /// Why it can't.
        condition: NodeCondition,
    },
    /// The resource failed there.
    Failed {
        /// How often.
        count: Score,
        /// How often it may.
        threshold: Score,
        /// The last failed operation, if the history still has it.
        failure: Option<FailureNote>,
    },
    /// A location constraint.
    Location {
        /// The constraint.
        by: LocationNote,
    },
    /// The node's health.
    Health,
    /// The resource needs a ticket.
    Ticket {
        /// The ticket.
        ticket: String,
        /// Whether this site has it, but in standby.
        standby: bool,
    },
    /// The resource is locked to a node that was shut down.
    ShutdownLock {
        /// That node.
        locked_to: String,
    },
    /// A colocation with a resource that isn't there, or doesn't have the right role there.
    Colocation {
        /// The constraint.
        id: String,
        /// The other resource.
        with: String,
        /// The role that it must have.
        role: Option<Role>,
    },
    /// The node has too little capacity left.
    Capacity {
        /// The utilization attribute.
        attribute: String,
        /// How much the resource needs.
        needed: i64,
        /// How much is left.
        free: i64,
        /// Which resources use it there, and how much.
        users: Vec<(String, i64)>,
    },
    /// Anything else that is part of the score.
    Other {
        /// The part.
        by: ContributionNote,
    },
}

/// A location constraint that counts on a node.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct LocationNote {
    /// Its id.
    pub id: String,
    /// Its score there.
    pub score: Score,
    /// The node attributes that its rule compares.
    pub tests: Vec<AttributeTest>,
    /// Whether its rule depends on the time.
    pub depends_on_time: bool,
    /// It is the ban of a precaution. Users can't see or remove it, so no text may name it.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(crate) precaution: Option<BanReason>,
    /// The choice that this ban carries out.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(crate) pin: Option<Box<Pin>>,
    /// The last primary that this ban waits for.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(crate) awaited: Option<Box<AwaitedPrimary>>,
}

impl LocationNote {
    /// Whether the controller has made it for one plan.
    pub(crate) fn is_of_controller(&self) -> bool {
        self.precaution.is_some()
    }
}

/// A node attribute that a rule compares.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct AttributeTest {
    /// The attribute.
    pub attribute: String,
    /// The comparison, such as `lt` or `not_defined`; `score` if the attribute is the score of the rule.
    pub operation: String,
    /// The value in the rule.
    pub value: Option<String>,
    /// The node's value; `None` if the node doesn't have the attribute.
    pub actual: Option<String>,
}

/// A failed operation.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct FailureNote {
    /// The operation.
    pub operation: String,
    /// Its interval in milliseconds; 0 if it doesn't recur.
    pub interval_ms: u32,
    /// The exit status of the agent. It means nothing unless `execution` is 0 or 4.
    pub status: i64,
    /// The execution status: 0 done, 2 timed out, 4 error, 7 not installed, and so on (HIST-6).
    pub execution: i64,
    /// Its configured time limit in milliseconds, if it timed out.
    pub timeout_ms: Option<u32>,
    /// What the agent gave as its reason.
    pub reason: Option<String>,
    /// When it failed, in seconds since the epoch.
    pub at: Option<i64>,
    /// Whether one failure of this kind keeps the resource off the node, whatever `migration-threshold` allows.
    pub is_fatal: bool,
    /// When the cluster forgets it, in seconds since the epoch.
    pub expires: Option<i64>,
    /// The cluster's time zone, if the input says it.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(crate) zone: Option<crate::cib::TimeZone>,
    /// From when to when the logs may tell of its cause, in seconds since the epoch.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(crate) span: Option<(i64, i64)>,
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(crate) signs: Box<super::suspicion::Signs>,
}

impl FailureNote {
    pub(crate) fn is_probe(&self) -> bool {
        self.operation == "monitor" && self.interval_ms == 0
    }

    /// Whether the agent has ended by itself, so that `status` is its answer.
    pub(crate) fn has_exit_status(&self) -> bool {
        matches!(self.execution, 0 | 4)
    }

    /// Whether the node could not find or run the agent.
    pub(crate) fn lacks_agent(&self) -> bool {
        self.execution == 7
    }

    /// Whether the service runs, and only warns.
    pub(crate) fn is_degraded(&self) -> bool {
        self.has_exit_status() && matches!(self.status, 190 | 191)
    }

    pub(super) fn forbids_all_nodes(&self) -> bool {
        (self.has_exit_status() && self.status == 6) || self.execution == 6
    }
}

/// A setting, and where it comes from.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct SettingNote {
    /// Its name.
    pub name: String,
    /// Its value.
    pub value: String,
    /// Where it stands.
    pub place: SettingPlace,
}

/// Where a setting of a resource stands.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(tag = "kind", rename_all = "snake_case"))]
#[non_exhaustive]
pub enum SettingPlace {
    /// In a resource: the affected one, or one that contains it.
    Resource {
        /// The resource.
        id: String,
    },
    /// In a template.
    Template {
        /// The template.
        id: String,
    },
    /// In the defaults of all resources (`rsc_defaults`).
    Defaults,
    /// In an operation of the resource.
    Operation {
        /// The name of the operation.
        name: String,
    },
    /// In the defaults of all operations (`op_defaults`).
    OperationDefaults,
    /// In a constraint.
    Constraint {
        /// The constraint.
        id: String,
    },
    /// In the options of the cluster.
    Options,
    /// Nowhere: the value is the built-in default.
    Default,
}

/// How an instance of a promotable clone does in the choice of those to promote.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct PromotionNote {
    /// The instance is promoted there now.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(crate) is_promoted: bool,
    /// The node.
    pub node: String,
    /// The role that the instance there will have; `None` if no instance will run there.
    pub next_role: Option<Role>,
    /// Why nothing runs there, if it is because of the node.
    pub condition: NodeCondition,
    /// The score that the agent has set; `None` if it has set none.
    pub agent_score: Option<Score>,
    /// The location constraints about the promoted role.
    pub locations: Vec<LocationNote>,
    /// The last failure there.
    pub failure: Option<FailureNote>,
    /// A ticket that this site lacks.
    pub ticket: Option<String>,
    /// What else counts in the sum: the preferences of the clone, and of the resources that follow its primary.
    pub preferences: Vec<ContributionNote>,
    /// The sum that decides. A negative one can't win.
    pub total: Option<Score>,
}
