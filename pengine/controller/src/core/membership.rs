//! Handles changes of the membership, and waits for nodes that may be starting.

use std::collections::{BTreeMap, BTreeSet};

use pengine::cib::ElementRef;
use pengine_control::Happening;

use super::known_nodes::configured_nodes;
use super::shared::{Deadline, SharedChange, StartWait};
use super::status_change::{QUORUM_PANIC, StatusChange, is_down, name_in_state, node_state, node_states};
use super::{ClusterOption, Core, CorosyncState, Membership, NodeList, StateChange};

/// How long to wait for nodes at the first start, unless `dc-deadtime` is set.
const DEAD_TIME_MS: u32 = 20_000;
/// How long to wait for a lost node if fencing is off. If only its daemon died, its services still run, and the service manager
/// restarts the daemon after a second.
const RETURN_MS: u64 = 4_000;

/// Whether corosync counts a node whose daemon has not joined.
pub(super) fn is_pending(state: ElementRef<'_>) -> bool {
    state.attr("in_ccm").is_some_and(|since| since.parse::<i64>().is_ok())
}

impl Core {
    pub(super) fn handle_membership(&mut self, mut membership: Membership) {
        self.shutdown.keep_departed_of(&membership);
        membership.members.retain(|member| !self.shutdown.has_departed(&member.name));
        self.membership = membership;
        self.shut_out_fenced_nodes();
        if self.is_fencing_off() && self.has_lost_node() {
            self.timer.wait_until(self.now.monotonic_ms + RETURN_MS);
        }
        for gone in self.document.online_members() {
            if !self.membership.has(&gone.name) {
                self.drop_hidden_attributes(&gone.name);
            }
        }
        let coordinator = self.settings.node_id.clone();
        self.change_membership(StateChange::Members { membership: self.membership.clone(), coordinator });
        self.timer.note_quorum(self.membership.quorum);
        self.note_quorum_panic();
        self.reconcile_nodes();
        self.wait_for_others();
        self.review_fencing();
        self.request_decision("membership changed");
    }

    /// Handles a change of the list of possible nodes.
    pub(super) fn handle_node_list(&mut self, node_list: NodeList) {
        let before = std::mem::replace(&mut self.node_list, node_list);
        if !self.membership.members.is_empty() {
            self.note_added_nodes(&before);
            self.reconcile_nodes();
        }
    }

    /// A node that an administrator adds to a running cluster has never run its services, so it needs no fencing (NODE-2).
    fn note_added_nodes(&mut self, before: &NodeList) {
        let added = self.node_list.nodes.iter().filter(|(id, _)| !before.nodes.is_empty() && !before.nodes.contains_key(*id));
        let unseen = added.filter_map(|(id, name)| {
            // A machine that gets a new name or id is as lost as it was.
            let cib = self.document.cib();
            let node = name.clone().filter(|name| node_state(cib, name).is_none() && name_in_state(cib, id).is_none())?;
            Some(StatusChange::NodePending { node, id: id.clone(), since: None, is_unseen: false })
        });
        for change in unseen.collect::<Vec<_>>() {
            self.share(SharedChange::Status(change));
        }
    }

    /// Learns what corosync says now. [`CoreEvent::NodeListChanged`](super::CoreEvent::NodeListChanged) must follow.
    pub fn set_corosync(&mut self, corosync: CorosyncState) {
        self.corosync = Some(corosync);
    }

    /// Tells the scheduler whether the partition had quorum and lost it (NODE-19).
    pub(super) fn note_quorum_panic(&mut self) {
        let has_lost_quorum = !self.membership.quorum && self.timer.without_quorum_since().is_none();
        let panics = has_lost_quorum && self.document.has_quorum_policy(&["fence", "suicide"]);
        if panics != self.document.cib().root().attr(QUORUM_PANIC).is_some() {
            self.share(SharedChange::Status(StatusChange::QuorumPanic(panics)));
        }
    }

    fn reconcile_nodes(&mut self) {
        self.note_pending_nodes();
        self.note_watchdog_obstacles();
        self.forget_removed_nodes();
        let unlisted = self.known_cluster_nodes().unlisted(self.document.cib());
        for node in unlisted {
            if node_state(self.document.cib(), &node).is_none() {
                let text =
                    format!("node '{node}' of the configuration is not in corosync's list of nodes: it counts as switched off");
                self.publish(Happening::Warning { text });
                self.change_state(StateChange::Fenced { node });
            }
        }
        self.configure_nodes();
    }

    /// Marks the nodes that have come to corosync without a daemon, and those of them that have gone again (NODE-6). A lost
    /// node stays lost, one that was down is down again, and one that was unseen is unseen again.
    fn note_pending_nodes(&mut self) {
        let Some(corosync) = &self.corosync else { return };
        let cib = self.document.cib();
        let name_of = |id: &String| {
            let configured = configured_nodes(cib).find(|node| node.id() == Some(id)).and_then(|node| node.attr("uname"));
            let listed = || self.node_list.nodes.get(id)?.as_deref();
            // The configuration follows a new name later than the state does.
            Some((name_in_state(cib, id).or(configured).or_else(listed)?.to_owned(), id.clone()))
        };
        let counted: BTreeMap<String, String> = corosync.members.iter().filter_map(name_of).collect();
        let has_come = |node: &String| match node_state(cib, node) {
            _ if self.membership.has(node) || self.shutdown.has_departed(node) => false,
            None => true,
            Some(state) => is_down(state) && !is_pending(state) && !self.shared.corosync_members.contains(node),
        };
        let change = |node: &str, id: &str, since| {
            let is_unseen = node_state(cib, node).is_none();
            StatusChange::NodePending { node: node.to_owned(), id: id.to_owned(), since, is_unseen }
        };
        let come = counted.iter().filter(|(node, _)| has_come(node)).map(|(node, id)| change(node, id, Some(self.now.epoch_s)));
        let gone = node_states(cib).filter(|state| is_pending(*state)).filter_map(|state| {
            let (node, id) = (state.attr("uname")?, state.id().filter(|id| !corosync.members.contains(*id))?);
            Some(if is_down(state) { change(node, id, None) } else { StatusChange::NodeRemoved { node: node.to_owned() } })
        });
        let changes: Vec<StatusChange> = come.chain(gone).collect();
        let names: BTreeSet<String> = counted.into_keys().collect();
        if names != self.shared.corosync_members {
            self.share(SharedChange::CorosyncMembers(names));
        }
        for change in changes {
            self.share(SharedChange::Status(change));
            self.request_decision("corosync's members changed");
        }
    }

    /// Forgets the states of nodes that neither the configuration nor corosync's list has any more (NODE-41).
    pub(super) fn forget_removed_nodes(&mut self) {
        let (cib, known) = (self.document.cib(), self.known_cluster_nodes());
        let is_configured = |name: &str| configured_nodes(cib).any(|node| node.attr("uname") == Some(name));
        let states = node_states(cib).filter_map(|state| state.attr("uname").zip(state.id()));
        let removed = states.filter(|(name, id)| !is_configured(name) && known.excludes(name, id));
        for node in removed.map(|(name, _)| name.to_owned()).collect::<Vec<_>>() {
            self.share(SharedChange::Status(StatusChange::NodeRemoved { node }));
        }
    }

    /// Waits for nodes that may be starting, once for the whole cluster (NODE-7). Without quorum it waits only if there has been
    /// none since the daemon's start: a restart of corosync must not stop services.
    fn wait_for_others(&mut self) {
        if !self.settings.has_cluster || !self.misses_starting_nodes() {
            return;
        }
        let wait_ms = u64::from(self.document.time_ms(ClusterOption::DcDeadtime).unwrap_or(DEAD_TIME_MS));
        if self.membership.quorum && self.shared.start_wait == StartWait::NotBegun {
            self.share(SharedChange::StartWait(StartWait::Until(Deadline::after(wait_ms, &self.settings.run_id, self.now))));
        }
        match (&self.shared.start_wait, self.timer.without_quorum_since()) {
            (StartWait::Until(deadline), _) => self.timer.wait_until(deadline.at_ms()),
            (StartWait::NotBegun, Some(since)) => self.timer.wait_until(since + wait_ms),
            (StartWait::NotBegun | StartWait::Over, _) => {}
        }
    }

    /// A cluster that has decided with quorum is running, and doesn't wait again.
    pub(super) fn end_start_wait(&mut self) {
        if self.membership.quorum && self.shared.start_wait != StartWait::Over {
            self.share(SharedChange::StartWait(StartWait::Over));
        }
    }

    fn is_fencing_off(&self) -> bool {
        self.document.is_off(ClusterOption::FencingEnabled)
    }

    /// Whether a node is missing that did not leave in order.
    fn has_lost_node(&self) -> bool {
        let is_expected = |state: ElementRef<'_>| ["join", "expected"].iter().all(|name| state.attr(name) == Some("member"));
        let expected = node_states(self.document.cib()).filter(|state| is_expected(*state));
        expected.filter_map(|state| state.attr("uname")).any(|name| !self.membership.has(name))
    }

    /// Whether a node of the configuration or of corosync's list is unseen or pending.
    fn misses_starting_nodes(&self) -> bool {
        let cib = self.document.cib();
        let seen: BTreeSet<&str> = node_states(cib).filter(|state| !is_pending(*state)).filter_map(ElementRef::id).collect();
        let is_seen = |name: &str| node_state(cib, name).is_some_and(|state| !is_pending(state));
        self.node_list.nodes.keys().any(|id| !seen.contains(id.as_str()))
            || configured_nodes(cib).filter_map(|node| node.attr("uname")).any(|name| !is_seen(name))
    }
}
