//! Which services a transition finds down, and which ones it stops. That decides what is known of their downtime.

use std::collections::BTreeSet;

use pengine::report::document::{ClusterStatus, SimulationReport};

/// The services that are down before the cluster acts, because their nodes have failed, have left or are fenced.
pub(super) fn fallen(report: &SimulationReport, gone: &[String]) -> BTreeSet<String> {
    let before = report.current_status.as_ref();
    &running(before, &[]) - &running(before, gone)
}

/// The services that one transition stops, and that run again after the next.
pub(super) fn returning(first: &SimulationReport, second: &SimulationReport) -> BTreeSet<String> {
    let [before, between, after] =
        [&first.current_status, &first.revised_status, &second.revised_status].map(|status| running(status.as_ref(), &[]));
    &(&before - &between) & &after
}

/// The names of the services that are active on a node that is online and not among these.
fn running(status: Option<&ClusterStatus>, gone: &[String]) -> BTreeSet<String> {
    let primitives = status.into_iter().flat_map(ClusterStatus::primitives);
    let running = primitives.filter(|primitive| primitive.nodes.iter().any(|at| at.online && !gone.contains(&at.name)));
    running.map(|primitive| primitive.name.clone()).collect()
}
