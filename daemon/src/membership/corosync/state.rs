//! Reads times and the kind of quorum from corosync's map.

use std::collections::BTreeSet;

use rust_corosync::cmap;

use crate::core::{CorosyncState, NodeList};
use crate::term::NodeId;

/// The default of `quorum.device.sync_timeout`, in milliseconds.
const DEVICE_SYNC_MS: u64 = 30_000;

fn text(map: &cmap::Handle, key: &str) -> Option<String> {
    match cmap::get(map, key).ok()? {
        cmap::Data::String(text) => Some(text),
        cmap::Data::UInt8(number) => Some(number.to_string()),
        cmap::Data::UInt32(number) => Some(number.to_string()),
        _ => None,
    }
}

/// What corosync says, with these members.
pub(super) fn read(map: &cmap::Handle, node_list: &NodeList, members: &BTreeSet<NodeId>) -> CorosyncState {
    let number = |key: &str| text(map, key)?.parse::<u64>().ok();
    let is_on = |key: &str| number(key).is_some_and(|value| value != 0);
    let defaults = CorosyncState::default();
    let has_device = text(map, "quorum.device.model").is_some();
    // Corosync ignores `two_node` if there is a quorum device.
    let has_exclusive_quorum = has_device || (node_list.has_majority_quorum && !is_on("quorum.two_node"));
    CorosyncState {
        members: members.iter().map(NodeId::to_string).collect(),
        token_ms: number("runtime.config.totem.token").unwrap_or(defaults.token_ms),
        consensus_ms: number("runtime.config.totem.consensus").unwrap_or(defaults.consensus_ms),
        device_sync_ms: has_device.then(|| number("quorum.device.sync_timeout").unwrap_or(DEVICE_SYNC_MS)),
        has_exclusive_quorum,
        cluster_name: text(map, "totem.cluster_name"),
    }
}
