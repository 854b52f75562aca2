//! The live CIB of a running Pacemaker.

use std::io;
use std::process::Command;
use std::time::Duration;

use crate::pacemaker::process::{complaint, find_program, output};

/// `cibadmin` itself waits up to half a minute for an answer.
const TIME_LIMIT: Duration = Duration::from_secs(60);

/// Why there is no live CIB.
#[derive(Debug, thiserror::Error)]
pub enum LiveCibError {
    /// Pacemaker's tools are missing.
    #[error("Pacemaker's program 'cibadmin' is not installed")]
    NotInstalled,
    /// `cibadmin` can't be run, or hangs.
    #[error("could not run cibadmin: {0}")]
    Run(#[from] io::Error),
    /// `cibadmin` failed and said why.
    #[error("could not get the CIB from Pacemaker; cibadmin says: {0}")]
    Refused(String),
}

/// Asks Pacemaker for its live CIB.
///
/// # Errors
///
/// [`LiveCibError`].
pub fn live_cib() -> Result<String, LiveCibError> {
    let program = find_program("cibadmin").ok_or(LiveCibError::NotInstalled)?;
    let answer = output(Command::new(program).arg("--query"), TIME_LIMIT)?;
    if !answer.status.success() {
        return Err(LiveCibError::Refused(complaint(&answer)));
    }
    String::from_utf8(answer.stdout).map_err(|error| io::Error::new(io::ErrorKind::InvalidData, error).into())
}
