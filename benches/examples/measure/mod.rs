//! Measures scenarios of audits.

mod cpu_time;

pub use cpu_time::timed;
use pengine::audit::Scenario;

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
