//! Saves configurations on this node's disk, and tells the coordinator how that goes.

use pengine_control::Version;

use super::ClusterNode;
use crate::disk_watch::{DISK_HANGS, DiskDelay};
use crate::interface::Output;
use crate::message::Message;

/// After this many milliseconds the node tries again to save a configuration.
const SAVE_AGAIN_MS: u64 = 30_000;

impl ClusterNode {
    /// Saves a configuration. A disk that hangs gets it, too, so that it has the right one when it has caught up.
    pub(super) fn save(&mut self, version: Version, xml: String) {
        self.replica.count_requested_save();
        self.disk.note_request(self.now);
        self.effects.push(Output::Save { version, xml });
        if self.disk.hangs() {
            self.fail_pending_save();
        }
    }

    /// Saves the present configuration again. The next start uses what was saved last.
    pub(super) fn save_present(&mut self) {
        self.save(self.replica.version(), self.replica.lineage().attach_to(&self.replica.document().configuration()));
    }

    /// A configuration was saved, or could not be.
    pub(super) fn handle_save_result(&mut self, version: Version, result: Result<(), String>) {
        self.disk.note_result(self.now);
        self.save_again_ms = result.is_err().then_some(self.now.monotonic_ms + SAVE_AGAIN_MS);
        if !self.disk.hangs() {
            self.set_disk_error(version, result.clone().err());
        }
        if self.replica.finish_save(result.is_ok()) && self.term().is_some() {
            self.outgoing.push(Message::Saved(version, result));
        }
        if let Some(withdrawn) = self.replica.take_withdrawn() {
            self.outgoing.push(Message::Withdrawn(withdrawn));
        }
    }

    fn set_disk_error(&mut self, version: Version, error: Option<String>) {
        if error == self.details.disk_error {
            return;
        }
        if let Some(reason) = &error {
            self.warn(format!("configuration {version} could not be saved: {reason}"));
        }
        self.details.disk_error.clone_from(&error);
        if self.term().is_some() {
            self.outgoing.push(Message::DiskError(error));
        }
    }

    /// Tells the coordinator not to wait for this disk. It ignores the result that may follow.
    fn fail_pending_save(&mut self) {
        if let Some(version) = self.replica.pending_version() {
            self.outgoing.push(Message::Saved(version, Err(DISK_HANGS.to_owned())));
        }
    }

    /// Looks at a disk that takes long (NODE-60).
    pub(super) fn watch_disk(&mut self) {
        let pending = self.replica.pending_version();
        match self.disk.look(self.now) {
            // This shows the coordinator that it waits for the disk, and not for the network.
            Some(DiskDelay::Slow) if pending.is_some() => self.outgoing.push(Message::Heartbeat),
            Some(DiskDelay::Hangs) => {
                self.set_disk_error(pending.unwrap_or(self.replica.version()), Some(DISK_HANGS.to_owned()));
                self.fail_pending_save();
            }
            Some(DiskDelay::Slow) | None => {}
        }
    }

    /// Saves the configuration if that has failed a while ago. A change that is under way does it anyway.
    pub(super) fn save_again(&mut self) {
        let now_ms = self.now.monotonic_ms;
        if self.save_again_ms.take_if(|due_ms| *due_ms <= now_ms).is_none() {
            return;
        }
        if self.replica.pending_version().is_some() {
            self.save_again_ms = Some(now_ms + SAVE_AGAIN_MS);
        } else {
            self.save_present();
        }
    }
}
