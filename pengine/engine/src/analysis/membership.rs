//! What a CIB shows of the membership that the scheduler takes for granted.

use crate::cib::{Cib, is_true};
use crate::model::{Cluster, NodeId};

/// Whether a CIB comes from a running node that has found no coordinator. A CIB from the disk has no status section.
#[must_use]
pub fn has_no_coordinator(cib: &Cib) -> bool {
    let is_joined = |state: crate::cib::ElementRef<'_>| state.attr("join") == Some("member");
    cib.root().attr("dc-uuid").is_none_or(|id| id == "0")
        && cib.root().attr("have-quorum").is_some_and(|has| !is_true(has))
        && cib.section("status").is_some_and(|status| !status.children_named("node_state").any(is_joined))
}

/// The cluster nodes that have not been members since the cluster began, if any other has.
pub(crate) fn never_joined(cib: &Cib, cluster: &Cluster) -> Vec<NodeId> {
    let states = || cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"));
    let has_joined = |node: &NodeId| {
        let has_trace = |state: crate::cib::ElementRef<'_>| state.attr("expected").is_some() || state.children().next().is_some();
        cluster[*node].online || states().any(|state| state.attr("uname") == Some(&cluster[*node].name) && has_trace(state))
    };
    let (joined, absent): (Vec<NodeId>, _) =
        cluster.node_order.iter().filter(|&&node| !cluster[node].is_remote_kind()).partition(|node| has_joined(node));
    if joined.is_empty() { Vec::new() } else { absent }
}

/// Another cluster node whose name is the same but for the domain. Both usually are one machine that has changed its name.
pub(crate) fn twin_of(cluster: &Cluster, node: NodeId) -> Option<NodeId> {
    let is_long_form = |long: &str, short: &str| long.split_once('.').is_some_and(|(host, _)| host.eq_ignore_ascii_case(short));
    let name = &cluster[node].name;
    let mut members = cluster.node_order.iter().copied().filter(|&other| !cluster[other].is_remote_kind());
    members.find(|&other| is_long_form(name, &cluster[other].name) || is_long_form(&cluster[other].name, name))
}
