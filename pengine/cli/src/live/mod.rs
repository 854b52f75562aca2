//! Commands that talk to a running daemon.

mod change;
mod cib;
mod configure;
pub(super) mod crm_mon;
mod events;
mod fail_counts;
mod fence;
pub(super) mod health;
mod interruption;
mod moves;
pub(crate) mod nagios;
mod node;
pub(super) mod node_removal;
pub(super) mod other_inputs;
mod overview;
pub(super) mod pair;
pub(super) mod palette;
mod plan;
mod preview;
mod rebalance;
pub(super) mod record;
pub(super) mod remote_addition;
mod resource;
mod selection;
mod status;
pub(super) mod steering;
mod sudo;
pub(super) mod table;
mod ticket;
mod wait;
mod watch;

use std::ffi::OsString;
use std::io::{self, IsTerminal};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use clap::{Args, Subcommand, ValueEnum};
use overview::Outline;
use palette::Palette;
use pengine::Cib;
use pengine::cib::EditableCib;
use pengine_control::{
    Client, ClientError, ClusterStatus, LONGEST_HOLD_UP, Refusal, Reply, ReplyDetails, Request, RequestOptions, Version,
    exit_status,
};
use serde::Serialize;

use super::output::{print_note, print_stdout};
use super::running_cluster::refuse_change_of_copy;
use super::socket::{REPLY_TIMEOUT, SOCKET_HELP, SocketArg, daemon_socket};
use super::time::text as format_time;
use super::{CommandError, status as exit};

/// The exit statuses of all these commands, for the help text.
pub(super) const EXIT_STATUSES: &str = "\
Exit status of the commands that control a running cluster:
    0  success
    1  the change is refused, for example for an invalid value, or has failed
   64  wrong usage, which includes an unknown agent or a missing parameter
   65  a file can't be read, or a text in the crm language has a mistake, such as a duplicate id
   74  the output can't be written
   77  permission denied
  102  the daemon can't be reached, or has exited
  105  there is no such node, resource, attribute or section
  112  the outcome is unknown: the change may or may not take effect";

/// The daemon gets this long to save a change, however little is left of `--timeout`.
const SHORTEST_PATIENCE: Duration = Duration::from_secs(1);

/// Commands that talk to a running daemon.
#[derive(Debug, Subcommand)]
pub(super) enum LiveCommand {
    Status(status::StatusArgs),
    Node(node::NodeArgs),
    Resource(resource::ResourceArgs),
    Ticket(ticket::TicketArgs),
    Cib(cib::CibArgs),
    Configure(configure::ConfigureArgs),
    Property(configure::PropertyArgs),
    Events(events::EventsArgs),
}

/// Options of all these commands.
#[derive(Debug, Args)]
struct CommonArgs {
    #[arg(long, value_name = "PATH", help = SOCKET_HELP, global = true)]
    socket: Option<PathBuf>,
    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "text", global = true)]
    output_as: OutputFormat,
}

/// An output format.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum OutputFormat {
    Text,
    Json,
}

/// Runs a command. Returns the exit status. `socket` applies unless the options of the command name another one.
pub(super) fn run(command: &LiveCommand, socket: &SocketArg) -> Result<u8, CommandError> {
    let common = match command {
        LiveCommand::Status(args) => &args.common,
        LiveCommand::Node(args) => &args.common,
        LiveCommand::Resource(args) => &args.common,
        LiveCommand::Ticket(args) => &args.common,
        LiveCommand::Cib(args) => &args.common,
        LiveCommand::Configure(args) => &args.common,
        LiveCommand::Property(args) => &args.common,
        LiveCommand::Events(args) => &args.common,
    };
    let daemon = Daemon::of(common, socket);
    match command {
        LiveCommand::Status(args) if args.nagios => return Ok(nagios::check(args.report(&daemon))),
        LiveCommand::Status(args) => args.run(&daemon),
        LiveCommand::Node(args) => args.run(&daemon),
        LiveCommand::Resource(args) => args.run(&daemon),
        LiveCommand::Ticket(args) => args.run(&daemon),
        LiveCommand::Cib(args) => args.run(&daemon),
        LiveCommand::Configure(args) => args.run(&daemon),
        LiveCommand::Property(args) => args.run(&daemon),
        LiveCommand::Events(_) => events::follow(&daemon),
    }?;
    Ok(0)
}

impl LiveCommand {
    /// The arguments of `pengine check`, if this is `configure verify`.
    pub(super) fn as_check(&self, socket: &SocketArg) -> Option<Vec<OsString>> {
        let Self::Configure(args) = self else { return None };
        let file = args.file_to_verify()?.map(OsString::from);
        let named = args.common.socket.as_deref().or_else(|| socket.named());
        let socket = named.into_iter().flat_map(|path| ["--socket".into(), path.into()]);
        let format = (args.common.output_as == OutputFormat::Json).then(|| "--output-as=json".into());
        Some(["pengine".into()].into_iter().chain(socket).chain(["check".into()]).chain(format).chain(file).collect())
    }
}

/// Where to reach the daemon, and how to show its answers.
#[derive(Debug, Clone)]
struct Daemon {
    socket: PathBuf,
    /// The socket from the command line, if any. Commands that messages suggest need it too.
    named_socket: Option<PathBuf>,
    format: OutputFormat,
    palette: Palette,
    /// The end of the time that the user has given the command.
    deadline: Option<Instant>,
    /// What the command adds to its answer in JSON.
    fields: serde_json::Map<String, serde_json::Value>,
}

impl Daemon {
    fn of(common: &CommonArgs, global: &SocketArg) -> Self {
        let socket = common.socket.clone().or_else(|| global.named().map(Path::to_owned));
        Self {
            socket: daemon_socket(socket.as_deref()),
            named_socket: socket,
            format: common.output_as,
            palette: Palette::of_process(),
            deadline: None,
            fields: serde_json::Map::new(),
        }
    }

    /// The same daemon for a command that must end at a deadline.
    fn until(&self, deadline: Option<Instant>) -> Self {
        Self { deadline, ..self.clone() }
    }

    fn connect(&self) -> Result<Client, CommandError> {
        let mut client = Client::connect(&self.socket)?;
        let until = self.deadline.unwrap_or_else(|| Instant::now() + LONGEST_HOLD_UP);
        client.wait_for_cluster(until, |reason| print_note(format!("waiting for the cluster, because {reason}")));
        Ok(client)
    }

    /// Connects for a request that changes the cluster. Each change must come through here.
    fn connect_to_change(&self) -> Result<Client, CommandError> {
        refuse_change_of_copy(self.named_socket.as_deref())?;
        self.connect()
    }

    /// Connects for requests that the daemon can answer at once.
    fn connect_with_timeout(&self) -> Result<Client, CommandError> {
        let mut client = self.connect()?;
        client.set_patience(Some(REPLY_TIMEOUT))?;
        Ok(client)
    }

    /// Sends a request. A change has no timeout, because it would be unknown whether the change was made.
    fn ask(&self, request: &Request) -> Result<Reply, CommandError> {
        let mut client = if request.needs_write() { self.connect_to_change()? } else { self.connect_with_timeout()? };
        Ok(client.ask(request)?)
    }

    /// Sends a request with options. With a deadline, it waits no longer for the answer.
    fn send(
        &self,
        request: &Request,
        options: &RequestOptions,
        deadline: Option<Instant>,
    ) -> Result<(Reply, ReplyDetails), CommandError> {
        let mut client = if request.needs_write() { self.connect_to_change()? } else { self.connect_with_timeout()? };
        let options = &*sudo::with_person(options);
        let failure = |error| failure_of(request.needs_write(), error);
        let Some(deadline) = deadline else { return client.ask_with(request, options).map_err(failure) };
        client.set_patience(Some(deadline.saturating_duration_since(Instant::now()).max(SHORTEST_PATIENCE)))?;
        client.ask_with(request, options).map_err(|error| match error {
            ClientError::Silent { .. } => CommandError::new(
                exit_status::FAILED,
                "the timeout has expired, and the change is not saved yet. The cluster may still be stopping the resources that \
                 the change removes, and will save the change once they have stopped; see 'pengine status'",
            ),
            error => failure(error),
        })
    }

    /// The CIB, or a section of it, with its version.
    fn cib_text(&self, section: Option<&str>) -> Result<(String, Version), CommandError> {
        match self.ask(&Request::Cib { section: section.map(str::to_owned) })? {
            Reply::Cib { xml, version } => Ok((xml, version)),
            other => Err(unexpected_reply(other)),
        }
    }

    /// The CIB to edit, with its version.
    fn configuration(&self) -> Result<(EditableCib, Version), CommandError> {
        let (xml, version) = self.cib_text(None)?;
        Ok((EditableCib::parse(&xml).map_err(|error| CommandError::new(exit::UNREADABLE, error))?, version))
    }

    /// The configuration with the state.
    fn cib(&self) -> Result<Cib, CommandError> {
        Cib::parse(self.cib_text(None)?.0).map_err(|error| CommandError::new(crate::status::UNREADABLE, error))
    }

    fn status(&self) -> Result<ClusterStatus, CommandError> {
        status_over(&mut self.connect_with_timeout()?)
    }

    /// Only the text needs it, so JSON costs no request.
    fn outline(&self, client: &mut Client) -> Result<Outline, CommandError> {
        Ok(if self.format == OutputFormat::Text { Outline::of(&configuration_over(client)?) } else { Outline::default() })
    }

    /// Prints a result as text or as JSON.
    fn show(&self, text: impl FnOnce(Palette) -> String, value: &impl Serialize) -> Result<(), CommandError> {
        let text = match self.format {
            OutputFormat::Text => text(self.palette),
            OutputFormat::Json if self.fields.is_empty() => json(value)?,
            OutputFormat::Json => json(&WithFields { fields: &self.fields, value })?,
        };
        print_stdout(text).map(|_| ())
    }
}

#[derive(Serialize)]
struct WithFields<'a, T> {
    #[serde(flatten)]
    fields: &'a serde_json::Map<String, serde_json::Value>,
    #[serde(flatten)]
    value: T,
}

/// Asks for the state of the cluster.
fn status_over(client: &mut Client) -> Result<ClusterStatus, CommandError> {
    match client.ask(&Request::Status)? {
        Reply::Status(status) => Ok(*status),
        other => Err(unexpected_reply(other)),
    }
}

/// Asks for the configuration, without the state.
fn configuration_over(client: &mut Client) -> Result<Cib, CommandError> {
    match client.ask(&Request::Cib { section: Some("configuration".to_owned()) })? {
        // Access control lists may hide parts that the schema demands.
        Reply::Cib { xml, .. } => Cib::parse(format!(r#"<cib validate-with="none">{xml}</cib>"#))
            .map_err(|error| CommandError::new(exit::UNREADABLE, error)),
        other => Err(unexpected_reply(other)),
    }
}

impl From<ClientError> for CommandError {
    fn from(error: ClientError) -> Self {
        let is_stale = matches!(error, ClientError::Refused(Refusal::Stale { .. }));
        Self { is_stale, ..Self::new(error.exit_status(), error) }
    }
}

/// The error of a request that was sent. If the answer to a change is missing, the daemon may have made it.
fn failure_of(is_change: bool, error: ClientError) -> CommandError {
    if !is_change || !matches!(error, ClientError::Broken { .. } | ClientError::Silent { .. }) {
        return error.into();
    }
    let problem =
        format_args!("the outcome is unknown, because {error}. Check whether the change was made, and repeat it if not");
    CommandError::new(exit_status::OUTCOME_UNKNOWN, problem)
}

/// Makes the error for a reply that doesn't fit the request.
fn unexpected_reply(reply: Reply) -> CommandError {
    ClientError::OffTopic(Box::new(reply)).into()
}

fn json(value: &impl Serialize) -> Result<String, CommandError> {
    let mut text = serde_json::to_string_pretty(value).map_err(|error| CommandError::new(exit::SOFTWARE, error))?;
    text.push('\n');
    Ok(text)
}

fn json_line(value: &impl Serialize) -> Result<String, CommandError> {
    let mut text = serde_json::to_string(value).map_err(|error| CommandError::new(exit::SOFTWARE, error))?;
    text.push('\n');
    Ok(text)
}

/// Adds a newline at the end of a text if it is missing.
fn end_last_line(mut text: String) -> String {
    if !text.is_empty() && !text.ends_with('\n') {
        text.push('\n');
    }
    text
}

fn is_terminal() -> bool {
    io::stdout().is_terminal()
}
