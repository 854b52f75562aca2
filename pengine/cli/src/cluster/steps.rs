//! How a command that first checks, and then changes machines step by step, talks to its user.

use std::fmt::Display;

use super::patience::{incomplete, items};
use super::print_line;
use crate::CommandError;

pub(super) fn refusal(reason: impl Display) -> CommandError {
    incomplete(format_args!("nothing was changed, because {reason}"))
}

/// Fails with all obstacles, if there are any.
pub(super) fn refuse_if_any(obstacles: Vec<String>) -> Result<(), CommandError> {
    match obstacles.as_slice() {
        [] => Ok(()),
        [only] => Err(refusal(only)),
        _ => Err(incomplete(format_args!("nothing was changed, for these reasons:{}", items(obstacles)))),
    }
}

/// Says what is done, and does it unless this is a dry run.
pub(super) fn act(
    is_dry_run: bool,
    what: impl Display,
    work: impl FnOnce() -> Result<(), CommandError>,
) -> Result<(), CommandError> {
    if is_dry_run {
        return print_line(&format!("Would {what}"));
    }
    print_line(&format!("Step: {what}"))?;
    work().map_err(|error| {
        CommandError::new(error.status, format_args!("{}\nFix this, and run the same command again", error.message))
    })
}
