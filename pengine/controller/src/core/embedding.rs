//! What a core does for a controller that has the workers of all nodes. In a cluster of daemons, the nodes do the same when they
//! agree on a term.

use std::collections::BTreeSet;

use pengine::cib::ElementRef;
use pengine_control::Happening;

use super::known_nodes::configured_nodes;
use super::status_change::{SHUTDOWN_LOCK, StatusChange, histories_in, node_state, node_states};
use super::{Core, Member, Membership, SharedChange, StateChange, Transitions};

impl Core {
    /// Nobody wants the inputs of transitions, so the core doesn't write them.
    pub(crate) fn without_inputs(self) -> Self {
        Self { keeps_inputs: false, ..self }
    }

    /// A core that answers as one of the nodes moves to another one when that node is gone, as the coordinator does.
    pub(crate) fn stay_among(&mut self, membership: &Membership) {
        let is_gone = !self.settings.node.is_empty() && !membership.has(&self.settings.node);
        if let Some(Member { name, id }) = membership.members.first().filter(|_| is_gone).cloned() {
            (self.settings.node, self.settings.node_id) = (name, id);
        }
    }

    /// The nodes that count as online.
    pub(crate) fn membership(&self) -> &Membership {
        &self.membership
    }

    /// The nodes of the configuration.
    pub(crate) fn configured_members(&self) -> impl Iterator<Item = Member> {
        let member = |node: ElementRef<'_>| Some(Member { name: node.attr("uname")?.to_owned(), id: node.id()?.to_owned() });
        configured_nodes(self.document.cib()).filter_map(member)
    }

    pub(crate) fn is_being_fenced(&self, node: &str) -> bool {
        self.shared.fencing.is_fencing(node)
    }

    /// The primitives that a change removes as soon as they have stopped.
    pub(crate) fn leaving_primitives(&self) -> impl Iterator<Item = &String> {
        self.removals.primitives()
    }

    /// Whether the core has done all that it can, until something happens.
    pub(crate) fn is_settled(&self) -> bool {
        self.counters.decisions > 0 && !self.is_busy() && !self.timer.is_requested()
    }

    /// Members are gone. The transitions end here, except for the notifications that they owe.
    pub(crate) fn begin_term(&mut self) {
        self.commands.begin_term(|node| self.membership.has(node));
        let next = Transitions::new(self.transitions.count());
        for number in std::mem::replace(&mut self.transitions, next).numbers() {
            self.publish(Happening::Ended { number, complete: false });
        }
        self.shutdown.keep_leaving_of(&self.membership);
        self.fencing.forget_waiting_actions();
        self.inherited = self.shared.notifications.transitions();
        self.review_fencing();
        self.request_decision("membership changed");
    }

    /// Drops what is known of a node that comes back, except locks, so that it is probed (NODE-37).
    pub(crate) fn forget_histories_on(&mut self, node: &str) {
        let histories = node_state(self.document.cib(), node).into_iter().flat_map(histories_in);
        let unlocked = histories.filter(|history| history.attr(SHUTDOWN_LOCK).is_none());
        let names: Vec<String> = unlocked.filter_map(ElementRef::id).map(str::to_owned).collect();
        if !names.is_empty() {
            self.change_state(StateChange::HistoriesRemoved { node: node.to_owned(), names });
        }
    }

    /// The configuration had these nodes before. A new one needs no fencing (NODE-2), and a removed one no state (NODE-41).
    pub(crate) fn note_configured_nodes(&mut self, before: &BTreeSet<String>) {
        let nodes: Vec<Member> = self.configured_members().collect();
        let states = node_states(self.document.cib()).filter_map(|state| state.attr("uname"));
        let removed = states.filter(|name| nodes.iter().all(|node| node.name != *name));
        let removed: Vec<StatusChange> = removed.map(|name| StatusChange::NodeRemoved { node: name.to_owned() }).collect();
        let added = nodes.into_iter().filter(|node| !before.contains(&node.name));
        let added = added.map(|Member { name, id }| StatusChange::NodePending { node: name, id, since: None, is_unseen: false });
        removed.into_iter().chain(added).for_each(|change| self.share(SharedChange::Status(change)));
    }
}
