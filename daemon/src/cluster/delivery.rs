//! Handles messages in their common order.

use pengine_controller::compat::{RequestDetails, call_of, reply_for};

use super::banishment::WatchdogDuty;
use super::supplement::{Envelope, Item, Reader, Supplement};
use super::{ClusterNode, Message, NodeId, Stage, Term};
use crate::alerts;
use crate::core;
use crate::node::NodeEffect;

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

    fn handle_batch(&mut self, from: NodeId, batch: Envelope) {
        self.note_leases(from, &batch.leases, self.counts_as_renewal(batch.term));
        match (&self.stage, batch.term) {
            (_, None) => self.handle_outside_term(from, batch),
            (Stage::InTerm(term), Some(batch_term)) if *term == batch_term => {
                let term = *term;
                debug_assert!(self.term_members.contains_key(&from), "only its members know a term");
                self.heartbeats.received(from, self.now.monotonic_ms);
                if from == self.id {
                    self.heartbeats.own_message_returned();
                    if self.view.quorum {
                        self.set_watchdog_duty(WatchdogDuty::Guard);
                    }
                }
                // This message may be the one that the coordinator's first decisions have waited for.
                self.send_decisions();
                for &extension in &batch.extensions {
                    self.with_coordinator(|coordinator, now| coordinator.extend_command(now, from, extension));
                }
                let mut details = None;
                for item in batch.into_items() {
                    match item {
                        Item::Message(message) => self.handle_in_term(term, from, message, details.take().unwrap_or_default()),
                        Item::Supplement(Supplement::Request(next)) => details = Some(next),
                        Item::Supplement(supplement) => self.handle_supplement(term, from, supplement),
                    }
                }
                if from == term.coordinator && self.term() == Some(term) {
                    self.requests.coordinator_heard();
                    self.replica.advance();
                    self.confirm_provisional_changes();
                }
                self.with_coordinator(|coordinator, now| coordinator.note_sign_of_life(now, from));
            }
            // The message is from a term that has ended.
            _ => {}
        }
    }

    fn handle_outside_term(&mut self, from: NodeId, batch: Envelope) {
        let mut details = None;
        for item in batch.into_items() {
            match item {
                Item::Supplement(Supplement::Join(next)) => details = Some(*next),
                Item::Message(Message::Join(join)) => self.handle_join(from, *join, details.take()),
                Item::Message(Message::Exclude { silent, run }) => self.handle_exclusion(from, &silent, &run),
                Item::Supplement(Supplement::NoTermStart { silent, origin }) => self.handle_missing_term_start(&silent, origin),
                Item::Message(Message::TermStart(base)) => self.handle_term_start(*base),
                _ => {}
            }
        }
    }

    fn handle_supplement(&mut self, term: Term, from: NodeId, supplement: Supplement) {
        match supplement {
            Supplement::Shared(change) if from == term.coordinator => {
                self.replica.apply_shared(&change);
                self.has_new_successions |= matches!(
                    change,
                    core::SharedChange::Fencing(
                        core::FencingChange::Fenced(_) | core::FencingChange::Inquired { is_cut_off: true, .. }
                    )
                );
                self.memo.note_shared_change(&change, self.replica.document());
                self.logger.iter_mut().for_each(|logger| logger.note_shared_change(self.now.epoch_s, &change));
            }
            Supplement::Withdrawn(version) => self.with_coordinator(|coordinator, _| coordinator.note_withdrawal(from, version)),
            Supplement::Disk(error) => self.with_coordinator(|coordinator, _| coordinator.note_disk(from, error)),
            _ => {}
        }
    }

    fn handle_in_term(&mut self, term: Term, from: NodeId, message: Message, details: RequestDetails) {
        match message {
            Message::WorkerReport(report) => self.with_coordinator(|coordinator, now| coordinator.handle_report(now, *report)),
            Message::Request { request, what, by, author } => {
                self.requests.delivered(from == self.id, request);
                let mut source = core::RequestSource::default().with_details(details);
                (source.limited, source.author) = (by, author);
                let (address, call) = call_of(source, request, *what);
                self.with_coordinator(|coordinator, now| coordinator.handle_call(now, from, address, call));
            }
            Message::Saved(version, result) => {
                self.with_coordinator(|coordinator, now| coordinator.handle_save_result(now, from, version, result));
            }
            Message::ShutdownRequested => self.with_coordinator(|coordinator, now| coordinator.request_shutdown(now, from)),
            Message::Unresponsive(batch_term) => self.handle_unresponsive(&batch_term),
            message if from == term.coordinator => self.handle_decision(message),
            _ => {}
        }
    }

    /// Handles a decision of the coordinator.
    fn handle_decision(&mut self, message: Message) {
        match message {
            Message::Command(command) if command.node == self.settings.node => {
                debug_assert_eq!(
                    Some(command.id.term()),
                    self.term().map(|term| term.number),
                    "commands don't outlast their term"
                );
                if command.requests_reset() {
                    self.set_watchdog_duty(WatchdogDuty::Reset);
                }
                self.note_takeover(&command);
                let effects = self.worker.handle_command(self.now, *command, self.replica.shared());
                self.handle_worker_effects(effects);
            }
            Message::StateChanged(change) => {
                let last_term = self.replica.apply(&change);
                self.memo.note_state_change(&change, self.replica.document());
                self.logger.iter_mut().for_each(|logger| logger.note_state_change(self.now.epoch_s, &change));
                self.effects.extend(last_term.map(NodeEffect::KeepTerm));
                if let core::StateChange::Ticket { .. } = *change {
                    self.effects.push(NodeEffect::KeepTickets(self.replica.tickets().clone()));
                }
                let document = self.replica.document();
                let alerts = self.alerts.of_state_change(&self.settings.node, document.cib(), self.now, &change);
                self.effects.extend(alerts.into_iter().map(Box::new).map(NodeEffect::Alert));
                let effects = self.worker.handle_state_change(&change);
                self.handle_worker_effects(effects);
                if matches!(&*change, core::StateChange::Fenced { node } if *node == self.settings.node) {
                    self.react_to_own_fencing();
                }
                if change.forgets_history_on(&self.settings.node) {
                    self.look_for_unconfigured();
                }
            }
            Message::ReportHandled { node, number } => {
                self.replica.count_report(&node, number);
                if node == self.settings.node {
                    self.worker.confirm_report(number);
                }
            }
            Message::Save { version, xml } => {
                debug_assert_eq!(self.replica.pending_version(), None, "changes are saved one after the other");
                debug_assert!(version > self.replica.version(), "each change has a higher version");
                let lineage = self.replica.next_lineage(version, &xml, &self.node_list);
                let text = lineage.attach_to(&xml);
                self.replica.prepare_with(version, xml, lineage);
                self.requests.note_save();
                self.save(version, text);
                self.with_coordinator(|coordinator, now| coordinator.note_save_delivered(now));
            }
            Message::Adopted(version) => {
                debug_assert_eq!(self.replica.pending_version(), Some(version), "only a saved change takes effect");
                if let Err(error) = self.replica.adopt(version) {
                    return self.give_up_unreadable(&error);
                }
                self.forget_start_state();
                self.check_own_watchdog();
            }
            Message::Abandoned(version) => {
                debug_assert_eq!(self.replica.pending_version(), Some(version), "only the pending change is given up");
                if self.replica.abandon() {
                    self.save_present();
                }
            }
            Message::Reply { to, request, reply } if to == self.id => self.handle_reply(request, *reply),
            Message::Publish(event) => {
                self.logger.iter_mut().for_each(|logger| logger.note_event(&event));
                let alerts = alerts::of_event(&self.coordinator_name, self.replica.document().cib(), self.now, &event);
                self.effects.extend(alerts.into_iter().map(Box::new).map(NodeEffect::Alert));
                self.effects.push(NodeEffect::Publish(event));
            }
            Message::ShutdownAllowed(node) if node == self.settings.node => {
                debug_assert!(self.stopping.is_some(), "only a daemon that has asked may leave (NODE-12)");
                self.set_watchdog_duty(WatchdogDuty::None);
                self.memo.end();
                self.give_up_lease();
                self.effects.push(NodeEffect::Exit);
            }
            _ => {}
        }
    }

    /// Calls a function if this node is the coordinator, and sends the effects.
    pub(super) fn with_coordinator(&mut self, handle: impl FnOnce(&mut super::Coordinator, core::Now)) {
        let Some(coordinator) = &mut self.coordinator else { return };
        handle(coordinator, self.now);
        self.send_decisions();
    }

    /// Whether the coordinator may act. If the network splits while a term is agreed on, only one side may have begun it. The other
    /// side then gives the same number to its own term, and nobody could tell later which one counts (NODE-56).
    pub(super) fn is_term_established(&self) -> bool {
        !self.capabilities.announces_terms() || self.heartbeats.have_enough_begun(self.id, self.node_list.nodes.len())
    }

    /// Sends the effects of the coordinator, once its term is established.
    fn send_decisions(&mut self) {
        let is_established = self.is_term_established();
        let Some(coordinator) = self.coordinator.as_mut().filter(|_| is_established) else { return };
        self.inputs.extend(coordinator.take_inputs());
        for effect in coordinator.take_effects() {
            match effect {
                core::CoreOutput::Command(command) => self.outgoing.push(Message::Command(command)),
                core::CoreOutput::StateChanged(change) => self.outgoing.push(Message::StateChanged(change)),
                core::CoreOutput::ReportHandled { node, number } => self.outgoing.push(Message::ReportHandled { node, number }),
                core::CoreOutput::Save { version, xml } => self.outgoing.push(Message::Save { version, xml }),
                core::CoreOutput::Adopted(version) => self.outgoing.push(Message::Adopted(version)),
                core::CoreOutput::Abandoned(version) => self.outgoing.push(Message::Abandoned(version)),
                core::CoreOutput::Answer(address, answer) => {
                    if let Some((to, request)) = coordinator.take_requester(address.request) {
                        self.outgoing.push(Message::Reply { to, request, reply: Box::new(reply_for(address, *answer)) });
                    }
                }
                core::CoreOutput::Publish(event) => self.outgoing.push(Message::Publish(event)),
                core::CoreOutput::ShutdownAllowed(node) => self.outgoing.push(Message::ShutdownAllowed(node)),
                core::CoreOutput::Share(change) if !self.capabilities.can_share(&change) => {}
                core::CoreOutput::Share(change) => self.outgoing.supplement(Supplement::Shared(change)),
            }
        }
    }

    /// Quorum has changed, or is known for the first time.
    pub(super) fn handle_quorum(&mut self, quorum: bool) {
        self.view.quorum = quorum;
        self.with_coordinator(|coordinator, now| coordinator.set_quorum(now, quorum));
    }

    /// Time has passed.
    pub(super) fn tick(&mut self) {
        self.exclude_missing_nodes();
        self.answer_from_copy();
        self.save_again();
        self.watch_disk();
        self.with_coordinator(super::Coordinator::tick);
        self.renew_lease();
        self.send_heartbeat();
    }
}
