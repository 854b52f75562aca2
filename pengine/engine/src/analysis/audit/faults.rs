//! Makes a scenario happen in a CIB.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;

use super::environment::cluster_nodes;
use super::monitors::monitor;
use super::scenario::{Scenario, agent_places_of, managed_places};
use super::services::service_of;
use crate::actions::digest::{digest_of, parameter_set};
use crate::analysis::record::{StateError, StatusSection, last_failure_entry};
use crate::analysis::simulate::{Injections, SimulateError, inject};
use crate::cib::Cib;
use crate::model::{ActionKey, Cluster, NodeId, ResourceId, SchedulerState, Task};
use crate::read::history::matching::base_name;

/// A cluster with more nodes is large. One failed start after the other would take a plan for each node and each service.
const MOST_NODES: usize = 8;
/// So is one with more running primitives.
const MOST_PRIMITIVES: usize = 200;

/// What it takes to record failures as the cluster would.
#[derive(Debug)]
pub(super) struct Faults {
    /// The digests of a start and of a monitor, by primitive and node. The scheduler forgets a failure that has none (ACT-41).
    digests: FxHashMap<(String, String), [String; 2]>,
    /// The ids of the outermost resources that have each service, because a large cluster has a scenario for each.
    tops: FxHashMap<String, Vec<String>>,
    /// Failed starts and stops take shortcuts. These lose the same services, but the others may end on other nodes.
    pub is_large: bool,
}

/// How a running primitive fails.
#[derive(Debug, Clone, Copy)]
enum Fault {
    /// Its monitor sees a failure.
    Monitor,
    /// Somebody reports a failure, so the cluster recovers it whatever monitors it has.
    Reported,
    /// It has stopped, and its next start has failed.
    Start,
    /// Its stop has failed.
    Stop,
}

impl Faults {
    pub fn of(run: &mut SchedulerState<'_>) -> Self {
        let places: Vec<_> = managed_places(&run.cluster).collect();
        let is_large = places.len() > MOST_PRIMITIVES || cluster_nodes(&run.cluster).count() > MOST_NODES;
        let digests = |(leaf, node): (ResourceId, NodeId)| {
            let keys = [ActionKey::once(Task::Start), ActionKey::recurring(Task::Monitor, monitor_interval(&run.cluster, leaf))];
            let digests = keys.map(|key| digest_of(&parameter_set(run, leaf, node, key).parameters));
            ((run[leaf].id.clone(), run[node].name.clone()), digests)
        };
        let digests = places.into_iter().map(digests).collect();
        let (cluster, mut tops) = (&run.cluster, FxHashMap::<String, Vec<String>>::default());
        for &top in &cluster.top {
            for service in BTreeSet::from_iter(cluster.leaves(top).into_iter().map(|leaf| service_of(cluster, leaf))) {
                tops.entry(service.to_owned()).or_default().push(cluster[top].id.clone());
            }
        }
        Self { digests, tops, is_large }
    }

    /// Changes a CIB as if a scenario had begun. `cluster` is the model of the same CIB. Returns the operations that fail from now on, as the
    /// execution of transitions expects them.
    pub fn apply(&self, scenario: &Scenario, cib: &mut Cib, cluster: &Cluster, now: i64) -> Result<Vec<String>, SimulateError> {
        let mut everywhere = Vec::new();
        let failures = self.apply_locally(scenario, cib, cluster, now, &mut everywhere)?;
        set_everywhere(cib, cluster, &everywhere)?;
        Ok(failures)
    }

    /// The same, but the attributes that all online nodes have to get are only added to `everywhere`.
    pub fn apply_locally(
        &self,
        scenario: &Scenario,
        cib: &mut Cib,
        cluster: &Cluster,
        now: i64,
        everywhere: &mut Vec<(String, String)>,
    ) -> Result<Vec<String>, SimulateError> {
        let mut fail = |leaf: ResourceId, node: &str, fault: Fault| self.record(cib, cluster, (leaf, node), fault, now);
        let of_service = |service: &str| {
            let named = self.tops.get(service).into_iter().flatten().filter_map(|top| cluster.find(top));
            Vec::from_iter(
                named
                    .flat_map(|top| cluster.leaves(top))
                    .filter(|&leaf| !cluster[leaf].removed && service_of(cluster, leaf) == service),
            )
        };
        let find = |id: &str| scenario.service().map(of_service)?.into_iter().find(|&leaf| cluster[leaf].id == id);
        let injections = match scenario {
            Scenario::NodeFailure { node } => match cluster.node_named(node).and_then(|node| cluster[node].connection) {
                Some(connection) => {
                    cluster[connection]
                        .active_on
                        .iter()
                        .try_for_each(|&host| fail(connection, &cluster[host].name, Fault::Monitor))?;
                    everywhere.extend(final_fail_counts(cluster, &[connection]));
                    return Ok(failing_starts(cluster, &[connection]));
                }
                None => Injections { node_fail: vec![node.clone()], ..Injections::default() },
            },
            Scenario::PairFailure { nodes } => Injections { node_fail: nodes.to_vec(), ..Injections::default() },
            Scenario::DomainFailure { nodes, .. } => Injections { node_fail: nodes.clone(), ..Injections::default() },
            Scenario::QuorumLoss => Injections { quorum: Some("false".to_owned()), ..Injections::default() },
            Scenario::Standby { node } => return set_standby(cib, node).map(|()| Vec::new()).map_err(SimulateError::from),
            Scenario::ResourceFailure { resource, node, .. } => {
                return find(resource).map_or(Ok(()), |leaf| fail(leaf, node, Fault::Monitor)).map(|()| Vec::new());
            }
            Scenario::StopFailure { resource, node, .. } => {
                let Some(leaf) = find(resource) else { return Ok(Vec::new()) };
                // No agent stops a connection. The cluster tries that again, and then it works.
                if cluster[leaf].is_connection {
                    return fail(leaf, node, Fault::Stop).map(|()| Vec::new());
                }
                fail(leaf, node, Fault::Reported)?;
                return Ok(vec![format!("{}_stop_0@{node}=1", history_name(cluster, leaf))]);
            }
            Scenario::StartFailure { service } => {
                let places: Vec<_> = agent_places_of(cluster, of_service(service).into_iter()).collect();
                // Unless a failed start is fatal, the cluster may try a million times on each node.
                let takes_shortcut = self.is_large || !cluster.options.start_failure_is_fatal;
                let fault = if takes_shortcut { Fault::Start } else { Fault::Reported };
                places.iter().try_for_each(|&(leaf, node)| fail(leaf, &cluster[node].name, fault))?;
                let all: Vec<ResourceId> = places.iter().map(|&(leaf, _)| leaf).collect();
                if takes_shortcut {
                    everywhere.extend(final_fail_counts(cluster, &all));
                }
                return Ok(failing_starts(cluster, &all));
            }
        };
        inject(cib, cluster, &injections, now).map(|_| Vec::new())
    }

    fn record(
        &self,
        cib: &mut Cib,
        cluster: &Cluster,
        place: (ResourceId, &str),
        fault: Fault,
        now: i64,
    ) -> Result<(), SimulateError> {
        let (leaf, node) = place;
        let digests = self.digests.get(&(cluster[leaf].id.clone(), node.to_owned()));
        let name = history_name(cluster, leaf);
        let (operation, digest) = match fault {
            Fault::Start => (format!("{name}_start_0@{node}=1"), digests.map(|[start, _]| start)),
            Fault::Monitor => (failed_monitor(cluster, leaf, node), digests.map(|[_, monitor]| monitor)),
            Fault::Stop => (format!("{name}_stop_0@{node}=1"), None),
            Fault::Reported => (format!("{name}_asyncmon_0@{node}=1"), None),
        };
        let operations = vec![operation];
        inject(cib, cluster, &Injections { operations, ..Injections::default() }, now)?;
        let mut section = StatusSection::new(cib, false);
        let state = section.node_state(node, None)?;
        let Some(history) = section.find_history(state, name, None) else { return Ok(()) };
        if let Some(digest) = digest {
            section.write_entry(history, &last_failure_entry(name), std::iter::once(("op-digest", digest.as_str())));
        }
        Ok(())
    }
}

/// The result of the monitor that finds a failure of a running primitive, as a simulation expects it.
pub(super) fn failed_monitor(cluster: &Cluster, leaf: ResourceId, node: &str) -> String {
    format!("{}_monitor_{}@{node}=1", history_name(cluster, leaf), monitor_interval(cluster, leaf))
}

fn set_standby(cib: &mut Cib, node: &str) -> Result<(), StateError> {
    let mut section = StatusSection::new(cib, false);
    let state = section.node_state(node, None)?;
    section.set_transient_attribute(state, "standby", "on");
    section.finish();
    Ok(())
}

/// The attributes which say that starts of these resources failed, so often that the cluster doesn't try again.
pub(super) fn final_fail_counts(cluster: &Cluster, leaves: &[ResourceId]) -> impl Iterator<Item = (String, String)> {
    start_names(cluster, leaves).into_iter().map(|name| (format!("fail-count-{name}#start_0"), "INFINITY".to_owned()))
}

pub(super) fn set_everywhere(cib: &mut Cib, cluster: &Cluster, attributes: &[(String, String)]) -> Result<(), StateError> {
    if attributes.is_empty() {
        return Ok(());
    }
    let mut section = StatusSection::new(cib, false);
    for node in online_nodes(cluster) {
        let state = section.node_state(node, None)?;
        for (name, value) in attributes {
            section.set_transient_attribute(state, name, value);
        }
    }
    section.finish();
    Ok(())
}

/// The starts of these resources on all nodes.
pub(super) fn failing_starts(cluster: &Cluster, leaves: &[ResourceId]) -> Vec<String> {
    let names = start_names(cluster, leaves);
    online_nodes(cluster).flat_map(|node| names.iter().map(move |name| format!("{name}_start_0@{node}=1"))).collect()
}

/// The results of stopping a resource wherever it is active.
pub(super) fn successful_stops(cluster: &Cluster, leaf: ResourceId) -> Vec<String> {
    let stop = |&node: &NodeId| format!("{}_stop_0@{}=0", history_name(cluster, leaf), cluster[node].name);
    cluster[leaf].active_on.iter().map(stop).collect()
}

/// The names that starts of these resources are recorded with. The instances of an anonymous clone share one.
fn start_names<'c>(cluster: &'c Cluster, leaves: &[ResourceId]) -> BTreeSet<&'c str> {
    let name = |&leaf: &ResourceId| {
        let name = history_name(cluster, leaf);
        if cluster[leaf].unique { name } else { base_name(name) }
    };
    leaves.iter().map(name).collect()
}

fn online_nodes(cluster: &Cluster) -> impl Iterator<Item = &str> {
    cluster.node_order.iter().map(|&node| &cluster[node]).filter(|node| node.is_online_clean()).map(|node| node.name.as_str())
}

/// The name of a resource in the histories.
pub(super) fn history_name(cluster: &Cluster, resource: ResourceId) -> &str {
    cluster[resource].history_name.as_ref().unwrap_or(&cluster[resource].id)
}

/// The interval of the monitor that sees a failure. A connection may have none.
fn monitor_interval(cluster: &Cluster, leaf: ResourceId) -> u32 {
    const DEFAULT_MS: u32 = 10_000;
    monitor(cluster, leaf).map_or(DEFAULT_MS, |op| op.interval_ms)
}
