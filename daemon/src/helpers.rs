//! The processes that run the daemon's program beside the daemon: its helpers, the tools of agents, and the agent for PostgreSQL.

use std::ffi::OsString;
use std::io;
use std::path::Path;
use std::process::ExitCode;

use tokio::signal::unix::{SignalKind, signal};

use crate::executor::{READER_ARGUMENT, RUNNER_ARGUMENT, read_service_files, run_agents};
use crate::server::FAREWELL_ARGUMENT;

/// Acts as a helper or as a tool, if the command line asks for that.
pub(crate) fn run(words: &[OsString]) -> Option<ExitCode> {
    let helper: fn() -> io::Result<()> = match words {
        [program, arguments @ ..] if Path::new(program).ends_with(pengine_postgresql::NAME) => {
            survive_hangups();
            return Some(pengine_postgresql::run(arguments));
        }
        [_, word] if word == RUNNER_ARGUMENT => run_agents,
        [_, word] if word == READER_ARGUMENT => read_service_files,
        [_, word] if word == FAREWELL_ARGUMENT => pengine_host::ipc::say_farewell,
        _ => {
            if pengine_tools::is_part_of_operation() {
                survive_hangups();
            }
            return pengine_tools::run(words);
        }
    };
    survive_hangups();
    Some(if helper().is_ok() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// To reopen the daemon's log, scripts send SIGHUP to all processes of its program. A handler stays until the process ends.
fn survive_hangups() {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_io().build();
    // The process can do its work without that.
    let _ = runtime.and_then(|runtime| runtime.block_on(async { signal(SignalKind::hangup()) }));
}
