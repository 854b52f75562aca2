//! In which terms the versions of a configuration were made. Two configurations with the same version from the same term are the same,
//! so this tells one that is merely out of date from one that has gone another way (NODE-55).

use pengine_control::Version;
use serde::{Deserialize, Serialize};

/// How many terms are remembered.
const MOST_TERMS: usize = 32;

/// The last terms that have changed a configuration, the oldest first: the `admin_epoch` and `epoch` of the first change in each, and
/// the term's origin.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(crate) struct Ancestry(Vec<((u32, u32), u64)>);

impl Ancestry {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Adds a version that was made in the term with this origin.
    pub(crate) fn add(&mut self, version: Version, origin: u64) {
        if self.0.last().is_none_or(|&(_, last)| last != origin) {
            self.0.push(((version.admin_epoch, version.epoch), origin));
            self.0.drain(..self.0.len().saturating_sub(MOST_TERMS));
        }
    }

    /// The origin of the term that made a version. None if that was too long ago.
    pub(crate) fn origin_of(&self, version: Version) -> Option<u64> {
        self.0.iter().rfind(|(first, _)| *first <= (version.admin_epoch, version.epoch)).map(|&(_, origin)| origin)
    }
}
