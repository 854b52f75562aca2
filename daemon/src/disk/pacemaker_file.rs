//! Keeps a copy of the configuration where Pacemaker has its own, for clients such as `pcs`.
//!
//! They back that file up, list its earlier versions, edit it while the cluster is stopped, and delete it to destroy the cluster.
//! A record in the store says what the daemon wrote last, so the next start can tell what they have done.

use std::os::unix::fs::{MetadataExt as _, chown, fchown};
use std::path::{Path, PathBuf};
use std::{fs, io};

use pengine::check::new_findings;
use pengine::cib::{EditableCib, TimeZone};
use pengine_controller::core::Checks;
use pengine_host::files::NewFile;
use pengine_host::users::User;
use pengine_node::digest::sha256;
use serde::{Deserialize, Serialize};
use tracing::{error, info, warn};

use super::folder::{self, Access, Durability};
use super::store::Store;
use super::{ConfigurationError, EMPTY, first_configuration};

/// The compatibility package has this link to Pacemaker's directory.
const LINK: &str = "/usr/lib/pengine/pacemaker-cib";
/// Only the daemon with this state directory stands in for Pacemaker.
const SYSTEM_STATE: &str = "/var/lib/pengine";
const CURRENT: &str = "cib.xml";
/// It has the number of the next checkpoint.
const SEQUENCE: &str = "cib.last";
/// How many checkpoints there are before their numbers begin again.
const CHECKPOINTS: u32 = 100;
const RECORD: &str = "pacemaker-file";

/// What the daemon wrote last. There is none while it writes, so that a failure can't look like an edit.
#[derive(Debug, Serialize, Deserialize)]
struct Record {
    digest: String,
    /// The inode of corosync's configuration at that time, and when it had last changed.
    corosync: Option<(u64, i64, i64)>,
}

/// Pacemaker's files of the configuration.
#[derive(Debug, Clone)]
pub(crate) struct PacemakerFile {
    link: PathBuf,
    corosync: PathBuf,
}

impl PacemakerFile {
    /// None unless this is the system's daemon.
    pub(crate) fn of(state: &Path, corosync: &Path) -> Option<Self> {
        (state == Path::new(SYSTEM_STATE)).then(|| Self { link: LINK.into(), corosync: corosync.to_owned() })
    }

    /// Keeps the next start from comparing the files with what the daemon wrote last.
    pub(crate) fn forget(store: &Store) -> io::Result<()> {
        folder::remove(&store.folder().join(RECORD))
    }

    /// None without the compatibility package. It may be installed or removed at any time.
    fn directory(&self) -> io::Result<Option<PathBuf>> {
        present(fs::read_link(&self.link))
    }

    fn corosync_stamp(&self) -> io::Result<Option<(u64, i64, i64)>> {
        Ok(present(fs::metadata(&self.corosync))?.map(|file| (file.ino(), file.ctime(), file.ctime_nsec())))
    }

    /// Whether somebody has destroyed the cluster, and set up another one. A lost file alone doesn't mean that: the checkpoints must be
    /// gone, and corosync must have a new configuration.
    pub(crate) fn is_destroyed(&self, store: &Store) -> io::Result<bool> {
        let (Some(directory), Some(record)) = (self.directory()?, store.record::<Record>(RECORD)) else { return Ok(false) };
        let is_wiped = !directory.join(SEQUENCE).try_exists()?;
        Ok(is_wiped && self.corosync_stamp()?.is_some_and(|stamp| record.corosync != Some(stamp)))
    }

    /// The configuration to start with: the file if somebody has written it since the last run, or else the saved one.
    pub(crate) fn adopt(&self, store: &mut Store, saved: Option<String>) -> Result<Option<String>, ConfigurationError> {
        let unreadable =
            |error: io::Error| ConfigurationError::Unreadable { file: self.link.join(CURRENT), source: error.into() };
        let Some(file) = self.directory().map_err(unreadable)?.map(|directory| directory.join(CURRENT)) else { return Ok(saved) };
        let Some(bytes) = present(fs::read(&file)).map_err(unreadable)? else { return Ok(saved) };
        let is_edited = store.record::<Record>(RECORD).map_or(saved.is_none(), |record| record.digest != sha256(&bytes));
        if !is_edited || saved.as_deref().and_then(for_clients).is_some_and(|text| text.as_bytes() == bytes) {
            return Ok(saved);
        }
        let text = match pengine_host::files::text(&bytes) {
            Ok(text) => text,
            Err(error) => return Ok(ignore(&file, &error, saved)),
        };
        let findings = new_findings(saved.as_deref().unwrap_or(EMPTY), &text, jiff::Timestamp::now().as_second());
        if let Some(error) = findings.iter().find(|finding| Checks::Validity.refuse(finding)) {
            return Ok(ignore(&file, &error.message, saved));
        }
        let text = saved.as_deref().and_then(|saved| as_own_change(&text, saved)).unwrap_or(text);
        match first_configuration(store, None, None, &text) {
            Ok(_) => {
                info!("{} was written while the daemon was stopped, so this node starts with that configuration", file.display());
                Ok(Some(text))
            }
            Err(ConfigurationError::NoCib { source, .. }) => Ok(ignore(&file, &source, saved)),
            Err(error) => Err(error),
        }
    }

    /// Writes a saved configuration to the file. The cluster doesn't depend on that, so a failure is only reported.
    pub(crate) fn update(&self, store: &Store, saved: &str) {
        if let Err(error) = self.write(store, saved) {
            warn!(
                "Pacemaker's {CURRENT} can't be updated, so backups by pcs are out of date, and edits of that file are ignored: {error}"
            );
        }
    }

    fn write(&self, store: &Store, saved: &str) -> io::Result<()> {
        Self::forget(store)?;
        let Some(directory) = self.directory()? else { return Ok(()) };
        let text = for_clients(saved).ok_or(io::ErrorKind::InvalidData)?;
        let files = Files { directory, owner: User::named("hacluster")? };
        files.create_directory()?;
        let old = present(fs::read(files.directory.join(CURRENT)))?;
        let mut next = files.next_checkpoint()?;
        if old.as_deref() != Some(text.as_bytes()) {
            if old.is_some() {
                files.keep_checkpoint(next)?;
                next = (next + 1) % CHECKPOINTS;
            }
            // Pacemaker's tools would take a file with a wrong signature for damaged.
            folder::remove(&files.directory.join("cib.xml.sig"))?;
            files.write(CURRENT, &text)?;
        }
        files.write(SEQUENCE, &next.to_string())?;
        store.keep_record(RECORD, &Record { digest: sha256(text.as_bytes()), corosync: self.corosync_stamp()? })
    }
}

fn ignore(file: &Path, reason: &dyn std::fmt::Display, saved: Option<String>) -> Option<String> {
    error!("{} can't be used, so it is ignored, and kept as a checkpoint: {reason}", file.display());
    saved
}

/// An edited or restored file has the version and the author of an earlier change, and would take that one's place in the log. None if
/// it is no CIB, which the caller finds out itself.
fn as_own_change(text: &str, saved: &str) -> Option<String> {
    let (mut cib, saved) = (EditableCib::parse(text).ok()?, EditableCib::parse(saved).ok()?);
    let number = |cib: &EditableCib, name| cib.root().attr(name).and_then(|number| number.parse::<u32>().ok()).unwrap_or(0);
    let [version, (admin_epoch, epoch)] = [&cib, &saved].map(|cib| (number(cib, "admin_epoch"), number(cib, "epoch")));
    let root = cib.root().element_id();
    if version <= (admin_epoch, epoch) {
        cib.tree_mut().set(root, "admin_epoch", &admin_epoch.to_string());
        cib.tree_mut().set(root, "epoch", &epoch.saturating_add(1).to_string());
    }
    let now = TimeZone::default().date_text(jiff::Timestamp::now().as_second());
    let author = [("update-user", "unknown"), ("update-client", "a new cib.xml"), ("update-origin", "unknown")];
    for (name, value) in author.into_iter().chain([("cib-last-written", now.as_str())]) {
        cib.tree_mut().set(root, name, value);
    }
    Some(cib.to_xml())
}

/// A saved configuration as `cibadmin` prints it.
fn for_clients(saved: &str) -> Option<String> {
    pengine_tools::for_clients(pengine::Cib::parse(saved).ok()?.to_xml())
}

fn present<T>(result: io::Result<T>) -> io::Result<Option<T>> {
    match result {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        result => result.map(Some),
    }
}

/// Pacemaker's directory, and the user who owns it.
struct Files {
    directory: PathBuf,
    owner: Option<User>,
}

impl Files {
    fn owner(&self) -> Option<&User> {
        self.owner.as_ref().filter(|_| rustix::process::geteuid().is_root())
    }

    fn create_directory(&self) -> io::Result<()> {
        if self.directory.is_dir() {
            return Ok(());
        }
        folder::create(&self.directory, Access::Owner)?;
        self.owner().map_or(Ok(()), |user| chown(&self.directory, Some(user.id), Some(user.group)))
    }

    fn next_checkpoint(&self) -> io::Result<u32> {
        let text = present(fs::read(self.directory.join(SEQUENCE)))?.unwrap_or_default();
        Ok(String::from_utf8_lossy(&text).trim().parse().map_or(0, |number: u32| number % CHECKPOINTS))
    }

    /// A link keeps the time at which that configuration was written.
    fn keep_checkpoint(&self, number: u32) -> io::Result<()> {
        let checkpoint = self.directory.join(format!("cib-{number}.raw"));
        folder::remove(&checkpoint)?;
        folder::remove(&checkpoint.with_extension("raw.sig"))?;
        fs::hard_link(self.directory.join(CURRENT), checkpoint)
    }

    fn write(&self, name: &str, text: &str) -> io::Result<()> {
        let file = NewFile::with_mode(&self.directory.join(name), 0o600)?;
        self.owner().map_or(Ok(()), |user| fchown(file.as_file(), Some(user.id), Some(user.group)))?;
        file.write_parts(&[text.as_bytes()], Durability::Durable)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    struct Machine {
        root: tempfile::TempDir,
        file: PacemakerFile,
        store: Store,
    }

    fn configuration(epoch: u32) -> String {
        EMPTY.replace(" epoch=\"0\"", &format!(" epoch=\"{epoch}\""))
    }

    impl Machine {
        /// The daemon has saved the configurations 1 and 2.
        fn new() -> Self {
            let root = tempfile::tempdir().unwrap();
            let file = PacemakerFile { link: root.path().join("link"), corosync: root.path().join("corosync.conf") };
            std::os::unix::fs::symlink(root.path().join("cib"), &file.link).unwrap();
            fs::write(&file.corosync, "old").unwrap();
            let (store, _) = Store::open(root.path(), 10).unwrap();
            [1, 2, 2].into_iter().for_each(|epoch| file.update(&store, &configuration(epoch)));
            Self { root, file, store }
        }

        fn path(&self, name: &str) -> PathBuf {
            self.root.path().join("cib").join(name)
        }

        fn starts_with(&mut self, epoch: u32) -> bool {
            self.file.adopt(&mut self.store, Some(configuration(2))).unwrap().unwrap().contains(&format!(" epoch=\"{epoch}\""))
        }

        fn replace_corosync(&self) {
            fs::write(self.path("new"), "new").unwrap();
            fs::rename(self.path("new"), &self.file.corosync).unwrap();
        }
    }

    #[test]
    fn a_restored_checkpoint_is_used_at_the_next_start() {
        let mut machine = Machine::new();
        assert!(machine.starts_with(2) && !machine.path("cib-1.raw").exists());
        fs::copy(machine.path("cib-0.raw"), machine.path(CURRENT)).unwrap();
        assert!(machine.starts_with(3));
    }

    #[test]
    fn an_edit_by_hand_is_a_change_of_its_own() {
        let mut machine = Machine::new();
        let resources = r#"<resources><primitive id="web" class="lsb" type="web"/></resources>"#;
        fs::write(machine.path(CURRENT), configuration(2).replace("<resources/>", resources)).unwrap();
        assert!(machine.starts_with(3));
    }

    #[test]
    fn a_file_that_is_missing_damaged_or_not_recorded_changes_nothing() {
        let mut machine = Machine::new();
        let invalid = configuration(9).replace("<resources/>", r#"<resources><primitive id="web" class="lsb"/></resources>"#);
        for damage in ["", "<cib", "\0\0\0", &invalid] {
            fs::write(machine.path(CURRENT), damage).unwrap();
            assert!(machine.starts_with(2), "{damage:?}");
        }
        fs::write(machine.path(CURRENT), configuration(9)).unwrap();
        PacemakerFile::forget(&machine.store).unwrap();
        assert!(machine.starts_with(2));
        fs::remove_file(machine.path(CURRENT)).unwrap();
        assert!(machine.starts_with(2));
    }

    #[test]
    fn only_wiped_files_with_a_new_corosync_configuration_mean_a_destroyed_cluster() {
        for (is_wiped, is_replaced) in [(true, false), (false, true), (true, true)] {
            let machine = Machine::new();
            fs::remove_file(machine.path(CURRENT)).unwrap();
            if is_replaced {
                machine.replace_corosync();
            }
            if is_wiped {
                fs::remove_dir_all(machine.path("")).unwrap();
            }
            assert_eq!(machine.file.is_destroyed(&machine.store).unwrap(), is_wiped && is_replaced);
        }
    }
}
