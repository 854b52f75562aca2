//! The cluster as the configuration and the status section describe it: nodes, resources, constraints.
//!
//! The configuration never changes once it is read. The state (flags of nodes, roles, scores on nodes) is changed by the later
//! phases; see the engine's `ARCHITECTURE.md`.

use std::ops::{Index, IndexMut};

use indexmap::IndexSet;
use rustc_hash::{FxBuildHasher, FxHashMap};
use smallvec::SmallVec;
use smol_str::SmolStr;

use crate::base::arena::Arena;
use crate::cib::{ElementId, Options, RuleInput, Tree};
use crate::model::{
    Colocation, ColocationId, Definition, Location, LocationId, Node, NodeId, NodeTables, Resource, ResourceId, TaskNames,
    Ticket, TicketUse, TicketUseId,
};

/// The configuration that was read, and the state of its nodes and resources.
#[derive(Debug, Clone)]
pub struct Cluster {
    /// Cluster options, including the settings derived from them.
    pub options: Options,
    /// The effective time for rules and timeouts, in seconds since the epoch.
    pub now: i64,
    /// How many conditions of one rule are evaluated at most.
    pub most_conditions: u32,
    /// The earliest time after `now` at which decisions may change.
    pub recheck_by: Option<i64>,
    /// This partition has quorum.
    pub has_quorum: bool,
    /// The designated controller (DC).
    pub dc: Option<NodeId>,
    /// There are remote, guest or bundle nodes.
    pub has_remote_nodes: bool,
    /// Unfencing is in use (CIB-27).
    pub unfencing: bool,
    /// A fencing device exists (STATE-5).
    pub fencing_device_exists: bool,

    /// All nodes in order of creation.
    pub nodes: Arena<Node>,
    /// All nodes in numeric order of their names; "for all nodes" means this order.
    pub node_order: Vec<NodeId>,
    /// All resources in order of creation.
    pub resources: Arena<Resource>,
    /// Each resource's allowed nodes, with its scores on them.
    pub allowed: NodeTables,
    /// Top-level resources, sorted by priority once all are read (PLACE-4).
    pub top: Vec<ResourceId>,
    /// The definitions: each resource's own element, which is a copy with its template merged in, or an element that the
    /// cluster created.
    pub definitions: Tree,
    /// Templates by id.
    pub templates: FxHashMap<String, Template>,
    /// What each tag stands for, by the tag's id.
    pub tags: FxHashMap<String, NameSet>,
    /// Tickets in order of appearance.
    pub tickets: Vec<Ticket>,
    /// Uses of tickets by resources.
    pub ticket_uses: Arena<TicketUse>,
    /// Location constraints.
    pub locations: Arena<Location>,
    /// Colocation constraints.
    pub colocations: Arena<Colocation>,

    /// Definitions that all instances of a clone share, by the cloned element in the CIB.
    pub instance_definitions: FxHashMap<ElementId, Definition>,
    /// The names of tasks.
    pub tasks: TaskNames,
    /// Resources by id and by history name, in order of creation; see [`Cluster::find`].
    pub by_name: FxHashMap<SmolStr, SmallVec<ResourceId, 2>>,
    /// Nodes by lower-case name.
    pub node_by_name: FxHashMap<String, NodeId>,
    /// Nodes by lower-case id.
    pub node_by_id: FxHashMap<String, NodeId>,
}

/// A list of names without duplicates.
pub type NameSet = IndexSet<String, FxBuildHasher>;

/// A resource template.
#[derive(Debug, Clone)]
pub struct Template {
    /// The `template` element in the CIB.
    pub element: ElementId,
    /// The resources that use it.
    pub users: NameSet,
}

impl Cluster {
    /// Returns the input that every rule gets, whatever it is for.
    #[must_use]
    pub fn rule_input(&self) -> RuleInput<'static> {
        RuleInput { now: self.now, most_conditions: self.most_conditions, ..RuleInput::default() }
    }

    /// Creates a cluster with these options and nothing else.
    #[must_use]
    pub fn new(options: Options, rules: &RuleInput<'_>, has_quorum: bool) -> Self {
        Self {
            options,
            now: rules.now,
            most_conditions: rules.most_conditions,
            recheck_by: None,
            has_quorum,
            dc: None,
            has_remote_nodes: false,
            unfencing: false,
            fencing_device_exists: false,
            nodes: Arena::default(),
            node_order: Vec::new(),
            resources: Arena::default(),
            allowed: NodeTables::default(),
            top: Vec::new(),
            definitions: Tree::default(),
            templates: FxHashMap::default(),
            tags: FxHashMap::default(),
            tickets: Vec::new(),
            ticket_uses: Arena::default(),
            locations: Arena::default(),
            colocations: Arena::default(),
            instance_definitions: FxHashMap::default(),
            tasks: TaskNames::default(),
            by_name: FxHashMap::default(),
            node_by_name: FxHashMap::default(),
            node_by_id: FxHashMap::default(),
        }
    }
}

impl Index<NodeId> for Cluster {
    type Output = Node;
    fn index(&self, id: NodeId) -> &Node {
        &self.nodes[id]
    }
}
impl IndexMut<NodeId> for Cluster {
    fn index_mut(&mut self, id: NodeId) -> &mut Node {
        &mut self.nodes[id]
    }
}
impl Index<ResourceId> for Cluster {
    type Output = Resource;
    fn index(&self, id: ResourceId) -> &Resource {
        &self.resources[id]
    }
}
impl IndexMut<ResourceId> for Cluster {
    fn index_mut(&mut self, id: ResourceId) -> &mut Resource {
        &mut self.resources[id]
    }
}
impl Index<ColocationId> for Cluster {
    type Output = Colocation;
    fn index(&self, id: ColocationId) -> &Colocation {
        &self.colocations[id]
    }
}
impl Index<LocationId> for Cluster {
    type Output = Location;
    fn index(&self, id: LocationId) -> &Location {
        &self.locations[id]
    }
}
impl Index<TicketUseId> for Cluster {
    type Output = TicketUse;
    fn index(&self, id: TicketUseId) -> &TicketUse {
        &self.ticket_uses[id]
    }
}
