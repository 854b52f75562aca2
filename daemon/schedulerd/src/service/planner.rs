//! Gets a plan for each request: from the engine, or else from Pacemaker's own scheduler.

use std::io;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use pengine_host::ipc::Message;
use tokio::sync::Semaphore;
use tokio::time::timeout;

use super::worker::Worker;
use crate::arguments::ServiceOptions;
use crate::decision::{Decider, Job, Outcome, SavedInput};
use crate::log::{Level, log};
use crate::record::{RecordFile, ServiceRecord};

/// How many requests are decided at the same time. The controller sends one at a time.
const PARALLEL: usize = 2;

/// How much longer a process may take than `crm_simulate` in it.
const MARGIN: Duration = Duration::from_secs(5);

/// Gets plans.
#[derive(Debug)]
pub struct Planner {
    options: ServiceOptions,
    permits: Semaphore,
    state: Mutex<State>,
    file: RecordFile,
}

#[derive(Debug, Default)]
struct State {
    /// This process waits, so that the next request doesn't wait for a new one.
    ready: Option<Worker>,
    transitions: u32,
    previous: Option<SavedInput>,
    record: ServiceRecord,
}

/// Why there is no plan.
#[derive(Debug, thiserror::Error)]
pub enum PlanError {
    /// The request is damaged.
    #[error("a request can't be answered: {0}")]
    Unreadable(String),
    /// Neither decider has a plan.
    #[error("neither the engine nor crm_simulate has a plan: {engine}; {original}")]
    Undecided {
        /// Why the engine has none.
        engine: String,
        /// Why `crm_simulate` has none.
        original: String,
    },
}

/// Why one decider has no plan.
enum Failure {
    Unreadable(String),
    Undecided(String),
}

impl From<io::Error> for Failure {
    fn from(error: io::Error) -> Self {
        Self::Undecided(error.to_string())
    }
}

impl Planner {
    /// Starts the process for the first request.
    pub fn new(options: ServiceOptions, file: RecordFile, record: ServiceRecord) -> Self {
        let state = State { record, ..State::default() };
        let planner = Self { options, permits: Semaphore::new(PARALLEL), state: Mutex::new(state), file };
        planner.prepare();
        planner
    }

    /// Returns the datagrams of the answer to a request. If this is dropped before it is ready, the request is given up.
    pub async fn plan(self: Arc<Self>, message: Message, largest: usize) -> Result<Vec<Vec<u8>>, PlanError> {
        // The semaphore is never closed.
        let _permit = self.permits.acquire().await;
        let (transition, previous) = {
            let mut state = self.state();
            state.transitions += 1;
            (state.transitions, state.previous.clone())
        };
        let size = message.content.len();
        let mut job = Job { decider: Decider::Engine, transition, largest, previous, message, size };
        let engine = match self.clone().attempt(&job, self.options.time()).await {
            Ok(datagrams) => {
                self.record(|record| record.by_engine += 1);
                return Ok(datagrams);
            }
            Err(Failure::Unreadable(reason)) => return Err(PlanError::Unreadable(reason)),
            Err(Failure::Undecided(reason)) => reason,
        };
        log(Level::Error, format_args!("Pacemaker's own scheduler decides transition {transition}, because {engine}"));
        self.record(|record| record.add_reason(&engine));
        job.decider = Decider::Original;
        match self.clone().attempt(&job, self.options.original_time() + MARGIN).await {
            Ok(datagrams) => {
                self.record(|record| record.by_original += 1);
                Ok(datagrams)
            }
            Err(Failure::Unreadable(original) | Failure::Undecided(original)) => Err(PlanError::Undecided { engine, original }),
        }
    }

    async fn attempt(self: Arc<Self>, job: &Job, time_limit: Duration) -> Result<Vec<Vec<u8>>, Failure> {
        let too_slow = || Failure::Undecided(format!("it takes longer than {} seconds", time_limit.as_secs()));
        // Otherwise a quick process could answer before the timer is first looked at.
        if time_limit.is_zero() {
            return Err(too_slow());
        }
        let ready = self.state().ready.take().and_then(Worker::alive);
        let mut worker = ready.map_or_else(|| Worker::start(&self.options), Ok)?;
        let (outcome, datagrams) = match timeout(time_limit, worker.work(job)).await {
            Ok(Ok(result)) => result,
            Ok(Err(_)) => {
                let end = timeout(MARGIN, worker.obituary()).await;
                return Err(Failure::Undecided(format!("its process failed ({})", end.as_deref().unwrap_or("it hangs"))));
            }
            Err(_) => return Err(too_slow()),
        };
        if let Outcome::Answer { saved, .. } = &outcome {
            self.state().previous.clone_from(saved);
        }
        tokio::spawn(async move {
            self.prepare();
            worker.finish().await;
        });
        match outcome {
            Outcome::Answer { .. } => Ok(datagrams),
            Outcome::Unreadable(reason) => Err(Failure::Unreadable(reason)),
            Outcome::Undecided(reason) => Err(Failure::Undecided(reason)),
        }
    }

    /// Changes the record, also in its file.
    pub fn record(&self, change: impl FnOnce(&mut ServiceRecord)) {
        let mut state = self.state();
        change(&mut state.record);
        // Without the file, `status` knows less. Plans don't need it.
        let _ = self.file.write(&state.record);
    }

    /// Starts the process for the next request.
    fn prepare(&self) {
        // If it can't be started now, the next request tries again.
        self.state().ready = Worker::start(&self.options).ok();
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
