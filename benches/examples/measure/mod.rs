//! Measures scenarios of audits.

use std::time::Duration;

use pengine::audit::Scenario;
use rustix::time::{ClockId, clock_gettime};

/// The name of a scenario's row.
pub fn kind(scenario: &Scenario) -> &'static str {
    match scenario {
        Scenario::NodeFailure { .. } => "node fails",
        Scenario::Standby { .. } => "standby",
        Scenario::ResourceFailure { .. } => "resource fails",
        Scenario::StopFailure { .. } => "stop fails",
        Scenario::StartFailure { .. } => "start fails",
        Scenario::QuorumLoss => "quorum is lost",
        Scenario::PairFailure { .. } => "two nodes fail",
        Scenario::DomainFailure { .. } => "a whole domain fails",
    }
}

/// Does some work. Also returns its CPU time in milliseconds, which other programs on the machine hardly change.
pub fn timed<T>(work: impl FnOnce() -> T) -> (T, f64) {
    let used = || Duration::try_from(clock_gettime(ClockId::ProcessCPUTime)).unwrap_or_default();
    let begin = used();
    (work(), used().saturating_sub(begin).as_secs_f64() * 1e3)
}
