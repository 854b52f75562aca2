//! What a new term begins with.
//!
//! Each node derives this by itself from the same joins, and nobody compares the results. So nothing here may depend on the node that
//! runs it, and all releases in one cluster must derive the same.

use std::collections::{BTreeMap, BTreeSet};

use pengine::{Cib, CibError};
use pengine_controller::core::{
    Command, Continuation, Continuity, JoinedDaemon, NodeDetails, RemoteState, SharedState, Tickets, name_in_state,
};

use super::agreement::Agreement;
use super::replica::Replica;
use crate::message::{Join, RecoveredState};
use crate::recovery::KnownTickets;
use crate::term::NodeId;

/// The joins of all nodes, and the term that follows from them.
#[derive(Debug, Clone)]
pub(super) struct Election {
    pub(super) joins: BTreeMap<NodeId, Join>,
    pub(super) agreement: Agreement,
}

/// Whether the partition of one node has fenced another node, which has not been online there since.
fn has_fenced(join: &Join, target: &Join) -> bool {
    join.shared.fencing.away().any(|name| *name == target.name)
}

/// Lets the state of a node without quorum count least if a partition with quorum has fenced it (NODE-57). A quorum device can give
/// its vote to two partitions in turn, and then the numbers of their terms don't tell which was later.
fn disregard_fenced_states(joins: &mut BTreeMap<NodeId, Join>) {
    let mut stale = BTreeSet::new();
    for (&id, join) in joins.iter().filter(|(_, join)| !join.claim.has_quorum) {
        if joins.values().any(|other| other.claim.has_quorum && has_fenced(other, join) && !has_fenced(join, other)) {
            stale.insert(id);
        }
    }
    for (id, join) in joins {
        if stale.contains(id) {
            join.state_term = None;
        }
    }
}

fn is_host(cib: &Cib, node: &str, remote: &str) -> bool {
    RemoteState::of(cib, remote).and_then(RemoteState::host) == Some(node)
}

impl Election {
    /// None if there are no joins.
    pub(super) fn of(mut joins: BTreeMap<NodeId, Join>) -> Option<Self> {
        disregard_fenced_states(&mut joins);
        Some(Self { agreement: Agreement::of(&joins)?, joins })
    }

    /// The joins that change the state of the cluster. A daemon that is too old and has just started is about to be excluded, so its
    /// node stays as it was: one that was shut down needs no fencing.
    fn admitted(&self) -> impl Iterator<Item = &Join> {
        self.joins.values().filter(|join| !join.is_too_old || join.applied_index.is_some())
    }

    /// Whether a node has the same state as the one that knows it best.
    pub(super) fn is_informed(&self, join: &Join) -> bool {
        let source = self.agreement.state_source.and_then(|id| self.joins.get(&id));
        source.is_some_and(|source| (source.term, source.applied_index) == (join.term, join.applied_index))
    }

    /// The shared state of the nodes that know the state best.
    fn informed_state(&self) -> Option<&SharedState> {
        self.joins.values().find(|join| self.is_informed(join)).map(|join| &join.shared)
    }

    /// Whether the new term follows a node's last one without a gap. `listed` is the number of nodes in corosync's list.
    pub(super) fn continuity(&self, own: &Join, listed: usize) -> Continuity {
        let informed = self.joins.values().filter(|join| self.is_informed(join)).count();
        match own.term {
            Some(last) if self.is_informed(own) && 2 * informed > listed => {
                // A command may have reached only the lost nodes, and not even its sender.
                let was_at_rest =
                    self.joins.get(&last.coordinator).is_some_and(|join| join.was_at_rest && self.is_informed(join));
                Continuity::After { term: last.number, was_at_rest }
            }
            _ => Continuity::Broken,
        }
    }

    /// Whether a node was fenced, and has not been online since.
    fn was_fenced(&self, join: &Join) -> bool {
        if self.joins.values().any(|other| has_fenced(other, join)) {
            return true;
        }
        // After a power loss, the others know only from their disks that the memo is from before a fencing (STON-36).
        let RecoveredState::Memo(memo) = &join.recovery.state else { return false };
        let Some(first_run) = memo.first_run(&join.name) else { return false };
        self.joins.values().any(|other| other.shared.successions.was_fenced(&join.name, first_run))
    }

    /// How a new daemon continues the work of a crashed one, if it does (NODE-51). Fencing has ended whatever a node was doing.
    pub(super) fn continuation<'j>(&self, join: &'j Join) -> Option<Continuation<'j>> {
        if join.applied_index.is_some() || join.is_too_old || self.was_fenced(join) {
            return None;
        }
        let nothing = SharedState::default();
        let shared = self.informed_state().unwrap_or(&nothing);
        match &join.recovery.state {
            RecoveredState::Memo(memo) => Some(Continuation::with_memo(&join.name, &join.reports.series, memo, shared)),
            RecoveredState::Nothing => Continuation::without_memo(&join.name, join.boot.as_ref()?, shared),
            RecoveredState::GivenUp => None,
        }
    }

    /// Whether the only newcomers are daemons that continue. The states then keep their order, which decides some ties in plans.
    pub(super) fn is_end_of_pause(&self) -> bool {
        self.joins.values().all(|join| self.is_informed(join) || self.continuation(join).is_some())
    }

    /// The states that the source of the state sends. Except at the end of a pause, running daemons bring their own along.
    pub(super) fn states_to_send(&self, replica: &Replica) -> Result<Vec<String>, CibError> {
        let document = replica.document();
        let mut new_states = self.states_of_new_daemons(replica)?;
        new_states.extend(self.remote_states_of_other_partitions(replica));
        if self.is_end_of_pause() {
            return Ok(self.in_former_order(document.states(), new_states));
        }
        let mut replaced: Vec<&str> = self.admitted().map(|join| join.name.as_str()).collect();
        replaced.extend(new_states.keys().map(String::as_str));
        // A node may come back under a new name. The state under its old name is then outdated, too.
        for (id, _) in self.joins.iter().filter(|(_, join)| !join.is_too_old) {
            replaced.extend(name_in_state(document.cib(), &id.to_string()));
        }
        let mut states = replica.states_without(&replaced);
        states.extend(new_states.into_values());
        Ok(states)
    }

    fn states_of_new_daemons(&self, replica: &Replica) -> Result<BTreeMap<String, String>, CibError> {
        let mut states = BTreeMap::new();
        for join in self.admitted().filter(|join| join.state.is_none()) {
            if let Some(continuation) = self.continuation(join) {
                states.extend(continuation.states(replica.document())?);
            } else if let Some(locks) = replica.document().locks_of(&join.name) {
                // A daemon that starts has no history, except its locks (NODE-37).
                states.insert(join.name.clone(), locks);
            }
        }
        Ok(states)
    }

    /// A host from another partition supplies the states of its remote nodes, unless these have a new host.
    fn remote_states_of_other_partitions(&self, replica: &Replica) -> BTreeMap<String, String> {
        let cib = replica.document().cib();
        let mut states = BTreeMap::new();
        for join in self.joins.values().filter(|join| join.state.is_some() && !self.is_informed(join)) {
            for (remote, state) in &join.remote_states {
                if is_host(cib, &join.name, remote) {
                    states.insert(remote.clone(), state.clone());
                }
            }
            for (remote, fenced) in &join.fenced_remotes {
                if fenced.is_news(remote, cib, replica.shared(), &join.shared) {
                    states.insert(remote.clone(), fenced.state.clone());
                }
            }
        }
        states
    }

    /// All states with the new ones in their places. If the cluster has lost their order, a memo has it.
    fn in_former_order(&self, mut all: Vec<(String, String)>, new_states: BTreeMap<String, String>) -> Vec<String> {
        for (name, state) in new_states {
            match all.iter_mut().find(|(known, _)| *known == name) {
                Some((_, known)) => *known = state,
                None => all.push((name, state)),
            }
        }
        if let Some(order) = self.joins.values().find_map(|join| self.continuation(join)?.former_order()) {
            all.sort_by_key(|(name, _)| order.iter().position(|known| known == name).unwrap_or(order.len()));
        }
        all.into_iter().map(|(_, state)| state).collect()
    }

    /// What the nodes have said about themselves, by name.
    pub(super) fn node_details(&self) -> BTreeMap<String, NodeDetails> {
        let mut all = BTreeMap::new();
        for join in self.joins.values() {
            let mut details = join.details.clone();
            if self.was_fenced(join) {
                details.start_state = details.start_state.or(join.recovery.start_state);
            }
            all.insert(join.name.clone(), details);
        }
        all
    }

    /// The commands whose results the new coordinator has to wait for.
    pub(super) fn open_commands(&self) -> Vec<Command> {
        let mut commands: Vec<Command> = self.joins.values().flat_map(|join| &join.open_commands).cloned().collect();
        for continuation in self.joins.values().filter_map(|join| self.continuation(join)) {
            commands.extend(continuation.commands().cloned());
        }
        commands
    }

    /// The shared state of the new term.
    pub(super) fn shared_state(&self) -> SharedState {
        let mut shared = self.informed_state().cloned().unwrap_or_default();
        for join in self.admitted() {
            if let Some(continuation) = self.continuation(join) {
                continuation.end_pause(&join.reports.series, &mut shared);
                continue;
            }
            if !self.is_informed(join) {
                shared.merge(&join.name, &join.run.0, &join.shared);
            }
            shared.reports.insert(join.name.clone(), join.reports.clone());
        }
        shared.may_have_missed_changes =
            self.joins.len() == 1 && (shared.may_have_missed_changes || self.may_have_started_behind());
        // The successions are complete only now that all copies are merged, so no fencing that any node knows is missed.
        for join in self.admitted() {
            shared.note_succession(&join.name, &join.run.0, self.first_run(join));
        }
        let (mut daemons, mut ended_fencing) = (BTreeMap::new(), BTreeSet::new());
        for join in self.admitted() {
            daemons.insert(join.name.clone(), daemon_of(join));
            ended_fencing.extend(join.ended_fencing.iter().map(|&command| (command, join.name.clone())));
        }
        shared.fencing.note_joins(daemons, &ended_fencing);
        shared
    }

    /// Whether all daemons have just started, with a configuration that an absent node may have changed since.
    fn may_have_started_behind(&self) -> bool {
        let source = self.joins.get(&self.agreement.configuration_source);
        self.agreement.state_source.is_none() && source.is_some_and(|join| join.claim.lineage.may_be_behind())
    }

    /// The first run in the succession of a node's daemon. None if the daemon begins a new one.
    fn first_run<'j>(&'j self, join: &'j Join) -> Option<&'j str> {
        match self.continuation(join) {
            Some(continuation) => continuation.first_run(self.informed_state().unwrap_or(&join.shared)),
            None => join.shared.successions.first_run(&join.name),
        }
    }

    /// The tickets of the new term. Only daemons that were running, or continue after a crash, can have a grant (NODE-22).
    pub(super) fn tickets(&self) -> Tickets {
        let running: Vec<&Join> = self.joins.values().filter(|join| join.applied_index.is_some()).collect();
        let with_tickets = running.iter().filter(|join| join.tickets != Tickets::default());
        let Some(best) = with_tickets.max_by_key(|join| (join.state_term, &join.tickets)) else {
            return self.tickets_after_crash().unwrap_or_default();
        };
        let mut tickets = best.tickets.clone();
        // A revocation counts wherever it is known, because the ticket may have been granted to another site since.
        for join in &running {
            tickets.take_revocations_of(&join.tickets);
        }
        self.take_former_revocations(&mut tickets);
        // These nodes have restarted in a partition with quorum. Only their disks show that they revoked nothing before.
        for join in running.iter().filter(|join| join.state_term > best.state_term) {
            tickets.keep_grants_of(join.former_tickets.as_ref().unwrap_or(&Tickets::default()));
        }
        tickets
    }

    /// The tickets of a cluster whose daemons have all crashed, from their memos.
    fn tickets_after_crash(&self) -> Option<Tickets> {
        // Once the cluster has acted without a ticket, it may have been granted elsewhere.
        if self.joins.values().any(|join| join.shared.has_decided()) {
            return None;
        }
        let known: BTreeMap<NodeId, &KnownTickets> =
            self.joins.iter().filter_map(|(&id, join)| Some((id, join.recovery.tickets.as_ref()?))).collect();
        let last = known.values().max_by_key(|known| (known.term, &known.tickets))?;
        // A node that is missing may have revoked one.
        if !last.members.iter().all(|member| known.contains_key(member)) {
            return None;
        }
        let mut tickets = last.tickets.clone();
        for theirs in known.values() {
            tickets.take_revocations_of(&theirs.tickets);
        }
        self.take_former_revocations(&mut tickets);
        Some(tickets)
    }

    fn take_former_revocations(&self, tickets: &mut Tickets) {
        for former in self.joins.values().filter_map(|join| join.former_tickets.as_ref()) {
            tickets.take_revocations_of(former);
        }
    }
}

fn daemon_of(join: &Join) -> JoinedDaemon {
    JoinedDaemon {
        run: join.run.0.clone(),
        boot: join.boot.clone(),
        has_watchdog: join.watchdog_ms.is_some(),
        runs_nothing: join.runs_nothing,
        tells_sbd_at_once: !join.is_too_old,
        lacks_sbd: join.details.lacks_sbd,
    }
}
