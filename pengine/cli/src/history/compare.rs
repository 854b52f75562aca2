//! `pengine history --compare`: whether the installed Pacemaker plans the same for the saved inputs.

use std::time::Duration;

use pengine::comparison::{Comparison, compare};
use pengine::report::ComparisonReport;
use pengine::schedule;
use pengine_host::pacemaker::{CrmSimulate, SavedInput};

use super::super::answer::{Format, answer_text, write};
use super::super::{CommandError, parallel, status};
use super::CommonArgs;
use super::inputs::{self, short_name};

/// How long Pacemaker may take for one input.
const TIME_LIMIT: Duration = Duration::from_secs(300);

/// Compares the plans for the inputs. Returns the exit status.
pub(super) fn run(found: &[SavedInput], args: &CommonArgs) -> Result<u8, CommandError> {
    let theirs = CrmSimulate::find().ok_or_else(|| {
        let reason = "there is nothing to compare with: 'crm_simulate' is not installed (Debian: pacemaker-cli-utils)";
        CommandError::new(status::CANNOT_CREATE, reason)
    })?;
    let version = theirs.version().map_err(|error| CommandError::new(status::SOFTWARE, error))?;
    let results = parallel::map(found, args.jobs, "inputs", |input| {
        (short_name(input), compare_input(&theirs, input).map_err(|error| error.message))
    })?;
    let report = ComparisonReport::of(format!("crm_simulate {version}"), results);
    write(answer_text!(args.output_as, report))?;
    Ok(if report.differing.is_empty() && report.failed.is_empty() { 0 } else { status::INCOMPLETE })
}

fn compare_input(theirs: &CrmSimulate, input: &SavedInput) -> Result<Comparison, CommandError> {
    let failure = |error: &dyn std::fmt::Display| CommandError::new(status::SOFTWARE, error);
    let (cib, settings) = inputs::read(input)?;
    let graph = theirs.graph(&input.path, TIME_LIMIT).map_err(|error| failure(&error))?;
    // `crm_simulate` takes files for sanitized.
    let settings = pengine::Settings { sanitized: true, ..settings };
    compare(&schedule(&cib, &settings).transition(), &graph).map_err(|error| failure(&error))
}
