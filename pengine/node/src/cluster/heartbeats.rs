//! Finds nodes whose daemons hang. Each node sends a message from time to time. All nodes count the messages in their common
//! order, so all agree on which node is unresponsive.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use pengine_controller::core::{CorosyncState, HEARTBEAT_MS};

use super::ClusterNode;
use crate::message::Message;
use crate::term::NodeId;

/// The messages of a term, and when they came.
#[derive(Debug, Clone, Default)]
pub(super) struct Heartbeats {
    received: BTreeMap<NodeId, Received>,
    /// When this node sent its last message, in milliseconds.
    sent_ms: u64,
    /// When this node sent the messages that have not come back yet, in milliseconds.
    unconfirmed: VecDeque<u64>,
    /// When this node sent the last message that came back, in milliseconds. All online nodes have received it, too.
    confirmed_ms: Option<u64>,
    /// No node counts as unresponsive before this moment, in milliseconds.
    not_before_ms: u64,
}

/// The messages of one node in a term.
#[derive(Debug, Clone)]
struct Received {
    count: u64,
    last_ms: u64,
}

impl Heartbeats {
    /// The state for a new term with these members.
    pub fn new(members: impl Iterator<Item = NodeId>, now_ms: u64) -> Self {
        let received = members.map(|id| (id, Received { count: 0, last_ms: now_ms })).collect();
        Self { received, sent_ms: now_ms, ..Self::default() }
    }

    /// The state for the term after this one, with these members.
    pub fn next(&self, members: impl Iterator<Item = NodeId>, now_ms: u64) -> Self {
        Self { confirmed_ms: self.confirmed_ms, ..Self::new(members, now_ms) }
    }

    /// This node sends a message that will come back to it.
    pub fn sent_in_term(&mut self, now_ms: u64) {
        self.unconfirmed.push_back(now_ms);
    }

    /// A message of this node has come back.
    pub fn own_message_returned(&mut self) {
        self.confirmed_ms = self.unconfirmed.pop_front().or(self.confirmed_ms);
    }

    /// Whether each message that this node has sent in the term has come back.
    pub fn have_all_returned(&self) -> bool {
        self.unconfirmed.is_empty()
    }

    /// The join that this node sent at `sent_ms` has come back. That counts only for a daemon that has been in a term, so that
    /// restarts don't postpone a reset (STON-6).
    pub fn own_join_returned(&mut self, sent_ms: u64) {
        self.confirmed_ms = self.confirmed_ms.map(|confirmed_ms| confirmed_ms.max(sent_ms));
    }

    /// Whether the others have received a message of this node a moment ago.
    pub fn is_connected(&self, now_ms: u64, corosync: &CorosyncState) -> bool {
        self.connected_for_ms(now_ms, corosync) > 0
    }

    /// For how many more milliseconds that holds without another message.
    pub fn connected_for_ms(&self, now_ms: u64, corosync: &CorosyncState) -> u64 {
        self.confirmed_ms.map_or(0, |said| (said + corosync.connected_ms()).saturating_sub(now_ms))
    }

    /// For how many milliseconds corosync has certainly delivered nothing: since a message of this node that has not come back. A
    /// daemon that hangs may hand a message over late, so nothing may have arrived since then, either.
    pub fn paused_ms(&self, now_ms: u64) -> u64 {
        let Some(&sent_ms) = self.unconfirmed.front() else { return 0 };
        now_ms.saturating_sub(self.received.values().map(|received| received.last_ms).fold(sent_ms, u64::max))
    }

    /// A message of a node has arrived.
    pub fn received(&mut self, from: NodeId, now_ms: u64) {
        if let Some(received) = self.received.get_mut(&from) {
            *received = Received { count: received.count + 1, last_ms: now_ms };
        }
    }

    /// Whether all members have begun the term, or most of so many listed nodes. `id` is this node.
    pub fn have_enough_begun(&self, id: NodeId, listed: usize) -> bool {
        let begun = self.received.iter().filter(|&(&member, received)| member == id || received.count > 0).count();
        begun == self.received.len() || 2 * begun > listed.max(self.received.len())
    }

    /// This node sends a message.
    pub fn sent(&mut self, now_ms: u64) {
        self.sent_ms = now_ms;
    }

    /// When the next message or check is due, in milliseconds. A node alone sends, too: its watchdog needs to know that
    /// corosync works (STON-7).
    pub fn deadline(&self, id: NodeId, corosync: &CorosyncState) -> u64 {
        let limit_ms = corosync.response_limit_ms();
        let last_ms = self.received.iter().filter(|(at, _)| **at != id).map(|(_, received)| received.last_ms).min();
        let check_ms = last_ms.map_or(u64::MAX, |last_ms| (last_ms + limit_ms).max(self.not_before_ms));
        check_ms.min(self.sent_ms + corosync.heartbeat_ms())
    }

    /// The nodes that have sent nothing for too long, each with the number of its messages until then.
    fn find_unresponsive(&mut self, now_ms: u64, limit_ms: u64) -> BTreeMap<NodeId, u64> {
        if now_ms >= self.sent_ms + 2 * HEARTBEAT_MS {
            // This node itself was hanging, so messages of others may still be on their way.
            self.not_before_ms = now_ms + limit_ms;
        }
        if self.unconfirmed.front().is_some_and(|&sent_ms| sent_ms + HEARTBEAT_MS / 2 <= now_ms) {
            // Not even this node's own messages arrive, so corosync pauses (NODE-43).
            self.not_before_ms = self.not_before_ms.max(now_ms + 2 * HEARTBEAT_MS);
        }
        if now_ms < self.not_before_ms {
            return BTreeMap::new();
        }
        let unresponsive = self.received.iter().filter(|(_, received)| received.last_ms + limit_ms <= now_ms);
        let unresponsive: BTreeMap<NodeId, u64> = unresponsive.map(|(&id, received)| (id, received.count)).collect();
        if !unresponsive.is_empty() {
            self.not_before_ms = now_ms + HEARTBEAT_MS;
        }
        unresponsive
    }

    /// How many messages each of these nodes has sent.
    pub fn counts_of(&self, nodes: &BTreeSet<NodeId>) -> BTreeMap<NodeId, u64> {
        self.received.iter().filter(|(id, _)| nodes.contains(id)).map(|(&id, received)| (id, received.count)).collect()
    }

    /// Those of the reported nodes that have sent nothing more since.
    fn still_unresponsive(&self, reported: &BTreeMap<NodeId, u64>) -> BTreeSet<NodeId> {
        let is_silent = |id: &NodeId, count: u64| self.received.get(id).is_some_and(|received| received.count == count);
        reported.iter().filter(|&(id, &count)| is_silent(id, count)).map(|(&id, _)| id).collect()
    }
}

impl ClusterNode {
    /// Sends a message if one is due in a term. If nodes are unresponsive, the first of the others reports them.
    pub(super) fn send_heartbeat(&mut self) {
        let now_ms = self.now.monotonic_ms;
        let limit_ms = self.corosync.response_limit_ms();
        if self.term().is_none() || self.heartbeats.deadline(self.id, &self.corosync) > now_ms {
            return;
        }
        let unresponsive = self.heartbeats.find_unresponsive(now_ms, limit_ms);
        let first = self.heartbeats.received.keys().find(|id| !unresponsive.contains_key(id));
        if !unresponsive.is_empty() && first == Some(&self.id) {
            self.outgoing.push(Message::Unresponsive(unresponsive));
        } else {
            self.outgoing.push(Message::Heartbeat);
        }
    }

    /// Handles a report of unresponsive nodes. Those that are still silent count as lost, and the others begin a new term.
    pub(super) fn handle_unresponsive(&mut self, reported: &BTreeMap<NodeId, u64>) {
        self.go_on_without(&self.heartbeats.still_unresponsive(reported));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LIMIT_MS: u64 = 30_000;
    const ALICE: NodeId = NodeId(1);
    const BOB: NodeId = NodeId(2);

    fn both() -> Heartbeats {
        Heartbeats::new([ALICE, BOB].into_iter(), 0)
    }

    #[test]
    fn a_node_without_heartbeats_is_unresponsive() {
        let mut heartbeats = both();
        for now in [10_000, 20_000] {
            assert_eq!(heartbeats.deadline(ALICE, &CorosyncState::default()), now);
            assert!(heartbeats.find_unresponsive(now, LIMIT_MS).is_empty());
            heartbeats.sent(now);
            heartbeats.received(ALICE, now);
        }
        assert_eq!(heartbeats.find_unresponsive(30_000, LIMIT_MS), BTreeMap::from([(BOB, 0)]));
        assert_eq!(heartbeats.still_unresponsive(&BTreeMap::from([(BOB, 0)])), BTreeSet::from([BOB]));
        assert!(heartbeats.find_unresponsive(30_001, LIMIT_MS).is_empty(), "it was said already");
    }

    #[test]
    fn a_word_that_comes_before_the_judgement_counts() {
        let mut heartbeats = both();
        heartbeats.received(BOB, 31_000);
        assert!(heartbeats.still_unresponsive(&BTreeMap::from([(BOB, 0)])).is_empty());
    }

    #[test]
    fn a_node_that_hung_reports_no_others() {
        let mut heartbeats = both();
        assert!(heartbeats.find_unresponsive(45_000, LIMIT_MS).is_empty());
        heartbeats.sent(45_000);
        assert!(heartbeats.find_unresponsive(54_000, LIMIT_MS).is_empty());
    }

    #[test]
    fn a_node_is_assured_by_its_own_words_when_they_come_back() {
        let (mut heartbeats, corosync) = (both(), CorosyncState::default());
        assert!(!heartbeats.is_connected(0, &corosync));
        heartbeats.sent_in_term(1_000);
        heartbeats.sent_in_term(11_000);
        assert!(!heartbeats.is_connected(11_000, &corosync));
        heartbeats.own_message_returned();
        assert!(
            heartbeats.is_connected(27_599, &corosync) && !heartbeats.is_connected(27_600, &corosync),
            "it counts when it was said, not when it was heard"
        );
        let mut next = heartbeats.next([ALICE].into_iter(), 12_000);
        next.own_message_returned();
        assert!(
            next.is_connected(27_599, &corosync) && !next.is_connected(27_600, &corosync),
            "what was said in another term counts for nobody"
        );
    }

    /// STON-5: silence alone doesn't show that corosync has paused.
    #[test]
    fn a_pause_counts_from_an_own_message_that_has_not_returned() {
        let mut heartbeats = both();
        assert_eq!(heartbeats.paused_ms(9_000), 0);
        heartbeats.sent_in_term(10_000);
        heartbeats.sent_in_term(20_000);
        assert_eq!(heartbeats.paused_ms(25_000), 15_000);
        heartbeats.received(BOB, 24_000);
        assert_eq!(heartbeats.paused_ms(25_000), 1_000);
    }

    /// NODE-56: a member that hangs holds up a term only if it is needed for a majority.
    #[test]
    fn a_term_needs_all_members_or_most_nodes() {
        let mut heartbeats = Heartbeats::new([ALICE, BOB, NodeId(3)].into_iter(), 0);
        assert!(!heartbeats.have_enough_begun(ALICE, 3));
        heartbeats.received(BOB, 1);
        assert!(heartbeats.have_enough_begun(ALICE, 3) && !heartbeats.have_enough_begun(ALICE, 4));
        heartbeats.received(NodeId(3), 1);
        assert!(heartbeats.have_enough_begun(ALICE, 9));
    }

    /// STON-7: a node that is the only one online goes on proving that it is healthy.
    #[test]
    fn a_node_alone_sends_heartbeats() {
        assert_eq!(Heartbeats::new([ALICE].into_iter(), 0).deadline(ALICE, &CorosyncState::default()), HEARTBEAT_MS);
    }

    /// NODE-43: nobody counts as unresponsive while corosync delivers nothing, however long that takes.
    #[test]
    fn a_pause_of_corosync_is_nobodys_fault() {
        let mut heartbeats = both();
        for now in (1..10).map(|beat| beat * HEARTBEAT_MS) {
            assert!(heartbeats.find_unresponsive(now, LIMIT_MS).is_empty());
            heartbeats.sent(now);
            heartbeats.sent_in_term(now);
        }
    }
}
