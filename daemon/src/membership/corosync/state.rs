//! Reads corosync's nodes, times and kind of quorum.

use pengine::votes::{Counting, Device, DeviceState};
use pengine_controller::core::{CorosyncState, NodeList};
use pengine_node::term::NodeId;
use rust_corosync::votequorum::{self, NodeInfo, NodeInfoFlags};
use rust_corosync::{CsError, cmap};

use super::nodes::{self, ListedNode};
use super::{map, votes};

/// Asks corosync how it is set up.
pub(super) struct StateReader {
    id: NodeId,
    map: cmap::Handle,
    votequorum: votequorum::Handle,
    /// None if corosync has reloaded its configuration since the list was read.
    listed: Option<Vec<ListedNode>>,
}

impl StateReader {
    pub(super) fn connect(id: NodeId) -> Result<Self, CsError> {
        let callbacks = votequorum::Callbacks {
            quorum_notification_fn: None,
            nodelist_notification_fn: None,
            expectedvotes_notification_fn: None,
        };
        Ok(Self { id, map: map::connect()?, votequorum: votequorum::initialize(&callbacks)?, listed: None })
    }

    pub(super) fn note_reload(&mut self) {
        self.listed = None;
    }

    /// What corosync says now, without its members.
    pub(super) fn read(&mut self) -> Result<(NodeList, CorosyncState), CsError> {
        let listed = match &self.listed {
            Some(listed) => listed,
            None => self.listed.insert(nodes::read(&self.map)?),
        };
        let info = votequorum::get_info(&self.votequorum, self.id.0.into())?;
        let votes: Vec<u32> = listed.iter().map(|node| present_votes(&self.votequorum, node)).collect::<Result<_, _>>()?;
        let node_list = NodeList { nodes: nodes::names_by_id(listed), has_majority_quorum: votes::takes_majority(&info, &votes) };
        // A device that isn't registered here may still delay the other nodes.
        let has_device = info.flags.contains(NodeInfoFlags::VOTEQUORUM_INFO_QDEVICE_REGISTERED)
            || map::text(&self.map, "quorum.device.model")?.is_some();
        let sync_ms = map::number(&self.map, "quorum.device.sync_timeout")?.unwrap_or(Device::USUAL_SYNC_MS);
        let defaults = CorosyncState::default();
        let state = CorosyncState {
            token_ms: map::number(&self.map, "runtime.config.totem.token")?.unwrap_or(defaults.token_ms),
            consensus_ms: map::number(&self.map, "runtime.config.totem.consensus")?.unwrap_or(defaults.consensus_ms),
            device_sync_ms: has_device.then_some(sync_ms),
            has_exclusive_quorum: votes::is_exclusive(&info, &votes),
            counting: Some(counting(&self.map, &info, listed, &votes, has_device.then_some(sync_ms))?),
            cluster_name: map::text(&self.map, "totem.cluster_name")?,
            addresses: nodes::names_by_address(&self.map, listed)?,
            ..defaults
        };
        Ok((node_list, state))
    }
}

/// `corosync-quorumtool` can give a node other votes than the file does.
fn present_votes(handle: &votequorum::Handle, node: &ListedNode) -> Result<u32, CsError> {
    let Some(id) = node.id else { return Ok(node.votes) };
    match votequorum::get_info(handle, id.0.into()) {
        Ok(info) => Ok(info.node_votes),
        // Corosync has not seen that node yet.
        Err(CsError::CsErrNotExist) => Ok(node.votes),
        Err(error) => Err(error),
    }
}

/// How votes are counted on this node. `sync_ms` is that of its quorum device.
fn counting(
    map: &cmap::Handle,
    info: &NodeInfo,
    listed: &[ListedNode],
    votes: &[u32],
    sync_ms: Option<u64>,
) -> Result<Counting, CsError> {
    let state =
        if info.flags.contains(NodeInfoFlags::VOTEQUORUM_INFO_QDEVICE_CAST_VOTE | NodeInfoFlags::VOTEQUORUM_INFO_QDEVICE_ALIVE) {
            DeviceState::Voting
        } else if info
            .flags
            .contains(NodeInfoFlags::VOTEQUORUM_INFO_QDEVICE_REGISTERED | NodeInfoFlags::VOTEQUORUM_INFO_QDEVICE_ALIVE)
        {
            DeviceState::Silent
        } else {
            DeviceState::Stopped
        };
    let ids = listed.iter().filter_map(|node| Some(node.id?.0.into()));
    let tie_breaker = Counting::tie_breaker_among(ids, map::text(map, "quorum.auto_tie_breaker_node")?.as_deref())
        .filter(|_| info.flags.contains(NodeInfoFlags::VOTEQUORUM_INFO_AUTO_TIE_BREAKER));
    let unequal = listed.iter().zip(votes).filter(|&(_, &votes)| votes != 1);
    Ok(Counting {
        expected: info.highest_expected,
        needed: info.quorum,
        is_lowered: votes::is_lowered(info, votes, map::number(map, "quorum.expected_votes")?),
        weights: unequal.filter_map(|(node, &votes)| Some((node.id?.to_string(), votes))).collect(),
        tie_breaker,
        device: sync_ms.map(|sync_ms| Device { votes: info.qdevice_votes.max(1), state, sync_ms }),
        waits_despite_device: sync_ms.is_some() && info.flags.contains(NodeInfoFlags::VOTEQUORUM_INFO_WAIT_FOR_ALL),
        // The coordinator judges the watchdogs itself (STON-12).
        watchdog_ms: None,
    })
}
