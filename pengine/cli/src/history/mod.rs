//! `pengine history`: what the cluster did and why, from the inputs that its scheduler saved.

mod compare;
mod inputs;
mod show;
mod time;

use std::collections::BTreeMap;
use std::path::PathBuf;

use clap::{Args, Subcommand};
use pengine::KeptPrimaries;
use pengine::cib::{EditableCib, is_instance};
use pengine::crm_language::{CommandChange, difference};
use pengine::history::{Cause, History, HistoryEntry, PlannedChange, Requested, causes};
use pengine_host::pacemaker::SavedInput;

use super::answer::{Format, write};
use super::input::Source;
use super::output::print_message;
use super::{CommandError, parallel, status};
use inputs::{Recorded, short_name};

const EXAMPLES: &str = "\
Examples:
  Why did httpd start and stop again?
    pengine history --resource httpd
  What happened in the last two hours?
    pengine history --since 2h
  What exactly did the cluster plan in one of these transitions, and why?
    pengine history show 142
  Does Pacemaker's own scheduler plan the same?
    pengine history --compare

Exit status: 0 for success, 1 if --compare found differences, 64 for wrong usage, 65 if the inputs can't be read, 74 if the output can't be written, 105 if there are no
saved inputs.";

/// Show what the cluster did and why
///
/// Pacemaker and pengined save the input of each decision. This command plans for each of them again, and compares it with the one
/// before. It shows a line for each transition that changed something.
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES, args_conflicts_with_subcommands = true)]
pub struct HistoryArgs {
    #[command(subcommand)]
    command: Option<HistoryCommand>,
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
    /// Compare the plans with those of the installed crm_simulate
    #[arg(long, conflicts_with_all = ["resource", "node"])]
    compare: bool,
    #[command(flatten)]
    common: CommonArgs,
}

#[derive(Debug, Args)]
struct CommonArgs {
    /// Folder with the saved inputs [default: Pacemaker's or pengined's, whichever has the newest]
    #[arg(short, long, value_name = "DIR")]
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

/// Shows the history. Returns the exit status.
pub(super) fn run(args: &HistoryArgs) -> Result<u8, CommandError> {
    if let Some(HistoryCommand::Show(args)) = &args.command {
        return show::run(args);
    }
    let since = args.since.as_deref().map(time::parse).transpose()?;
    let until = args.until.as_deref().map(time::parse).transpose()?;
    let found = inputs::find(args.common.dir.as_deref())?;
    let found = match since {
        Some(since) => inputs::saved_since(found, since),
        None => found,
    };
    if args.compare {
        return compare::run(&found, &args.common);
    }
    let (recorded, errors) = inputs::record(&found, args.common.jobs)?;
    for error in errors {
        print_message(&error);
    }
    let wanted: Vec<_> = recorded
        .iter()
        .enumerate()
        .filter(|(_, now)| {
            since.is_none_or(|since| now.moment.time >= since) && until.is_none_or(|until| now.moment.time <= until)
        })
        .filter_map(|(index, now)| {
            let before = index.checked_sub(1).and_then(|index| recorded.get(index));
            Some((before, now, args.selected_changes(before, now, recorded.get(index + 1..)?)?))
        })
        .collect();
    let history = History::of(parallel::map(&wanted, args.common.jobs, "transitions", |(before, now, changes)| {
        entry(*before, now, changes.clone())
    })?);
    if history.transitions.is_empty() && args.common.output_as == Format::Text {
        print_message(&format!("none of {} saved inputs shows such a transition", found.len()));
    }
    let requests: BTreeMap<String, &Requested> =
        wanted.iter().filter_map(|(_, now, _)| Some((short_name(&now.input), now.moment.request()?))).collect();
    let newest = recorded.last().map(|newest| short_name(&newest.input));
    let is_open = |entry: &&HistoryEntry| Some(&entry.input) == newest.as_ref() && !entry.changes.is_empty();
    if let Some(entry) = history.transitions.last().filter(is_open).filter(|_| args.common.output_as == Format::Text) {
        print_message(&format!("each line shows a plan; no later input shows whether that of {} was carried out", entry.input));
    }
    write(match args.common.output_as {
        Format::Text => history.to_text_with_requests(time::text, |input| requests.get(input).copied()),
        Format::Json => json(&history, &requests).map_err(|error| CommandError::new(status::SOFTWARE, error))?,
    })?;
    Ok(0)
}

/// The history as JSON. A transition after a request has the further field `request`.
fn json(history: &History, requests: &BTreeMap<String, &Requested>) -> Result<String, serde_json::Error> {
    if requests.is_empty() {
        return history.to_json();
    }
    let mut value = serde_json::to_value(history)?;
    for entry in value["transitions"].as_array_mut().into_iter().flatten() {
        if let Some(request) = entry["input"].as_str().and_then(|input| requests.get(input)) {
            entry["request"] = serde_json::to_value(request)?;
        }
    }
    Ok(format!("{value:#}\n"))
}

impl HistoryArgs {
    /// The new changes that the command line asks for. None if there are none, and nothing else has happened either.
    fn selected_changes(&self, before: Option<&Recorded>, now: &Recorded, later: &[Recorded]) -> Option<Vec<PlannedChange>> {
        let (resource, node) = (self.resource.as_deref(), self.node.as_deref());
        let mut changes = now.moment.new_changes(before.map(|before| &before.moment));
        changes.retain(|change| {
            resource.is_none_or(|name| change.is_about_resource(name)) && node.is_none_or(|name| change.is_about_node(name))
        });
        changes.retain(|change| !now.moment.has_called_off(change, later.iter().map(|later| &later.moment)));
        changes.iter_mut().for_each(|change| now.moment.shorten_move(change, later.iter().map(|later| &later.moment)));
        let is_requested = now.moment.request().is_some() && resource.is_none() && node.is_none();
        // A service that can't be recovered has no changes, but its failure matters most.
        let has_event = || {
            let causes = causes(before.map(|before| &before.moment), &now.moment, Vec::new());
            causes.iter().any(|cause| is_event(cause, resource, node))
        };
        (!changes.is_empty() || is_requested || has_event()).then_some(changes)
    }
}

/// Whether a cause is worth a line even if nothing was planned: an operation failed, or a node came or went.
fn is_event(cause: &Cause, resource: Option<&str>, node: Option<&str>) -> bool {
    match cause {
        Cause::Failure { operation } => {
            let failed = operation.key.strip_suffix(&format!("_{}_{}", operation.operation, operation.interval_ms));
            let is_wanted = |name| failed.is_some_and(|failed| is_instance(failed, name));
            resource.is_none_or(is_wanted) && node.is_none_or(|node| operation.node == node)
        }
        Cause::Node { node: changed, .. } => resource.is_none() && node.is_none_or(|node| changed == node),
        _ => false,
    }
}

/// Finds the causes of a transition.
fn entry(before: Option<&Recorded>, now: &Recorded, changes: Vec<PlannedChange>) -> HistoryEntry {
    let changed = before.filter(|before| !before.moment.has_configuration_of(&now.moment));
    let configuration = changed.map(|before| configuration_changes(&before.input, &now.input)).unwrap_or_default();
    HistoryEntry {
        input: short_name(&now.input),
        time: now.moment.time,
        changes,
        causes: causes(before.map(|before| &before.moment), &now.moment, configuration),
    }
}

/// Compares the configurations of two inputs. Both could be read before.
fn configuration_changes(before: &SavedInput, now: &SavedInput) -> Vec<CommandChange> {
    let read = |input: &SavedInput| {
        let mut cib = EditableCib::parse(&Source::File(input.path.clone()).read_text().ok()?).ok()?;
        KeptPrimaries::remove_from(&mut cib);
        Some(cib)
    };
    read(before).zip(read(now)).map(|(before, now)| difference(&before, &now)).unwrap_or_default()
}
