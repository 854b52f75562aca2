//! Finds out from a state folder how the last daemon there managed the machine.

use std::path::Path;

use super::store::{PREFIX, TERM};
use super::{CONFIGURATION, folder};

/// How the last daemon on a state folder managed the machine.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PreviousMode {
    /// There was none, or it never managed anything.
    None,
    /// Standalone.
    Standalone,
    /// As part of a cluster, at least for some time.
    Cluster,
}

impl PreviousMode {
    /// Reads a state folder. Must be called before anything is written there.
    #[must_use]
    pub fn of(state: &Path) -> Self {
        let configuration = state.join(CONFIGURATION);
        let has_generations = folder::numbered(&configuration, PREFIX).is_ok_and(|files| !files.is_empty());
        // A daemon may have saved a first configuration and then found no cluster. The folder of tools shows that it did manage
        // something.
        let has_worked = state.join("tools").is_dir();
        match configuration.join(TERM).try_exists() {
            Ok(true) => Self::Cluster,
            // Only a term that is known to be missing allows the daemon to act alone.
            Ok(false) if has_generations && has_worked => Self::Standalone,
            _ => Self::None,
        }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::fs;

    use pengine_node::term::{LastTerm, NodeId, Term};

    use super::*;
    use crate::disk::Store;

    #[test]
    fn a_folder_records_the_mode_of_its_daemon() {
        let state = tempfile::tempdir().unwrap();
        assert_eq!(PreviousMode::of(&state.path().join("nowhere")), PreviousMode::None);
        let (mut store, _) = Store::open(state.path(), 10).unwrap();
        assert_eq!(PreviousMode::of(state.path()), PreviousMode::None);
        store.save("<cib/>").unwrap();
        assert_eq!(
            PreviousMode::of(state.path()),
            PreviousMode::None,
            "a daemon that found no cluster saves a configuration, too"
        );
        fs::create_dir(state.path().join("tools")).unwrap();
        assert_eq!(PreviousMode::of(state.path()), PreviousMode::Standalone);
        let unreadable = store.folder().join(TERM);
        std::os::unix::fs::symlink(TERM, &unreadable).unwrap();
        assert_eq!(PreviousMode::of(state.path()), PreviousMode::None);
        fs::remove_file(unreadable).unwrap();
        let term = Term { number: 1, coordinator: NodeId(1), origin: 1 };
        store.keep_term(LastTerm { term, quorate: None }).unwrap();
        assert_eq!(PreviousMode::of(state.path()), PreviousMode::Cluster);
    }
}
