//! `crm_mon`: a command of this program, and a name under which the program can be called.

use std::ffi::OsString;
use std::path::Path;
use std::process::ExitCode;

use pengine_host::monitor::CrmMon;
use pengine_host::monitor::{Source, answer, refusal};

use super::super::CommandError;
use super::super::output::{print_stderr, print_stdout};
use super::super::running_cluster::refuse_shadow;
use super::{SocketArg, daemon_socket};

/// The name of the tool.
const NAME: &str = "crm_mon";

/// Returns the source of the state: the file in `CIB_file`, or the daemon.
fn source(socket: Option<&Path>) -> Result<Source, CommandError> {
    refuse_shadow("unset it and set CIB_file=FILE")?;
    let file = std::env::var_os("CIB_file").filter(|path| !path.is_empty());
    Ok(Source { socket: daemon_socket(socket), file: file.map(Into::into) })
}

/// Runs the tool if the program is called by its name. Returns `None` otherwise.
pub(in super::super) fn run_if_called_as_crm_mon(arguments: &[OsString]) -> Option<ExitCode> {
    if Path::new(arguments.first()?).file_name()? != NAME {
        return None;
    }
    let (status, out, err) = match source(None) {
        Ok(source) => answer::<CrmMon>(arguments, &source),
        Err(error) => {
            print_stderr(&format!("{NAME}: {}", error.message));
            return Some(ExitCode::from(error.status));
        }
    };
    if !err.is_empty() {
        print_stderr(err.trim_end());
    }
    let written = print_stdout(out).map_err(|failure| {
        print_stderr(&format!("{NAME}: {}", failure.message));
        failure.status
    });
    Some(ExitCode::from(written.err().unwrap_or(status)))
}

/// Runs the command. Returns the exit status. `arguments` is the whole command line.
pub(in super::super) fn run(command: &CrmMon, arguments: &[OsString], socket: &SocketArg) -> Result<u8, CommandError> {
    let start = arguments.iter().position(|word| word == NAME).unwrap_or(0);
    let arguments = arguments.get(start..).unwrap_or_default();
    match pengine_host::monitor::run(command, arguments, &source(socket.named())?) {
        Ok(text) => print_stdout(text).map(|_| 0),
        Err(error) => {
            print_stdout(refusal(command, arguments, &error))?;
            Err(CommandError::new(error.exit_status(), error))
        }
    }
}
