//! What the coordinator has beside its controller: open requests, confirmations of saved configurations, and the numbers of reports.

use std::collections::BTreeMap;

use pengine::cib::TimeZone;
use pengine_control::{Response, Version};
use pengine_controller::core::{
    Address, Answer, Call, Core, CoreInput, CoreOutput, CorosyncState, Extension, Member, Membership, NodeList, Now, RequestId,
    SaveDemand, TransitionInput, WorkerReport,
};
use pengine_controller::{Controller, Input, Output};

use super::save_confirmations::{Enough, SaveConfirmations};
use super::withdrawals::Withdrawals;
use crate::disk_watch::{DISK_HANGS, save_patience_ms};
use crate::message::Message;
use crate::term::NodeId;

/// Where the answer to a call goes.
#[derive(Debug, Clone, Copy)]
struct Requester {
    node: NodeId,
    /// That node's number for the call.
    request: RequestId,
    wants_details: bool,
}

/// The coordinator's part of a node.
#[derive(Debug, Clone)]
pub(super) struct Coordinator {
    /// It has no workers: each node has its own.
    controller: Controller,
    names: BTreeMap<NodeId, String>,
    /// The calls that the core has not answered, by the core's numbers for them.
    requesters: BTreeMap<RequestId, Requester>,
    last_request: u64,
    /// Which nodes have saved the pending configuration.
    save_confirmations: Option<SaveConfirmations>,
    /// How many nodes make a majority, if each quorum is one.
    majority: Option<usize>,
    withdrawals: Withdrawals,
    /// The number of the last report from each node.
    last_reports: BTreeMap<String, u64>,
    effects: Vec<CoreOutput>,
}

impl Coordinator {
    /// A coordinator of these nodes.
    pub(super) fn new(core: Core, names: BTreeMap<NodeId, String>) -> Self {
        Self {
            controller: Controller::around(core, []),
            names,
            requesters: BTreeMap::new(),
            last_request: 0,
            save_confirmations: None,
            majority: None,
            withdrawals: Withdrawals::default(),
            last_reports: BTreeMap::new(),
            effects: Vec::new(),
        }
    }

    pub(super) fn core(&self) -> &Core {
        self.controller.core()
    }

    /// When something is due, in milliseconds.
    pub fn deadline(&self) -> Option<u64> {
        self.controller.deadline().into_iter().chain(self.withdrawals.deadline()).min()
    }

    /// Sets the time zone for rules.
    pub(super) fn set_time_zone(&mut self, now: Now, zone: &TimeZone) {
        self.controller.core_mut().set_time_zone(now, zone);
    }

    /// Takes what the core has decided, as messages to all nodes.
    pub fn take_decisions(&mut self) -> Vec<Message> {
        std::mem::take(&mut self.effects).into_iter().filter_map(|effect| self.message_for(effect)).collect()
    }

    fn message_for(&mut self, effect: CoreOutput) -> Option<Message> {
        Some(match effect {
            CoreOutput::Command(command) => Message::Command(command),
            CoreOutput::StateChanged(change) => Message::StateChanged(change),
            CoreOutput::Share(change) => Message::SharedChanged(Box::new(change)),
            CoreOutput::ReportHandled { node, number } => Message::ReportHandled { node, number },
            CoreOutput::Save { version, xml } => Message::Save { version, xml },
            // Only a core that keeps no inputs has this.
            CoreOutput::Drafted(_) => return None,
            CoreOutput::Adopted(version) => Message::Adopted(version),
            CoreOutput::Abandoned(version) => Message::Abandoned(version),
            CoreOutput::Answer(address, answer) => self.message_for_answer(address, *answer)?,
            CoreOutput::Publish(event) => Message::Publish(event),
            CoreOutput::ShutdownAllowed(node) => Message::ShutdownAllowed(node),
        })
    }

    /// None if no node waits for it.
    fn message_for_answer(&mut self, address: Address, answer: Answer) -> Option<Message> {
        let Requester { node, request, wants_details } = self.requesters.remove(&address.request)?;
        let response = Response::from(answer);
        let response = if wants_details { response } else { response.reply.into() };
        Some(Message::Answer { to: node, request, response: Box::new(response) })
    }

    /// Takes the inputs of the transitions that began since the last call.
    pub fn take_inputs(&mut self) -> Vec<TransitionInput> {
        self.controller.core_mut().take_inputs()
    }

    fn handle(&mut self, now: Now, event: CoreInput) {
        for output in self.controller.step(now, Input::Core(event)) {
            let Output::Core(effect) = output else { continue };
            if let CoreOutput::Save { version, .. } = effect {
                debug_assert!(self.save_confirmations.is_none(), "the last change has its result");
                let enough = self.required_saves();
                self.save_confirmations = Some(SaveConfirmations::new(version, self.names.keys().copied().collect(), enough));
            }
            self.effects.extend(self.withdrawals.pass(effect));
        }
        self.controller.core().check_invariants_at_rest();
    }

    /// How many nodes must save the present change. Any later majority includes one node of this majority.
    fn required_saves(&self) -> Enough {
        match (self.controller.core().save_demand(), self.majority) {
            (SaveDemand::Prompt, Some(majority)) if self.names.len() > majority => Enough::Majority(majority),
            (SaveDemand::Prompt, _) => Enough::One,
            (SaveDemand::Lasting, Some(majority)) => Enough::AtLeast(majority),
            (_, majority) => Enough::Majority(majority.unwrap_or(usize::MAX)),
        }
    }

    /// A node's disk no longer has a configuration that was given up.
    pub fn note_withdrawal(&mut self, from: NodeId, version: Version) {
        self.effects.extend(self.withdrawals.note(version, from));
    }

    /// Sets the nodes that can be part of the cluster, and what else corosync says.
    pub fn set_corosync(&mut self, now: Now, node_list: NodeList, corosync: CorosyncState) {
        self.controller.core_mut().set_corosync(corosync);
        let listed = node_list.nodes.len();
        self.majority = (node_list.has_majority_quorum && listed > 2).then_some(listed / 2 + 1);
        self.handle(now, CoreInput::NodeListChanged(node_list));
    }

    /// A node can't save configurations, or can again.
    pub fn note_disk(&mut self, from: NodeId, error: Option<String>) {
        if let Some(name) = self.names.get(&from) {
            self.controller.core_mut().note_disk(name, error);
        }
    }

    /// A node has given a command more time.
    pub fn extend_command(&mut self, now: Now, from: NodeId, extension: Extension) {
        if let Some(name) = self.names.get(&from) {
            self.controller.core_mut().extend_command(now, name, extension);
        }
    }

    /// Sets the membership and its quorum.
    pub fn set_quorum(&mut self, now: Now, quorum: bool) {
        let members = self.names.iter().map(|(id, name)| Member { name: name.clone(), id: id.to_string() }).collect();
        self.handle(now, CoreInput::MembershipChanged(Membership { members, quorum }));
    }

    /// Handles a report. Nodes repeat their reports at the beginning of a term, so known ones are skipped.
    pub fn handle_report(&mut self, now: Now, report: WorkerReport) {
        debug_assert!(self.names.values().any(|name| *name == report.node), "only members report");
        let last = self.last_reports.entry(report.node.clone()).or_default();
        if report.number > *last {
            *last = report.number;
            self.handle(now, CoreInput::WorkerReported(Box::new(report)));
        }
    }

    /// Handles a call that has the number `request` on the node where it was made.
    pub fn handle_call(&mut self, now: Now, node: NodeId, request: RequestId, mut call: Box<Call>, wants_details: bool) {
        self.last_request += 1;
        let own_number = RequestId(self.last_request);
        self.requesters.insert(own_number, Requester { node, request, wants_details });
        call.by.node = self.names.get(&node).cloned();
        self.handle(now, CoreInput::Call(Address::of(own_number), call));
    }

    /// A node has saved a configuration, or could not.
    pub fn handle_save_result(&mut self, now: Now, from: NodeId, version: Version, result: Result<(), String>) {
        let name = self.names.get(&from).map_or("", String::as_str);
        let result = result.map_err(|reason| format!("on {name}: {reason}"));
        if let Some(outcome) = self.save_confirmations.as_mut().and_then(|confirmations| confirmations.add(from, version, result))
        {
            self.save_confirmations = None;
            if outcome.is_err() && self.controller.core().save_demand() != SaveDemand::Prompt {
                self.withdrawals.wait_for(now, version, self.names.keys().copied());
            }
            self.handle(now, CoreInput::Saved(version, outcome));
        }
    }

    /// The configuration that is being saved has come back in the common order of messages.
    pub fn note_save_delivered(&mut self, now: Now) {
        if let Some(confirmations) = &mut self.save_confirmations {
            confirmations.note_delivery(now.monotonic_ms);
        }
    }

    /// A message of a node has arrived. If its result is overdue, its disk counts as full (NODE-60). Silence alone doesn't show that:
    /// the node may be on the other side of a split, and go on without the change.
    pub fn note_sign_of_life(&mut self, now: Now, from: NodeId) {
        let Some(confirmations) = &self.save_confirmations else { return };
        if let Some(version) = confirmations.overdue(from, now.monotonic_ms, save_patience_ms(self.core())) {
            self.handle_save_result(now, from, version, Err(DISK_HANGS.to_owned()));
        }
    }

    /// A node wants to leave.
    pub fn request_shutdown(&mut self, now: Now, from: NodeId) {
        if let Some(name) = self.names.get(&from).cloned() {
            self.handle(now, CoreInput::ShutdownRequested(name));
        }
    }

    /// Time has passed.
    pub fn tick(&mut self, now: Now) {
        self.effects.extend(self.withdrawals.expire(now));
        self.handle(now, CoreInput::Tick);
    }
}
