//! The CPU time of this thread.

use rustix::time::{ClockId, clock_gettime};

/// Calls a function. Returns its result, and the CPU time that it took, in milliseconds.
pub fn timed<T>(call: impl FnOnce() -> T) -> (T, f64) {
    let start = now_ms();
    let result = call();
    (result, now_ms() - start)
}

fn now_ms() -> f64 {
    std::time::Duration::try_from(clock_gettime(ClockId::ThreadCPUTime)).map_or(0.0, |time| time.as_secs_f64() * 1000.0)
}
