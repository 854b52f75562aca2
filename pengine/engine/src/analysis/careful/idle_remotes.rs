//! Remote nodes on which nothing can be running are not fenced, and no service waits for them (REMOTE-36).
//!
//! Pacemaker fences a remote node whenever its connection can't be started, even if it has just been fenced. It also plans services
//! for the node before it is connected, so they are down during all attempts.

use std::collections::BTreeSet;

use crate::cib::{Cib, ElementRef};
use crate::model::Cluster;

/// Why nothing of the cluster can be running on a remote node that isn't connected.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Idleness {
    /// It was added to a running cluster, and has never been connected.
    New,
    /// Its services and its connection were stopped.
    Disconnected,
    /// The same, because its daemon was shutting down.
    Left,
    /// It was fenced.
    Fenced,
}

impl Idleness {
    /// The attribute of a `node_state` that has it.
    pub const ATTRIBUTE: &str = "node_idle";

    /// The value of that attribute.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::New => "new",
            Self::Disconnected => "disconnected",
            Self::Left => "left",
            Self::Fenced => "fenced",
        }
    }

    /// What a `node_state` says.
    #[must_use]
    pub fn of(state: ElementRef<'_>) -> Option<Self> {
        let value = state.attr(Self::ATTRIBUTE)?;
        [Self::New, Self::Disconnected, Self::Left, Self::Fenced].into_iter().find(|known| known.as_str() == value)
    }
}

/// The names of the idle remote nodes.
pub(super) fn all(cib: &Cib, cluster: &Cluster) -> BTreeSet<String> {
    names(cib, cluster, |_| true)
}

/// Those of them that are likely to be off or booting. The others are expected to answer at once.
pub(super) fn absent(cib: &Cib, cluster: &Cluster) -> BTreeSet<String> {
    names(cib, cluster, |idleness| matches!(idleness, Idleness::Left | Idleness::Fenced))
}

fn names(cib: &Cib, cluster: &Cluster, is_meant: impl Fn(Idleness) -> bool) -> BTreeSet<String> {
    let states = super::node_states(cib).filter(|state| cluster.has_remote_nodes && Idleness::of(*state).is_some_and(&is_meant));
    let nodes = states.filter_map(|state| cluster.node_named(state.attr("uname")?));
    nodes.filter(|&node| cluster.is_remote(node)).map(|node| cluster[node].name.clone()).collect()
}
