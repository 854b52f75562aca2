//! Commands that nodes are carrying out, and what follows from their results.

use std::collections::{BTreeMap, BTreeSet};

use pengine::record::is_instance;
use serde::{Deserialize, Serialize};

use super::load::{Demand, Load};
use super::{
    ActionPlace, CallEnd, CallId, CallResult, ClusterOption, Command, Core, CoreEffect, Digests, Document, Forget, Now,
    Operation, RecurringKey, ReportSource, StateChange, Work, WorkerReport,
};

/// How long a message between nodes may take if `cluster-delay` isn't configured, in milliseconds.
const CLUSTER_DELAY_MS: u64 = 60_000;

/// What identifies a command: its number and its node.
type Identity = (CallId, String);

/// Commands whose results have not arrived.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct OpenCommands {
    open: BTreeMap<Identity, OpenCommand>,
    /// The same by the moment when they are given up.
    due: BTreeSet<(u64, Identity)>,
    /// How many of them are steps of fencing.
    fencing: usize,
    /// Commands that are not waited for any longer. Their results may still arrive.
    given_up: BTreeSet<Identity>,
    last: CallId,
    load: Load,
    /// Recurring operations that begin after a delay and have no result yet, by node.
    delayed: BTreeSet<(String, RecurringKey)>,
}

/// A command whose result has not arrived.
#[derive(Debug, Clone, Serialize, Deserialize)]
struct OpenCommand {
    purpose: Purpose,
    command: Command,
    /// When the command is given up, in milliseconds.
    due_ms: u64,
    /// A state change to make after the result is recorded, because the result would undo it.
    afterwards: Option<StateChange>,
}

impl OpenCommand {
    fn new(purpose: Purpose, command: Command, now: Now, cluster_delay_ms: u64) -> Self {
        let due_ms = now.monotonic_ms.saturating_add(command.timeout_ms()).saturating_add(cluster_delay_ms);
        Self { purpose, command, due_ms, afterwards: None }
    }

    fn operation(&self) -> Option<&Operation> {
        match &self.command.work {
            Work::Operation(operation) => Some(operation),
            Work::Fencing { .. } => None,
        }
    }

    fn demand(&self) -> Option<Demand> {
        self.operation().map(Demand::of_operation)
    }
}

/// What a command is for.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub enum Purpose {
    /// An action of a transition.
    Action(ActionPlace),
    /// A step of fencing.
    Fencing,
    /// An earlier coordinator gave the command, or this one gave it up.
    Earlier,
}

/// How long a message between nodes may take, in milliseconds.
fn cluster_delay_ms(document: &Document) -> u64 {
    document.time_ms(ClusterOption::ClusterDelay).map_or(CLUSTER_DELAY_MS, u64::from)
}

impl OpenCommands {
    /// The commands that an earlier coordinator gave and whose results have not arrived.
    pub fn resume(term: u64, open: Vec<Command>, document: &Document, now: Now) -> Self {
        let delay_ms = cluster_delay_ms(document);
        let mut commands = Self {
            open: BTreeMap::new(),
            due: BTreeSet::new(),
            fencing: 0,
            load: Load::default(),
            given_up: BTreeSet::new(),
            last: CallId::before(term),
            delayed: BTreeSet::new(),
        };
        open.into_iter().for_each(|command| commands.insert(OpenCommand::new(Purpose::Earlier, command, now, delay_ms)));
        commands
    }

    fn insert(&mut self, open: OpenCommand) {
        self.remove(&open.command.identity());
        open.demand().iter().for_each(|demand| self.load.add(demand));
        self.due.insert((open.due_ms, open.command.identity()));
        self.fencing += usize::from(open.operation().is_none());
        self.open.insert(open.command.identity(), open);
    }

    fn remove(&mut self, identity: &Identity) -> Option<OpenCommand> {
        let open = self.open.remove(identity)?;
        open.demand().iter().for_each(|demand| self.load.remove(demand));
        self.due.remove(&(open.due_ms, identity.clone()));
        self.fencing -= usize::from(open.operation().is_none());
        Some(open)
    }

    /// How busy the nodes are.
    pub fn load(&self) -> &Load {
        &self.load
    }

    /// The operations of resources whose results are waited for.
    pub fn operations(&self) -> impl Iterator<Item = &Operation> {
        self.open.values().filter_map(OpenCommand::operation)
    }

    /// The number of the last command.
    pub fn last(&self) -> CallId {
        self.last
    }

    /// Whether no result is waited for.
    pub fn is_empty(&self) -> bool {
        self.open.is_empty()
    }

    /// The commands whose results are waited for.
    pub fn iter(&self) -> impl Iterator<Item = &Command> {
        self.open.values().map(|open| &open.command)
    }

    /// When the next command is given up, in milliseconds.
    pub fn deadline(&self) -> Option<u64> {
        self.due.first().map(|(due_ms, _)| *due_ms)
    }

    /// Whether the result of a step of fencing is waited for.
    pub fn has_fencing(&self) -> bool {
        self.fencing > 0
    }

    /// Forgets the commands of nodes that are gone. No transition waits for the others any more.
    pub fn begin_term(&mut self, is_online: impl Fn(&str) -> bool) {
        self.give_up(|open| !is_online(&open.command.node));
        self.given_up.retain(|(_, node)| is_online(node));
        self.delayed.retain(|(node, _)| is_online(node));
        self.open.values_mut().for_each(|open| open.purpose = Purpose::Earlier);
    }

    fn add(&mut self, node: String, work: Work, purpose: Option<Purpose>, document: &Document, now: Now) -> Command {
        self.last = CallId(self.last.0 + 1);
        let command = Command { id: self.last, node, work };
        if let Some(purpose) = purpose {
            self.insert(OpenCommand::new(purpose, command.clone(), now, cluster_delay_ms(document)));
        }
        command
    }

    /// Removes a command whose result has arrived. Returns what it was for, if it is known, and the state change to make afterwards.
    fn finish(&mut self, command: &Command) -> (Option<Purpose>, Option<StateChange>) {
        let identity = command.identity();
        let was_given_up = self.given_up.remove(&identity);
        match self.remove(&identity) {
            Some(OpenCommand { purpose, afterwards, .. }) => (Some(purpose), afterwards),
            None => (was_given_up.then_some(Purpose::Earlier), None),
        }
    }

    fn give_up(&mut self, is_meant: impl Fn(&OpenCommand) -> bool) -> Vec<OpenCommand> {
        let meant: Vec<Identity> = self.open.values().filter(|open| is_meant(open)).map(|open| open.command.identity()).collect();
        let given_up = meant.iter().filter_map(|identity| self.remove(identity)).collect();
        self.given_up.extend(meant);
        given_up
    }

    /// Waits no longer for one command.
    pub fn give_up_command(&mut self, id: CallId, node: &str) {
        self.give_up(|open| open.command.id == id && open.command.node == node);
    }

    /// Restarts instances of these primitives that are just starting or reloading. Their results would record parameters that are up to
    /// date, so the restart is requested after that.
    pub fn restart_after_start(&mut self, primitives: &[String]) {
        for open in self.open.values_mut() {
            let Work::Operation(operation) = &open.command.work else { continue };
            let is_start = operation.is_reload() || operation.action == "start";
            if is_start && primitives.iter().any(|primitive| is_instance(&operation.resource, primitive)) {
                let (primitives, node) = (vec![operation.resource.clone()], Some(operation.node.clone()));
                open.afterwards = Some(StateChange::Forgotten { primitives, node, what: Forget::Parameters });
            }
        }
    }

    /// Remembers a recurring operation that begins after a delay.
    pub fn add_delayed(&mut self, node: String, key: RecurringKey) {
        self.delayed.insert((node, key));
    }

    /// Removes the delayed operations of a resource on a node, and returns them.
    pub fn take_delayed_of(&mut self, node: &str, resource: &str) -> Vec<RecurringKey> {
        let first = (node.to_owned(), RecurringKey { resource: resource.to_owned(), action: String::new(), interval_ms: 0 });
        let own = self.delayed.range(first..).take_while(|(on, key)| on == node && key.resource == resource);
        let keys: Vec<RecurringKey> = own.map(|(_, key)| key.clone()).collect();
        keys.iter().for_each(|key| self.remove_delayed(node, key.clone()));
        keys
    }

    /// A delayed operation has its first result.
    pub fn remove_delayed(&mut self, node: &str, key: RecurringKey) {
        self.delayed.remove(&(node.to_owned(), key));
    }

    /// Removes the delayed operations that are not wanted any more, and returns them.
    pub fn remove_unwanted_delayed(&mut self, wanted: impl Iterator<Item = Operation>) -> BTreeSet<(String, RecurringKey)> {
        if self.delayed.is_empty() {
            return BTreeSet::new();
        }
        let wanted = wanted.filter_map(|operation| Some((operation.node.clone(), operation.recurring_key()?)));
        let wanted: BTreeSet<(String, RecurringKey)> = wanted.collect();
        let (unwanted, delayed) =
            std::mem::take(&mut self.delayed).into_iter().partition(|operation| !wanted.contains(operation));
        self.delayed = delayed;
        unwanted
    }
}

impl Core {
    /// Commands a node to do something. With a purpose, the result is waited for.
    pub(super) fn command(&mut self, node: String, work: Work, purpose: Option<Purpose>) {
        let command = self.commands.add(node, work, purpose, &self.document, self.now);
        self.emit(CoreEffect::Command(Box::new(command)));
    }

    /// Handles what a worker reports.
    pub(super) fn handle_report(&mut self, report: WorkerReport) {
        self.emit(CoreEffect::ReportHandled { node: report.node.clone(), number: report.number });
        let WorkerReport { node, source, result, digests, .. } = report;
        match source {
            // A history on a fenced node would be a reason to fence it again.
            _ if source.operation().is_some() && self.shared.fencing.is_fenced(&node) => {}
            ReportSource::Recurring { operation, is_first } => {
                self.handle_recurring_result(*operation, is_first, result, digests)
            }
            ReportSource::Command(command) => {
                let (purpose, afterwards) = self.commands.finish(&command);
                if let Some(purpose) = purpose {
                    self.handle_result(purpose, command, result, digests);
                }
                if let Some(change) = afterwards {
                    self.change_state(change);
                    self.request_decision("somebody requested a restart");
                }
            }
        }
    }

    fn handle_result(&mut self, purpose: Purpose, command: Command, result: CallResult, digests: Digests) {
        match (purpose, command.work) {
            (Purpose::Action(place), Work::Operation(operation)) => self.handle_action_result(place, *operation, result, digests),
            (_, Work::Operation(operation)) => self.handle_earlier_result(*operation, result, digests),
            (_, work @ Work::Fencing { .. }) => self.handle_fencing_result(&Command { work, ..command }, &result),
        }
    }

    /// Waits no longer for the operations on a node that was fenced.
    pub(super) fn give_up_operations_on(&mut self, node: &str) {
        for open in self.commands.give_up(|open| open.operation().is_some() && open.command.node == node) {
            if let Purpose::Action(place) = open.purpose {
                self.end_action(place, false);
            }
            self.request_decision(&format!("{node} was fenced during {}", open.command.key()));
        }
    }

    /// Counts commands as timed out whose results are late. The worker ends an agent when its time is over, so that only a message can be
    /// missing.
    pub(super) fn give_up_late_commands(&mut self) {
        let now_ms = self.now.monotonic_ms;
        if self.commands.deadline().is_none_or(|due_ms| due_ms > now_ms) {
            return;
        }
        for OpenCommand { purpose, command, .. } in self.commands.give_up(|open| open.due_ms <= now_ms) {
            let result = CallResult {
                end: CallEnd::TimedOut,
                exit_status: 1,
                reason: format!("no answer of {} in time", command.node),
                output: String::new(),
                exec_ms: 0,
                queue_ms: 0,
            };
            self.handle_result(purpose, command, result, Digests::default());
        }
    }
}
