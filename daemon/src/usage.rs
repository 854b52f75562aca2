//! Ends a daemon whose command line is wrong, or asks for help.

use std::process::ExitCode;

use pengine_control::exit_status;

/// Prints the error or the help, and returns the exit status.
pub(crate) fn report(error: &clap::Error) -> ExitCode {
    // There is no other way to tell the user.
    let _ = error.print();
    ExitCode::from(if error.use_stderr() { exit_status::USAGE } else { 0 })
}
