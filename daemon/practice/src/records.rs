//! Saves configurations, the inputs of decisions and the action log as `pengined` does, in a folder that ends with the cluster.

use std::io;
use std::path::{Path, PathBuf};

use pengined::disk::{Archive, Store, append_to_action_log};
use tempfile::TempDir;

use crate::cluster::{PracticeCluster, Record};

/// How many configurations are kept, and how many inputs.
const MOST: usize = 100;

#[derive(Debug)]
pub(crate) struct Records {
    store: Store,
    archive: Archive,
    _folder: TempDir,
}

impl Records {
    /// Creates the folder beside a socket.
    pub(crate) fn beside(socket: &Path) -> io::Result<Self> {
        let folder = tempfile::Builder::new().prefix("pengine-practice-").tempdir_in(socket.parent().unwrap_or(socket))?;
        let (store, _) = Store::open(folder.path(), MOST).map_err(io::Error::other)?;
        Ok(Self { store, archive: Archive::open(folder.path(), MOST)?, _folder: folder })
    }

    pub(crate) fn configurations(&self) -> PathBuf {
        self.store.folder().to_owned()
    }

    pub(crate) fn inputs(&self) -> PathBuf {
        self.archive.folder().to_owned()
    }

    /// Saves what is new. The cluster goes on if that fails.
    pub(crate) fn keep(&mut self, cluster: &mut PracticeCluster) {
        for record in cluster.take_records() {
            let saved = match record {
                Record::Configuration(xml) => self.store.save(&xml),
                Record::Input(input) => self.archive.keep_input(&input).map(drop),
                Record::Actions(entries) => append_to_action_log(self.archive.folder(), &entries),
            };
            if let Err(error) = saved {
                eprintln!("The history of the practice cluster has a gap, because a file can't be saved: {error}");
            }
        }
    }
}
