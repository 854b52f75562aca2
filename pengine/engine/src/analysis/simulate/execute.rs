//! Carries a transition out on a CIB (SIM section 9).

use rustc_hash::FxHashMap;
use smol_str::SmolStr;

use super::agent::{AgentAttributes, find_or_add_history};
use super::inject::{ORIGIN, count_failure, is_fatal};
use super::specification::exit_status;
use super::worklist::Worklist;
use super::{Complaint, Event, SimulateError};
use crate::analysis::record::{Failure, Outcome, StatusSection, TransitionKey, remembers_failures};
use crate::cib::Cib;
use crate::model::{ActionId, Cluster, NodeId, SchedulerState, Task};
use crate::plan::selection::inputs::Selection;
use crate::transition::{ActionWork, AgentCall, ExecutableAction, resource_element};

/// Actions with this priority run even after a failure.
const INFINITE_PRIORITY: i32 = 1_000_000;

/// The options for carrying out a transition.
#[derive(Debug, Clone, Copy, Default)]
pub struct ExecutionOptions<'a> {
    /// Operations that fail: `RESOURCE_TASK_INTERVAL@NODE=STATUS`. The first match counts.
    pub failures: &'a [String],
    /// Whether nodes that are used but not configured are added to the configuration.
    pub invents_nodes: bool,
    /// The real time in seconds since the epoch, which goes into the history.
    pub real_now: i64,
    /// Whether deleted histories, cleared failures, ended monitors and the state of stopped guest nodes are removed, and fenced remote nodes are
    /// marked, as in a real cluster. `crm_simulate` does neither (SIM-112, SIM-115).
    pub forgets: bool,
}

/// The result of carrying out a transition.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Execution {
    /// The steps in order.
    pub events: Vec<Event>,
    /// Whether all actions ran, or a failure ended the transition.
    pub complete: bool,
}

/// A transition that is ready to be carried out. It doesn't borrow from the CIB that it was planned from.
#[derive(Debug, Clone)]
pub struct PlannedTransition {
    actions: Vec<ExecutableAction>,
    worklist: Worklist,
}

impl PlannedTransition {
    /// Takes the selected actions.
    pub fn of(run: &SchedulerState<'_>, selection: &Selection) -> Self {
        Self { actions: ExecutableAction::all(run, selection), worklist: Worklist::new(selection) }
    }

    /// Adds orderings to those of its selection. Each has the numbers of the first and of the later action.
    pub fn add_orderings(&mut self, selection: &Selection, orderings: &[(u32, u32)]) {
        let numbered = self.actions.iter().enumerate().map(|(index, action)| (action.number(), (index, action.action)));
        let actions: FxHashMap<u32, (usize, ActionId)> = numbered.collect();
        let mut inputs: FxHashMap<usize, Vec<ActionId>> = FxHashMap::default();
        for (&(_, first), &(then, _)) in orderings.iter().filter_map(|(first, then)| actions.get(first).zip(actions.get(then))) {
            inputs.entry(then).or_default().push(first);
        }
        self.worklist = Worklist::with_inputs(selection, &inputs);
    }

    /// The actions in the order of the synapses.
    pub fn actions(&self) -> &[ExecutableAction] {
        &self.actions
    }
}

/// Carries a transition out, and writes the results into the CIB.
///
/// # Errors
///
/// If the state of a node is ambiguous or missing.
pub fn execute(
    cib: &mut Cib,
    cluster: &Cluster,
    transition: PlannedTransition,
    options: ExecutionOptions<'_>,
) -> Result<Execution, SimulateError> {
    let PlannedTransition { actions, mut worklist } = transition;
    let section = StatusSection::new(cib, options.invents_nodes);
    let mut executor = Executor { section, cluster, options, events: Vec::with_capacity(actions.len()) };
    let (mut abort_priority, mut executed) = (0, 0);
    while let Some(index) = worklist.next() {
        let Some(action) = actions.get(index) else { continue };
        if !matches!(action.work, ActionWork::Nothing) && action.priority < abort_priority {
            continue;
        }
        executed += 1;
        let result = executor.carry_out(action, None)?;
        if result != ActionResult::Done {
            abort_priority = INFINITE_PRIORITY;
        }
        let urgent = |at: usize| actions.get(at).is_some_and(|at| at.priority >= INFINITE_PRIORITY);
        match result {
            ActionResult::Done => worklist.confirm(action.action, |_| true),
            ActionResult::Failed => worklist.confirm(action.action, urgent),
            ActionResult::Refused => {}
        }
    }
    executor.section.finish();
    let complete = executed == actions.len() || abort_priority > 0;
    Ok(Execution { events: executor.events, complete })
}

/// Carries a transition out as a cluster does if all actions take the same time: those that are ready run together, and a failure
/// ends the transition only after them. So does the fencing of a member, because the members change, and an action that
/// `interrupts`. `crm_simulate` runs one action after the other instead.
///
/// An action that `is_left_out` never ends. What waits for it doesn't run; all else does. `refusal` gives the exit status of an
/// agent that fails by itself.
///
/// # Errors
///
/// Those of [`execute`].
pub fn execute_in_waves(
    cib: &mut Cib,
    cluster: &Cluster,
    transition: PlannedTransition,
    options: ExecutionOptions<'_>,
    is_left_out: impl Fn(&ExecutableAction) -> bool,
    interrupts: impl Fn(&ExecutableAction) -> bool,
    mut refusal: impl FnMut(&ExecutableAction) -> Option<i32>,
) -> Result<Vec<Event>, SimulateError> {
    let PlannedTransition { actions, mut worklist } = transition;
    let section = StatusSection::new(cib, options.invents_nodes);
    let mut executor = Executor { section, cluster, options, events: Vec::with_capacity(actions.len()) };
    let (mut wave, mut is_aborted) = (Vec::new(), false);
    loop {
        while let Some(action) = worklist.next().and_then(|index| actions.get(index)) {
            // The controller does these itself, and they take no time.
            let is_instant = matches!(action.work, ActionWork::Cluster) || matches!(action.task, Task::Cancel | Task::Delete);
            if matches!(action.work, ActionWork::Nothing) || is_instant && !is_aborted {
                executor.carry_out(action, None)?;
                worklist.confirm(action.action, |_| true);
            } else if (!is_aborted || action.task == Task::Notify && action.priority >= INFINITE_PRIORITY) && !is_left_out(action)
            {
                wave.push(action);
            }
        }
        if wave.is_empty() {
            executor.section.finish();
            return Ok(executor.events);
        }
        // Nothing is recorded for a node after its fencing.
        wave.sort_by_key(|action| action.fence_target().is_some());
        for action in wave.drain(..) {
            let is_done = executor.carry_out(action, refusal(action))? == ActionResult::Done;
            if is_done {
                worklist.confirm(action.action, |_| true);
            }
            let is_member = |node: NodeId| cluster[node].online && !cluster[node].is_remote_kind();
            is_aborted |= !is_done || action.fence_target().is_some_and(is_member) || interrupts(action);
        }
    }
}

/// The result of carrying out one action.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ActionResult {
    Done,
    Failed,
    /// The action could not start (SIM-113).
    Refused,
}

struct Executor<'a> {
    section: StatusSection<'a>,
    cluster: &'a Cluster,
    options: ExecutionOptions<'a>,
    events: Vec<Event>,
}

impl Executor<'_> {
    fn carry_out(&mut self, action: &ExecutableAction, refusal: Option<i32>) -> Result<ActionResult, SimulateError> {
        let names = Names::of(self.cluster, action);
        match &action.work {
            ActionWork::Nothing => {
                self.remove_records(action, &names)?;
                let node = action.node.map(|_| names.node.into());
                self.events.push(Event::Pseudo { key: action.key.clone(), node });
            }
            ActionWork::Cluster => {
                self.remove_records(action, &names)?;
                let resource = action.resource.map(|_| names.id.into());
                self.events.push(Event::Cluster { operation: names.operation.into(), resource, node: names.node.into() });
            }
            ActionWork::Fence(word) => self.fence(action, &names, word)?,
            ActionWork::Agent(call) => return self.call_agent(action, call, &names, refusal),
        }
        Ok(ActionResult::Done)
    }

    /// Fences a node: marks it as down, and removes its histories and attributes. Unfencing changes nothing (SIM-116).
    fn fence(&mut self, action: &ExecutableAction, names: &Names<'_>, word: &SmolStr) -> Result<(), SimulateError> {
        if !word.eq_ignore_ascii_case("on") {
            let state = self.section.node_state(names.node, names.node_id)?;
            self.section.set_membership(state, false, "simulate_fencing_action");
            self.section.forget(state);
            if self.options.forgets && action.node.is_some_and(|node| self.cluster.is_remote(node)) {
                self.section.set_fenced(state);
            }
        }
        self.events.push(Event::Fenced { node: names.node.into(), action: word.clone() });
        Ok(())
    }

    /// Removes failures or histories, if that is the purpose of the action.
    fn remove_records(&mut self, action: &ExecutableAction, names: &Names<'_>) -> Result<(), SimulateError> {
        if !self.options.forgets || !matches!(action.task, Task::ClearFailcount | Task::LrmDelete | Task::Delete | Task::Fence) {
            return Ok(());
        }
        let state = self.section.node_state(names.node, names.node_id)?;
        match action.task {
            Task::ClearFailcount => {
                self.section.remove_transient_attributes(state, |attribute| remembers_failures(attribute, names.id));
            }
            Task::Fence => self.section.forget(state),
            _ => [names.name, names.id].iter().for_each(|name| self.section.remove_history(state, name)),
        }
        Ok(())
    }

    fn call_agent(
        &mut self,
        action: &ExecutableAction,
        call: &AgentCall,
        names: &Names<'_>,
        refusal: Option<i32>,
    ) -> Result<ActionResult, SimulateError> {
        let Names { name, operation, node, .. } = *names;
        let [shown, done, place] = [name, operation, node].map(SmolStr::new);
        let shown = Event::Resource { name: shown, operation: done, interval: call.interval, node: place };
        if matches!(operation, "delete" | "meta-data") {
            self.remove_records(action, names)?;
            self.events.push(shown);
            return Ok(ActionResult::Done);
        }
        let node_id = if call.is_routed { Some(node) } else { names.node_id };
        let state = self.section.node_state(node, node_id)?;
        let history = match find_or_add_history(&mut self.section, state, name, Some(names.id), names.agent) {
            Ok(history) => history,
            Err(refusal) => {
                self.events.push(Event::Complaint(Complaint::Refused(refusal)));
                return Ok(ActionResult::Refused);
            }
        };
        self.events.push(shown);
        let real_now = self.options.real_now;
        let expected = call.expected.as_deref().and_then(exit_status).unwrap_or(0);
        let failure = self.requested_failure(names, call.interval).or(refusal.map(|status| (names.id, status)));
        if let Some((name, status)) = failure {
            self.events.push(Event::Pretended { action: action.number(), status });
            let (interval, fatal) = (call.interval, is_fatal(self.cluster, operation));
            let failure = Failure { resource: name, operation, interval, status, fatal, real_now };
            self.events.extend(count_failure(&failure, &mut self.section, state));
            // The recovery has ended the monitors. An old result would make a demoted instance look promoted now.
            if self.options.forgets && matches!(operation, "start" | "stop") {
                self.section.remove_recurring_entries(history);
            }
        }
        let status = failure.map_or(expected, |(_, status)| status);
        let outcome = names.outcome(call, expected, status, real_now);
        if self.options.forgets {
            outcome.record_keeping_restart(&mut self.section, history);
        } else {
            outcome.record(&mut self.section, history);
        }
        Ok(if failure.is_some() { ActionResult::Failed } else { ActionResult::Done })
    }

    /// The exit status with which the user wants an operation to fail, and the resource name that the user gave (SIM-120).
    fn requested_failure<'c>(&mut self, names: &Names<'c>, interval: u32) -> Option<(&'c str, i32)> {
        for text in self.options.failures {
            let named = [names.name, names.id].into_iter().find(|name| {
                let prefix = format!("{name}_{}_{interval}@{}=", names.operation, names.node);
                text.get(..prefix.len()).is_some_and(|start| start.eq_ignore_ascii_case(&prefix))
            });
            let Some(name) = named else { continue };
            match text.split_once('=').and_then(|(_, status)| exit_status(status)) {
                Some(status) => return Some((name, status)),
                None => self.events.push(Event::Complaint(Complaint::FailSpecification(text.clone()))),
            }
        }
        None
    }
}

/// The names that the action's element shows.
#[derive(Debug)]
struct Names<'c> {
    /// The resource's id in the graph.
    id: &'c str,
    /// The name in messages and histories.
    name: &'c str,
    agent: AgentAttributes<'c>,
    operation: &'c str,
    node: &'c str,
    node_id: Option<&'c str>,
}

impl<'c> Names<'c> {
    fn of(cluster: &'c Cluster, action: &ExecutableAction) -> Self {
        let element = action.resource.map(|id| resource_element(cluster, id).collect::<Vec<_>>()).unwrap_or_default();
        let attribute = |name| element.iter().find(|(at, _)| *at == name).map(|&(_, value)| value);
        let id = attribute("id").unwrap_or_default();
        let node = action.node.map(|node| &cluster[node]);
        Self {
            id,
            name: shown_name(cluster, id, attribute("long-id")),
            agent: AgentAttributes { class: attribute("class"), provider: attribute("provider"), kind: attribute("type") },
            operation: cluster.tasks.name(action.task),
            node: node.map_or("", |node| &node.name),
            node_id: node.map(|node| node.id.as_str()),
        }
    }

    fn outcome<'a>(&'a self, call: &'a AgentCall, expected: i32, status: i32, real_now: i64) -> Outcome<'a> {
        // The history records a reload as a start.
        let operation = if matches!(self.operation, "reload" | "reload-agent") { "start" } else { self.operation };
        Outcome {
            resource: self.id,
            operation,
            interval: call.interval,
            node: self.node,
            status,
            failed: status != expected,
            reason: "User-injected result",
            notify: call.notify.as_ref().map(|(phase, about)| (phase.as_str(), about.as_str())),
            migrate_source: call.migrate_source.as_deref(),
            migrate_target: call.migrate_target.as_deref(),
            digest: Some(&call.digest),
            real_now,
            origin: ORIGIN,
            key: TransitionKey { expected, ..TransitionKey::default() },
            ..Outcome::default()
        }
    }
}

/// The shown name of an instance. It has no number once the history has an instance without number (SIM-111).
fn shown_name<'a>(cluster: &Cluster, id: &'a str, long_id: Option<&'a str>) -> &'a str {
    let known = |name: &str| cluster.by_name.get(name).is_some_and(|resources| !resources.is_empty());
    match long_id {
        Some(long_id) if !known(id) && known(long_id) => long_id,
        _ => id,
    }
}
