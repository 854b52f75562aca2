//! A node of a cluster.
//!
//! All nodes receive the same messages in the same order. After each change of the membership every node tells what it knows
//! (`joining`). All nodes derive the same from that (`election`): a new term with one coordinator. Only the coordinator has a [`Core`].
//! The core's decisions go to all nodes as messages, to the coordinator, too, and take effect when they arrive (`delivery`). So all
//! nodes change the document in the same steps. A change that somebody waits for is acknowledged when enough nodes have saved it.
//! Messages of earlier terms are ignored.
//!
//! A node keeps its reports until the coordinator has handled them. So nothing is lost with a coordinator: the next one learns
//! what every node is doing and has done. What else the coordinator must remember is in the shared state, which all nodes have.

mod agreement;
mod coordinator;
mod delivery;
mod election;
mod heartbeats;
mod invariants;
mod joining;
mod leases;
mod new_term;
mod outbox;
mod ranking;
mod recovery;
mod releases;
mod replica;
mod requests;
mod save_confirmations;
mod saving;
mod self_fencing;
mod withdrawals;

use std::collections::{BTreeMap, BTreeSet};

use pengine::CibError;
use pengine::cib::TimeZone;
use pengine_control::{Event as ClusterEvent, Happening};
use pengine_controller::alerts::Alerts;
use pengine_controller::core::{
    self, ActionLogger, Banishment, CallId, Core, CorosyncState, LastCopy, NodeDetails, NodeList, Now, SharedState, Tickets,
    TransitionInput,
};
use pengine_controller::worker::{Host, WorkerEffect};

use self::coordinator::Coordinator;
use self::heartbeats::Heartbeats;
use self::joining::Joining;
use self::leases::Leases;
use self::outbox::Outbox;
pub use self::replica::Replica;
use self::requests::Requests;
use self::self_fencing::WatchdogDuty;
use crate::disk_watch::DiskWatch;
use crate::interface::{Input, Output, SbdDisks, Settings, records_then_effects};
use crate::message::{Batch, Message, Recovery};
use crate::recovery::MemoWriter;
use crate::shutdown_timeout::ShutdownTimeout;
use crate::stored::Stored;
use crate::term::{NodeId, Term, View};
use crate::wire::{self, Assembly};

/// A node of a cluster.
#[derive(Debug, Clone)]
pub struct ClusterNode {
    settings: core::Settings,
    id: NodeId,
    /// A text that changes with each boot of the machine.
    boot: String,
    runs_remotes: bool,
    /// What the node says about itself when a term begins.
    details: NodeDetails,
    now: Now,

    view: View,
    /// How many views there were.
    views: u64,
    /// When the first view came, in milliseconds.
    first_view_ms: Option<u64>,
    /// The nodes that can be part of the cluster.
    node_list: NodeList,
    /// What corosync says beside views.
    corosync: CorosyncState,

    stage: Stage,
    /// The members of the last term, with the runs of their daemons.
    term_members: BTreeMap<NodeId, String>,
    /// Those of them that run a release which can't be in one cluster with ours.
    too_old_members: BTreeSet<NodeId>,
    /// The name of the last term's coordinator.
    coordinator_name: String,
    /// The coordinator's part, if this node is the coordinator.
    coordinator: Option<Coordinator>,
    /// How many transitions this run of the daemon has started.
    transitions: u32,
    replica: Replica,
    worker: Host,
    requests: Requests,
    heartbeats: Heartbeats,
    leases: Leases,
    alerts: Alerts,
    logger: ActionLogger,

    memo: MemoWriter,
    /// The start state and the tickets of a crashed daemon. Its state is in `memo`.
    recovery: Recovery,
    /// What a crashed daemon knew, until this one has begun a term.
    last_copy: Option<LastCopy>,
    /// The commands of a crashed daemon that no coordinator waits for. Their results are ignored, and probes follow.
    unclaimed: BTreeSet<CallId>,
    /// The tickets that an earlier run of the daemon knew last. Other nodes may have revoked one since, so they grant nothing (NODE-22).
    former_tickets: Tickets,
    /// The successions of daemons have changed since they were sent to the disk.
    has_new_successions: bool,
    /// When the node tries again to save the configuration, in milliseconds.
    save_again_ms: Option<u64>,
    disk: DiskWatch,

    /// After how many milliseconds a watchdog resets this machine, if there is one.
    watchdog_ms: Option<u64>,
    has_sbd_disks: bool,
    watchdog_duty: WatchdogDuty,
    banishment: Option<Banishment>,
    stopping: Option<Stopping>,
    shutdown_timeout: ShutdownTimeout,

    assembly: Assembly,
    outbox: Outbox,
    /// The messages, the effects and the inputs of transitions that the present input has led to.
    outgoing: Batch,
    effects: Vec<Output>,
    inputs: Vec<TransitionInput>,
}

/// What a node is doing.
#[derive(Debug, Clone)]
enum Stage {
    /// The membership has changed, and the nodes are agreeing on a new term.
    Joining(Box<Joining>),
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

fn details_of(settings: &Settings) -> NodeDetails {
    NodeDetails {
        action_limit: settings.action_limit,
        start_state: settings.start_state,
        disk_error: None,
        sbd_times: if let SbdDisks::Watched(times) = settings.sbd_disks { times } else { None },
        lacks_sbd: settings.sbd_disks == SbdDisks::None,
        has_placer: true,
    }
}

impl ClusterNode {
    pub(crate) fn new(settings: &Settings, id: NodeId, stored: Stored<'_>, now: Now) -> Result<Self, CibError> {
        let mut replica = Replica::new(stored.cib, stored.lineage, stored.last_term)?;
        let mut shared = SharedState::default();
        shared.successions.merge(&stored.successions);
        replica.replace_shared(shared);
        // If an earlier daemon has left services, the others may be waiting for the watchdog that it has started.
        let watchdog_duty = if stored.instances.is_empty() { WatchdogDuty::None } else { WatchdogDuty::Guard };
        let mut worker = Host::new(settings.name.clone());
        worker.restore_instances(stored.instances);
        let mut node = Self {
            settings: settings.for_core(),
            id,
            boot: settings.boot.clone(),
            runs_remotes: settings.runs_remotes,
            details: details_of(settings),
            now,
            view: View::default(),
            views: 0,
            first_view_ms: None,
            node_list: NodeList::default(),
            corosync: CorosyncState::default(),
            stage: Stage::Joining(Box::default()),
            term_members: BTreeMap::new(),
            too_old_members: BTreeSet::new(),
            coordinator_name: String::new(),
            coordinator: None,
            transitions: 0,
            replica,
            worker,
            requests: Requests::default(),
            heartbeats: Heartbeats::default(),
            leases: Leases::new(now),
            alerts: Alerts::default(),
            logger: ActionLogger::new(settings.name.clone()),
            memo: MemoWriter::new(&settings.for_core()),
            recovery: Recovery::default(),
            last_copy: None,
            unclaimed: BTreeSet::new(),
            former_tickets: stored.tickets,
            has_new_successions: false,
            save_again_ms: None,
            disk: DiskWatch::default(),
            watchdog_ms: settings.watchdog_ms,
            has_sbd_disks: matches!(settings.sbd_disks, SbdDisks::Watched(_)),
            watchdog_duty,
            banishment: None,
            stopping: None,
            shutdown_timeout: ShutdownTimeout::default(),
            assembly: Assembly::default(),
            outbox: Outbox::default(),
            outgoing: Batch::default(),
            effects: Vec::new(),
            inputs: Vec::new(),
        };
        // This comes last, because the memo corrects the instances and the start state.
        if let Some(memo) = stored.memo.filter(|memo| memo.is_for(&node.settings)) {
            node.begin_recovery(memo)?;
        }
        Ok(node)
    }

    /// The present term. None while the nodes are agreeing on one.
    #[must_use]
    pub fn term(&self) -> Option<Term> {
        match &self.stage {
            Stage::InTerm(term) => Some(*term),
            Stage::Joining(_) => None,
        }
    }

    /// What corosync has said last.
    #[must_use]
    pub fn corosync(&self) -> &CorosyncState {
        &self.corosync
    }

    /// The node's copy of the document.
    #[must_use]
    pub fn replica(&self) -> &Replica {
        &self.replica
    }

    pub(crate) fn coordinating_core(&self) -> Option<&Core> {
        self.coordinator.as_ref().map(Coordinator::core)
    }

    pub(crate) fn banishment(&self) -> Option<Banishment> {
        self.banishment
    }

    pub(crate) fn deadline(&self) -> Option<u64> {
        let deadlines = [
            self.coordinator.as_ref().and_then(Coordinator::deadline),
            self.worker.deadline(),
            self.protocol_deadline(),
            self.lease_deadline(),
            self.requests.deadline(),
            self.shutdown_timeout.deadline(),
            self.save_again_ms,
            self.disk.deadline(),
            self.outbox.deadline(),
        ];
        deadlines.into_iter().flatten().min()
    }

    pub(crate) fn handle(&mut self, now: Now, input: Input) -> Vec<Output> {
        self.now = now;
        self.replica.set_time(now.epoch_s);
        self.react(input);
        self.send();
        if self.stopping == Some(Stopping::LeaveRunning) && self.worker.is_idle() {
            self.effects.push(Output::Exit);
        }
        self.check_invariants();
        let (inputs, effects) = (std::mem::take(&mut self.inputs), std::mem::take(&mut self.effects));
        let mut outputs = records_then_effects(inputs, self.take_memo(), self.logger.take(), effects);
        // The memo has them already, so they need not hold up a configuration on its way to the disk.
        if std::mem::take(&mut self.has_new_successions) {
            outputs.push(Output::KeepSuccessions(self.replica.shared().successions.clone()));
        }
        outputs
    }

    fn react(&mut self, input: Input) {
        let now = self.now;
        match input {
            Input::ViewChanged(view) => self.handle_view(view),
            Input::QuorumChanged(quorum) => self.handle_quorum(quorum),
            Input::CorosyncChanged(node_list, corosync) => {
                (self.node_list, self.corosync) = (node_list, *corosync);
                self.tell_coordinator_of_corosync();
            }
            Input::MessagePart(from, part) => self.handle_part(from, &part),
            Input::ConnectionLost(reason) => self.abort(format!("the connection to the cluster is lost: {reason}")),
            Input::Call(request, call) => self.handle_call(request, *call),
            Input::Saved(version, result) => self.handle_save_result(version, result),
            Input::CallEnded(call, result) => {
                let effects = self.worker.handle_result(now, call, result);
                self.handle_worker_effects(effects);
            }
            Input::CallExtended(call, timeout_ms) => {
                // Between two terms nobody listens. The next term begins with all extensions.
                let extension = self.worker.extend_call(now, call, timeout_ms).filter(|_| self.term().is_some());
                self.outgoing.extensions.extend(extension);
            }
            Input::MetadataRead(agent, metadata) => self.worker.set_metadata(&agent, &metadata),
            Input::ProcessExited(exit) => self.worker.note_exit(now, exit),
            Input::Channel(remote, event) => {
                let effects = self.worker.handle_channel_event(now, &remote, event);
                self.handle_worker_effects(effects);
            }
            Input::SnapshotWanted => self.memo.want_snapshot(),
            Input::TimeZoneChanged(zone) => self.set_time_zone(&zone),
            Input::Tick if self.shutdown_timeout.is_due(now) => self.abort(ShutdownTimeout::REASON.to_owned()),
            Input::Tick => self.tick(),
            Input::Stop { leave_running } => self.stop(leave_running),
            // Nodes of a cluster get views.
            Input::MembershipChanged(_) => {}
        }
    }

    fn tick(&mut self) {
        let effects = self.worker.tick(self.now, self.replica.document());
        self.handle_worker_effects(effects);
        self.exclude_missing_nodes();
        self.answer_from_copy();
        self.save_again();
        self.watch_disk();
        self.with_coordinator(Coordinator::tick);
        self.renew_lease();
        self.send_heartbeat();
    }

    fn set_time_zone(&mut self, zone: &TimeZone) {
        self.replica.set_time_zone(zone);
        self.with_coordinator(|coordinator, now| coordinator.set_time_zone(now, zone));
    }

    fn tell_coordinator_of_corosync(&mut self) {
        let (node_list, corosync) = (self.node_list.clone(), self.corosync.clone());
        self.with_coordinator(|coordinator, now| coordinator.set_corosync(now, node_list, corosync));
    }

    /// The node asks for its start state only until the configuration has it.
    fn forget_start_state(&mut self) {
        self.details.start_state.take_if(|state| state.holds(self.replica.document(), &self.settings.node));
    }

    fn confirm_provisional_changes(&mut self) {
        // Until then the document has the quorum of the last term, which says nothing about this one.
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
        self.abort(format!(
            "this node can't read the state of the cluster ({error}), so its daemon exits. Check that 'cibadmin --query' works on \
             the other nodes, and that all nodes run the same version"
        ));
    }

    fn abort(&mut self, reason: String) {
        self.warn(reason);
        self.effects.push(Output::Abort);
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
        self.effects.push(Output::Publish(ClusterEvent { at: self.now.epoch_s, what }));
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
        for text in self.worker.take_warnings() {
            self.warn(text);
        }
        for effect in effects {
            match effect {
                WorkerEffect::KeepInstance(change) => self.effects.push(Output::KeepInstance(change)),
                WorkerEffect::Call(call) => self.effects.push(Output::Call(call)),
                WorkerEffect::Cancel(call) => self.effects.push(Output::Cancel(call)),
                WorkerEffect::Report(report) => {
                    self.logger.note_own_report(self.now.epoch_s, &report);
                    // Outside a term nobody handles reports. They are sent again when a term begins.
                    if self.term().is_some() {
                        self.outgoing.push(Message::WorkerReport(report));
                    }
                }
            }
        }
    }

    /// Sends the outgoing messages together, now or with the next ones.
    fn send(&mut self) {
        let batch = Batch { term: self.term(), ..std::mem::take(&mut self.outgoing) };
        // A daemon that ends would take the held messages with it.
        let is_ending =
            self.stopping.is_some() || self.effects.iter().any(|effect| matches!(effect, Output::Exit | Output::Abort));
        for batch in self.outbox.pass(batch, self.now.monotonic_ms, !is_ending) {
            self.send_batch(batch);
        }
    }

    fn send_batch(&mut self, batch: Batch) {
        self.heartbeats.sent(self.now.monotonic_ms);
        // A batch of a term that has ended doesn't count when it comes back.
        let is_of_term = batch.term.is_some() && batch.term == self.term();
        match wire::parts(batch) {
            Ok(parts) => {
                if is_of_term {
                    self.heartbeats.sent_in_term(self.now.monotonic_ms);
                }
                self.effects.extend(parts.into_iter().map(Output::Send));
            }
            Err(error) => self.warn(format!("a message to the cluster can't be written: {error}")),
        }
    }
}
