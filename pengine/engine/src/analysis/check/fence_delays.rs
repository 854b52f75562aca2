//! Finds clusters of two nodes that can fence each other at the same moment.

use super::{Code, collector::FindingCollector};
use crate::analysis::fence_devices::{CALLER_DEVICE, FenceDevice};
use crate::analysis::fencing::{DeviceUse, FenceSetup};
use crate::cib::parse_interval_ms;
use crate::model::Cluster;

pub(super) fn check(collector: &mut FindingCollector<'_>, cluster: &Cluster, setup: &FenceSetup) {
    let options = &cluster.options;
    // This delay is for the node with the higher priority, so it needs resources with a priority.
    let has_priorities = || cluster.resources.iter().any(|(_, resource)| resource.priority != 0);
    if !options.fencing_enabled || options.priority_fencing_delay_ms > 0 && has_priorities() {
        return;
    }
    let ([one, other], None) = (setup.members(), setup.unfenceable_nodes().next()) else { return };
    let (Some(first), Some(second)) = (Fencing::of(one, other, setup), Fencing::of(other, one, setup)) else { return };
    // A program has only one controller, so nobody fences back.
    if first.device.id == CALLER_DEVICE || first.is_random || second.is_random || first.delay_ms != second.delay_ms {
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
    delay_ms: u64,
    /// Whether a device also waits for a random time.
    is_random: bool,
}

impl<'f> Fencing<'f> {
    /// Returns how a caller fences a target; `None` if no device is known to do that.
    fn of(target: &str, caller: &str, setup: &'f FenceSetup) -> Option<Self> {
        let devices = setup.ways(target).into_iter().flatten().filter(|id| !setup.is_watchdog(id));
        let mut able = devices.filter_map(|id| setup.as_called_by(&id, caller, target)).filter(can_hit_both).peekable();
        let unknown = Self { device: able.peek()?.device, delay_ms: 0, is_random: false };
        Some(able.fold(unknown, |known, used| {
            // Fence agents have a delay of their own.
            let of_agent = parse_interval_ms(used.device.parameter("delay")).map_or(0, u64::from);
            Self {
                delay_ms: known.delay_ms.max(used.delay.fixed_ms + of_agent),
                is_random: known.is_random || used.delay.random_ms > 0,
                ..known
            }
        }))
    }
}

/// Whether a device is known to fence its target and can hit both nodes at once. Without a list of nodes, only the agent knows what it
/// can fence; but those of SBD fence every node that uses the same disk.
fn can_hit_both(used: &DeviceUse<'_>) -> bool {
    let agent = &used.device.agent;
    // These take a node's access to a disk. The first node that does so keeps its own access.
    let is_storage = agent.ends_with("scsi") || agent.ends_with("mpath");
    !is_storage && (used.is_listed || used.check.is_none() || agent.ends_with("sbd"))
}
