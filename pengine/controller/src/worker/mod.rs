//! The part of a node that works. It calls agents as commanded, repeats recurring operations, and keeps each report until the
//! coordinator has handled it. It is pure: events go in, effects come out.

mod cancellation;
mod digests;
mod exits;
mod extensions;
mod host;
mod queue;
mod recurring;
mod resumption;
mod serving;
#[cfg(test)]
mod tests;
mod tolerance;

use std::collections::BTreeMap;

use pengine::record::is_instance;
use pengine::report::document::Role;
use serde::{Deserialize, Serialize};

use crate::core::{
    Agent, AgentCall, AgentMetadata, CallEnd, CallId, CallResult, Command, Extension, Now, Operation, RecurringKey, ReportSource,
    StartedInstances, StateChange, Work, WorkNote, WorkerReport,
};

pub use crate::core::{InstanceChange, StartedInstance};
pub(crate) use host::Concerned;
pub use host::Host;
pub use serving::{Service, ServiceRole, Unavailable};

use queue::{Job, Queues};
use recurring::{ChangedResult, RecurringOperations};

/// The executor waits for the start delay of a call that has this parameter.
const START_DELAY: &str = "CRM_meta_start_delay";
/// The name for a start delay that is over. The executor doesn't wait again, and agents get the same variable.
const PAST_START_DELAY: &str = "CRM_meta_start-delay";

/// An effect that a worker wants.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum WorkerEffect {
    /// Keep what is known of an instance, before the effects that follow.
    KeepInstance(InstanceChange),
    /// Call an agent.
    Call(AgentCall),
    /// Cancel a call.
    Cancel(CallId),
    /// Send a report to the coordinator.
    Report(Box<WorkerReport>),
}

/// The part of a node that works.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Worker {
    node: String,
    /// The cluster node that sends its reports, if it works for a remote node.
    host: Option<String>,
    now: Now,
    last_call: u64,
    /// Running calls, by the numbers that the executor has.
    calls: BTreeMap<CallId, CallPurpose>,
    /// How long running calls have waited for their turn, in milliseconds.
    waited_ms: BTreeMap<CallId, u64>,
    /// The running calls of commands that have got more time. Only a daemon extends calls, and it saves no worker.
    #[serde(skip)]
    extensions: BTreeMap<CallId, Extension>,
    queues: Queues,
    recurring: RecurringOperations,
    /// How often each recurring operation has failed since its last success.
    failures_in_a_row: BTreeMap<RecurringKey, u32>,
    started: StartedInstances,
    /// The last roles of the healthy instances. Only a daemon answers health checks, and it saves no worker.
    #[serde(skip)]
    roles: BTreeMap<String, Role>,
    /// The meta-data of agents.
    metadata: BTreeMap<Agent, AgentMetadata>,
    last_report: u64,
    /// Reports that the coordinator has not handled, by number.
    unconfirmed: BTreeMap<u64, WorkerReport>,
    /// The number of the last such report, for each recurring operation that has one.
    unconfirmed_recurring: BTreeMap<RecurringKey, u64>,
    /// The highest number of a report that the coordinator has handled.
    #[serde(skip)]
    confirmed: u64,
    /// The changes of the memo. None if nobody takes them.
    #[serde(skip)]
    notes: Option<Vec<WorkNote>>,
    /// The daemon is ending, and nothing new starts.
    is_ending: bool,
    repetitions: u64,
    #[serde(skip)]
    effects: Vec<WorkerEffect>,
    /// What the log should say.
    warnings: Vec<String>,
}

/// What a call is for.
#[derive(Debug, Clone, Serialize, Deserialize)]
enum CallPurpose {
    Command(Command),
    /// The first run of a recurring operation that was cancelled meanwhile.
    Cancelled(Command),
    Recurring(RecurringKey),
    /// Probe an instance with the parameters that it was started with, though the command has others.
    ProbeAsStarted {
        command: Command,
        adapted: Box<Operation>,
    },
    /// Probe an instance that isn't configured any more.
    Unconfigured(Box<Operation>),
}

impl CallPurpose {
    fn command(&self) -> Option<&Command> {
        match self {
            Self::Command(command) | Self::Cancelled(command) | Self::ProbeAsStarted { command, .. } => Some(command),
            Self::Recurring(_) | Self::Unconfigured(_) => None,
        }
    }

    /// The resource whose turn the call needs. Fencing needs none.
    fn resource(&self) -> Option<&str> {
        match self {
            Self::Recurring(key) => Some(&key.resource),
            Self::Unconfigured(operation) => Some(&operation.resource),
            _ => match &self.command()?.work {
                Work::Operation(operation) => Some(&operation.resource),
                Work::Fencing { .. } => None,
            },
        }
    }
}

/// The result of a call that no agent has answered.
fn unanswered(end: CallEnd, exit_status: i32, reason: String) -> CallResult {
    CallResult { end, exit_status, reason, output: String::new(), exec_ms: 0, queue_ms: 0 }
}

impl Worker {
    /// A worker that runs nothing yet.
    #[must_use]
    pub fn new(node: String) -> Self {
        Self {
            node,
            host: None,
            now: Now::default(),
            last_call: 0,
            calls: BTreeMap::new(),
            waited_ms: BTreeMap::new(),
            extensions: BTreeMap::new(),
            queues: Queues::default(),
            recurring: RecurringOperations::default(),
            failures_in_a_row: BTreeMap::new(),
            started: StartedInstances::default(),
            roles: BTreeMap::new(),
            metadata: BTreeMap::new(),
            last_report: 0,
            unconfirmed: BTreeMap::new(),
            unconfirmed_recurring: BTreeMap::new(),
            confirmed: 0,
            notes: None,
            is_ending: false,
            repetitions: 0,
            effects: Vec::new(),
            warnings: Vec::new(),
        }
    }

    /// Restores the instances that an earlier run of the daemon has started.
    pub fn restore_instances(&mut self, instances: Vec<StartedInstance>) {
        self.started = StartedInstances::new(instances);
    }

    /// The instances that were started, and not stopped since.
    pub(crate) fn instances(&self) -> Vec<StartedInstance> {
        self.started.iter().cloned().collect()
    }

    /// Probes started instances that aren't configured any more. The coordinator gets reports of those that run.
    pub fn look_for_unconfigured(&mut self, now: Now, is_configured: impl Fn(&str) -> bool) -> Vec<WorkerEffect> {
        self.now = now;
        let unconfigured = self.started.iter().filter(|instance| !is_configured(&instance.resource));
        let probes: Vec<Operation> = unconfigured.map(|instance| instance.probe(&self.node)).collect();
        for probe in probes {
            self.enqueue(&probe.resource.clone(), Job::Unconfigured(Box::new(probe)), 0);
        }
        self.take_effects()
    }

    /// Carries out a command. An operation waits until its resource has no other one. Fencing never waits.
    pub fn handle_command(&mut self, now: Now, command: Command) -> Vec<WorkerEffect> {
        self.now = now;
        match command.work.clone() {
            Work::Fencing { .. } => self.call(command),
            Work::Operation(operation) if self.recurring.waits_for_first_call(&operation) => {}
            Work::Operation(operation) => {
                self.make_way_for(&operation);
                match operation.start_delay_ms() {
                    delay_ms @ 1.. if operation.interval_ms > 0 => self.recurring.insert_delayed(now, &operation, delay_ms),
                    delay_ms => self.enqueue(&operation.resource, Job::Command(command), delay_ms),
                }
            }
        }
        self.take_effects()
    }

    /// Stores the meta-data of an agent.
    pub fn set_metadata(&mut self, agent: Agent, metadata: AgentMetadata) {
        self.metadata.insert(agent, metadata);
    }

    /// The meta-data of an agent, if it has been called.
    #[must_use]
    pub fn metadata_of(&self, agent: &Agent) -> Option<&AgentMetadata> {
        self.metadata.get(agent)
    }

    /// Handles the end of a call.
    pub fn handle_result(&mut self, now: Now, call: CallId, mut result: CallResult) -> Vec<WorkerEffect> {
        self.now = now;
        self.extensions.remove(&call);
        result.queue_ms += self.waited_ms.remove(&call).unwrap_or(0);
        let resource = self.calls.get(&call).and_then(CallPurpose::resource).map(str::to_owned);
        if let Some(resource) = &resource {
            self.queues.end_turn(resource, call);
        }
        self.call_ended(call, result);
        if let Some(resource) = &resource {
            self.advance(resource);
        }
        self.take_effects()
    }

    fn call_ended(&mut self, call: CallId, result: CallResult) {
        match self.calls.remove(&call) {
            Some(CallPurpose::Command(command)) => self.command_ended(command, result),
            Some(CallPurpose::Cancelled(command)) => self.report_cancelled(command),
            Some(CallPurpose::ProbeAsStarted { command, adapted }) => self.probe_as_started_ended(command, *adapted, result),
            Some(CallPurpose::Unconfigured(operation)) => {
                self.track_instance(&operation, &result);
                if result.end == CallEnd::Exited && !matches!(result.exit_status, 5 | 7) {
                    self.report(ReportSource::Recurring { operation, is_first: false }, result);
                }
            }
            Some(CallPurpose::Recurring(key)) => {
                if self.recurring.discard_unheeded(&key, call, &result) {
                    return;
                }
                let result = match self.recurring.running(&key, call).cloned() {
                    Some(operation) => self.tolerate(&operation, result),
                    None => result,
                };
                if let Some(ChangedResult { operation, is_first }) = self.recurring.handle_result(self.now, &key, call, &result) {
                    self.report(ReportSource::Recurring { operation: Box::new(operation), is_first }, result);
                }
            }
            None => {}
        }
    }

    /// Starts the operations that are due.
    pub fn tick(&mut self, now: Now) -> Vec<WorkerEffect> {
        self.now = now;
        while let Some(resource) = self.queues.take_due(now.monotonic_ms) {
            self.advance(&resource);
        }
        while !self.is_ending
            && let Some(key) = self.recurring.take_due(now)
        {
            self.enqueue(&key.resource.clone(), Job::Repetition(key), 0);
        }
        self.take_effects()
    }

    /// Handles a change of the state, which may end calls and recurring operations.
    pub fn handle_state_change(&mut self, change: &StateChange) -> Vec<WorkerEffect> {
        let is_here = |node: &str| node.eq_ignore_ascii_case(&self.node);
        match change {
            StateChange::RecurringCancelled { node, key } if is_here(node) => {
                self.cancel_recurring(&key.resource, |other| other == key)
            }
            StateChange::HistoriesRemoved { node, names } if is_here(node) => {
                names.iter().for_each(|name| self.forget_recurring(name, |resource| resource == name))
            }
            StateChange::Fenced { node } => self.stop_fencing(node),
            StateChange::FailuresForgotten { resource, node } if node.as_deref().is_none_or(is_here) => {
                self.report_failures_again(resource);
            }
            StateChange::Forgotten { primitives, .. } if change.forgets_history_on(&self.node) => {
                for primitive in primitives {
                    self.forget_recurring(primitive, |resource| is_instance(resource, primitive));
                }
            }
            _ => {}
        }
        self.take_effects()
    }

    /// After a node was fenced, cancels other calls that fence it, so that their devices are free. Calls that switch it on
    /// again belong to the fencing that has succeeded.
    fn stop_fencing(&mut self, node: &str) {
        let is_about_it = |purpose: &CallPurpose| {
            let CallPurpose::Command(Command { work: Work::Fencing { call, .. }, .. }) = purpose else { return false };
            !call.parameters.contains_key(AgentCall::AFTER_OFF)
                && call.parameters.get(AgentCall::TARGET).is_some_and(|target| target.eq_ignore_ascii_case(node))
        };
        let calls = self.calls.iter().filter(|(_, purpose)| is_about_it(purpose)).map(|(&id, _)| WorkerEffect::Cancel(id));
        self.effects.extend(calls);
    }

    /// Forgets a report that the coordinator has handled.
    pub fn confirm_report(&mut self, number: u64) {
        self.confirmed = self.confirmed.max(number);
        self.notes.iter_mut().for_each(|notes| notes.push(WorkNote::Confirmed(number)));
        let key = self.unconfirmed.remove(&number).and_then(|report| report.source.operation()?.recurring_key());
        if let Some(key) = key.filter(|key| self.unconfirmed_recurring.get(key) == Some(&number)) {
            self.unconfirmed_recurring.remove(&key);
        }
    }

    /// Reports that the coordinator has not handled.
    pub fn unconfirmed_reports(&self) -> impl Iterator<Item = &WorkerReport> {
        self.unconfirmed.values()
    }

    /// The commands of fencing that have ended, and whose results the coordinator has not handled.
    pub fn ended_fencing(&self) -> impl Iterator<Item = CallId> {
        self.unconfirmed.values().filter_map(|report| match &report.source {
            ReportSource::Command(Command { id, work: Work::Fencing { .. }, .. }) => Some(*id),
            _ => None,
        })
    }

    /// Commands that wait or have begun, and whose results the coordinator has not handled.
    pub fn open_commands(&self) -> impl Iterator<Item = &Command> {
        let running = self.calls.values().filter_map(CallPurpose::command);
        let ended = self.unconfirmed.values().filter_map(|report| match &report.source {
            ReportSource::Command(command) => Some(command),
            ReportSource::Recurring { .. } => None,
        });
        running.chain(self.queues.commands()).chain(ended)
    }

    /// Starts no more recurring operations. Running calls and waiting commands continue.
    pub fn stop_starting(&mut self) {
        self.is_ending = true;
    }

    /// Whether nothing runs here that this worker or an earlier one has started or found.
    #[must_use]
    pub fn runs_nothing(&self) -> bool {
        self.started.iter().next().is_none()
    }

    /// Whether no call is under way, and no command waits.
    #[must_use]
    pub fn is_idle(&self) -> bool {
        self.calls.is_empty() && self.queues.commands().next().is_none()
    }

    /// Whether an instance has a recurring operation here.
    pub(crate) fn watches(&self, instance: &str) -> bool {
        !self.recurring.of(instance).is_empty()
    }

    /// How often recurring operations were repeated.
    #[must_use]
    pub fn repetitions(&self) -> u64 {
        self.repetitions
    }

    /// When the next operation is due, in milliseconds.
    #[must_use]
    pub fn deadline(&self) -> Option<u64> {
        self.recurring.deadline().filter(|_| !self.is_ending).into_iter().chain(self.queues.deadline()).min()
    }

    fn take_effects(&mut self) -> Vec<WorkerEffect> {
        self.note_effects();
        std::mem::take(&mut self.effects)
    }

    fn enqueue(&mut self, resource: &str, job: Job, delay_ms: u64) {
        self.queues.push(resource, job, self.now.monotonic_ms, delay_ms);
        self.advance(resource);
    }

    /// Begins the next job of a resource, if its turn has come.
    fn advance(&mut self, resource: &str) {
        while let Some((job, waited_ms)) = self.queues.take_next(resource, self.now.monotonic_ms) {
            match job {
                Job::Command(command) => self.call(command),
                Job::Repetition(key) => self.repeat(key),
                Job::Unconfigured(probe) => self.call_for(&probe.clone(), CallPurpose::Unconfigured(probe)),
            }
            self.waited_ms.extend(self.queues.running(resource).map(|call| (call, waited_ms)));
        }
    }

    fn repeat(&mut self, key: RecurringKey) {
        if !self.is_ending
            && let Some(operation) = self.recurring.start(&key, CallId(self.last_call + 1))
        {
            self.repetitions += 1;
            self.call_for(&operation, CallPurpose::Recurring(key));
        }
    }

    fn call(&mut self, command: Command) {
        let purpose = CallPurpose::Command(command.clone());
        match command.work.clone() {
            Work::Operation(operation) => {
                // A monitor that was ahead in the queue has only just begun to repeat.
                self.suspend_for(&operation);
                let change = self.started.operation_started(&operation);
                self.effects.extend(change.map(WorkerEffect::KeepInstance));
                let adapted = self.started.adapt(&operation);
                if operation.is_probe() && adapted != *operation {
                    let purpose = CallPurpose::ProbeAsStarted { command, adapted: Box::new(adapted.clone()) };
                    return self.call_for(&adapted, purpose);
                }
                self.call_for(&adapted, purpose);
            }
            Work::Fencing { call, .. } => {
                self.last_call += 1;
                let id = CallId(self.last_call);
                self.calls.insert(id, purpose);
                self.effects.push(WorkerEffect::Call(AgentCall { id, ..*call }));
            }
        }
    }

    /// Calls the agent of an operation. If its class is unknown, the agent counts as not installed.
    fn call_for(&mut self, operation: &Operation, purpose: CallPurpose) {
        self.last_call += 1;
        let id = CallId(self.last_call);
        self.calls.insert(id, purpose);
        let Some(mut call) = operation.call(id) else {
            let reason = format!("there are no agents of class '{}'", operation.class);
            return self.call_ended(id, unanswered(CallEnd::NotInstalled, 5, reason));
        };
        if !call.start_delay().is_zero()
            && let Some(delay) = call.parameters.remove(START_DELAY)
        {
            call.parameters.insert(PAST_START_DELAY.to_owned(), delay);
        }
        self.queues.begin_turn(operation, id, self.now.monotonic_ms);
        self.effects.push(WorkerEffect::Call(call));
    }

    /// Handles the end of a probe with the old parameters. If the instance runs, this is the result of the command. If not, the
    /// command is carried out as it is.
    fn probe_as_started_ended(&mut self, command: Command, adapted: Operation, result: CallResult) {
        self.track_instance(&adapted, &result);
        let runs = result.end != CallEnd::NotInstalled && !matches!(result.exit_status, 5 | 7);
        if self.started.has_useless_parameters(&adapted, &result) {
            self.effects.extend(self.started.forget(&adapted.resource).map(WorkerEffect::KeepInstance));
        } else if runs {
            let command = Command { work: Work::Operation(Box::new(adapted)), ..command };
            return self.report(ReportSource::Command(command), result);
        }
        let Work::Operation(operation) = command.work.clone() else { return };
        self.call_for(&operation, CallPurpose::Command(command));
    }

    /// Remembers what a result says about whether an instance runs.
    fn track_instance(&mut self, operation: &Operation, result: &CallResult) {
        let change = self.started.operation_ended(operation, result);
        self.effects.extend(change.map(WorkerEffect::KeepInstance));
    }

    fn command_ended(&mut self, command: Command, mut result: CallResult) {
        if let Work::Operation(operation) = &command.work {
            if self.started.is_needless_stop(operation, &result) {
                result = CallResult { end: CallEnd::Exited, exit_status: 0, reason: String::new(), ..result };
            }
            if operation.is_reload()
                && let Some(metadata) = operation.agent().and_then(|agent| self.metadata.get(&agent))
                && let Some(name) = self.started.missed_by_reload(operation, metadata)
            {
                let reason = format!("the agent can no longer reload the parameter {name}, so the resource restarts");
                result = CallResult { exit_status: 1, reason, ..result };
            }
            result = self.tolerate(operation, result);
            self.track_instance(operation, &result);
            self.recurring.insert(self.now, operation, &result);
            self.resume_after(operation, &result);
        }
        self.report(ReportSource::Command(command), result);
    }

    fn report(&mut self, source: ReportSource, result: CallResult) {
        self.last_report += 1;
        let operation = source.operation();
        operation.into_iter().for_each(|operation| self.note_role(operation, &result));
        let metadata = operation.and_then(Operation::agent).and_then(|agent| self.metadata.get(&agent));
        let digests = operation.zip(metadata).map(|(operation, metadata)| digests::of(operation, metadata)).unwrap_or_default();
        self.unconfirmed_recurring.extend(operation.and_then(Operation::recurring_key).map(|key| (key, self.last_report)));
        let node = self.host.as_ref().unwrap_or(&self.node).clone();
        let report = WorkerReport { node, number: self.last_report, source, result, digests };
        self.unconfirmed.insert(self.last_report, report.clone());
        self.effects.push(WorkerEffect::Report(Box::new(report)));
    }
}
