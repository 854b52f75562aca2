//! Brings views, messages and quorum into the right order.
//!
//! Corosync tells a new view and its quorum one after the other. A node that has lost others must not act before it knows
//! whether it still has quorum. So the events of the group wait for the quorum.

use std::collections::{BTreeSet, VecDeque};

use pengine_node::Input;
use pengine_node::term::{NodeId, View};

/// An event of the group.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum GroupEvent {
    /// Other nodes than before receive the same messages.
    View {
        /// The members.
        members: BTreeSet<NodeId>,
        /// Nodes that are gone, not only their daemons.
        gone: BTreeSet<NodeId>,
    },
    /// A part of a message.
    Message(NodeId, Vec<u8>),
}

/// Events that wait for quorum.
#[derive(Debug, Default)]
pub(super) struct QuorumSync {
    waiting: VecDeque<GroupEvent>,
    quorum: bool,
    /// The nodes that the last quorum was counted from.
    counted: BTreeSet<NodeId>,
    /// The last quorum that the node was told. None before the first view.
    sent_quorum: Option<bool>,
}

impl QuorumSync {
    /// Handles an event of the group.
    pub(super) fn handle_group_event(&mut self, event: GroupEvent) -> Vec<Input> {
        self.waiting.push_back(event);
        self.release()
    }

    /// Handles a new count of the quorum.
    pub(super) fn handle_quorum(&mut self, quorum: bool, nodes: BTreeSet<NodeId>) -> Vec<Input> {
        (self.quorum, self.counted) = (quorum, nodes);
        self.release()
    }

    /// Whether events wait for the quorum.
    pub(super) fn is_waiting(&self) -> bool {
        !self.waiting.is_empty()
    }

    /// Stops waiting for a quorum. The nodes changed so fast that corosync has skipped it.
    pub(super) fn stop_waiting(&mut self) -> Vec<Input> {
        let mut events = Vec::new();
        if let Some(event) = self.waiting.pop_front() {
            events.push(self.event(event));
        }
        events.extend(self.release());
        events
    }

    fn release(&mut self) -> Vec<Input> {
        let mut events = Vec::new();
        while let Some(event) = self.waiting.pop_front() {
            // If the nodes change fast, corosync skips a count. That of a later view is no quorum of former members.
            let is_later_view = |later: &GroupEvent| matches!(later, GroupEvent::View { .. }) && self.is_counted(later);
            if !self.is_counted(&event) && !self.waiting.iter().any(|later| is_later_view(later) && has_come_back(&event, later))
            {
                self.waiting.push_front(event);
                break;
            }
            events.push(self.event(event));
        }
        if self.waiting.is_empty() && self.sent_quorum.is_some_and(|told| told != self.quorum) {
            self.sent_quorum = Some(self.quorum);
            events.push(Input::QuorumChanged(self.quorum));
        }
        events
    }

    /// Whether the quorum was counted from the nodes of a view.
    fn is_counted(&self, event: &GroupEvent) -> bool {
        match event {
            GroupEvent::View { members, gone } => members.is_subset(&self.counted) && gone.is_disjoint(&self.counted),
            GroupEvent::Message(..) => true,
        }
    }

    fn event(&mut self, event: GroupEvent) -> Input {
        match event {
            GroupEvent::View { members, .. } => {
                self.sent_quorum = Some(self.quorum);
                Input::ViewChanged(View { members, quorum: self.quorum })
            }
            GroupEvent::Message(from, part) => Input::MessagePart(from, part),
        }
    }
}

/// Whether a later view has all the nodes again that a view has lost. Then no count without them need ever come.
fn has_come_back(view: &GroupEvent, later: &GroupEvent) -> bool {
    matches!((view, later), (GroupEvent::View { gone, .. }, GroupEvent::View { members, .. }) if gone.is_subset(members))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn nodes(ids: &[u32]) -> BTreeSet<NodeId> {
        ids.iter().map(|&id| NodeId(id)).collect()
    }

    fn view(members: &[u32], gone: &[u32]) -> GroupEvent {
        GroupEvent::View { members: nodes(members), gone: nodes(gone) }
    }

    fn told(members: &[u32], quorum: bool) -> Input {
        Input::ViewChanged(View { members: nodes(members), quorum })
    }

    /// NODE-44: a view waits for its own quorum, and so do the messages after it.
    #[test]
    fn a_lost_node_is_reported_with_the_new_quorum() {
        let mut sync = QuorumSync::default();
        assert_eq!(sync.handle_group_event(view(&[1, 2, 3], &[])), []);
        assert_eq!(sync.handle_quorum(true, nodes(&[1, 2, 3])), [told(&[1, 2, 3], true)]);
        assert_eq!(sync.handle_group_event(view(&[1], &[2, 3])), []);
        let message = GroupEvent::Message(NodeId(1), vec![7]);
        assert_eq!(sync.handle_group_event(message), []);
        assert!(sync.is_waiting());
        assert_eq!(sync.handle_quorum(false, nodes(&[1])), [told(&[1], false), Input::MessagePart(NodeId(1), vec![7])]);
    }

    /// NODE-17: only corosync counts, and its quorum can change while the members stay.
    #[test]
    fn a_daemon_that_is_gone_changes_no_count() {
        let mut sync = QuorumSync::default();
        sync.handle_quorum(true, nodes(&[1, 2]));
        assert_eq!(sync.handle_group_event(view(&[1, 2], &[])), [told(&[1, 2], true)]);
        assert_eq!(sync.handle_group_event(view(&[1], &[])), [told(&[1], true)]);
        assert_eq!(sync.handle_quorum(false, nodes(&[1])), [Input::QuorumChanged(false)]);
    }

    #[test]
    fn a_skipped_quorum_count_is_not_awaited_forever() {
        let mut sync = QuorumSync::default();
        sync.handle_quorum(true, nodes(&[1, 2]));
        assert_eq!(sync.handle_group_event(view(&[1, 2], &[])), [told(&[1, 2], true)]);
        assert_eq!(sync.handle_group_event(view(&[1], &[2])), []);
        assert_eq!(sync.handle_group_event(view(&[1, 2], &[])), [told(&[1], true), told(&[1, 2], true)]);
        assert_eq!(sync.handle_group_event(view(&[1], &[2])), []);
        assert_eq!(sync.stop_waiting(), [told(&[1], true)]);
    }
}
