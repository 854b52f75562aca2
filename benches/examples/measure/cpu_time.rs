//! Measures the CPU time of this process.

use std::time::Duration;

use rustix::time::{ClockId, clock_gettime};

/// Does some work. Also returns its CPU time in milliseconds, which other programs on the machine hardly change.
pub fn timed<T>(work: impl FnOnce() -> T) -> (T, f64) {
    let used = || Duration::try_from(clock_gettime(ClockId::ProcessCPUTime)).unwrap_or_default();
    let begin = used();
    (work(), used().saturating_sub(begin).as_secs_f64() * 1e3)
}
