//! What became of a planned change, according to the action log.

use std::iter::once;

use super::log::{Ending, LogEntry, LogEvent, Passage};
use super::moment::Moment;
use super::outcome::{Course, Outcome};
use super::steps::{Operation, Step};
use crate::report::document::NodeVerb;

impl<'m, Later: Iterator<Item = &'m Moment> + Clone> Course<'m, Later> {
    /// Whether the log has all that was done because of an input. Nothing is done for one without a transition.
    pub(super) fn is_logged(&self, moment: &Moment) -> bool {
        moment.marks.is_logged
            && moment.marks.transition.as_ref().map_or(!self.log.entries().is_empty(), |id| self.log.covers(id))
    }

    /// How the transition of an input has carried out a step. `None` if it has not begun it.
    pub(super) fn logged_step(&self, planner: &Moment, name: &str, (operation, node): Step<'_>) -> Option<Outcome> {
        let there = self.log.operations_of(planner.marks.transition.as_ref()?).filter(|entry| entry.node == node);
        let mut calls = there.filter_map(LogEntry::operation);
        let call = calls
            .find(|call| planner.record_name(&call.resource) == name && Operation::parse(&call.operation) == Some(operation))?;
        Some(outcome_of(call.result))
    }

    /// What can be said of something that the last input still plans.
    pub(super) fn of_last_plan(&self, last: &Moment) -> Outcome {
        match &last.marks.transition {
            _ if last.marks.is_present => Outcome::InProgress,
            Some(id) if !self.log.has_ended(id) => Outcome::InProgress,
            _ => Outcome::NotDone,
        }
    }

    /// The log's entries about a node, for as long as the plans want it fenced or shut down.
    fn logged_of_node(&self, node: &str, verb: NodeVerb) -> impl Iterator<Item = &'m LogEntry> + use<'m, Later> {
        let end = self.later.clone().find(|moment| !moment.plans_for_node(node, verb) && !moment.marks.plans_only_probes());
        let (since, until) = (self.now.time, end.map_or(i64::MAX, |end| end.time));
        let entries: Vec<_> = self.log.of_node(node).filter(|entry| entry.end() >= since && entry.time <= until).collect();
        entries.into_iter()
    }

    /// What became of the fencing or the shutdown of a node.
    pub(super) fn logged_node_change(&self, node: &str, verb: NodeVerb) -> Outcome {
        let outcomes: Vec<Outcome> = self
            .logged_of_node(node, verb)
            .filter_map(|entry| match (&entry.event, verb) {
                (LogEvent::Fencing(fencing), NodeVerb::Fence) if fencing.confirmed => Some(Outcome::Failed),
                (LogEvent::Fencing(fencing), NodeVerb::Fence) if fencing.action != "on" => Some(outcome_of(fencing.result)),
                (LogEvent::Membership { change: Passage::Left, .. }, NodeVerb::Shutdown) => Some(Outcome::Done),
                _ => None,
            })
            .collect();
        let best = [Outcome::Done, Outcome::Failed, Outcome::InProgress, Outcome::Unknown]
            .into_iter()
            .find(|one| outcomes.contains(one));
        best.unwrap_or_else(|| {
            let mut plans = once(self.now).chain(self.later.clone());
            let last = plans.clone().last().filter(|_| plans.all(|moment| moment.plans_for_node(node, verb)));
            last.map_or(Outcome::NotDone, |last| self.of_last_plan(last))
        })
    }

    /// The operations of the transition, and the fencings that it has asked for.
    pub(super) fn logged_actions(&self) -> Vec<LogEntry> {
        let operations = self.now.marks.transition.iter().flat_map(|id| self.log.operations_of(id));
        let next = self.later.clone().next().map_or(i64::MAX, |next| next.time);
        let targets = self.now.node_names().filter(|node| self.now.plans_for_node(node, NodeVerb::Fence));
        let fencings = targets.flat_map(|node| self.logged_of_node(node, NodeVerb::Fence));
        let fencings = fencings.filter(|entry| matches!(entry.event, LogEvent::Fencing(_)) && entry.time <= next);
        let mut actions: Vec<LogEntry> = fencings.chain(operations).cloned().collect();
        actions.sort_by_key(|action| action.time);
        actions
    }
}

fn outcome_of(ending: Ending) -> Outcome {
    match ending {
        Ending::Running => Outcome::InProgress,
        Ending::Unknown => Outcome::Unknown,
        Ending::Done => Outcome::Done,
        Ending::Failed | Ending::TimedOut => Outcome::Failed,
        Ending::Cancelled => Outcome::NotDone,
    }
}
