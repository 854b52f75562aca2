//! Keeps the consequences of a failed probe on its node (NODE-81).
//!
//! The scheduler takes a failed probe for a second active copy, and restarts the first one with all that depends on it. Some results
//! even ban the resource from all nodes. But such a probe only shows that one node is sick, so only that node has to stop the resource.

use crate::analysis::record::Entry;
use crate::cib::is_instance;
use crate::model::{FailedProbe, Places, Precautions, SchedulerState};
use crate::read::history::entry::follows_failed_probe;
use crate::schedule::Schedule;

/// Whether a failed probe still has consequences for other nodes.
pub(super) fn has_any(run: &SchedulerState<'_>) -> bool {
    run.history.failed_probes.iter().any(|probe| probe.bans_everywhere || is_active_elsewhere(run, probe))
}

impl Schedule<'_> {
    /// The decision in which failed probes count only for their nodes. None if they do anyway.
    pub(super) fn with_contained_probes(&self) -> Option<Self> {
        let run = &self.run;
        let (mut contained_probes, mut strays) = (Places::new(), Places::new());
        for probe in &run.history.failed_probes {
            let (resource, node) = (&run[probe.resource], &run[probe.node].name);
            let is_second = is_active_elsewhere(run, probe);
            if is_second || (probe.bans_everywhere && is_contradicted(run, probe)) {
                contained_probes.entry(resource.xml_id.clone()).or_default().insert(node.clone());
            }
            // An anonymous clone has an instance of its own for that node. Peers that are notified must hear of each stop.
            if is_second && resource.unique && !resource.notify && !resource.promotable && !resource.is_connection {
                strays.entry(resource.id.clone()).or_default().insert(node.clone());
            }
        }
        (!contained_probes.is_empty())
            .then(|| self.again_with(Precautions { contained_probes, strays, ..run.precautions.clone() }))
    }
}

/// Whether the state of the resource is still unknown on the probe's node, while it is known to be active on another one.
fn is_active_elsewhere(run: &SchedulerState<'_>, probe: &FailedProbe) -> bool {
    let (cluster, resource) = (&run.cluster, &run[probe.resource]);
    if !probe.is_unsettled {
        return false;
    }
    let instances = if resource.unique { vec![probe.resource] } else { cluster.leaves(cluster.top_of(probe.resource)) };
    instances
        .into_iter()
        .filter(|&instance| run[instance].xml_id == resource.xml_id)
        .any(|instance| run[instance].active_on.iter().any(|&node| !run.history.is_unsettled_after_probe(instance, node)))
}

/// Whether the resource has a history without a failed probe on some node. Then its configuration can't be wrong for all of them.
fn is_contradicted(run: &SchedulerState<'_>, probe: &FailedProbe) -> bool {
    let is_of_failed_probe = |entry: Entry<'_>| entry.is_probe() && entry.has_failed() || follows_failed_probe(entry.element());
    let name = run[probe.resource].xml_id.as_str();
    let histories = run.cib.histories_of(&[name].into()).into_iter();
    let mut own = histories.filter(|history| history.id().is_some_and(|id| is_instance(id, name)));
    own.any(|history| Entry::last_in(history).is_some() && !Entry::all_in(history).any(is_of_failed_probe))
}
