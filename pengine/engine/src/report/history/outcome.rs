//! What became of a planned change. Without an action log, only the records of later inputs count as proof.

use std::iter::once;

use super::cause::was_fenced_and_is_back;
use super::log::{ActionLog, Ending, LogEntry, LogEvent};
use super::moment::{Moment, PlannedChange};
use super::records::Record;
use super::steps::{Operation, Step, steps_of};
use crate::analysis::record::EntryResult;
use crate::report::document::{NodeVerb, PlannedAction, ResourceAction, Role, Verb};

/// By how many seconds the clocks of two nodes may differ. An older record was not made for the plan.
const CLOCK_DIFFERENCE: i64 = 60;

/// What became of a planned change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
pub(super) enum Outcome {
    Done,
    PartlyDone,
    Failed,
    NotDone,
    /// A probe found the resource running, so it needed no start.
    FoundRunning,
    Blocked,
    /// It is running, or the cluster still plans it.
    InProgress,
    Unknown,
}

/// What two successive inputs say about a step.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Progress {
    Untouched,
    Pending,
    Ended(Outcome),
}

/// A moment with its neighbours.
pub(super) struct Course<'m, Later> {
    pub before: Option<&'m Moment>,
    pub now: &'m Moment,
    /// The later moments, oldest first.
    pub later: Later,
    pub log: &'m ActionLog,
}

impl<'m, Later: Iterator<Item = &'m Moment> + Clone> Course<'m, Later> {
    /// The change with its outcome. A resource that was stopped and then not started gives two changes.
    pub(super) fn follow(&self, change: &PlannedChange) -> Vec<(PlannedChange, Outcome)> {
        let planned = match &change.action {
            PlannedAction::Node(planned) if self.is_logged(self.now) => {
                return vec![(change.clone(), self.of_node(&planned.node, planned.action))];
            }
            PlannedAction::Node(planned)
                if planned.action == NodeVerb::Fence
                    && (self.is_confirmed_off(&planned.node) || self.keeps_failing(&planned.node)) =>
            {
                return vec![(change.clone(), Outcome::Failed)];
            }
            PlannedAction::Node(planned) if planned.action == NodeVerb::Fence && self.is_taken_over(&planned.node) => {
                return vec![(change.clone(), Outcome::Done)];
            }
            PlannedAction::Node(planned) => {
                let outcome = self.of_node(&planned.node, planned.action);
                let has_failed =
                    outcome == Outcome::Unknown && planned.action == NodeVerb::Fence && self.was_given_up(&planned.node);
                return vec![(change.clone(), if has_failed { Outcome::Failed } else { outcome })];
            }
            PlannedAction::Resource(planned) if planned.blocked => return vec![(change.clone(), Outcome::Blocked)],
            PlannedAction::Resource(planned) => planned,
        };
        let name = self.now.record_name(&planned.resource);
        let steps: Vec<(Operation, Outcome)> =
            steps_of(planned).into_iter().map(|step| (step.0, self.of_step(name, step))).collect();
        let is = |operation, outcome| steps.contains(&(operation, outcome));
        let any = |wanted| steps.iter().any(|(_, outcome)| *outcome == wanted);
        let outcome = match steps.last().map_or(Outcome::Unknown, |(_, goal)| *goal) {
            _ if any(Outcome::Failed) => Outcome::Failed,
            _ if is(Operation::Start, Outcome::FoundRunning) && is(Operation::Stop, Outcome::Done) => {
                return halves(change, planned, Outcome::FoundRunning);
            }
            _ if is(Operation::Start, Outcome::FoundRunning) => Outcome::FoundRunning,
            Outcome::NotDone if any(Outcome::Unknown) && self.is_logged(self.now) => Outcome::Unknown,
            Outcome::NotDone if is(Operation::Stop, Outcome::Done) && is(Operation::Start, Outcome::NotDone) => {
                return halves(change, planned, Outcome::NotDone);
            }
            Outcome::NotDone if any(Outcome::Done) => Outcome::PartlyDone,
            goal => goal,
        };
        vec![(change.clone(), outcome)]
    }

    /// A node that is online again may have been fenced, or may have come back by itself.
    fn of_node(&self, name: &str, verb: NodeVerb) -> Outcome {
        let is_reset = verb == NodeVerb::Fence && self.has_stopped_launcher(name);
        if self.is_logged(self.now) && !is_reset {
            return self.logged_node_change(name, verb);
        }
        let end = self.later.clone().find(|moment| !moment.plans_for_node(name, verb));
        let is_down = end.and_then(|end| end.node(name)).is_some_and(|node| !node.online && !node.unclean);
        let is_back = verb == NodeVerb::Fence && end.is_some_and(|end| was_fenced_and_is_back(self.now, end, name));
        if is_down || is_back || is_reset { Outcome::Done } else { Outcome::Unknown }
    }

    /// Whether the virtual machine or container of a guest was stopped, which is how a guest is fenced.
    fn has_stopped_launcher(&self, guest: &str) -> bool {
        let launcher_of = |name: &str| {
            self.now.changes.iter().find_map(|change| match &change.action {
                PlannedAction::Node(planned) if planned.node == name => planned.launcher.as_ref(),
                _ => None,
            })
        };
        let Some(launcher) = launcher_of(guest) else { return false };
        self.now.changes.iter().any(|change| {
            let PlannedAction::Resource(planned) = &change.action else { return false };
            // A launcher can't run in a guest. A history that says so would lead back here.
            let is_stop = |(operation, host): &Step<'_>| *operation == Operation::Stop && launcher_of(host).is_none();
            let is_done = |step| self.of_step(self.now.record_name(launcher), step) == Outcome::Done;
            planned.resource == *launcher && steps_of(planned).into_iter().filter(is_stop).any(is_done)
        })
    }

    /// Whether a person had to confirm that a node is off, because no device has fenced it.
    fn is_confirmed_off(&self, node: &str) -> bool {
        let end = self.later.clone().find(|moment| !awaits_fencing(moment, node));
        end.is_some_and(|end| end.marks.confirmed_off.as_deref() == Some(node))
    }

    /// Whether a node has been waiting for its fencing ever since, and its last attempt has failed.
    fn keeps_failing(&self, node: &str) -> bool {
        self.later.clone().all(|moment| awaits_fencing(moment, node))
            && self.later.clone().last().is_some_and(|last| last.marks.unfenced.contains(node))
    }

    /// Whether a node is online again after its fencing has failed. The daemon would have saved an input after a success.
    fn was_given_up(&self, node: &str) -> bool {
        let waiting = once(self.now).chain(self.later.clone()).take_while(|moment| awaits_fencing(moment, node));
        let end = self.later.clone().find(|moment| !awaits_fencing(moment, node));
        waiting.last().is_some_and(|last| last.marks.unfenced.contains(node))
            && end.and_then(|end| end.node(node)).is_some_and(|node| node.online)
    }

    /// Whether a service of a node was started elsewhere by a plan that fences the node first.
    fn is_taken_over(&self, node: &str) -> bool {
        let planners = once(self.now).chain(self.later.clone()).take_while(|moment| moment.plans_for_node(node, NodeVerb::Fence));
        let Some((planner, next)) = planners.zip(self.later.clone()).last() else { return false };
        planner.changes.iter().any(|change| {
            let PlannedAction::Resource(planned) = &change.action else { return false };
            let name = planner.record_name(&planned.resource);
            let is_started =
                |other: &str| progress(planner, next, name, (Operation::Start, other)) == Progress::Ended(Outcome::Done);
            planned.action == Verb::Move
                && planned.origin.as_deref() == Some(node)
                && planner.waits_for_fencing(name)
                && planned.destination.as_deref().is_some_and(is_started)
        })
    }

    fn of_step(&self, name: &str, step: Step<'_>) -> Outcome {
        let (operation, node) = step;
        // Fencing stops what ran on a node, and leaves no record.
        if matches!(operation, Operation::Demote | Operation::Stop) && self.now.plans_for_node(node, NodeVerb::Fence) {
            let pairs = once(self.now).chain(self.later.clone()).zip(self.later.clone());
            let mut waiting = pairs.take_while(|(_, next)| next.plans_for_node(node, NodeVerb::Fence));
            let is_replaced = waiting.any(|(before, next)| next.plans_anew(name, step, before));
            return if is_replaced || self.is_confirmed_off(node) {
                Outcome::NotDone
            } else {
                // A failed fencing has stopped nothing.
                Some(self.of_node(node, NodeVerb::Fence))
                    .filter(|&outcome| outcome != Outcome::Failed)
                    .unwrap_or(Outcome::NotDone)
            };
        }
        let mut planner = self.now;
        for next in self.later.clone() {
            let is_logged = self.is_logged(planner);
            if let Some(outcome) = self.logged_step(planner, name, step) {
                return outcome;
            }
            if operation == Operation::Start && self.is_found(name, node, next) {
                return Outcome::FoundRunning;
            }
            match if is_logged { Progress::Untouched } else { progress(planner, next, name, step) } {
                Progress::Ended(outcome) => return outcome,
                Progress::Untouched if !next.plans(name, step) && is_logged => return Outcome::NotDone,
                Progress::Untouched if !next.plans(name, step) => {
                    return self.of_connection_attempt(name, step, next).unwrap_or(Outcome::NotDone);
                }
                Progress::Untouched if next.marks.confirmed_off.is_some() => return Outcome::Blocked,
                // The line of that change shows it, and it happens only once.
                Progress::Untouched if next.plans_anew(name, step, planner) => return Outcome::NotDone,
                Progress::Untouched => planner = next,
                Progress::Pending => {}
            }
        }
        let is_known = self.is_logged(planner) || planner.marks.is_present;
        self.logged_step(planner, name, step).unwrap_or(if is_known { self.of_last_plan(planner) } else { Outcome::Unknown })
    }

    /// What the transition has run, the oldest first.
    pub(super) fn actions(&self) -> Vec<LogEntry> {
        if self.is_logged(self.now) {
            return self.logged_actions();
        }
        let resources = self.now.changes.iter().filter_map(|change| match &change.action {
            PlannedAction::Resource(planned) if !planned.blocked => Some(planned),
            _ => None,
        });
        let steps = resources.flat_map(|planned| steps_of(planned).into_iter().map(move |step| (&planned.resource, step)));
        let mut actions: Vec<LogEntry> =
            steps.filter_map(|(resource, step)| self.recorded_step(self.now.record_name(resource), step)).collect();
        actions.sort_by_key(|action| action.time);
        actions
    }

    /// What the next input has recorded of a step. It only has the last operation of each resource on each node.
    fn recorded_step(&self, name: &str, (operation, node): Step<'_>) -> Option<LogEntry> {
        let is_new = |record: &&Record| !self.now.records.get(name, node).is_some_and(|old| old.is_same(record));
        let of = |moment: &'m Moment| {
            moment.records.get(name, node).filter(is_new).filter(|record| record.operation == Some(operation))
        };
        let mut records = self.later.clone().map_while(|moment| Some((moment, of(moment)?)));
        let (moment, record) =
            records.clone().find(|(_, record)| record.result != EntryResult::Pending).or_else(|| records.next())?;
        let mut logged = record.call_of(name);
        if logged.result == Ending::Running && !moment.node(node).is_some_and(|node| node.online) {
            logged.result = Ending::Unknown;
        }
        // Pacemaker records when an operation began, and `pengined` when it ended.
        let time = record.time?.saturating_sub(if moment.marks.names_requests { record.seconds() } else { 0 });
        (time >= self.now.time.saturating_sub(CLOCK_DIFFERENCE)).then(|| LogEntry {
            time,
            node: node.to_owned(),
            event: LogEvent::Operation(logged),
        })
    }

    /// An attempt to connect to a remote node has no pending record, so it can end after the plans have chosen another host.
    /// `dropped` is the first input whose plan lacks the step.
    fn of_connection_attempt(&self, name: &str, (operation, host): Step<'_>, dropped: &Moment) -> Option<Outcome> {
        if operation != Operation::Start || !self.now.is_remote(name) {
            return None;
        }
        let is_new = |(node, record): &(&String, &Record)| {
            record.operation == Some(Operation::Start) && !self.now.records.get(name, node).is_some_and(|old| old.is_same(record))
        };
        // Only one attempt runs at a time, so the first one that is recorded afterwards tells.
        let Some((node, record)) = self.later.clone().find_map(|moment| moment.records.on_nodes(name).find(is_new)) else {
            return Some(Outcome::Unknown);
        };
        // Both times are rounded down.
        let has_begun = record.time.is_some_and(|end| end.saturating_sub(record.seconds()) <= dropped.time.saturating_add(1));
        (node == host && has_begun).then_some(if record.result == EntryResult::AsExpected {
            Outcome::Done
        } else {
            Outcome::Failed
        })
    }

    /// Whether a later input shows that a resource without a record has been running all the time.
    fn is_found(&self, name: &str, destination: &str, later: &Moment) -> bool {
        let is_one_of_many = self.now.is_anonymous_instance(name);
        let mut places = later.records.on_nodes(name).filter(|(node, _)| *node == destination || !is_one_of_many);
        places.any(|(node, record)| {
            let is_back = || self.before.and_then(|before| before.records.get(name, node)).is_some_and(|old| old.is_same(record));
            self.now.records.get(name, node).is_none()
                && record.is_active
                && (record.operation.is_none() || is_back())
                && (node == destination || !later.plans(name, (Operation::Start, destination)))
        })
    }
}

/// Without quorum and in maintenance, no fencing is planned for an unclean node.
fn awaits_fencing(moment: &Moment, node: &str) -> bool {
    moment.plans_for_node(node, NodeVerb::Fence) || moment.node(node).is_some_and(|node| node.unclean)
}

/// What a later input says about a step of a plan.
pub(super) fn progress(planner: &Moment, later: &Moment, name: &str, (operation, node): Step<'_>) -> Progress {
    let unknown = Progress::Ended(Outcome::Unknown);
    // A node that is gone may have done more than its records say. A remote node that was never connected has done nothing.
    let is_off = |moment: &Moment| moment.node(node).is_some_and(|node| !node.online && !node.unclean);
    let is_known = later.node(node).is_some_and(|node| node.online) || (is_off(planner) && is_off(later));
    let untouched = if is_known { Progress::Untouched } else { unknown };
    let old = planner.records.get(name, node);
    // A guest drops its old records when it is connected again.
    let has_returned = planner.is_remote(node) && is_off(planner);
    let Some(new) = later.records.get(name, node) else { return if old.is_none() || has_returned { untouched } else { unknown } };
    if new.result == EntryResult::Pending {
        return Progress::Pending;
    }
    if old.is_some_and(|old| old.is_same(new)) {
        return untouched;
    }
    if new.time.is_some_and(|time| time < planner.time.saturating_sub(CLOCK_DIFFERENCE))
        && old.is_none_or(|old| old.result != EntryResult::Pending)
    {
        return unknown;
    }
    let ended = Progress::Ended(if new.result == EntryResult::AsExpected { Outcome::Done } else { Outcome::Failed });
    let place = |wanted| planner.operations(name, node).iter().position(|planned| *planned == wanted);
    match new.operation {
        // A reload is recorded as a start, and that of a primary as a promotion.
        Some(Operation::Start) if operation == Operation::Reload => ended,
        Some(Operation::Promote) if operation == Operation::Reload && place(Operation::Promote).is_none() => ended,
        Some(last) if last == operation => ended,
        // Only the last operation has a record. It came after those that the plan has before it.
        Some(last) => match place(last).zip(place(operation)) {
            Some((last, wanted)) if last > wanted => Progress::Ended(Outcome::Done),
            Some(_) => untouched,
            None => unknown,
        },
        None if old.is_none_or(|old| old.operation.is_none() && old.result == EntryResult::Pending) => untouched,
        None => unknown,
    }
}

/// Splits a change into a stop that was done and a start that was not.
fn halves(change: &PlannedChange, planned: &ResourceAction, of_start: Outcome) -> Vec<(PlannedChange, Outcome)> {
    let half = |action| PlannedChange { action: PlannedAction::Resource(action), parts_of: change.parts_of.clone() };
    let stop = ResourceAction { action: Verb::Stop, destination: None, next_role: Role::Stopped, ..planned.clone() };
    let destination = planned.destination.clone().or_else(|| planned.origin.clone());
    let start = ResourceAction { action: Verb::Start, origin: None, destination, role: Role::Stopped, ..planned.clone() };
    vec![(half(stop), Outcome::Done), (half(start), of_start)]
}
