//! Finds the actions of a resource by key, by key and node, or by task.

use rustc_hash::FxHashMap;
use smallvec::SmallVec;

use crate::model::{Action, ActionId, ActionKey, NodeId, ResourceId, Task};

/// Most lists have a single entry, which then needs no allocation.
type SmallList<T> = SmallVec<[T; 1]>;

/// The actions of a resource with one key.
#[derive(Debug, Clone, Default)]
struct ActionsWithKey {
    /// Oldest first.
    all: SmallList<ActionId>,
    /// The actions that have a node, sorted by node, then oldest first.
    by_node: SmallList<(NodeId, ActionId)>,
}

impl ActionsWithKey {
    fn add_on_node(&mut self, id: ActionId, node: NodeId) {
        let at = self.by_node.as_slice().partition_point(|&known| known < (node, id));
        self.by_node.insert(at, (node, id));
    }
}

/// The actions of all resources.
#[derive(Debug, Clone, Default)]
pub struct ActionIndex {
    by_key: FxHashMap<(ResourceId, ActionKey), ActionsWithKey>,
    /// The actions whose task never changes.
    by_task: FxHashMap<(ResourceId, Task), SmallList<ActionId>>,
}

impl ActionIndex {
    pub fn add(&mut self, id: ActionId, resource: ResourceId, action: &Action) {
        let actions = self.by_key.entry((resource, action.key)).or_default();
        actions.all.push(id);
        if let Some(node) = action.node {
            actions.add_on_node(id, node);
        }
        if action.task.is_settled() {
            self.by_task.entry((resource, action.task)).or_default().push(id);
        }
    }

    pub fn with_key(&self, resource: ResourceId, key: ActionKey) -> &[ActionId] {
        self.by_key.get(&(resource, key)).map_or(&[], |actions| actions.all.as_slice())
    }

    pub fn on_node(&self, resource: ResourceId, key: ActionKey, node: NodeId) -> impl Iterator<Item = ActionId> + '_ {
        let by_node = self.by_key.get(&(resource, key)).map_or(&[][..], |actions| actions.by_node.as_slice());
        let start = by_node.partition_point(|(at, _)| *at < node);
        by_node[start..].iter().take_while(move |(at, _)| *at == node).map(|(_, id)| *id)
    }

    pub fn with_task(&self, resource: ResourceId, task: Task) -> &[ActionId] {
        self.by_task.get(&(resource, task)).map_or(&[], SmallList::as_slice)
    }

    /// Gives this node to all actions with the key that have no node yet, and returns them.
    pub fn set_missing_nodes(&mut self, resource: ResourceId, key: ActionKey, node: NodeId) -> Vec<ActionId> {
        let Some(actions) = self.by_key.get_mut(&(resource, key)) else { return Vec::new() };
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
