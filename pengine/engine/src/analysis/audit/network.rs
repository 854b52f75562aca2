//! Finds out whether the cluster would notice that clients can't reach a node.

use std::collections::BTreeSet;

use super::services::leaves;
use crate::agent::{Need, has_need};
use crate::cib::{Cib, ElementRef};
use crate::model::Cluster;

/// The addresses for clients, if they could fail over, and no agent tests their network for a constraint.
pub(super) fn unwatched_addresses(cib: &Cib, cluster: &Cluster) -> Option<Vec<String>> {
    let with = |need| leaves(cluster).filter(move |&leaf| cluster[leaf].meta("type").is_some_and(|agent| has_need(agent, need)));
    let mut parts = cib.section("constraints").into_iter().flat_map(ElementRef::descendants);
    let reads_attribute =
        parts.any(|part| part.attr("attribute").or(part.attr("score-attribute")).is_some_and(|name| !name.starts_with('#')));
    let is_watched = with(Need::WatchesNetwork).next().is_some() && reads_attribute;
    let addresses: BTreeSet<&String> = with(Need::Address).map(|leaf| &cluster[leaf].xml_id).collect();
    (!is_watched && !addresses.is_empty() && cluster.node_order.len() > 1).then(|| addresses.into_iter().cloned().collect())
}
