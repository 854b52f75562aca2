//! Simulated agents.

use std::collections::BTreeMap;

use pengine::transition::Work;
use pengine_controller::{Job, Outcome};

/// How long a job takes, in milliseconds. A person can watch that.
const TAKES_MS: u64 = 400;
/// How long a probe or a monitor takes.
const LOOK_MS: u64 = 5;

/// The parameter that names actions that fail, with commas between them.
const FAILS: &str = "practice-fails";
/// The parameter with the reason that a failing agent gives.
const REASON: &str = "practice-reason";

/// What a monitor finds of the active instances, by resource and node.
#[derive(Debug, Default)]
pub(crate) struct Agents(BTreeMap<(String, String), Outcome>);

/// How long a job takes, in milliseconds.
pub(crate) fn duration_ms(job: &Job) -> u64 {
    if matches!(job.work(), Work::Monitor { .. }) { LOOK_MS } else { TAKES_MS }
}

impl Agents {
    /// Carries out a job.
    pub(crate) fn act(&mut self, job: &Job) -> Outcome {
        let place = (job.work().resource().unwrap_or_default().to_owned(), job.work().node().to_owned());
        let fails = job.parameter(FAILS).is_some_and(|names| names.split(',').any(|name| name.trim() == job.action()));
        match job.work() {
            // A service that isn't there can't fail.
            Work::Monitor { .. } if !self.0.contains_key(&place) => return Outcome::Stopped,
            _ if fails => return Outcome::failed(job.parameter(REASON).unwrap_or("this agent was told to fail")),
            Work::Monitor { .. } => return self.0.get(&place).cloned().unwrap_or(Outcome::Stopped),
            Work::Start { .. } | Work::MigrateFrom { .. } => drop(self.0.insert(place, Outcome::Running)),
            Work::Demote { .. } => drop(self.0.entry(place).and_modify(|found| *found = Outcome::Running)),
            Work::Promote { .. } => drop(self.0.insert(place, Outcome::Promoted)),
            Work::Stop { .. } | Work::MigrateTo { .. } => drop(self.0.remove(&place)),
            Work::Fence { node, .. } => self.0.retain(|(_, own), _| own != node),
            _ => {}
        }
        Outcome::Done
    }
}
