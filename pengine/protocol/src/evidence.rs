//! What a node has found out about the cause of a failure.

use std::fmt;

use serde::{Deserialize, Serialize};

/// The evidence on one failed operation. Its texts are masked, but they may tell as much as the resource's parameters do.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct Evidence {
    /// The node where the operation ran.
    pub node: String,
    /// The primitive.
    pub resource: String,
    /// The operation.
    pub operation: String,
    /// When it began, in seconds since the epoch.
    pub began: i64,
    /// When it ended.
    pub ended: i64,
    /// What was found. There may be nothing.
    pub clues: Vec<Clue>,
    /// No node has collected it: it was found later in logs, by its time.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub from_logs: bool,
}

/// A line of evidence.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Clue {
    /// Where it comes from.
    pub source: ClueSource,
    /// The line. It is plain text, without control characters.
    pub text: String,
}

/// Where a clue comes from.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
#[non_exhaustive]
pub enum ClueSource {
    /// The output or the log of the agent.
    Agent,
    /// The system's journal.
    Journal {
        /// The unit or the program that has written the line.
        writer: String,
    },
    /// A log file.
    File {
        /// Its path.
        path: String,
    },
    /// The kernel, or its audit log.
    Kernel,
    /// The tables of processes, sockets and open files.
    Processes,
    /// The operation ran into its timeout, although no process of the service was running. A longer timeout would not help.
    Absence,
    /// A parameter of the resource.
    Parameters,
    /// A line of a log about something else that changed on the node shortly before.
    Earlier,
    /// A source that only a later version knows.
    #[serde(other)]
    Other,
}

/// By how many seconds the recorded time of a failure may lie outside of its operation, because clocks differ and times are rounded.
const CLOCK_DIFFERENCE: i64 = 3;

impl Evidence {
    /// Whether it is about a failure that the cluster has recorded for this node, operation and time.
    #[must_use]
    pub fn is_about(&self, node: &str, operation: &str, at: i64) -> bool {
        let span = self.began.saturating_sub(CLOCK_DIFFERENCE)..=self.ended.saturating_add(CLOCK_DIFFERENCE);
        self.node == node && self.operation == operation && span.contains(&at)
    }

    /// The sentence that introduces the clues, without its last mark.
    #[must_use]
    pub fn heading(&self) -> String {
        let Self { node, resource, operation, .. } = self;
        match self.clues.is_empty() {
            true => {
                format!("When the {operation} of {resource} failed, {node} found nothing in the agent's output or in any log")
            }
            false if self.from_logs => {
                format!("The logs of {node} have these lines from the time when the {operation} of {resource} failed")
            }
            false => format!("When the {operation} of {resource} failed, {node} found this"),
        }
    }
}

impl Clue {
    /// A line from a source.
    #[must_use]
    pub fn new(source: ClueSource, text: String) -> Self {
        Self { source, text }
    }
}

impl fmt::Display for ClueSource {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Agent => out.write_str("agent"),
            Self::Journal { writer } => write!(out, "journal of {writer}"),
            Self::File { path } => out.write_str(path),
            Self::Kernel => out.write_str("kernel"),
            Self::Processes | Self::Absence => out.write_str("processes"),
            Self::Parameters => out.write_str("parameters"),
            Self::Earlier => out.write_str("just before"),
            Self::Other => out.write_str("another source"),
        }
    }
}
