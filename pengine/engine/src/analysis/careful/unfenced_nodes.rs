//! Goes on without the fencing of a lost node that can't be fenced, for all that can't be active there (STON-51).
//!
//! Pacemaker lets each start wait for each fencing. That is needed only for what the lost node has, or may start. Only the coordinator
//! that has seen the loss knows the latter, so it leaves a record, and removes it as soon as the lost node could have quorum.

use std::collections::BTreeSet;

use super::node_states;
use crate::analysis::record::{FAILED_FENCING, LossRecord, inventory};
use crate::cib::{Cib, ElementRef};
use crate::model::{Cluster, Discovery, NodeId, Places, Precautions};
use crate::read::history::matching::base_name;
use crate::schedule::Schedule;

fn record_of(cluster: &Cluster, node: NodeId) -> Option<LossRecord> {
    let is_stuck = cluster[node].unclean && !cluster[node].online && cluster[node].attribute(FAILED_FENCING).is_some();
    LossRecord::parse(cluster[node].attribute(LossRecord::ATTRIBUTE).filter(|_| is_stuck && cluster.has_quorum)?)
}

pub(super) fn has_any(cluster: &Cluster) -> bool {
    cluster.nodes.ids().any(|node| record_of(cluster, node).is_some())
}

/// The primitives that the configuration keeps from being probed on a node, as on one that only gives its vote. They have a history there
/// only if the cluster has started them there.
fn never_probed(cluster: &Cluster, node: NodeId) -> impl Iterator<Item = &str> {
    let is_exempt = move |id| cluster.allowed[id].get(node).is_some_and(|allowed| allowed.discovery == Discovery::Never);
    let primitives = cluster.resources.iter().filter(move |&(id, resource)| resource.is_primitive() && is_exempt(id));
    primitives.map(|(_, resource)| resource.xml_id.as_str())
}

/// The primitives that can't be active on a lost node.
fn stopped_on<'c>(cib: &'c Cib, cluster: &'c Cluster, node: NodeId, record: &LossRecord) -> BTreeSet<&'c str> {
    let states = || node_states(cib).filter(|state| state.attr("uname") == Some(&cluster[node].name));
    let (mut stopped, mut doubtful) = (BTreeSet::from_iter(never_probed(cluster, node)), BTreeSet::new());
    if let Some(listed) = states().find_map(inventory) {
        let listed = BTreeSet::from_iter(listed);
        let primitives = cluster.resources.iter().filter(|(_, resource)| resource.is_primitive());
        stopped.extend(primitives.map(|(_, resource)| resource.xml_id.as_str()).filter(|name| !listed.contains(name)));
    }
    for history in states().flat_map(ElementRef::descendants).filter(|element| element.name() == "lrm_resource") {
        let kind = if LossRecord::shows_stopped(history) { &mut stopped } else { &mut doubtful };
        kind.extend(history.id().map(base_name));
    }
    // The target of an unfinished migration is active, although only the history of the source shows it.
    let active = cluster.resources.iter().filter(|(_, resource)| resource.active_on.contains(&node));
    let active = BTreeSet::from_iter(active.map(|(_, resource)| resource.xml_id.as_str()));
    stopped.retain(|name| !doubtful.contains(name) && !active.contains(name) && !record.under_way.contains(*name));
    stopped
}

impl Schedule<'_> {
    /// The decision in which these primitives don't wait. None if no such node is lost.
    pub(super) fn without_hopeless_waits(&self) -> Option<Self> {
        let (cluster, mut stopped_on_lost) = (&self.run.cluster, Places::new());
        for node in cluster.nodes.ids() {
            let Some(record) = record_of(cluster, node) else { continue };
            for primitive in stopped_on(self.run.cib, cluster, node, &record) {
                stopped_on_lost.entry(primitive.to_owned()).or_default().insert(cluster[node].name.clone());
            }
        }
        (!stopped_on_lost.is_empty()).then(|| self.again_with(Precautions { stopped_on_lost, ..self.run.precautions.clone() }))
    }
}
