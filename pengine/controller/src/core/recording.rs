//! How results are recorded in histories.

use super::{CallEnd, CallResult};

/// The name of the writer in histories.
pub(super) const ORIGIN: &str = "pengined";

/// The status in a history for the end of a call (HIST-6).
#[must_use]
pub fn execution_status(end: CallEnd) -> i32 {
    match end {
        CallEnd::Exited => 0,
        CallEnd::Cancelled => 1,
        CallEnd::TimedOut => 2,
        CallEnd::Error => 4,
        CallEnd::NotInstalled => 7,
    }
}

/// Why a call failed, in the agent's words if it has any.
pub(crate) fn reason_of(result: &CallResult) -> String {
    if !result.reason.is_empty() {
        return result.reason.clone();
    }
    let words = result.output.lines().rev().find(|line| !line.trim().is_empty());
    words.unwrap_or_default().trim().to_owned()
}
