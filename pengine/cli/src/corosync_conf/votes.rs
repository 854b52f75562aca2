//! How corosync counts votes with a configuration, as votequorum(5) and corosync-qdevice(8) describe it.

use pengine::votes::{Counting, Device, DeviceState};

use super::Section;

impl Section {
    /// None if the file has no quorum section, or tells of no votes.
    pub(crate) fn counting(&self) -> Option<Counting> {
        let quorum = self.section("quorum")?;
        let nodes =
            Vec::from_iter(self.node_sections().map(|node| (node.number("nodeid"), node.votes("quorum_votes").unwrap_or(1))));
        let device = quorum.section("device").map(|device| device.device_for(nodes.len()));
        let listed = nodes.iter().fold(device.map_or(0, |device| device.votes), |sum, &(_, votes)| sum.saturating_add(votes));
        let expected = quorum.votes("expected_votes").or((!nodes.is_empty()).then_some(listed))?;
        let tie_breaker =
            Counting::tie_breaker_among(nodes.iter().filter_map(|&(id, _)| id), quorum.value("auto_tie_breaker_node"))
                .filter(|_| self.has_quorum_flag("auto_tie_breaker"));
        // Corosync ignores `two_node` beside any other way to decide between two nodes.
        let is_pair = expected == 2 && self.has_quorum_flag("two_node") && device.is_none() && tie_breaker.is_none();
        let weights = nodes.iter().filter(|(_, votes)| *votes != 1).filter_map(|&(id, votes)| Some((id?.to_string(), votes)));
        let needed = if is_pair { 1 } else { expected / 2 + 1 };
        Some(Counting {
            expected,
            needed,
            weights: weights.collect(),
            tie_breaker,
            device,
            waits_despite_device: device.is_some() && self.has_quorum_flag("wait_for_all"),
            ..Counting::default()
        })
    }

    /// The votes of a node in the list.
    pub(crate) fn votes_of(&self, name: &str) -> Option<u32> {
        Some(self.node_section(name)?.votes("quorum_votes").unwrap_or(1))
    }

    /// The device that this section describes, in a cluster of so many nodes.
    pub(super) fn device_for(&self, nodes: usize) -> Device {
        let is_last_man = self.section("net").and_then(|net| net.value("algorithm")) == Some("lms");
        let usual = if is_last_man { u32::try_from(nodes.saturating_sub(1)).unwrap_or(u32::MAX) } else { 1 };
        let sync_ms = self.number("sync_timeout").unwrap_or(Device::USUAL_SYNC_MS);
        Device { votes: self.votes("votes").unwrap_or(usual), state: DeviceState::Unknown, sync_ms }
    }

    fn votes(&self, name: &str) -> Option<u32> {
        self.value(name)?.parse().ok()
    }
}
