//! Calls that have got more time, because their agent advises it (EXEC-14a) or the daemon has kept them waiting (EXEC-39). Only the
//! executor knows of either.

use super::{Host, Worker};
use crate::core::{CallId, Extension, Now};

impl Host {
    /// A call may take this long from now on. Returns what the coordinator has to know, if it waits for the result.
    pub fn extend_call(&mut self, now: Now, call: CallId, timeout_ms: u32) -> Option<Extension> {
        self.workers_mut().find_map(|worker| worker.extend_call(now, call, timeout_ms))
    }

    /// The extensions of the commands that still run, for a new coordinator.
    pub fn extensions(&self) -> impl Iterator<Item = Extension> {
        self.workers().flat_map(|worker| worker.extensions.values().copied())
    }
}

impl Worker {
    fn extend_call(&mut self, now: Now, call: CallId, timeout_ms: u32) -> Option<Extension> {
        let purpose = self.calls.get(&call)?;
        if let Some(resource) = purpose.resource() {
            self.queues.extend_turn(resource, call, now.monotonic_ms.saturating_add(timeout_ms.into()));
        }
        let extension = Extension { command: purpose.command()?.id, timeout_ms };
        self.extensions.insert(call, extension);
        Some(extension)
    }
}
