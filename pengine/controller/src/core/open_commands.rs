//! Commands that nodes are carrying out, and what follows from their results.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::executor::ActionPlace;
use super::load::{Demand, Load};
use super::{CallId, ClusterOption, Command, Document, Extension, Now, Operation, RecurringKey, Urgency, Work};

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
}

impl OpenCommand {
    fn new(purpose: Purpose, command: Command, now: Now, cluster_delay_ms: u64) -> Self {
        let due_ms = now.monotonic_ms.saturating_add(command.timeout_ms()).saturating_add(cluster_delay_ms);
        Self { purpose, command, due_ms }
    }

    fn operation(&self) -> Option<&Operation> {
        self.command.operation()
    }

    fn is_fencing(&self) -> bool {
        self.operation().is_none() && !self.command.is_inquiry()
    }

    fn demand(&self) -> Option<(Demand, Urgency)> {
        let operation = self.operation().filter(|operation| !operation.is_connection())?;
        Some((Demand::of_operation(operation), Urgency::of_operation(&operation.action)))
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
        if let Some((demand, urgency)) = open.demand() {
            self.load.add(&demand, urgency);
        }
        self.due.insert((open.due_ms, open.command.identity()));
        self.fencing += usize::from(open.is_fencing());
        self.open.insert(open.command.identity(), open);
    }

    fn remove(&mut self, identity: &Identity) -> Option<OpenCommand> {
        let open = self.open.remove(identity)?;
        if let Some((demand, urgency)) = open.demand() {
            self.load.remove(&demand, urgency);
        }
        self.due.remove(&(open.due_ms, identity.clone()));
        self.fencing -= usize::from(open.is_fencing());
        Some(open)
    }

    pub fn check_invariants(&self) {
        debug_assert_eq!(self.due.len(), self.open.len(), "each command is given up at some time");
        debug_assert_eq!(self.fencing, self.open.values().filter(|open| open.is_fencing()).count());
        debug_assert!(self.open.keys().all(|identity| !self.given_up.contains(identity)), "no command is open and given up");
    }

    /// Whether the result of a command is waited for.
    pub fn has(&self, id: CallId, node: &str) -> bool {
        self.open.contains_key(&(id, node.to_owned()))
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

    /// How many results are waited for.
    pub fn len(&self) -> usize {
        self.open.len()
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

    /// The targets of the steps of fencing whose results are waited for.
    pub fn fencing_targets(&self) -> impl Iterator<Item = &str> {
        let steps = self.open.values().filter(|open| open.is_fencing()).take(self.fencing);
        steps.map(|open| open.command.target().unwrap_or_default())
    }

    /// Forgets the commands of nodes that are gone. No transition waits for the others any more.
    pub fn begin_term(&mut self, is_online: impl Fn(&str) -> bool) {
        self.give_up(|open| !is_online(&open.command.node));
        self.given_up.retain(|(_, node)| is_online(node));
        self.delayed.retain(|(node, _)| is_online(node));
        self.open.values_mut().for_each(|open| open.purpose = Purpose::Earlier);
    }

    /// Numbers a command. With a purpose, its result is waited for.
    pub fn add(&mut self, node: String, work: Work, purpose: Option<Purpose>, document: &Document, now: Now) -> Command {
        self.last = CallId(self.last.0 + 1);
        let command = Command { id: self.last, node, work };
        if let Some(purpose) = purpose {
            self.insert(OpenCommand::new(purpose, command.clone(), now, cluster_delay_ms(document)));
        }
        command
    }

    /// Waits longer for a command. The time counts from now, because only the node knows when the agent began.
    pub fn extend(&mut self, node: &str, extension: Extension, document: &Document, now: Now) {
        let identity = (extension.command, node.to_owned());
        let Some(open) = self.open.get_mut(&identity) else { return };
        let due_ms = now.monotonic_ms.saturating_add(extension.timeout_ms.into()).saturating_add(cluster_delay_ms(document));
        self.due.remove(&(open.due_ms, identity.clone()));
        open.due_ms = open.due_ms.max(due_ms);
        self.due.insert((open.due_ms, identity));
    }

    /// Removes a command whose result has arrived. Returns what it was for, if it is known.
    pub fn finish(&mut self, command: &Command) -> Option<Purpose> {
        let identity = command.identity();
        let was_given_up = self.given_up.remove(&identity);
        self.remove(&identity).map(|open| open.purpose).or(was_given_up.then_some(Purpose::Earlier))
    }

    /// Waits no longer for the operations on a node, and returns them.
    pub fn give_up_operations_on(&mut self, node: &str) -> Vec<(Purpose, Command)> {
        self.give_up(|open| open.operation().is_some_and(|operation| operation.node == node || open.command.node == node))
    }

    /// Waits no longer for the commands whose time is over, and returns them.
    pub fn give_up_late(&mut self, now_ms: u64) -> Vec<(Purpose, Command)> {
        if self.deadline().is_none_or(|due_ms| due_ms > now_ms) { Vec::new() } else { self.give_up(|open| open.due_ms <= now_ms) }
    }

    fn give_up(&mut self, is_meant: impl Fn(&OpenCommand) -> bool) -> Vec<(Purpose, Command)> {
        let meant: Vec<Identity> = self.open.values().filter(|open| is_meant(open)).map(|open| open.command.identity()).collect();
        let given_up =
            meant.iter().filter_map(|identity| self.remove(identity)).map(|open| (open.purpose, open.command)).collect();
        self.given_up.extend(meant);
        given_up
    }

    /// Waits no longer for one command.
    pub fn give_up_command(&mut self, id: CallId, node: &str) {
        self.give_up(|open| open.command.id == id && open.command.node == node);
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
        for key in &keys {
            self.remove_delayed(node, key.clone());
        }
        keys
    }

    /// A delayed operation has its first result. Returns whether it was known.
    pub fn remove_delayed(&mut self, node: &str, key: RecurringKey) -> bool {
        self.delayed.remove(&(node.to_owned(), key))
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
