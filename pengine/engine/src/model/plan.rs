//! The plan: all actions that may be needed, and the relations between them.
//!
//! Actions and relations are the nodes and edges of a `petgraph` graph. It lists an action's relations from the newest to the
//! oldest, as the rules require (ORD-45).

use crate::cib::NameValues;
use crate::model::{ActionIndex, ActionKey, NodeId, OperationId, Operations, OrderingKinds, Reason, ResourceId, Task};
use std::ops::Index;

use petgraph::graph::{DiGraph, EdgeIndex, NodeIndex};
use petgraph::visit::EdgeRef;
use rustc_hash::FxHashMap;

/// The index of an action in the plan. The printed number is higher by one.
pub type ActionId = NodeIndex<u32>;
/// The index of a relation in the plan.
pub type RelationId = EdgeIndex<u32>;

/// What the cluster must have before an action may run (ACT-20).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Requirement {
    /// Nothing.
    #[default]
    Nothing,
    /// Quorum.
    Quorum,
    /// Quorum, and unclean nodes are fenced.
    Fencing,
}

/// What happens when an action fails (`on-fail`), from the mildest to the most severe (HIST-49).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
#[allow(missing_docs)]
pub enum OnFail {
    #[default]
    Ignore,
    Demote,
    Restart,
    ResetRemote,
    RestartContainer,
    Ban,
    Block,
    Stop,
    Standby,
    FenceNode,
}

/// The result that a monitor or probe should have, other than "running".
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Expectation {
    /// The resource is not running.
    Inactive,
    /// The resource is promoted.
    Promoted,
}

impl Expectation {
    /// Returns the exit code for this result.
    #[must_use]
    pub fn exit_code(self) -> &'static str {
        match self {
            Expectation::Inactive => "7",
            Expectation::Promoted => "8",
        }
    }
}

/// One action of the plan.
#[derive(Debug, Clone)]
pub struct Action {
    /// The resource that it acts on, if any.
    pub resource: Option<ResourceId>,
    /// The node it runs on, if any.
    pub node: Option<NodeId>,
    /// Its key without the resource's id. An action without resource has its key in `name`.
    pub key: ActionKey,
    /// The whole key of an action without resource (`stonith-NODE-OP`, `load_stopped_NODE`, ...).
    pub name: Option<Box<str>>,
    /// What it does.
    pub task: Task,
    /// It need not be done.
    pub optional: bool,
    /// It can be done.
    pub runnable: bool,
    /// It is a pseudo-action: a point in the order, with nothing to execute.
    pub pseudo: bool,
    /// It is part of a live migration.
    pub migratable: bool,
    /// It goes into the graph even if it is optional.
    pub always_in_graph: bool,
    /// It runs on the designated controller, so the state of its node doesn't matter.
    pub on_dc: bool,
    /// It is a recurring action that is scheduled again because its parameters changed.
    pub reschedule: bool,
    /// It is a stop that ends a migration with an unclear result.
    pub aborts_migration: bool,
    /// Why it is required, or why it can't be done.
    pub reason: Option<Reason>,
    /// The settings of the operation, for an action of a resource.
    pub operation: Option<OperationId>,
    /// Meta-attributes that the plan adds to those of the operation.
    pub meta: NameValues,
    /// The result that a monitor or probe should have, other than "running".
    pub expects: Option<Expectation>,
    /// The parameters in the `op` element apply. They do if the action's node was known when the action was requested (ACT-10).
    pub has_own_parameters: bool,
    /// What the cluster must have before it may run.
    pub requirement: Requirement,
    /// Its priority in the graph.
    pub priority: i32,
    /// How many of the actions before it must be runnable (`clone-min`); 0 if there is no minimum.
    pub required_firsts: u32,
    /// The newest decisive relation that leads to it; see [`Plan::relate`].
    pub decisive: RelationId,
}

/// A relation between two actions. Each of them has its own copy of the kinds (ORD-45).
#[derive(Debug, Clone, Copy)]
pub struct Relation {
    /// The kinds that the later action sees. They are cleared when the relation is disabled.
    pub before: OrderingKinds,
    /// The kinds that the first action sees. They never change.
    pub after: OrderingKinds,
    /// The next older decisive relation that leads to the same action.
    pub decisive: RelationId,
}

/// One side of an ordering.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Side {
    /// All actions of the resource with this key.
    Key(ResourceId, ActionKey),
    /// This action.
    Action(ActionId),
}

/// An ordering between resources' actions. It becomes relations when all actions exist.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Ordering {
    /// What has to be done first.
    pub first: Side,
    /// What has to be done after that.
    pub then: Side,
    /// What the ordering means.
    pub kinds: OrderingKinds,
}

/// So many of the relations that lead away from an action are searched in the graph. Most actions have no more, and so need no memory in
/// a map.
const NEWEST_RELATIONS: usize = 4;

/// All actions, relations and orderings of a run.
#[derive(Debug, Clone, Default)]
pub struct Plan {
    /// Actions and relations.
    pub graph: DiGraph<Action, Relation, u32>,
    /// Orderings, oldest first.
    pub orderings: Vec<Ordering>,
    /// The settings of operations.
    pub operations: Operations,
    /// The actions of each resource.
    index: ActionIndex,
    /// Actions without resource, by their key.
    pub by_name: FxHashMap<String, ActionId>,
    /// Whether an action is ordered after the reload of another resource. Such a reload is created if it is missing (ORD-52).
    pub awaits_reload: bool,
    /// The kinds of all relations between two actions, as the first one sees them, apart from its newest ones.
    older_relations: FxHashMap<(ActionId, ActionId), OrderingKinds>,
}

impl Index<ActionId> for Plan {
    type Output = Action;
    fn index(&self, id: ActionId) -> &Action {
        &self.graph[id]
    }
}

impl Plan {
    /// Makes room for what so many running resources need. Lists that grow step by step touch much more memory, and room that stays
    /// unused costs nothing.
    pub fn make_room(&mut self, resources: usize) {
        let actions = 4 * resources;
        self.graph.reserve_nodes(actions);
        self.graph.reserve_edges(2 * actions);
        self.orderings.reserve(3 * actions);
        self.index.make_room(resources, actions);
    }

    /// Whether a resource has a reload, or may get one when the orderings are applied. If not, orderings with it have no effect.
    #[must_use]
    pub fn may_reload(&self, resource: ResourceId) -> bool {
        self.awaits_reload || !self.with_key(resource, ActionKey::once(Task::ReloadAgent)).is_empty()
    }

    /// Adds an action.
    pub fn add(&mut self, action: Action) -> ActionId {
        let id = self.graph.add_node(action);
        let action = &self.graph[id];
        if let Some(resource) = action.resource {
            self.index.add(id, resource, action);
        }
        if let Some(name) = &action.name {
            self.by_name.insert(name.to_string(), id);
        }
        id
    }

    /// Returns the actions of a resource with this key, oldest first.
    #[must_use]
    pub fn with_key(&self, resource: ResourceId, key: ActionKey) -> &[ActionId] {
        self.index.with_key(resource, key)
    }

    /// Returns the actions of a resource with this task, oldest first. The task must be one that actions keep
    /// ([`Task::is_settled`]).
    #[must_use]
    pub fn with_task(&self, resource: ResourceId, task: Task) -> &[ActionId] {
        self.index.with_task(resource, task)
    }

    /// Returns the actions of a resource with this key on this node, oldest first.
    pub fn on_node(&self, resource: ResourceId, key: ActionKey, node: NodeId) -> impl Iterator<Item = ActionId> + '_ {
        self.index.on_node(resource, key, node)
    }

    /// Gives this node to all actions of a resource that have the key and no node (ACT-5). Returns whether there were any.
    pub fn claim(&mut self, resource: ResourceId, key: ActionKey, node: NodeId) -> bool {
        let mut found = false;
        for id in self.index.set_missing_nodes(resource, key, node) {
            self.graph[id].node = Some(node);
            found = true;
        }
        found
    }

    /// Relates two actions, unless one of these kinds already relates them (ORD-45). Returns whether the relation is new.
    ///
    /// A relation is `decisive` if it can decide more than the order of its two actions; see [`DecisiveRelations`].
    pub fn relate(&mut self, first: ActionId, then: ActionId, kinds: OrderingKinds, decisive: bool) -> bool {
        let mut last_searched = None;
        for (rank, relation) in (1..=NEWEST_RELATIONS).zip(self.graph.edges(first)) {
            if relation.target() == then && relation.weight().after.intersects(kinds) {
                return false;
            }
            last_searched = (rank == NEWEST_RELATIONS).then(|| (relation.target(), relation.weight().after));
        }
        if let Some((target, its_kinds)) = last_searched {
            if self.older_relations.get(&(first, then)).is_some_and(|known| known.intersects(kinds)) {
                return false;
            }
            // With the new relation, the search ends before this one.
            *self.older_relations.entry((first, target)).or_default() |= its_kinds;
        }
        let older = self[then].decisive;
        let relation = self.graph.add_edge(first, then, Relation { before: kinds, after: kinds, decisive: older });
        if decisive {
            self.graph[then].decisive = relation;
        }
        true
    }
}

/// Walks over the decisive relations that lead to an action, newest first. It skips relations that are added meanwhile.
#[derive(Debug)]
pub struct DecisiveRelations {
    next: RelationId,
}

impl DecisiveRelations {
    /// Starts a walk over the decisive relations that lead to `then`.
    #[must_use]
    pub fn of(plan: &Plan, then: ActionId) -> Self {
        Self { next: plan[then].decisive }
    }

    /// Returns the next relation, and the action that comes first in it.
    pub fn next(&mut self, plan: &Plan) -> Option<(RelationId, ActionId)> {
        let relation = self.next;
        self.next = plan.graph.edge_weight(relation)?.decisive;
        let (first, _) = plan.graph.edge_endpoints(relation)?;
        Some((relation, first))
    }
}

impl Action {
    /// Creates an action that is required, runnable and no pseudo-action.
    #[must_use]
    pub fn new(resource: Option<ResourceId>, node: Option<NodeId>, key: ActionKey, task: Task) -> Self {
        Self {
            resource,
            node,
            key,
            name: None,
            task,
            optional: false,
            runnable: true,
            pseudo: false,
            migratable: false,
            always_in_graph: false,
            on_dc: false,
            reschedule: false,
            aborts_migration: false,
            reason: None,
            operation: None,
            meta: NameValues::default(),
            expects: None,
            has_own_parameters: false,
            requirement: Requirement::Nothing,
            priority: 0,
            required_firsts: 0,
            decisive: RelationId::end(),
        }
    }
}
