//! Turns what a node hears from the coordinator into the entries of its action log (NODE-59).

use std::collections::BTreeSet;

use pengine::history::{Ending, LogEntry, LogEvent, LoggedOperation, Passage};
use pengine_control::{Event, Happening};

use super::fencing::{FencingId, FencingRecord};
use super::remotes::state::RemoteChange;
use super::status_change::StatusChange;
use super::{
    CallEnd, CallResult, CoreOutput, FencingChange, Membership, Operation, SharedChange, StateChange, WorkerReport, reason_of,
};

/// Collects the entries until they are taken. Times are in seconds since the epoch.
#[derive(Debug, Clone, Default)]
pub struct ActionLogger {
    node: String,
    entries: Vec<LogEntry>,
    /// The name of the coordinator, and the run of its daemon.
    coordinator: (String, Option<String>),
    /// The id of the last transition.
    transition: Option<String>,
    members: BTreeSet<String>,
    has_had_quorum: bool,
    /// The members that have shut down gracefully.
    leaving: BTreeSet<String>,
    /// The fencings whose beginning is logged.
    fencings: BTreeSet<FencingId>,
}

impl ActionLogger {
    /// A logger for the node with this name.
    #[must_use]
    pub fn new(node: String) -> Self {
        Self { node, ..Self::default() }
    }

    /// The entries since the last call.
    pub fn take(&mut self) -> Vec<LogEntry> {
        std::mem::take(&mut self.entries)
    }

    fn log(&mut self, time: i64, node: &str, event: LogEvent) {
        self.entries.push(LogEntry { time, node: node.to_owned(), event });
    }

    /// Notes an output of a core in this process.
    pub(crate) fn note_output(&mut self, now: i64, output: &CoreOutput) {
        match output {
            CoreOutput::Publish(event) => self.note_event(event),
            CoreOutput::StateChanged(change) => self.note_state_change(now, change),
            CoreOutput::Share(change) => self.note_shared_change(now, change),
            _ => {}
        }
    }

    /// Notes an event that the coordinator has published.
    pub fn note_event(&mut self, event: &Event) {
        let (coordinator, Some(run)) = &self.coordinator else { return };
        let (node, logged) = match &event.what {
            Happening::Planned { number, .. } => {
                let transition = self.transition.insert(LogEntry::transition_id(run, *number)).clone();
                (coordinator.clone(), LogEvent::Planned { transition })
            }
            Happening::Ended { number, .. } => {
                (coordinator.clone(), LogEvent::Ended { transition: LogEntry::transition_id(run, *number) })
            }
            // Earlier transitions only begin notifications.
            Happening::Began { key, node } => {
                let Some(begun) = self.transition.clone().and_then(|id| LoggedOperation::beginning(key, id)) else { return };
                (node.clone(), LogEvent::Operation(begun))
            }
            _ => return,
        };
        self.log(event.at, &node, logged);
    }

    /// Notes a change of the state.
    pub fn note_state_change(&mut self, now: i64, change: &StateChange) {
        match change {
            StateChange::Result(recorded) => self.log_result(recorded.at, &recorded.operation, &recorded.result, false),
            StateChange::Members { membership, coordinator } => self.follow_members(now, membership, coordinator),
            StateChange::ShutdownAllowed { node } if self.leaving.insert(node.clone()) => {
                self.log_passage(now, node, Passage::Left)
            }
            _ => {}
        }
    }

    /// Notes a change of the shared state.
    pub fn note_shared_change(&mut self, now: i64, change: &SharedChange) {
        match change {
            SharedChange::Coordinator { run, .. } => (self.coordinator.1, self.transition) = (Some(run.clone()), None),
            SharedChange::Fencing(FencingChange::Progressed(fencing)) if self.fencings.insert(fencing.record.id.clone()) => {
                self.log_fencing(now, &fencing.record);
            }
            SharedChange::Fencing(FencingChange::Ended(record)) => {
                self.fencings.remove(&record.id);
                self.log_fencing(now, record);
            }
            SharedChange::Status(StatusChange::Remote { node, change }) => match change {
                RemoteChange::Connected { .. } => self.log_passage(now, node, Passage::Joined),
                RemoteChange::Down { .. } => self.log_passage(now, node, Passage::Left),
                _ => {}
            },
            _ => {}
        }
    }

    /// Notes a report of this node's own worker. It may never reach a coordinator, or too late.
    pub fn note_own_report(&mut self, now: i64, report: &WorkerReport) {
        if let Some(operation) =
            report.source.operation().filter(|operation| operation.interval_ms == 0 && operation.transition > 0)
        {
            self.log_result(now, operation, &report.result, true);
        }
    }

    fn log_result(&mut self, end: i64, operation: &Operation, result: &CallResult, first_hand: bool) {
        // The cluster ignores the result of a notification.
        let has_failed = operation.is_failure(result) || operation.notification().is_some() && result.exit_status != 0;
        let ending = match result.end {
            CallEnd::Cancelled => Ending::Cancelled,
            CallEnd::TimedOut => Ending::TimedOut,
            _ if has_failed => Ending::Failed,
            _ => Ending::Done,
        };
        let logged = LoggedOperation {
            resource: operation.resource.clone(),
            operation: operation.action.clone(),
            interval_ms: Some(operation.interval_ms).filter(|&interval_ms| interval_ms > 0),
            notification: operation.notification().map(|(phase, about)| format!("{phase}-{about}")),
            transition: (operation.transition > 0).then(|| LogEntry::transition_id(&operation.owner, operation.transition)),
            result: ending,
            exit_status: Some(result.exit_status.into()),
            reason: (ending != Ending::Done).then(|| reason_of(result)).filter(|reason| !reason.is_empty()),
            took_ms: Some(result.exec_ms),
            first_hand,
        };
        self.log(end.saturating_sub_unsigned(result.exec_ms / 1000), &operation.node, LogEvent::Operation(logged));
    }

    fn log_fencing(&mut self, now: i64, record: &FencingRecord) {
        self.log(record.end.as_ref().map_or(now, |end| end.at), &record.target, LogEvent::Fencing(record.to_logged()));
    }

    fn log_passage(&mut self, now: i64, node: &str, change: Passage) {
        self.log(now, node, LogEvent::Membership { change, coordinator: self.coordinator.0.clone() });
    }

    fn follow_members(&mut self, now: i64, membership: &Membership, coordinator: &str) {
        let name = membership.members.iter().find(|member| member.id == coordinator).map(|member| member.name.clone());
        self.coordinator.0 = name.unwrap_or_default();
        let present: BTreeSet<String> = membership.members.iter().map(|member| member.name.clone()).collect();
        let before = std::mem::take(&mut self.members);
        for node in before.difference(&present) {
            if !self.leaving.remove(node) {
                self.log_passage(now, node, Passage::Lost);
            }
        }
        for node in present.difference(&before) {
            // A node that has just started is the newcomer itself, and can't tell since when the others are there.
            if self.has_had_quorum || *node == self.node {
                self.log_passage(now, node, Passage::Joined);
            }
        }
        self.has_had_quorum |= membership.quorum;
        self.members = present;
    }
}
