//! The harm that a change does to nodes or data, although its user has only edited the configuration.

use std::fmt;

use pengine::record::configured_remotes;
use pengine::{Cib, Settings, Snapshot};

/// Each has the names of the nodes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Hazard {
    /// They must be fenced only because of the change, as when the services of a node that has left are managed again (NODE-36).
    Fencing(Vec<String>),
    /// They are lost, and count as off only because the change disables fencing.
    SplitBrain(Vec<String>),
    /// The cluster connects to these remote nodes only because the change ends the maintenance.
    Connection(Vec<String>),
}

impl Hazard {
    /// Compares a cluster with the same one right after a change, before it has acted on that.
    pub(crate) fn between(before: &Cib, after: &Cib, settings: &Settings) -> Option<Self> {
        let (mut old, mut new) = (Snapshot::read(before, settings), Snapshot::read(after, settings));
        let (old_status, new_status) = (old.status(), new.status());
        // A remote node is connected again instead.
        let remotes = configured_remotes(after.root());
        let mut fenced = Vec::new();
        for node in new_status.nodes.iter().filter(|node| node.unclean && remotes.iter().all(|remote| remote.name != node.name)) {
            if old_status.nodes.iter().any(|old| old.name == node.name && !old.unclean) {
                fenced.push(node.name.clone());
            }
        }
        if !fenced.is_empty() {
            return Some(Self::Fencing(fenced));
        }
        let lost =
            Vec::from_iter(old_status.nodes.iter().filter(|node| node.unclean && !node.online).map(|node| node.name.clone()));
        if !lost.is_empty() && old.is_fencing_enabled() && !new.is_fencing_enabled() {
            return Some(Self::SplitBrain(lost));
        }
        let unconnected = old.unconnected_remotes();
        (!unconnected.is_empty() && !new_status.maintenance_mode).then_some(Self::Connection(unconnected))
    }
}

impl fmt::Display for Hazard {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Fencing(nodes) => write!(
                out,
                "this change causes {} to be fenced, because the cluster can't stop the resources there. If pengined is not running \
                 there, start it first to avoid the fencing",
                nodes.join(", ")
            ),
            Self::SplitBrain(nodes) => write!(
                out,
                "resources may still be running on {}. Without fencing, the cluster starts them on other nodes anyway, which can corrupt \
                 their data",
                nodes.join(", ")
            ),
            Self::Connection(nodes) => write!(
                out,
                "the cluster is not connected to {}. After this change it tries to connect, and fences any remote node that it can't reach",
                nodes.join(", ")
            ),
        }
    }
}
