//! Marks the generations that nobody was told are saved, so that the daemon after a crash can name such a change (NODE-78).
//!
//! A mark is an empty file with the generation's number in its name. The sync that makes the generation last also makes the mark last.

use std::fs::{self, File};
use std::io;

use pengine::Cib;
use pengine_control::Version;
use pengine_controller::core::version_of;
use tracing::warn;

use super::folder;
use super::store::{Store, document};

const PREFIX: &str = "unacknowledged-";

/// Follows the configurations that a store saves.
#[derive(Debug)]
pub(super) struct OpenSaves {
    /// The version that was saved last.
    last: Version,
}

impl OpenSaves {
    /// Also returns the number of the change in the newest generation, if that is marked.
    pub(super) fn of(store: &Store) -> (Self, Option<u32>) {
        // The store has just read this file. If that fails now, the next save merely counts as a change.
        let text = store.newest().and_then(|path| document(fs::read(path).ok()?));
        let last = text.and_then(|text| Cib::parse(text).ok()).map(|cib| version_of(&cib)).unwrap_or_default();
        let is_marked = store.newest_number().is_some_and(|number| store.folder().join(name_of(number)).exists());
        (Self { last }, is_marked.then_some(last.epoch))
    }

    /// Saves a configuration, and marks it if it is a change. One that is saved again is in effect already.
    pub(super) fn save(&mut self, store: &mut Store, version: Version, xml: &str) -> io::Result<()> {
        if is_older(self.last, version) {
            File::create(store.folder().join(name_of(store.next_number())))?;
        }
        store.save(xml)?;
        self.last = version;
        Ok(())
    }

    /// Removes all marks.
    pub(super) fn close(store: &Store) {
        let remove = |marks: Vec<(u64, std::path::PathBuf)>| marks.iter().try_for_each(|(_, mark)| folder::remove(mark));
        if let Err(error) = folder::numbered(store.folder(), PREFIX).and_then(remove) {
            warn!("the next start may take the last change for unacknowledged, because its mark can't be removed: {error}");
        }
    }

    /// Makes that removal survive a power loss.
    pub(super) fn sync(store: &Store) {
        if let Err(error) = File::open(store.folder()).and_then(|folder| folder.sync_all()) {
            warn!("{} can't be synced: {error}", store.folder().display());
        }
    }
}

/// Whether a version has an earlier configuration than another.
pub(super) fn is_older(one: Version, other: Version) -> bool {
    (one.admin_epoch, one.epoch) < (other.admin_epoch, other.epoch)
}

fn name_of(generation: u64) -> String {
    format!("{PREFIX}{generation:08}")
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn only_a_change_that_is_open_and_not_withdrawn_is_named() {
        let state = tempfile::tempdir().unwrap();
        let (mut store, _) = Store::open(state.path(), 10).unwrap();
        let (mut saves, _) = OpenSaves::of(&store);
        let mut save = |store: &mut Store, epoch| {
            saves.save(store, Version { epoch, ..Version::default() }, &format!(r#"<cib validate-with="none" epoch="{epoch}"/>"#))
        };
        let named = || OpenSaves::of(&Store::open(state.path(), 10).unwrap().0).1;
        save(&mut store, 4).unwrap();
        assert_eq!(named(), Some(4));
        OpenSaves::close(&store);
        assert_eq!(named(), None);
        for (epoch, expected) in [(4, None), (5, Some(5)), (4, None)] {
            save(&mut store, epoch).unwrap();
            assert_eq!(named(), expected);
        }
    }
}
