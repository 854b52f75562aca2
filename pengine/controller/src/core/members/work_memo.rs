//! What a worker is doing, in the form from which the next daemon's worker continues (NODE-54).

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::core::{
    AgentClass, CallEnd, CallId, Command, Operation, RecurringKey, ReportSource, StartedInstance, WorkerReport, changes_resource,
};

/// The work of a node's own worker.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct WorkMemo {
    /// The lasting operations that have no result yet, by the numbers of their calls.
    pub running: BTreeMap<CallId, Command>,
    /// The reports that the node has not seen a coordinator handle, by number.
    pub(crate) reports: BTreeMap<u64, WorkerReport>,
    /// The recurring operations, by [`Operation::key`]. Some may have been cancelled, which the history shows.
    pub(crate) monitors: BTreeMap<String, Monitor>,
    /// The instances that may be running, by name.
    pub(crate) instances: BTreeMap<String, StartedInstance>,
    /// The number of a report of the daemon that has written this.
    pub(crate) last_report: u64,
    /// The highest number of a report that the node has seen a coordinator handle.
    pub confirmed: u64,
}

/// A recurring operation with the last result that was reported.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Monitor {
    pub(crate) operation: Operation,
    pub(crate) last: (CallEnd, i32),
}

/// A change of a worker's work.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum WorkNote {
    Began(CallId, Command),
    Reported(Box<WorkerReport>),
    Confirmed(u64),
    Started(StartedInstance),
    Stopped(String),
}

impl WorkMemo {
    /// Whether an operation goes on beyond its daemon. Monitors, and the checks of fence devices, are simply repeated. Connections
    /// end with the daemon, and fencing that has no result is tried again.
    pub(crate) fn is_lasting(command: &Command) -> bool {
        command.operation().is_some_and(|operation| {
            let is_device = AgentClass::from_name(&operation.class) == Some(AgentClass::Stonith);
            let has_effect = operation.changes_role() || operation.is_reload() || operation.action == "notify";
            has_effect && operation.node == command.node && !is_device && !operation.is_connection()
        })
    }

    /// Whether the next daemon has to send a report again. A new probe tells as much as a lost one.
    pub(crate) fn keeps(report: &WorkerReport) -> bool {
        let is_kept =
            |operation: &Operation| operation.node == report.node && !operation.is_probe() && !operation.is_connection();
        report.source.operation().is_some_and(is_kept)
    }

    pub fn apply(&mut self, note: WorkNote) {
        match note {
            WorkNote::Began(call, command) => {
                if let Some(operation) = command.operation().filter(|open| changes_resource(&open.action, open.interval_ms)) {
                    self.monitors.retain(|_, monitor| monitor.operation.resource != operation.resource);
                }
                self.running.insert(call, command);
            }
            WorkNote::Reported(report) => {
                self.running.retain(|_, running| command_of(&report).is_none_or(|ended| ended.id != running.id));
                let last = (report.result.end, report.result.exit_status);
                if let Some(operation) =
                    report.source.operation().filter(|run| run.interval_ms > 0 && last.0 != CallEnd::Cancelled)
                {
                    self.monitors.insert(operation.key(), Monitor { operation: operation.clone(), last });
                }
                self.reports.insert(report.number, *report);
            }
            WorkNote::Confirmed(number) => {
                self.reports.remove(&number);
                self.confirmed = self.confirmed.max(number);
            }
            WorkNote::Started(instance) => drop(self.instances.insert(instance.resource.clone(), instance)),
            WorkNote::Stopped(resource) => drop(self.instances.remove(&resource)),
        }
    }

    /// The commands that are open for a cluster which has handled the reports up to this number.
    pub fn open_commands(&self, handled: u64) -> impl Iterator<Item = &Command> {
        self.reports.values().filter(move |report| report.number > handled).filter_map(command_of).chain(self.running.values())
    }

    pub(super) fn repeats(&self, key: &RecurringKey) -> bool {
        self.monitors.contains_key(&key.name())
    }
}

pub(super) fn command_of(report: &WorkerReport) -> Option<&Command> {
    match &report.source {
        ReportSource::Command(command) => Some(command),
        ReportSource::Recurring { .. } => None,
    }
}
