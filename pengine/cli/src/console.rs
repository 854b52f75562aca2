//! `pengine console`: starts the web console, which is a program of its own.

use std::ffi::OsString;
use std::io::ErrorKind;
use std::os::unix::process::CommandExt as _;
use std::path::PathBuf;
use std::process::Command;

use clap::Args;
use pengine_control::SOCKET_VARIABLE;

use super::socket::SocketArg;
use super::{CommandError, status};

const PROGRAM: &str = "pengine-console";

const EXAMPLES: &str = "\
Examples:
  See the cluster in the browser: open the link that this prints
    pengine console
  Try it without a cluster
    pengine console --practice
  All options and commands
    pengine console --help

Exit status: that of pengine-console, or 105 if it can't be started.";

/// See the cluster in the browser, and change it there
#[derive(Debug, Args)]
#[command(disable_help_flag = true, after_help = EXAMPLES)]
pub struct ConsoleArgs {
    /// Options and commands of `pengine-console`
    #[arg(trailing_var_arg = true, allow_hyphen_values = true, value_name = "WORD")]
    words: Vec<OsString>,
}

/// Replaces this process by the console. Returns only if that fails.
pub(super) fn run(args: &ConsoleArgs, socket: &SocketArg) -> Result<u8, CommandError> {
    let beside = std::env::current_exe().ok().map(|own| own.with_file_name(PROGRAM)).filter(|path| path.is_file());
    // A name without a folder is looked up on the PATH.
    let program = beside.unwrap_or_else(|| PathBuf::from(PROGRAM));
    let error = Command::new(&program).args(&args.words).env(SOCKET_VARIABLE, socket.path()).exec();
    if error.kind() == ErrorKind::NotFound {
        let problem = format_args!(
            "{PROGRAM} is neither next to pengine nor on the PATH. In the source of pengine, this builds it: \
             cargo build --release -p {PROGRAM}. Then copy target/release/{PROGRAM} next to pengine"
        );
        return Err(CommandError::new(status::CANNOT_CREATE, problem));
    }
    Err(CommandError::new(status::CANNOT_CREATE, format_args!("{} can't be started: {error}", program.display())))
}
