//! Whether the nodes have what they need to run the resources that may fail over to them (NODE-98).
//!
//! `checks.rs` says what a node has to look at, and what its findings mean. The node records each gap in a transient attribute, and
//! all commands read it from there. No decision of the scheduler does.

mod allowed;
mod checks;
mod gap;
mod prerequisites;
#[cfg(all(test, feature = "configure"))]
#[allow(clippy::unwrap_used)]
mod tests;

use std::collections::BTreeSet;

use allowed::Allowed;
pub use checks::{Check, Finding, Sight, checks_for};
use gap::stamp_of;
pub use gap::{CANNOT_RUN, Gap, GapKind};
use rustc_hash::FxHashMap;

use super::careful::is_of_pengined;
use super::record::Entry;
use crate::cib::Cib;
use crate::model::{Cluster, NodeId, ResourceId, SchedulerState, Settings};
use crate::read::constraints;
use crate::schedule::Snapshot;

/// A node that has found that it couldn't start a primitive.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Unready {
    /// The primitive.
    pub resource: String,
    /// The node.
    pub node: String,
    /// What it lacks.
    pub gap: Gap,
}

impl Unready {
    /// Those that a failover could run into now.
    #[must_use]
    pub fn all(cib: &Cib, settings: &Settings) -> Vec<Self> {
        read_if_any(cib, settings, |run| {
            constraints::read(run);
            Self::relevant(run)
        })
    }

    /// Also those that only a change would expose, such as the end of a ban.
    #[must_use]
    pub fn all_recorded(cib: &Cib, settings: &Settings) -> Vec<Self> {
        read_if_any(cib, settings, |run| Self::recorded(run))
    }

    /// The same as [`Self::all`]. The constraints must have been read.
    pub(crate) fn relevant(run: &SchedulerState<'_>) -> Vec<Self> {
        let (cluster, mut found) = (&run.cluster, Vec::new());
        for records in records(run).chunk_by(|one, next| one.node == next.node) {
            let Some(node) = records.first().map(|first| first.node).filter(|&node| cluster[node].is_available()) else {
                continue;
            };
            let allowed = Allowed::on(cluster, node);
            found.extend(records.iter().filter(|record| allowed.has(record.leaf)).map(|record| record.unready(cluster)));
        }
        found
    }

    /// The cluster nodes that a probe keeps a resource from, and that have no gap for it. The scheduler doesn't count such a probe as a
    /// failure (HIST-31), so nothing else shows it while the resource runs on another node.
    pub(crate) fn after_failed_probes(run: &SchedulerState<'_>) -> Vec<Self> {
        let cluster = &run.cluster;
        let mut probes =
            Vec::from_iter(run.history.failed.iter().map(|failed| (failed, Entry::read(run.cib.element(failed.entry)))));
        probes.retain(|(failed, entry)| {
            let (resource, node) = (&cluster[failed.resource], &cluster[failed.node]);
            let is_ordinary = !resource.removed && !resource.fencing_device && cluster.bundle_of(failed.resource).is_none();
            entry.is_masked_probe() && is_ordinary && node.is_available() && !node.is_remote_kind()
        });
        if probes.is_empty() || !is_of_pengined(run.cib) {
            return Vec::new();
        }
        let mut known = BTreeSet::from_iter(records(run).iter().map(|record| (&cluster[record.leaf].xml_id, record.node)));
        let (mut allowed, mut found) = (FxHashMap::default(), Vec::new());
        for (failed, entry) in probes {
            let (leaf, node) = (failed.resource, failed.node);
            let is_allowed = allowed.entry(node).or_insert_with(|| Allowed::on(cluster, node)).has(leaf);
            if is_allowed && !cluster[leaf].active_on.contains(&node) && known.insert((&cluster[leaf].xml_id, node)) {
                let gap = Gap::new(GapKind::FailedProbe, entry.reason().unwrap_or_default());
                found.push(Record { leaf, node, gap }.unready(cluster));
            }
        }
        found
    }

    /// The same as [`Self::all_recorded`].
    pub(crate) fn recorded(run: &SchedulerState<'_>) -> Vec<Self> {
        records(run).iter().map(|record| record.unready(&run.cluster)).collect()
    }
}

/// Most clusters have no gap, and need not be read for that answer.
fn read_if_any(cib: &Cib, settings: &Settings, find: impl FnOnce(&mut SchedulerState<'_>) -> Vec<Unready>) -> Vec<Unready> {
    let states = cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"));
    let mut pairs = states.flat_map(|state| state.children_named("transient_attributes")).flat_map(|sets| sets.descendants());
    if pairs.any(|pair| pair.attr("name").is_some_and(|name| name.starts_with(CANNOT_RUN))) {
        find(&mut Snapshot::read(cib, settings).run)
    } else {
        Vec::new()
    }
}

struct Record {
    leaf: ResourceId,
    node: NodeId,
    gap: Gap,
}

impl Record {
    fn unready(&self, cluster: &Cluster) -> Unready {
        Unready { resource: cluster[self.leaf].xml_id.clone(), node: cluster[self.node].name.clone(), gap: self.gap.clone() }
    }
}

/// The attributes that still hold, node by node. A node takes some seconds to withdraw one, so it may be about other parameters than
/// today's, or about a resource that has started there after all.
fn records(run: &SchedulerState<'_>) -> Vec<Record> {
    let (cluster, mut found, mut leaves) = (&run.cluster, Vec::new(), None);
    for &node in cluster.node_order.iter().filter(|&&node| cluster[node].online) {
        let mut active = None;
        for (name, value) in &cluster[node].attributes {
            let Some(primitive) = name.strip_prefix(CANNOT_RUN) else { continue };
            let Some(&leaf) = leaves.get_or_insert_with(|| first_instances(cluster)).get(primitive) else { continue };
            if !active.get_or_insert_with(|| active_on(cluster, node)).contains(primitive) {
                found.extend(Gap::of_record(value, &stamp_of(cluster, leaf)).map(|gap| Record { leaf, node, gap }));
            }
        }
    }
    // After a hand-back, nobody would keep the attributes up to date.
    if found.is_empty() || is_of_pengined(run.cib) { found } else { Vec::new() }
}

/// One instance of each configured primitive, by its id.
fn first_instances(cluster: &Cluster) -> FxHashMap<&str, ResourceId> {
    let mut found = FxHashMap::default();
    for (id, resource) in cluster.resources.iter().filter(|(_, resource)| resource.is_primitive() && !resource.removed) {
        found.entry(resource.xml_id.as_str()).or_insert(id);
    }
    found
}

/// The primitives that are active on a node.
fn active_on(cluster: &Cluster, node: NodeId) -> BTreeSet<&str> {
    cluster[node].running.iter().map(|&leaf| cluster[leaf].xml_id.as_str()).collect()
}
