//! Keeps the inputs of transitions in compressed files, so that decisions can be simulated later: `pengine simulate -x FILE`.

use std::collections::VecDeque;
use std::io;
use std::path::{Path, PathBuf};

use pengine_controller::core::TransitionInput;
use pengine_host::files::GzipPacker;
use rustix::fs::statvfs;

use super::folder::{self, Access, Durability};

pub(super) const PREFIX: &str = "pe-input-";

/// How many bytes of the disk inputs leave free. When it gets full, agents still need some for their own files.
const ROOM_FOR_OTHERS: u64 = 10 * 1024 * 1024;

/// Fails if the rest of the disk has to be left to others.
pub(super) fn check_room(folder: &Path) -> io::Result<()> {
    let disk = statvfs(folder)?;
    if disk.f_bavail.saturating_mul(disk.f_frsize) < ROOM_FOR_OTHERS {
        return Err(io::Error::new(io::ErrorKind::StorageFull, "the disk is nearly full"));
    }
    Ok(())
}

/// The inputs in a directory with their numbers, the oldest first.
pub(crate) fn saved_inputs(inputs: &Path) -> io::Result<Vec<(u64, PathBuf)>> {
    folder::numbered(inputs, PREFIX)
}

/// Where inputs are kept.
#[derive(Debug)]
pub struct Archive {
    folder: PathBuf,
    /// Oldest first.
    inputs: VecDeque<PathBuf>,
    /// How many are kept.
    most: usize,
    /// The number of the next input. Transitions are numbered from 1 with each start, inputs aren't.
    next: u64,
    packer: GzipPacker,
}

impl Archive {
    /// Opens the archive in a state folder.
    ///
    /// # Errors
    ///
    /// What the system said.
    pub fn open(state: &Path, most: usize) -> io::Result<Self> {
        let folder = state.join(super::INPUTS);
        folder::create(&folder, Access::Owner)?;
        folder::remove_drafts(&folder)?;
        let files = folder::numbered(&folder, PREFIX)?;
        let next = files.last().map_or(1, |(newest, _)| newest + 1);
        let mut inputs = VecDeque::new();
        for (_, path) in files {
            // Earlier versions didn't sync inputs, so a power loss could leave them empty.
            if path.metadata()?.len() == 0 { folder::remove(&path)? } else { inputs.push_back(path) }
        }
        let mut archive = Self { folder, inputs, most, next, packer: GzipPacker::default() };
        archive.rotate()?;
        Ok(archive)
    }

    /// Where it is.
    #[must_use]
    pub fn folder(&self) -> &Path {
        &self.folder
    }

    /// Keeps an input that a test has as one text.
    #[cfg(test)]
    pub(crate) fn keep(&mut self, transition: u32, document: &str) -> io::Result<Option<PathBuf>> {
        self.keep_input(&TransitionInput { transition, parts: pengine::TextPart::split(document) })
    }

    /// Keeps an input, and returns its path. None if no inputs are wanted. It doesn't even read the parts that the input before had.
    ///
    /// # Errors
    ///
    /// The system's error. Then the input isn't kept, or an old one could not be removed.
    pub fn keep_input(&mut self, input: &TransitionInput) -> io::Result<Option<PathBuf>> {
        if self.most == 0 {
            return Ok(None);
        }
        let name = format!("{PREFIX}{:06}-transition-{}.xml.gz", self.next, input.transition);
        let packed = self.packer.pack_parts(&input.parts)?;
        check_room(&self.folder)?;
        // The last inputs before a power loss are those that explain it.
        let path = folder::write(&self.folder, &name, &packed, Durability::Durable)?;
        self.next += 1;
        self.inputs.push_back(path.clone());
        self.rotate()?;
        Ok(Some(path))
    }

    fn rotate(&mut self) -> io::Result<()> {
        while self.inputs.len() > self.most {
            let Some(oldest) = self.inputs.pop_front() else { break };
            folder::remove(&oldest)?;
        }
        Ok(())
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn names(state: &Path) -> Vec<String> {
        let files = folder::numbered(&state.join("inputs"), PREFIX).unwrap();
        files.iter().map(|(_, path)| path.file_name().unwrap().to_str().unwrap().to_owned()).collect()
    }

    #[test]
    fn the_newest_inputs_stay_and_their_order_survives_a_restart() {
        let state = tempfile::tempdir().unwrap();
        let mut archive = Archive::open(state.path(), 2).unwrap();
        for transition in 1..=3 {
            archive.keep(transition, "<cib/>").unwrap();
        }
        let mut archive = Archive::open(state.path(), 2).unwrap();
        let path = archive.keep(1, "<cib epoch=\"7\"/>").unwrap().unwrap();
        assert_eq!(names(state.path()), ["pe-input-000003-transition-3.xml.gz", "pe-input-000004-transition-1.xml.gz"]);
        assert_eq!(pengine_host::files::read(&path).unwrap(), "<cib epoch=\"7\"/>");
        Archive::open(state.path(), 1).unwrap();
        assert_eq!(names(state.path()), ["pe-input-000004-transition-1.xml.gz"]);
    }

    #[test]
    fn inputs_that_a_power_loss_has_left_empty_are_removed() {
        let state = tempfile::tempdir().unwrap();
        let mut archive = Archive::open(state.path(), 5).unwrap();
        archive.keep(1, "<cib/>").unwrap();
        std::fs::write(archive.keep(2, "<cib/>").unwrap().unwrap(), "").unwrap();
        Archive::open(state.path(), 5).unwrap();
        assert_eq!(names(state.path()), ["pe-input-000001-transition-1.xml.gz"]);
    }

    #[test]
    fn an_administrator_may_delete_inputs() {
        let state = tempfile::tempdir().unwrap();
        let mut archive = Archive::open(state.path(), 1).unwrap();
        std::fs::remove_file(archive.keep(1, "<cib/>").unwrap().unwrap()).unwrap();
        assert!(archive.keep(2, "<cib/>").unwrap().is_some());
    }

    #[test]
    fn none_are_kept_if_none_are_wanted() {
        let state = tempfile::tempdir().unwrap();
        let mut archive = Archive::open(state.path(), 0).unwrap();
        assert_eq!(archive.keep(1, "<cib/>").unwrap(), None);
        assert!(names(state.path()).is_empty());
    }
}
