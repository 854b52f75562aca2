//! Failures of simulated agents that the configuration asks for.

use pengine::transition::Work;
use pengine_controller::simulated_agents::Agents;
use pengine_controller::{Job, Outcome};

/// The parameter that names actions that fail, with commas between them.
const FAILS: &str = "practice-fails";
/// The parameter with the reason that a failing agent gives.
const REASON: &str = "practice-reason";

/// Carries out a job, unless its resource says that it fails.
pub(crate) fn act(agents: &mut Agents, job: &Job) -> Outcome {
    let fails = job.parameter(FAILS).is_some_and(|names| names.split(',').any(|name| name.trim() == job.action()));
    // A service that isn't there can't fail.
    if fails && (agents.is_active(job) || !matches!(job.work(), Work::Monitor { .. })) {
        return Outcome::failed(job.parameter(REASON).unwrap_or("this agent was told to fail"));
    }
    agents.act(job)
}
