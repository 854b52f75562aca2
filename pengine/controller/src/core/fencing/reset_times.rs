//! How long a watchdog needs to reset a node that is lost (STON-5, STON-14).

use std::fmt;

use pengine_control::{Problem, ProblemKind};
use serde::{Deserialize, Serialize};

use crate::core::CorosyncState;

/// How long sbd may go on feeding the watchdog after the daemon has told it not to, or has stopped answering its query.
const REACTION_MS: u64 = 5_000;

/// How long a node may stay on after its daemon froze. sbd repeats its last verdict until it asks again, after half a timeout.
fn after_freeze_ms(watchdog_ms: u64) -> u64 {
    watchdog_ms / 2 + REACTION_MS + watchdog_ms
}

/// How long a node may stay on after its last contact with the others, if its daemon tells sbd at once when it becomes unfit.
pub(super) fn after_last_contact_ms(corosync: &CorosyncState, watchdog_ms: u64) -> u64 {
    // If its corosync hangs, the node learns nothing, and becomes unfit only when its own messages have stayed away for too long.
    let unaware_ms = corosync.connected_ms() + REACTION_MS + watchdog_ms;
    unaware_ms.max(corosync.pause_ms() + after_freeze_ms(watchdog_ms))
}

/// How long any node may stay on after its loss was reported. Before version 0.1.3, a daemon waited until sbd asked.
pub(super) fn after_report_ms(corosync: &CorosyncState, watchdog_ms: u64) -> u64 {
    2 * watchdog_ms + corosync.connected_ms()
}

/// The timeouts of an sbd with disks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct SbdTimes {
    /// The watchdog's timeout in the header of the disks.
    pub watchdog_s: u64,
    /// The `msgwait` there.
    pub message_wait_s: u64,
    /// By how much sbd's options delay a reset.
    pub delay_s: u64,
}

/// A `msgwait` that can end before a node is reset that has lost its disks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct ShortMessageWait {
    times: SbdTimes,
    needed_s: u64,
}

impl SbdTimes {
    /// None if `msgwait` is long enough.
    #[must_use]
    pub fn short_message_wait(self) -> Option<ShortMessageWait> {
        let watchdog_ms = self.watchdog_s.min(u32::MAX.into()) * 1000;
        // Twice the timeout is what sbd itself asks for. That leaves too little time for its reaction only with a very short one.
        let needed_ms = after_freeze_ms(watchdog_ms).min(2 * watchdog_ms).max(watchdog_ms + REACTION_MS);
        let needed_s = needed_ms.div_ceil(1000).saturating_add(self.delay_s);
        (self.message_wait_s < needed_s).then_some(ShortMessageWait { times: self, needed_s })
    }
}

impl ShortMessageWait {
    /// It as a problem that nodes of all versions can show.
    pub(in crate::core) fn problem(&self) -> Problem {
        let (SbdTimes { watchdog_s, message_wait_s, .. }, needed_s) = (self.times, self.needed_s);
        let advised_s = needed_s.max(watchdog_s.saturating_mul(2));
        Problem {
            kind: ProblemKind::Other,
            subject: String::new(),
            text: format!("sbd's msgwait ({message_wait_s} s) can end before a fenced node has reset"),
            cause: format!(
                "with a watchdog timeout of {watchdog_s} s, a node that has lost the disks may need {needed_s} s, and its \
                 services could run twice"
            ),
            remedy: format!(
                "stop the cluster and corosync, and run 'sbd -d DISK -1 {watchdog_s} -4 {advised_s} create' for each disk; keep \
                 fencing-timeout above {advised_s} s"
            ),
        }
    }
}

impl fmt::Display for ShortMessageWait {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Problem { text, cause, remedy, .. } = self.problem();
        write!(out, "{text}: {cause}. To fix that, {remedy}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// STON-14: sbd's defaults and the manual's times are enough.
    #[test]
    fn msgwait_must_outlast_the_reset() {
        let needed = |watchdog_s, message_wait_s, delay_s| {
            SbdTimes { watchdog_s, message_wait_s, delay_s }.short_message_wait().map(|short| short.needed_s)
        };
        assert_eq!([needed(5, 10, 0), needed(15, 30, 0), needed(60, 120, 0), needed(30, 50, 0)], [None; 4]);
        assert_eq!([needed(30, 35, 0), needed(5, 9, 0), needed(2, 4, 0), needed(15, 30, 17)], [50, 10, 7, 45].map(Some));
    }
}
