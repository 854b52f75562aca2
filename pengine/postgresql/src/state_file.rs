//! What an instance must remember across a boot. The CIB can't hold it, because an attribute takes effect even if no node has saved it.
//!
//! The file has two slots, which are overwritten in turn and in place. That works on a full disk, and a torn write spoils only the
//! version that nobody has acted on yet. A slot has a checksum, a length, and JSON.

use std::fs::{self, OpenOptions};
use std::os::unix::fs::{FileExt as _, OpenOptionsExt as _};
use std::path::PathBuf;

use rustix::fs::OFlags;
use serde::{Deserialize, Serialize};

use crate::error::{AtPath, Error, Result};
use crate::files;
use crate::instance::Instance;
use crate::rule::members::Membership;
use crate::rule::position::{Lsn, Position, Timeline};

const SLOT_SIZE: usize = 32 << 10;

/// The durable state of an instance. Without a file it is the default.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct State {
    /// The highest timeline that it has heard of.
    pub(crate) promise: Timeline,
    pub(crate) membership: Membership,
    pub(crate) data: Data,
    /// An administrator has asked for a new copy.
    pub(crate) wants_copy: bool,
    /// A primary has said that the archive has all segments before this LSN, and all history files up to this timeline.
    pub(crate) archived: Position,
}

/// What the data directory is good for.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Data {
    /// It is not known to belong to the cluster's database. The instance doesn't vote, and only a person's command replaces the data.
    #[default]
    Foreign,
    /// The server can recover it from its own WAL.
    Intact,
    /// A repair has begun to change it, or it is to be replaced. `is_precious` says that it must be kept for good.
    Damaged { floor: Position, is_precious: bool },
    /// It was rewound to the primary of `timeline`, and needs that primary's WAL from `resume` to become consistent.
    Rewound { floor: Position, timeline: Timeline, resume: Lsn },
}

#[derive(Debug, Serialize, Deserialize)]
struct Slot {
    serial: u64,
    state: State,
}

/// The file with its newest state.
#[derive(Debug)]
pub(crate) struct StateFile {
    path: PathBuf,
    /// The serial is 0 while there is no file.
    newest: Slot,
}

fn decode(bytes: &[u8]) -> Option<&[u8]> {
    let (checksum, rest) = bytes.split_first_chunk()?;
    let (length, rest) = rest.split_first_chunk()?;
    let text = rest.get(..usize::from(u16::from_le_bytes(*length)))?;
    (!text.is_empty() && crc32c::crc32c(text) == u32::from_le_bytes(*checksum)).then_some(text)
}

fn encode(slot: &Slot) -> Result<Vec<u8>> {
    let text = serde_json::to_vec(slot)?;
    let length = u16::try_from(text.len()).ok().filter(|&length| usize::from(length) + 6 <= SLOT_SIZE);
    let length = length.ok_or(Error::Refused("the names of the members are too long for the state file"))?;
    Ok([&crc32c::crc32c(&text).to_le_bytes()[..], &length.to_le_bytes(), &text].concat())
}

impl StateFile {
    pub(crate) fn path_of(instance: &Instance) -> PathBuf {
        instance.state_path("state")
    }

    pub(crate) fn open(instance: &Instance) -> Result<Self> {
        Self::read(Self::path_of(instance))
    }

    fn read(path: PathBuf) -> Result<Self> {
        let Some(bytes) = fs::read(&path).if_present(&path)? else {
            return Ok(Self { path, newest: Slot { serial: 0, state: State::default() } });
        };
        let slots = bytes.chunks(SLOT_SIZE).filter_map(decode).map(serde_json::from_slice).collect::<Result<Vec<Slot>, _>>()?;
        match slots.into_iter().max_by_key(|slot| slot.serial) {
            Some(newest) => Ok(Self { path, newest }),
            None => Err(Error::Damaged(path)),
        }
    }

    pub(crate) fn get(&self) -> &State {
        &self.newest.state
    }

    /// Changes the state. It is on the disk when this returns.
    pub(crate) fn update(&mut self, change: impl FnOnce(&mut State)) -> Result<()> {
        let mut slot = Slot { serial: self.newest.serial + 1, state: self.get().clone() };
        change(&mut slot.state);
        if slot.state == *self.get() {
            return Ok(());
        }
        let mut bytes = encode(&slot)?;
        if self.newest.serial == 0 {
            bytes.resize(2 * SLOT_SIZE, 0);
            files::replace(&self.path, bytes)?;
        } else {
            // With a separate sync, an agent that is killed in between would leave a state that the next one takes for durable.
            let file = OpenOptions::new().write(true).custom_flags(OFlags::DSYNC.bits().cast_signed()).open(&self.path);
            file.and_then(|file| file.write_all_at(&bytes, self.newest.serial % 2 * SLOT_SIZE as u64)).at(&self.path)?;
        }
        self.newest = slot;
        Ok(())
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn a_torn_write_leaves_the_state_before_it() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("state");
        let promise = || StateFile::read(path.clone()).map(|file| file.get().promise.0);
        for number in 1..=4 {
            StateFile::read(path.clone()).unwrap().update(|state| state.promise = Timeline(number)).unwrap();
            assert_eq!(promise().unwrap(), number);
        }
        let file = OpenOptions::new().write(true).open(&path).unwrap();
        file.write_all_at(b"torn", SLOT_SIZE as u64 + 20).unwrap();
        assert_eq!(promise().unwrap(), 3);
        file.write_all_at(b"torn", 20).unwrap();
        assert!(matches!(promise(), Err(Error::Damaged(_))));
    }
}
