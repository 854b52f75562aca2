//! Finds clusters that can't fence their nodes.

use super::{Code, collector::FindingCollector};
use crate::agent::Reading;
use crate::analysis::fencing::{FenceSetup, MISSING_WATCHDOG, lacks_watchdog, unusable_device_text};
use crate::analysis::membership::twin_of;
use crate::cib::Cib;
use crate::model::Cluster;

/// How many devices a message names, each with its obstacle.
const NAMED: usize = 2;

pub(super) fn check(collector: &mut FindingCollector<'_>, cluster: &Cluster, setup: &FenceSetup) {
    let Some(resources) = collector.named("resources").next().filter(|section| section.has_children()) else { return };
    let options = &cluster.options;
    if !options.fencing_enabled {
        // A single node has no other node that could fence it.
        if cluster.nodes.len() == 1 {
            return;
        }
        let is_switch = |name: &str| matches!(name, "fencing-enabled" | "stonith-enabled");
        let switch = collector.named("nvpair").find(|pair| pair.attribute("name").is_some_and(is_switch));
        collector.note(Code::NoFencing, switch.unwrap_or(resources), "value", "fencing is disabled".to_owned());
    } else if !options.have_watchdog && !setup.has_watchdog_timeout() && !has_device(cluster) {
        let message = "fencing is enabled, but there is no fencing device, so resources don't start";
        collector.note(Code::NoFencing, resources, "", message.to_owned());
    } else {
        for watchdogs in setup.useless_watchdogs() {
            let option = watchdog_option(collector);
            collector.note(Code::NoFencing, option.unwrap_or(resources), "value", watchdogs.to_string());
        }
        let nodes = setup.unfenceable_nodes().collect::<Vec<_>>().join(", ");
        if !nodes.is_empty() {
            let first = setup.unfenceable_nodes().next();
            let obstacles = first.map(|node| setup.lasting_obstacles(node)).unwrap_or_default();
            let obstacles: String =
                obstacles.iter().take(NAMED).map(|(device, reason)| unusable_device_text(device, reason) + "; ").collect();
            let message =
                format!("no device can fence {nodes}; {obstacles}list each node in a device's pcmk_host_list or pcmk_host_map");
            let twin = first.and_then(|name| twin_of(cluster, cluster.node_named(name)?));
            let message = twin.zip(first).map_or(message, |(twin, name)| {
                format!(
                    "no device can fence {nodes}; if {name} and {} are the same machine, remove the node that is no longer used",
                    cluster[twin].name
                )
            });
            let node = collector.named("node").find(|node| node.attribute("uname") == first);
            collector.note(Code::NoFencing, node.unwrap_or(resources), "", message);
        }
    }
}

pub(super) fn check_watchdog(collector: &mut FindingCollector<'_>, cib: &Cib, cluster: &Cluster) {
    if let Some(option) = watchdog_option(collector).filter(|_| lacks_watchdog(cib, &cluster.options)) {
        let Reading { meaning, remedy } = MISSING_WATCHDOG;
        collector.note(Code::NoFencing, option, "value", format!("{}; {remedy}", meaning.replacen("The", "the", 1)));
    }
}

fn watchdog_option<'d>(collector: &FindingCollector<'d>) -> Option<roxmltree::Node<'d, 'd>> {
    let is_option = |name: &str| matches!(name, "fencing-watchdog-timeout" | "stonith-watchdog-timeout");
    collector.named("nvpair").find(|pair| pair.attribute("name").is_some_and(is_option))
}

/// Whether the configuration has a fence device. A deleted one may still have a history.
fn has_device(cluster: &Cluster) -> bool {
    cluster.resources.ids().any(|id| cluster[id].fencing_device && !cluster[id].removed)
}
