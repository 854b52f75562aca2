//! A node without a cluster. It makes the decisions, and carries them out itself.

use pengine::cib::TimeZone;
use pengine::record::ticket_states;
use pengine::{Cib, CibError};
use pengine_control::{Event as ClusterEvent, Happening, Request, Version};
use pengine_controller::compat::{call_of, reply_for};
use pengine_controller::worker::{Service, Unavailable};
use pengine_controller::{Controller, Input, Output};

use crate::alerts::{self, Alerts};
use crate::core::{
    ActionLogger, Answer, Attributes, Banishment, ChannelEvent, Continuation, Core, CoreInput, CoreOutput, Document, NodeDetails,
    Now, ProcessExit, RequestId, RequestSource, ResumeState, Settings, StateChange, Step, Takeover, Tickets, metric,
};
use crate::disk_watch::{DISK_HANGS, DiskDelay, DiskWatch, note_open_write, save_patience_ms};
use crate::node::{Memo, MemoEntry, MemoWriter, Node, NodeEffect, NodeEvent, Reliability, ShutdownTimeout};
use crate::worker::{Host, StartedInstance, WorkerEffect};

/// A node without a cluster.
#[derive(Debug)]
#[cfg_attr(test, derive(Clone))]
pub struct StandaloneNode {
    name: String,
    settings: Settings,
    started: Now,
    controller: Controller,
    memo: MemoWriter,
    /// What follows from the memo of a crashed daemon. It waits until the node is a member.
    resumed: Vec<WorkerEffect>,
    alerts: Alerts,
    /// None if nobody takes its entries.
    logger: Option<ActionLogger>,
    shutdown_timeout: ShutdownTimeout,
    disk: DiskWatch,
    /// When the core began to save its last change, in milliseconds.
    saving_since_ms: u64,
    /// The daemon ends and leaves its services running. Nothing new starts.
    leaves_services: bool,
    banishment: Option<Banishment>,
}

impl StandaloneNode {
    /// Creates a node from a configuration. It doesn't know yet what runs.
    ///
    /// # Errors
    ///
    /// The configuration can't be parsed again. This doesn't happen with one that was parsed before.
    pub fn new(settings: Settings, cib: &Cib, now: Now) -> Result<Self, CibError> {
        let name = settings.node.clone();
        let memo = MemoWriter::new(&settings);
        let core = Core::take_over(settings.clone(), Document::new(cib)?, ResumeState::default(), takeover(&settings), now);
        Ok(Self {
            controller: Controller::around(core, [name.clone()]),
            name,
            settings,
            started: now,
            memo,
            resumed: Vec::new(),
            alerts: Alerts::default(),
            logger: None,
            shutdown_timeout: ShutdownTimeout::default(),
            disk: DiskWatch::default(),
            saving_since_ms: 0,
            leaves_services: false,
            banishment: None,
        })
    }

    /// A core that continues the work in a memo.
    fn core_after_crash(&self, memo: &Memo) -> Result<Core, CibError> {
        let mut takeover = takeover(&self.settings);
        let (states, open_commands): (Vec<String>, _) = if let Some(older) = &memo.older {
            let older = older.with_work_of(&memo.state);
            older.complete(takeover.nodes.entry(self.name.clone()).or_default());
            older.restore_shared(&mut takeover.shared);
            let state = older.state_at_start(&self.name, &self.settings.node_id, self.document());
            (state.into_iter().collect(), older.commands().cloned().collect())
        } else {
            let continuation = Continuation::with_memo(&self.name, &memo.series, &memo.state, &takeover.shared);
            continuation.end_pause(&memo.series, &mut takeover.shared);
            let states = continuation.states(&Document::new(self.document().cib())?)?;
            (states.into_iter().map(|(_, state)| state).collect(), continuation.commands().cloned().collect())
        };
        let mut document = Document::assemble(&self.document().configuration(), &states)?;
        document.set_tickets(&ticket_states(self.document().cib()));
        // New commands must not get the numbers of these.
        let term = memo.state.work.open_commands(0).map(|command| command.id.term() + 1).max().unwrap_or(0);
        let resume_state = ResumeState { term, open_commands, ..ResumeState::default() };
        Ok(Core::take_over(self.settings.clone(), document, resume_state, takeover, self.started))
    }

    fn document(&self) -> &Document {
        self.controller.core().document()
    }

    fn stop(&mut self, now: Now, leave_running: bool) -> CoreInput {
        if leave_running {
            self.leaves_services = true;
            self.controller.hosts_mut().for_each(Host::stop_starting);
            return CoreInput::LeaveServices;
        }
        self.shutdown_timeout.start(now, self.controller.core().document());
        CoreInput::ShutdownRequested(self.name.clone())
    }

    fn run(&mut self, now: Now, input: Input, effects: &mut Vec<NodeEffect>) {
        for output in self.controller.step(now, input) {
            match output {
                Output::Core(effect) => self.handle_effect(now, effect, effects),
                Output::Worker(_, effect) => self.handle_worker_effect(now, effect, effects),
            }
        }
    }

    fn handle_worker_effect(&mut self, now: Now, effect: WorkerEffect, effects: &mut Vec<NodeEffect>) {
        match effect {
            WorkerEffect::KeepInstance(change) => effects.push(NodeEffect::KeepInstance(change)),
            WorkerEffect::Call(call) => effects.push(NodeEffect::Call(call)),
            WorkerEffect::Cancel(call) => effects.push(NodeEffect::Cancel(call)),
            WorkerEffect::Report(report) => self.run(now, Input::Core(CoreInput::WorkerReported(report)), effects),
        }
    }

    fn handle_effect(&mut self, now: Now, effect: CoreOutput, effects: &mut Vec<NodeEffect>) {
        match effect {
            CoreOutput::StateChanged(change) => self.handle_state_change(now, &change, effects),
            CoreOutput::Answer(address, mut answer) => {
                if let Answer::Metrics(text) = &mut *answer {
                    *text += &self.worker_metrics();
                }
                if self.disk.is_busy() {
                    note_open_write(&mut answer);
                }
                effects.push(NodeEffect::Reply(address.request, reply_for(address, *answer)));
            }
            CoreOutput::Save { version, xml } => {
                self.saving_since_ms = now.monotonic_ms;
                self.save(now, version, xml, effects);
            }
            // The disk may still write the change. The next start uses what was saved last.
            CoreOutput::Abandoned(_) if self.disk.is_busy() => {
                self.save(now, self.document().version(), self.document().configuration(), effects);
            }
            CoreOutput::Publish(event) => {
                self.logger.iter_mut().for_each(|logger| logger.note_event(&event));
                let alerts = alerts::of_event(&self.name, self.document().cib(), now, &event);
                effects.extend(alerts.into_iter().map(Box::new).map(NodeEffect::Alert));
                effects.push(NodeEffect::Publish(event));
            }
            // Nothing runs any more that needs the attributes.
            CoreOutput::ShutdownAllowed(_) => {
                self.memo.end();
                effects.extend([NodeEffect::KeepAttributes(Attributes::default()), NodeEffect::Exit])
            }
            CoreOutput::Share(change) => {
                self.memo.note_shared_change(&change, self.controller.core().document());
                self.logger.iter_mut().for_each(|logger| logger.note_shared_change(now.epoch_s, &change));
            }
            CoreOutput::Command(_) | CoreOutput::ReportHandled { .. } | CoreOutput::Adopted(_) | CoreOutput::Abandoned(_) => {}
        }
    }

    fn handle_state_change(&mut self, now: Now, change: &StateChange, effects: &mut Vec<NodeEffect>) {
        self.memo.note_state_change(change, self.controller.core().document());
        self.logger.iter_mut().for_each(|logger| logger.note_state_change(now.epoch_s, change));
        let document = self.controller.core().document();
        let alerts = self.alerts.of_state_change(&self.name, document.cib(), now, change);
        effects.extend(alerts.into_iter().map(Box::new).map(NodeEffect::Alert));
        match change {
            StateChange::Attribute { node, .. } if *node == self.name => {
                effects.push(NodeEffect::KeepAttributes(document.attributes(node)))
            }
            StateChange::Ticket { .. } => {
                effects.push(NodeEffect::KeepTickets(Tickets { states: ticket_states(document.cib()), ..Tickets::default() }));
            }
            StateChange::Fenced { node } if *node == self.name => {
                self.memo.end();
                self.banishment = Some(Banishment::after_fencing(document));
                effects.push(NodeEffect::Abort);
            }
            _ => {}
        }
    }

    fn save(&mut self, now: Now, version: Version, xml: String, effects: &mut Vec<NodeEffect>) {
        self.disk.note_request(now);
        effects.push(NodeEffect::Save { version, xml });
    }

    /// The version that is being saved, and when the wait for it ends, in milliseconds.
    fn open_save(&self) -> Option<(Version, u64)> {
        let core = self.controller.core();
        let patience_ms = if self.disk.hangs() { 0 } else { save_patience_ms(core) };
        Some((core.saving()?, self.saving_since_ms + patience_ms))
    }

    /// Takes a disk for full that takes too long (NODE-60).
    fn watch_disk(&mut self, now: Now, effects: &mut Vec<NodeEffect>) {
        if self.disk.look(now) == Some(DiskDelay::Hangs) {
            self.controller.core_mut().note_disk(&self.name, Some(DISK_HANGS.to_owned()));
        }
        if let Some((version, _)) = self.open_save().filter(|&(_, until_ms)| until_ms <= now.monotonic_ms) {
            self.run(now, Input::Core(CoreInput::Saved(version, Err(DISK_HANGS.to_owned()))), effects);
        }
    }

    fn worker_metrics(&self) -> String {
        let repetitions = self.controller.hosts().map(Host::repetitions).sum();
        metric("counter", "repetitions_total", "Repetitions of recurring operations.", repetitions)
    }
}

fn takeover(settings: &Settings) -> Takeover {
    let details = NodeDetails { action_limit: settings.node_limit, ..NodeDetails::default() };
    Takeover { nodes: [(settings.node.clone(), details)].into(), lacks_remotes: !cfg!(feature = "remote"), ..Takeover::default() }
}

fn call(source: RequestSource, request: RequestId, what: Request) -> Input {
    let (address, call) = call_of(source, request, what);
    Input::Core(CoreInput::Call(address, Box::new(call)))
}

impl Node for StandaloneNode {
    fn restore_instances(&mut self, instances: Vec<StartedInstance>) {
        self.controller.hosts_mut().for_each(|worker| worker.restore_instances(instances.clone()));
    }

    /// No other node needs to know it.
    fn set_watchdog_timeout(&mut self, _: u64) {}

    fn set_time_zone(&mut self, now: Now, zone: &TimeZone) {
        self.controller.core_mut().set_time_zone(now, zone);
    }

    fn note_exit(&mut self, now: Now, exit: ProcessExit) {
        self.controller.hosts_mut().for_each(|worker| worker.note_exit(now, exit.clone()));
    }

    fn handle_channel_event(&mut self, now: Now, remote: &str, event: ChannelEvent) -> Vec<NodeEffect> {
        let mut effects = Vec::new();
        self.run(now, Input::Channel { host: self.name.clone(), remote: remote.to_owned(), event }, &mut effects);
        effects
    }

    fn reliability(&self, _: Now) -> Reliability {
        if self.controller.hosts().all(|host| host.own().runs_nothing()) {
            Reliability::NothingRuns
        } else {
            Reliability::Connected
        }
    }

    fn banishment(&self) -> Option<Banishment> {
        self.banishment
    }

    fn restore_tickets(&mut self, tickets: Tickets) {
        self.controller.core_mut().restore_tickets(&tickets.states);
    }

    fn restore_attributes(&mut self, attributes: Attributes) {
        self.controller.core_mut().restore_attributes(&self.name, &attributes);
    }

    fn restore_memo(&mut self, memo: Memo) {
        let (settings, now) = (self.settings.clone(), self.started);
        if !memo.is_for(&settings) {
            return;
        }
        let core = self.core_after_crash(&memo);
        debug_assert!(core.is_ok(), "the memo was parsed when it was read");
        let (Ok(core), Some(worker)) = (core, self.controller.hosts_mut().next().map(Host::own_mut)) else { return };
        self.resumed = self.memo.inherit(memo, now, worker);
        worker.catch_up(now, &self.memo.memo().state.work, 0, core.document());
        self.resumed.extend(worker.unconfirmed_reports().cloned().map(Box::new).map(WorkerEffect::Report));
        *self.controller.core_mut() = core;
    }

    fn action_logger(&mut self) -> Option<&mut ActionLogger> {
        Some(self.logger.get_or_insert_with(|| ActionLogger::new(self.settings.node.clone())))
    }

    fn serves(&mut self, service: &Service, now: Now) -> Result<(), Unavailable> {
        let host = self.controller.hosts().next().filter(|_| self.banishment.is_none()).ok_or(Unavailable::Unsure)?;
        host.own().serves(service, self.controller.core().document(), now).map(drop)
    }

    fn coordinating_core(&self) -> Option<&Core> {
        Some(self.controller.core())
    }

    fn take_memo(&mut self, wants_snapshot: bool) -> Option<MemoEntry> {
        let (core, host) = self.controller.core_and_host(&self.name)?;
        self.memo.take(wants_snapshot, core.document(), core.shared(), host.own_mut())
    }

    fn handle(&mut self, now: Now, event: NodeEvent) -> Vec<NodeEffect> {
        self.step(now, event).into_effects(|transition, xml| NodeEffect::Archive { transition, xml })
    }

    fn step(&mut self, now: Now, event: NodeEvent) -> Step<NodeEffect> {
        let mut effects = Vec::new();
        let input = match event {
            NodeEvent::MembershipChanged(membership) => {
                self.run(now, Input::WorkerStarted(self.name.clone()), &mut effects);
                self.run(now, Input::Core(CoreInput::MembershipChanged(membership)), &mut effects);
                for effect in std::mem::take(&mut self.resumed) {
                    self.handle_worker_effect(now, effect, &mut effects);
                }
                None
            }
            NodeEvent::Request(request, what) => Some(call(RequestSource::default(), request, what)),
            NodeEvent::UserRequest(source, request, what) => Some(call(source, request, what)),
            NodeEvent::Saved(version, result) => {
                self.disk.note_result(now);
                if !self.disk.hangs() {
                    self.controller.core_mut().note_disk(&self.name, None);
                }
                Some(Input::Core(CoreInput::Saved(version, result)))
            }
            NodeEvent::CallEnded(call, result) => Some(Input::CallEnded(self.name.clone(), call, result)),
            NodeEvent::CallExtended(call, timeout_ms) => {
                let extension = self.controller.hosts_mut().find_map(|host| host.extend_call(now, call, timeout_ms));
                if let Some(extension) = extension {
                    self.controller.core_mut().extend_command(now, &self.name, extension);
                }
                None
            }
            NodeEvent::MetadataRead(agent, metadata) => {
                self.controller.hosts_mut().for_each(|worker| worker.set_metadata(&agent, &metadata));
                None
            }
            NodeEvent::Tick if self.shutdown_timeout.is_due(now) => {
                let what = Happening::Warning { text: ShutdownTimeout::REASON.to_owned() };
                effects.extend([NodeEffect::Publish(ClusterEvent { at: now.epoch_s, what }), NodeEffect::Abort]);
                return Step { effects, inputs: Vec::new() };
            }
            // The monitors of a crashed daemon are due at once, but their results need a member.
            NodeEvent::Tick if self.memo.inherited().is_some() => None,
            NodeEvent::Tick => {
                self.watch_disk(now, &mut effects);
                Some(Input::Tick)
            }
            // These events are about other nodes.
            NodeEvent::ViewChanged(_)
            | NodeEvent::QuorumChanged(_)
            | NodeEvent::NodeListChanged(_)
            | NodeEvent::MessagePart(..)
            | NodeEvent::ConnectionLost(_) => None,
            NodeEvent::Stop { leave_running } => {
                let event = ClusterEvent { at: now.epoch_s, what: Happening::Stopping { leave_running } };
                effects.push(NodeEffect::Publish(event));
                Some(Input::Core(self.stop(now, leave_running)))
            }
        };
        input.into_iter().for_each(|input| self.run(now, input, &mut effects));
        if self.leaves_services && self.controller.hosts().all(Host::is_idle) {
            effects.push(NodeEffect::Exit);
        }
        Step { effects, inputs: self.controller.core_mut().take_inputs() }
    }

    fn deadline(&self) -> Option<u64> {
        let of_save = self.open_save().map(|(_, until_ms)| until_ms);
        let of_controller = self.controller.deadline().filter(|_| self.memo.inherited().is_none());
        [of_controller, self.shutdown_timeout.deadline(), self.disk.deadline(), of_save].into_iter().flatten().min()
    }
}
