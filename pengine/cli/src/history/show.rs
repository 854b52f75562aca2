//! `pengine history show`: one transition in detail.

use std::path::Path;

use clap::Args;
use pengine::explain::explain;
use pengine::history::{HistoryEntry, TransitionDetails};
use pengine::report::document::PlannedAction;
use pengine_host::pacemaker::SavedInput;

use super::super::answer::{Format, answer_text, write};
use super::super::{CommandError, status};
use super::inputs::{self, short_name};
use super::{CommonArgs, entry};

/// Show one transition: what was planned, why, and what decided about each place
#[derive(Debug, Args)]
pub(super) struct ShowArgs {
    /// The input that 'pengine history' names: 142, warn-3 or error-0
    #[arg(value_name = "INPUT")]
    input: String,
    /// Explain this resource, not all that change
    #[arg(short, long, value_name = "ID")]
    resource: Option<String>,
    #[command(flatten)]
    common: CommonArgs,
}

/// How many resources are explained if the command line names none.
const EXPLAINED: usize = 3;

/// Shows one transition. Returns the exit status.
pub(super) fn run(args: &ShowArgs) -> Result<u8, CommandError> {
    let found = inputs::find(args.common.dir.as_deref())?;
    let wanted = found.iter().find(|input| is_named(input, &args.input));
    let wanted = wanted.ok_or_else(|| {
        let reason = format_args!("there is no saved input '{}'; 'pengine history' names them", args.input);
        CommandError::new(status::CANNOT_CREATE, reason)
    })?;
    let (recorded, _) = inputs::record(&inputs::around(&found, wanted), args.common.jobs)?;
    let at = recorded.iter().position(|at| at.input == *wanted);
    let Some(at) = at else { return inputs::read(wanted).map(|_| 0) };
    let entry =
        entry(at.checked_sub(1).and_then(|before| recorded.get(before)), &recorded[at], recorded[at].moment.changes.clone());
    let (cib, settings) = inputs::read(wanted)?;
    let names: Vec<&str> = match &args.resource {
        Some(resource) => vec![resource],
        None => changed_resources(&entry),
    };
    let explanations = names.iter().map(|name| explain(&cib, &settings, name, None)).collect::<Result<Vec<_>, _>>();
    let explanations = explanations.map_err(|unknown| CommandError::new(status::CANNOT_CREATE, unknown))?;
    let details = TransitionDetails::of(wanted.path.display().to_string(), entry, explanations);
    write(answer_text!(args.common.output_as, details))?;
    Ok(0)
}

/// Whether a user means this input: by its short name, its file name or its path.
fn is_named(input: &SavedInput, name: &str) -> bool {
    let file = Path::new(name).file_name().and_then(|name| SavedInput::of(Path::new(name)));
    short_name(input) == name || file.is_some_and(|file| (file.series, file.number) == (input.series, input.number))
}

/// The changed resources, if there are only a few.
fn changed_resources(entry: &HistoryEntry) -> Vec<&str> {
    let mut names: Vec<&str> = entry
        .changes
        .iter()
        .filter_map(|change| match &change.action {
            PlannedAction::Resource(planned) => Some(planned.resource.as_str()),
            PlannedAction::Node(_) => None,
        })
        .collect();
    names.dedup();
    if names.len() > EXPLAINED { Vec::new() } else { names }
}
