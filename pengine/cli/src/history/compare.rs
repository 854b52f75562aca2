//! `pengine history --compare`: whether the installed Pacemaker plans the same for the saved inputs.

use std::time::Duration;

use pengine::comparison::{Comparison, compare};
use pengine::report::ComparisonReport;
use pengine::schedule;
use pengine_host::pacemaker::{CrmSimulate, FoundInput};

use super::super::{CommandError, parallel, status};
use super::CommonArgs;
use super::inputs;
use super::sequence::Named;

/// How long Pacemaker may take for one input.
const TIME_LIMIT: Duration = Duration::from_secs(300);

/// Compares the plans for the inputs. Returns the exit status.
pub(super) fn run(found: &[&Named<'_>], unusable: &[(&FoundInput, CommandError)], args: &CommonArgs) -> Result<u8, CommandError> {
    let theirs = CrmSimulate::find().ok_or_else(|| {
        let reason = "there is nothing to compare with: 'crm_simulate' is not installed (Debian: pacemaker-cli-utils)";
        CommandError::new(status::CANNOT_CREATE, reason)
    })?;
    let version = theirs.version().map_err(|error| CommandError::new(status::SOFTWARE, error))?;
    let mut results = parallel::map(found, args.jobs, "inputs", |input| {
        (input.name.clone(), compare_input(&theirs, input.found).map_err(|error| error.message))
    })?;
    results.extend(unusable.iter().map(|(found, error)| (found.input.short_name(), Err(error.message.clone()))));
    let report = ComparisonReport::of(format!("crm_simulate {version}"), results);
    args.output_as.write(&report, ComparisonReport::to_text)?;
    Ok(if report.differing.is_empty() && report.failed.is_empty() { 0 } else { status::INCOMPLETE })
}

fn compare_input(theirs: &CrmSimulate, input: &FoundInput) -> Result<Comparison, CommandError> {
    let failure = |error: &dyn std::fmt::Display| CommandError::new(status::SOFTWARE, error);
    let inputs::Content { cib, settings, .. } = inputs::read(input).map_err(|unusable| unusable.error)?;
    let text = inputs::text(input).map_err(|unusable| unusable.error)?;
    let graph = theirs.graph_of_text(text, TIME_LIMIT).map_err(|error| failure(&error))?;
    // `crm_simulate` takes files for sanitized.
    let settings = pengine::Settings { sanitized: true, ..settings };
    compare(&schedule(&cib, &settings).transition(), &graph).map_err(|error| failure(&error))
}
