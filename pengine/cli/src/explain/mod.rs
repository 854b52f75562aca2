//! `pengine explain`: why a resource is on its node, and why an action is planned or not.

mod cluster;
mod past;
mod subject;

use std::path::{Path, PathBuf};

use clap::{Args, ValueEnum};
use pengine::Cib;
use pengine::explain::{ActionReport, Tool, explain_action};
use pengine::report::fencing_caveats;
use pengine::search::{Events, ResourceFailure, WhyNot};
use pengine::simulate::{Injections, TicketChange};
use pengine_controller::scenario::Question;

use super::answer::Format;
use super::input::{InputArgs, Source};
use super::output::print_warning;
use super::situation::Situation;
use super::socket::SocketArg;
use super::{CommandError, status};
use cluster::{Comparison, Overview};
use subject::{Answer, not_found, search};

const EXAMPLES: &str = "\
Examples:
  What is wrong in this file or support bundle?
    pengine explain cib.xml
  What would happen if n1 failed?
    pengine explain --node-fail n1
  What would happen if the primary of db failed?
    pengine explain --resource-fail db
  Why is web on its node in the running cluster, and what would move it?
    pengine explain web
  The same for a file:
    pengine explain web cib.xml
  Why is the node n1 fenced?
    pengine explain n1 cib.xml
  Why was n1 rebooted last night? That needs the running cluster, or a report with logs and saved inputs:
    pengine explain n1 report.tar.bz2
  Why is web not on n2?
    pengine explain web cib.xml --node n2
  Why does guest not migrate, and what would make it?
    pengine explain --expect 'migrate guest' cib.xml
  Would db be promoted on n2 if n1 failed?
    pengine explain --node-fail n1 --expect 'db promoted on n2'
  Why is a start of web planned, or why not?
    pengine explain --action web_start_0 cib.xml
  Why does the cluster plan something else today than yesterday?
    pengine explain yesterday.xml --diff today.xml
  What would a new configuration do?
    pengine explain old.crm --diff new.crm

Exit status: 0 if there is an answer, 1 if an expectation doesn't hold, 64 for wrong usage, 65 if a file can't be read, 74 if the output can't be written,
78 if a file is not a usable CIB, 105 if there is no such resource, node or action.";

/// Explain what happens to a cluster, a resource or a node, why, and what helps
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub struct ExplainArgs {
    /// The resource or node to explain [default: the whole cluster]
    resource: Option<String>,
    #[command(flatten)]
    input: InputArgs,
    /// Only explain this node
    #[arg(short, long, value_name = "NODE", conflicts_with = "diff")]
    node: Option<String>,
    /// Explain why this action is planned, or why not: RESOURCE_TASK_INTERVAL
    #[arg(short, long, value_name = "KEY")]
    action: Option<String>,
    /// Compare with this other CIB; a file without a state counts as a new configuration
    #[arg(short, long, value_name = "FILE", conflicts_with = "action")]
    diff: Option<PathBuf>,
    /// Say whether this holds when the cluster is stable, and what would make it hold: 'web on n2', 'migrate guest', 'no stop db'; all
    /// expectations of 'pengine test' work; repeat it for several
    #[arg(short, long, value_name = "EXPECTATION", conflicts_with_all = ["action", "diff", "node"])]
    expect: Vec<String>,
    /// Use this time instead of the CIB's time or the clock
    #[arg(short = 't', long, value_name = "DATETIME", allow_hyphen_values = true)]
    set_datetime: Option<String>,
    /// The program to suggest commands for [default: the one that fits the cluster]
    #[arg(long, value_name = "PROGRAM")]
    commands_for: Option<Program>,
    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    output_as: Format,
    #[command(flatten)]
    events: EventArgs,
}

/// What happens before the question is answered. Most are the events of `pengine simulate`.
#[derive(Debug, Args)]
#[command(next_help_heading = "What if these events happen first")]
#[group(conflicts_with_all = ["action", "diff"], multiple = true)]
struct EventArgs {
    /// A node comes online
    #[arg(long, value_name = "NODE")]
    node_up: Vec<String>,
    /// A node has shut down
    #[arg(long, value_name = "NODE")]
    node_down: Vec<String>,
    /// A node fails
    #[arg(long, value_name = "NODE")]
    node_fail: Vec<String>,
    /// A running resource fails, and its own monitor finds that; without a node, the primary of a promotable clone fails
    #[arg(long, value_name = "RESOURCE[@NODE]", value_parser = resource_failure)]
    resource_fail: Vec<ResourceFailure>,
    /// An operation has had this result: RESOURCE_TASK_INTERVAL@NODE=STATUS
    #[arg(long, value_name = "OPSPEC")]
    op_inject: Vec<String>,
    /// An operation fails when the cluster calls it: RESOURCE_TASK_INTERVAL@NODE=STATUS
    #[arg(long, value_name = "OPSPEC")]
    op_fail: Vec<String>,
    /// Whether the cluster has quorum
    #[arg(long, value_name = "true|false")]
    quorum: Option<bool>,
    /// Whether the nodes have watchdogs
    #[arg(long, value_name = "true|false")]
    watchdog: Option<bool>,
    /// A ticket is granted
    #[arg(long, value_name = "TICKET")]
    ticket_grant: Vec<String>,
    /// A ticket is revoked
    #[arg(long, value_name = "TICKET")]
    ticket_revoke: Vec<String>,
    /// A ticket is put in standby
    #[arg(long, value_name = "TICKET")]
    ticket_standby: Vec<String>,
    /// A ticket leaves its standby
    #[arg(long, value_name = "TICKET")]
    ticket_activate: Vec<String>,
}

impl EventArgs {
    fn events(&self) -> Events {
        let tickets = [
            (TicketChange::Grant, &self.ticket_grant),
            (TicketChange::Revoke, &self.ticket_revoke),
            (TicketChange::Standby, &self.ticket_standby),
            (TicketChange::Activate, &self.ticket_activate),
        ];
        let injections = Injections {
            quorum: self.quorum.map(|has| has.to_string()),
            watchdog: self.watchdog.map(|has| has.to_string()),
            node_up: self.node_up.clone(),
            node_down: self.node_down.clone(),
            node_fail: self.node_fail.clone(),
            tickets: tickets.into_iter().flat_map(|(change, ids)| ids.iter().map(move |id| (change, id.clone()))).collect(),
            operations: self.op_inject.clone(),
        };
        let mut events = Events::default();
        (events.injections, events.failures) = (injections, self.op_fail.clone());
        events.resource_failures.clone_from(&self.resource_fail);
        events
    }
}

fn resource_failure(text: &str) -> Result<ResourceFailure, &'static str> {
    let (resource, node) = text.split_once('@').map_or((text, None), |(resource, node)| (resource, Some(node)));
    if resource.is_empty() || node == Some("") {
        return Err("write a resource, such as 'web', or a resource and its node, such as 'db@n1'");
    }
    Ok(ResourceFailure { resource: resource.to_owned(), node: node.map(str::to_owned) })
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum Program {
    Pengine,
    Pcs,
    Crm,
}

impl From<Program> for Tool {
    fn from(program: Program) -> Self {
        match program {
            Program::Pengine => Self::Pengine,
            Program::Pcs => Self::Pcs,
            Program::Crm => Self::Crm,
        }
    }
}

/// Prints an explanation. Returns the exit status.
pub(super) fn run(args: &ExplainArgs, socket: &SocketArg) -> Result<u8, CommandError> {
    let ((resource, source), datetime) = (args.question(socket)?, args.set_datetime.as_deref());
    let situation = &Situation::read(source, datetime)?;
    let (node, format, settings) = (args.node.as_deref(), args.output_as, &situation.cluster.settings);
    let tool = args.commands_for.map_or_else(|| situation.tool(), Tool::from);
    let mut events = args.events.events();
    let has_events = events != Events::default();
    events.premises = situation.cluster.premises.clone();
    let question = Question::default().with_events(events).commands_for(tool);
    if !args.expect.is_empty() {
        let question = args.expect.iter().fold(question, |question, expectation| question.expect(expectation));
        let found = search(&question, situation.as_given(), settings)?;
        format.write(&found, WhyNot::to_text)?;
        return Ok(if found.holds { 0 } else { status::INCOMPLETE });
    }
    let after_events = has_events
        .then(|| question.predict(&situation.cluster))
        .transpose()
        .map_err(|error| CommandError::new(status::USAGE, error))?;
    match (&args.diff, &args.action, resource.or(node)) {
        (Some(other), ..) => format.write(
            &Comparison::of(situation, &situation.read_other(Source::of(other), datetime)?, resource)?,
            Comparison::to_text,
        ),
        (None, Some(action), _) => {
            let report = explain_action(situation.as_given(), settings, action, node).map_err(not_found)?;
            fencing_caveats(situation.as_given(), settings).iter().for_each(print_warning);
            format.write(&report, ActionReport::to_text)
        }
        (None, None, Some(name)) => {
            format.write(&Answer::of(situation, after_events, (name, resource.and(node)), tool)?, Answer::to_text)
        }
        (None, None, None) => format.write(&Overview::of(situation, after_events)?, Overview::to_text),
    }?;
    Ok(0)
}

impl ExplainArgs {
    /// Returns the resource and the CIB. Where no resource is needed, the only word may be the file.
    fn question(&self, socket: &SocketArg) -> Result<(Option<&str>, Source), CommandError> {
        let usage = |problem: &str| Err(CommandError::new(status::USAGE, problem));
        let resource = self.resource.as_deref();
        if let (Some(word), Some(second)) = (resource, self.input.by_position())
            && (is_file_name(word) || Path::new(word).is_file())
            && !second.exists()
        {
            return usage(&format!("the resource comes before the file: pengine explain {} {word}", second.display()));
        }
        let lone_word = resource.filter(|_| !self.input.is_given());
        let file = match lone_word {
            Some(word) if is_file_name(word) || Path::new(word).exists() && !is_subject(word, &self.input.source(socket)?) => {
                lone_word
            }
            _ => None,
        };
        match (file, resource, &self.action) {
            (None, Some(word), ..) if !self.expect.is_empty() => {
                usage(&format!("--expect needs no RESOURCE; if '{word}' is the file, use --xml-file {word}"))
            }
            (Some(file), ..) => Ok((None, Source::of(Path::new(file)))),
            (None, Some(word), Some(_)) => {
                usage(&format!("--action needs no RESOURCE; if '{word}' is the file, use --xml-file {word}"))
            }
            (None, resource, ..) => Ok((resource, self.input.source(socket)?)),
        }
    }
}

/// Whether the name of an existing path is also meant for a resource or a node, as for `web` in the directory `/srv`.
fn is_subject(word: &str, source: &Source) -> bool {
    // Without a running cluster, the path is all that the word can mean.
    let names_it = |cib: Cib| cib.root().descendants().any(|at| at.id() == Some(word) || at.attr("uname") == Some(word));
    *source == Source::StandardInput || source.read().is_ok_and(names_it)
}

/// Whether a word can only be a file.
fn is_file_name(word: &str) -> bool {
    let endings = [".xml", ".crm", ".bz2", ".gz", ".xz", ".tar", ".tgz"];
    word == "-" || word.contains('/') || endings.into_iter().any(|ending| word.ends_with(ending))
}
