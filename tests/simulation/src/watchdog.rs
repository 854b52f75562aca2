//! The watchdogs of the machines. The daemon feeds one itself, or sbd does as long as it takes the node for healthy.

use std::time::Duration;

use pengine_node::Reliability;

use super::world::World;

/// How long sbd 1.5 goes on feeding after the daemon has told it that the node is unfit, in milliseconds.
const SBD_REACTION_MS: u64 = 3_000;
/// How long it tolerates a daemon that doesn't answer, in milliseconds.
const SBD_PATIENCE_MS: u64 = 4_000;

impl World {
    /// When a watchdog expires that is fed for so many more milliseconds.
    fn expiry_after(&self, fed_ms: u64) -> Option<u64> {
        Some(self.now + fed_ms + self.site.watchdog_ms? + self.site.watchdog_lag_ms)
    }

    /// A daemon has handled an input or its timers.
    pub(super) fn serve_watchdog(&mut self, node: u32) {
        let (Some(watchdog_ms), now, clock) = (self.site.watchdog_ms, self.now, self.clock(node)) else { return };
        let daemon = self.daemon_mut(node).unwrap();
        let is_due = daemon.feeds_at.take_if(|due| *due <= now).is_some();
        daemon.feeds_at.get_or_insert(now + watchdog_ms / 8);
        let (reliability, fit_for) = (daemon.node.reliability(clock), daemon.node.fitness_for_sbd(clock));
        if !self.site.has_sbd {
            if is_due && reliability != Reliability::Unreliable {
                self.machine_mut(node).resets_at = self.expiry_after(0);
            }
        } else if fit_for.is_zero() {
            self.end_feeding(node, SBD_REACTION_MS);
        } else {
            let fit_ms = u64::try_from(fit_for.min(Duration::from_millis(watchdog_ms)).as_millis()).unwrap();
            self.machine_mut(node).resets_at = self.expiry_after(fit_ms + SBD_REACTION_MS);
        }
    }

    /// A frozen daemon tells sbd nothing, and sbd asks only after half a timeout.
    pub(super) fn note_frozen_daemon(&mut self, node: u32) {
        if let Some(watchdog_ms) = self.site.watchdog_ms.filter(|_| self.site.has_sbd)
            && self.daemon(node).is_some_and(|daemon| !daemon.node.fitness_for_sbd(self.clock(node)).is_zero())
        {
            self.machine_mut(node).resets_at = self.expiry_after(watchdog_ms / 2 + SBD_PATIENCE_MS);
        }
    }

    pub(super) fn note_ended_daemon(&mut self, node: u32) {
        if self.site.has_sbd {
            self.end_feeding(node, SBD_PATIENCE_MS);
        }
    }

    /// sbd stops feeding after so many milliseconds, unless it has stopped already or has never begun.
    fn end_feeding(&mut self, node: u32, after_ms: u64) {
        let expiry = self.expiry_after(after_ms);
        let resets_at = &mut self.machine_mut(node).resets_at;
        *resets_at = expiry.min(*resets_at);
    }
}
