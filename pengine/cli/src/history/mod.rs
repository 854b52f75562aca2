//! `pengine history`: what the cluster did and why, from the inputs that its scheduler saved.

mod actions;
mod compare;
mod inputs;
mod recent;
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
pub(crate) use sequence::Sequence;

const EXAMPLES: &str = "\
Examples:
  Why did httpd start and stop again?
    pengine history --resource httpd
  What happened in the last two hours?
    pengine history --since 2h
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

/// Show what the cluster did and why
///
/// Pacemaker and pengined save the input of each decision. This command plans for each of them again, and compares it with the one
/// before. It shows a line for each transition that changed something: what was planned, whether it was done, and why.
/// pengined logs each action with its result. For Pacemaker, the results are inferred from the later inputs.
///
/// On a cluster of pengined it includes the inputs of all online nodes. It also reads reports of 'pengine cluster report', crm_report,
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
    /// Only transitions since this time, such as 2h, '3 days' or '2026-12-24 08:00'
    #[arg(long, value_name = "TIME")]
    since: Option<String>,
    /// Only transitions until this time
    #[arg(long, value_name = "TIME")]
    until: Option<String>,
    /// Only transitions that changed this resource, its instances or its members
    #[arg(short, long, value_name = "ID")]
    resource: Option<String>,
    /// Only transitions that changed something on this node
    #[arg(short, long, value_name = "NODE")]
    node: Option<String>,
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

/// Shows the history. Returns the exit status.
pub(super) fn run(args: &HistoryArgs, socket: &SocketArg) -> Result<u8, CommandError> {
    if let Some(HistoryCommand::Show(args)) = &args.command {
        return show::run(args, socket);
    }
    let since = args.since.as_deref().map(time::parse).transpose()?;
    let until = args.until.as_deref().map(time::parse).transpose()?;
    let path = args.common.dir.as_deref().or(args.report.as_deref());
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
    let mut selection = Selection::default();
    (selection.resource, selection.node) = (args.resource.as_deref(), args.node.as_deref());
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
