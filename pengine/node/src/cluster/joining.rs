//! The exchange of messages between two terms: all nodes send their joins, and two of them send what the others lack.

use std::collections::{BTreeMap, BTreeSet};

use pengine_controller::core::{FencedRemote, HEARTBEAT_MS, RemoteState, ReportCount, Tickets};
use pengine_controller::worker::Worker;

use super::agreement::{incompatible, outdated};
use super::election::Election;
use super::{ClusterNode, Stage};
use crate::message::{Batch, Join, Message, TermStart};
use crate::term::{NodeId, View};

/// A term that is being agreed on.
#[derive(Debug, Clone, Default)]
pub(super) struct Joining {
    /// The joins so far. They move into the election when all have come.
    joins: BTreeMap<NodeId, Join>,
    /// When this node sent its join, in milliseconds.
    sent_ms: u64,
    /// For how long corosync had paused by then, in milliseconds. 0 if the view has had nodes that the term lacks.
    paused_ms: u64,
    /// Until when the node waits for joins, or for the start of the term, in milliseconds. None before the first view.
    until_ms: Option<u64>,
    /// The election, while the configuration or the state of the term is still to come.
    election: Option<Election>,
    term_start: TermStart,
}

impl Joining {
    fn join_of(&self, id: NodeId) -> Option<&Join> {
        self.election.as_ref().map_or(&self.joins, |election| &election.joins).get(&id)
    }

    /// The nodes whose part of the term's start is missing.
    fn debtors(&self, election: &Election) -> BTreeSet<NodeId> {
        let mut debtors = BTreeSet::new();
        if self.term_start.configuration.is_none() {
            debtors.insert(election.agreement.configuration_source);
        }
        if self.term_start.absent.is_none() {
            debtors.insert(election.agreement.state_sender());
        }
        debtors
    }
}

impl ClusterNode {
    /// Handles a new view. The present term ends, and every node tells what it knows.
    pub(super) fn handle_view(&mut self, view: View) {
        let now_ms = self.now.monotonic_ms;
        self.view = view;
        self.views += 1;
        self.first_view_ms.get_or_insert(now_ms);
        self.assembly.forget();
        let was_at_rest = self.coordinating_core().is_some_and(|core| !core.has_open_operations());
        let paused_ms = self.term().map_or(0, |_| self.heartbeats.paused_ms(now_ms));
        // A change that this node has saved may take effect here, so the join must be made afterwards.
        self.end_term();
        let until_ms = Some(now_ms + self.corosync.response_limit_ms());
        self.stage = Stage::Joining(Box::new(Joining { sent_ms: now_ms, paused_ms, until_ms, ..Joining::default() }));
        self.leases.forget_renewals();
        let join = Join { paused_ms, was_at_rest, ..self.own_join() };
        // What this input has sent so far was for the term that has ended.
        self.outgoing = Batch { leases: self.leases.rests(now_ms), ..Batch::default() };
        self.outgoing.push(Message::Join(Box::new(join)));
    }

    fn end_term(&mut self) {
        if let Some(coordinator) = self.coordinator.take() {
            self.transitions = coordinator.core().transitions();
        }
        match self.replica.end_term() {
            Ok(true) => self.save_present(),
            Ok(false) => {}
            Err(error) => self.warn(format!("a saved configuration can't be used: {error}")),
        }
        self.end_term_of_requests();
        if self.term().is_none() {
            // A lost node may have been in the last view, and has fed its watchdog if its join came back there.
            self.replica.renew_waits_for_watchdogs();
        }
    }

    fn own_join(&self) -> Join {
        let (name, cib, worker) = (&self.settings.node, self.replica.document().cib(), self.worker.own());
        let commands = self.worker.workers().flat_map(Worker::open_commands);
        Join {
            protocol: self.protocol(),
            run: (self.settings.run_id.clone(), self.views),
            boot: Some(self.boot.clone()),
            details: self.details.clone(),
            watchdog_ms: self.watchdog_ms,
            members: self.term_members.clone(),
            reports: ReportCount { series: self.memo.memo().series.clone(), handled: worker.confirmed() },
            remote_states: RemoteState::texts(cib, |remote| remote.host() == Some(name)),
            fenced_remotes: FencedRemote::all(cib),
            former_tickets: (*self.replica.tickets() == Tickets::default()).then(|| self.former_tickets.clone()),
            recovery: self.recovery_to_offer(),
            open_commands: commands.filter(|command| !self.unclaimed.contains(&command.id)).cloned().collect(),
            ended_fencing: worker.ended_fencing().collect(),
            runs_nothing: worker.runs_nothing(),
            ..self.replica.join(name, &self.node_list)
        }
    }

    /// Handles the join of a node. One that was sent for an earlier view is still true, unless a term began in between. Of
    /// several joins from one node the last counts.
    pub(super) fn handle_join(&mut self, from: NodeId, join: Join) {
        let Stage::Joining(joining) = &mut self.stage else { return };
        if !self.view.members.contains(&from) {
            return;
        }
        if from == self.id && join.run.0 == self.settings.run_id && join.run.1 == self.views {
            // The next node may fail before the term begins, and corosync then pauses again (STON-8).
            self.heartbeats.own_join_returned(joining.sent_ms);
        } else if self.view.members.len() == 1 {
            // No other node could tell that this join is outdated, and the newest one follows.
            return;
        }
        if joining.election.is_none() {
            joining.joins.insert(from, join);
            self.elect();
        }
    }

    /// Agrees on a term when all nodes have sent their joins. All nodes get here at the same message, so all have the same joins.
    fn elect(&mut self) {
        let Stage::Joining(joining) = &mut self.stage else { return };
        if joining.election.is_some() || joining.joins.len() < self.view.members.len() {
            return;
        }
        let outdated = outdated(&joining.joins);
        if !outdated.is_empty() {
            joining.joins.retain(|id, _| !outdated.contains(id));
            return;
        }
        let incompatible = incompatible(&joining.joins);
        if incompatible.contains(&self.id) {
            let too_old = super::releases::names_of_too_old(&joining.joins);
            return self.exit_as_incompatible(&too_old);
        }
        joining.joins.retain(|id, _| !incompatible.contains(id));
        let Some(election) = Election::of(std::mem::take(&mut joining.joins)) else { return };
        joining.until_ms = Some(self.now.monotonic_ms + self.corosync.response_limit_ms());
        let election = joining.election.insert(election);
        let agreement = &election.agreement;
        if !agreement.needs_synchronization {
            return self.finish_joining();
        }
        let mut start = TermStart::default();
        if agreement.configuration_source == self.id {
            start.configuration = Some(self.replica.document().configuration());
        }
        if agreement.state_sender() == self.id {
            match election.states_to_send(&self.replica) {
                Ok(states) => start.absent = Some(states),
                Err(error) => return self.give_up_unreadable(&error),
            }
        }
        if start != TermStart::default() {
            self.outgoing.push(Message::TermStart(Box::new(start)));
        }
    }

    /// Handles the configuration and the state that a term begins with. They may come in two messages.
    pub(super) fn handle_term_start(&mut self, start: TermStart) {
        let Stage::Joining(joining) = &mut self.stage else { return };
        if joining.election.is_none() {
            return;
        }
        let known = &mut joining.term_start;
        known.configuration = start.configuration.or(known.configuration.take());
        known.absent = start.absent.or(known.absent.take());
        if known.configuration.is_some() && known.absent.is_some() {
            self.finish_joining();
        }
    }

    fn finish_joining(&mut self) {
        let Stage::Joining(joining) = &mut self.stage else { return };
        let Joining { election: Some(election), term_start, paused_ms, .. } = *std::mem::take(joining) else { return };
        // No node has been in contact with any other during the shortest of their pauses (STON-5).
        let without_contact_ms = election.joins.values().map(|join| join.paused_ms).fold(paused_ms, u64::min);
        self.begin_term(&election, &term_start, without_contact_ms);
    }

    /// When the wait for joins ends, or the next heartbeat is due, in milliseconds.
    pub(super) fn protocol_deadline(&self) -> Option<u64> {
        match &self.stage {
            Stage::Joining(joining) => joining.until_ms,
            Stage::InTerm(_) => Some(self.heartbeats.deadline(self.id, &self.corosync)),
        }
    }

    /// Reports the nodes that keep the others from beginning a term (NODE-5). Any node does that, because any may hang.
    pub(super) fn exclude_missing_nodes(&mut self) {
        let Stage::Joining(joining) = &mut self.stage else { return };
        let now_ms = self.now.monotonic_ms;
        let Some(until_ms) = joining.until_ms.filter(|&until_ms| until_ms <= now_ms) else { return };
        joining.until_ms = Some(now_ms + HEARTBEAT_MS);
        // If this node itself was hanging, or its own join has not come back, the messages of the others may still be on their way.
        let was_hanging = until_ms + HEARTBEAT_MS <= now_ms;
        let Some(own) = joining.join_of(self.id).filter(|_| !was_hanging) else { return };
        self.outgoing.push(match &joining.election {
            Some(election) => Message::NoTermStart { silent: joining.debtors(election), origin: election.agreement.term.origin },
            None => {
                let silent = self.view.members.iter().filter(|id| !joining.joins.contains_key(id)).copied().collect();
                Message::Exclude { silent, run: own.run.clone() }
            }
        });
    }

    /// Begins anew without the nodes that still owe the start of the term. They count as lost.
    pub(super) fn handle_missing_term_start(&mut self, silent: &BTreeSet<NodeId>, origin: u64) {
        let Stage::Joining(joining) = &self.stage else { return };
        let Some(election) = joining.election.as_ref().filter(|election| election.agreement.term.origin == origin) else {
            return;
        };
        let still_silent = joining.debtors(election).intersection(silent).copied().collect();
        self.go_on_without(&still_silent);
    }

    /// Handles the exclusion of nodes. Those whose joins are still missing count as lost.
    pub(super) fn handle_exclusion(&mut self, from: NodeId, silent: &BTreeSet<NodeId>, run: &(String, u64)) {
        let Stage::Joining(joining) = &mut self.stage else { return };
        if joining.join_of(from).is_none_or(|join| join.run != *run) {
            return;
        }
        let still_silent: BTreeSet<NodeId> = silent.iter().copied().filter(|&id| joining.join_of(id).is_none()).collect();
        if still_silent.contains(&self.id) {
            return self.handle_own_exclusion();
        }
        joining.paused_ms = 0;
        self.view.members.retain(|id| !still_silent.contains(id));
        self.elect();
    }

    /// Begins a new term without some nodes. If this node is among them, its daemon ends, and the service manager starts it again.
    pub(super) fn go_on_without(&mut self, excluded: &BTreeSet<NodeId>) {
        if excluded.contains(&self.id) {
            self.handle_own_exclusion();
        } else if !excluded.is_empty() {
            let members = self.view.members.difference(excluded).copied().collect();
            self.handle_view(View { members, quorum: self.view.quorum });
        }
    }

    fn handle_own_exclusion(&mut self) {
        self.abort("this node sent nothing for too long, and the others continue without it".to_owned());
    }
}
