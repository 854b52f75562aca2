//! The options of `pengine simulate`.

use std::path::{Path, PathBuf};

use clap::{ArgAction, Args};
use pengine::Severity;
use pengine::simulate::{Injections, SessionOptions, TicketChange};
use pengine::transition::DotOptions;

use super::super::input::Source;
use super::super::socket::SocketArg;
use super::super::{CommandError, real_now, status};
use super::profile::ProfileOptions;

const EXAMPLES: &str = "\
Examples:
  What would the running cluster do now, and what is the state afterwards?
    pengine simulate -S
  What if node n1 failed?
    pengine simulate -S cib.xml --node-fail n1
  What if the next start of db on n2 failed with exit status 1?
    pengine simulate -S cib.xml --op-fail db_start_0@n2=1
  Why does a resource run on its node? Show the scores of all resources on all nodes:
    pengine simulate -s cib.xml
  Draw the transition:
    pengine simulate -R cib.xml -D transition.dot && dot -Tsvg transition.dot -o transition.svg";

/// How the names of operations end that a transition can have.
const OPERATIONS: [&str; 9] =
    ["_start", "_stop", "_monitor", "_promote", "_demote", "_notify", "_migrate_to", "_migrate_from", "_reload-agent"];

/// Show the state in a CIB, what the cluster would do, and the state afterwards
///
/// This command never changes a running cluster: it simulates on a copy in memory. By default it only shows the state in the CIB. Use
/// --run to see the planned actions, and --simulate to see the state afterwards.
#[derive(Debug, Args)]
#[command(disable_version_flag = true, after_help = EXAMPLES, args_override_self = true)]
pub(in super::super) struct SimulateArgs {
    /// Schedule, and show the planned actions
    #[arg(short = 'R', long)]
    run: bool,
    /// Schedule, simulate the transition, and show the state afterwards
    #[arg(short = 'S', long)]
    simulate: bool,
    /// Simulate, and overwrite the input file with the result
    #[arg(short = 'X', long)]
    pub(super) in_place: bool,
    /// Print the version
    #[arg(short = '$', long)]
    pub(super) version: bool,
    #[arg(long, action = ArgAction::HelpLong, hide = true)]
    #[arg(aliases = ["help-output", "help-operations", "help-synthetic", "help-artifact", "help-source"])]
    help_all: (),

    /// Read the CIB from this file; `-` is standard input; .bz2, .gz and .xz files are decompressed
    #[arg(value_name = "FILE", help_heading = "Input", conflicts_with_all = ["xml_file", "xml_pipe", "live_check"])]
    file: Option<PathBuf>,
    /// Same as FILE
    #[arg(short, long, value_name = "FILE", allow_hyphen_values = true, help_heading = "Input")]
    #[arg(overrides_with_all = ["xml_pipe", "live_check"])]
    xml_file: Option<PathBuf>,
    /// Read the CIB from standard input (default if a CIB is piped to this command)
    #[arg(short = 'p', long, help_heading = "Input", overrides_with_all = ["xml_file", "live_check"])]
    xml_pipe: bool,
    /// Read the CIB of the running cluster (default otherwise)
    #[arg(short = 'L', long, help_heading = "Input", overrides_with_all = ["xml_file", "xml_pipe"])]
    live_check: bool,
    /// Refuse a CIB with unknown or misplaced elements or without a section, as Pacemaker does
    #[arg(long, help_heading = "Input")]
    pub(super) strict: bool,
    /// Use this time instead of the CIB's time or the clock
    #[arg(short = 't', long, value_name = "DATETIME", allow_hyphen_values = true, help_heading = "Input")]
    pub(super) set_datetime: Option<String>,

    #[command(flatten)]
    changes: ChangeArgs,
    #[command(flatten)]
    pub(super) output: OutputArgs,

    /// Measure how long it takes to schedule each CIB in a directory
    #[arg(short = 'P', long, value_name = "DIR", allow_hyphen_values = true, help_heading = "Profiling")]
    pub(super) profile: Option<PathBuf>,
    /// Schedule each CIB this many times
    #[arg(short = 'N', long, value_name = "N", default_value_t = 1, allow_hyphen_values = true, help_heading = "Profiling")]
    repeat: i64,

    /// No effect: pending actions are always shown
    #[arg(short = 'j', long, hide = true)]
    pending: bool,

    /// For the tool `crm_simulate`: the CIB that counts as the running cluster's.
    #[arg(skip)]
    pub(super) tool_source: Option<Source>,
}

/// Changes to the input.
#[derive(Debug, Args)]
#[command(next_help_heading = "Changes to the CIB before scheduling")]
struct ChangeArgs {
    /// Bring a node online; add it if it does not exist
    #[arg(short = 'u', long, value_name = "NODE", allow_hyphen_values = true)]
    node_up: Vec<String>,
    /// Take a node offline
    #[arg(short = 'd', long, value_name = "NODE", allow_hyphen_values = true)]
    node_down: Vec<String>,
    /// Make a node fail
    #[arg(short = 'f', long, value_name = "NODE", allow_hyphen_values = true)]
    node_fail: Vec<String>,
    /// Add an operation result to the history: RESOURCE_TASK_INTERVAL@NODE=STATUS
    #[arg(short = 'i', long, value_name = "OPSPEC", allow_hyphen_values = true)]
    op_inject: Vec<String>,
    /// Simulate, and make an operation fail: RESOURCE_TASK_INTERVAL@NODE=STATUS
    #[arg(short = 'F', long, value_name = "OPSPEC", allow_hyphen_values = true)]
    op_fail: Vec<String>,
    /// Set whether the cluster has quorum: true or false (only together with another change)
    #[arg(short = 'q', long, value_name = "QUORUM", allow_hyphen_values = true)]
    quorum: Option<String>,
    /// Set whether there is a watchdog: true or false
    #[arg(short = 'w', long, value_name = "BOOL", allow_hyphen_values = true)]
    watchdog: Option<String>,
    /// Grant a ticket
    #[arg(short = 'g', long, value_name = "TICKET", allow_hyphen_values = true)]
    ticket_grant: Vec<String>,
    /// Revoke a ticket
    #[arg(short = 'r', long, value_name = "TICKET", allow_hyphen_values = true)]
    ticket_revoke: Vec<String>,
    /// Put a ticket in standby
    #[arg(short = 'b', long, value_name = "TICKET", allow_hyphen_values = true)]
    ticket_standby: Vec<String>,
    /// Take a ticket out of standby
    #[arg(short = 'e', long, value_name = "TICKET", allow_hyphen_values = true)]
    ticket_activate: Vec<String>,
}

/// Options that say what to show and to save.
#[derive(Debug, Args)]
#[command(next_help_heading = "Output")]
pub(super) struct OutputArgs {
    /// Show node attributes
    #[arg(short = 'A', long)]
    show_attrs: bool,
    /// Show fail counts and failed actions
    #[arg(short = 'c', long)]
    show_failcounts: bool,
    /// Schedule, and show the score of each resource on each node
    #[arg(short = 's', long)]
    show_scores: bool,
    /// Schedule, and show the capacity of nodes and how much of it resources use
    #[arg(short = 'U', long)]
    show_utilization: bool,
    /// Show only what other options ask for
    #[arg(short = 'Q', long)]
    quiet: bool,
    /// Show errors in the configuration and the state; repeat the option to add warnings, notices and information
    #[arg(short = 'V', long, action = ArgAction::Count)]
    pub(super) verbose: u8,
    /// Save the CIB after the requested changes, before scheduling
    #[arg(short = 'I', long, value_name = "FILE", allow_hyphen_values = true)]
    pub(super) save_input: Option<PathBuf>,
    /// Save the final CIB
    #[arg(short = 'O', long, value_name = "FILE", allow_hyphen_values = true)]
    pub(super) save_output: Option<PathBuf>,
    /// Schedule, and save the transition graph as XML
    #[arg(short = 'G', long, value_name = "FILE", allow_hyphen_values = true)]
    pub(super) save_graph: Option<PathBuf>,
    /// Schedule, and save the transition graph as a DOT file for Graphviz
    #[arg(short = 'D', long, value_name = "FILE", allow_hyphen_values = true)]
    pub(super) save_dotfile: Option<PathBuf>,
    /// Also put actions into the DOT file that are not in the transition
    #[arg(short = 'a', long)]
    all_actions: bool,
    /// Output format: text, json, xml or none
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    pub(super) output_as: String,
    /// Write to this file instead of standard output
    #[arg(long, value_name = "FILE", allow_hyphen_values = true)]
    pub(super) output_to: Option<PathBuf>,
}

impl SimulateArgs {
    /// Returns the source of the CIB.
    pub(super) fn source(&self, socket: &SocketArg) -> Result<Source, CommandError> {
        let source = match (self.named_file(), &self.tool_source) {
            _ if self.xml_pipe => Source::StandardInput,
            (Some(file), _) => Source::of(file),
            (None, Some(source)) => source.clone(),
            (None, None) if self.live_check => Source::running_cluster(socket),
            (None, None) => Source::unnamed(socket)?,
        };
        if self.in_place && (self.named_file().is_none() || source == Source::StandardInput) {
            let problem = "--in-place needs a file to write to, as in: pengine simulate --in-place FILE";
            return Err(CommandError::new(status::UNUSABLE, problem));
        }
        if self.in_place && source.is_compressed() {
            let problem = "--in-place can't write a compressed file: decompress it first";
            return Err(CommandError::new(status::UNUSABLE, problem));
        }
        Ok(source)
    }

    /// Returns the file that the command line names.
    pub(super) fn named_file(&self) -> Option<&Path> {
        self.xml_file.as_deref().or(self.file.as_deref())
    }

    /// Returns the operations of `--op-fail` that no agent has, most likely because of a slip.
    pub(super) fn unknown_operations(&self) -> impl Iterator<Item = &str> {
        let keys = self.changes.op_fail.iter().filter_map(|text| text.split_once('@')?.0.rsplit_once('_'));
        let ends_with = |name: &str, operation: &str| {
            let ending = name.len().checked_sub(operation.len()).and_then(|start| name.get(start..));
            ending.is_some_and(|ending| ending.eq_ignore_ascii_case(operation))
        };
        let is_known = move |name: &str| OPERATIONS.iter().any(|operation| ends_with(name, operation));
        keys.map(|(name, _)| name).filter(move |name| !is_known(name))
    }

    /// Returns the options of the simulation.
    pub(super) fn session_options(&self, sanitized: bool) -> SessionOptions {
        let (changes, output) = (&self.changes, &self.output);
        let execute = self.simulate || self.in_place || !changes.op_fail.is_empty();
        let saves = output.save_graph.is_some() || output.save_dotfile.is_some();
        let shows = output.show_scores || output.show_utilization;
        let numbers = output.verbose > 0;
        SessionOptions {
            process: self.run || saves || shows,
            execute,
            show_attributes: output.show_attrs,
            show_failcounts: output.show_failcounts,
            show_scores: output.show_scores,
            show_utilization: output.show_utilization,
            quiet: output.quiet,
            graph: output.save_graph.is_some(),
            transition: false,
            dot: output.save_dotfile.is_some().then_some(DotOptions { all_actions: output.all_actions, numbers }),
            diagnostics: match output.verbose {
                0 => None,
                1 => Some(Severity::Error),
                2 => Some(Severity::Warning),
                3 => Some(Severity::Notice),
                _ => Some(Severity::Info),
            },
            keep_input: output.save_input.is_some(),
            datetime: self.set_datetime.clone(),
            sanitized,
            injections: changes.injections(),
            failures: changes.op_fail.clone(),
            real_now: real_now(),
        }
    }

    /// Returns the options of a profiling run.
    pub(super) fn profile_options<'a>(&'a self, directory: &'a Path) -> ProfileOptions<'a> {
        ProfileOptions {
            directory,
            repeat: self.repeat,
            datetime: self.set_datetime.as_deref(),
            show_scores: self.output.show_scores,
            show_utilization: self.output.show_utilization,
            quiet: self.output.quiet,
        }
    }
}

impl ChangeArgs {
    /// Returns the requested changes.
    fn injections(&self) -> Injections {
        let tickets = [
            (TicketChange::Grant, &self.ticket_grant),
            (TicketChange::Revoke, &self.ticket_revoke),
            (TicketChange::Standby, &self.ticket_standby),
            (TicketChange::Activate, &self.ticket_activate),
        ];
        Injections {
            quorum: self.quorum.clone(),
            watchdog: self.watchdog.clone(),
            node_up: self.node_up.clone(),
            node_down: self.node_down.clone(),
            node_fail: self.node_fail.clone(),
            tickets: tickets.into_iter().flat_map(|(change, ids)| ids.iter().map(move |id| (change, id.clone()))).collect(),
            operations: self.op_inject.clone(),
        }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use clap::Parser;

    use super::*;

    #[derive(Debug, Parser)]
    struct Simulate {
        #[command(flatten)]
        args: SimulateArgs,
    }

    fn parse(words: &[&str]) -> SimulateArgs {
        Simulate::try_parse_from(std::iter::once(&"simulate").chain(words)).unwrap().args
    }

    #[test]
    fn later_options_replace_earlier_ones_and_lists_grow() {
        let args = parse(&["-Q", "-sSQ", "-t", "1", "-t", "-5", "-u", "a", "-u", "--", "stray"]);
        assert!(args.simulate && args.output.quiet && args.output.show_scores);
        assert_eq!(args.set_datetime.as_deref(), Some("-5"));
        assert_eq!(args.changes.node_up, ["a", "--"]);
        assert_eq!(args.named_file(), Some(Path::new("stray")));
    }

    #[test]
    fn the_last_input_option_wins() {
        let source = |words: &[&str]| parse(words).source(&SocketArg::of(Some("s".into()))).unwrap();
        assert_eq!(source(&["-L", "-p", "-x", "a"]), Source::File("a".into()));
        assert_eq!(source(&["-x", "a", "-p"]), Source::StandardInput);
        assert_eq!(source(&["-x", "-"]), Source::StandardInput);
        assert_eq!(source(&["-x", "a", "-L"]), Source::RunningCluster { socket: Some("s".into()) });
    }

    #[test]
    fn options_imply_scheduling() {
        let processes = |words: &[&str]| {
            let options = parse(words).session_options(true);
            options.process || options.execute
        };
        assert!(
            processes(&["-R"]) && processes(&["-S"]) && processes(&["-U"]) && processes(&["-Gfile"]) && processes(&["-F", "x"])
        );
        assert!(!processes(&["-O", "file"]) && !processes(&["-u", "a"]));
    }
}
