//! Waits for a cluster or a machine, and says from time to time for what.

use std::thread::sleep;
use std::time::{Duration, Instant};

use super::super::live::steering::{Rest, Steering};
use super::super::{CommandError, status};
use super::print_line;

const PAUSE: Duration = Duration::from_millis(500);
/// How often a long wait says what it waits for.
const PROGRESS: Duration = Duration::from_secs(20);

/// The result, or else what is still missing.
pub(super) type Progress<T> = Result<T, String>;

/// How long one step may take.
#[derive(Debug, Clone, Copy)]
pub(super) struct Patience(pub(super) Duration);

impl Patience {
    /// Looks until there is a result. A daemon or a machine that can't be reached may be restarting, so only other errors end the wait.
    pub(super) fn wait<T>(self, mut look: impl FnMut() -> Result<Progress<T>, CommandError>) -> Result<T, CommandError> {
        let (began, mut told) = (Instant::now(), Instant::now());
        loop {
            let reason = match look() {
                Ok(Ok(result)) => return Ok(result),
                Ok(Err(reason)) => reason,
                Err(error) if error.status == status::DISCONNECTED => error.message,
                Err(error) => return Err(error),
            };
            if began.elapsed() > self.0 {
                return Err(incomplete(format_args!("the timeout of {} s has expired, and {reason}", self.0.as_secs())));
            }
            if told.elapsed() > PROGRESS {
                print_line(&format!("  Still waiting, because {reason}"))?;
                told = Instant::now();
            }
            sleep(PAUSE);
        }
    }

    /// Waits until the cluster has nothing to do.
    pub(super) fn rest(self, steering: &Steering) -> Result<Rest, CommandError> {
        self.wait(|| steering.rest())
    }
}

pub(super) fn incomplete(problem: impl std::fmt::Display) -> CommandError {
    CommandError::new(status::INCOMPLETE, problem)
}

/// The lines of a list, each after a line break.
pub(super) fn items(lines: impl IntoIterator<Item = String>) -> String {
    lines.into_iter().flat_map(|line| ["\n  * ".to_owned(), line]).collect()
}
