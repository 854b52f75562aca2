//! Keeps readers off the file systems of services while a call runs that may unmount one.
//!
//! Nobody can tell what an agent will unmount, and it need not signal the users of the mount, nor try a second time. So each such
//! call clears them all.

use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::{Instant, timeout_at};

/// How long a stop waits for the holders of passes. The evidence on the failure that has led to it may be on that file system.
const GRACE: Duration = Duration::from_millis(200);
/// How long it then waits for killed readers. Only storage that would hold up the unmount, too, keeps them longer.
const LAST_WAIT: Duration = Duration::from_millis(800);

#[derive(Debug, Default)]
pub(super) struct Passes {
    /// How many calls keep the file systems closed.
    closures: watch::Sender<usize>,
    batch: Mutex<Arc<Batch>>,
}

/// The passes that were issued between two closures.
#[derive(Debug, Default)]
struct Batch {
    /// Each pass has a receiver.
    holders: watch::Sender<()>,
    /// Whether the passes have expired. Each reader that uses one has a receiver, until it has answered or is gone.
    has_expired: watch::Sender<bool>,
    expiry: OnceLock<Instant>,
}

/// The right to use the file systems of services.
#[derive(Debug, Clone)]
pub(super) struct Pass {
    batch: Arc<Batch>,
    _holder: watch::Receiver<()>,
}

/// A reader may be using the file systems of services for as long as this exists.
#[derive(Debug)]
pub(super) struct Stay(watch::Receiver<bool>);

/// No pass is issued for as long as this exists.
#[derive(Debug)]
pub(in super::super) struct Closure<'p>(&'p Passes);

impl Passes {
    fn batch(&self) -> MutexGuard<'_, Arc<Batch>> {
        self.batch.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// None during a closure.
    pub(super) fn issue(&self) -> Option<Pass> {
        let mut batch = self.batch();
        if *self.closures.borrow() > 0 {
            return None;
        }
        if batch.expiry.get().is_some() {
            *batch = Arc::default();
        }
        Some(Pass { batch: Arc::clone(&batch), _holder: batch.holders.subscribe() })
    }

    pub(super) async fn wait(&self) -> Pass {
        let mut closures = self.closures.subscribe();
        loop {
            if let Some(pass) = self.issue() {
                return pass;
            }
            // The sender outlives this.
            let _ = closures.changed().await;
        }
    }

    /// Waits until no reader uses the file systems of services.
    pub(super) async fn close(&self) -> Closure<'_> {
        self.closures.send_modify(|count| *count += 1);
        let (closure, batch) = (Closure(self), Arc::clone(&self.batch()));
        let expiry = *batch.expiry.get_or_init(|| Instant::now() + GRACE);
        // The call goes on after either timeout.
        let _ = timeout_at(expiry, batch.holders.closed()).await;
        batch.has_expired.send_replace(true);
        let _ = timeout_at(expiry + LAST_WAIT, batch.has_expired.closed()).await;
        closure
    }
}

impl Drop for Closure<'_> {
    fn drop(&mut self) {
        self.0.closures.send_modify(|count| *count -= 1);
    }
}

impl Pass {
    pub(super) fn enter(&self) -> Stay {
        Stay(self.batch.has_expired.subscribe())
    }
}

impl Stay {
    /// Waits until the pass has expired.
    pub(super) async fn expiry(&mut self) {
        // A batch that is gone has expired, too.
        let _ = self.0.wait_for(|&has_expired| has_expired).await;
    }
}
