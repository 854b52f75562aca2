//! A resource's table of allowed nodes, with its score on each.

use std::ops::Index;

use crate::cib::Score;
use crate::model::{Discovery, Node, NodeId, ResourceId};

/// A resource's entry for one allowed node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct AllowedNode {
    /// How much the resource prefers the node.
    pub score: Score,
    /// How many instances of a collective are assigned to the node (INST-16).
    pub count: u32,
    /// Whether the resource is probed on the node.
    pub discovery: Discovery,
}

/// A resource's allowed nodes (PLACE-10). The resource can't run on a node that is missing.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct NodeTable {
    rows: Vec<Option<AllowedNode>>,
    /// The nodes in the order they were added. It decides the order of [`crate::base::pacemaker_order`].
    order: Vec<NodeId>,
}

impl NodeTable {
    /// Returns the entry of a node.
    #[must_use]
    pub fn get(&self, node: NodeId) -> Option<&AllowedNode> {
        self.rows.get(node.index())?.as_ref()
    }

    /// Returns the entry of a node, to change it.
    pub fn get_mut(&mut self, node: NodeId) -> Option<&mut AllowedNode> {
        self.rows.get_mut(node.index())?.as_mut()
    }

    /// Returns the score of an allowed node.
    #[must_use]
    pub fn score(&self, node: NodeId) -> Option<Score> {
        self.get(node).map(|entry| entry.score)
    }

    /// Whether the table has the node.
    #[must_use]
    pub fn contains(&self, node: NodeId) -> bool {
        self.get(node).is_some()
    }

    /// Makes room for so many nodes at once.
    pub fn make_room(&mut self, nodes: usize) {
        self.rows.reserve_exact(nodes.saturating_sub(self.rows.len()));
        self.order.reserve_exact(nodes.saturating_sub(self.order.len()));
    }

    /// Adds a node, or replaces its entry.
    pub fn insert(&mut self, node: NodeId, entry: AllowedNode) {
        if self.rows.len() <= node.index() {
            self.rows.resize(node.index() + 1, None);
        }
        if self.rows[node.index()].replace(entry).is_none() {
            self.order.push(node);
        }
    }

    /// Returns the entry of a node, to change it. A missing node is added with its base score first (PLACE-11).
    pub fn entry(&mut self, id: NodeId, node: &Node) -> &mut AllowedNode {
        while self.rows.len() <= id.index() {
            self.rows.push(None);
        }
        let row = &mut self.rows[id.index()];
        if row.is_none() {
            self.order.push(id);
        }
        row.get_or_insert(AllowedNode { score: node.score, count: 0, discovery: node.discovery })
    }

    /// Adds to a node's score. A missing node is added with exactly this score (PLACE-41).
    pub fn add_or_insert(&mut self, id: NodeId, node: &Node, score: Score) {
        match self.get_mut(id) {
            Some(entry) => entry.score += score,
            None => self.insert(id, AllowedNode { score, count: 0, discovery: node.discovery }),
        }
    }

    /// Removes a node.
    pub fn remove(&mut self, node: NodeId) {
        if let Some(row) = self.rows.get_mut(node.index())
            && row.take().is_some()
        {
            self.order.retain(|&at| at != node);
        }
    }

    /// All entries in order of node creation.
    pub fn iter(&self) -> impl Iterator<Item = (NodeId, &AllowedNode)> {
        self.rows.iter().enumerate().filter_map(|(index, row)| Some((NodeId::new(index), row.as_ref()?)))
    }

    /// All entries in order of node creation, to change them.
    pub fn iter_mut(&mut self) -> impl Iterator<Item = (NodeId, &mut AllowedNode)> {
        self.rows.iter_mut().enumerate().filter_map(|(index, row)| Some((NodeId::new(index), row.as_mut()?)))
    }

    /// Returns the nodes in the order they were added.
    #[must_use]
    pub fn insertion_order(&self) -> &[NodeId] {
        &self.order
    }

    /// Sets the order of the nodes, as if they had been added in this order.
    pub fn reorder(&mut self, order: Vec<NodeId>) {
        self.order = order;
    }

    /// Whether the table has no nodes.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.order.is_empty()
    }
}

/// The tables of all resources. They record which ones changed, so that caches can be updated.
#[derive(Debug, Clone, Default)]
pub struct NodeTables {
    tables: Vec<Tracked>,
    changed: Vec<ResourceId>,
}

#[derive(Debug, Clone, Default)]
struct Tracked {
    table: NodeTable,
    /// The table is already in the list of changed ones.
    changed: bool,
}

impl NodeTables {
    /// Returns the table of a resource, to change it.
    #[inline]
    pub fn table_mut(&mut self, resource: ResourceId) -> &mut NodeTable {
        let index = resource.index();
        if self.tables.len() <= index {
            self.tables.resize_with(index + 1, Tracked::default);
        }
        let tracked = &mut self.tables[index];
        if !std::mem::replace(&mut tracked.changed, true) {
            self.changed.push(resource);
        }
        &mut tracked.table
    }

    /// Returns the resources whose tables changed since the last call.
    pub fn take_changed(&mut self) -> Vec<ResourceId> {
        for resource in &self.changed {
            self.tables[resource.index()].changed = false;
        }
        std::mem::take(&mut self.changed)
    }
}

impl Index<ResourceId> for NodeTables {
    type Output = NodeTable;
    fn index(&self, resource: ResourceId) -> &NodeTable {
        static EMPTY: NodeTable = NodeTable { rows: Vec::new(), order: Vec::new() };
        self.tables.get(resource.index()).map_or(&EMPTY, |tracked| &tracked.table)
    }
}

/// A set of nodes.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct NodeSet {
    words: Vec<u64>,
}

impl NodeSet {
    /// Adds a node.
    pub fn insert(&mut self, node: NodeId) {
        let word = node.index() / 64;
        if self.words.len() <= word {
            self.words.resize(word + 1, 0);
        }
        self.words[word] |= 1 << (node.index() % 64);
    }

    /// Whether the set has the node.
    #[must_use]
    pub fn contains(&self, node: NodeId) -> bool {
        self.words.get(node.index() / 64).is_some_and(|word| word & (1 << (node.index() % 64)) != 0)
    }

    /// All nodes of the set.
    pub fn iter(&self) -> impl Iterator<Item = NodeId> {
        let bits = |(at, &word): (usize, &u64)| {
            let rest = std::iter::successors(Some(word), |&rest| Some(rest & rest.wrapping_sub(1)));
            rest.take_while(|&rest| rest != 0).map(move |rest| NodeId::new(at * 64 + rest.trailing_zeros() as usize))
        };
        self.words.iter().enumerate().flat_map(bits)
    }

    /// Whether the set has no nodes.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.words.iter().all(|&word| word == 0)
    }
}

impl FromIterator<NodeId> for NodeSet {
    fn from_iter<I: IntoIterator<Item = NodeId>>(nodes: I) -> Self {
        let mut set = Self::default();
        for node in nodes {
            set.insert(node);
        }
        set
    }
}
