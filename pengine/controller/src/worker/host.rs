//! The workers of a cluster node: its own, and one for each remote node that it is connected to.
//!
//! A connection is a resource of the node's own worker. Its results open and close the worker of the remote node. All reports are
//! numbered together, so the coordinator learns of a lost connection in the right order.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::exits::Exits;
use super::{CallPurpose, StartedInstance, Worker, WorkerEffect, unanswered};
use crate::core::{
    Agent, AgentCall, AgentMetadata, CallEnd, CallId, CallResult, ChannelEnd, ChannelEvent, Command, Document, Now, Operation,
    ProcessExit, ReportSource, SharedState, StateChange, WorkerReport,
};

/// The numbers of calls have the number of their connection above this bit.
const CONNECTION_BIT: u32 = 40;

/// The workers of a cluster node.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Host {
    own: Worker,
    remotes: BTreeMap<String, Remote>,
    /// How many connections there were.
    connections: u64,
    /// Only a daemon learns of exits, and it saves no host.
    #[serde(skip)]
    exits: Exits,
}

/// A remote node that is connected.
#[derive(Debug, Clone, Serialize, Deserialize)]
struct Remote {
    worker: Worker,
    /// The operation that has opened the connection.
    opened_by: Operation,
    /// Another node is about to take the connection over (REMOTE-27).
    is_moving: bool,
    /// The worker knows what earlier hosts have started.
    has_instances: bool,
}

/// The workers that a change of the state concerns.
pub(crate) enum Concerned<'c> {
    None,
    /// That of this node.
    One(&'c str),
    All,
}

impl Host {
    /// A node that runs nothing yet.
    #[must_use]
    pub fn new(node: String) -> Self {
        Self { own: Worker::new(node), remotes: BTreeMap::new(), connections: 0, exits: Exits::default() }
    }

    /// The worker of the node itself.
    #[must_use]
    pub fn own(&self) -> &Worker {
        &self.own
    }

    /// The same, to keep its memo and to continue from one.
    pub fn own_mut(&mut self) -> &mut Worker {
        &mut self.own
    }

    /// All workers.
    pub fn workers(&self) -> impl Iterator<Item = &Worker> {
        std::iter::once(&self.own).chain(self.remotes.values().map(|remote| &remote.worker))
    }

    pub(super) fn workers_mut(&mut self) -> impl Iterator<Item = &mut Worker> {
        std::iter::once(&mut self.own).chain(self.remotes.values_mut().map(|remote| &mut remote.worker))
    }

    /// The worker for this node, or for a remote node that it is connected to.
    pub(crate) fn worker_of(&self, node: &str) -> Option<&Worker> {
        self.workers().find(|worker| worker.node == node)
    }

    /// See [`Worker::restore_instances`].
    pub fn restore_instances(&mut self, instances: Vec<StartedInstance>) {
        self.own.restore_instances(instances);
    }

    /// See [`Worker::look_for_unconfigured`].
    pub fn look_for_unconfigured(&mut self, now: Now, is_configured: impl Fn(&str) -> bool) -> Vec<WorkerEffect> {
        self.own.look_for_unconfigured(now, is_configured)
    }

    /// Carries out a command, here or on a remote node.
    pub fn handle_command(&mut self, now: Now, command: Command, shared: &SharedState) -> Vec<WorkerEffect> {
        let node = command.place().to_owned();
        if node == self.own.node {
            let stop = command.operation().filter(|operation| operation.is_connection() && operation.action == "stop");
            let mut effects = stop.map(|stop| self.close(&stop.resource)).unwrap_or_default();
            effects.extend(self.own.handle_command(now, command));
            return effects;
        }
        let Some(remote) = self.remotes.get_mut(&node) else {
            let reason = format!("{} has no connection to {node}", self.own.node);
            self.own.report(ReportSource::Command(command), unanswered(CallEnd::Error, 1, reason));
            return self.own.take_effects();
        };
        if !std::mem::replace(&mut remote.has_instances, true) {
            remote.worker.restore_instances(shared.remotes.instances_on(&node).cloned().collect());
        }
        self.on_remote(&node, |worker| worker.handle_command(now, command))
    }

    /// Handles the end of a call.
    pub fn handle_result(&mut self, now: Now, call: CallId, result: CallResult) -> Vec<WorkerEffect> {
        let connection = call.0 >> CONNECTION_BIT;
        if connection > 0 {
            let caller = self.remotes.iter().find(|(_, remote)| remote.worker.last_call >> CONNECTION_BIT == connection);
            let Some(node) = caller.map(|(node, _)| node.clone()) else { return Vec::new() };
            return self.on_remote(&node, |worker| worker.handle_result(now, call, result));
        }
        let operation = self.own.operation_of(call).filter(|operation| operation.is_connection()).cloned();
        let mut effects = operation.map(|operation| self.follow_connection(operation, &result)).unwrap_or_default();
        effects.extend(self.own.handle_result(now, call, result));
        effects
    }

    fn follow_connection(&mut self, operation: Operation, result: &CallResult) -> Vec<WorkerEffect> {
        let (node, succeeded) = (operation.resource.clone(), result.is_success());
        match operation.action.as_str() {
            _ if result.end == CallEnd::Cancelled => Vec::new(),
            "start" | "migrate_from" if succeeded => self.open(operation),
            "monitor" if succeeded && operation.is_probe() && !self.remotes.contains_key(&node) => self.open(operation),
            "monitor" if !succeeded => self.close(&node),
            // A probe ends a move that was given up (REMOTE-56).
            "migrate_to" | "monitor" if operation.interval_ms == 0 => {
                self.remotes.entry(node).and_modify(|remote| remote.is_moving = succeeded && !operation.is_probe());
                Vec::new()
            }
            _ => Vec::new(),
        }
    }

    fn open(&mut self, opened_by: Operation) -> Vec<WorkerEffect> {
        let node = opened_by.resource.clone();
        let effects = self.close(&node);
        self.connections += 1;
        let worker = Worker {
            host: Some(self.own.node.clone()),
            last_call: self.connections << CONNECTION_BIT,
            metadata: self.own.metadata.clone(),
            is_ending: self.own.is_ending,
            ..Worker::new(node.clone())
        };
        self.remotes.insert(node, Remote { worker, opened_by, is_moving: false, has_instances: false });
        effects
    }

    /// Ends the worker of a remote node. The coordinator gives up its commands, but still gets the results that it has.
    fn close(&mut self, node: &str) -> Vec<WorkerEffect> {
        let Some(Remote { worker, .. }) = self.remotes.remove(node) else { return Vec::new() };
        self.own.unconfirmed.extend(worker.unconfirmed);
        self.own.repetitions += worker.repetitions;
        worker.calls.into_keys().map(WorkerEffect::Cancel).collect()
    }

    /// Handles what has happened on the channel to a remote node.
    pub fn handle_channel_event(&mut self, now: Now, node: &str, event: ChannelEvent) -> Vec<WorkerEffect> {
        let Some(remote) = self.remotes.get_mut(node) else { return Vec::new() };
        let end = match event {
            ChannelEvent::Ended(end) => end,
            ChannelEvent::ProcessExited(exit) => {
                self.exits.note(now, &mut remote.worker, exit);
                return Vec::new();
            }
        };
        let is_expected = remote.is_moving && end == ChannelEnd::Superseded;
        let connection = remote.opened_by.clone();
        let mut effects = self.close(node);
        if !is_expected {
            self.own.report_failure(connection, end.result());
            effects.extend(self.own.take_effects());
        }
        effects
    }

    /// Lets the worker of a remote node do something.
    fn on_remote(&mut self, node: &str, act: impl FnOnce(&mut Worker) -> Vec<WorkerEffect>) -> Vec<WorkerEffect> {
        let Some(Remote { worker, .. }) = self.remotes.get_mut(node) else { return Vec::new() };
        worker.last_report = self.own.last_report;
        let mut effects = act(worker);
        self.own.last_report = worker.last_report;
        self.own.warnings.append(&mut worker.warnings);
        effects.retain_mut(|effect| {
            if let WorkerEffect::Call(call) = effect {
                call.parameters.insert(AgentCall::REMOTE.to_owned(), node.to_owned());
            }
            // The shared state has the instances of remote nodes, because any node may be their next host.
            !matches!(effect, WorkerEffect::KeepInstance(_))
        });
        effects
    }

    /// Lets the node's own worker and those of some remote nodes do something.
    fn on_all(
        &mut self,
        is_meant: impl Fn(&Worker) -> bool,
        act: impl Fn(&mut Worker) -> Vec<WorkerEffect>,
    ) -> Vec<WorkerEffect> {
        let mut effects = act(&mut self.own);
        let meant = self.remotes.iter().filter(|(_, remote)| is_meant(&remote.worker));
        for node in meant.map(|(node, _)| node.clone()).collect::<Vec<_>>() {
            effects.extend(self.on_remote(&node, &act));
        }
        effects
    }

    /// Starts the operations that are due. The document says which monitors may run early.
    pub fn tick(&mut self, now: Now, document: &Document) -> Vec<WorkerEffect> {
        let mut exits = std::mem::take(&mut self.exits);
        let warnings = exits.judge(now, document, self.workers_mut());
        self.exits = exits;
        self.own.warnings.extend(warnings);
        self.on_all(|worker| worker.deadline().is_some_and(|due_ms| due_ms <= now.monotonic_ms), |worker| worker.tick(now))
    }

    /// Handles a change of the state, which may end calls and recurring operations.
    pub fn handle_state_change(&mut self, change: &StateChange) -> Vec<WorkerEffect> {
        let is_meant = |worker: &Worker| match Self::concerned_by(change) {
            Concerned::None => false,
            Concerned::One(node) => node == worker.node,
            Concerned::All => true,
        };
        self.on_all(is_meant, |worker| worker.handle_state_change(change))
    }

    /// Sets the time for a change of the state. A worker that is not due gets no ticks.
    pub(crate) fn set_time(&mut self, now: Now) {
        for worker in self.workers_mut() {
            worker.now = now;
        }
    }

    pub(crate) fn concerned_by(change: &StateChange) -> Concerned<'_> {
        match change {
            StateChange::RecurringCancelled { node, .. } | StateChange::HistoriesRemoved { node, .. } => Concerned::One(node),
            StateChange::Forgotten { .. } | StateChange::FailuresForgotten { .. } | StateChange::Fenced { .. } => Concerned::All,
            _ => Concerned::None,
        }
    }

    /// A process of a resource has exited on this node. That may make its monitor due (EXEC-32).
    pub fn note_exit(&mut self, now: Now, exit: ProcessExit) {
        self.exits.note(now, &mut self.own, exit);
    }

    /// Stores the meta-data of an agent. Remote nodes are taken to have the same agents as their host (REMOTE-17).
    pub fn set_metadata(&mut self, agent: &Agent, metadata: &AgentMetadata) {
        self.workers_mut().for_each(|worker| worker.set_metadata(agent.clone(), metadata.clone()));
    }

    /// Forgets a report that the coordinator has handled.
    pub fn confirm_report(&mut self, number: u64) {
        if let Some(worker) = self.workers_mut().find(|worker| worker.unconfirmed.contains_key(&number)) {
            worker.confirm_report(number);
        }
    }

    /// Reports that the coordinator has not handled, in their order.
    #[must_use]
    pub fn unconfirmed_reports(&self) -> Vec<&WorkerReport> {
        let mut reports: Vec<&WorkerReport> = self.workers().flat_map(Worker::unconfirmed_reports).collect();
        reports.sort_by_key(|report| report.number);
        reports
    }

    /// See [`Worker::stop_starting`].
    pub fn stop_starting(&mut self) {
        self.workers_mut().for_each(Worker::stop_starting);
    }

    /// Takes the lines for the log.
    pub fn take_warnings(&mut self) -> Vec<String> {
        self.own.take_warnings()
    }

    /// Whether no call is under way, and no command waits.
    #[must_use]
    pub fn is_idle(&self) -> bool {
        self.workers().all(Worker::is_idle)
    }

    /// How often recurring operations were repeated.
    #[must_use]
    pub fn repetitions(&self) -> u64 {
        self.workers().map(Worker::repetitions).sum()
    }

    /// When the next operation is due, in milliseconds.
    #[must_use]
    pub fn deadline(&self) -> Option<u64> {
        self.workers().filter_map(Worker::deadline).chain(self.exits.deadline()).min()
    }
}

impl Worker {
    /// The operation that a running call is for, if its result still counts.
    fn operation_of(&self, call: CallId) -> Option<&Operation> {
        match self.calls.get(&call)? {
            CallPurpose::Recurring(key) => self.recurring.running(key, call),
            CallPurpose::Command(command) | CallPurpose::ProbeAsStarted { command, .. } => command.operation(),
            CallPurpose::Cancelled(_) | CallPurpose::Unconfigured(_) => None,
        }
    }

    /// Reports a failure of a resource at once: as that of its monitor if it has one, so that its `on-fail` applies (REMOTE-26).
    fn report_failure(&mut self, started_by: Operation, result: CallResult) {
        let monitors = self.recurring.of(&started_by.resource);
        let monitor = monitors.first().and_then(|key| self.recurring.note_failure(key, &result));
        let operation = monitor.unwrap_or_else(|| started_by.as_reported_failure());
        self.report(ReportSource::Recurring { operation: Box::new(operation), is_first: false }, result);
    }
}
