//! `pengine explain`: why a resource is on its node, and why an action is planned or not.

use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use clap::{Args, ValueEnum};
use indicatif::ProgressBar;
use pengine::careful::Policy;
use pengine::explain::{Diagnosis, Tool, Unknown, diagnose, diagnose_node, explain_action, explain_difference};
use pengine::record::configured_remotes;
use pengine::report::fencing_caveats;
use pengine::search::WhyNot;
use pengine::simulate::{Injections, TicketChange};
use pengine::{Cib, Settings};
use pengine_control::Evidence;
use pengine_controller::scenario::Question;
use pengine_controller::verdict::{evidence_for, evidence_on};

use super::answer::{self, Format, answer_text};
use super::cluster::corosync_conf;
use super::input::{InputArgs, Source};
use super::live::evidence;
use super::output::print_warning;
use super::parallel::progress_bar;
use super::socket::SocketArg;
use super::{CommandError, failure_logs, report_files, stateless, status};

const EXAMPLES: &str = "\
Examples:
  Why is web on its node in the running cluster, and what would move it?
    pengine explain web
  The same for a file:
    pengine explain web cib.xml
  Why is the node n1 fenced?
    pengine explain n1 cib.xml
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

Exit status: 0 if there is an answer, 1 if an expectation doesn't hold, 64 for wrong usage, 65 if a file can't be read, 74 if the output can't be written,
78 if a file is not a usable CIB, 105 if there is no such resource, node or action.";

/// Explain what happens to a resource or a node, why, and what helps
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub struct ExplainArgs {
    /// The resource or node to explain; leave it out with --action and --expect, and with --diff to explain all differences
    #[arg(required_unless_present_any = ["action", "diff", "expect"])]
    resource: Option<String>,
    #[command(flatten)]
    input: InputArgs,
    /// Only explain this node
    #[arg(short, long, value_name = "NODE", conflicts_with = "diff")]
    node: Option<String>,
    /// Explain why this action is planned, or why not: RESOURCE_TASK_INTERVAL
    #[arg(short, long, value_name = "KEY")]
    action: Option<String>,
    /// Compare with the plan for this other CIB, and explain the differences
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

/// What happens before the expectations are judged. These are the events of `pengine simulate`.
#[derive(Debug, Args)]
#[command(next_help_heading = "Events before the expectations")]
#[group(requires = "expect", multiple = true)]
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
    fn question(&self) -> Question {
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
        self.op_fail.iter().fold(Question::default().after(injections), |question, operation| question.failing(operation))
    }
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
    // An expectation lets the agents run by itself, and the other questions are about the first transition.
    let lets_agents_run = args.expect.is_empty() && args.action.is_none() && args.diff.is_none();
    let read = |source: &Source| stateless::read(source, args.set_datetime.as_deref(), lets_agents_run);
    let (resource, source) = args.question(socket)?;
    let (cib, settings) = read(&source)?;
    let (node, format) = (args.node.as_deref(), args.output_as);
    let tool = args.commands_for.map_or_else(|| Tool::of(&cib), Tool::from);
    if !args.expect.is_empty() {
        let question = args.expect.iter().fold(args.events.question(), |question, expectation| question.expect(expectation));
        let found = search(&question.commands_for(tool), &cib, &settings)?;
        answer::write(answer_text!(format, found))?;
        return Ok(if found.holds { 0 } else { status::INCOMPLETE });
    }
    let text = match (&args.diff, &args.action, resource) {
        (Some(other_file), _, resource) => {
            let (other, other_settings) = read(&Source::of(other_file))?;
            let difference = explain_difference([(&cib, &settings), (&other, &other_settings)], resource);
            answer_text!(format, difference.map_err(not_found)?)
        }
        (None, Some(action), _) => {
            let text = answer_text!(format, explain_action(&cib, &settings, action, node).map_err(not_found)?);
            fencing_caveats(&cib, &settings).iter().for_each(print_warning);
            text
        }
        (None, None, resource) => {
            let name = resource.unwrap_or_default();
            match diagnose(&cib, &settings, name, node) {
                Err(Unknown::Resource(_)) if node.is_none() => {
                    let unknown = |_| {
                        CommandError::new(status::CANNOT_CREATE, format_args!("there is no resource '{name}', and no such node"))
                    };
                    let mut diagnosis = diagnose_node(&cib, &settings, name).map_err(unknown)?;
                    diagnosis.tool = tool;
                    with_flaws_of_corosync(
                        answer_text!(format, diagnosis),
                        diagnosis.suspects_corosync() && format == Format::Text,
                        &source,
                    )
                }
                diagnosis => {
                    let mut diagnosis = diagnosis.map_err(not_found)?;
                    diagnosis.tool = tool;
                    let is_whole_text = node.is_none() && matches!(format, Format::Text);
                    let all = all_evidence(&diagnosis, &cib, &source, socket);
                    let found = evidence_for(&mut diagnosis, &all);
                    let text = answer_text!(format, diagnosis);
                    let mut text = match format {
                        Format::Text => {
                            let text = evidence::insert_in_text(&text, &evidence::paragraphs(&found));
                            with_flaws_of_corosync(text, diagnosis.suspects_corosync(), &source)
                        }
                        Format::Json => {
                            evidence::insert_in_json(&text, &found).map_err(|error| CommandError::new(status::SOFTWARE, error))?
                        }
                    };
                    if is_whole_text && configured_remotes(cib.root()).iter().any(|remote| remote.name == name) {
                        let mut of_node = diagnose_node(&cib, &settings, name).map_err(not_found)?;
                        of_node.tool = tool;
                        text = format!("{}\nIts connection, which has the same name:\n{text}", answer_text!(format, of_node));
                    }
                    match Question::obvious_for(&diagnosis).filter(|_| is_whole_text) {
                        // An instance or a removed resource is no subject of an expectation.
                        Some(question) => {
                            text + &search(&question, &cib, &settings).map(|found| found.advice()).unwrap_or_default()
                        }
                        None => text,
                    }
                }
            }
        }
    };
    answer::write(text)?;
    Ok(0)
}

/// Adds what is wrong with the corosync.conf of a report, if that may be the cause.
fn with_flaws_of_corosync(text: String, is_suspect: bool, source: &Source) -> String {
    let Some((path, conf)) = source.report().filter(|_| is_suspect).and_then(report_files::corosync_conf) else { return text };
    let flaws = corosync_conf::Section::parse(&conf).map_or_else(|error| vec![error.to_string()], |conf| conf.flaws());
    let lines = String::from_iter(flaws.iter().map(|flaw| format!("  * {flaw}\n")));
    if lines.is_empty() {
        text
    } else {
        evidence::insert_in_text(&text, &format!("\nWhat is wrong with {}:\n{lines}", path.display()))
    }
}

/// The evidence that the daemons have collected. Without any on these failures, it is what the logs have.
fn all_evidence(diagnosis: &Diagnosis, cib: &Cib, source: &Source, socket: &SocketArg) -> Vec<Evidence> {
    let (failures, is_live) = (diagnosis.failures(), matches!(source, Source::RunningCluster { .. }));
    if failures.is_empty() || !is_live && source.report().is_none() {
        return Vec::new();
    }
    let collected = evidence::of_cluster_or_report(source.report(), socket);
    if failures.iter().any(|&failure| evidence_on(failure, &collected).is_some()) || is_live && Policy::of(cib) == Policy::Careful
    {
        return collected;
    }
    let logs = source.report().map_or_else(|| failure_logs::of_this_machine(diagnosis), report_files::logs);
    failure_logs::evidence(diagnosis, cib, &logs)
}

/// Answers a question, with a progress bar if that takes long.
fn search(question: &Question, cib: &Cib, settings: &Settings) -> Result<WhyNot, CommandError> {
    let (began, mut bar) = (Instant::now(), None);
    let found = question.answer_with_progress(cib, settings, |done, planned| {
        if began.elapsed() > Duration::from_millis(500) {
            let bar = bar.get_or_insert_with(|| progress_bar(planned, "changes"));
            bar.set_length(planned as u64);
            bar.set_position(done as u64);
        }
    });
    bar.iter().for_each(ProgressBar::finish_and_clear);
    found.map_err(|error| CommandError::new(status::USAGE, error))
}

impl ExplainArgs {
    /// Returns the resource and the CIB. Where no resource is needed, the only word may be the file.
    fn question(&self, socket: &SocketArg) -> Result<(Option<&str>, Source), CommandError> {
        let usage = |problem: &str| Err(CommandError::new(status::USAGE, problem));
        let resource = self.resource.as_deref();
        if let (Some(word), Some(second)) = (resource, self.input.by_position())
            && is_file_name(word)
            && !second.exists()
        {
            return usage(&format!("the resource comes before the file: pengine explain {} {word}", second.display()));
        }
        let file = resource.filter(|word| !self.input.is_given() && is_file_name(word));
        match (file, resource, &self.action, &self.diff) {
            (None, Some(word), ..) if !self.expect.is_empty() => {
                usage(&format!("--expect needs no RESOURCE; if '{word}' is the file, use --xml-file {word}"))
            }
            (Some(file), _, None, None) if self.expect.is_empty() => {
                usage(&format!("which resource? Name it before the file: pengine explain RESOURCE {file}"))
            }
            (Some(file), ..) => Ok((None, Source::of(Path::new(file)))),
            (None, Some(word), Some(_), _) => {
                usage(&format!("--action needs no RESOURCE; if '{word}' is the file, use --xml-file {word}"))
            }
            (None, resource, ..) => Ok((resource, self.input.source(socket))),
        }
    }
}

/// Whether a word is a file rather than a resource.
fn is_file_name(word: &str) -> bool {
    let endings = [".xml", ".crm", ".bz2", ".gz", ".xz", ".tar", ".tgz"];
    word == "-" || word.contains('/') || endings.into_iter().any(|ending| word.ends_with(ending))
}

fn not_found(unknown: Unknown) -> CommandError {
    CommandError::new(status::CANNOT_CREATE, unknown)
}
