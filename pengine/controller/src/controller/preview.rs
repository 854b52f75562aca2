//! Tries a change on a copy of the controller.

use std::collections::BTreeMap;

use pengine::transition::Work;

use super::{Change, Controller, Error, Job, Notice, Outcome, State, Status};
use crate::core::base_name;

/// How often a preview lets time pass at most. Each time, the core has waited for a delay or a pause.
const MAX_WAITS: usize = 100;

/// What a change leads to if all its jobs succeed, and nothing else happens. Promotion scores stay as they are.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Preview {
    /// The work that is still to come, in a possible order, without monitors.
    pub work: Vec<Work>,
    /// The state after that.
    pub status: Status,
}

impl Controller {
    /// Makes a change on a copy of the controller, and runs that until it has settled.
    ///
    /// # Errors
    ///
    /// The controller would refuse the change, at once or later.
    pub fn preview(&self, change: &Change) -> Result<Preview, Error> {
        let mut copy = Self { state: State { notices: Default::default(), ..self.state.clone() } };
        let mut world = IdealWorld::of(&self.state);
        copy.state.apply(change.clone())?;
        for job in self.open_jobs() {
            // The change may have closed it.
            let _ = copy.finish(copy.state.clock.time_of(0), job.id(), world.carry_out(job));
        }
        let mut work = Vec::new();
        for _ in 0..MAX_WAITS {
            while let Some(job) = copy.poll_job() {
                copy.finish(copy.state.clock.time_of(0), job.id(), world.carry_out(&job))?;
                work.extend(Some(job.work).filter(|work| !matches!(work, Work::Monitor { .. })));
            }
            let next_ms = copy.state.core.deadline().into_iter().chain(copy.state.next_start_of_work()).min();
            let Some(next_ms) = next_ms.filter(|_| !copy.is_settled() && copy.state.members.are_known()) else { break };
            copy.state.clock.set(copy.state.clock.time_of(next_ms));
        }
        if let Some(Notice::ChangeRefused { reason }) =
            copy.state.notices.iter().find(|notice| matches!(notice, Notice::ChangeRefused { .. }))
        {
            return Err(Error::refused(reason));
        }
        Ok(Preview { work, status: copy.status() })
    }
}

impl State {
    /// When the start delay of a command is over, in milliseconds.
    fn next_start_of_work(&self) -> Option<u64> {
        self.workers.values().filter(|worker| !worker.is_idle()).filter_map(|worker| worker.deadline()).min()
    }
}

/// What a monitor finds, by resource and node. All work succeeds.
struct IdealWorld(BTreeMap<(String, String), Outcome>);

impl IdealWorld {
    fn of(state: &State) -> Self {
        let found = state.status().resources.into_iter().flat_map(|resource| {
            resource.instances.into_iter().map(move |instance| {
                ((resource.name.clone(), instance.node), if instance.promoted { Outcome::Promoted } else { Outcome::Running })
            })
        });
        Self(found.collect())
    }

    fn carry_out(&mut self, job: &Job) -> Outcome {
        let place = (base_name(job.work.resource().unwrap_or_default()).to_owned(), job.work.node().to_owned());
        match job.work {
            Work::Monitor { .. } => return self.0.get(&place).cloned().unwrap_or(Outcome::Stopped),
            Work::Start { .. } | Work::MigrateFrom { .. } | Work::Demote { .. } => drop(self.0.insert(place, Outcome::Running)),
            Work::Promote { .. } => drop(self.0.insert(place, Outcome::Promoted)),
            Work::Stop { .. } | Work::MigrateTo { .. } => drop(self.0.remove(&place)),
            _ => {}
        }
        Outcome::Done
    }
}
