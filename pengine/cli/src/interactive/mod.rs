//! `pengine shell`: works as the shell `crm` of crmsh, for people who know that, or have books about it.

pub(super) mod candidates;
mod cluster;
mod completion;
mod crmsh;
mod help;
mod level;
mod own;
mod session;
mod shadow;
mod step;
mod terminal;
mod vocabulary;
mod words;
mod working_copy;

use std::ffi::{OsStr, OsString};
use std::io::IsTerminal as _;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::{Args, Command, CommandFactory as _, FromArgMatches as _};

use super::input::Source;
use super::output::print_error;
use super::socket::SocketArg;
use super::{Cli, CommandError, status};
use candidates::Place;
use level::Level;
use session::{Session, Settings};

/// The name of the program in crmsh.
const NAME: &str = "crm";

const EXAMPLES: &str = "\
Examples:
  Begin a session; 'help' lists the commands, and 'quit' ends it:
    pengine shell
  Carry out one command of crmsh:
    pengine shell resource migrate web bob
  Carry out the commands in a file; the first that fails ends it:
    pengine shell -f web.crm
  Try a script on a copy of the configuration:
    pengine cib query > cib.xml && pengine shell -x cib.xml -f web.crm

Under the name 'crm', the program does the same: 'ln -s $(which pengine) /usr/local/bin/crm'.";

/// Work in a shell with the commands of crmsh
///
/// In the level 'configure', changes are collected until 'commit'. A script commits them when it ends.
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub struct ShellArgs {
    #[command(flatten)]
    socket: SocketArg,
    /// Carry out the commands in this file; `-` is standard input
    #[arg(short, long, value_name = "FILE", conflicts_with = "command")]
    file: Option<PathBuf>,
    /// Work on the CIB in this file, and not on the running cluster
    #[arg(short, long, value_name = "FILE")]
    xml_file: Option<PathBuf>,
    /// Work on this shadow copy [default: $CIB_shadow]
    #[arg(short, long, value_name = "NAME", conflicts_with = "xml_file")]
    cib: Option<String>,
    /// Wait until the cluster has carried out each change
    #[arg(short, long)]
    wait: bool,
    /// Add `--force` and `--yes` to all commands that have them
    #[arg(short = 'F', long)]
    force: bool,
    /// Carry out only this command
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    command: Vec<String>,
}

/// Whether a path of the program has the name `crm`.
pub(super) fn is_crm(path: &OsStr) -> bool {
    Path::new(path).file_name().is_some_and(|name| name == NAME)
}

/// The definition of the command line of `crm`.
pub(super) fn command_line() -> Command {
    ShellArgs::augment_args(Command::new(NAME).version(env!("CARGO_PKG_VERSION")))
}

/// The words that can come next in a command line of `crm` or `pengine shell`.
pub(super) fn next_words(done: &[String], current: &str) -> Vec<String> {
    let start = done.iter().position(|word| word == "shell" || is_crm(OsStr::new(word))).unwrap_or_default();
    let matches = command_line().try_get_matches_from(done.iter().skip(start));
    let Ok(args) = matches.and_then(|matches| ShellArgs::from_arg_matches(&matches)) else { return Vec::new() };
    let place = Place { file: args.xml_file, socket: args.socket.named().map(Path::to_owned) };
    completion::next_words(&Cli::command(), Level::Top, &args.command, current, &place)
}

/// Runs the shell if the program is called as `crm`. Returns `None` otherwise.
pub(super) fn run_if_called_as_crm(arguments: &[OsString]) -> Option<ExitCode> {
    if !is_crm(arguments.first()?) {
        return None;
    }
    let args = command_line().try_get_matches_from(arguments).and_then(|matches| ShellArgs::from_arg_matches(&matches));
    let result = match args {
        Ok(args) => run(&args, &args.socket),
        Err(error) => {
            // If this can't be written, there is no way to report it.
            let _ = error.print();
            return Some(ExitCode::from(if error.use_stderr() { status::USAGE } else { 0 }));
        }
    };
    Some(ExitCode::from(result.unwrap_or_else(|error| {
        print_error(&error.message);
        error.status
    })))
}

/// Runs a command, a script or a session. Returns the exit status. `socket` applies unless the options of the shell name another one.
pub(super) fn run(args: &ShellArgs, socket: &SocketArg) -> Result<u8, CommandError> {
    let socket = if args.socket.named().is_some() { &args.socket } else { socket };
    let is_interactive = args.file.is_none() && std::io::stdin().is_terminal();
    let options = [(args.wait, "--wait"), (args.force, "--force"), (args.force, "--yes")];
    let in_environment = || shadow::existing(&std::env::var("CIB_shadow").ok()?).ok()?;
    let file = args.cib.as_deref().map_or_else(|| Ok(args.xml_file.clone().or_else(in_environment)), shadow::existing)?;
    let mut session = Session::new(Settings {
        socket: socket.path(),
        named_socket: socket.named().map(Path::to_owned),
        file,
        added_options: options.into_iter().filter_map(|(is_set, option)| is_set.then_some(option)).collect(),
        is_interactive: false,
    });
    if !args.command.is_empty() {
        let status = session.carry_out(&args.command)?;
        // The name of a level alone begins a session there.
        if status != 0 || session.level == Level::Top {
            return Ok(status);
        }
    }
    if is_interactive {
        session.settings.is_interactive = true;
        terminal::run(&mut session)
    } else {
        run_script(&mut session, &args.file.as_deref().map_or(Source::StandardInput, Source::of))
    }
}

/// Carries out the commands of a text. The first that fails ends it, and then nothing that isn't committed is saved.
fn run_script(session: &mut Session, source: &Source) -> Result<u8, CommandError> {
    let text = source.read_text()?;
    let (mut command, mut start) = (String::new(), 1);
    for (line, number) in text.trim_start_matches('\u{feff}').lines().zip(1_u32..) {
        if command.is_empty() {
            start = number;
        }
        // A comment ends with its line.
        if words::join(&mut command, line) && !command.starts_with('#') {
            continue;
        }
        let result = session.carry_out_line(&std::mem::take(&mut command));
        stop_if_failed(result, source, start)?;
        if session.has_ended {
            return Ok(0);
        }
    }
    let result = session.carry_out_line(&command).and_then(|status| if status == 0 { session.end() } else { Ok(status) });
    stop_if_failed(result, source, start)
}

/// Makes an error of a command that failed, with its line.
fn stop_if_failed(result: Result<u8, CommandError>, source: &Source, line: u32) -> Result<u8, CommandError> {
    let place = format!("{}, line {line}", source.name());
    match result {
        Ok(0) => Ok(0),
        Ok(status) => Err(CommandError::new(status, format_args!("{place}: this command failed; the rest was not carried out"))),
        Err(error) => Err(CommandError::new(error.status, format_args!("{place}: {}", error.message))),
    }
}
