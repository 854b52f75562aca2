//! `pengine history`: what the cluster did and why, from its record and from the inputs that its scheduler saved.

mod actions;
mod compare;
mod inputs;
mod recent;
mod record;
mod sequence;
mod show;

use std::io::{self, IsTerminal};
use std::path::PathBuf;

use super::evidence::{self, WithEvidence};
use crate::time;
use clap::{Args, Subcommand};
use pengine::history::{ActionLog, Decision, Decisions, Selection};
use pengine_controller::verdict::evidence_on_some;

use super::answer::{Format, write};
use super::output::{print_note, print_warning};
use super::socket::SocketArg;
use super::{CommandError, parallel, status};
use inputs::Required;
pub(crate) use recent::recent_inputs;
use record::{Query, Record};
pub(crate) use sequence::Sequence;

const EXAMPLES: &str = "\
Examples:
  What happened in the last two hours?
    pengine history --since 2h
  For how long was each service down in the last 30 days?
    pengine history --downtime --since 30d
  Why did httpd start and stop again?
    pengine history --transitions --resource httpd
  Which agents were called since 8 o'clock, with what result, and how long did they take?
    pengine history --actions --since 08:00
  What happened on all nodes, according to a report?
    pengine history --dir report.tar.bz2
  What exactly did the cluster plan in one of these transitions, and why?
    pengine history show 142
  Does Pacemaker's own scheduler plan the same?
    pengine history --compare

Exit status: 0 for success, 1 if --compare found differences, 64 for wrong usage, 65 if the inputs can't be read, 74 if the output can't be written, 105 if there are no
saved inputs. For --actions, an action log is enough.";

/// The options that ask for something else than the record of the running cluster.
const NOT_OF_RECORD: [&str; 5] = ["transitions", "actions", "compare", "dir", "report"];

/// Show what the cluster did and why
///
/// Each node of pengined keeps a record of the incidents and of people's changes for a year. This command shows a line for each of them.
///
/// With --transitions, or if there is no such record, it shows the recent decisions instead. It plans for each saved input again, and
/// compares it with the one before. It shows a line for each transition that changed something: what was planned, whether it was done, and why.
/// pengined logs each action with its result. For Pacemaker, the results are inferred from the later inputs.
///
/// On a cluster of pengined that includes the inputs of all online nodes. It also reads reports of 'pengine cluster report', crm_report,
/// hb_report and sos, packed or not, and makes one timeline of all their nodes. It unpacks
/// nothing onto the disk, and refuses archives that have more than 4 GiB when they are unpacked.
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES, args_conflicts_with_subcommands = true)]
pub struct HistoryArgs {
    #[command(subcommand)]
    command: Option<HistoryCommand>,
    /// Same as --dir
    #[arg(value_name = "REPORT", conflicts_with = "dir")]
    report: Option<PathBuf>,
    /// Only what happened since this time, such as 2h, '3 days' or '2026-12-24 08:00'
    #[arg(long, value_name = "TIME")]
    since: Option<String>,
    /// Only what happened until this time
    #[arg(long, value_name = "TIME")]
    until: Option<String>,
    /// Only what concerns this resource, its instances or its members
    #[arg(short, long, value_name = "ID")]
    resource: Option<String>,
    /// Only what concerns this node
    #[arg(short, long, value_name = "NODE")]
    node: Option<String>,
    /// List the incidents in the record
    #[arg(long, conflicts_with_all = NOT_OF_RECORD)]
    incidents: bool,
    /// List people's changes in the record, and the interruptions that no failure has caused
    #[arg(long, conflicts_with_all = NOT_OF_RECORD)]
    changes: bool,
    /// Add up for how long each service was down
    #[arg(long, conflicts_with_all = NOT_OF_RECORD, conflicts_with_all = ["incidents", "changes", "node"])]
    downtime: bool,
    /// List each recent decision with its outcome and its cause [default for JSON]
    #[arg(short, long, conflicts_with_all = ["actions", "compare"])]
    transitions: bool,
    /// List each action with its result and duration, and each node that came or went
    #[arg(short, long, conflicts_with = "compare")]
    actions: bool,
    /// Compare the plans with those of the installed crm_simulate
    #[arg(long, conflicts_with_all = ["resource", "node"])]
    compare: bool,
    #[command(flatten)]
    common: CommonArgs,
}

#[derive(Debug, Args)]
struct CommonArgs {
    /// Folder with the saved inputs, or a report as a folder or tar archive [default: Pacemaker's or pengined's folder, whichever has
    /// the newest]
    #[arg(short, long, value_name = "PATH")]
    dir: Option<PathBuf>,
    /// Number of inputs to read in parallel [default: the number of processor cores]
    #[arg(short, long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..))]
    jobs: Option<u16>,
    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    output_as: Format,
}

#[derive(Debug, Subcommand)]
enum HistoryCommand {
    Show(show::ShowArgs),
}

/// The actions of the running cluster since some time, and perhaps earlier ones. A warning says why some are missing.
pub(super) fn action_log(socket: &SocketArg, since: i64) -> ActionLog {
    let report = inputs::with_logs(socket, Some(since), None).inspect_err(|error| print_warning(&error.message));
    report.map(|report| sequence::action_log(&report)).unwrap_or_default()
}

/// The record, unless the transitions or the actions are to be shown.
fn record_to_show(args: &HistoryArgs, socket: &SocketArg) -> Result<Option<Record>, CommandError> {
    if args.incidents || args.changes || args.downtime {
        let reason = "there is no record of incidents here. Only a running pengined has one, once its coordinator (DC) has had \
            quorum and keeps an action log. 'pengine history --transitions' shows the recent decisions";
        let record = Record::of(crate::live::record::entries(socket)?);
        return record.map(Some).ok_or_else(|| CommandError::new(status::CANNOT_CREATE, reason));
    }
    // Scripts read the transitions from the JSON output.
    let is_of_report = args.common.dir.is_some() || args.report.is_some();
    if args.transitions || args.actions || args.compare || is_of_report || args.common.output_as == Format::Json {
        return Ok(None);
    }
    let entries = crate::live::record::entries(socket).inspect_err(|error| {
        print_warning(format_args!("only recent decisions are shown, because the record can't be read: {}", error.message));
    });
    Ok(entries.ok().and_then(Record::of))
}

/// Shows the history. Returns the exit status.
pub(super) fn run(args: &HistoryArgs, socket: &SocketArg) -> Result<u8, CommandError> {
    if let Some(HistoryCommand::Show(args)) = &args.command {
        return show::run(args, socket);
    }
    let since = args.since.as_deref().map(time::parse).transpose()?;
    let until = args.until.as_deref().map(time::parse).transpose()?;
    if since.zip(until).is_some_and(|(since, until)| until < since) {
        return Err(CommandError::new(status::USAGE, "the time of --until is before that of --since"));
    }
    let path = args.common.dir.as_deref().or(args.report.as_deref());
    let mut selection = Selection::default();
    (selection.resource, selection.node) = (args.resource.as_deref(), args.node.as_deref());
    if let Some(record) = record_to_show(args, socket)? {
        let (query, format) = (Query { since, until, selection }, args.common.output_as);
        if args.incidents || args.changes || args.downtime {
            record.check_names(selection, || inputs::present(None, socket))?;
        }
        if args.downtime {
            record.show_downtime(query, format)?;
        } else {
            record.show_events(query, (args.incidents || !args.changes, args.changes || !args.incidents), socket, format)?;
        }
        return Ok(0);
    }
    let required = if args.actions { Required::InputsOrLogs } else { Required::Inputs };
    let found = inputs::find(path, socket, since, until, required)?;
    let sequence = Sequence::read(&found, inputs::present(path, socket), args.common.jobs)?;
    let is_wanted = |time| since.is_none_or(|since| time >= since) && until.is_none_or(|until| time <= until);
    let wanted: Vec<_> = sequence.inputs.iter().enumerate().filter(|(_, input)| is_wanted(input.time)).collect();
    if args.compare {
        return compare::run(&wanted.iter().map(|(_, input)| *input).collect::<Vec<_>>(), &sequence.unusable, &args.common);
    }
    sequence.report_problems();
    if sequence.inputs.is_empty() && (!args.actions || found.action_logs.is_empty()) {
        return Err(CommandError::new(status::UNREADABLE, "none of the saved inputs can be read"));
    }
    if args.actions {
        let mut entries = sequence.timeline.actions(selection);
        entries.retain(|entry| is_wanted(entry.time) || is_wanted(entry.end()));
        return actions::run(entries, path, socket, args.common.output_as);
    }
    let news = |(at, _): &(usize, _)| sequence.timeline.news(*at, selection, |at| sequence.text(at));
    let decisions: Vec<_> = parallel::map(&wanted, args.common.jobs, "transitions", news)?.into_iter().flatten().collect();
    if decisions.is_empty() && args.common.output_as == Format::Text {
        let name = selection.resource.or(selection.node);
        let advice =
            name.map_or_else(String::new, |name| format!(" for '{name}'; check the name, and any time range that you asked for"));
        print_note(format!("the {} saved inputs show no transition{advice}", sequence.inputs.len()));
    }
    if !decisions.is_empty() && args.common.output_as == Format::Text && io::stdout().is_terminal() {
        write(
            "Each line begins with the name of a saved scheduler input. For details, run 'pengine history show NAME'.\n\n"
                .to_owned(),
        )?;
    }
    let has_failure = decisions.iter().any(|decision| decision.failures().next().is_some());
    let all = if has_failure { evidence::of_cluster_or_report(path, socket) } else { Vec::new() };
    let on = |decisions: &[Decision]| evidence_on_some(decisions.iter().flat_map(Decision::failures), &all);
    let found = decisions.chunk_by(|one, next| one.incident == next.incident).flat_map(on).collect();
    args.common.output_as.write(&WithEvidence { answer: &Decisions::of(decisions), evidence: found }, |whole| {
        whole.answer.to_text_by_incident(time::text, |decisions| on(decisions).into_iter().flat_map(evidence::lines).collect())
    })?;
    Ok(0)
}
