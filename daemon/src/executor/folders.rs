//! The folders that agents, and the executor for them, write to.
//!
//! Agents keep marks of running services, such as process files, in `HA_RSCTMP`. For root that is the agents' usual folder
//! (EXEC-20). Nothing that a call needs is written to the state folder's disk then, which may be full.

use std::fs::{self, DirBuilder};
use std::io;
use std::os::unix::fs::{DirBuilderExt as _, MetadataExt as _, PermissionsExt as _, chown, symlink};
use std::path::{Path, PathBuf};

use pengine_host::files::NewFile;
use pengine_node::digest::sha256;

use super::ExecutorSettings;
use super::process_info::ProcessInfo;
use crate::disk::RUNTIME_FOLDER;

/// The variable with the folder of marks.
pub(super) const MARKS: &str = "HA_RSCTMP";
/// Where agents keep marks if nobody tells them another place.
const USUAL_MARKS: &str = "/run/resource-agents";
/// The mode that the package of the agents gives that folder.
const MARKS_MODE: u32 = 0o1755;
/// In the agents' state folder: the folder of marks, or a link to it.
const OWN_MARKS: &str = "rsctmp";
/// In the agents' state folder: the former folder of marks, until the next boot.
const FORMER_MARKS: &str = "rsctmp.before";

/// The folder of marks.
pub(super) fn marks(settings: &ExecutorSettings) -> PathBuf {
    let given = std::env::var_os(MARKS).map(PathBuf::from).filter(|folder| folder.is_absolute());
    given.unwrap_or_else(|| if settings.private { own_marks(settings) } else { USUAL_MARKS.into() })
}

/// The place of marks in the state folder. Earlier versions told it to all agents.
pub(super) fn own_marks(settings: &ExecutorSettings) -> PathBuf {
    settings.state.join(OWN_MARKS)
}

/// The folder for files about running calls. Only daemons with this state folder use it, and only their user can read it.
pub(super) fn of_calls(settings: &ExecutorSettings) -> PathBuf {
    let owner = sha256(settings.state.as_os_str().as_encoded_bytes());
    marks(settings).join(format!(".pengined-{owner:.16}"))
}

/// The folder in which runners mark the pipes of services. In another boot, the same numbers would stand for other pipes.
pub(super) fn of_pipes(settings: &ExecutorSettings) -> io::Result<PathBuf> {
    let folder = of_calls(settings).join(format!("pipes-{:.16}", sha256(boot()?.as_bytes())));
    fs::create_dir_all(&folder).map(|()| folder)
}

/// Creates all folders.
pub(super) fn prepare(settings: &ExecutorSettings) -> io::Result<()> {
    prepare_state(&settings.state)?;
    prepare_marks(&settings.state, &marks(settings))?;
    create_private(&super::call_record::folder(settings))
}

/// Creates the folders of calls again, in case somebody has cleaned them away.
pub(super) fn restore(settings: &ExecutorSettings) -> io::Result<()> {
    create_marks(&marks(settings))?;
    create_private(&super::call_record::folder(settings))?;
    of_pipes(settings)?;
    super::agent_log::prepare(settings, true)
}

pub(super) fn create_private(folder: &Path) -> io::Result<()> {
    DirBuilder::new().recursive(true).mode(0o700).create(folder)
}

fn create_marks(marks: &Path) -> io::Result<()> {
    if marks.is_dir() {
        return Ok(());
    }
    fs::create_dir_all(marks)?;
    fs::set_permissions(marks, fs::Permissions::from_mode(MARKS_MODE))
}

/// Prepares the agents' state folder. Files from before a reboot are removed, because agents would believe them.
fn prepare_state(state: &Path) -> io::Result<()> {
    let (mark, boot) = (state.join("boot"), boot()?);
    let marked = read_if_present(&mark)?;
    let directories = ["run", "lock", "lib"].map(|name| state.join(name));
    if marked.as_ref().is_some_and(|before| *before != boot) {
        // The daemon's records of running services are beside them, and nothing runs any more. A link is not followed.
        let others = [OWN_MARKS, FORMER_MARKS, "instances", RUNTIME_FOLDER].map(|name| state.join(name));
        for directory in directories.iter().chain(&others) {
            unless_missing(fs::remove_dir_all(directory))?;
        }
    }
    // Earlier versions kept the logs of agents there, for all to read.
    unless_missing(fs::remove_dir_all(state.join("log")))?;
    for directory in &directories {
        fs::create_dir_all(directory)?;
    }
    if marked.as_ref() == Some(&boot) {
        return Ok(());
    }
    // A half-written mark would look like that of an earlier boot, and everything would be removed.
    NewFile::with_mode(&mark, 0o644).and_then(|file| file.write(&boot)).or_else(|error| {
        tracing::warn!("the present boot can't be marked in {}: {error}", mark.display());
        // The mark of an earlier boot must not stay either.
        unless_missing(fs::remove_file(&mark))
    })
}

/// Creates the folder of marks, and takes over those in the state folder. A link takes their place: running services may
/// still use the old paths, and an earlier version of the daemon finds the marks there.
fn prepare_marks(state: &Path, marks: &Path) -> io::Result<()> {
    create_marks(marks)?;
    let (own, former) = (state.join(OWN_MARKS), state.join(FORMER_MARKS));
    let real_marks = fs::canonicalize(marks)?;
    if fs::canonicalize(&own).is_ok_and(|real_own| real_own == real_marks) {
        return Ok(());
    }
    if fs::symlink_metadata(&own).is_ok_and(|own| own.is_dir()) {
        // If the daemon ends before the folder is renamed, the next one does it all again.
        for entry in fs::read_dir(&own)? {
            let name = entry?.file_name();
            unless_missing(take_over(&own.join(&name), &former.join(&name), &marks.join(&name)))?;
        }
        unless_missing(fs::remove_dir_all(&former))?;
        fs::rename(&own, &former)?;
    }
    if let Err(error) = unless_missing(fs::remove_file(&own)).and_then(|()| symlink(marks, &own)) {
        tracing::warn!("{} can't be made a link to {}: {error}", own.display(), marks.display());
    }
    Ok(())
}

/// Copies a file. Folders and sockets may be in use and would break by that, so they get a link to where they will be.
fn take_over(old: &Path, renamed: &Path, new: &Path) -> io::Result<()> {
    let found = fs::symlink_metadata(old)?;
    // What is there under the same name is from another cluster manager, and older.
    match fs::symlink_metadata(new) {
        Ok(stale) if stale.is_dir() => fs::rename(new, new.with_extension(uuid::Uuid::new_v4().to_string()))?,
        _ => unless_missing(fs::remove_file(new))?,
    }
    if !found.is_file() {
        return symlink(renamed, new);
    }
    fs::copy(old, new)?;
    fs::File::open(new)?.set_modified(found.modified()?)?;
    chown(new, Some(found.uid()), Some(found.gid()))
}

fn read_if_present(path: &Path) -> io::Result<Option<String>> {
    match fs::read(path) {
        Ok(bytes) => Ok(Some(String::from_utf8_lossy(&bytes).into_owned())),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(io::Error::new(error.kind(), format!("{}: {error}", path.display()))),
    }
}

pub(super) fn unless_missing(done: io::Result<()>) -> io::Result<()> {
    done.or_else(|error| if error.kind() == io::ErrorKind::NotFound { Ok(()) } else { Err(error) })
}

/// A text that changes with each start of the machine, or of the container.
/// A wrong text would remove the records of running services.
pub(crate) fn boot() -> io::Result<String> {
    let machine = read_if_present(Path::new("/proc/sys/kernel/random/boot_id"))?.unwrap_or_default();
    let first_process = ProcessInfo::of(1).map_or(0, |info| info.started);
    Ok(format!("{} {first_process}\n", machine.trim()))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::os::unix::net::{UnixListener, UnixStream};

    use super::*;

    #[test]
    fn a_reboot_removes_runtime_files() {
        let folder = tempfile::tempdir().unwrap();
        let kept = ["instances", RUNTIME_FOLDER].map(|name| folder.path().join(name));
        prepare_state(folder.path()).unwrap();
        kept.iter().for_each(|path| fs::create_dir(path).unwrap());
        prepare_state(folder.path()).unwrap();
        assert!(kept.iter().all(|path| path.exists()));
        fs::write(folder.path().join("boot"), "an earlier one").unwrap();
        prepare_state(folder.path()).unwrap();
        assert!(!kept.iter().any(|path| path.exists()));
    }

    /// A state folder as an earlier version left it, with the mark `web.pid`.
    fn earlier_state(folder: &Path) -> (PathBuf, PathBuf) {
        let state = folder.join("state");
        prepare_state(&state).unwrap();
        fs::create_dir_all(state.join("rsctmp/db")).unwrap();
        fs::write(state.join("rsctmp/web.pid"), "7").unwrap();
        (state, folder.join("run/resource-agents"))
    }

    fn start(state: &Path, marks: &Path) {
        prepare_state(state).unwrap();
        prepare_marks(state, marks).unwrap();
    }

    /// EXEC-20: services that run during an upgrade keep their marks, under the old and the new paths.
    #[test]
    fn marks_of_an_earlier_version_are_taken_over_once() {
        let folder = tempfile::tempdir().unwrap();
        let (state, marks) = earlier_state(folder.path());
        let _service = UnixListener::bind(state.join("rsctmp/db/socket")).unwrap();
        start(&state, &marks);
        for place in [&marks, &state.join("rsctmp")] {
            assert_eq!(fs::read_to_string(place.join("web.pid")).unwrap(), "7");
            UnixStream::connect(place.join("db/socket")).unwrap();
        }
        assert_eq!(fs::metadata(&marks).unwrap().mode() & 0o7777, 0o1755);
        fs::remove_file(state.join("rsctmp/web.pid")).unwrap();
        start(&state, &marks);
        assert!(!marks.join("web.pid").exists());
    }

    #[test]
    fn a_reboot_brings_back_no_marks_and_removes_none_of_others() {
        let folder = tempfile::tempdir().unwrap();
        let (state, marks) = earlier_state(folder.path());
        for _ in 0..2 {
            fs::write(state.join("boot"), "an earlier one").unwrap();
            start(&state, &marks);
            assert!(!marks.join("web.pid").exists());
            fs::File::create_new(marks.join(uuid::Uuid::new_v4().to_string())).unwrap();
        }
        assert_eq!(fs::read_dir(&marks).unwrap().count(), 2);
    }

    #[test]
    fn a_mark_of_the_boot_that_can_not_be_read_is_an_error() {
        let state = tempfile::tempdir().unwrap();
        symlink("boot", state.path().join("boot")).unwrap();
        assert!(prepare_state(state.path()).is_err());
    }
}
