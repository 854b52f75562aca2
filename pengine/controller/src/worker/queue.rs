//! One queue for each resource, so that only one of its operations runs at a time (EXEC-1).

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use serde::{Deserialize, Serialize};

use crate::core::{CallId, Command, Operation, RecurringKey};

/// How long a stop waits for an overdue call that was cancelled, in milliseconds. Killing an agent takes much less.
const LAST_WAIT_MS: u64 = 15_000;

/// Something that needs a turn of its resource.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) enum Job {
    Command(Command),
    Repetition(RecurringKey),
    /// Probe an instance that isn't configured any more.
    Unconfigured(Box<Operation>),
}

#[derive(Debug, Clone, Serialize, Deserialize)]
struct Waiting {
    job: Job,
    /// When its start delay is over, in milliseconds.
    ready_at: u64,
}

/// The call that has the turn.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
struct Turn {
    call: CallId,
    /// When its timeout is over at the earliest, in milliseconds.
    overdue_at: u64,
    /// When it loses the turn even without a result, in milliseconds.
    lost_at: Option<u64>,
}

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
struct Queue {
    turn: Option<Turn>,
    waiting: VecDeque<Waiting>,
}

/// The queues of all resources that have something to do.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct Queues {
    queues: BTreeMap<String, Queue>,
    /// When time alone may let a resource go on, in milliseconds.
    timers: BTreeSet<(u64, String)>,
}

impl Queues {
    /// Adds a job that may begin after a delay.
    pub(super) fn push(&mut self, resource: &str, job: Job, now_ms: u64, delay_ms: u64) {
        let ready_at = now_ms.saturating_add(delay_ms);
        if delay_ms > 0 {
            self.timers.insert((ready_at, resource.to_owned()));
        }
        self.queues.entry(resource.to_owned()).or_default().waiting.push_back(Waiting { job, ready_at });
    }

    /// Takes the job that may begin now, with the milliseconds that it has waited for its turn. Commands keep their order.
    /// Other jobs may pass a command that waits for its start delay.
    pub(super) fn take_next(&mut self, resource: &str, now_ms: u64) -> Option<(Job, u64)> {
        let queue = self.queues.get_mut(resource)?;
        if queue.turn.is_some_and(|turn| turn.lost_at.is_none_or(|lost_at| now_ms < lost_at)) {
            return None;
        }
        queue.turn = None;
        let Some(first) = queue.waiting.front() else {
            self.queues.remove(resource);
            return None;
        };
        let is_no_command = |waiting: &Waiting| !matches!(waiting.job, Job::Command(_));
        let place = if first.ready_at <= now_ms { 0 } else { queue.waiting.iter().position(is_no_command)? };
        queue.waiting.remove(place).map(|Waiting { job, ready_at }| (job, now_ms.saturating_sub(ready_at)))
    }

    /// Gives the turn to a call.
    pub(super) fn begin_turn(&mut self, operation: &Operation, call: CallId, now_ms: u64) {
        let turn = Turn { call, overdue_at: now_ms + u64::from(operation.timeout_ms), lost_at: None };
        self.queues.entry(operation.resource.clone()).or_default().turn = Some(turn);
    }

    /// Gives a call that has the turn more time.
    pub(super) fn extend_turn(&mut self, resource: &str, call: CallId, overdue_at: u64) {
        if let Some(turn) = self.queues.get_mut(resource).and_then(|queue| queue.turn.as_mut()).filter(|turn| turn.call == call) {
            turn.overdue_at = turn.overdue_at.max(overdue_at);
        }
    }

    /// Frees the turn, if the call still has it.
    pub(super) fn end_turn(&mut self, resource: &str, call: CallId) {
        if let Some(queue) = self.queues.get_mut(resource) {
            queue.turn.take_if(|turn| turn.call == call);
        }
    }

    /// The call that has the turn.
    pub(super) fn running(&self, resource: &str) -> Option<CallId> {
        Some(self.queues.get(resource)?.turn?.call)
    }

    /// Limits the turn of a call that should have ended by now, and returns the call.
    pub(super) fn limit_overdue(&mut self, resource: &str, now_ms: u64) -> Option<CallId> {
        let turn = self.queues.get_mut(resource)?.turn.as_mut().filter(|turn| turn.overdue_at < now_ms)?;
        let lost_at = *turn.lost_at.get_or_insert(now_ms + LAST_WAIT_MS);
        self.timers.insert((lost_at, resource.to_owned()));
        Some(turn.call)
    }

    /// Takes some waiting commands of a resource.
    pub(super) fn take_commands(&mut self, resource: &str, is_meant: impl Fn(&Command) -> bool) -> Vec<Command> {
        let Some(queue) = self.queues.get_mut(resource) else { return Vec::new() };
        let mut taken = Vec::new();
        for waiting in std::mem::take(&mut queue.waiting) {
            match waiting.job {
                Job::Command(command) if is_meant(&command) => taken.push(command),
                _ => queue.waiting.push_back(waiting),
            }
        }
        taken
    }

    /// All commands that wait.
    pub(super) fn commands(&self) -> impl Iterator<Item = &Command> {
        self.queues.values().flat_map(|queue| &queue.waiting).filter_map(|waiting| match &waiting.job {
            Job::Command(command) => Some(command),
            Job::Repetition(_) | Job::Unconfigured(_) => None,
        })
    }

    /// When the next timer is due, in milliseconds.
    pub(super) fn deadline(&self) -> Option<u64> {
        self.timers.first().map(|(due, _)| *due)
    }

    /// Takes a timer that is due, and returns its resource.
    pub(super) fn take_due(&mut self, now_ms: u64) -> Option<String> {
        self.deadline().filter(|&due| due <= now_ms)?;
        self.timers.pop_first().map(|(_, resource)| resource)
    }
}
