//! Reads all saved configurations, beside the thread that writes them.

use std::path::Path;
use std::{fs, io};

use pengine::Cib;
use pengine_control::{SavedConfiguration, Version};
use pengine_controller::core::version_of;
use tracing::warn;

use super::folder;
use super::store::{PREFIX, document};

/// The configurations in a store's folder that have taken effect up to a version, the oldest first.
pub(crate) fn saved_configurations(store: &Path, newest: Version) -> Vec<SavedConfiguration> {
    let epochs = |version: Version| (version.admin_epoch, version.epoch);
    let files = readable(store, folder::numbered(store, PREFIX)).unwrap_or_default();
    let mut found: Vec<SavedConfiguration> = Vec::new();
    for xml in files.into_iter().filter_map(|(_, path)| document(readable(&path, fs::read(&path))?)) {
        let Ok(version) = Cib::parse(xml.as_str()).map(|cib| version_of(&cib)) else { continue };
        // A node saves its present configuration again when it gives up a newer one.
        found.retain(|earlier| epochs(earlier.version) < epochs(version));
        found.push(SavedConfiguration::new(version, xml));
    }
    found.retain(|saved| epochs(saved.version) <= epochs(newest));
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
