//! One run of an agent with a [record](super::call_record). The runner carries it out, or the daemon itself if it has none.

use std::path::Path;
use std::sync::LazyLock;
use std::time::Duration;
use std::{fs, io};

use serde::{Deserialize, Serialize};

use super::call_limits::CallLimits;
use super::call_record::{self, Beginning, Note, RecordFile};
use super::process::{Program, ProgramResult};
use super::process_info::ticks_since_boot;
use super::process_tree::Process;
use super::service_pipes::Origin;

static THIS_PROCESS: LazyLock<Process> = LazyLock::new(|| Process::with_id(std::process::id()));

#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Job {
    /// Its environment has the path of the record.
    pub(super) program: Program,
    pub(super) origin: Origin,
    pub(super) time: Duration,
    /// How much of the standard output is kept.
    pub(super) most_output: usize,
    /// It changes nothing, so it can be ended and repeated.
    pub(super) is_check: bool,
    /// Without a record, the next daemon would take it for a call that never began.
    pub(super) needs_record: bool,
}

impl Job {
    pub(super) fn record(&self) -> &Path {
        self.program.environment.get(call_record::VARIABLE).map_or(Path::new(""), Path::new)
    }

    /// Notes that the agent is about to be started.
    pub(super) fn begin(&self) -> io::Result<RecordFile> {
        let (parent, at, resource) = (*THIS_PROCESS, ticks_since_boot(), Some(self.origin.resource.clone()));
        RecordFile::create(
            self.record(),
            &Note::Begun(Beginning { parent, at, time: self.time, resource, is_check: self.is_check }),
        )
    }

    /// Runs the agent. The record of a lasting operation stays until the daemon has the result in its memo.
    pub(super) async fn run(&self, record: Option<RecordFile>, limits: &CallLimits) -> ProgramResult {
        // A call must not fail for want of a note. Only a crash would lose its result.
        let note = |note: Note| drop(record.as_ref().map(|record| record.add(&note)));
        let started = |agent| note(Note::Agent(Process::new_child(agent)));
        let result = self.program.run_with(None, &self.origin, self.most_output, started, limits).await;
        if self.origin.is_lasting {
            note(Note::Ended(result.clone(), ticks_since_boot()));
        } else {
            let _ = fs::remove_file(self.record());
        }
        result
    }
}
