//! Whether two nodes that lose contact would fence each other at the same moment, and which of them waits instead (STON-48).

use std::collections::BTreeMap;

use super::{DeviceUse, FenceSetup};
use crate::analysis::fence_devices::{CALLER_DEVICE, FenceDevice};
use crate::cib::parse_interval_ms;
use crate::model::{Cluster, NodeKind};

/// How long the loser of a fence race waits, in milliseconds. In that time the other node has to notice the split, and its device has
/// to act.
pub const RACE_DELAY_MS: u64 = 10_000;

/// Two nodes that can fence each other, and that no configured delay tells apart.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct Race<'s> {
    /// The node that may fence at once. It depends on the names alone: the two sides may have different states when they part.
    pub winner: &'s str,
    /// The first device for each of the two nodes.
    pub devices: [&'s FenceDevice; 2],
    /// The configuration shows that these devices serve the nodes. Otherwise only their agents know.
    pub is_certain: bool,
}

/// How one node fences the other.
struct Shot<'s> {
    device: &'s FenceDevice,
    /// The longest fixed delay of its devices.
    delay_ms: u64,
    /// Whether a device also waits for a random time.
    is_random: bool,
    is_certain: bool,
}

impl FenceSetup {
    /// The race of two cluster nodes if both keep quorum. The order of the two makes no difference to the winner.
    #[must_use]
    pub fn race<'s>(&'s self, one: &'s str, other: &'s str) -> Option<Race<'s>> {
        if !self.is_enabled || !self.priority_delays.is_empty() {
            return None;
        }
        let (first, second) = (self.shot(one, other)?, self.shot(other, one)?);
        // A program has only one controller, so nobody fences back.
        if first.device.id == CALLER_DEVICE || first.is_random || second.is_random || first.delay_ms != second.delay_ms {
            return None;
        }
        let winner = if one.to_ascii_lowercase() < other.to_ascii_lowercase() { one } else { other };
        Some(Race { winner, devices: [first.device, second.device], is_certain: first.is_certain && second.is_certain })
    }

    /// How long `priority-fencing-delay` makes the other side of a split wait before it fences this node, in milliseconds.
    #[must_use]
    pub fn priority_delay_ms(&self, target: &str) -> Option<u64> {
        self.priority_delays.get(&target.to_ascii_lowercase()).copied()
    }

    /// The race in a cluster that has exactly two nodes.
    pub(crate) fn race_of_pair(&self) -> Option<Race<'_>> {
        let [one, other] = &self.members[..] else { return None };
        self.race(one, other)
    }

    /// `None` if the caller has no device that could hit the target while it is being hit itself. Only the first such level counts,
    /// because the race is over before a later one is tried. Without levels, any device may be the one that knows the target.
    fn shot(&self, target: &str, caller: &str) -> Option<Shot<'_>> {
        let levels = self.levels.of(target);
        if levels.is_empty() {
            return self.shot_by(&self.ways(target).concat(), target, caller);
        }
        levels.iter().find_map(|level| self.shot_by(level, target, caller))
    }

    fn shot_by(&self, way: &[String], target: &str, caller: &str) -> Option<Shot<'_>> {
        let mut shot: Option<Shot<'_>> = None;
        for id in way.iter().filter(|id| !self.is_watchdog(id)) {
            let Some(used) = self.as_called_by(id, caller, target).filter(can_hit_both) else { continue };
            let shot = shot.get_or_insert(Shot { device: used.device, delay_ms: 0, is_random: false, is_certain: false });
            // Fence agents have a delay of their own.
            let of_agent = parse_interval_ms(used.device.parameter("delay")).map_or(0, u64::from);
            shot.delay_ms = shot.delay_ms.max(used.delay.fixed_ms + of_agent);
            shot.is_random |= used.delay.random_ms > 0;
            // The agents of SBD fence every node that uses the same disk.
            shot.is_certain |= used.is_listed || used.check.is_none() || used.device.agent.ends_with("sbd");
        }
        shot
    }
}

/// Reservations take a node's access to a disk, and the first node that does so keeps its own.
fn can_hit_both(used: &DeviceUse<'_>) -> bool {
    !used.device.agent.ends_with("scsi") && !used.device.agent.ends_with("mpath")
}

/// The nodes that `priority-fencing-delay` now favours, each with that delay (STATE-68). With equal priorities it favours nobody.
pub(super) fn priority_delays(cluster: &Cluster) -> BTreeMap<String, u64> {
    let members = || cluster.nodes.iter().map(|(_, node)| node).filter(|node| node.kind == NodeKind::Member);
    let (lowest, highest) = (members().map(|node| node.priority).min(), members().map(|node| node.priority).max());
    let delay_ms = u64::from(cluster.options.priority_fencing_delay_ms);
    if delay_ms == 0 || lowest == highest {
        return BTreeMap::new();
    }
    members().filter(|node| Some(node.priority) == highest).map(|node| (node.name.to_ascii_lowercase(), delay_ms)).collect()
}
