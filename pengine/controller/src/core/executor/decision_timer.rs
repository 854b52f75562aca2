//! When the coordinator decides next.

use serde::{Deserialize, Serialize};

use crate::core::Now;

/// How long a decision waits for agents that are running, in milliseconds.
const GRACE_MS: u64 = 1_000;

/// The next decisions, and what they wait for. All moments are in milliseconds.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct DecisionTimer {
    /// A decision that something made necessary: when, and what it was.
    requested: Option<(u64, String)>,
    /// A decision that is made even if nothing happens: when, by both clocks.
    check: Option<(u64, i64)>,
    /// No decision is made before this moment.
    not_before: u64,
    /// Until this moment a decision waits for agents that are running.
    grace_until: u64,
}

impl DecisionTimer {
    /// A timer that first waits a while for agents that are running.
    pub fn new(now: Now) -> Self {
        let grace_until = now.monotonic_ms + GRACE_MS;
        Self { requested: None, check: None, not_before: 0, grace_until }
    }

    /// Requests a decision after a delay. The earliest request counts, with its cause.
    pub fn request(&mut self, now: Now, delay_ms: u64, cause: &str) {
        let at = now.monotonic_ms.saturating_add(delay_ms);
        if self.requested.as_ref().is_none_or(|(known, _)| at < *known) {
            self.requested = Some((at, cause.to_owned()));
        }
    }

    /// Requests a decision for a time in seconds since the epoch, even if nothing happens.
    pub fn check_at(&mut self, now: Now, epoch_s: i64) {
        let seconds = u64::try_from(epoch_s.saturating_sub(now.epoch_s)).unwrap_or(0);
        self.check = Some((now.monotonic_ms.saturating_add(seconds.saturating_mul(1000)), epoch_s));
    }

    /// Gives agents that are running a moment to end before the next decision.
    pub fn start_grace(&mut self, now: Now) {
        self.grace_until = now.monotonic_ms + GRACE_MS;
    }

    /// Decides nothing before this moment, and forgets an earlier such wait.
    pub fn wait_until(&mut self, moment: u64) {
        self.not_before = moment;
    }

    /// Waits for further events before the next decision, unless one is already due.
    pub fn wait_for_events(&mut self, now: Now, delay_ms: u64) {
        if !self.is_due(now) {
            self.not_before = self.not_before.max(now.monotonic_ms + delay_ms);
        }
    }

    /// Whether something has made a decision necessary, now or later.
    pub fn is_requested(&self) -> bool {
        self.requested.is_some()
    }

    /// Whether a decision is requested for now or earlier.
    #[must_use]
    pub fn is_due(&self, now: Now) -> bool {
        self.requested_at().is_some_and(|at| at <= now.monotonic_ms)
    }

    /// When the next decision is made even if nothing happens, in seconds since the epoch.
    #[must_use]
    pub fn next_check(&self, now: Now) -> Option<i64> {
        let in_seconds = |at: u64| i64::try_from(at.saturating_sub(now.monotonic_ms).div_ceil(1000)).unwrap_or(i64::MAX);
        let requested = self.requested.as_ref().map(|(at, _)| now.epoch_s.saturating_add(in_seconds(*at)));
        requested.into_iter().chain(self.check.map(|(_, epoch_s)| epoch_s)).min()
    }

    fn requested_at(&self) -> Option<u64> {
        let requested = self.requested.as_ref().map(|(at, _)| *at);
        requested.into_iter().chain(self.check.map(|(at, _)| at)).min()
    }

    /// When the next decision is made.
    #[must_use]
    pub fn deadline(&self, agents_are_running: bool) -> Option<u64> {
        let grace_until = if agents_are_running { self.grace_until } else { 0 };
        self.requested_at().map(|at| at.max(self.not_before).max(grace_until))
    }

    /// Takes the decision that is due, and returns its cause.
    pub fn take_due(&mut self, now: Now) -> Option<String> {
        if self.requested.as_ref().is_some_and(|(at, _)| *at <= now.monotonic_ms) {
            return self.requested.take().map(|(_, cause)| cause);
        }
        self.check.take_if(|(at, _)| *at <= now.monotonic_ms).map(|_| "the periodic recheck is due".to_owned())
    }
}
