//! The deadlines for a disk that hangs. After them it counts as full, until it has caught up (NODE-60).

use pengine_control::Refusal;
use pengine_controller::core::{Answer, Core, Now};
use pengine_controller::rejection::Rejection;

/// How long a disk may take for one write, in milliseconds.
pub const DISK_PATIENCE_MS: u64 = 10_000;
/// How long an agent or the cluster itself waits for a disk, in milliseconds. It is far below the timeouts of operations.
pub const SHORT_DISK_PATIENCE_MS: u64 = 2_000;
/// How long a person waits for a disk that is slow, but doesn't hang, in milliseconds. It first has to finish the write before.
const LONG_DISK_PATIENCE_MS: u64 = 2 * DISK_PATIENCE_MS;
/// How often a node looks at a slow disk, in milliseconds.
const LOOK_MS: u64 = 1_000;

/// The error of such a disk.
pub const DISK_HANGS: &str = "the disk hangs";

/// Whether an answer refuses a change because it could not be saved.
pub(crate) fn is_unsaved(answer: &Answer) -> bool {
    matches!(answer, Answer::Refused(Rejection::General(Refusal::NotSaved { .. })))
}

/// Adds to such a refusal that a disk may have the change. Nobody can take back a write that has begun.
pub(crate) fn note_open_write(answer: &mut Answer) {
    if let Answer::Refused(Rejection::General(Refusal::NotSaved { reason, may_return })) = answer {
        *may_return = true;
        *reason += ". The change is not in effect now. If a node crashes before its disk has caught up, it can still take effect, and \
                    'pengine status' then says so";
    }
}

/// How long the change that a core is saving may wait for a disk, in milliseconds.
pub(crate) fn save_patience_ms(core: &Core) -> u64 {
    if core.is_save_urgent() { SHORT_DISK_PATIENCE_MS } else { LONG_DISK_PATIENCE_MS }
}

/// What is wrong with a disk that has not answered.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DiskDelay {
    Slow,
    /// It counts as full from now on.
    Hangs,
}

/// Follows the configurations that a node's disk has yet to save.
#[derive(Debug, Clone, Default)]
pub(crate) struct DiskWatch {
    open: usize,
    /// When the oldest open write began, in milliseconds.
    since_ms: u64,
    looked_ms: u64,
    hangs: bool,
}

impl DiskWatch {
    pub(crate) fn note_request(&mut self, now: Now) {
        if self.open == 0 {
            self.begin_write(now);
        }
        self.open += 1;
    }

    pub(crate) fn note_result(&mut self, now: Now) {
        self.open = self.open.saturating_sub(1);
        self.hangs &= self.is_busy();
        self.begin_write(now);
    }

    fn begin_write(&mut self, now: Now) {
        (self.since_ms, self.looked_ms) = (now.monotonic_ms, now.monotonic_ms);
    }

    pub(crate) fn is_busy(&self) -> bool {
        self.open > 0
    }

    pub(crate) fn hangs(&self) -> bool {
        self.hangs
    }

    /// When the next look is due, in milliseconds.
    pub(crate) fn deadline(&self) -> Option<u64> {
        (self.is_busy() && !self.hangs).then_some(self.looked_ms + LOOK_MS)
    }

    /// Looks at the disk if that is due.
    pub(crate) fn look(&mut self, now: Now) -> Option<DiskDelay> {
        self.deadline().filter(|&due_ms| due_ms <= now.monotonic_ms)?;
        self.looked_ms = now.monotonic_ms;
        self.hangs = self.since_ms + DISK_PATIENCE_MS <= now.monotonic_ms;
        Some(if self.hangs { DiskDelay::Hangs } else { DiskDelay::Slow })
    }
}
