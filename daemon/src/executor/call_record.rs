//! Records which process is the agent of a running call, for a daemon that starts after a crash.
//!
//! Services inherit everything else that could tell an agent: its environment, its session and its streams.

use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};

use super::{ExecutorSettings, folders};

/// The variable with the path of an agent's record.
pub(super) const VARIABLE: &str = pengine_tools::CALL_VARIABLE;

/// The folder of records.
pub(super) fn folder(settings: &ExecutorSettings) -> PathBuf {
    folders::of_calls(settings).join("running")
}

/// The path for a new record.
pub(super) fn new_path(settings: &ExecutorSettings) -> PathBuf {
    folder(settings).join(uuid::Uuid::new_v4().to_string())
}

/// A record. It is empty until the agent has a process, and is removed when it is dropped.
#[derive(Debug)]
pub(super) struct CallRecord {
    path: PathBuf,
    file: Option<File>,
}

impl CallRecord {
    pub(super) fn create(path: &Path) -> Self {
        Self { path: path.to_owned(), file: File::create(path).inspect_err(|error| note_error(path, error)).ok() }
    }

    pub(super) fn set_process(&mut self, process: u32) {
        if let Some(Err(error)) = self.file.take().map(|mut file| file.write_all(process.to_string().as_bytes())) {
            note_error(&self.path, &error);
        }
    }
}

/// A call must not fail for want of a record.
fn note_error(path: &Path, error: &io::Error) {
    tracing::debug!("a running agent can't be noted in {}: {error}", path.display());
}

impl Drop for CallRecord {
    fn drop(&mut self) {
        // It may never have been written.
        let _ = fs::remove_file(&self.path);
    }
}
