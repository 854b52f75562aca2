//! Keeps the checks of a node out of the way of the cluster's own calls (NODE-98, EXEC-1).

use std::collections::{BTreeSet, HashMap};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use pengine_controller::core::AgentCall;
use tokio::sync::{OwnedRwLockReadGuard, OwnedRwLockWriteGuard, RwLock, watch};

#[derive(Debug, Default)]
pub(super) struct Precedence {
    state: Mutex<State>,
    /// Whether a call runs that is no recurring monitor. That ends a validation.
    is_busy: watch::Sender<bool>,
}

#[derive(Debug, Default)]
struct State {
    operations: usize,
    /// The cluster's calls share the lock of their resource, and a validation has it alone.
    locks: HashMap<String, Arc<RwLock<()>>>,
    /// The resources that were probed, and that the checks have not heard of yet.
    probed: BTreeSet<String>,
}

impl Precedence {
    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn begin(&self, call: &AgentCall) {
        if call.interval_ms == 0 {
            let mut state = self.state();
            state.operations += 1;
            self.is_busy.send_replace(true);
            if call.action == "monitor" {
                state.probed.insert(pengine::base_name(&call.resource).to_owned());
            }
        }
    }

    pub(super) fn end(&self, call: &AgentCall) {
        if call.interval_ms == 0 {
            let mut state = self.state();
            state.operations -= 1;
            self.is_busy.send_replace(state.operations > 0);
        }
    }

    pub(super) fn busy(&self) -> watch::Receiver<bool> {
        self.is_busy.subscribe()
    }

    pub(super) fn take_probed(&self) -> BTreeSet<String> {
        std::mem::take(&mut self.state().probed)
    }

    fn lock_of(&self, resource: &str) -> Arc<RwLock<()>> {
        Arc::clone(self.state().locks.entry(resource.to_owned()).or_default())
    }

    /// Waits until no validation of the resource runs, and keeps the next one waiting.
    pub(super) async fn turn_of_call(&self, resource: &str) -> OwnedRwLockReadGuard<()> {
        self.lock_of(resource).read_owned().await
    }

    /// Waits until no call for the resource runs, and keeps the next one waiting.
    pub(super) async fn turn_of_validation(&self, resource: &str) -> OwnedRwLockWriteGuard<()> {
        // Locks that nobody holds or awaits may be those of removed resources.
        self.state().locks.retain(|_, lock| Arc::strong_count(lock) > 1);
        self.lock_of(resource).write_owned().await
    }

    /// Ends the validation that is running, waits for it, and lets no other one begin.
    pub(super) async fn close(&self) {
        let locks = {
            let mut state = self.state();
            state.operations += 1;
            self.is_busy.send_replace(true);
            Vec::from_iter(state.locks.values().cloned())
        };
        for lock in locks {
            drop(lock.read().await);
        }
    }
}
