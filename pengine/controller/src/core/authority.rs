//! Whether a partition can promise that a change of the configuration will last (NODE-20, NODE-26).

use super::known_nodes::configured_nodes;
use super::members::changes::is_pending;
use super::status_change::{is_down, node_state};
use super::{ClusterOption, Document, NodeList, SharedState};

/// What a partition's changes of the configuration are worth.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Authority {
    /// Its changes are confirmed.
    Full,
    /// It has quorum without the daemons of most nodes. These could start later with a configuration of their own.
    TooFewDaemons,
    /// Another partition may be running: this one has no quorum, or is no majority and has yet to fence the others.
    Contested,
}

impl Authority {
    /// The authority of the partition that has this state.
    pub fn of(document: &Document, shared: &SharedState, node_list: &NodeList) -> Self {
        let (cib, online, listed) = (document.cib(), document.online_members(), node_list.nodes.len());
        if cib.root().attr("have-quorum") != Some("1") {
            return Self::Contested;
        }
        if 2 * online.len() > listed {
            return Self::Full;
        }
        // One node of two must be able to go on alone.
        if listed > 2 && (node_list.has_majority_quorum || 2 * online.len() <= shared.corosync_members.len()) {
            return Self::TooFewDaemons;
        }
        let absent = configured_nodes(cib).filter(|node| online.iter().all(|member| node.id() != Some(&member.id)));
        let states: Vec<_> = absent.map(|node| node_state(cib, node.attr("uname")?)).collect();
        // Such a node may have run alone, and may have changes that this partition lacks.
        if states.iter().flatten().any(|&state| is_pending(state) && !is_down(state)) {
            return Self::TooFewDaemons;
        }
        let all_are_down = states.iter().all(|state| state.is_some_and(is_down));
        if all_are_down && listed == 2 && shared.may_have_missed_changes {
            return Self::TooFewDaemons;
        }
        if all_are_down || document.is_off(ClusterOption::FencingEnabled) { Self::Full } else { Self::Contested }
    }
}
