//! Calls that have got the time which their agent advises (EXEC-14a). Only the executor knows the agent, so it tells of that time.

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
        self.queues.extend_turn(purpose.resource()?, call, now.monotonic_ms.saturating_add(timeout_ms.into()));
        let extension = Extension { command: purpose.command()?.id, timeout_ms };
        self.extensions.insert(call, extension);
        Some(extension)
    }
}
