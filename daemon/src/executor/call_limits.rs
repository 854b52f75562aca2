//! The limits of a call: its timeout and its cancellation.

use std::time::Duration;

use tokio::sync::watch;
use tokio::time::{Instant, sleep_until};

use crate::core::CallEnd;

/// When a call must end, even if it isn't done.
#[derive(Debug, Clone)]
pub(super) struct CallLimits {
    deadline: Instant,
    cancelled: watch::Receiver<bool>,
}

impl CallLimits {
    /// A timeout, and a cancellation.
    pub(super) fn new(time: Duration, cancelled: watch::Receiver<bool>) -> Self {
        Self { deadline: Instant::now() + time, cancelled }
    }

    /// Only a timeout.
    pub(super) fn time(time: Duration) -> Self {
        Self::new(time, watch::channel(false).1)
    }

    /// The same cancellation with another timeout.
    pub(super) fn with_time(&self, time: Duration) -> Self {
        Self::new(time, self.cancelled.clone())
    }

    /// The time that is left.
    pub(super) fn rest(&self) -> Duration {
        self.deadline.saturating_duration_since(Instant::now())
    }

    /// Waits until a limit is reached, and returns which one it is.
    pub(super) async fn reached(&self) -> CallEnd {
        tokio::select! {
            () = cancellation(self.cancelled.clone()) => CallEnd::Cancelled,
            () = sleep_until(self.deadline) => CallEnd::TimedOut,
        }
    }
}

/// Waits for a cancellation. Never returns if nobody can cancel any more.
pub(super) async fn cancellation(mut cancelled: watch::Receiver<bool>) {
    if cancelled.wait_for(|&cancelled| cancelled).await.is_err() {
        std::future::pending::<()>().await;
    }
}
