//! What a resource's files and processes were like when it was last known to be well, or when a call began.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use pengine_controller::core::AgentCall;

use super::super::process_info::ticks_since_boot;
use super::super::process_tree::{Process, Unfinished};
use super::super::service_files::{Party, Visit};
use super::log_files::LogFiles;
use super::service_processes;

/// The most processes that are remembered for one resource.
const MOST_PROCESSES: usize = 256;

/// What a call tells about its resource.
#[derive(Debug)]
pub(super) struct Subject {
    pub resource: String,
    /// The name of the agent.
    pub agent: String,
    pub unit: Option<String>,
    /// The parameters, and the defaults of the others.
    pub parameters: Vec<(String, String)>,
}

impl Subject {
    pub fn of(call: &AgentCall, unit: Option<String>, mut defaults: Vec<(String, String)>) -> Self {
        defaults.retain(|(name, _)| !call.parameters.contains_key(name));
        let own = call.parameters.iter().filter(|(name, _)| !name.starts_with("CRM_meta_"));
        let parameters = own.map(|(name, value)| (name.clone(), value.clone())).chain(defaults).collect();
        Self { resource: call.resource.clone(), agent: call.agent.name.clone(), unit, parameters }
    }

    /// The parameters that name a log, each with the path.
    pub fn logs(&self) -> impl Iterator<Item = (&str, &Path)> {
        let paths = self.parameters.iter().filter(|(name, value)| names_log(name) && value.starts_with('/'));
        paths.map(|(name, value)| (name.as_str(), Path::new(value)))
    }

    fn log_paths(&self) -> impl Iterator<Item = (PathBuf, Party)> {
        self.logs().map(|(_, path)| (path.to_owned(), Party::CONFIGURATION))
    }
}

fn names_log(parameter: &str) -> bool {
    parameter.to_ascii_lowercase().replace("login", "").contains("log")
}

/// A moment by the clocks of the journal and of processes.
#[derive(Debug, Clone, Copy)]
pub(super) struct Moment {
    pub time: SystemTime,
    /// In the clock ticks of the start times of processes.
    pub ticks: u64,
    /// The number that the newest process has got.
    pub last_process: Option<i32>,
}

impl Moment {
    pub fn now() -> Self {
        Self { last_process: service_processes::last_number(), ..Self::of_health() }
    }

    /// The present moment without the newest process number. Reading that takes time, and a failed monitor doesn't need it.
    pub fn of_health() -> Self {
        Self { time: SystemTime::now(), ticks: ticks_since_boot(), last_process: None }
    }
}

#[derive(Debug, Default)]
pub(super) struct Watch {
    /// Only what has happened since is evidence.
    pub since: Option<Moment>,
    pub files: LogFiles,
    /// The processes that are known to belong to the service, also those that have ended.
    pub processes: BTreeSet<i32>,
    /// The last look has found a process of the service that is no part of its agent.
    pub has_service: bool,
    /// What the unit was running at the last look that found anything, the youngest process first.
    pub in_unit: Vec<Unfinished>,
}

impl Watch {
    /// An operation begins that may start processes, which open logs that are unknown so far.
    pub fn begin(&mut self, subject: &Subject, moment: Moment) {
        self.since = Some(moment);
        self.files.add(subject.log_paths());
        self.in_unit.clear();
        self.processes.retain(|&process| service_processes::exists(process));
    }

    /// Whether any log is known to be the resource's. Otherwise nothing has to be measured for it alone.
    pub fn has_logs(&self, subject: &Subject) -> bool {
        self.files.has_own() || subject.logs().next().is_some()
    }

    /// The resource was well at a moment.
    pub fn note_health(&mut self, subject: &Subject, moment: Moment, visit: &Visit) {
        self.since = Some(moment);
        self.files.add(subject.log_paths());
        self.files.measure_own(visit);
    }

    /// Notes processes of a service that runs, and the logs that they have open.
    pub fn add_processes(&mut self, processes: &[i32], visit: &Visit) {
        self.processes.extend(processes);
        self.files.add(processes.iter().flat_map(|&process| service_processes::open_logs(process)));
        self.files.measure_new(visit);
    }

    /// Finds the processes of the service and of its agent, and notes the logs that they have open.
    pub fn sample(&mut self, subject: &Subject) {
        let found = service_processes::find(subject, &self.processes, self.since.map_or(u64::MAX, |since| since.ticks));
        self.files.add(found.iter().take(MOST_PROCESSES).flat_map(|process| service_processes::open_logs(process.id)));
        let own = found.iter().filter(|process| !process.is_of_agent).map(|process| process.id);
        self.processes.extend(own.take(MOST_PROCESSES.saturating_sub(self.processes.len())));
        self.has_service = found.iter().any(|process| !process.is_of_agent);
        if subject.unit.is_some() && !found.is_empty() {
            let youngest = found.iter().rev().take(MOST_PROCESSES);
            self.in_unit = youngest.filter_map(|process| Process::with_id(process.id.cast_unsigned()).description()).collect();
        }
    }
}
