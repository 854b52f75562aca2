//! Does one thing for many items on several threads, with a progress bar.

use std::io::{self, IsTerminal};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

use indicatif::{ProgressBar, ProgressStyle};

use super::{CommandError, status};

/// Returns the results in the order of the items. `noun` says in the progress bar what the items are.
pub(super) fn map<T: Sync, R: Send + Sync>(
    items: &[T],
    workers: Option<u16>,
    noun: &str,
    work_on: impl Fn(&T) -> R + Sync,
) -> Result<Vec<R>, CommandError> {
    let workers = workers.map_or_else(|| thread::available_parallelism().map_or(1, usize::from), usize::from);
    let progress = progress_bar(items.len(), noun);
    let results: Vec<OnceLock<R>> = items.iter().map(|_| OnceLock::new()).collect();
    let next_index = AtomicUsize::new(0);
    let work = || {
        while let Some((item, result)) = {
            let index = next_index.fetch_add(1, Ordering::Relaxed);
            items.get(index).zip(results.get(index))
        } {
            result.get_or_init(|| work_on(item));
            progress.inc(1);
        }
    };
    thread::scope(|scope| {
        for _ in 1..workers.min(items.len()) {
            scope.spawn(work);
        }
        work();
    });
    progress.finish_and_clear();
    let results: Option<Vec<R>> = results.into_iter().map(OnceLock::into_inner).collect();
    results.ok_or_else(|| CommandError::new(status::SOFTWARE, format_args!("one of the {noun} has no result")))
}

/// Returns a progress bar. It is hidden unless standard error is a terminal.
pub(super) fn progress_bar(length: usize, noun: &str) -> ProgressBar {
    if !io::stderr().is_terminal() {
        return ProgressBar::hidden();
    }
    let bar = ProgressBar::new(length as u64);
    match ProgressStyle::with_template(&format!("{{pos}} of {{len}} {noun} [{{wide_bar}}] {{eta}} left")) {
        Ok(style) => bar.with_style(style),
        Err(_) => bar,
    }
}
