//! Records which process is the agent of a running call, for a daemon that starts after a crash.
//!
//! Services inherit everything else that could tell an agent: its environment, its session and its streams.

use std::fs;
use std::path::{Path, PathBuf};

use super::{ExecutorSettings, folders};

/// The variable with the path of an agent's record.
pub(super) const VARIABLE: &str = "PENGINE_CALL";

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
pub(super) struct CallRecord(PathBuf);

impl CallRecord {
    pub(super) fn create(path: &Path) -> Self {
        let record = Self(path.to_owned());
        record.write("");
        record
    }

    pub(super) fn set_process(&self, process: u32) {
        self.write(&process.to_string());
    }

    /// A call must not fail for want of a record.
    fn write(&self, text: &str) {
        if let Err(error) = fs::write(&self.0, text) {
            tracing::debug!("a running agent can't be noted in {}: {error}", self.0.display());
        }
    }
}

impl Drop for CallRecord {
    fn drop(&mut self) {
        // It may never have been written.
        let _ = fs::remove_file(&self.0);
    }
}
