//! Agrees on a new term after a change of the membership.

use std::collections::{BTreeMap, BTreeSet};

use pengine::{Cib, CibError};
use pengine_control::Happening;

use super::agreement::{incompatible, outdated};
use super::capabilities::{Capabilities, Release};
use super::lineage::{self, Claim};
use super::resumption::{Inheritance, tickets_after_crash};
use super::supplement::{Envelope, JoinDetails, Supplement};
use super::wire::NEWEST_PROTOCOL;
use super::{Agreement, ClusterNode, Coordinator, Join, Message, NodeId, Replica, Stage, TermStart, View};
use crate::core::{
    Continuation, Continuity, Core, FencedRemote, HEARTBEAT_MS, JoinedDaemon, NodeDetails, OlderMemo, RemoteState, ReportCount,
    ResumeState, SharedState, Takeover, Tickets, name_in_state,
};
use crate::node::NodeEffect;
use crate::worker::Worker;

/// A term that is being agreed on.
#[derive(Debug, Clone, Default)]
pub struct Joining {
    joins: BTreeMap<NodeId, Join>,
    /// Nodes before version 5 of the protocol send none.
    details: BTreeMap<NodeId, JoinDetails>,
    /// When this node sent its join, in milliseconds.
    sent_ms: u64,
    /// For how long corosync had paused by then, in milliseconds. 0 if the view has had nodes that the term lacks.
    paused_ms: u64,
    /// Until when the node waits for joins, or for the start of the term, in milliseconds. None before the first view.
    until_ms: Option<u64>,
    /// The agreement, while the configuration or the state of the term is still to come.
    agreement: Option<Agreement>,
    term_start: TermStart,
}

impl Joining {
    fn claim_of(&self, id: NodeId) -> Option<&Claim> {
        self.details.get(&id)?.claim.as_ref()
    }

    fn oldest_release(&self) -> Release {
        self.joins.keys().map(|id| self.details.get(id).map(JoinDetails::release).unwrap_or_default()).min().unwrap_or_default()
    }

    /// For how many milliseconds before their joins none of the nodes has been in contact with any other node (STON-5).
    fn without_contact_ms(&self) -> u64 {
        let pauses = self.joins.keys().map(|id| self.details.get(id).map_or(0, |details| details.paused_ms));
        pauses.fold(self.paused_ms, u64::min)
    }

    /// Whether the partition of one node has fenced another node, which has not been online there since.
    fn has_fenced(&self, id: NodeId, target: NodeId) -> bool {
        let (Some(details), Some(join)) = (self.details.get(&id), self.joins.get(&target)) else { return false };
        details.shared.fencing.away().any(|name| *name == join.name)
    }

    /// Lets the state of a node without quorum count least if a partition with quorum has fenced it (NODE-57). A quorum device can
    /// give its vote to two partitions in turn, and then the numbers of their terms don't tell which was later.
    fn disregard_fenced_states(&mut self) {
        let has_quorum = |id: NodeId| self.claim_of(id).is_some_and(|claim| claim.has_quorum);
        let overrules =
            |other: NodeId, id: NodeId| has_quorum(other) && self.has_fenced(other, id) && !self.has_fenced(id, other);
        let is_stale = |&id: &NodeId| !has_quorum(id) && self.joins.keys().any(|&other| overrules(other, id));
        let stale: BTreeSet<NodeId> = self.joins.keys().copied().filter(is_stale).collect();
        // All nodes must derive the same term.
        if self.oldest_release() >= Release::V0_1_2 {
            self.joins.iter_mut().filter(|(id, _)| stale.contains(id)).for_each(|(_, join)| join.state_term = None);
        }
    }

    fn derive_agreement(&self) -> Option<Agreement> {
        match lineage::winner(&self.joins, |id| self.claim_of(id)) {
            Some(source) => Agreement::with_configuration_of(source, &self.joins),
            None => Agreement::of(&self.joins),
        }
    }

    /// Whether a node has the same state as the one that knows it best.
    fn is_informed(&self, id: NodeId, agreement: &Agreement) -> bool {
        let progress = |id: NodeId| self.joins.get(&id).map(|join| (join.term, join.position));
        agreement.state_source.is_some_and(|source| progress(source) == progress(id))
    }

    /// Whether the new term follows the last one without a gap, as far as this node knows. `listed` is the number of nodes in corosync's list.
    fn continuity(&self, id: NodeId, agreement: &Agreement, listed: usize) -> Continuity {
        let informed = BTreeSet::from_iter(self.joins.keys().filter(|&&id| self.is_informed(id, agreement)));
        match self.joins.get(&id).and_then(|join| join.term) {
            Some(last) if informed.contains(&id) && 2 * informed.len() > listed => {
                // A command may have reached only the lost nodes, and not even its sender.
                let was_at_rest = self.details.get(&last.coordinator).is_some_and(|details| details.was_at_rest);
                Continuity::After { term: last.number, was_at_rest: was_at_rest && informed.contains(&last.coordinator) }
            }
            _ => Continuity::Broken,
        }
    }

    /// The nodes whose part of the term's start is missing.
    fn debtors(&self, agreement: &Agreement) -> BTreeSet<NodeId> {
        let configuration = self.term_start.configuration.is_none().then_some(agreement.configuration_source);
        let state = self.term_start.absent.is_none().then(|| agreement.state_source.unwrap_or(agreement.configuration_source));
        configuration.into_iter().chain(state).collect()
    }

    fn capabilities(&self, agreement: &Agreement) -> Capabilities {
        Capabilities::new(agreement.protocol, self.details.contains_key(&agreement.term.coordinator), self.oldest_release())
    }

    fn inheritance_of(&self, id: NodeId) -> Option<&Inheritance> {
        self.details.get(&id)?.inheritance.as_ref()
    }

    /// Whether a node was fenced, and has not been online since.
    fn was_fenced(&self, id: NodeId) -> bool {
        self.details.keys().any(|&other| self.has_fenced(other, id)) || self.has_fenced_memo(id)
    }

    /// Whether a node was fenced since its memo was written. The others may know that only from their disks (STON-36).
    fn has_fenced_memo(&self, id: NodeId) -> bool {
        let Some(Join { name, .. }) = self.joins.get(&id) else { return false };
        let Some(first_run) = self.inheritance_of(id).and_then(|known| known.state.as_ref()?.first_run(name)) else {
            return false;
        };
        // All nodes must derive the same term.
        self.oldest_release() >= Release::V0_1_3
            && self.details.values().any(|details| details.shared.successions.was_fenced(name, first_run))
    }

    /// The shared state of the nodes that know the state best.
    fn informed_state(&self, agreement: &Agreement) -> Option<&SharedState> {
        self.details.iter().find(|&(&id, _)| self.is_informed(id, agreement)).map(|(_, details)| &details.shared)
    }

    /// How a new daemon continues the work of a crashed one, if it does (NODE-51). Fencing has ended whatever a node was doing.
    fn continuation(&self, id: NodeId, agreement: &Agreement) -> Option<Continuation<'_>> {
        let (join, details, nothing) = (self.joins.get(&id)?, self.details.get(&id)?, SharedState::default());
        if join.position.is_some() || self.was_fenced(id) || !self.capabilities(agreement).keeps_states() {
            return None;
        }
        let shared = self.informed_state(agreement).unwrap_or(&nothing);
        match details.inheritance.as_ref()? {
            Inheritance { state: Some(memo), .. } => {
                Some(Continuation::with_memo(&join.name, &details.reports.series, memo, shared))
            }
            Inheritance { older: None, .. } => Continuation::without_memo(&join.name, details.boot.as_ref()?, shared),
            Inheritance { older: Some(_), .. } => None,
        }
    }

    /// The first run in the succession of a node's daemon. None if the daemon begins a new one.
    fn first_run(&self, id: NodeId, agreement: &Agreement) -> Option<&str> {
        let (join, own) = (self.joins.get(&id)?, &self.details.get(&id)?.shared);
        match self.continuation(id, agreement) {
            Some(continuation) => continuation.first_run(self.informed_state(agreement).unwrap_or(own)),
            None => own.successions.first_run(&join.name),
        }
    }

    /// Whether the only newcomers are daemons that continue. The states then keep their order, which decides some ties in plans.
    fn is_end_of_pause(&self, agreement: &Agreement) -> bool {
        self.capabilities(agreement).keeps_states()
            && self.joins.keys().all(|&id| self.is_informed(id, agreement) || self.continuation(id, agreement).is_some())
    }

    /// The states that the new term begins with. Except at the end of a pause, running daemons bring their own along.
    fn further_states(&self, agreement: &Agreement, replica: &Replica) -> Result<Vec<String>, CibError> {
        let (document, memos) = (replica.document(), self.older_memos(agreement));
        let mut states = BTreeMap::new();
        for (&id, join) in self.joins.iter().filter(|(_, join)| join.state.is_none()) {
            let named = |state| (join.name.clone(), state);
            match (self.continuation(id, agreement), memos.get(&id)) {
                (Some(continuation), _) => states.extend(continuation.states(document)?),
                (None, Some(memo)) => states.extend(memo.state_at_start(&join.name, &id.to_string(), document).map(named)),
                // A daemon that starts has no history, except its locks (NODE-37).
                (None, None) => states.extend(document.locks_of(&join.name).map(named)),
            }
        }
        // A host from another partition supplies the states of its remote nodes, unless these have a new host.
        for (id, join) in self.joins.iter().filter(|&(&id, join)| join.state.is_some() && !self.is_informed(id, agreement)) {
            let Some(theirs) = self.details.get(id) else { continue };
            states.extend(
                theirs.remote_states.clone().into_iter().filter(|(remote, _)| is_host(document.cib(), &join.name, remote)),
            );
            let fenced = theirs.fenced_remotes.clone().into_iter();
            let news = fenced.filter(|(name, remote)| remote.is_news(name, document.cib(), replica.shared(), &theirs.shared));
            states.extend(news.map(|(name, remote)| (name, remote.state)));
        }
        if self.is_end_of_pause(agreement) {
            let mut all = document.states();
            for (name, state) in states {
                match all.iter_mut().find(|(known, _)| *known == name) {
                    Some((_, known)) => *known = state,
                    None => all.push((name, state)),
                }
            }
            if let Some(order) = self.joins.keys().find_map(|&id| self.continuation(id, agreement)?.former_order()) {
                all.sort_by_key(|(name, _)| order.iter().position(|known| known == name).unwrap_or(order.len()));
            }
            return Ok(all.into_iter().map(|(_, state)| state).collect());
        }
        // A node may come back under a new name. The state under its old name is then outdated, too.
        let former_names = self.joins.keys().filter_map(|id| name_in_state(document.cib(), &id.to_string()));
        let names = self.joins.values().map(|join| &join.name).chain(states.keys()).map(String::as_str);
        let absent = replica.states_without(&names.chain(former_names).collect::<Vec<_>>());
        Ok(absent.into_iter().chain(states.into_values()).collect())
    }

    /// The memos of the crashed daemons that join as under version 0.1.2. It takes a coordinator and a source of the state that know memos.
    fn older_memos(&self, agreement: &Agreement) -> BTreeMap<NodeId, &OlderMemo> {
        let readers = [agreement.term.coordinator, agreement.state_source.unwrap_or(agreement.configuration_source)];
        if !self.capabilities(agreement).awaits_daemons() || readers.iter().any(|&id| self.inheritance_of(id).is_none()) {
            return BTreeMap::new();
        }
        let unfenced = self.joins.keys().filter(|&&id| !self.was_fenced(id) && self.continuation(id, agreement).is_none());
        unfenced.filter_map(|&id| Some((id, self.inheritance_of(id)?.older.as_ref()?))).collect()
    }

    /// What the nodes have said about themselves, by name.
    fn node_details(&self, agreement: &Agreement) -> BTreeMap<String, NodeDetails> {
        let memos = self.older_memos(agreement);
        let details = self.joins.iter().filter_map(|(&id, join)| {
            let mut details = self.details.get(&id)?.node.clone();
            memos.get(&id).into_iter().for_each(|memo| memo.complete(&mut details));
            if self.was_fenced(id) {
                details.start_state = details.start_state.or_else(|| self.inheritance_of(id)?.start_state);
            }
            Some((join.name.clone(), details))
        });
        details.collect()
    }

    /// The shared state of the new term.
    fn shared_state(&self, agreement: &Agreement) -> SharedState {
        let mut shared = self.informed_state(agreement).cloned().unwrap_or_default();
        for (id, join, details) in self.joins.iter().filter_map(|(id, join)| Some((*id, join, self.details.get(id)?))) {
            if let Some(continuation) = self.continuation(id, agreement) {
                continuation.end_pause(&details.reports.series, &mut shared);
                continue;
            }
            if !self.is_informed(id, agreement) {
                shared.merge(&join.name, &join.run.0, &details.shared);
            }
            if self.capabilities(agreement).keeps_states() {
                shared.reports.insert(join.name.clone(), details.reports.clone());
            }
        }
        for (id, memo) in self.older_memos(agreement) {
            // A cluster that has met an earlier daemon of the node knows better what is still owed.
            if self.joins.get(&id).is_some_and(|join| shared.fencing.daemon(&join.name).is_none()) {
                memo.restore_shared(&mut shared);
            }
        }
        let is_behind = |id: NodeId| self.claim_of(id).is_some_and(|claim| claim.lineage.may_be_behind());
        let has_started_behind = agreement.state_source.is_none() && is_behind(agreement.configuration_source);
        shared.may_have_missed_changes = self.joins.len() == 1 && (shared.may_have_missed_changes || has_started_behind);
        if !self.details.contains_key(&agreement.term.coordinator) {
            shared.forget_current();
        } else if !self.capabilities(agreement).awaits_daemons() {
            shared.forget_restarts();
        }
        if self.capabilities(agreement).keeps_states() {
            for (&id, join) in &self.joins {
                shared.note_succession(&join.name, &join.run.0, self.first_run(id, agreement));
            }
        } else {
            shared.forget_pauses();
        }
        let daemons = self.joins.iter().map(|(id, join)| {
            let runs_nothing = self.details.get(id).is_some_and(|details| details.runs_nothing);
            let boot = self.details.get(id).and_then(|details| details.boot.clone());
            let tells_sbd_at_once = self.details.get(id).is_some_and(|details| details.release().tells_sbd_at_once());
            let (run, has_watchdog) = (join.run.0.clone(), join.watchdog_ms.is_some());
            let lacks_sbd = self.details.get(id).is_some_and(|details| details.node.lacks_sbd);
            (join.name.clone(), JoinedDaemon { boot, run, has_watchdog, runs_nothing, tells_sbd_at_once, lacks_sbd })
        });
        let ended = self.details.iter().filter_map(|(id, details)| Some((&self.joins.get(id)?.name, &details.ended_fencing)));
        let ended = ended.flat_map(|(caller, commands)| commands.iter().map(|&command| (command, caller.clone())));
        shared.fencing.note_joins(daemons.collect(), &ended.collect());
        shared
    }

    /// The tickets from the memos of crashed daemons. Once the cluster has acted without a ticket, it may have been granted elsewhere.
    fn tickets_after_crash(&self) -> Option<Tickets> {
        let all: Vec<(NodeId, &Inheritance)> =
            self.joins.keys().map(|&id| Some((id, self.inheritance_of(id)?))).collect::<Option<_>>()?;
        if self.details.values().any(|details| details.shared.has_decided()) {
            return None;
        }
        let known = all.into_iter().filter_map(|(id, inheritance)| Some((id, inheritance.tickets.as_ref()?)));
        let mut tickets = tickets_after_crash(&known.collect())?;
        let former = self.details.values().filter_map(|details| details.former_tickets.as_ref());
        former.for_each(|theirs| tickets.take_revocations_of(theirs));
        Some(tickets)
    }

    /// The tickets of the new term. Only daemons that were running, or continue after a crash, can have a grant (NODE-22).
    fn tickets(&self) -> Tickets {
        let running = || self.joins.iter().filter(|(_, join)| join.position.is_some());
        let informed = running().map(|(_, join)| join).filter(|join| join.tickets != Tickets::default());
        let Some(best) = informed.max_by_key(|join| (join.state_term, &join.tickets)) else {
            return self.tickets_after_crash().unwrap_or_default();
        };
        let mut tickets = best.tickets.clone();
        let former = |id: &NodeId| self.details.get(id).and_then(|details| details.former_tickets.as_ref());
        let known = running().map(|(_, join)| &join.tickets).chain(self.joins.keys().filter_map(former));
        known.for_each(|theirs| tickets.take_revocations_of(theirs));
        // These nodes have restarted in a partition with quorum. Only their disks show that they revoked nothing before.
        for (id, _) in running().filter(|(_, join)| join.state_term > best.state_term) {
            tickets.keep_grants_of(former(id).unwrap_or(&Tickets::default()));
        }
        tickets
    }
}

fn is_host(cib: &Cib, node: &str, remote: &str) -> bool {
    RemoteState::of(cib, remote).and_then(RemoteState::host) == Some(node)
}

impl ClusterNode {
    /// Handles a new view. The present term ends, and every node tells what it knows.
    pub(super) fn handle_view(&mut self, view: View) {
        self.view = view;
        self.assembly.forget();
        let was_at_rest = self.coordinator.as_ref().is_some_and(|coordinator| !coordinator.core().has_open_operations());
        if let Some(coordinator) = self.coordinator.take() {
            self.transitions = coordinator.transitions();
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
        let until_ms = Some(self.now.monotonic_ms + self.corosync().response_limit_ms());
        self.first_view_ms.get_or_insert(self.now.monotonic_ms);
        let paused_ms = self.term().map_or(0, |_| self.heartbeats.paused_ms(self.now.monotonic_ms));
        self.stage = Stage::Joining(Joining { sent_ms: self.now.monotonic_ms, paused_ms, until_ms, ..Joining::default() });
        let commands = self.worker.workers().flat_map(Worker::open_commands);
        let open_commands = commands.filter(|command| !self.unclaimed.contains(&command.id)).cloned().collect();
        self.views += 1;
        let members = self.term_members.clone();
        let watchdog_ms = self.watchdog_ms;
        let join = Join {
            open_commands,
            members,
            watchdog_ms,
            ..self.replica.join(&self.settings.node, (self.settings.run_id.clone(), self.views))
        };
        let details = JoinDetails {
            node: self.details.clone(),
            shared: self.replica.shared().clone(),
            runs_nothing: self.worker.own().runs_nothing(),
            ended_fencing: self.worker.own().ended_fencing().collect(),
            former_tickets: (*self.replica.tickets() == Tickets::default()).then(|| self.former_tickets.clone()),
            claim: Some(self.replica.claim(&self.node_list)),
            boot: self.boot.clone(),
            inheritance: Some(self.inheritance()),
            release: Some(Release::OURS),
            reports: ReportCount { series: self.memo.memo().series.clone(), handled: self.worker.own().confirmed() },
            remote_states: RemoteState::texts(self.replica.document().cib(), |remote| remote.host() == Some(&self.settings.node)),
            fenced_remotes: FencedRemote::all(self.replica.document().cib()),
            paused_ms,
            was_at_rest,
        };
        self.outgoing = Envelope::default();
        self.leases.forget_renewals();
        self.outgoing.leases = self.leases.rests(self.now.monotonic_ms);
        self.outgoing.supplement(Supplement::Join(Box::new(details)));
        self.outgoing.push(Message::Join(Box::new(join)));
    }

    /// Handles the join of a node. One that was sent for an earlier view is still true, unless a term began in between. Of
    /// several joins from one node the last counts.
    pub(super) fn handle_join(&mut self, from: NodeId, join: Join, details: Option<JoinDetails>) {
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
        if joining.agreement.is_none() {
            joining.joins.insert(from, join);
            joining.details.remove(&from);
            joining.details.extend(details.map(|details| (from, details)));
            self.agree();
        }
    }

    /// Agrees on a term when all nodes have sent their joins.
    fn agree(&mut self) {
        let limit_ms = self.corosync().response_limit_ms();
        let Stage::Joining(joining) = &mut self.stage else { return };
        if joining.agreement.is_some() || joining.joins.len() < self.view.members.len() {
            return;
        }
        let outdated = outdated(&joining.joins);
        if !outdated.is_empty() {
            joining.joins.retain(|id, _| !outdated.contains(id));
            return;
        }
        let incompatible = incompatible(&joining.joins);
        if incompatible.contains(&self.id) {
            let ours = format!("{} to {NEWEST_PROTOCOL}", Capabilities::oldest_protocol_for(self.replica.document()));
            self.warn(format!(
                "the others don't speak the versions of the protocol that this node does, {ours}: update one or the other"
            ));
            self.effects.push(NodeEffect::Exit);
            return;
        }
        joining.joins.retain(|id, _| !incompatible.contains(id));
        joining.disregard_fenced_states();
        let Some(agreement) = joining.derive_agreement() else { return };
        joining.agreement = Some(agreement.clone());
        joining.until_ms = Some(self.now.monotonic_ms + limit_ms);
        if !agreement.needs_synchronization {
            return self.begin_term(&agreement);
        }
        let configuration = (agreement.configuration_source == self.id).then(|| self.replica.document().configuration());
        let has_state = agreement.state_source.unwrap_or(agreement.configuration_source) == self.id;
        let absent = match has_state.then(|| joining.further_states(&agreement, &self.replica)).transpose() {
            Ok(absent) => absent,
            Err(error) => return self.give_up_unreadable(&error),
        };
        if configuration.is_some() || absent.is_some() {
            self.outgoing.push(Message::TermStart(Box::new(TermStart { configuration, absent })));
        }
    }

    /// When the wait for joins ends, or the next heartbeat is due, in milliseconds.
    pub(super) fn protocol_deadline(&self) -> Option<u64> {
        match &self.stage {
            Stage::Joining(joining) => joining.until_ms,
            Stage::InTerm(_) => Some(self.heartbeats.deadline(self.id, &self.corosync())),
        }
    }

    /// Reports the nodes that keep the others from beginning a term (NODE-5). Any node does that, because any may hang.
    pub(super) fn exclude_missing_nodes(&mut self) {
        let Stage::Joining(joining) = &mut self.stage else { return };
        let now_ms = self.now.monotonic_ms;
        if joining.until_ms.is_none_or(|until_ms| until_ms > now_ms) {
            return;
        }
        // If this node itself was hanging, messages of the others may still be on their way.
        let was_hanging = joining.until_ms.is_some_and(|until_ms| until_ms + HEARTBEAT_MS <= now_ms);
        joining.until_ms = Some(now_ms + HEARTBEAT_MS);
        match (&joining.agreement, joining.joins.get(&self.id)) {
            (_, None) => {}
            _ if was_hanging => {}
            (Some(agreement), _) => {
                let (silent, origin) = (joining.debtors(agreement), agreement.term.origin);
                self.outgoing.supplement(Supplement::NoTermStart { silent, origin });
            }
            (None, Some(ours)) => {
                let silent = self.view.members.iter().filter(|id| !joining.joins.contains_key(id)).copied().collect();
                self.outgoing.push(Message::Exclude { silent, run: ours.run.clone() });
            }
        }
    }

    /// Begins anew without the nodes that still owe the start of the term. They count as lost.
    pub(super) fn handle_missing_term_start(&mut self, silent: &BTreeSet<NodeId>, origin: u64) {
        let Stage::Joining(joining) = &self.stage else { return };
        let Some(agreement) = joining.agreement.as_ref().filter(|agreement| agreement.term.origin == origin) else { return };
        let silent: BTreeSet<NodeId> = joining.debtors(agreement).intersection(silent).copied().collect();
        if silent.contains(&self.id) {
            return self.handle_own_exclusion();
        }
        if !silent.is_empty() {
            let members = self.view.members.difference(&silent).copied().collect();
            self.handle_view(View { members, quorum: self.view.quorum });
        }
    }

    /// Handles the exclusion of nodes. They count as lost. A node that finds itself excluded ends, and starts again.
    pub(super) fn handle_exclusion(&mut self, from: NodeId, silent: &BTreeSet<NodeId>, run: &(String, u64)) {
        let Stage::Joining(joining) = &mut self.stage else { return };
        if joining.joins.get(&from).is_none_or(|join| join.run != *run) {
            return;
        }
        if silent.contains(&self.id) && !joining.joins.contains_key(&self.id) {
            return self.handle_own_exclusion();
        }
        joining.paused_ms = 0;
        self.view.members.retain(|id| !silent.contains(id) || joining.joins.contains_key(id));
        self.agree();
    }

    /// Handles the configuration and the state that a term begins with. They may come in two messages.
    pub(super) fn handle_term_start(&mut self, term_start: TermStart) {
        let Stage::Joining(joining) = &mut self.stage else { return };
        let Some(agreement) = joining.agreement.clone() else { return };
        let known = std::mem::take(&mut joining.term_start);
        let (configuration, absent) = (term_start.configuration.or(known.configuration), term_start.absent.or(known.absent));
        let is_whole = configuration.is_some() && absent.is_some();
        joining.term_start = TermStart { configuration, absent };
        if is_whole {
            self.begin_term(&agreement);
        }
    }

    fn begin_term(&mut self, agreement: &Agreement) {
        // A number comes again if this node's join is older than its last term, which then has decided nothing.
        let has_decided = self.replica.knows_members() || self.replica.position().is_none();
        let last = self.replica.last_term().map(|last| (last.term.number, has_decided));
        debug_assert!(last <= Some((agreement.term.number, false)), "a term with decisions is followed by a higher one");
        let Stage::Joining(joining) = std::mem::replace(&mut self.stage, Stage::InTerm(agreement.term)) else { return };
        self.leases.forget_renewals();
        let continuity = match self.replica.knows_members() {
            true => joining.continuity(self.id, agreement, self.node_list.nodes.len()),
            false => Continuity::Broken,
        };
        // The others may have removed a resource that runs here.
        let has_missed_changes = self.replica.position().is_none() || !joining.is_informed(self.id, agreement);
        if !agreement.needs_synchronization {
            debug_assert!(!has_missed_changes, "only nodes with the same state go on without a new one");
            self.replica.begin_term(agreement);
        } else if let Err(error) = self.synchronize(agreement, &joining) {
            // All nodes read the same texts. Those that have the state already must go on, or nobody would be left.
            if !joining.is_informed(self.id, agreement) {
                self.stage = Stage::Joining(Joining::default());
                return self.give_up_unreadable(&error);
            }
            self.warn(format!("the state for the joining nodes can't be read ({error}), so this node keeps its own"));
            self.replica.begin_term(agreement);
        }
        let mut shared = joining.shared_state(agreement);
        if joining.capabilities(agreement).keeps_states() && joining.joins.keys().any(|&id| !joining.is_informed(id, agreement)) {
            shared.doubt_unfencing(self.replica.document());
        }
        self.has_new_successions |= shared.successions != self.replica.shared().successions;
        self.replica.replace_shared(shared);
        self.memo.note_term(self.replica.shared());
        if self.replica.shared().fencing.is_fenced(&self.settings.node) {
            return self.react_to_own_fencing();
        }
        let before = std::mem::replace(&mut self.capabilities, joining.capabilities(agreement));
        if self.replica.replace_tickets(joining.tickets()) {
            self.effects.push(NodeEffect::KeepTickets(self.replica.tickets().clone()));
        }
        self.term_members = joining.joins.iter().map(|(&id, join)| (id, join.run.0.clone())).collect();
        self.heartbeats = self.heartbeats.next(joining.joins.keys().copied(), self.now.monotonic_ms);
        // The coordinator waits for this (NODE-56), and a watchdog needs a message that the others have received.
        self.outgoing.push(Message::Heartbeat);
        self.effects.extend(self.replica.last_term().map(NodeEffect::KeepTerm));
        let watchdogs = joining.joins.values().filter_map(|join| Some((join.name.clone(), join.watchdog_ms?))).collect();
        let names: BTreeMap<NodeId, String> = joining.joins.iter().map(|(&id, join)| (id, join.name.clone())).collect();
        let coordinator = agreement.term.coordinator;
        self.coordinator_name = names.get(&coordinator).cloned().unwrap_or_default();
        self.publish(Happening::Elected { node: self.coordinator_name.clone() });
        let memos = joining.older_memos(agreement);
        self.settle_inheritance(joining.continuation(self.id, agreement), memos.get(&self.id).copied());
        if coordinator == self.id {
            let continuations = joining.joins.keys().filter_map(|&id| joining.continuation(id, agreement));
            let commands = joining.joins.values().flat_map(|join| &join.open_commands);
            let commands = commands.chain(continuations.flat_map(Continuation::commands));
            let takeover = Takeover {
                shared: self.replica.shared().clone(),
                nodes: joining.node_details(agreement),
                corosync: self.corosync.clone(),
                keeps_pending_entries: self.capabilities.keeps_pending_entries(),
                awaits_daemons: before.awaits_daemons() && self.capabilities.awaits_daemons(),
                lacks_remotes: !self.capabilities.runs_remotes(),
                last_contact_ms: Some(self.now.monotonic_ms.saturating_sub(joining.without_contact_ms())),
                continuity,
            };
            let resume_state = ResumeState {
                term: agreement.term.number,
                transitions: self.transitions,
                without_quorum_since: self.first_view_ms.filter(|_| !self.replica.has_had_quorum()),
                open_commands: commands.chain(memos.values().flat_map(|memo| memo.commands())).cloned().collect(),
                watchdogs,
            };
            let document = self.replica.document().clone();
            let core = Core::take_over(self.settings.clone(), document, resume_state, takeover, self.now);
            self.coordinator = Some(Coordinator::new(core, names, self.capabilities));
            self.set_node_list(self.node_list.clone());
            self.handle_quorum(self.view.quorum);
        }
        // An attribute that an agent has set comes before the agent's result (ATTR-6).
        self.resend_requests();
        self.outgoing.extensions.extend(self.worker.extensions());
        for report in self.worker.unconfirmed_reports() {
            self.outgoing.push(Message::WorkerReport(Box::new(report.clone())));
        }
        self.forget_start_state();
        self.repeat_shutdown_request();
        self.check_own_watchdog();
        if has_missed_changes {
            self.look_for_unconfigured();
        }
    }

    /// Takes over the configuration and the state of the new term. If the node's own configuration has changes that this one
    /// lacks, it is set aside.
    fn synchronize(&mut self, agreement: &Agreement, joining: &Joining) -> Result<(), CibError> {
        let joins: Vec<&Join> = if joining.is_end_of_pause(agreement) { Vec::new() } else { joining.joins.values().collect() };
        let (ours, source) = (self.replica.version(), agreement.configuration_source);
        let is_informed = joining.is_informed(self.id, agreement);
        let replaced = self.replica.begin_synchronized_term(agreement, &joining.term_start, &joins, is_informed)?;
        let lineage = joining.claim_of(source).map(|claim| claim.lineage.clone()).unwrap_or_default();
        // A newly installed node has nothing that anybody would miss.
        let loses_changes = joining.claim_of(self.id).is_some_and(|claim| claim.has_resources)
            && self.replica.lineage().loses_changes(ours, &lineage, self.replica.version());
        let is_new_lineage = self.replica.replace_lineage(lineage);
        let present = self.replica.version();
        let is_new =
            replaced.is_some() || is_new_lineage || (ours.admin_epoch, ours.epoch) != (present.admin_epoch, present.epoch);
        if let Some(xml) = replaced.filter(|_| loses_changes) {
            let source_name = joining.joins.get(&source).map_or("", |join| join.name.as_str());
            self.effects.push(NodeEffect::KeepAside { version: ours, xml });
            self.warn(format!("the configuration of {source_name} counts; the one of this node, version {ours}, is set aside"));
        }
        if is_new {
            self.save_present();
        }
        Ok(())
    }
}
