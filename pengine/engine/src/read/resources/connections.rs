//! Links resources to their launchers, and connections to their nodes (RSC-61, RSC-62).

use crate::model::{ResourceId, SchedulerState};

/// Links all resources to their launchers, and all top-level connections to their nodes.
pub(super) fn link_all(run: &mut SchedulerState<'_>) {
    for top in run.cluster.top.clone() {
        for leaf in run.cluster.leaves(top) {
            link_launcher(run, leaf);
        }
        if run[top].is_connection {
            link_connection(run, top);
        }
    }
}

fn link_launcher(run: &mut SchedulerState<'_>, resource: ResourceId) {
    let Some(name) = run[resource].meta("container").filter(|&name| name != run[resource].id) else { return };
    if let Some(launcher) = run.cluster.find(name) {
        run[resource].launcher = Some(launcher);
        if !run[launcher].launched.contains(&resource) {
            run[launcher].launched.push(resource);
        }
    }
}

/// Links a connection to the node with its name. A remote node may start as unclean; a node with a launcher becomes a guest
/// node (RSC-61).
pub fn link_connection(run: &mut SchedulerState<'_>, connection: ResourceId) {
    let Some(node) = run.cluster.node_of_connection(connection) else { return };
    run[node].connection = Some(connection);
    if run[connection].launcher.is_none() {
        crate::read::nodes::mark_unclean_at_startup(&mut run.cluster, node);
    } else {
        run[node].attributes.insert("#kind".to_owned(), "container".to_owned());
    }
}
