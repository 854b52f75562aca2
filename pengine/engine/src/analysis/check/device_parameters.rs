//! Finds mistakes in the parameters of fence devices that the cluster reads itself.

use std::collections::BTreeSet;

use super::{Code, collector::FindingCollector};
use crate::analysis::fencing::{by_node, listed_nodes};
use crate::cib::parse_interval_ms;
use crate::model::Cluster;

pub(super) fn check(collector: &mut FindingCollector<'_>, cluster: &Cluster) {
    let known: BTreeSet<String> = cluster.nodes.iter().map(|(_, node)| node.name.to_ascii_lowercase()).collect();
    let devices = collector.named("primitive").filter(|primitive| primitive.attribute("class") == Some("stonith"));
    let lists = devices.flat_map(|device| device.children()).filter(|list| list.has_tag_name("instance_attributes"));
    for pair in lists.flat_map(|list| list.children()) {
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
            let message = format!("'{delay}' is no time, so {name} counts as 0; write one such as 5s");
            collector.warn(Code::InvalidValue, pair, "value", message);
        }
        // A device may also serve machines outside the cluster. So only a name that is like a missing one is a mistake.
        let missing = || known.iter().filter(|node| !nodes.contains(node)).map(String::as_str);
        for node in nodes.iter().filter(|node| !node.is_empty() && !known.contains(*node)) {
            let suggestion = collector.suggest(node, missing());
            if !suggestion.is_empty() {
                collector.note(Code::UnknownNode, pair, "value", format!("{name} names '{node}', which is no node{suggestion}"));
            }
        }
    }
}
