//! Resources: their configuration and their state.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::base::arena::Id;
use crate::cib::{ElementId, NameValues, Score};
use crate::model::{ActionId, ColocationId, LocationId, NodeId, NodeSet, OpElement, ResourceMeta, Role, Task, TicketUseId};

/// The index of a resource.
pub type ResourceId = Id<Resource>;

/// What the cluster must have before a resource may start (`requires`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub enum Requires {
    /// Nothing.
    #[default]
    Nothing,
    /// Quorum.
    Quorum,
    /// Quorum, and unclean nodes are fenced.
    Fencing,
    /// As for fencing, and the resource's node is unfenced.
    Unfencing,
}

/// What happens to a resource that is active on several nodes (`multiple-active`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum MultipleActive {
    /// All instances stop, then one starts.
    #[default]
    StopStart,
    /// All instances stop except the expected one.
    StopUnexpected,
    /// All instances stop, and none starts.
    StopOnly,
    /// The cluster leaves the resource alone.
    Block,
}

/// The kind of a resource, with the data that only this kind has.
#[derive(Debug, Clone)]
pub enum Kind {
    /// One service.
    Primitive,
    /// Primitives that usually run on one node and start in order.
    Group(Group),
    /// Several instances of a primitive or group.
    Clone(CloneConfig),
    /// Containers with a service inside.
    Bundle(Bundle),
}

/// The data of a group.
#[derive(Debug, Clone, Copy)]
pub struct Group {
    /// The members run on one node.
    pub collocated: bool,
    /// The members start in order.
    pub ordered: bool,
}

/// The data of a clone.
#[derive(Debug, Clone)]
pub struct CloneConfig {
    /// How many instances there are (`clone-max`).
    pub max: u32,
    /// How many instances may run on one node (`clone-node-max`).
    pub node_max: u32,
    /// How many instances may be promoted; 0 if the clone isn't promotable.
    pub promoted_max: u32,
    /// How many instances may be promoted on one node; 0 if the clone isn't promotable.
    pub promoted_node_max: u32,
    /// The instances start one after the other.
    pub ordered: bool,
    /// The promotion scores were added to the instances, which happens once in a run (INST-12).
    pub promotion_scores_added: bool,
    /// The instances were sorted for promotion, which happens once in a run (INST-43).
    pub promotion_sorted: bool,
    /// The instances are sorted by number.
    pub in_order: bool,
    /// The cloned element in the CIB.
    pub content: ElementId,
}

/// The data of a bundle.
#[derive(Debug, Clone)]
pub struct Bundle {
    /// `docker` or `podman`.
    pub technology: &'static str,
    /// The container image.
    pub image: String,
    /// How many replicas may run on one node.
    pub replicas_per_host: u32,
    /// The replicas in order.
    pub replicas: Vec<Replica>,
    /// The implicit clone of the resource inside.
    pub inner: Option<ResourceId>,
}

/// One container of a bundle, with the resources that belong to it.
#[derive(Debug, Clone, Default)]
pub struct Replica {
    /// Its number.
    pub offset: u32,
    /// Its IP address, if the bundle assigns addresses.
    pub address: Option<String>,
    /// The container.
    pub container: Option<ResourceId>,
    /// The resource that manages the IP address.
    pub ip: Option<ResourceId>,
    /// The connection to the node inside the container.
    pub connection: Option<ResourceId>,
    /// The instance that runs inside the container.
    pub child: Option<ResourceId>,
    /// The node inside the container.
    pub node: Option<NodeId>,
}

/// A configured operation.
#[derive(Debug, Clone)]
pub struct Op {
    /// The element's id. It may be empty; then the operation doesn't recur.
    pub id: String,
    /// What it does.
    pub task: Task,
    /// Its interval in milliseconds; 0 if it doesn't recur.
    pub interval_ms: u32,
    /// The element doesn't say `enabled="false"` (CIB-125).
    pub enabled: bool,
    /// The value of the attribute `role`.
    pub role: Option<String>,
    /// The element says `on-fail="ignore"`.
    pub is_ignored: bool,
    /// Another operation has the same name and interval. Neither of them recurs (CIB-126).
    pub duplicate: bool,
    /// The `op` element.
    pub element: OpElement,
}

/// An action that was started and has no result yet.
#[derive(Debug, Clone)]
pub struct Pending {
    /// The task of the action.
    pub task: Task,
    /// The node that it runs on.
    pub node: NodeId,
    /// The target, if it is a part of a live migration.
    pub target: Option<NodeId>,
}

/// A shutdown lock: the resource waits for the node that it was on and starts nowhere else (PLACE-48).
#[derive(Debug, Clone, Copy)]
pub struct ShutdownLock {
    /// The node that the resource waits for.
    pub node: NodeId,
    /// When the lock began, in seconds since the epoch.
    pub since: i64,
}

/// A live migration that was started and isn't finished.
#[derive(Debug, Clone, Copy)]
pub struct PartialMigration {
    /// The node that the resource comes from.
    pub source: NodeId,
    /// The node that the resource goes to.
    pub target: NodeId,
}

/// A resource: a primitive, group, clone or bundle, or an instance or part of one.
#[derive(Debug, Clone)]
pub struct Resource {
    // Identity and definition.
    /// Its id, with `:N` for an instance of a clone.
    pub id: String,
    /// The id in the configuration.
    pub xml_id: String,
    /// The instance's number, for a clone's instance and everything inside it.
    pub instance: Option<u32>,
    /// The name of an anonymous instance in the operation history (HIST-20).
    pub history_name: Option<String>,
    /// Its element among the definitions.
    pub xml: ElementId,
    /// Its kind.
    pub kind: Kind,
    /// The group, clone or bundle that contains it.
    pub parent: Option<ResourceId>,
    /// Its members, instances or parts, in their current order.
    pub children: Vec<ResourceId>,
    /// Meta-attributes, including inherited values and defaults (CIB-116).
    pub meta: ResourceMeta,
    /// Utilization attributes, as text.
    pub utilization: NameValues,
    /// Configured operations in order.
    pub ops: Arc<[Op]>,
    /// The name-value sets of its own element, in order.
    pub sets: Arc<[ElementId]>,

    // Settings from the meta-attributes.
    /// `priority`. While roles are chosen, an instance of a promotable clone has its promotion score here.
    pub priority: i32,
    /// The score that decides which instances are promoted first (INST-41).
    pub promotion_priority: i32,
    /// The same without the preferences of the clone's dependents.
    pub own_promotion_priority: i32,
    /// `critical`: its preferences may move the resources that it depends on.
    pub critical: bool,
    /// `notify`.
    pub notify: bool,
    /// `allow-migrate`. A failed migration turns it off.
    pub may_migrate: bool,
    /// `multiple-active`.
    pub multiple_active: MultipleActive,
    /// `resource-stickiness`.
    pub stickiness: Score,
    /// `migration-threshold`.
    pub migration_threshold: Score,
    /// `failure-timeout` in milliseconds; 0 means that failures never expire.
    pub failure_timeout_ms: u32,
    /// `reconnect_interval` of a remote connection in milliseconds; 0 means none.
    pub reconnect_interval_ms: u32,
    /// `requires`.
    pub requires: Requires,
    /// It is a fencing device.
    pub fencing_device: bool,
    /// It is the connection to a remote, guest or bundle node.
    pub is_connection: bool,
    /// It isn't in an anonymous clone, so it is identified by its own id.
    pub unique: bool,
    /// Its meta-attributes say `promotable`. To ask whether it can be promoted, use [`crate::model::Cluster::is_promotable`].
    pub promotable: bool,
    /// It is the container of a bundle's replica.
    pub replica_container: bool,
    /// It is a bundle's connection, which may run on a remote node.
    pub allows_nested_remote: bool,
    /// The resource that launches it, from the meta-attribute `container`.
    pub launcher: Option<ResourceId>,
    /// The resources that it launches.
    pub launched: Vec<ResourceId>,

    // State.
    /// The cluster may start and stop it.
    pub managed: bool,
    /// It is in maintenance mode.
    pub maintenance: bool,
    /// The cluster leaves it alone until somebody cleans up its failure.
    pub blocked: bool,
    /// It isn't configured any more, or it is an instance beyond `clone-max`.
    pub removed: bool,
    /// It isn't configured any more, and its history names a container (HIST-23).
    pub removed_launched: bool,
    /// Failed.
    pub failed: bool,
    /// It has failed on a node that is online and waits to be fenced. The scheduler ignores such a failure (HIST-53).
    pub has_unheeded_failure: bool,
    /// It failed, and has to stop.
    pub must_stop: bool,
    /// It had a failure that is configured to be ignored.
    pub failure_ignored: bool,
    /// A start has begun, or has to be repeated (ACT-34).
    pub start_pending: bool,
    /// Its parameters changed, and the agent can reload them without a restart.
    pub reload: bool,
    /// Its unexpected instances are being stopped (`multiple-active=stop_unexpected`, ACT-50).
    pub stop_unexpected: bool,
    /// The plan is restarting it (ACT-52).
    pub restarting: bool,
    /// Its current role. If it is active on several nodes, the highest one.
    pub role: Role,
    /// The role that it will have. `Unknown` until that is decided.
    pub next_role: Role,
    /// The nodes where it is active, in the order they were found.
    pub active_on: Vec<NodeId>,
    /// The nodes where its state is known, so that no probe is needed.
    pub known_on: NodeSet,
    /// The action that was started and has no result yet.
    pub pending: Option<Pending>,
    /// The live migration that isn't finished.
    pub partial_migration: Option<PartialMigration>,
    /// The same after the plan has given it up.
    pub aborted_migration: Option<PartialMigration>,
    /// The source nodes of migrations with an unclear result, newest first.
    pub dangling_sources: Vec<NodeId>,
    /// The shutdown lock, if it has one.
    pub lock: Option<ShutdownLock>,

    // Placement.
    /// It may run only on nodes with exclusive discovery.
    pub exclusive_discovery: bool,
    /// It doesn't have its final node yet.
    pub unassigned: bool,
    /// Its node is being chosen.
    pub assigning: bool,
    /// Its preferences are being merged into those of another resource (COLO-70).
    pub merging: bool,
    /// The node that it is assigned to.
    pub assigned: Option<NodeId>,
    /// Its score on that node at the time of the assignment.
    pub assigned_score: Score,
    /// Its location constraints, newest first.
    pub locations: Vec<LocationId>,
    /// Colocations with it as the dependent, sorted (COLO-34).
    pub this_with: Vec<ColocationId>,
    /// Colocations with it as the primary, sorted.
    pub with_this: Vec<ColocationId>,
    /// Its dependences on tickets, in document order.
    pub tickets: Vec<TicketUseId>,
    /// Its actions, oldest first.
    pub actions: Vec<ActionId>,
    /// Parameters that were evaluated (CIB-120).
    pub parameters: Parameters,
}

/// The evaluated parameters of a resource, by node. `None` means without a node.
#[derive(Debug, Clone, Default)]
pub struct Parameters {
    everywhere: Option<Arc<NameValues>>,
    by_node: BTreeMap<Option<NodeId>, Arc<NameValues>>,
}

impl Parameters {
    /// Returns the parameters on a node, if they were evaluated.
    #[must_use]
    pub fn get(&self, node: Option<NodeId>) -> Option<&Arc<NameValues>> {
        self.by_node.get(&node).or(self.everywhere.as_ref())
    }

    /// Sets the parameters on a node.
    pub fn set(&mut self, node: Option<NodeId>, values: Arc<NameValues>) {
        self.by_node.insert(node, values);
    }

    /// Sets the parameters that are the same on all nodes.
    pub fn set_everywhere(&mut self, values: Arc<NameValues>) {
        self.everywhere = Some(values);
    }
}

impl Resource {
    /// Whether it isn't managed. A fence device that runs nowhere doesn't count, because nothing waits for its stop.
    pub fn may_hold_up_stops(&self) -> bool {
        !self.managed && (!self.fencing_device || !self.active_on.is_empty())
    }

    /// Creates a primitive with default values.
    #[must_use]
    pub fn new(id: String, element: ElementId) -> Self {
        Self {
            xml_id: id.clone(),
            id,
            instance: None,
            history_name: None,
            xml: element,
            kind: Kind::Primitive,
            parent: None,
            children: Vec::new(),
            meta: ResourceMeta::default(),
            utilization: NameValues::default(),
            ops: Arc::new([]),
            sets: Arc::new([]),
            priority: 0,
            promotion_priority: 0,
            own_promotion_priority: 0,
            critical: true,
            notify: false,
            may_migrate: false,
            multiple_active: MultipleActive::default(),
            stickiness: Score::ZERO,
            migration_threshold: Score::INFINITY,
            failure_timeout_ms: 0,
            reconnect_interval_ms: 0,
            requires: Requires::default(),
            fencing_device: false,
            is_connection: false,
            unique: false,
            promotable: false,
            replica_container: false,
            allows_nested_remote: false,
            launcher: None,
            launched: Vec::new(),
            managed: true,
            maintenance: false,
            blocked: false,
            removed: false,
            removed_launched: false,
            failed: false,
            has_unheeded_failure: false,
            must_stop: false,
            failure_ignored: false,
            start_pending: false,
            reload: false,
            stop_unexpected: false,
            restarting: false,
            role: Role::Stopped,
            next_role: Role::Unknown,
            active_on: Vec::new(),
            known_on: NodeSet::default(),
            pending: None,
            partial_migration: None,
            aborted_migration: None,
            dangling_sources: Vec::new(),
            lock: None,
            exclusive_discovery: false,
            unassigned: true,
            assigning: false,
            merging: false,
            assigned: None,
            assigned_score: Score::ZERO,
            locations: Vec::new(),
            this_with: Vec::new(),
            with_this: Vec::new(),
            tickets: Vec::new(),
            actions: Vec::new(),
            parameters: Parameters::default(),
        }
    }

    /// Returns a meta-attribute.
    #[must_use]
    pub fn meta(&self, name: &str) -> Option<&str> {
        self.meta.get(name)
    }

    /// Whether it is a primitive.
    #[must_use]
    pub fn is_primitive(&self) -> bool {
        matches!(self.kind, Kind::Primitive)
    }

    /// Whether it is a group.
    #[must_use]
    pub fn is_group(&self) -> bool {
        matches!(self.kind, Kind::Group(_))
    }

    /// Whether it is a clone.
    #[must_use]
    pub fn is_clone(&self) -> bool {
        matches!(self.kind, Kind::Clone(_))
    }

    /// Whether it is a bundle.
    #[must_use]
    pub fn is_bundle(&self) -> bool {
        matches!(self.kind, Kind::Bundle(_))
    }

    /// Returns the data of a group.
    #[must_use]
    pub fn group(&self) -> Option<Group> {
        if let Kind::Group(group) = &self.kind { Some(*group) } else { None }
    }

    /// Returns the data of a clone.
    #[must_use]
    pub fn clone_config(&self) -> Option<&CloneConfig> {
        if let Kind::Clone(clone) = &self.kind { Some(clone) } else { None }
    }

    /// Returns the data of a clone, to change it.
    pub fn clone_config_mut(&mut self) -> Option<&mut CloneConfig> {
        if let Kind::Clone(clone) = &mut self.kind { Some(clone) } else { None }
    }

    /// Returns the data of a bundle.
    #[must_use]
    pub fn bundle(&self) -> Option<&Bundle> {
        if let Kind::Bundle(bundle) = &self.kind { Some(bundle) } else { None }
    }

    /// Returns the name for people. An instance of an anonymous clone has no number there (RSC-85).
    #[must_use]
    pub fn printed_name(&self) -> &str {
        if self.unique { &self.id } else { &self.xml_id }
    }

    /// Whether it must wait until unclean nodes are fenced.
    #[must_use]
    pub fn needs_fencing(&self) -> bool {
        self.requires >= Requires::Fencing
    }

    /// Whether its node must be unfenced first.
    #[must_use]
    pub fn needs_unfencing(&self) -> bool {
        self.requires == Requires::Unfencing
    }
}
