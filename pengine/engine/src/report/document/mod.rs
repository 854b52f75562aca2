//! The output of a simulation as data. The JSON and XML formats are made from it.
//!
//! Other programs rely on the names of fields and variants; `schema/simulate.schema.json` describes the JSON format. A part is
//! `None` if it was not requested, and an empty list if it was requested but has no entries.

pub(crate) mod outcome;
pub(crate) mod recorder;
pub(crate) mod status;

use crate::analysis::simulate::{EffectiveTime, TimeSource};
use crate::model::{Diagnostic, Severity};
use crate::transition::Transition;

pub use super::summary::Verb;
pub use crate::analysis::reason::ReasonNote;
pub use crate::model::Role;
pub use outcome::*;
pub use status::*;

/// The version of the output format. It grows when a field goes away or changes its meaning, not when one is added.
pub const FORMAT: u32 = 1;

/// The output of a simulation.
#[derive(Debug, Clone, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct SimulationReport {
    /// [`FORMAT`].
    pub format: u32,
    /// The effective time; `None` if no CIB could be read.
    pub effective_time: Option<TimeNote>,
    /// The state before the transition; `None` if quiet.
    pub current_status: Option<ClusterStatus>,
    /// The changes to the input in order; `None` if there were none, or if quiet.
    pub modifications: Option<Vec<Step>>,
    /// The scores in the order of the assignment, if requested.
    pub scores: Option<Vec<ScoreEntry>>,
    /// The capacities and their use in the order of the assignment, if requested.
    pub utilization: Option<Vec<UtilizationEntry>>,
    /// The transition summary: fencing first, then resources; `None` if nothing was scheduled, or if quiet.
    pub actions: Option<Vec<PlannedAction>>,
    /// The transition graph; `None` if nothing was scheduled.
    pub transition: Option<Transition>,
    /// The result of the execution; `None` if there was none, or if quiet.
    pub execution: Option<ExecutionReport>,
    /// The state after the execution; `None` if there was none, or if quiet.
    pub revised_status: Option<ClusterStatus>,
    /// How long the scheduler took for each file; `None` without profiling.
    pub timings: Option<Vec<Timing>>,
    /// Problems of the configuration, in the order in which the scheduler found them.
    pub diagnostics: Vec<DiagnosticEntry>,
    /// Other remarks.
    pub messages: Vec<String>,
    /// Requests that could not be carried out. The run continued without them.
    pub errors: Vec<String>,
    /// How the run ended.
    pub status: ExitStatus,
}

impl SimulationReport {
    /// The report of a run that ended early, with the reason.
    #[must_use]
    pub fn ended(code: u8, detail: String) -> Self {
        let status = ExitStatus { detail: Some(detail), ..ExitStatus::of(code) };
        Self { format: FORMAT, status, ..Self::default() }
    }

    /// The report of a profiling run.
    #[must_use]
    pub fn of_timings(timings: Vec<Timing>) -> Self {
        Self { format: FORMAT, timings: Some(timings), status: ExitStatus::of(0), ..Self::default() }
    }
}

/// The effective time of a run.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct TimeNote {
    /// Seconds since the epoch.
    pub seconds: i64,
    /// Where it comes from.
    pub source: TimeOrigin,
    /// The text that the user gave. If it isn't a date, the real time is used.
    pub text: Option<String>,
}

/// The source of the effective time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
pub enum TimeOrigin {
    /// The caller gave it.
    Given,
    /// The CIB says when it was recorded.
    Recorded,
    /// The clock.
    Real,
}

impl From<&EffectiveTime> for TimeNote {
    fn from(time: &EffectiveTime) -> Self {
        let (source, text) = match &time.source {
            TimeSource::Given(text) => (TimeOrigin::Given, Some(text.clone())),
            TimeSource::Recorded => (TimeOrigin::Recorded, None),
            TimeSource::Real => (TimeOrigin::Real, None),
        };
        Self { seconds: time.now, source, text }
    }
}

/// A problem with an element of the configuration.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct DiagnosticEntry {
    /// Its severity.
    pub severity: Severity,
    /// The element's id, or its name if it has none.
    pub element: String,
    /// What is wrong.
    pub text: String,
}

impl From<&Diagnostic> for DiagnosticEntry {
    fn from(diagnostic: &Diagnostic) -> Self {
        let Diagnostic { severity, element, what } = diagnostic;
        Self { severity: *severity, element: element.clone(), text: what.to_string() }
    }
}

/// How long the scheduler took for a file.
#[derive(Debug, Clone, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Timing {
    /// The file.
    pub file: String,
    /// The time for all repetitions.
    pub seconds: f64,
}

/// How a run ended.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ExitStatus {
    /// The program's exit status.
    pub code: u8,
    /// What that status means.
    pub message: String,
    /// What went wrong, if the run ended early.
    pub detail: Option<String>,
}

impl ExitStatus {
    /// An exit status with its meaning (SIM-9).
    #[must_use]
    pub fn of(code: u8) -> Self {
        let message = match code {
            0 => "OK",
            1 => "Error occurred",
            64 => "Incorrect usage",
            65 => "Invalid data given",
            70 => "Internal software bug",
            74 => "I/O error occurred",
            78 => "Invalid configuration",
            102 => "Not connected",
            105 => "No such object",
            _ => "Unknown exit status",
        };
        Self { code, message: message.to_owned(), detail: None }
    }
}
