//! The controller: a core that decides, and the workers that turn its commands into jobs.

mod change;
mod clients;
mod error;
mod event;
mod for_scenarios;
mod inventories;
mod job;
mod job_list;
mod members;
mod notice;
mod preview;
mod problem;
mod questions;
mod routing;
mod saving;
mod status;
mod time;
mod workers;

use std::collections::VecDeque;

use pengine::Cib;
use pengine::config::Config;
use pengine::transition::Work;
use serde::{Deserialize, Serialize};

use crate::core::{CallResult, Core, CoreInput, CoreOutput, Settings, StateChange};
use crate::worker::WorkerEffect;

pub use change::{Change, Loss, rebalance_change};
pub use clients::Message;
pub use error::{Error, ErrorKind};
pub use event::Event;
pub use job::{Job, JobId, Outcome};
pub use notice::Notice;
pub use preview::{Overcommitment, Preview};
pub use problem::{Problem, ProblemKind};
pub use routing::{Input, Output};
pub use status::{Capacity, Instance, Migration, NodeStatus, ResourceStatus, Status};
pub use time::Time;

use clients::Clients;
use job_list::JobList;
use members::Members;
use time::Clock;

/// Keeps the resources of a cluster running. You tell it what happens, and it tells you what to do.
///
/// It has no clock, thread or connection. After each call that takes the time, take all jobs with [`Self::poll_job`], and ask
/// [`Self::poll_timeout`] when it wants an [`Event::Tick`].
///
/// ```
/// # use pengine_controller::{Controller, Event, Outcome, Time};
/// use pengine::config::{Config, Fencing, Resource};
/// use pengine::transition::Work;
///
/// let config = Config::builder().nodes(["a", "b"]).fencing(Fencing::ByCaller).resource(Resource::new("vm")).build()?;
/// let now = Time::from_secs(1_700_000_000);
/// let mut cluster = Controller::new(&config, now)?;
/// cluster.handle(now, Event::members(["a", "b"], true))?;
///
/// while let Some(job) = cluster.poll_job() {
///     let outcome = match job.work() {
///         Work::Monitor { .. } => Outcome::Stopped,
///         Work::Start { .. } => Outcome::Done,
///         other => Outcome::failed(format!("I can't {other}")),
///     };
///     cluster.finish(now, job.id(), outcome)?;
/// }
/// assert_eq!(cluster.status().running_on("vm"), ["a"]);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Debug, Clone)]
pub struct Controller {
    state: State,
}

/// All that a controller knows. It has a type of its own, so that its serialized form is no part of the API.
#[derive(Debug, Clone, Serialize, Deserialize)]
struct State {
    core: Core,
    /// The workers that are in this process, by node. Commands for other nodes are an [`Output`].
    workers: workers::Workers,
    clock: Clock,
    members: Members,
    jobs: JobList,
    notices: VecDeque<Notice>,
    clients: Clients,
}

impl Controller {
    /// A controller that knows nothing yet about what runs. It waits for the first [`Event::Members`], and then probes all nodes. So it
    /// takes over running resources without a restart.
    ///
    /// # Errors
    ///
    /// The configuration can't be read again. This doesn't happen with one that was built or parsed before.
    pub fn new(config: &Config, now: Time) -> Result<Self, Error> {
        let core = Core::new(on_no_node(), config.cib(), Clock::starting_at(now).now()).map_err(Error::refused)?;
        Ok(Self::with_core(core.without_inputs().inheriting(config.cib()), now))
    }

    fn with_core(core: Core, now: Time) -> Self {
        let members = Members::of(&core);
        let state = Self::around(core, []).state;
        Self { state: State { clock: Clock::starting_at(now), members, jobs: JobList::starting_at(now), ..state } }
    }

    /// Tells the controller what has happened.
    ///
    /// # Errors
    ///
    /// The event names something unknown, or a node that isn't online. Then it has no effect.
    pub fn handle(&mut self, now: Time, event: Event) -> Result<(), Error> {
        self.state.clock.set(now);
        self.state.handle(event)
    }

    /// The next job. All jobs that it gives out may run at the same time. It holds back those that have to wait for others.
    ///
    /// The controller decides in this call. So report all that you know first.
    pub fn poll_job(&mut self) -> Option<Job> {
        self.state.poll_job()
    }

    /// Reports how a job has ended.
    ///
    /// # Errors
    ///
    /// The result is late, repeated or unknown, or doesn't fit the job. Then nothing changes.
    pub fn finish(&mut self, now: Time, job: JobId, outcome: Outcome) -> Result<(), Error> {
        self.finish_with(now, job, |work| outcome.into_result(work))
    }

    fn finish_with(&mut self, now: Time, job: JobId, result: impl FnOnce(&Work) -> Option<CallResult>) -> Result<(), Error> {
        let ended = self.state.jobs.finish(job, result)?;
        self.state.clock.set(now);
        self.state.run(ended.at(self.state.clock.now()));
        Ok(())
    }

    /// When the controller wants an [`Event::Tick`]. That time may have come already.
    #[must_use]
    pub fn poll_timeout(&self) -> Option<Time> {
        let now_ms = self.state.clock.now().monotonic_ms;
        let next = self.state.jobs.has_new().then_some(now_ms).or_else(|| self.state.next_timer());
        next.map(|at_ms| self.state.clock.time_of(at_ms))
    }

    /// The next thing that your log or your program should know. The controller keeps 1000, and drops
    /// [routine](Notice::is_routine) ones first.
    pub fn poll_notice(&mut self) -> Option<Notice> {
        self.state.notices.pop_front()
    }

    /// The jobs that you have taken, and whose results the controller waits for.
    pub fn open_jobs(&self) -> impl Iterator<Item = &Job> {
        self.state.jobs.taken()
    }

    /// Whether the controller has done all that it can. Only monitors go on. [`Status::problems`] says whether all is well.
    #[must_use]
    pub fn is_settled(&self) -> bool {
        self.state.core.is_settled() && self.state.members.arrivals.deadline().is_none()
    }

    /// The present configuration, with all changes that were made. During a rollout, it also tells [`Self::new`] which replicas have
    /// yet to restart.
    #[must_use]
    pub fn config(&self) -> Config {
        self.state.core.configuration_to_inherit()
    }

    /// The present configuration and state. The program `pengine` reads its text.
    #[must_use]
    pub fn cib(&self) -> &Cib {
        self.state.core.document().cib()
    }
}

/// The settings of a controller that has the workers of all nodes.
fn on_no_node() -> Settings {
    Settings {
        node: String::new(),
        node_id: String::new(),
        node_limit: 0,
        run_id: "00000000-0000-0000-0000-000000000000".to_owned(),
        has_cluster: true,
    }
}

impl State {
    /// When something is due, in milliseconds. Nothing is before the first membership.
    fn next_timer(&self) -> Option<u64> {
        let own = self.deadline().into_iter().chain(self.jobs.deadline()).min().filter(|_| self.members.are_known());
        own.into_iter().chain(self.members.arrivals.deadline()).min()
    }

    fn poll_job(&mut self) -> Option<Job> {
        self.admit_nodes();
        let now = self.clock.now();
        // A job that has waited for a caller may be out of date, and one tick may make the next one due.
        let may_tick =
            |state: &Self| !state.jobs.has_new() || state.jobs.deadline().is_some_and(|due_ms| due_ms <= now.monotonic_ms);
        while may_tick(self) && self.next_timer().is_some_and(|due_ms| due_ms <= now.monotonic_ms) {
            while let Some((job, ended)) = self.jobs.take_overdue(now) {
                job.into_iter().for_each(|job| self.notify(Notice::JobClosed { job }));
                self.run(ended.at(now));
            }
            self.run(Input::Tick);
        }
        self.jobs.take_new()
    }

    /// Handles an input, and all that follows from it without the caller.
    fn run(&mut self, input: Input) {
        let mut inputs = VecDeque::from([input]);
        while let Some(input) = inputs.pop_front() {
            for output in self.step(self.clock.now(), input) {
                inputs.extend(self.carry_out(output));
            }
            if inputs.is_empty() {
                inputs.extend(self.follow_members());
            }
        }
        self.core.check_invariants_at_rest();
    }

    fn carry_out(&mut self, output: Output) -> Option<Input> {
        let now = self.clock.now();
        match output {
            Output::Worker(node, WorkerEffect::Call(call)) => return self.jobs.add(now, node, call).map(|ended| ended.at(now)),
            Output::Worker(node, WorkerEffect::Cancel(call)) => {
                return self.jobs.cancel(now, node, call).map(|ended| ended.at(now));
            }
            // The caller saves the whole controller when it wants to.
            Output::Core(CoreOutput::Save { version, .. } | CoreOutput::Drafted(version)) => {
                return Some(Input::Core(CoreInput::Saved(version, Ok(()))));
            }
            Output::Core(effect) => self.note(effect),
            Output::Worker(..) => {}
        }
        None
    }

    fn note(&mut self, effect: CoreOutput) {
        self.clients.logger.iter_mut().for_each(|logger| logger.note_output(self.clock.now().epoch_s, &effect));
        Notice::of(&effect).into_iter().for_each(|notice| self.notify(notice));
        match effect {
            CoreOutput::Adopted(_) => self.follow_configured_nodes(),
            CoreOutput::StateChanged(change) => {
                if let StateChange::Fenced { node } = &*change {
                    self.members.note_fenced(node);
                }
            }
            CoreOutput::Answer(address, answer) => self.deliver(address, *answer),
            CoreOutput::Publish(event) => self.clients.publish(event),
            _ => {}
        }
    }
}
