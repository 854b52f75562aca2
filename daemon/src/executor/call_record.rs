//! The record of an agent's run, from which a daemon learns what has happened without it (NODE-54).
//!
//! It is a file with a line for each step. Services inherit everything else that could tell an agent: its environment, its session and
//! its streams. A later version must be able to read these lines.

use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::process::ProgramResult;
use super::process_info::{ProcessInfo, TICK_MS, Variables, ticks_since_boot};
use super::process_tree::Process;
use super::{ExecutorSettings, files_of_0_1_2, folders};

/// The variable with the path of an agent's record.
pub(super) const VARIABLE: &str = pengine_tools::CALL_VARIABLE;

/// The folder of the records that no memo refers to.
pub(super) fn folder(settings: &ExecutorSettings) -> PathBuf {
    folders::of_calls(settings).join("running")
}

/// The path for a new record there.
pub(super) fn new_path(folder: &Path) -> PathBuf {
    folder.join(uuid::Uuid::new_v4().to_string())
}

/// Whether a record may show that its call has begun.
pub(super) fn is_written(path: &Path) -> bool {
    fs::metadata(path).map_or_else(|error| error.kind() != io::ErrorKind::NotFound, |file| file.len() > 0)
}

/// A line of a record. Moments are in clock ticks since the boot.
#[derive(Debug, Serialize, Deserialize)]
pub(super) enum Note {
    /// The agent is about to be started.
    Begun(Beginning),
    Agent(Process),
    Ended(ProgramResult, u64),
    /// Systemd carries the operation out.
    InUnit,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Beginning {
    /// The process that will note the end.
    pub(super) parent: Process,
    pub(super) at: u64,
    pub(super) time: Duration,
    /// None if it is unknown.
    pub(super) resource: Option<String>,
    pub(super) is_check: bool,
}

/// A record that is being written.
#[derive(Debug)]
pub(super) struct RecordFile(File);

impl RecordFile {
    pub(super) fn create(path: &Path, first: &Note) -> io::Result<Self> {
        let record = Self(File::create(path)?);
        // On a full disk, each monitor would leave an empty file behind.
        record.add(first).map(|()| record).inspect_err(|_| drop(fs::remove_file(path)))
    }

    pub(super) fn add(&self, note: &Note) -> io::Result<()> {
        (&self.0).write_all((serde_json::to_string(note)? + "\n").as_bytes())
    }

    /// Makes it the record of a call that never began.
    pub(super) fn clear(&self) -> io::Result<()> {
        self.0.set_len(0)
    }
}

/// What a record says so far.
#[derive(Debug, Default)]
pub(super) struct Record {
    pub(super) beginning: Option<Beginning>,
    pub(super) agent: Option<Process>,
    pub(super) end: Option<(ProgramResult, u64)>,
}

impl Record {
    /// A record that doesn't exist is empty.
    pub(super) fn read(path: &Path) -> io::Result<Self> {
        let mut record = Self::default();
        let bytes = match fs::read(path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(record),
            bytes => bytes?,
        };
        // The last line may be incomplete, and is then no note of any version.
        for line in String::from_utf8_lossy(&bytes).lines() {
            for note in serde_json::from_str(line).map_or_else(|_| files_of_0_1_2::notes(line, path), |note| vec![note]) {
                match note {
                    Note::Begun(beginning) => record.beginning = Some(beginning),
                    Note::Agent(agent) => record.agent = Some(agent),
                    Note::Ended(result, at) => record.end = Some((result, at)),
                    Note::InUnit => {}
                }
            }
        }
        Ok(record)
    }

    /// Whether its end may still be noted.
    pub(super) fn has_parent(&self) -> bool {
        self.beginning.as_ref().is_some_and(|beginning| beginning.parent.lives())
    }

    /// How long the call has run so far, or until its end.
    pub(super) fn time_spent(&self) -> Duration {
        let end = self.end.as_ref().map_or_else(ticks_since_boot, |(_, at)| *at);
        Duration::from_millis(self.beginning.as_ref().map_or(0, |beginning| end.saturating_sub(beginning.at) * TICK_MS))
    }

    /// The agent, if it still runs.
    pub(super) fn running_agent(&self, path: &Path) -> Option<Process> {
        self.agent.or_else(|| unnoted_agent(path, self.beginning.as_ref()?.at)).filter(|agent| agent.lives())
    }
}

/// The agent whose parent has died without noting it. It leads a process group, but no session.
pub(super) fn unnoted_agent(record: &Path, since: u64) -> Option<Process> {
    let leaders = ProcessInfo::ids().filter_map(|id| {
        let info = ProcessInfo::of(id).filter(|info| info.group == id && info.session != id && info.started >= since)?;
        (Variables::of(id).get(VARIABLE).map(Path::new) == Some(record)).then_some((info.started, id))
    });
    leaders.min().map(|(_, id)| Process::with_id(id.cast_unsigned()))
}
