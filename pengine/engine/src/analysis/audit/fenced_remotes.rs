//! Keeps a remote node off once a simulation has fenced it. Whether it boots in time is unknown, so no prediction may count on that.

use std::collections::BTreeSet;

use super::faults::{final_fail_counts, set_everywhere, successful_stops};
use crate::analysis::simulate::{Event, Injections, SimulateError, inject};
use crate::cib::Cib;
use crate::model::{Cluster, ResourceId};
use crate::transition::ExecutableAction;

/// The connections of the remote nodes that some actions fence. A broken connection is left out: the fencing is the usual way to
/// recover it, so each remote node would be a single point of failure of its own connection.
pub(super) fn connections(cluster: &Cluster, actions: &[ExecutableAction], unfenced: &BTreeSet<String>) -> Vec<ResourceId> {
    let targets = actions.iter().filter_map(ExecutableAction::fence_target);
    let remotes = targets.filter(|&node| cluster.is_remote(node) && !unfenced.contains(&cluster[node].name));
    remotes.filter_map(|node| cluster[node].connection).filter(|&connection| cluster.healthy_node(connection).is_some()).collect()
}

/// Ends those of the connections whose nodes the events have fenced. The scheduler would take such a node for online again.
pub(super) fn disconnect(
    cib: &mut Cib,
    cluster: &Cluster,
    connections: &[ResourceId],
    events: &[Event],
    now: i64,
) -> Result<(), SimulateError> {
    for &connection in connections {
        let id = cluster[connection].id.as_str();
        if !events.iter().any(|event| matches!(event, Event::Fenced { node, .. } if node == id)) {
            continue;
        }
        if !events.iter().any(|event| matches!(event, Event::Resource { name, interval: 0, .. } if name == id)) {
            let injections = Injections { operations: successful_stops(cluster, connection), ..Injections::default() };
            inject(cib, cluster, &injections, now)?;
        }
        // Unless a failed start is fatal, the cluster may try a million times on each node.
        if !cluster.options.start_failure_is_fatal {
            set_everywhere(cib, cluster, &Vec::from_iter(final_fail_counts(cluster, &[connection])))?;
        }
    }
    Ok(())
}
