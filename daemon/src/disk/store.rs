//! The configuration on disk, in several generations.
//!
//! A generation is a file with the document and a comment. The comment has the SHA-256 digest of the document, so damage is
//! noticed, and any program can read the file. It is written under a temporary name, made durable and then renamed. So a crash
//! never damages earlier generations.

use std::collections::VecDeque;
use std::path::{Path, PathBuf};
use std::{fs, io};

use pengine::{Cib, CibError};
use pengine_controller::core::{Successions, Tickets};
use pengine_node::digest::sha256;
use pengine_node::term::LastTerm;
use serde::Serialize;
use serde::de::DeserializeOwned;
use tracing::warn;

use super::CONFIGURATION;
use super::folder::{self, Access, Durability};

pub(super) const PREFIX: &str = "generation-";
const SUFFIX: &str = ".xml";
const DAMAGED: &str = ".damaged";
const ASIDE: &str = "aside-";
pub(super) const TERM: &str = "term";
const TICKETS: &str = "tickets";
const SUCCESSIONS: &str = "successions";

/// Where configurations are kept.
#[derive(Debug)]
pub struct Store {
    folder: PathBuf,
    /// The files of undamaged generations, oldest first.
    generations: VecDeque<PathBuf>,
    /// How many of them are kept.
    most: usize,
    /// The number of the next one.
    next: u64,
    /// The file of the newest generation, if that is damaged.
    damaged_newest: Option<PathBuf>,
}

/// What a store held when it was opened.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Loaded {
    /// The newest undamaged configuration. None if nothing was ever saved.
    pub document: Option<String>,
    /// Newer ones that can't be used, newest first. The caller must report them.
    pub skipped: Vec<Skipped>,
}

/// A generation that can't be used.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("the saved configuration {} is {reason}, and an earlier one is used", path.display())]
pub struct Skipped {
    /// The path of the file.
    pub path: PathBuf,
    /// What is wrong with it.
    pub reason: String,
}

/// Why a store can't be used.
#[derive(Debug, thiserror::Error)]
pub enum StoreError {
    /// The system's error.
    #[error("can't keep configurations in {}: {source}", folder.display())]
    Io {
        /// The store's folder.
        folder: PathBuf,
        /// What the system said.
        source: io::Error,
    },
    /// There are configurations, but all are damaged.
    #[error(
        "none of the configurations saved in {} is whole; move them away, and begin with one that you trust by --cib",
        folder.display()
    )]
    NoneWhole {
        /// The store's folder.
        folder: PathBuf,
    },
}

impl Store {
    /// Opens the store in a state folder, and loads the newest undamaged configuration. Damaged ones are renamed.
    ///
    /// # Errors
    ///
    /// [`StoreError`].
    pub fn open(state: &Path, most: usize) -> Result<(Self, Loaded), StoreError> {
        let folder = state.join(CONFIGURATION);
        let failure = |source| StoreError::Io { folder: folder.clone(), source };
        folder::create(&folder, Access::Owner).and_then(|()| folder::remove_drafts(&folder)).map_err(failure)?;
        let files = folder::numbered(&folder, PREFIX).map_err(failure)?;
        let next = files.last().map_or(1, |(newest, _)| newest + 1);
        let is_first_start = files.is_empty();
        let whole_so_far =
            files.into_iter().map(|(_, path)| path).filter(|path| path.extension().is_some_and(|end| end == "xml"));
        let mut store = Self { generations: whole_so_far.collect(), folder, most, next, damaged_newest: None };
        let loaded = store.load().map_err(|source| StoreError::Io { folder: store.folder.clone(), source })?;
        if loaded.document.is_none() && !is_first_start {
            return Err(StoreError::NoneWhole { folder: store.folder });
        }
        let files =
            folder::numbered(&store.folder, PREFIX).map_err(|source| StoreError::Io { folder: store.folder.clone(), source })?;
        store.damaged_newest =
            files.into_iter().next_back().filter(|&(number, _)| Some(number) > store.newest_number()).map(|(_, path)| path);
        Ok((store, loaded))
    }

    /// Where it is.
    #[must_use]
    pub fn folder(&self) -> &Path {
        &self.folder
    }

    /// Loads the newest undamaged generation. It is the last one in the list afterwards.
    fn load(&mut self) -> io::Result<Loaded> {
        let mut loaded = Loaded::default();
        while let Some(path) = self.generations.back() {
            let reason = match fs::read(path).map(document) {
                // Version 0.1.0 saved a change with a control character before it refused it.
                Ok(Some(text)) if text.contains("<cib ") && matches!(Cib::parse(text.as_str()), Err(CibError::NotXml { .. })) => {
                    "not well-formed XML".to_owned()
                }
                Ok(Some(text)) => {
                    loaded.document = Some(text);
                    break;
                }
                Ok(None) => "damaged".to_owned(),
                // The file is probably whole, and an earlier one would silently undo changes.
                Err(error) if matches!(error.kind(), io::ErrorKind::PermissionDenied | io::ErrorKind::OutOfMemory) => {
                    return Err(error);
                }
                Err(error) => format!("not readable ({error})"),
            };
            loaded.skipped.push(Skipped { path: put_aside(path), reason });
            self.generations.pop_back();
        }
        Ok(loaded)
    }

    /// Saves a configuration. When this returns, it survives a power loss.
    ///
    /// # Errors
    ///
    /// What the system said; the configuration is not saved then.
    pub fn save(&mut self, document: &str) -> io::Result<()> {
        let name = format!("{PREFIX}{:08}{SUFFIX}", self.next);
        self.next += 1;
        let contents = [document.as_bytes(), &trailer(document.as_bytes()).into_bytes()];
        let path = folder::write(&self.folder, &name, &contents, Durability::Durable)?;
        self.generations.push_back(path);
        self.damaged_newest = None;
        while self.generations.len() > self.most {
            let Some(oldest) = self.generations.pop_front() else { break };
            if let Err(error) = fs::remove_file(&oldest) {
                warn!("the old configuration {} can't be removed: {error}", oldest.display());
            }
        }
        Ok(())
    }
}

impl Store {
    /// The file of the newest generation.
    pub(super) fn newest(&self) -> Option<&Path> {
        self.generations.back().map(PathBuf::as_path)
    }

    /// Its number.
    pub(super) fn newest_number(&self) -> Option<u64> {
        folder::number_of(self.newest()?, PREFIX)
    }

    /// The number that the next generation gets.
    pub(super) fn next_number(&self) -> u64 {
        self.next
    }

    /// A damaged file that is newer than all generations.
    pub(super) fn damaged_newest(&self) -> Option<&Path> {
        self.damaged_newest.as_deref()
    }

    /// Removes the newest generation, which needs no free space. The only one stays.
    pub(super) fn remove_newest(&mut self) -> io::Result<()> {
        let Some(newest) = self.generations.back().filter(|_| self.generations.len() > 1) else { return Ok(()) };
        fs::remove_file(newest)?;
        self.generations.pop_back();
        fs::File::open(&self.folder)?.sync_all()
    }

    /// Keeps a replaced configuration, and returns its path.
    ///
    /// # Errors
    ///
    /// What the system said.
    pub fn keep_aside(&mut self, document: &str) -> io::Result<PathBuf> {
        let aside = folder::numbered(&self.folder, ASIDE)?;
        let number = aside.last().map_or(1, |(newest, _)| newest + 1);
        let surplus = (aside.len() + 1).saturating_sub(self.most);
        for (_, oldest) in &aside[..surplus.min(aside.len())] {
            fs::remove_file(oldest)?;
        }
        folder::write(&self.folder, &format!("{ASIDE}{number:08}{SUFFIX}"), &[document.as_bytes()], Durability::Durable)
    }

    /// Keeps the present term. When this returns, it survives a power loss.
    ///
    /// # Errors
    ///
    /// What the system said.
    pub fn keep_term(&self, last: LastTerm) -> io::Result<()> {
        self.keep_record(TERM, &last)
    }

    /// The last term that was kept. None if it can't be read.
    #[must_use]
    pub fn term(&self) -> Option<LastTerm> {
        self.record(TERM)
    }

    /// Reads a small record. The daemon can run without it, so one that can't be read is only reported.
    pub(crate) fn record<T: DeserializeOwned>(&self, name: &str) -> Option<T> {
        let path = self.folder.join(name);
        match fs::read(&path).and_then(|text| Ok(serde_json::from_slice(&text)?)) {
            Ok(record) => Some(record),
            Err(error) if error.kind() == io::ErrorKind::NotFound => None,
            Err(error) => {
                warn!("{} can't be read, so the daemon starts without it: {error}", path.display());
                None
            }
        }
    }

    /// Writes a small record. When this returns, it survives a power loss.
    pub(crate) fn keep_record(&self, name: &str, record: &impl Serialize) -> io::Result<()> {
        folder::write(&self.folder, name, &[&serde_json::to_vec(record)?, b"\n"], Durability::Durable).map(drop)
    }

    /// Keeps the tickets. If that fails, the old ones are removed: they may show a grant that has been revoked.
    pub(crate) fn keep_tickets(&self, tickets: &Tickets) -> io::Result<()> {
        self.keep_record(TICKETS, tickets).inspect_err(|_| {
            // There may be none.
            let _ = fs::remove_file(self.folder.join(TICKETS));
        })
    }

    /// The tickets that were kept last. There are none if they can't be read.
    pub(crate) fn tickets(&self) -> Tickets {
        self.record(TICKETS).unwrap_or_default()
    }

    /// Keeps the successions of daemons. If that fails, the old ones stay: what they say remains true.
    pub(crate) fn keep_successions(&self, successions: &Successions) -> io::Result<()> {
        self.keep_record(SUCCESSIONS, successions)
    }

    /// The successions that were kept last. There are none if they can't be read.
    pub(crate) fn successions(&self) -> Successions {
        self.record(SUCCESSIONS).unwrap_or_default()
    }
}

/// Renames a file that can't be used, so that people can look at it. Returns its path.
fn put_aside(path: &Path) -> PathBuf {
    let mut aside = path.as_os_str().to_owned();
    aside.push(DAMAGED);
    match fs::rename(path, &aside) {
        Ok(()) => aside.into(),
        Err(_) => path.to_owned(),
    }
}

/// The comment after a document.
fn trailer(document: &[u8]) -> String {
    format!("\n<!-- sha256 {} -->\n", sha256(document))
}

/// The document in a file, if it is undamaged.
pub(super) fn document(mut file: Vec<u8>) -> Option<String> {
    let end = file.len().checked_sub(trailer(b"").len())?;
    if file[end..] != *trailer(&file[..end]).as_bytes() {
        return None;
    }
    file.truncate(end);
    String::from_utf8(file).ok()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use pengine_node::term::{NodeId, Term};
    use proptest::prelude::*;
    use tempfile::{TempDir, tempdir};

    use super::*;

    fn filled(documents: &[&str]) -> TempDir {
        let state = tempdir().unwrap();
        let (mut store, _) = Store::open(state.path(), 10).unwrap();
        for document in documents {
            store.save(document).unwrap();
        }
        state
    }

    fn open(state: &TempDir) -> (Store, Loaded) {
        Store::open(state.path(), 10).unwrap()
    }

    fn newest(state: &TempDir) -> PathBuf {
        open(state).0.generations.back().unwrap().clone()
    }

    fn names(state: &TempDir) -> Vec<String> {
        let files = folder::numbered(&state.path().join("configuration"), "").unwrap();
        assert!(files.is_empty());
        let files = folder::numbered(&state.path().join("configuration"), PREFIX).unwrap();
        files.iter().map(|(_, path)| path.file_name().unwrap().to_str().unwrap().to_owned()).collect()
    }

    #[test]
    fn a_refused_change_with_a_control_character_is_skipped() {
        let state = tempfile::tempdir().unwrap();
        let cib = |id: &str| format!(r#"<cib validate-with="none"><configuration id="{id}"/></cib>"#);
        let (mut store, _) = Store::open(state.path(), 10).unwrap();
        store.save(&cib("good")).unwrap();
        store.save(&cib("&#x1B;")).unwrap();
        let (_, loaded) = Store::open(state.path(), 10).unwrap();
        assert_eq!((loaded.document, loaded.skipped.len()), (Some(cib("good")), 1));
    }

    #[test]
    fn a_new_folder_has_no_configuration() {
        let state = filled(&[]);
        assert_eq!(open(&state).1, Loaded::default());
    }

    #[test]
    fn the_newest_is_loaded_and_old_ones_are_removed() {
        let state = tempdir().unwrap();
        for document in ["<one/>", "<two/>", "<three/>", "<four/>"] {
            let (mut store, _) = Store::open(state.path(), 3).unwrap();
            store.save(document).unwrap();
        }
        assert_eq!(Store::open(state.path(), 3).unwrap().1.document.as_deref(), Some("<four/>"));
        assert_eq!(names(&state), ["generation-00000002.xml", "generation-00000003.xml", "generation-00000004.xml"]);
    }

    #[test]
    fn a_generation_is_a_document_that_anybody_can_read() {
        let state = filled(&["<cib validate-with=\"pacemaker-4.0\"/>"]);
        let text = fs::read_to_string(newest(&state)).unwrap();
        assert_eq!(pengine::Cib::parse(text).unwrap().root().name(), "cib");
    }

    #[test]
    fn a_crash_before_the_rename_keeps_the_old_file() {
        let state = filled(&["<one/>", "<two/>"]);
        let draft = state.path().join("configuration/generation-00000003.xml.draft");
        for half in ["", "<thr", "<three/>\n<!-- sha256"] {
            fs::write(&draft, half).unwrap();
            assert_eq!(open(&state).1, Loaded { document: Some("<two/>".to_owned()), skipped: Vec::new() });
            assert!(!draft.exists());
        }
    }

    #[test]
    fn damaged_generations_are_skipped_aloud_and_kept_aside() {
        let state = filled(&["<one/>", "<two/>", "<three/>"]);
        let three = newest(&state);
        fs::write(&three, "").unwrap();
        let two = newest(&state);
        let whole = fs::read_to_string(&two).unwrap();
        fs::write(&two, whole.replace("two", "six")).unwrap();
        let (mut store, loaded) = open(&state);
        assert_eq!(loaded.document.as_deref(), Some("<one/>"));
        let aside = state.path().join("configuration/generation-00000002.xml.damaged");
        assert_eq!(
            loaded.skipped.iter().map(ToString::to_string).collect::<Vec<_>>(),
            [format!("the saved configuration {} is damaged, and an earlier one is used", aside.display())]
        );
        store.save("<four/>").unwrap();
        assert_eq!(open(&state).1, Loaded { document: Some("<four/>".to_owned()), skipped: Vec::new() });
        assert_eq!(
            names(&state),
            [
                "generation-00000001.xml",
                "generation-00000002.xml.damaged",
                "generation-00000003.xml.damaged",
                "generation-00000004.xml"
            ]
        );
    }

    #[test]
    fn a_store_with_nothing_whole_is_not_taken_for_an_empty_one() {
        let state = filled(&["<one/>"]);
        fs::write(newest(&state), "<two/>").unwrap();
        for _ in 0..2 {
            assert!(matches!(Store::open(state.path(), 10), Err(StoreError::NoneWhole { .. })));
        }
    }

    #[test]
    fn a_failed_save_leaves_no_file() {
        let state = filled(&["<one/>"]);
        let (mut store, _) = open(&state);
        fs::create_dir(state.path().join("configuration/generation-00000002.xml")).unwrap();
        assert!(store.save("<two/>").is_err());
        let mut files = fs::read_dir(state.path().join("configuration")).unwrap().map(|entry| entry.unwrap().path());
        assert!(!files.any(|path| path.extension().is_some_and(|suffix| suffix == "draft")), "it would take room on a full disk");
        store.save("<three/>").unwrap();
        assert_eq!(open(&state).1.document.as_deref(), Some("<three/>"));
    }

    #[test]
    fn rejected_configurations_and_the_last_term_are_kept() {
        let state = tempdir().unwrap();
        let (mut store, _) = Store::open(state.path(), 2).unwrap();
        assert_eq!(store.term(), None);
        let paths: Vec<PathBuf> = (0..3).map(|number| store.keep_aside(&format!("<cib epoch=\"{number}\"/>")).unwrap()).collect();
        assert_eq!(paths.iter().map(|path| path.exists()).collect::<Vec<_>>(), [false, true, true]);
        let term = Term { number: 7, coordinator: NodeId(2), origin: 9 };
        let last = LastTerm { term, quorate: Some(5) };
        store.keep_term(last).unwrap();
        let (store, loaded) = open(&state);
        assert_eq!((store.term(), loaded), (Some(last), Loaded::default()));
    }

    proptest! {
        // Each takes its time until it is durable.
        #![proptest_config(ProptestConfig::with_cases(64))]
        #[test]
        fn a_file_that_was_cut_or_changed_anywhere_is_noticed(
            document in "[ -~äß\n]{0,200}", at in any::<prop::sample::Index>(), flip in prop::option::of(1_u8..)
        ) {
            let state = filled(&["<before/>", &document]);
            let path = newest(&state);
            let mut bytes = fs::read(&path).unwrap();
            let at = at.index(bytes.len());
            match flip {
                Some(mask) => bytes[at] ^= mask,
                None => bytes.truncate(at),
            }
            fs::write(&path, bytes).unwrap();
            let (_, loaded) = open(&state);
            prop_assert_eq!(loaded.document.as_deref(), Some("<before/>"));
            prop_assert_eq!(loaded.skipped.len(), 1);
        }
    }
}
