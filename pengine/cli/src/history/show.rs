//! `pengine history show`: one transition in detail.

use std::path::Path;

use clap::Args;
use pengine::explain::explain;
use pengine::history::{Decision, DecisionDetails};
use pengine::report::document::PlannedAction;
use pengine::report::passage;
use pengine_control::Evidence;
use pengine_controller::verdict::evidence_on;
use pengine_host::pacemaker::{FoundInput, SavedInput};

use super::super::evidence::{self, WithEvidence};
use super::super::socket::SocketArg;
use super::super::{CommandError, status};
use super::sequence::Sequence;
use super::{CommonArgs, inputs};
use crate::time;

/// Show one transition: what was planned, what ran and how long, why, and what decided about each place
#[derive(Debug, Args)]
pub(super) struct ShowArgs {
    /// The input that 'pengine history' names: 142, warn-3, error-0, or alice/142 in a report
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
pub(super) fn run(args: &ShowArgs, socket: &SocketArg) -> Result<u8, CommandError> {
    let mut found = inputs::find(args.common.dir.as_deref(), socket, None, None, inputs::Required::Inputs)?;
    let saved = found.inputs.iter().find(|input| is_named(input, &args.input)).and_then(inputs::file_time);
    found.inputs = inputs::near(found.inputs, saved, saved);
    let sequence = Sequence::read(&found, inputs::present(args.common.dir.as_deref(), socket), args.common.jobs)?;
    let (at, wanted) = position(&sequence, &args.input)?;
    let decision = sequence.timeline.decision(at, |at| sequence.text(at)).ok_or_else(|| unknown(&args.input))?;
    let inputs::Content { cib, settings, .. } = inputs::read(wanted).map_err(|unusable| unusable.error)?;
    let names: Vec<&str> = match &args.resource {
        Some(resource) => vec![resource],
        None => changed_resources(&decision),
    };
    let explanations = names.iter().map(|name| explain(&cib, &settings, name, None)).collect::<Result<Vec<_>, _>>();
    let explanations = explanations.map_err(|unknown| CommandError::new(status::CANNOT_CREATE, unknown))?;
    let all = if decision.failures().next().is_some() {
        evidence::of_cluster_or_report(args.common.dir.as_deref(), socket)
    } else {
        Vec::new()
    };
    let found: Vec<&Evidence> = decision.failures().filter_map(|failure| evidence_on(failure, &all)).collect();
    let details = DecisionDetails::of(wanted.input.path.display().to_string(), decision, explanations);
    args.common.output_as.write(&WithEvidence { answer: &details, evidence: found }, |whole| {
        let paragraphs = whole.evidence.iter().map(|found| format!("\n{}", passage::to_text(&[evidence::passage(found)])));
        details.to_text(time::text) + &String::from_iter(paragraphs)
    })?;
    Ok(0)
}

/// Finds the input that a user means. Its number is enough if only one node has used it, or if it is on this machine's disk.
fn position<'i>(sequence: &Sequence<'i>, name: &str) -> Result<(usize, &'i FoundInput), CommandError> {
    let all = || sequence.inputs.iter().enumerate();
    let mut meant: Vec<_> = all().filter(|(_, input)| input.name == name).collect();
    if meant.is_empty() {
        meant = all().filter(|(_, input)| input.found.input.path.ends_with(name)).collect();
    }
    if meant.is_empty() {
        meant = all().filter(|(_, input)| is_named(input.found, name)).collect();
    }
    if meant.iter().any(|(_, input)| !input.found.is_archived()) {
        meant.retain(|(_, input)| !input.found.is_archived());
    }
    match meant[..] {
        [(at, input)] => Ok((at, input.found)),
        [] => match sequence.unusable.iter().find(|(input, _)| is_named(input, name)) {
            Some((_, error)) => Err(CommandError::new(status::UNREADABLE, &error.message)),
            None => Err(unknown(name)),
        },
        _ => {
            let names: Vec<&str> = meant.iter().map(|(_, input)| input.name.as_str()).collect();
            Err(CommandError::new(
                status::USAGE,
                format_args!("'{name}' matches several saved inputs; specify one of {}", names.join(", ")),
            ))
        }
    }
}

fn unknown(name: &str) -> CommandError {
    CommandError::new(
        status::CANNOT_CREATE,
        format_args!("there is no saved input '{name}'; 'pengine history' lists the saved inputs"),
    )
}

/// Whether a user may mean this input: by its short name, its file name or its path.
fn is_named(FoundInput { input, .. }: &FoundInput, name: &str) -> bool {
    let file = SavedInput::of(Path::new(name));
    input.short_name() == name || file.is_some_and(|file| (file.series, file.number) == (input.series, input.number))
}

/// The changed resources, if there are only a few.
fn changed_resources(decision: &Decision) -> Vec<&str> {
    let mut names: Vec<&str> = decision
        .changes()
        .filter_map(|change| match &change.action {
            PlannedAction::Resource(planned) => Some(planned.resource.as_str()),
            PlannedAction::Node(_) => None,
        })
        .collect();
    names.dedup();
    if names.len() > EXPLAINED { Vec::new() } else { names }
}
