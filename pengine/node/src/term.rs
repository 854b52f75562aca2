//! Numbers of nodes, and terms of coordinators.

use std::collections::BTreeSet;
use std::fmt;

use serde::{Deserialize, Serialize};

/// The number of a node, which is unique in the cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct NodeId(pub u32);

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// The time of one coordinator. Each change of the membership begins a new term. The numbers of a node's successive terms grow,
/// but two partitions may have terms with the same number.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Term {
    /// Its number, from 1.
    pub number: u64,
    /// The coordinator.
    pub coordinator: NodeId,
    /// A digest of what the nodes told when they agreed on the term. It differs between terms with the same number.
    pub origin: u64,
}

/// What a node saves about its terms.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct LastTerm {
    /// The last term.
    #[serde(flatten)]
    pub term: Term,
    /// The number of the last term with quorum that the node's configuration comes from.
    pub quorate: Option<u64>,
}

/// The nodes that receive the same messages.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct View {
    /// Their numbers.
    pub members: BTreeSet<NodeId>,
    /// Whether they have quorum.
    pub quorum: bool,
}
