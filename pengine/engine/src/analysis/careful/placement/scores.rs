//! The scores of primitives on all nodes. Most primitives differ only on the nodes where they are active, so they share a row.

use std::collections::BTreeSet;
use std::rc::Rc;

use crate::cib::Score;
use crate::model::NodeId;

/// A score for each node, by its index. There is none where the primitive can't run.
pub(super) type Row = [Option<Score>];

#[derive(Debug, Clone)]
pub(super) struct Scores {
    row: Rc<Row>,
    exceptions: Vec<(NodeId, Option<Score>)>,
    open_nodes: usize,
}

/// The different rows of a fleet.
#[derive(Debug, Default)]
pub(super) struct Rows(BTreeSet<Rc<Row>>);

impl Rows {
    /// Stores a row. `special` has the nodes where it probably differs from others; that choice affects only how much is shared.
    pub fn share(&mut self, mut row: Vec<Option<Score>>, special: &[NodeId]) -> Scores {
        let open_nodes = row.iter().flatten().count();
        let exceptions = Vec::from_iter(special.iter().map(|&node| (node, row[node.index()])));
        let ordinary = (0..row.len()).find(|&index| special.iter().all(|node| node.index() != index));
        let usual = ordinary.and_then(|index| row[index]);
        for node in special {
            row[node.index()] = usual;
        }
        let row = self.0.get(row.as_slice()).cloned().unwrap_or_else(|| row.into());
        self.0.insert(Rc::clone(&row));
        Scores { row, exceptions, open_nodes }
    }
}

impl Scores {
    pub fn on(&self, node: NodeId) -> Option<Score> {
        let exception = self.exceptions.iter().find(|&&(special, _)| special == node);
        exception.map_or(self.row[node.index()], |&(_, score)| score)
    }

    /// On how many nodes the primitive can run.
    pub fn open_nodes(&self) -> usize {
        self.open_nodes
    }
}
