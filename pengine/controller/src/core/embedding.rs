//! What a core does for a controller that has the workers of all nodes. In a cluster of daemons, the nodes do the same when they
//! agree on a term.

use std::collections::BTreeSet;

use pengine::Cib;
use pengine::audit::Admission;
use pengine::cib::{ElementRef, Patch, is_true};
use pengine::config::Config;
use pengine::record::{PROBE_BY_INVENTORY, inventory};

use super::executor::ExecutorInput;
use super::fencing::FencerInput;
use super::journal::Journal;
use super::known_nodes::configured_nodes;
use super::status_change::{SHUTDOWN_LOCK, StatusChange, histories_in, node_state, node_states};
use super::{ClusterOption, Core, Member, Membership, RemoteState, SharedChange, StateChange};

/// After so many milliseconds, a node that has sent no inventory joins without one.
const INVENTORY_WAIT_MS: u64 = 10_000;

impl Core {
    /// Nobody wants the inputs of transitions, so the core doesn't write them.
    pub(crate) fn without_inputs(mut self) -> Self {
        self.context.journal = Journal::off();
        self
    }

    /// Goes on with the rollouts that a configuration from [`Self::configuration_to_inherit`] lists.
    pub(crate) fn inheriting(mut self, configuration: &Cib) -> Self {
        self.executor.inherited_restarts = configuration.listed_outdated_replicas();
        self
    }

    /// The configuration, with what another controller can't find out by probes.
    pub(crate) fn configuration_to_inherit(&self) -> Config {
        let mut replicas = self.document().cib().outdated_replicas(&self.engine_settings());
        replicas.extend(self.executor.inherited_restarts.iter().cloned());
        Config::in_use(self.document().cib()).with_outdated_replicas(&replicas)
    }

    /// A core that answers as one of the nodes moves to another one when that node is gone, as the coordinator does.
    pub(crate) fn stay_among(&mut self, membership: &Membership) {
        let settings = &mut self.context.settings;
        let is_gone = !settings.node.is_empty() && !membership.has(&settings.node);
        if let Some(Member { name, id }) = membership.members.first().filter(|_| is_gone).cloned() {
            (settings.node, settings.node_id) = (name, id);
        }
    }

    /// The nodes that count as online.
    pub(crate) fn membership(&self) -> &Membership {
        self.context.members.online()
    }

    /// The name of a remote node as the configuration spells it.
    #[must_use]
    pub fn remote_named(&self, name: &str) -> Option<&str> {
        self.document().remotes().iter().map(|remote| remote.name.as_str()).find(|known| known.eq_ignore_ascii_case(name))
    }

    /// Whether operations can run on a node of any kind.
    #[must_use]
    pub fn is_online(&self, node: &str) -> bool {
        self.context.is_online(node)
    }

    /// The engine's settings for a decision.
    pub(crate) fn engine_settings(&self) -> pengine::Settings {
        self.context.engine_settings()
    }

    /// What the last decision has found out.
    pub(crate) fn planner(&self) -> &pengine::Planner {
        self.executor.planner()
    }

    /// Whether the placer's model proves that a patch is admitted.
    pub(crate) fn proves_admission(&mut self, patch: &Patch, admission: &Admission) -> bool {
        self.executor.proves_admission(&mut self.context, patch, admission)
    }

    /// The nodes of the configuration.
    pub(crate) fn configured_members(&self) -> impl Iterator<Item = Member> {
        let member = |node: ElementRef<'_>| Some(Member { name: node.attr("uname")?.to_owned(), id: node.id()?.to_owned() });
        configured_nodes(self.document().cib()).filter_map(member)
    }

    pub(crate) fn is_being_fenced(&self, node: &str) -> bool {
        self.context.shared.fencing.is_fencing(node)
    }

    /// The primitives that a change removes as soon as they have stopped.
    pub(crate) fn leaving_primitives(&self) -> impl Iterator<Item = &String> {
        self.configurator.leaving_primitives()
    }

    /// Whether the core has done all that it can, until something happens.
    pub(crate) fn is_settled(&self) -> bool {
        self.executor.is_settled(&self.context)
    }

    /// Members are gone. The transitions end here, except for the notifications that they owe.
    pub(crate) fn begin_term(&mut self) {
        self.context.members.forget_gone_leavers();
        self.context.tell(ExecutorInput::BeginTerm);
        self.context.tell(FencerInput::ForgetWaitingActions);
        self.context.tell(FencerInput::Review);
        self.context.request_decision("membership changed");
        self.route();
    }

    /// Drops what is known of a node that comes back, except locks, so that it is probed (NODE-37). If it has listed what may be
    /// active on it, only that is (NODE-97).
    pub(crate) fn forget_histories_on(&mut self, member: &Member, listed: Option<Vec<String>>) {
        let node = member.name.as_str();
        let histories = node_state(self.document().cib(), node).into_iter().flat_map(histories_in);
        let unlocked = histories.filter(|history| history.attr(SHUTDOWN_LOCK).is_none());
        let names: Vec<String> = unlocked.filter_map(ElementRef::id).map(str::to_owned).collect();
        if !names.is_empty() {
            self.context.change_state(StateChange::HistoriesRemoved { node: node.to_owned(), names });
        }
        if listed.is_some() || node_state(self.document().cib(), node).and_then(inventory).is_some() {
            let change = StatusChange::Inventory { node: node.to_owned(), id: member.id.clone(), names: listed };
            self.context.share(SharedChange::Status(change));
        }
    }

    /// Adds to the list of a node that has joined, so that these primitives no longer count as stopped there without a probe.
    pub(crate) fn extend_inventory(&mut self, member: &Member, more: Vec<String>) {
        let Some(listed) = node_state(self.document().cib(), &member.name).and_then(inventory) else { return };
        let mut names: BTreeSet<String> = listed.map(str::to_owned).collect();
        let known = names.len();
        names.extend(more);
        if names.len() > known {
            let names = Some(Vec::from_iter(names));
            self.context.share(SharedChange::Status(StatusChange::Inventory {
                node: member.name.clone(),
                id: member.id.clone(),
                names,
            }));
            self.context.request_decision("a node has listed further resources");
            self.route();
        }
    }

    /// How long a node that joins may take to send its inventory, in milliseconds. None if inventories are not in use. The node must be
    /// a member before a starting cluster fences it.
    pub(crate) fn inventory_wait_ms(&self) -> Option<u64> {
        self.document().named_option(&[PROBE_BY_INVENTORY]).filter(|value| is_true(value))?;
        let dead_time_ms = self.document().time_ms(ClusterOption::DcDeadtime).map_or(u64::MAX, u64::from);
        Some(INVENTORY_WAIT_MS.min(dead_time_ms / 2))
    }

    /// The configuration had these nodes before. A new one needs no fencing (NODE-2), and a removed one no state (NODE-41).
    pub(crate) fn note_configured_nodes(&mut self, before: &BTreeSet<String>) {
        let nodes: Vec<Member> = self.configured_members().collect();
        let states = node_states(self.document().cib()).filter(|&state| RemoteState::in_element(state).is_none());
        let states = states.filter_map(|state| state.attr("uname"));
        let removed = states.filter(|name| nodes.iter().all(|node| node.name != *name));
        let removed: Vec<StatusChange> = removed.map(|name| StatusChange::NodeRemoved { node: name.to_owned() }).collect();
        let added = nodes.into_iter().filter(|node| !before.contains(&node.name));
        let added = added.map(|Member { name, id }| StatusChange::NodePending { node: name, id, since: None, is_unseen: false });
        removed.into_iter().chain(added).for_each(|change| self.context.share(SharedChange::Status(change)));
    }
}
