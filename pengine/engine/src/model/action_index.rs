//! Finds the actions of a resource by key, by key and node, or by task.

use rustc_hash::FxHashMap;
use smallvec::SmallVec;

use crate::base::arena::{Arena, Id};
use crate::model::{Action, ActionId, ActionKey, NodeId, ResourceId, Task};

/// The actions of a resource with one key. Most lists have a single entry, which then needs no allocation.
#[derive(Debug, Clone, Default)]
struct ActionsWithKey {
    /// Oldest first.
    all: SmallVec<ActionId, 4>,
    /// The actions that have a node, sorted by node, then oldest first.
    by_node: SmallVec<(NodeId, ActionId), 2>,
}

impl ActionsWithKey {
    fn add_on_node(&mut self, id: ActionId, node: NodeId) {
        let at = self.by_node.as_slice().partition_point(|&known| known < (node, id));
        self.by_node.insert(at, (node, id));
    }
}

/// The actions of a resource with one task, oldest first.
type ActionsWithTask = SmallVec<ActionId, 4>;

/// The lists of one resource, by the position of a predefined task. Nearly all searches are for these, so they need no hashing.
#[derive(Debug, Clone, Default)]
struct ListsOfResource {
    /// The lists for the keys of one-time actions.
    once: [Option<Id<ActionsWithKey>>; Task::PREDEFINED],
    /// The lists for tasks that never change.
    settled: [Option<Id<ActionsWithTask>>; Task::PREDEFINED],
}

/// The actions of all resources.
#[derive(Debug, Clone, Default)]
pub struct ActionIndex {
    with_key: Arena<ActionsWithKey>,
    with_task: Arena<ActionsWithTask>,
    by_resource: Vec<ListsOfResource>,
    /// The lists for all other keys.
    by_other_key: FxHashMap<(ResourceId, ActionKey), Option<Id<ActionsWithKey>>>,
}

/// Returns the position of a key in [`ListsOfResource::once`], if it has one.
fn position(key: ActionKey) -> Option<usize> {
    key.task.position().filter(|_| key.notify.is_none() && key.interval == 0)
}

impl ActionIndex {
    pub fn make_room(&mut self, resources: usize, actions: usize) {
        self.by_resource.reserve(resources);
        self.with_key.reserve(actions);
        self.with_task.reserve(actions);
    }

    pub fn add(&mut self, id: ActionId, resource: ResourceId, action: &Action) {
        if self.by_resource.len() <= resource.index() {
            self.by_resource.resize_with(resource.index() + 1, ListsOfResource::default);
        }
        let lists = &mut self.by_resource[resource.index()];
        let list = match position(action.key) {
            Some(position) => &mut lists.once[position],
            None => self.by_other_key.entry((resource, action.key)).or_default(),
        };
        let list = *list.get_or_insert_with(|| self.with_key.alloc(ActionsWithKey::default()));
        self.with_key[list].all.push(id);
        if let Some(node) = action.node {
            self.with_key[list].add_on_node(id, node);
        }
        if let Some(position) = action.task.position().filter(|_| action.task.is_settled()) {
            let list = *lists.settled[position].get_or_insert_with(|| self.with_task.alloc(ActionsWithTask::new()));
            self.with_task[list].push(id);
        }
    }

    #[inline]
    fn list(&self, resource: ResourceId, key: ActionKey) -> Option<Id<ActionsWithKey>> {
        match position(key) {
            Some(position) => self.by_resource.get(resource.index())?.once[position],
            None => *self.by_other_key.get(&(resource, key))?,
        }
    }

    pub fn with_key(&self, resource: ResourceId, key: ActionKey) -> &[ActionId] {
        self.list(resource, key).map_or(&[], |list| self.with_key[list].all.as_slice())
    }

    pub fn on_node(&self, resource: ResourceId, key: ActionKey, node: NodeId) -> impl Iterator<Item = ActionId> + '_ {
        let by_node = self.list(resource, key).map_or(&[][..], |list| self.with_key[list].by_node.as_slice());
        let start = by_node.partition_point(|(at, _)| *at < node);
        by_node[start..].iter().take_while(move |(at, _)| *at == node).map(|(_, id)| *id)
    }

    pub fn with_task(&self, resource: ResourceId, task: Task) -> &[ActionId] {
        let list = || self.by_resource.get(resource.index())?.settled[task.position()?];
        list().map_or(&[], |list| self.with_task[list].as_slice())
    }

    /// Gives this node to all actions with the key that have no node yet, and returns them.
    pub fn set_missing_nodes(&mut self, resource: ResourceId, key: ActionKey, node: NodeId) -> Vec<ActionId> {
        let Some(list) = self.list(resource, key) else { return Vec::new() };
        let actions = &mut self.with_key[list];
        let (all, by_node) = (actions.all.as_slice(), actions.by_node.as_slice());
        if by_node.len() == all.len() {
            return Vec::new();
        }
        let has_no_node = |id: &ActionId| by_node.iter().all(|(_, known)| known != id);
        let without_node: Vec<ActionId> = all.iter().copied().filter(has_no_node).collect();
        for &id in &without_node {
            actions.add_on_node(id, node);
        }
        without_node
    }
}
