//! A node of a cluster. It is pure: events go in, effects come out.
//!
//! All nodes receive the same messages in the same order. After each change of the membership every node tells what it knows
//! ([`Join`]). All nodes derive the same agreement from that: a new term with one coordinator. Only the coordinator has a
//! [`Core`](crate::core::Core). The core's effects go to all nodes as messages, to the coordinator, too, and take effect when
//! they arrive. So all nodes change the document in the same steps. A change that somebody waits for is acknowledged when
//! enough nodes have saved it. Messages of earlier terms are ignored.
//!
//! A node keeps its reports until the coordinator has handled them. So nothing is lost with a coordinator: the next one learns
//! what every node is doing and has done. What else the coordinator must remember is in the
//! shared state, which all nodes have.

pub use crate::former_paths::cluster::*;
// These are former paths, too. A private import would hide their aliases.
pub use crate::term::{LastTerm, NodeId, Term, View};

mod agreement;
mod ancestry;
mod banishment;
mod capabilities;
mod coordinator;
mod delivery;
mod heartbeats;
mod invariants;
mod joining;
mod leases;
mod lineage;
mod message;
mod outbox;
#[cfg(test)]
mod released_messages;
mod replica;
mod requests;
mod resumption;
mod save_confirmations;
mod saving;
mod supplement;
mod wire;
mod withdrawals;

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use pengine::cib::TimeZone;
use pengine::{Cib, CibError};
use pengine_control::{Event as ClusterEvent, Happening};
use pengine_controller::worker::{Service, Unavailable};

pub use agreement::Agreement;
#[cfg(any(test, feature = "corosync"))]
pub(crate) use lineage::Lineage;
pub use message::*;
pub use replica::Replica;
pub use wire::{NEWEST_PROTOCOL, OLDEST_PROTOCOL};

use crate::alerts::Alerts;
use crate::core::{
    ActionLogger, Attributes, Banishment, CallId, ChannelEvent, Core, CorosyncState, LastCopy, NodeDetails, NodeList, Now,
    ProcessExit, RequestSource, Settings, Step, Successions, Tickets, TransitionInput, metric,
};
use crate::disk_watch::DiskWatch;
use crate::node::{Memo, MemoEntry, MemoWriter, Node, NodeEffect, NodeEvent, Reliability, SbdDisks, ShutdownTimeout};
use crate::worker::{Host, StartedInstance, WorkerEffect};

use banishment::WatchdogDuty;
use capabilities::Capabilities;
use coordinator::Coordinator;
use heartbeats::Heartbeats;
use joining::Joining;
use leases::Leases;
use outbox::Outbox;
use requests::Requests;
use resumption::Inheritance;
use supplement::Envelope;
use wire::Assembly;

/// A node of a cluster.
#[derive(Debug, Clone)]
pub struct ClusterNode {
    settings: Settings,
    id: NodeId,
    now: Now,
    view: View,
    /// How many views there were.
    views: u64,
    /// When the first view came, in milliseconds.
    first_view_ms: Option<u64>,
    /// The nodes that can be part of the cluster.
    node_list: NodeList,
    /// What corosync says beside views. None if the node was told nothing.
    corosync: Option<CorosyncState>,
    /// What the node says about itself when a term begins.
    details: NodeDetails,
    /// A text that changes with each boot of the machine.
    boot: Option<String>,
    /// The tickets that an earlier run of the daemon knew last.
    former_tickets: Tickets,
    /// The successions of daemons have changed since they were taken for the disk.
    has_new_successions: bool,
    memo: MemoWriter,
    inheritance: Inheritance,
    /// What a crashed daemon knew, until this one has begun a term.
    last_copy: Option<LastCopy>,
    /// The commands of a crashed daemon that no coordinator waits for. Their results are ignored, and probes follow.
    unclaimed: BTreeSet<CallId>,
    /// When the node tries again to save the configuration, in milliseconds.
    save_again_ms: Option<u64>,
    disk: DiskWatch,
    stage: Stage,
    /// The members of the last term, with the runs of their daemons.
    term_members: BTreeMap<NodeId, String>,
    /// What the nodes of the last term can do.
    capabilities: Capabilities,
    /// The name of the last term's coordinator.
    coordinator_name: String,
    worker: Host,
    replica: Replica,
    /// The coordinator's part, if this node is the coordinator.
    coordinator: Option<Coordinator>,
    requests: Requests,
    heartbeats: Heartbeats,
    leases: Leases,
    alerts: Alerts,
    /// None if nobody takes its entries.
    logger: Option<ActionLogger>,
    shutdown_timeout: ShutdownTimeout,
    assembly: Assembly,
    /// After how many milliseconds a watchdog resets this machine, if there is one.
    watchdog_ms: Option<u64>,
    has_sbd_disks: bool,
    watchdog_duty: WatchdogDuty,
    banishment: Option<Banishment>,
    /// How many transitions this run of the daemon has started.
    transitions: u32,
    stopping: Option<Stopping>,
    /// The messages of the present step.
    outgoing: Envelope,
    outbox: Outbox,
    effects: Vec<NodeEffect>,
    inputs: Vec<TransitionInput>,
}

/// What a node is doing.
#[derive(Debug, Clone)]
enum Stage {
    /// The membership has changed, and the nodes are agreeing on a new term.
    Joining(Joining),
    /// The node is in a term.
    InTerm(Term),
}

/// How a node ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Stopping {
    /// It asks the coordinator, which lets it go when nothing runs on it any more.
    InOrder,
    /// It waits for running agents, and leaves its services running.
    LeaveRunning,
}

impl ClusterNode {
    /// Creates a node from the saved configuration and its last term. `settings.node_id` must be the same number as `id`.
    ///
    /// # Errors
    ///
    /// The configuration can't be parsed again. This doesn't happen with one that was parsed before.
    pub fn new(settings: Settings, id: NodeId, cib: &Cib, last: Option<LastTerm>, now: Now) -> Result<Self, CibError> {
        Ok(Self {
            worker: Host::new(settings.node.clone()),
            details: NodeDetails { action_limit: settings.node_limit, ..NodeDetails::default() },
            corosync: None,
            boot: None,
            former_tickets: Tickets::default(),
            has_new_successions: false,
            memo: MemoWriter::new(&settings),
            inheritance: Inheritance::default(),
            last_copy: None,
            unclaimed: BTreeSet::new(),
            save_again_ms: None,
            disk: DiskWatch::default(),
            settings,
            id,
            now,
            view: View::default(),
            views: 0,
            first_view_ms: None,
            node_list: NodeList::default(),
            stage: Stage::Joining(Joining::default()),
            term_members: BTreeMap::new(),
            capabilities: Capabilities::default(),
            coordinator_name: String::new(),
            replica: Replica::new(cib, last)?,
            coordinator: None,
            requests: Requests::default(),
            heartbeats: Heartbeats::default(),
            leases: Leases::new(now),
            alerts: Alerts::default(),
            logger: None,
            shutdown_timeout: ShutdownTimeout::default(),
            assembly: Assembly::default(),
            watchdog_ms: None,
            has_sbd_disks: false,
            watchdog_duty: WatchdogDuty::None,
            banishment: None,
            transitions: 0,
            stopping: None,
            outgoing: Envelope::default(),
            outbox: Outbox::default(),
            effects: Vec::new(),
            inputs: Vec::new(),
        })
    }

    /// The present term. None while the nodes are agreeing on one.
    #[must_use]
    pub fn term(&self) -> Option<Term> {
        match &self.stage {
            Stage::InTerm(term) => Some(*term),
            Stage::Joining(_) => None,
        }
    }

    /// Whether this node is the coordinator.
    #[must_use]
    pub fn is_coordinator(&self) -> bool {
        self.coordinator.is_some()
    }

    /// The node's copy of the document.
    #[must_use]
    pub fn replica(&self) -> &Replica {
        &self.replica
    }

    /// Sets the state in which the node joins. Must be called before the first event.
    #[cfg(any(test, feature = "corosync"))]
    pub(crate) fn set_start_state(&mut self, state: crate::core::StartState) {
        self.details.start_state = Some(state);
    }

    /// Sets where the saved configuration comes from, and which boot of the machine this is. Must be called before the first event.
    #[cfg(any(test, feature = "corosync"))]
    pub(crate) fn set_origin(&mut self, lineage: Lineage, boot: String) {
        self.replica.replace_lineage(lineage);
        self.boot = Some(boot);
    }

    /// The node asks for its start state only until the configuration has it.
    fn forget_start_state(&mut self) {
        self.details.start_state.take_if(|state| state.holds(self.replica.document(), &self.settings.node));
    }

    /// Learns what corosync says now. [`NodeEvent::NodeListChanged`] must follow, and brings the effects.
    #[cfg(any(test, feature = "corosync"))]
    pub(crate) fn set_corosync(&mut self, corosync: CorosyncState) {
        self.corosync = Some(corosync);
    }

    /// What corosync says, or else its defaults.
    fn corosync(&self) -> Cow<'_, CorosyncState> {
        self.corosync.as_ref().map_or_else(Cow::default, Cow::Borrowed)
    }

    /// Handles a change of the list of possible nodes.
    fn set_node_list(&mut self, node_list: NodeList) {
        self.node_list = node_list.clone();
        let corosync = self.corosync.clone();
        self.with_coordinator(|coordinator, now| {
            corosync.into_iter().for_each(|corosync| coordinator.set_corosync(corosync));
            coordinator.set_node_list(now, node_list);
        });
    }

    fn confirm_provisional_changes(&mut self) {
        if !self.replica.knows_members() {
            return;
        }
        if self.node_list.nodes.len() == 2 && self.term_members.len() == 2 {
            self.replica.note_pair();
        }
        let is_confirmed = self.replica.confirm(&self.node_list);
        if self.replica.note_survival(&self.node_list, self.term_members.len() == 1) || is_confirmed {
            self.save_present();
        }
    }

    /// Exits, because this node would otherwise decide from a wrong state when it becomes the coordinator (NODE-49).
    fn give_up_unreadable(&mut self, error: &CibError) {
        self.warn(format!(
            "this node can't read the state of the cluster ({error}), so its daemon exits. Check that 'cibadmin --query' works on \
             the other nodes, and that all nodes run the same version"
        ));
        self.effects.push(NodeEffect::Abort);
    }

    fn stop(&mut self, leave_running: bool) {
        self.publish(Happening::Stopping { leave_running });
        if leave_running {
            self.stopping = Some(Stopping::LeaveRunning);
            self.worker.stop_starting();
        } else if self.stopping.is_none() {
            self.stopping = Some(Stopping::InOrder);
            self.shutdown_timeout.start(self.now, self.replica.document());
            self.repeat_shutdown_request();
        }
    }

    /// Tells the coordinator that this node wants to leave, if it does and there is a term.
    fn repeat_shutdown_request(&mut self) {
        if self.term().is_some() && self.stopping == Some(Stopping::InOrder) {
            self.outgoing.push(Message::ShutdownRequested);
        }
    }

    fn publish(&mut self, what: Happening) {
        self.effects.push(NodeEffect::Publish(ClusterEvent { at: self.now.epoch_s, what }));
    }

    fn warn(&mut self, text: String) {
        self.publish(Happening::Warning { text });
    }

    /// Probes started instances that aren't configured any more.
    fn look_for_unconfigured(&mut self) {
        let primitives = self.replica.document().primitives();
        let effects = self.worker.look_for_unconfigured(self.now, |instance| primitives.have(instance));
        self.handle_worker_effects(effects);
    }

    fn handle_worker_effects(&mut self, effects: Vec<WorkerEffect>) {
        self.worker.take_warnings().into_iter().for_each(|text| self.warn(text));
        for effect in effects {
            if let (Some(logger), WorkerEffect::Report(report)) = (&mut self.logger, &effect) {
                logger.note_own_report(self.now.epoch_s, report);
            }
            match effect {
                WorkerEffect::KeepInstance(change) => self.effects.push(NodeEffect::KeepInstance(change)),
                WorkerEffect::Call(call) => self.effects.push(NodeEffect::Call(call)),
                WorkerEffect::Cancel(call) => self.effects.push(NodeEffect::Cancel(call)),
                // Outside a term nobody handles reports. They are sent again when a term begins.
                WorkerEffect::Report(report) if self.term().is_some() => self.outgoing.push(Message::WorkerReport(report)),
                WorkerEffect::Report(_) => {}
            }
        }
    }

    /// Sends the outgoing messages together, now or with the next ones.
    fn send(&mut self) {
        let mut batch = std::mem::take(&mut self.outgoing);
        batch.term = self.term();
        let is_ending =
            self.stopping.is_some() || self.effects.iter().any(|effect| matches!(effect, NodeEffect::Exit | NodeEffect::Abort));
        for batch in self.outbox.pass(batch, self.now.monotonic_ms, !is_ending) {
            self.send_batch(&batch);
        }
    }

    fn send_batch(&mut self, batch: &Envelope) {
        self.heartbeats.sent(self.now.monotonic_ms);
        match wire::parts(batch) {
            Ok(parts) => {
                // A batch of a term that has ended doesn't count when it comes back.
                if batch.term.is_some() && batch.term == self.term() {
                    self.heartbeats.sent_in_term(self.now.monotonic_ms);
                }
                self.effects.extend(parts.into_iter().map(NodeEffect::Send));
            }
            Err(error) => self.warn(format!("a message to the cluster can't be written: {error}")),
        }
    }

    fn worker_metrics(&self) -> String {
        metric("counter", "repetitions_total", "Repetitions of recurring operations.", self.worker.repetitions())
    }
}

impl Node for ClusterNode {
    fn restore_instances(&mut self, instances: Vec<StartedInstance>) {
        // The others may be waiting for the watchdog that an earlier run has started.
        if !instances.is_empty() {
            self.set_watchdog_duty(WatchdogDuty::Guard);
        }
        self.worker.restore_instances(instances);
    }

    fn set_watchdog_timeout(&mut self, watchdog_ms: u64) {
        self.watchdog_ms = Some(watchdog_ms);
    }

    fn set_time_zone(&mut self, now: Now, zone: &TimeZone) {
        self.replica.set_time_zone(zone);
        if let Some(coordinator) = &mut self.coordinator {
            coordinator.set_time_zone(now, zone);
        }
    }

    fn note_exit(&mut self, now: Now, exit: ProcessExit) {
        self.worker.note_exit(now, exit);
    }

    fn handle_channel_event(&mut self, now: Now, remote: &str, event: ChannelEvent) -> Vec<NodeEffect> {
        self.now = now;
        let effects = self.worker.handle_channel_event(now, remote, event);
        self.handle_worker_effects(effects);
        self.send();
        self.check_invariants();
        std::mem::take(&mut self.effects)
    }

    fn reliability(&self, now: Now) -> Reliability {
        self.own_reliability(now)
    }

    fn note_sbd_disks(&mut self, disks: SbdDisks) {
        match disks {
            SbdDisks::None => self.details.lacks_sbd = true,
            SbdDisks::Watched(times) => {
                self.has_sbd_disks = true;
                self.details.sbd_times = times;
            }
        }
    }

    fn fitness_for_sbd(&self, now: Now) -> Duration {
        self.own_fitness(now)
    }

    fn banishment(&self) -> Option<Banishment> {
        self.banishment
    }

    /// Other nodes may have revoked a ticket meanwhile, so these tickets grant nothing (NODE-22).
    fn restore_tickets(&mut self, tickets: Tickets) {
        self.former_tickets = tickets;
    }

    /// A node of a cluster has its attributes in the memo.
    fn restore_attributes(&mut self, _: Attributes) {}

    fn restore_memo(&mut self, memo: Memo) {
        self.resume(memo);
    }

    fn restore_successions(&mut self, successions: &Successions) {
        let mut shared = self.replica.shared().clone();
        shared.successions.merge(successions);
        self.replica.replace_shared(shared);
    }

    fn take_successions(&mut self) -> Option<Successions> {
        std::mem::take(&mut self.has_new_successions).then(|| self.replica.shared().successions.clone())
    }

    fn action_logger(&mut self) -> Option<&mut ActionLogger> {
        Some(self.logger.get_or_insert_with(|| ActionLogger::new(self.settings.node.clone())))
    }

    fn serves(&mut self, service: &Service, now: Now) -> Result<(), Unavailable> {
        self.judge_service(service, now)
    }

    fn coordinating_core(&self) -> Option<&Core> {
        self.coordinator.as_ref().map(|coordinator| coordinator.core())
    }

    fn take_memo(&mut self, wants_snapshot: bool) -> Option<MemoEntry> {
        self.updated_memo(wants_snapshot)
    }

    fn handle(&mut self, now: Now, event: NodeEvent) -> Vec<NodeEffect> {
        self.step(now, event).into_effects(|transition, xml| NodeEffect::Archive { transition, xml })
    }

    fn step(&mut self, now: Now, event: NodeEvent) -> Step<NodeEffect> {
        self.now = now;
        self.replica.set_time(now.epoch_s);
        match event {
            NodeEvent::ViewChanged(view) => self.handle_view(view),
            NodeEvent::QuorumChanged(quorum) => self.handle_quorum(quorum),
            NodeEvent::NodeListChanged(node_list) => self.set_node_list(node_list),
            NodeEvent::MessagePart(from, part) => self.handle_part(from, &part),
            NodeEvent::ConnectionLost(reason) => {
                self.warn(format!("the connection to the cluster is lost: {reason}"));
                self.effects.push(NodeEffect::Abort);
            }
            NodeEvent::Request(request, what) => self.handle_request(request, RequestSource::default(), what),
            NodeEvent::UserRequest(source, request, what) => self.handle_request(request, source, what),
            NodeEvent::Saved(version, result) => self.handle_save_result(version, result),
            NodeEvent::CallEnded(call, result) => {
                let effects = self.worker.handle_result(now, call, result);
                self.handle_worker_effects(effects);
            }
            NodeEvent::CallExtended(call, timeout_ms) => {
                // Between two terms nobody listens. The next term begins with all extensions.
                let extension = self.worker.extend_call(now, call, timeout_ms).filter(|_| self.term().is_some());
                self.outgoing.extensions.extend(extension);
            }
            NodeEvent::MetadataRead(agent, metadata) => self.worker.set_metadata(&agent, &metadata),
            NodeEvent::Tick if self.shutdown_timeout.is_due(now) => {
                self.warn(ShutdownTimeout::REASON.to_owned());
                self.effects.push(NodeEffect::Abort);
            }
            NodeEvent::Tick => {
                let effects = self.worker.tick(now, self.replica.document());
                self.handle_worker_effects(effects);
                self.tick();
            }
            NodeEvent::Stop { leave_running } => self.stop(leave_running),
            // Nodes of a cluster get views.
            NodeEvent::MembershipChanged(_) => {}
        }
        self.send();
        if self.stopping == Some(Stopping::LeaveRunning) && self.worker.is_idle() {
            self.effects.push(NodeEffect::Exit);
        }
        self.check_invariants();
        Step { effects: std::mem::take(&mut self.effects), inputs: std::mem::take(&mut self.inputs) }
    }

    fn deadline(&self) -> Option<u64> {
        let core = self.coordinator.as_ref().and_then(Coordinator::deadline);
        [
            core,
            self.worker.deadline(),
            self.protocol_deadline(),
            self.lease_deadline(),
            self.requests.deadline(),
            self.shutdown_timeout.deadline(),
            self.save_again_ms,
            self.disk.deadline(),
            self.outbox.deadline(),
        ]
        .into_iter()
        .flatten()
        .min()
    }
}
