//! Reads the saved configurations and keeps some for longer, beside the thread that writes them.

use std::path::{Path, PathBuf};
use std::{fs, io};

use pengine::Cib;
use pengine_control::{SavedConfiguration, Version};
use pengine_controller::core::version_of;
use tracing::warn;

use super::folder;
use super::store::{PREFIX, document};

/// The prefix of the second name that keeps a generation after the store has removed it. The newest generation still comes last in a
/// listing of the directory.
const KEPT: &str = "earlier-";

/// The configurations in a store's folder that have taken effect up to a version, the oldest first.
pub(crate) fn saved_configurations(store: &Path, newest: Version) -> Vec<SavedConfiguration> {
    let recent = files(store, PREFIX);
    let mut kept = files(store, KEPT);
    kept.retain(|(number, _)| recent.first().is_some_and(|(oldest, _)| number < oldest));
    in_effect(kept.into_iter().chain(recent), newest).into_iter().map(|(_, saved)| saved).collect()
}

/// The same for the store's own generations from a number on, each with its number.
pub(crate) fn since(store: &Path, first: u64, newest: Version) -> Vec<(u64, SavedConfiguration)> {
    in_effect(files(store, PREFIX).into_iter().filter(|&(number, _)| number >= first), newest)
}

/// Keeps some generations, so that agents' scores don't push out what `configure undo` needs. At most `most` stay.
pub(crate) fn keep(store: &Path, numbers: &[u64], most: usize) {
    if !numbers.is_empty()
        && let Err(error) = link(store, numbers, most)
    {
        warn!("the configurations before and after a change can't be kept for 'pengine configure undo': {error}");
    }
}

fn link(store: &Path, numbers: &[u64], most: usize) -> io::Result<()> {
    let recent = folder::numbered(store, PREFIX)?;
    for (number, path) in recent.iter().filter(|(number, _)| numbers.contains(number)) {
        match fs::hard_link(path, store.join(format!("{KEPT}{number:08}.xml"))) {
            // The writer removes old generations meanwhile.
            Err(error) if matches!(error.kind(), io::ErrorKind::AlreadyExists | io::ErrorKind::NotFound) => {}
            linked => linked?,
        }
    }
    // The numbers begin again if somebody moves all generations away.
    let (kept, stale): (Vec<_>, Vec<_>) = folder::numbered(store, KEPT)?
        .into_iter()
        .partition(|(number, _)| recent.last().is_some_and(|(newest, _)| number <= newest));
    for (_, path) in kept.iter().rev().skip(most).chain(&stale) {
        folder::remove(path)?;
    }
    Ok(())
}

fn files(store: &Path, prefix: &str) -> Vec<(u64, PathBuf)> {
    readable(store, folder::numbered(store, prefix)).unwrap_or_default()
}

fn in_effect(files: impl Iterator<Item = (u64, PathBuf)>, newest: Version) -> Vec<(u64, SavedConfiguration)> {
    let epochs = |version: Version| (version.admin_epoch, version.epoch);
    let mut found: Vec<(u64, SavedConfiguration)> = Vec::new();
    for (number, path) in files {
        let Some(xml) = readable(&path, fs::read(&path)).and_then(document) else { continue };
        let Ok(version) = Cib::parse(xml.as_str()).map(|cib| version_of(&cib)) else { continue };
        // A node saves its present configuration again when it gives up a newer one.
        found.retain(|(_, earlier)| epochs(earlier.version) < epochs(version));
        found.push((number, SavedConfiguration::new(version, xml)));
    }
    found.retain(|(_, saved)| epochs(saved.version) <= epochs(newest));
    found
}

/// Logs why the history has a gap. A missing file is no error, because the writer removes old ones meanwhile.
fn readable<T>(path: &Path, result: io::Result<T>) -> Option<T> {
    if let Err(error) = &result
        && error.kind() != io::ErrorKind::NotFound
    {
        warn!("the history of the configuration is incomplete, because {} can't be read: {error}", path.display());
    }
    result.ok()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::disk::Store;

    #[test]
    fn configurations_that_never_took_effect_are_left_out() {
        let state = tempfile::tempdir().unwrap();
        let (mut store, _) = Store::open(state.path(), 10).unwrap();
        for epoch in [1, 2, 3, 2, 4, 5] {
            store.save(&format!(r#"<cib validate-with="pacemaker-4.0" epoch="{epoch}"><configuration/></cib>"#)).unwrap();
        }
        let found = saved_configurations(store.folder(), Version { epoch: 4, ..Version::default() });
        assert_eq!(found.iter().map(|saved| saved.version.epoch).collect::<Vec<_>>(), [1, 2, 4]);
    }
}
