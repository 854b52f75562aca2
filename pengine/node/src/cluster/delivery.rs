//! Handles messages in their common order, and sends what the coordinator has decided.

use pengine_control::{Event as ClusterEvent, Version};
use pengine_controller::alerts::{self, Alert};
use pengine_controller::core::{Command, FencingChange, Now, SharedChange, StateChange};

use super::ClusterNode;
use super::coordinator::Coordinator;
use super::self_fencing::WatchdogDuty;
use crate::interface::Output;
use crate::message::{Batch, Message};
use crate::term::{NodeId, Term};
use crate::wire::Reader;

impl ClusterNode {
    /// A part of a message was delivered.
    pub(super) fn handle_part(&mut self, from: NodeId, part: &[u8]) {
        let reader = Reader { id: self.id, node: &self.settings.node, is_coordinator: self.coordinator.is_some() };
        match self.assembly.take(from, part, reader) {
            Ok(Some(batch)) => self.handle_batch(from, batch),
            Ok(None) => {}
            Err(error) => self.warn(format!("a message of node {from} can't be understood: {error}")),
        }
    }

    fn handle_batch(&mut self, from: NodeId, batch: Batch) {
        self.note_leases(from, &batch.leases, self.counts_as_renewal(batch.term));
        match batch.term {
            None => {
                for message in batch.messages {
                    self.handle_between_terms(from, message);
                }
            }
            Some(term) if self.term() == Some(term) => self.handle_batch_in_term(term, from, batch),
            // Its term has ended. All nodes ignore it, and the sender repeats what still matters.
            Some(_) => {}
        }
    }

    fn handle_between_terms(&mut self, from: NodeId, message: Message) {
        match message {
            Message::Join(join) => self.handle_join(from, *join),
            Message::Exclude { silent, run } => self.handle_exclusion(from, &silent, &run),
            Message::TermStart(start) => self.handle_term_start(*start),
            Message::NoTermStart { silent, origin } => self.handle_missing_term_start(&silent, origin),
            _ => {}
        }
    }

    fn handle_batch_in_term(&mut self, term: Term, from: NodeId, batch: Batch) {
        debug_assert!(self.term_members.contains_key(&from), "only its members know a term");
        self.heartbeats.received(from, self.now.monotonic_ms);
        if from == self.id {
            self.heartbeats.own_message_returned();
            // The others have this message, too, so they may count on this node's watchdog from now on.
            if self.view.quorum {
                self.set_watchdog_duty(WatchdogDuty::Guard);
            }
        }
        if self.too_old_members.contains(&from) {
            self.exclude_old_releases();
        }
        // This message may be the one that the coordinator's first decisions have waited for.
        self.send_decisions();
        for &extension in &batch.extensions {
            self.with_coordinator(|coordinator, now| coordinator.extend_command(now, from, extension));
        }
        for message in batch.messages {
            self.handle_in_term(term, from, message);
        }
        // One of the messages may have ended the term.
        if from == term.coordinator && self.term() == Some(term) {
            self.requests.coordinator_heard();
            self.replica.advance();
            self.confirm_provisional_changes();
        }
        self.with_coordinator(|coordinator, now| coordinator.note_sign_of_life(now, from));
    }

    fn handle_in_term(&mut self, term: Term, from: NodeId, message: Message) {
        match message {
            Message::WorkerReport(report) => self.with_coordinator(|coordinator, now| coordinator.handle_report(now, *report)),
            Message::Call { request, call, wants_details } => {
                if from == self.id {
                    self.requests.note_delivery(request);
                }
                self.with_coordinator(|coordinator, now| coordinator.handle_call(now, from, request, call, wants_details));
            }
            Message::Saved(version, result) => {
                self.with_coordinator(|coordinator, now| coordinator.handle_save_result(now, from, version, result));
            }
            Message::Withdrawn(version) => self.with_coordinator(|coordinator, _| coordinator.note_withdrawal(from, version)),
            Message::DiskError(error) => self.with_coordinator(|coordinator, _| coordinator.note_disk(from, error)),
            Message::ShutdownRequested => self.with_coordinator(|coordinator, now| coordinator.request_shutdown(now, from)),
            Message::Unresponsive(reported) => self.handle_unresponsive(&reported),
            message if from == term.coordinator => self.handle_decision(message),
            _ => {}
        }
    }

    /// Handles a decision of the coordinator. That node, too, applies it only here, so its copy is never ahead of the others.
    fn handle_decision(&mut self, message: Message) {
        match message {
            Message::Command(command) if command.node == self.settings.node => self.carry_out(*command),
            Message::StateChanged(change) => self.apply_state_change(&change),
            Message::SharedChanged(change) => self.apply_shared_change(&change),
            Message::ReportHandled { node, number } => {
                self.replica.count_report(&node, number);
                if node == self.settings.node {
                    self.worker.confirm_report(number);
                }
            }
            Message::Save { version, xml } => self.prepare_change(version, xml),
            Message::Adopted(version) => self.adopt_change(version),
            Message::Abandoned(version) => {
                debug_assert_eq!(self.replica.pending_version(), Some(version), "only the pending change is given up");
                if self.replica.abandon() {
                    self.save_present();
                }
            }
            Message::Answer { to, request, response } if to == self.id => self.handle_answer(request, *response),
            Message::Publish(event) => self.pass_on_event(event),
            Message::ShutdownAllowed(node) if node == self.settings.node => self.leave(),
            _ => {}
        }
    }

    fn carry_out(&mut self, command: Command) {
        debug_assert_eq!(Some(command.id.term()), self.term().map(|term| term.number), "commands don't outlast their term");
        if command.requests_reset() {
            self.set_watchdog_duty(WatchdogDuty::Reset);
        }
        self.note_takeover(&command);
        let effects = self.worker.handle_command(self.now, command, self.replica.shared());
        self.handle_worker_effects(effects);
    }

    fn apply_state_change(&mut self, change: &StateChange) {
        let last_term = self.replica.apply(change);
        self.memo.note_state_change(change, self.replica.document());
        self.logger.note_state_change(self.now.epoch_s, change);
        self.effects.extend(last_term.map(Output::KeepTerm));
        if let StateChange::Ticket { .. } = change {
            self.effects.push(Output::KeepTickets(self.replica.tickets().clone()));
        }
        let alerts = self.alerts.of_state_change(&self.settings.node, self.replica.document().cib(), self.now, change);
        self.send_alerts(alerts);
        let effects = self.worker.handle_state_change(change);
        self.handle_worker_effects(effects);
        if matches!(change, StateChange::Fenced { node } if *node == self.settings.node) {
            self.react_to_own_fencing();
        }
        if change.forgets_history_on(&self.settings.node) {
            self.look_for_unconfigured();
        }
    }

    fn apply_shared_change(&mut self, change: &SharedChange) {
        self.replica.apply_shared(change);
        self.has_new_successions |=
            matches!(change, SharedChange::Fencing(FencingChange::Fenced(_) | FencingChange::Inquired { is_cut_off: true, .. }));
        self.memo.note_shared_change(change, self.replica.document());
        self.logger.note_shared_change(self.now.epoch_s, change);
    }

    /// Saves a change of the configuration. It takes effect only when the coordinator has heard that enough nodes have it.
    fn prepare_change(&mut self, version: Version, xml: String) {
        debug_assert_eq!(self.replica.pending_version(), None, "changes are saved one after the other");
        debug_assert!(version > self.replica.version(), "each change has a higher version");
        let lineage = self.replica.next_lineage(version, &xml, &self.node_list);
        let text = lineage.attach_to(&xml);
        self.replica.prepare(version, xml, lineage);
        self.requests.note_save();
        self.save(version, text);
        self.with_coordinator(Coordinator::note_save_delivered);
    }

    fn adopt_change(&mut self, version: Version) {
        debug_assert_eq!(self.replica.pending_version(), Some(version), "only a saved change takes effect");
        if let Err(error) = self.replica.adopt(version) {
            return self.give_up_unreadable(&error);
        }
        self.forget_start_state();
        self.check_own_watchdog();
    }

    fn pass_on_event(&mut self, event: ClusterEvent) {
        self.logger.note_event(&event);
        self.send_alerts(alerts::of_event(&self.coordinator_name, self.replica.document().cib(), self.now, &event));
        self.effects.push(Output::Publish(event));
    }

    fn send_alerts(&mut self, alerts: Vec<Alert>) {
        self.effects.extend(alerts.into_iter().map(Box::new).map(Output::Alert));
    }

    /// Nothing runs here any more, so the watchdog has nothing to guard, and the next daemon has nothing to continue.
    fn leave(&mut self) {
        debug_assert!(self.stopping.is_some(), "only a daemon that has asked may leave (NODE-12)");
        self.set_watchdog_duty(WatchdogDuty::None);
        self.memo.end();
        self.give_up_lease();
        self.effects.push(Output::Exit);
    }

    /// Calls a function if this node is the coordinator, and sends what it has decided.
    pub(super) fn with_coordinator(&mut self, handle: impl FnOnce(&mut Coordinator, Now)) {
        let Some(coordinator) = &mut self.coordinator else { return };
        handle(coordinator, self.now);
        self.send_decisions();
    }

    /// Whether the coordinator may act. If the network splits while a term is agreed on, only one side may have begun it. The other
    /// side then gives the same number to its own term, and nobody could tell later which one counts (NODE-56). A member that is too
    /// old must get no command (NODE-89).
    pub(super) fn is_term_established(&self) -> bool {
        self.too_old_members.is_empty() && self.heartbeats.have_enough_begun(self.id, self.node_list.nodes.len())
    }

    fn send_decisions(&mut self) {
        let is_established = self.is_term_established();
        let Some(coordinator) = self.coordinator.as_mut().filter(|_| is_established) else { return };
        self.inputs.extend(coordinator.take_inputs());
        self.outgoing.messages.extend(coordinator.take_decisions());
    }

    /// Quorum has changed, or is known for the first time.
    pub(super) fn handle_quorum(&mut self, quorum: bool) {
        self.view.quorum = quorum;
        self.with_coordinator(|coordinator, now| coordinator.set_quorum(now, quorum));
    }
}
