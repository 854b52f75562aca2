//! Finds mistakes in the parameters of fence devices that the cluster reads itself, and unknown nodes in fencing levels.

use std::collections::BTreeSet;

use super::{Code, collector::FindingCollector};
use crate::analysis::fencing::{by_node, listed_nodes};
use crate::cib::{Cib, ConfiguredResource, ElementRef, parse_interval_ms};
use crate::model::Cluster;

pub(super) fn check(collector: &mut FindingCollector<'_>, cib: &Cib, cluster: &Cluster) {
    let known: BTreeSet<String> = cluster.nodes.iter().map(|(_, node)| node.name.to_ascii_lowercase()).collect();
    let resources = cib.resources().into_iter().flat_map(ElementRef::descendants).map(ConfiguredResource::of);
    let pairs = resources.filter(|resource| resource.is_fence_device()).flat_map(|device| device.pairs("instance_attributes"));
    // Devices may share a pair through a template or a reference.
    let ids: BTreeSet<&str> = pairs.filter_map(ElementRef::id).collect();
    let mut lists_of_nodes = Vec::new();
    for pair in Vec::from_iter(ids.into_iter().filter_map(|id| collector.element(id))) {
        let Some((name, text)) = pair.attribute("name").zip(pair.attribute("value")) else { continue };
        let nodes: Vec<String> = match name {
            "pcmk_host_list" => listed_nodes(text).collect(),
            "pcmk_host_map" | "pcmk_delay_base" => by_node(text).into_keys().collect(),
            _ => Vec::new(),
        };
        let delays = match name {
            "pcmk_delay_base" if !nodes.is_empty() => by_node(text).into_values().collect(),
            "pcmk_delay_base" | "pcmk_delay_max" => vec![text.to_owned()],
            _ => Vec::new(),
        };
        if let Some(delay) = delays.iter().find(|delay| !delay.is_empty() && parse_interval_ms(delay).is_none()) {
            let message = format!("'{delay}' is not a duration, so {name} is treated as 0; write for example 5s");
            collector.typo(Code::InvalidValue, pair, "value", message);
        }
        lists_of_nodes.push((pair, name, nodes));
    }
    // A device may also serve machines outside the cluster. So only a name that is like that of a node without a device is a mistake.
    let served: BTreeSet<&String> = lists_of_nodes.iter().flat_map(|(.., nodes)| nodes).collect();
    for (pair, name, nodes) in &lists_of_nodes {
        let is_missing = |node: &&String| if *name == "pcmk_delay_base" { !nodes.contains(node) } else { !served.contains(node) };
        for node in nodes.iter().filter(|node| !node.is_empty() && !known.contains(*node)) {
            if let Some(meant) = collector.meant_among(node, known.iter().filter(is_missing).map(String::as_str)) {
                let message = format!("{name} names '{node}', which is not a node of the cluster");
                collector.unknown(Code::UnknownNode, (*pair, "value"), &message, Some(meant));
            }
        }
    }
    for level in collector.named("fencing-level").filter(|_| !known.is_empty()) {
        if let Some(node) = level.attribute("target").filter(|node| !known.contains(&node.to_ascii_lowercase())) {
            let meant = collector.meant_among(node, cluster.nodes.iter().map(|(_, node)| node.name.as_str()));
            collector.unknown(Code::UnknownNode, (level, "target"), &format!("there is no node '{node}'"), meant);
        }
    }
}
