//! The command-line program. All input and output is here: arguments, files, the clock and the standard streams.
//!
//! This crate is internal, and its API may change in any release.

mod agent;
mod answer;
mod audit;
mod check;
mod cluster;
mod command_line;
mod console;
mod convert;
mod corosync_conf;
#[cfg(test)]
mod documented_commands;
mod evidence;
mod explain;
mod failure_logs;
mod handover_gate;
mod help;
mod history;
mod input;
mod interactive;
mod language_errors;
mod live;
mod output;
mod parallel;
mod question;
mod report;
mod report_files;
mod running_cluster;
mod shell;
mod simulate;
mod situation;
mod socket;
mod standard_input;
mod test;
mod time;
mod votes;
mod word_order;

use std::ffi::OsString;
use std::fmt::Display;
use std::process::ExitCode;
use std::time::{SystemTime, UNIX_EPOCH};

use clap::{Args, CommandFactory, FromArgMatches, Parser, Subcommand};
use pengine::crm_language::pasted;
use pengine_host::monitor::CrmMon;
pub use simulate::crm_simulate;

/// The name of the command that takes the options of `crm_simulate`.
const SIMULATE: &str = "simulate";

/// Exit statuses (SIM-9).
mod status {
    pub const INCOMPLETE: u8 = 1;
    pub const USAGE: u8 = 64;
    pub const UNREADABLE: u8 = 65;
    pub const SOFTWARE: u8 = 70;
    pub const CANNOT_WRITE: u8 = 74;
    pub const UNUSABLE: u8 = 78;
    pub const DISCONNECTED: u8 = 102;
    pub const CANNOT_CREATE: u8 = 105;
}

/// An error that ends the program: its exit status and a message.
#[derive(Debug)]
struct CommandError {
    status: u8,
    message: String,
    /// Somebody else has changed the configuration meanwhile, so the command may be repeated.
    is_stale: bool,
    /// The command has printed its result. A second JSON document would make that unreadable.
    has_result: bool,
}

impl CommandError {
    fn new(status: u8, message: impl Display) -> Self {
        Self { status, message: message.to_string(), is_stale: false, has_result: false }
    }
}

/// Show what a high-availability cluster would do and why, and control a running cluster
#[derive(Debug, Parser)]
#[command(name = "pengine", version, args_override_self = true, after_help = format!("{}\n\n{}", help::PRACTICE, live::EXIT_STATUSES))]
struct Cli {
    #[command(flatten)]
    socket: socket::SocketArg,
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    Simulate(Box<simulate::SimulateArgs>),
    Explain(Box<explain::ExplainArgs>),
    Audit(audit::AuditArgs),
    Check(check::CheckArgs),
    Test(test::TestArgs),
    History(history::HistoryArgs),
    Convert(convert::ConvertArgs),
    Report(report::ReportArgs),
    Agent(agent::AgentArgs),
    Console(console::ConsoleArgs),
    Completions(shell::CompletionsArgs),
    Manual(shell::ManualArgs),
    Shell(interactive::ShellArgs),
    #[command(flatten)]
    Live(live::LiveCommand),
    #[command(name = "crm_mon")]
    CrmMon(Box<CrmMon>),
    Cluster(cluster::ClusterArgs),
    Postgresql(cluster::postgresql::PostgresqlArgs),
}

/// Runs the program with these command-line arguments.
pub fn run(arguments: impl Iterator<Item = OsString>) -> ExitCode {
    let arguments: Vec<OsString> = arguments.collect();
    if interactive::candidates::answer_shell(&arguments) {
        return ExitCode::SUCCESS;
    }
    if let Some(status) = live::crm_mon::run_if_called_as_crm_mon(&arguments) {
        return status;
    }
    if let Some(status) = cluster::report::crm_report::run_if_called_as_crm_report(&arguments) {
        return status;
    }
    if let Some(status) = interactive::run_if_called_as_crm(&arguments) {
        return status;
    }
    ExitCode::from(execute(&arguments, Then::Exit))
}

/// What the process does after a command.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Then {
    Exit,
    /// It carries out the next command of a script.
    GoOn,
}

/// Carries out one command. Returns the exit status.
fn execute(arguments: &[OsString], then: Then) -> u8 {
    let command = command_for(arguments);
    command_line::warn_about_joined_values(&command, arguments);
    let request = command_line::quote(arguments);
    let ordered = word_order::for_clap(&command, arguments);
    let matches = command.try_get_matches_from(ordered);
    let cli = match matches.and_then(|matches| Cli::from_arg_matches(&matches)) {
        Ok(cli) => cli,
        Err(error) => {
            let error = help::with_tip(error);
            // clap reports help and version as errors too, but these go to standard output.
            let status = if error.use_stderr() { status::USAGE } else { 0 };
            // If this can't be written, there is no way to report it.
            let _ = error.print();
            let text = error.to_string();
            let problem = text.lines().next().unwrap_or_default().trim_start_matches("error: ");
            if error.use_stderr() && command_line::asks_for_nagios(arguments) {
                return live::nagios::wrong_usage(problem);
            }
            if error.use_stderr()
                && command_line::asks_for_json(arguments)
                && arguments.get(1).is_some_and(|name| name != SIMULATE)
            {
                print_error_as_json(problem, status);
            }
            return status;
        }
    };
    if let Command::Live(command) = &cli.command
        && let Some(check) = command.as_check(&cli.socket)
    {
        return execute(&check, then);
    }
    // These two answer as Pacemaker's tools do.
    let wants_json = !matches!(cli.command, Command::Simulate(_) | Command::CrmMon(_)) && command_line::asks_for_json(arguments);
    let result = match cli.command {
        Command::Simulate(args) => simulate::run(&args, &request, &cli.socket, then),
        Command::Explain(args) => explain::run(&args, &cli.socket),
        Command::Audit(args) => audit::run(&args, &cli.socket),
        Command::Cluster(args) => args.run(&cli.socket),
        Command::Postgresql(args) => args.run(&cli.socket).map(|()| 0),
        Command::Check(args) => check::run(&args, &cli.socket),
        Command::Test(args) => test::run(&args),
        Command::History(args) => history::run(&args, &cli.socket),
        Command::Convert(args) => convert::run(&args),
        Command::Report(args) => report::run(&args, &cli.socket),
        Command::Agent(args) => agent::run(&args, &cli.socket),
        Command::Console(args) => console::run(&args, &cli.socket),
        Command::Completions(args) => shell::completions(&args),
        Command::Manual(args) => shell::manual(&args, Cli::command()),
        Command::Shell(args) => interactive::run(&args, &cli.socket),
        Command::Live(command) => live::run(&command, &cli.socket),
        Command::CrmMon(command) => live::crm_mon::run(&command, arguments, &cli.socket),
    };
    match result {
        Ok(status) => status,
        Err(CommandError { status, message, has_result, .. }) => {
            output::print_error(&message);
            if wants_json && !has_result {
                print_error_as_json(&message, status);
            }
            status
        }
    }
}

fn print_error_as_json(message: &str, status: u8) {
    // The error may be that nothing can be written.
    let _ = output::print_stdout(format!("{:#}\n", serde_json::json!({ "error": { "message": message, "status": status } })));
}

/// Describes the command line. Scripts call `simulate` for thousands of files, and describing the other commands takes as long as the plan
/// for a small cluster.
fn command_for(arguments: &[OsString]) -> clap::Command {
    if arguments.get(1).is_none_or(|name| name != SIMULATE) {
        return help::with_groups(Cli::command());
    }
    let simulate = simulate::SimulateArgs::augment_args(clap::Command::new(SIMULATE));
    socket::SocketArg::augment_args(clap::Command::new("pengine")).subcommand(simulate)
}

/// Returns the time of the clock in seconds since the epoch.
fn real_now() -> i64 {
    let since_epoch = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    i64::try_from(since_epoch.as_secs()).unwrap_or(i64::MAX)
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_command_line_is_consistent() {
        <super::Cli as clap::CommandFactory>::command().debug_assert();
    }

    #[test]
    fn simulate_answers_the_same_without_the_other_commands() {
        for option in ["--help", "-h", "--unknown", "-x"] {
            let arguments = ["pengine", "simulate", option].map(std::ffi::OsString::from);
            let answer =
                |command: clap::Command| command.try_get_matches_from(&arguments).map_err(|error| error.to_string()).err();
            assert_eq!(answer(super::command_for(&arguments)), answer(<super::Cli as clap::CommandFactory>::command()));
        }
    }
}
