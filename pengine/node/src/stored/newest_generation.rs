//! Notices that the newest configuration on a full disk was given up. The next start of the daemon must not use it (NODE-20).

use pengine_control::Version;

/// The version that this run of the daemon has written last.
#[derive(Debug, Clone, Default)]
pub struct NewestGeneration(Option<Version>);

impl NewestGeneration {
    /// Notes an attempt to write a configuration. Returns whether the newest one must be removed, because the node has gone back
    /// to an earlier version and can't write that.
    pub fn must_go_after(&mut self, version: Version, is_written: bool) -> bool {
        let version = Version { num_updates: 0, ..version };
        if is_written {
            self.0 = Some(version);
        }
        self.0.take_if(|newest| *newest > version).is_some()
    }
}
