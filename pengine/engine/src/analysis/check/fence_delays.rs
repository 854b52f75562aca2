//! Finds clusters of two nodes that can fence each other at the same moment.

use super::{Code, collector::FindingCollector};
use crate::analysis::fence_devices::{FenceDevice, SEPARATORS};
use crate::cib::parse_time_ms;
use crate::model::Cluster;

pub(super) fn check(collector: &mut FindingCollector<'_>, cluster: &Cluster, devices: &[FenceDevice]) {
    let options = &cluster.options;
    // This delay is for the node with the higher priority, so it needs resources with a priority.
    let has_priorities = || cluster.resources.iter().any(|(_, resource)| resource.priority != 0);
    if !options.fencing_enabled || options.priority_fencing_delay_ms > 0 && has_priorities() {
        return;
    }
    let members = cluster.node_order.iter().map(|&node| &cluster[node]).filter(|node| !node.is_remote_kind());
    let names: Vec<&str> = members.map(|node| node.name.as_str()).collect();
    let [one, other] = names[..] else { return };
    let (Some(first), Some(second)) = (Fencing::of(one, devices), Fencing::of(other, devices)) else { return };
    if first.is_random || second.is_random || first.delay_ms != second.delay_ms {
        return;
    }
    let (Some(element), Some(related)) = (collector.element(&first.device.id), collector.element(&second.device.id)) else {
        return;
    };
    let problem = format!("if {one} and {other} lose contact, they fence each other at the same moment");
    if element == related {
        collector.note(Code::MutualFencing, element, "", format!("{problem}; set pcmk_delay_max for this device"));
    } else {
        let message = format!("{problem}; give one of their devices a longer delay with pcmk_delay_base");
        collector.note_pair(Code::MutualFencing, element, (related, "the other device"), message);
    }
}

/// How a node is fenced.
struct Fencing<'f> {
    /// The first device that fences it.
    device: &'f FenceDevice,
    /// The longest fixed delay of its devices.
    delay_ms: i64,
    /// Whether a device also waits for a random time.
    is_random: bool,
}

impl<'f> Fencing<'f> {
    /// Returns how a node is fenced; `None` if no device is known to fence it.
    fn of(node: &str, devices: &'f [FenceDevice]) -> Option<Self> {
        let mut able = devices.iter().filter(|device| can_fence(device, node)).peekable();
        let device = *able.peek()?;
        let unknown = Self { device, delay_ms: 0, is_random: false };
        Some(able.fold(unknown, |known, device| Self {
            delay_ms: known.delay_ms.max(fixed_delay(device, node)),
            is_random: known.is_random || time(device, "pcmk_delay_max") > 0,
            ..known
        }))
    }
}

/// Whether a device is known to fence a node and can hit both nodes at once. Without a list of nodes, only the agent knows what it can
/// fence; but those of SBD fence every node that uses the same disk.
fn can_fence(device: &FenceDevice, node: &str) -> bool {
    // These take a node's access to a disk. The first node that does so keeps its own access.
    if device.agent.ends_with("scsi") || device.agent.ends_with("mpath") {
        return false;
    }
    if device.listed_nodes().next().is_none() {
        return device.agent.ends_with("sbd") || device.parameter("pcmk_host_check") == "none";
    }
    device.listed_nodes().any(|name| name.eq_ignore_ascii_case(node))
}

/// The delay that a device always has for a node. `pcmk_delay_base` may have a value for each node.
fn fixed_delay(device: &FenceDevice, node: &str) -> i64 {
    let base = device.parameter("pcmk_delay_base");
    let of_node = |entry: &str| {
        let (name, delay) = entry.split_once(':')?;
        name.eq_ignore_ascii_case(node).then(|| milliseconds(delay))
    };
    let base = if base.contains(':') { base.split(SEPARATORS).find_map(of_node).unwrap_or(0) } else { milliseconds(base) };
    base + time(device, "delay")
}

fn time(device: &FenceDevice, parameter: &str) -> i64 {
    device.parameters.get(parameter).map_or(0, |text| milliseconds(text))
}

fn milliseconds(text: &str) -> i64 {
    parse_time_ms(text).unwrap_or(0)
}
