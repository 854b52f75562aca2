//! What was wrong with the cluster. It decides the name of the saved input, as with Pacemaker's own scheduler (SVC-36).

use pengine::report::document::{ClusterStatus, NodeType};
use pengine_host::pacemaker::Series;

/// Returns the series for a cluster in this state.
///
/// It is an error if a resource is active on several nodes, and a warning if a node has to be fenced. Mistakes in the configuration don't
/// matter here: they would put every input of such a cluster among the errors.
pub fn series(status: &ClusterStatus) -> Series {
    if status.primitives().iter().any(|primitive| primitive.nodes.len() > 1) {
        Series::Error
    } else if status.nodes.iter().any(|node| node.unclean && node.kind == NodeType::Member) {
        Series::Warning
    } else {
        Series::Input
    }
}
