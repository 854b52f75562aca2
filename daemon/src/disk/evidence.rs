//! Keeps the evidence on the latest failures of all nodes. Each resource has a file for each node where it has failed.

use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};
use std::{fs, io};

use pengine_control::Evidence;
use pengine_node::digest::sha256;

use super::folder::{self, Access, Durability};

/// How many failures are kept of one resource on one node.
const MOST_IN_FILE: usize = 4;
const MOST_FILES: usize = 500;
const SUFFIX: &str = "json";

#[derive(Debug)]
pub(crate) struct EvidenceStore {
    folder: PathBuf,
    /// Lets one thread write at a time.
    writing: Mutex<()>,
}

impl EvidenceStore {
    /// The store in a state folder. Its own folder is made with the first failure.
    pub(crate) fn in_state(state: &Path) -> Self {
        Self { folder: state.join("evidence"), writing: Mutex::default() }
    }

    /// Adds evidence, unless it is known. It is synced, because a failure may get the node fenced.
    pub(crate) fn keep(&self, evidence: Evidence) -> io::Result<()> {
        let _writing = self.writing.lock().unwrap_or_else(PoisonError::into_inner);
        folder::create(&self.folder, Access::Owner)?;
        let name = format!("{}.{SUFFIX}", sha256([&evidence.node, "\0", &evidence.resource].concat().as_bytes()));
        let mut all = read(&self.folder.join(&name))?;
        if all.contains(&evidence) {
            return Ok(());
        }
        all.push(evidence);
        all.sort_by_key(|evidence| evidence.ended);
        let newest = &all[all.len().saturating_sub(MOST_IN_FILE)..];
        folder::write(&self.folder, &name, &[&serde_json::to_vec(newest)?], Durability::Durable)?;
        let mut files = self.files()?;
        let surplus = files.len().saturating_sub(MOST_FILES);
        if surplus > 0 {
            files.sort_by_cached_key(|file| fs::metadata(file).and_then(|file| file.modified()).ok());
        }
        files[..surplus].iter().try_for_each(|file| folder::remove(file))
    }

    /// All evidence, the oldest first.
    pub(crate) fn all(&self) -> io::Result<Vec<Evidence>> {
        let mut all = self.files()?.iter().map(|file| read(file)).collect::<io::Result<Vec<_>>>()?.concat();
        all.sort_by_key(|evidence| evidence.ended);
        Ok(all)
    }

    fn files(&self) -> io::Result<Vec<PathBuf>> {
        let entries = match fs::read_dir(&self.folder) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
            entries => entries?,
        };
        let mut files = entries.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()?;
        files.retain(|file| file.extension().is_some_and(|suffix| suffix == SUFFIX));
        Ok(files)
    }
}

/// A damaged file must not hide the others, and the next failure replaces it.
fn read(file: &Path) -> io::Result<Vec<Evidence>> {
    let bytes = match fs::read(file) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        bytes => bytes?,
    };
    Ok(serde_json::from_slice(&bytes).unwrap_or_else(|error| {
        tracing::warn!("the evidence in {} is damaged: {error}", file.display());
        Vec::new()
    }))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn a_resource_that_keeps_failing_pushes_out_only_its_own_evidence() {
        let state = tempfile::tempdir().unwrap();
        for (resource, ended) in [("db", 0), ("db", 0)].into_iter().chain((1..10).map(|at| ("../web", at))) {
            let mut evidence = Evidence::default();
            (evidence.resource, evidence.ended) = (resource.to_owned(), ended);
            EvidenceStore::in_state(state.path()).keep(evidence).unwrap();
        }
        let kept = EvidenceStore::in_state(state.path()).all().unwrap();
        assert_eq!(Vec::from_iter(kept.iter().map(|evidence| evidence.ended)), [0, 6, 7, 8, 9]);
    }
}
