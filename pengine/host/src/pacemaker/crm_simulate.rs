//! The decisions of Pacemaker's own scheduler, as its program `crm_simulate` shows them.

use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use std::time::Duration;
use std::{fs, io};

use crate::pacemaker::process::{complaint, find_program, output, output_with_pipe};

/// An installed `crm_simulate`.
#[derive(Debug, Clone)]
pub struct CrmSimulate {
    program: PathBuf,
}

/// Why `crm_simulate` gives no answer.
#[derive(Debug, thiserror::Error)]
pub enum CrmSimulateError {
    /// It can't be run, takes too long, or its graph can't be read.
    #[error("could not run crm_simulate: {0}")]
    Run(#[from] io::Error),
    /// It failed and said why.
    #[error("crm_simulate refuses the CIB, perhaps because it is of a newer version: {0}")]
    Failed(String),
}

impl CrmSimulate {
    /// Finds the program. None if it is not installed.
    #[must_use]
    pub fn find() -> Option<Self> {
        find_program("crm_simulate").map(Self::at)
    }

    /// Uses this program.
    #[must_use]
    pub fn at(program: PathBuf) -> Self {
        Self { program }
    }

    /// Returns the version, such as `2.1.5`.
    ///
    /// # Errors
    ///
    /// [`CrmSimulateError`].
    pub fn version(&self) -> Result<String, CrmSimulateError> {
        let answer = output(Command::new(&self.program).arg("--version"), Duration::from_secs(10))?;
        let text = String::from_utf8_lossy(&answer.stdout);
        let version = text.split_whitespace().find(|word| word.starts_with(|first: char| first.is_ascii_digit()));
        version.map(str::to_owned).ok_or_else(|| CrmSimulateError::Failed("it doesn't tell its version".to_owned()))
    }

    /// Schedules the CIB in a file. Returns the transition graph as XML. Private parameters may be missing in the CIB (SIM-13).
    ///
    /// # Errors
    ///
    /// [`CrmSimulateError`].
    pub fn graph(&self, cib: &Path, time_limit: Duration) -> Result<String, CrmSimulateError> {
        let mut command = Command::new(&self.program);
        command.arg("--xml-file").arg(cib).env_remove("CIB_file");
        run(&mut command, |command| output(command, time_limit))
    }

    /// Does the same for a CIB that is in no file.
    ///
    /// # Errors
    ///
    /// [`CrmSimulateError`].
    pub fn graph_of_text(&self, cib: String, time_limit: Duration) -> Result<String, CrmSimulateError> {
        let mut command = Command::new(&self.program);
        command.arg("--xml-pipe").env_remove("CIB_file");
        run(&mut command, |command| output_with_pipe(command, cib, time_limit))
    }

    /// Schedules a CIB as a running cluster does: it has all parameters.
    ///
    /// # Errors
    ///
    /// [`CrmSimulateError`].
    pub fn graph_of_complete_cib(&self, cib: &Path, time_limit: Duration) -> Result<String, CrmSimulateError> {
        let mut command = Command::new(&self.program);
        command.arg("--live-check").env("CIB_file", cib);
        run(&mut command, |command| output(command, time_limit))
    }
}

fn run(command: &mut Command, output_of: impl FnOnce(&mut Command) -> io::Result<Output>) -> Result<String, CrmSimulateError> {
    let folder = tempfile::tempdir()?;
    let graph = folder.path().join("graph.xml");
    // This variable would send it to another CIB.
    command.arg("--run").arg("--quiet").arg("--save-graph").arg(&graph).env_remove("CIB_shadow");
    let answer = output_of(command)?;
    match fs::read_to_string(&graph) {
        Ok(text) if answer.status.success() => Ok(text),
        _ => Err(CrmSimulateError::Failed(complaint(&answer))),
    }
}
