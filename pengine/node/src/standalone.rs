//! A node without a cluster. It makes the decisions, and carries them out itself.

use pengine::CibError;
use pengine::record::ticket_states;
use pengine_control::{Event as ClusterEvent, Happening, Version};
use pengine_controller::alerts::{self, Alerts};
use pengine_controller::core::{
    ActionLogger, Address, Answer, Attributes, Banishment, Continuation, Core, CoreInput, CoreOutput, Document, Membership,
    NodeDetails, Now, ResumeState, StateChange, Takeover, Tickets,
};
use pengine_controller::worker::{Host, Service, Unavailable, WorkerEffect};
use pengine_controller::{Controller, Input as ControllerInput, Output as ControllerOutput};

use crate::disk_watch::{DISK_HANGS, DiskDelay, DiskWatch, note_open_write, save_patience_ms};
use crate::interface::{Input, Output, Reliability, Settings, records_then_effects, worker_metrics};
use crate::recovery::{Memo, MemoWriter};
use crate::shutdown_timeout::ShutdownTimeout;
use crate::stored::Stored;

/// A node without a cluster.
#[derive(Debug, Clone)]
pub struct StandaloneNode {
    name: String,
    controller: Controller,
    memo: MemoWriter,
    /// What follows from the memo of a crashed daemon. It waits until the node is a member.
    resumed: Vec<WorkerEffect>,
    alerts: Alerts,
    logger: ActionLogger,
    shutdown_timeout: ShutdownTimeout,
    disk: DiskWatch,
    /// When the core began to save its last change, in milliseconds.
    saving_since_ms: u64,
    /// The daemon ends and leaves its services running. Nothing new starts.
    leaves_services: bool,
    banishment: Option<Banishment>,
}

fn takeover(settings: &Settings) -> Takeover {
    let details = NodeDetails { action_limit: settings.action_limit, ..NodeDetails::default() };
    Takeover { nodes: [(settings.name.clone(), details)].into(), lacks_remotes: !settings.runs_remotes, ..Takeover::default() }
}

/// A core that continues the work in a memo.
fn core_after_crash(settings: &Settings, saved: &Document, memo: &Memo, now: Now) -> Result<Core, CibError> {
    let mut takeover = takeover(settings);
    // New commands must not get the numbers of these.
    let term = memo.state.work.open_commands(0).map(|command| command.id.term() + 1).max().unwrap_or(0);
    let mut resume_state = ResumeState { term, ..ResumeState::default() };
    let mut states = Vec::new();
    if !memo.is_given_up {
        let continuation = Continuation::with_memo(&settings.name, &memo.series, &memo.state, &takeover.shared);
        continuation.end_pause(&memo.series, &mut takeover.shared);
        states.extend(continuation.states(saved)?.into_iter().map(|(_, state)| state));
        resume_state.open_commands.extend(continuation.commands().cloned());
    }
    let document = Document::assemble(&saved.configuration(), &states)?;
    Ok(Core::take_over(settings.for_core(), document, resume_state, takeover, now))
}

impl StandaloneNode {
    pub(crate) fn new(settings: &Settings, stored: Stored<'_>, now: Now) -> Result<Self, CibError> {
        let saved = Document::new(stored.cib)?;
        let memo = stored.memo.filter(|memo| memo.is_for(&settings.for_core()));
        let mut core = match &memo {
            Some(memo) => core_after_crash(settings, &saved, memo, now)?,
            None => Core::take_over(settings.for_core(), saved, ResumeState::default(), takeover(settings), now),
        };
        core.restore_tickets(&stored.tickets.still_valid(now.epoch_s).states);
        // A memo has newer attributes than the file, which is written later.
        if memo.as_ref().is_none_or(|memo| memo.is_given_up) {
            core.restore_attributes(&settings.name, &stored.attributes);
        }
        let mut node = Self {
            name: settings.name.clone(),
            controller: Controller::around(core, [settings.name.clone()]),
            memo: MemoWriter::new(&settings.for_core()),
            resumed: Vec::new(),
            alerts: Alerts::default(),
            logger: ActionLogger::new(settings.name.clone()),
            shutdown_timeout: ShutdownTimeout::default(),
            disk: DiskWatch::default(),
            saving_since_ms: 0,
            leaves_services: false,
            banishment: None,
        };
        if let Some(host) = node.host() {
            host.restore_instances(stored.instances);
        }
        if let Some(memo) = memo {
            node.resume_work(memo, now);
        }
        Ok(node)
    }

    fn resume_work(&mut self, memo: Memo, now: Now) {
        let Some((core, host)) = self.controller.core_and_host(&self.name) else { return };
        let worker = host.own_mut();
        self.resumed = self.memo.inherit(memo, now, worker);
        worker.catch_up(now, &self.memo.memo().state.work, 0, core.document());
        self.resumed.extend(worker.unconfirmed_reports().cloned().map(Box::new).map(WorkerEffect::Report));
    }

    /// The only worker.
    fn host(&mut self) -> Option<&mut Host> {
        self.controller.hosts_mut().next()
    }

    pub(crate) fn core(&self) -> &Core {
        self.controller.core()
    }

    fn document(&self) -> &Document {
        self.controller.core().document()
    }

    fn stop(&mut self, now: Now, leave_running: bool) -> CoreInput {
        if leave_running {
            self.leaves_services = true;
            if let Some(host) = self.host() {
                host.stop_starting();
            }
            return CoreInput::LeaveServices;
        }
        self.shutdown_timeout.start(now, self.controller.core().document());
        CoreInput::ShutdownRequested(self.name.clone())
    }

    fn run(&mut self, now: Now, input: ControllerInput, effects: &mut Vec<Output>) {
        for output in self.controller.step(now, input) {
            match output {
                ControllerOutput::Core(effect) => self.handle_effect(now, effect, effects),
                ControllerOutput::Worker(_, effect) => self.handle_worker_effect(now, effect, effects),
            }
        }
    }

    fn run_core(&mut self, now: Now, input: CoreInput, effects: &mut Vec<Output>) {
        self.run(now, ControllerInput::Core(input), effects);
    }

    fn handle_worker_effect(&mut self, now: Now, effect: WorkerEffect, effects: &mut Vec<Output>) {
        match effect {
            WorkerEffect::KeepInstance(change) => effects.push(Output::KeepInstance(change)),
            WorkerEffect::Call(call) => effects.push(Output::Call(call)),
            WorkerEffect::Cancel(call) => effects.push(Output::Cancel(call)),
            WorkerEffect::Report(report) => self.run_core(now, CoreInput::WorkerReported(report), effects),
        }
    }

    fn handle_effect(&mut self, now: Now, effect: CoreOutput, effects: &mut Vec<Output>) {
        match effect {
            CoreOutput::StateChanged(change) => self.handle_state_change(now, &change, effects),
            CoreOutput::Answer(address, mut answer) => {
                if let Answer::Metrics(text) = &mut *answer {
                    *text += &worker_metrics(self.controller.hosts().map(Host::repetitions).sum());
                }
                if self.disk.is_busy() {
                    note_open_write(&mut answer);
                }
                effects.push(Output::answer(address.request, *answer));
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
                self.logger.note_event(&event);
                let alerts = alerts::of_event(&self.name, self.document().cib(), now, &event);
                effects.extend(alerts.into_iter().map(Box::new).map(Output::Alert));
                effects.push(Output::Publish(event));
            }
            // Nothing runs any more that needs the attributes.
            CoreOutput::ShutdownAllowed(_) => {
                self.memo.end();
                effects.extend([Output::KeepAttributes(Attributes::default()), Output::Exit])
            }
            CoreOutput::Share(change) => {
                self.memo.note_shared_change(&change, self.controller.core().document());
                self.logger.note_shared_change(now.epoch_s, &change);
            }
            CoreOutput::Command(_)
            | CoreOutput::ReportHandled { .. }
            | CoreOutput::Drafted(_)
            | CoreOutput::Adopted(_)
            | CoreOutput::Abandoned(_) => {}
        }
    }

    fn handle_state_change(&mut self, now: Now, change: &StateChange, effects: &mut Vec<Output>) {
        self.memo.note_state_change(change, self.controller.core().document());
        self.logger.note_state_change(now.epoch_s, change);
        let document = self.controller.core().document();
        let alerts = self.alerts.of_state_change(&self.name, document.cib(), now, change);
        effects.extend(alerts.into_iter().map(Box::new).map(Output::Alert));
        match change {
            StateChange::Attribute { node, .. } if *node == self.name => {
                effects.push(Output::KeepAttributes(document.attributes(node)))
            }
            StateChange::Ticket { .. } => {
                effects.push(Output::KeepTickets(Tickets { states: ticket_states(document.cib()), ..Tickets::default() }));
            }
            StateChange::Fenced { node } if *node == self.name => {
                self.memo.end();
                self.banishment = Some(Banishment::after_fencing(document));
                effects.push(Output::Abort);
            }
            _ => {}
        }
    }

    fn save(&mut self, now: Now, version: Version, xml: String, effects: &mut Vec<Output>) {
        self.disk.note_request(now);
        effects.push(Output::Save { version, xml });
    }

    /// The version that is being saved, and when the wait for it ends, in milliseconds.
    fn open_save(&self) -> Option<(Version, u64)> {
        let core = self.controller.core();
        let patience_ms = if self.disk.hangs() { 0 } else { save_patience_ms(core) };
        Some((core.saving()?, self.saving_since_ms + patience_ms))
    }

    /// Takes a disk for full that takes too long (NODE-60).
    fn watch_disk(&mut self, now: Now, effects: &mut Vec<Output>) {
        if self.disk.look(now) == Some(DiskDelay::Hangs) {
            self.controller.core_mut().note_disk(&self.name, Some(DISK_HANGS.to_owned()));
        }
        if let Some((version, _)) = self.open_save().filter(|&(_, until_ms)| until_ms <= now.monotonic_ms) {
            self.run_core(now, CoreInput::Saved(version, Err(DISK_HANGS.to_owned())), effects);
        }
    }

    pub(crate) fn reliability(&self) -> Reliability {
        if self.controller.hosts().all(|host| host.own().runs_nothing()) {
            Reliability::NothingRuns
        } else {
            Reliability::Connected
        }
    }

    pub(crate) fn banishment(&self) -> Option<Banishment> {
        self.banishment
    }

    pub(crate) fn serves(&self, service: &Service, now: Now) -> Result<(), Unavailable> {
        let host = self.controller.hosts().next().filter(|_| self.banishment.is_none()).ok_or(Unavailable::Unsure)?;
        host.own().serves(service, self.document(), now).map(drop)
    }

    pub(crate) fn handle(&mut self, now: Now, input: Input) -> Vec<Output> {
        let mut effects = Vec::new();
        self.react(now, input, &mut effects);
        if self.leaves_services && self.controller.hosts().all(Host::is_idle) {
            effects.push(Output::Exit);
        }
        let inputs = self.controller.core_mut().take_inputs();
        let parts = self.controller.core_and_host(&self.name);
        let memo = parts.and_then(|(core, host)| self.memo.take(core.document(), core.shared(), host.own_mut()));
        records_then_effects(inputs, memo, self.logger.take(), effects)
    }

    fn react(&mut self, now: Now, input: Input, effects: &mut Vec<Output>) {
        match input {
            Input::MembershipChanged(membership) => self.join(now, membership, effects),
            Input::Call(request, call) => self.run_core(now, CoreInput::Call(Address::of(request), call), effects),
            Input::Saved(version, result) => {
                self.disk.note_result(now);
                if !self.disk.hangs() {
                    self.controller.core_mut().note_disk(&self.name, None);
                }
                self.run_core(now, CoreInput::Saved(version, result), effects);
            }
            Input::CallEnded(call, result) => self.run(now, ControllerInput::CallEnded(self.name.clone(), call, result), effects),
            Input::CallExtended(call, timeout_ms) => {
                if let Some(extension) = self.host().and_then(|host| host.extend_call(now, call, timeout_ms)) {
                    self.controller.core_mut().extend_command(now, &self.name, extension);
                }
            }
            Input::MetadataRead(agent, metadata) => {
                if let Some(host) = self.host() {
                    host.set_metadata(&agent, &metadata);
                }
            }
            Input::ProcessExited(exit) => {
                if let Some(host) = self.host() {
                    host.note_exit(now, exit);
                }
            }
            Input::Channel(remote, event) => {
                self.run(now, ControllerInput::Channel { host: self.name.clone(), remote, event }, effects)
            }
            Input::SnapshotWanted => self.memo.want_snapshot(),
            Input::TimeZoneChanged(zone) => self.controller.core_mut().set_time_zone(now, &zone),
            Input::Tick if self.shutdown_timeout.is_due(now) => {
                let what = Happening::Warning { text: ShutdownTimeout::REASON.to_owned() };
                effects.extend([Output::Publish(ClusterEvent { at: now.epoch_s, what }), Output::Abort]);
            }
            // The monitors of a crashed daemon are due at once, but their results need a member.
            Input::Tick if self.memo.inherited().is_some() => {}
            Input::Tick => {
                self.watch_disk(now, effects);
                self.run(now, ControllerInput::Tick, effects);
            }
            Input::Stop { leave_running } => {
                effects.push(Output::Publish(ClusterEvent { at: now.epoch_s, what: Happening::Stopping { leave_running } }));
                let input = self.stop(now, leave_running);
                self.run_core(now, input, effects);
            }
            // These inputs are about other nodes.
            Input::ViewChanged(_)
            | Input::QuorumChanged(_)
            | Input::CorosyncChanged(..)
            | Input::MessagePart(..)
            | Input::ConnectionLost(_) => {}
        }
    }

    fn join(&mut self, now: Now, membership: Membership, effects: &mut Vec<Output>) {
        self.run(now, ControllerInput::WorkerStarted(self.name.clone()), effects);
        self.run_core(now, CoreInput::MembershipChanged(membership), effects);
        // The core takes reports only from a member.
        for effect in std::mem::take(&mut self.resumed) {
            self.handle_worker_effect(now, effect, effects);
        }
    }

    pub(crate) fn deadline(&self) -> Option<u64> {
        let of_save = self.open_save().map(|(_, until_ms)| until_ms);
        let of_controller = self.controller.deadline().filter(|_| self.memo.inherited().is_none());
        [of_controller, self.shutdown_timeout.deadline(), self.disk.deadline(), of_save].into_iter().flatten().min()
    }
}
