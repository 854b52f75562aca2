//! What Pacemaker's schema refuses in the input. Without `--strict`, the simulation ignores it.

use pengine::check::{Finding, check_structure};
use pengine::report::Chunk;

use super::super::output::print_error;
use super::super::{CommandError, status};

/// How many mistakes are shown.
const SHOWN: usize = 10;

/// Refuses a text whose structure breaks the schema, and says where.
pub(super) fn refuse(text: &str, name: &str) -> Result<(), CommandError> {
    let found = find(text);
    let Some(first) = found.first() else { return Ok(()) };
    found.iter().take(SHOWN).for_each(|finding| print_error(describe(finding, name)));
    let count = if found.len() == 1 { "a mistake".to_owned() } else { format!("{} mistakes", found.len()) };
    let place = first.place.line;
    let problem = format_args!("--strict refuses {name}: its structure has {count}, the first in line {place}");
    Err(CommandError::new(status::UNUSABLE, problem))
}

/// Returns lines for standard error about all that is ignored.
pub(super) fn ignored(text: &str, name: &str) -> Vec<Chunk> {
    find(text).iter().map(|finding| Chunk::Err(format!("error: {}\n", describe(finding, name)))).collect()
}

/// A text that is not XML has no structure. Reading the CIB reports that.
fn find(text: &str) -> Vec<Finding> {
    check_structure(text).map(|found| found.findings).unwrap_or_default()
}

fn describe(finding: &Finding, name: &str) -> String {
    format!("{name}:{}: {}", finding.place.line, finding.message)
}
