//! Failures of simulated agents that the configuration or a person asks for.

use pengine::transition::Work;
use pengine_controller::core::base_name;
use pengine_controller::simulated_agents::Agents;
use pengine_controller::{Job, Outcome};

use crate::controls::Damage;

/// The parameter that names actions that fail, with commas between them.
const FAILS: &str = "practice-fails";
/// The parameter with the reason that a failing agent gives.
const REASON: &str = "practice-reason";

/// Carries out a job, unless its resource is broken or says that it fails.
pub(crate) fn act(agents: &mut Agents, damage: &Damage, job: &Job) -> Outcome {
    let work = job.work();
    if matches!(work, Work::Start { .. } | Work::MigrateFrom { .. })
        && damage.services.contains(&(base_name(work.resource().unwrap_or_default()).to_owned(), work.node().to_owned()))
    {
        return Outcome::failed("somebody has broken it for practice");
    }
    let fails = job.parameter(FAILS).is_some_and(|names| names.split(',').any(|name| name.trim() == job.action()));
    // A service that isn't there can't fail.
    if fails && (agents.is_active(job) || !matches!(job.work(), Work::Monitor { .. })) {
        return Outcome::failed(job.parameter(REASON).unwrap_or("this failure is simulated"));
    }
    agents.act(job)
}
