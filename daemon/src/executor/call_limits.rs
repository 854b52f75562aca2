//! The limits of a call: its timeout and its cancellation.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use pengine_controller::core::CallEnd;
use tokio::sync::watch;
use tokio::time::{Instant, sleep_until};

use super::concurrency::Place;

/// When a call must end, even if it isn't done.
#[derive(Debug, Clone)]
pub(super) struct CallLimits {
    deadline: Instant,
    /// How long the tools of the programs that have ended had to wait.
    waited: Arc<Mutex<Duration>>,
    cancelled: watch::Receiver<bool>,
    /// How much later the deadline is by now, because the agent's tools had to wait.
    pub(super) extra: watch::Receiver<Duration>,
    pub(super) place: Place,
}

impl CallLimits {
    /// A timeout, and a cancellation.
    pub(super) fn new(time: Duration, cancelled: watch::Receiver<bool>) -> Self {
        Self {
            deadline: Instant::now() + time,
            waited: Arc::default(),
            cancelled,
            extra: watch::channel(Duration::ZERO).1,
            place: Place::default(),
        }
    }

    /// Only a timeout.
    pub(super) fn time(time: Duration) -> Self {
        Self::new(time, watch::channel(false).1)
    }

    /// The same cancellation and place with another timeout.
    pub(super) fn with_time(&self, time: Duration) -> Self {
        Self::new(time, self.cancelled.clone()).in_place(self.place.clone())
    }

    pub(super) fn in_place(self, place: Place) -> Self {
        Self { place, ..self }
    }

    pub(super) fn with_extra(self, extra: watch::Receiver<Duration>) -> Self {
        Self { extra, ..self }
    }

    /// Gives the rest of the call the extra time that one of its programs has got (EXEC-39).
    pub(super) fn extend_like(&self, of_program: &Self) {
        *self.waited.lock().unwrap_or_else(PoisonError::into_inner) += *of_program.extra.borrow();
    }

    fn end(&self) -> Instant {
        self.deadline + *self.waited.lock().unwrap_or_else(PoisonError::into_inner) + *self.extra.borrow()
    }

    /// The time that is left.
    pub(super) fn rest(&self) -> Duration {
        self.end().saturating_duration_since(Instant::now())
    }

    /// Waits until a limit is reached, and returns which one it is.
    pub(super) async fn reached(&self) -> CallEnd {
        loop {
            let end = self.end();
            tokio::select! {
                () = cancellation(self.cancelled.clone()) => return CallEnd::Cancelled,
                () = sleep_until(end) => {}
            }
            if self.end() == end {
                return CallEnd::TimedOut;
            }
        }
    }
}

/// Waits for a cancellation. Never returns if nobody can cancel any more.
pub(super) async fn cancellation(mut cancelled: watch::Receiver<bool>) {
    if cancelled.wait_for(|&cancelled| cancelled).await.is_err() {
        std::future::pending::<()>().await;
    }
}
