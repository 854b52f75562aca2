//! The part of a node that works. It calls agents as commanded, repeats recurring operations, and keeps each report until the
//! coordinator has handled it. It is pure: events go in, effects come out.

mod digests;
mod recurring;
mod started;

use std::collections::{BTreeMap, HashMap};

use pengine::record::is_instance;

use crate::core::{
    Agent, AgentCall, AgentMetadata, CallEnd, CallId, CallResult, Command, Now, Operation, RecurringKey, ReportSource,
    StateChange, Work, WorkerReport,
};

pub use started::{InstanceChange, StartedInstance};

use recurring::{ChangedResult, RecurringOperations};
use started::StartedInstances;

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
#[derive(Debug)]
pub struct Worker {
    node: String,
    now: Now,
    last_call: u64,
    /// Running calls, by the numbers that the executor has.
    calls: BTreeMap<CallId, CallPurpose>,
    recurring: RecurringOperations,
    started: StartedInstances,
    /// The meta-data of agents.
    metadata: HashMap<Agent, AgentMetadata>,
    last_report: u64,
    /// Reports that the coordinator has not handled, by number.
    unconfirmed: BTreeMap<u64, WorkerReport>,
    /// The daemon is ending, and nothing new starts.
    is_ending: bool,
    repetitions: u64,
    effects: Vec<WorkerEffect>,
}

/// What a call is for.
#[derive(Debug, Clone)]
enum CallPurpose {
    Command(Command),
    Recurring(RecurringKey),
    /// Probe an instance with the parameters that it was started with, though the command has others.
    ProbeAsStarted {
        command: Command,
        adapted: Box<Operation>,
    },
    /// Probe an instance that isn't configured any more.
    Unconfigured(Box<Operation>),
}

impl Worker {
    /// A worker that runs nothing yet.
    #[must_use]
    pub fn new(node: String) -> Self {
        Self {
            node,
            now: Now::default(),
            last_call: 0,
            calls: BTreeMap::new(),
            recurring: RecurringOperations::default(),
            started: StartedInstances::default(),
            metadata: HashMap::new(),
            last_report: 0,
            unconfirmed: BTreeMap::new(),
            is_ending: false,
            repetitions: 0,
            effects: Vec::new(),
        }
    }

    /// Restores the instances that an earlier run of the daemon has started.
    pub fn restore_instances(&mut self, instances: Vec<StartedInstance>) {
        self.started = StartedInstances::new(instances);
    }

    /// Probes started instances that aren't configured any more. The coordinator gets reports of those that run.
    pub fn look_for_unconfigured(&mut self, now: Now, is_configured: impl Fn(&str) -> bool) -> Vec<WorkerEffect> {
        self.now = now;
        let unconfigured = self.started.iter().filter(|instance| !is_configured(&instance.resource));
        let probes: Vec<Operation> = unconfigured.map(|instance| instance.probe(&self.node)).collect();
        for probe in probes {
            self.call_for(&probe, CallPurpose::Unconfigured(Box::new(probe.clone())));
        }
        self.take_effects()
    }

    /// Carries out a command.
    pub fn handle_command(&mut self, now: Now, command: Command) -> Vec<WorkerEffect> {
        self.now = now;
        if let Work::Operation(operation) = &command.work {
            if operation.action == "stop" {
                // The monitor must not report the stopped resource as failed.
                self.stop_repeating(&operation.resource, |key| key.resource == operation.resource);
            }
            if self.recurring.waits_for_first_call(operation) {
                return self.take_effects();
            }
            if let Some(recurring) = operation.recurring_key() {
                self.stop_repeating(&operation.resource, |key| *key == recurring);
                if operation.start_delay_ms() > 0 {
                    self.recurring.insert_delayed(now, operation, operation.start_delay_ms());
                    return self.take_effects();
                }
            }
        }
        self.call(CallPurpose::Command(command));
        self.take_effects()
    }

    /// Stores the meta-data of an agent.
    pub fn set_metadata(&mut self, agent: Agent, metadata: AgentMetadata) {
        self.metadata.insert(agent, metadata);
    }

    /// Handles the end of a call.
    pub fn handle_result(&mut self, now: Now, call: CallId, result: CallResult) -> Vec<WorkerEffect> {
        self.now = now;
        match self.calls.remove(&call) {
            Some(CallPurpose::Command(command)) => self.command_ended(command, result),
            Some(CallPurpose::ProbeAsStarted { command, adapted }) => self.probe_as_started_ended(command, *adapted, result),
            Some(CallPurpose::Unconfigured(operation)) => {
                self.track_instance(&operation, &result);
                if result.end == CallEnd::Exited && !matches!(result.exit_status, 5 | 7) {
                    self.report(ReportSource::Recurring { operation, is_first: false }, result);
                }
            }
            Some(CallPurpose::Recurring(key)) => {
                if let Some(ChangedResult { operation, is_first }) = self.recurring.handle_result(now, &key, call, &result) {
                    self.report(ReportSource::Recurring { operation: Box::new(operation), is_first }, result);
                }
            }
            None => {}
        }
        self.take_effects()
    }

    /// Starts the recurring operations that are due.
    pub fn tick(&mut self, now: Now) -> Vec<WorkerEffect> {
        self.now = now;
        while !self.is_ending
            && let Some(operation) = self.recurring.start_due(now, CallId(self.last_call + 1))
        {
            let Some(key) = operation.recurring_key() else { continue };
            self.repetitions += 1;
            self.call_for(&self.started.adapt(&operation), CallPurpose::Recurring(key));
        }
        self.take_effects()
    }

    /// Handles a change of the state, which may end calls and recurring operations.
    pub fn handle_state_change(&mut self, change: &StateChange) -> Vec<WorkerEffect> {
        let is_here = |node: &str| node.eq_ignore_ascii_case(&self.node);
        match change {
            StateChange::RecurringCancelled { node, key } if is_here(node) => self.stop_repeating(&key.resource, |at| at == key),
            StateChange::Fenced { node } => self.stop_fencing(node),
            StateChange::Forgotten { primitives, .. } if change.forgets_history_on(&self.node) => {
                for primitive in primitives {
                    self.stop_repeating(primitive, |key| is_instance(&key.resource, primitive));
                }
            }
            _ => {}
        }
        self.take_effects()
    }

    /// After a node was fenced, cancels other calls that fence it, so that their devices are free.
    fn stop_fencing(&mut self, node: &str) {
        let is_about_it = |purpose: &CallPurpose| {
            let CallPurpose::Command(Command { work: Work::Fencing { call, .. }, .. }) = purpose else { return false };
            call.parameters.get(AgentCall::TARGET).is_some_and(|target| target.eq_ignore_ascii_case(node))
        };
        let calls = self.calls.iter().filter(|(_, purpose)| is_about_it(purpose)).map(|(&id, _)| WorkerEffect::Cancel(id));
        self.effects.extend(calls);
    }

    /// Forgets a report that the coordinator has handled.
    pub fn confirm_report(&mut self, number: u64) {
        self.unconfirmed.remove(&number);
    }

    /// Reports that the coordinator has not handled.
    pub fn unconfirmed_reports(&self) -> impl Iterator<Item = &WorkerReport> {
        self.unconfirmed.values()
    }

    /// Commands that have begun, and whose results the coordinator has not handled.
    pub fn open_commands(&self) -> impl Iterator<Item = &Command> {
        let running = self.calls.values().filter_map(|purpose| match purpose {
            CallPurpose::Command(command) | CallPurpose::ProbeAsStarted { command, .. } => Some(command),
            CallPurpose::Recurring(_) | CallPurpose::Unconfigured(_) => None,
        });
        let ended = self.unconfirmed.values().filter_map(|report| match &report.source {
            ReportSource::Command(command) => Some(command),
            ReportSource::Recurring { .. } => None,
        });
        running.chain(ended)
    }

    /// Starts no more recurring operations. Running calls continue.
    pub fn stop_starting(&mut self) {
        self.is_ending = true;
    }

    /// Whether nothing runs here that this worker or an earlier one has started or found.
    #[must_use]
    pub fn runs_nothing(&self) -> bool {
        self.started.iter().next().is_none()
    }

    /// Whether no call is under way.
    #[must_use]
    pub fn is_idle(&self) -> bool {
        self.calls.is_empty()
    }

    /// How often recurring operations were repeated.
    #[must_use]
    pub fn repetitions(&self) -> u64 {
        self.repetitions
    }

    /// When the next operation is due, in milliseconds.
    #[must_use]
    pub fn deadline(&self) -> Option<u64> {
        if self.is_ending { None } else { self.recurring.deadline() }
    }

    fn take_effects(&mut self) -> Vec<WorkerEffect> {
        std::mem::take(&mut self.effects)
    }

    fn stop_repeating(&mut self, prefix: &str, is_meant: impl Fn(&RecurringKey) -> bool) {
        let calls = self.recurring.remove(prefix, is_meant);
        self.effects.extend(calls.into_iter().map(WorkerEffect::Cancel));
    }

    fn call(&mut self, purpose: CallPurpose) {
        let CallPurpose::Command(command) = &purpose else { return };
        match command.work.clone() {
            Work::Operation(operation) => {
                let change = self.started.operation_started(&operation);
                self.effects.extend(change.map(WorkerEffect::KeepInstance));
                let adapted = self.started.adapt(&operation);
                if operation.is_probe() && adapted != *operation {
                    let purpose = CallPurpose::ProbeAsStarted { command: command.clone(), adapted: Box::new(adapted.clone()) };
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
        match operation.call(id) {
            Some(call) => self.effects.push(WorkerEffect::Call(call)),
            None => {
                let reason = format!("there are no agents of class '{}'", operation.class);
                let result = CallResult {
                    end: CallEnd::NotInstalled,
                    exit_status: 5,
                    reason,
                    output: String::new(),
                    exec_ms: 0,
                    queue_ms: 0,
                };
                let effects = std::mem::take(&mut self.effects);
                let further = self.handle_result(self.now, id, result);
                self.effects = [effects, further].concat();
            }
        }
    }

    /// Handles the end of a probe with the old parameters. If the instance runs, this is the result of the command. If not, the
    /// command is carried out as it is.
    fn probe_as_started_ended(&mut self, command: Command, adapted: Operation, result: CallResult) {
        self.track_instance(&adapted, &result);
        let runs = result.end != CallEnd::NotInstalled && !matches!(result.exit_status, 5 | 7);
        if runs {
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
            self.track_instance(operation, &result);
            self.recurring.insert(self.now, operation, &result);
        }
        self.report(ReportSource::Command(command), result);
    }

    fn report(&mut self, source: ReportSource, result: CallResult) {
        self.last_report += 1;
        let operation = source.operation();
        let metadata = operation.and_then(Operation::agent).and_then(|agent| self.metadata.get(&agent));
        let digests = operation.zip(metadata).map(|(operation, metadata)| digests::of(operation, metadata)).unwrap_or_default();
        let report = WorkerReport { node: self.node.clone(), number: self.last_report, source, result, digests };
        self.unconfirmed.insert(self.last_report, report.clone());
        self.effects.push(WorkerEffect::Report(Box::new(report)));
    }
}
