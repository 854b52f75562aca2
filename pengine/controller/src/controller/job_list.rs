//! The jobs that have no result yet.

use std::collections::{BTreeMap, BTreeSet};

use pengine::config::CALLER_DEVICE;
use pengine::transition::Work;
use serde::{Deserialize, Serialize};

use super::job::result;
use super::{Error, Input, Job, JobId, Time};
use crate::core::{AgentCall, CallEnd, CallId, CallResult, Now, ideal_device_answer};

/// How long after its timeout the caller may still report a job, in milliseconds.
const GRACE_MS: u64 = 10_000;
/// How long other work waits for a monitor that isn't needed any more, in milliseconds. The core waits twice as long.
const CANCELLED_MS: u64 = 30_000;
/// The first id is so many times the date in milliseconds. An earlier controller can't have come that far.
const IDS_PER_MS: u64 = 1_000;

/// The jobs that have no result yet. They are given out in the order of their ids.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct JobList {
    open: BTreeMap<JobId, OpenJob>,
    by_call: BTreeMap<(String, CallId), JobId>,
    by_deadline: BTreeSet<(u64, JobId)>,
    /// The ids of this controller begin after this one.
    before_first: u64,
    last_taken: u64,
    last: u64,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
struct OpenJob {
    job: Job,
    began_ms: u64,
    due_ms: u64,
}

/// A call of a worker that has its result.
pub(super) struct EndedCall {
    node: String,
    call: CallId,
    began_ms: u64,
    result: CallResult,
}

impl EndedCall {
    /// The input that says so at this time.
    pub(super) fn at(self, now: Now) -> Input {
        Input::CallEnded(
            self.node,
            self.call,
            CallResult { exec_ms: now.monotonic_ms.saturating_sub(self.began_ms), ..self.result },
        )
    }
}

impl OpenJob {
    fn ended(&self, result: CallResult) -> EndedCall {
        EndedCall { node: self.job.node.clone(), call: self.job.call.id, began_ms: self.began_ms, result }
    }
}

impl JobList {
    pub(super) fn starting_at(now: Time) -> Self {
        let last = now.date_ms() * IDS_PER_MS;
        Self { before_first: last, last_taken: last, last, ..Self::default() }
    }

    /// Makes a job of a call. Returns its end instead if the caller has no part in it.
    pub(super) fn add(&mut self, now: Now, node: String, call: AgentCall) -> Option<EndedCall> {
        let due_ms = now.monotonic_ms + u64::from(call.timeout_ms) + GRACE_MS;
        let open = OpenJob { job: Job::new(JobId(self.last + 1), node, call), began_ms: now.monotonic_ms, due_ms };
        if let Some(result) = own_answer(&open.job) {
            return Some(open.ended(result));
        }
        self.last += 1;
        self.insert(open);
        None
    }

    fn insert(&mut self, open: OpenJob) {
        self.by_call.insert((open.job.node.clone(), open.job.call.id), open.job.id);
        self.by_deadline.insert((open.due_ms, open.job.id));
        self.open.insert(open.job.id, open);
    }

    fn remove(&mut self, id: JobId) -> Option<OpenJob> {
        let open = self.open.remove(&id)?;
        self.by_call.remove(&(open.job.node.clone(), open.job.call.id));
        self.by_deadline.remove(&(open.due_ms, id));
        Some(open)
    }

    fn is_taken(&self, id: JobId) -> bool {
        id.0 <= self.last_taken
    }

    fn next_new(&self) -> Option<&Job> {
        self.open.range(JobId(self.last_taken + 1)..).next().map(|(_, open)| &open.job)
    }

    pub(super) fn has_new(&self) -> bool {
        self.next_new().is_some()
    }

    pub(super) fn take_new(&mut self) -> Option<Job> {
        let job = self.next_new()?.clone();
        self.last_taken = job.id.0;
        Some(job)
    }

    pub(super) fn taken(&self) -> impl Iterator<Item = &Job> {
        self.open.range(..=JobId(self.last_taken)).map(|(_, open)| &open.job)
    }

    /// When the next job times out, in milliseconds.
    pub(super) fn deadline(&self) -> Option<u64> {
        self.by_deadline.first().map(|(due_ms, _)| *due_ms)
    }

    pub(super) fn finish(&mut self, id: JobId, result: impl FnOnce(&Work) -> Option<CallResult>) -> Result<EndedCall, Error> {
        if id.0 <= self.before_first || !self.is_taken(id) {
            return Err(Error::UnknownJob(id));
        }
        let open = self.open.get(&id).ok_or(Error::ClosedJob(id))?;
        let ended = open.ended(result(&open.job.work).ok_or(Error::WrongOutcome(id))?);
        self.remove(id);
        Ok(ended)
    }

    /// A worker needs the result of a call no more. A job that the caller has keeps its turn, so that nothing overlaps with it.
    pub(super) fn cancel(&mut self, now: Now, node: String, call: CallId) -> Option<EndedCall> {
        let open = self.remove(*self.by_call.get(&(node, call))?)?;
        if !self.is_taken(open.job.id) {
            return Some(open.ended(result(CallEnd::Cancelled, 1, "it was cancelled")));
        }
        self.insert(OpenJob { due_ms: open.due_ms.min(now.monotonic_ms + CANCELLED_MS), ..open });
        None
    }

    /// Ends a job that has timed out. Returns it, too, if the caller has it.
    pub(super) fn take_overdue(&mut self, now: Now) -> Option<(Option<Job>, EndedCall)> {
        let &(_, id) = self.by_deadline.first().filter(|(due_ms, _)| *due_ms <= now.monotonic_ms)?;
        let open = self.remove(id)?;
        let ended = open.ended(result(CallEnd::TimedOut, 1, "it has timed out"));
        Some((self.is_taken(id).then_some(open.job), ended))
    }

    /// Closes the jobs of a node that is gone. Returns those that the caller has.
    pub(super) fn close_all_of(&mut self, node: &str) -> Vec<Job> {
        let calls = (node.to_owned(), CallId(0))..=(node.to_owned(), CallId(u64::MAX));
        let ids: Vec<JobId> = self.by_call.range(calls).map(|(_, &id)| id).collect();
        let jobs: Vec<Job> = ids.into_iter().filter_map(|id| self.remove(id)).map(|open| open.job).collect();
        jobs.into_iter().filter(|job| self.is_taken(job.id)).collect()
    }
}

/// The answer to a call that only real fence agents need. The caller says by its outcome whether it can fence a node.
fn own_answer(job: &Job) -> Option<CallResult> {
    let exited = |exit_status| result(CallEnd::Exited, exit_status, "");
    match job.work.resource() {
        None => ideal_device_answer(&job.call),
        Some(CALLER_DEVICE) => Some(exited(if matches!(job.work, Work::Monitor { interval: None, .. }) { 7 } else { 0 })),
        _ => None,
    }
}
