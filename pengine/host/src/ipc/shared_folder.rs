//! The folder of a connection in shared memory (SVC-12).
//!
//! Its control file stays locked as long as the connection lives. So the next service knows which folders are left over.

use std::fs::{self, DirBuilder, File, OpenOptions, Permissions};
use std::io;
use std::os::unix::fs::{DirBuilderExt as _, OpenOptionsExt as _, PermissionsExt as _, chown};
use std::path::{Path, PathBuf};

use rustix::fs::{FlockOperation, Mode, OFlags, flock};

use super::Client;

const SHARED_MEMORY: &str = "/dev/shm";

/// How large a control file is. The client counts in it.
const CONTROL_SIZE: u64 = 24;

/// Who may write to the control file, beside root and this process's user.
#[derive(Debug, Clone, Copy)]
pub enum Grantee {
    /// The members of a group, if there is one.
    Group(Option<u32>),
    /// The client's user. Only root can give a file to another user.
    Client,
}

/// The folder of a connection. It is removed when this is dropped.
#[derive(Debug)]
pub(super) struct SharedFolder {
    path: PathBuf,
    control: PathBuf,
    _lock: File,
}

fn control_name(service: &str) -> String {
    format!("qb-control-{service}")
}

impl SharedFolder {
    pub(super) fn create(service: &str, client: Client, grantee: Grantee) -> io::Result<Self> {
        let random: String = std::iter::repeat_with(fastrand::alphanumeric).take(6).collect();
        let name = format!("qb-{}-{}-{}-{random}", std::process::id(), client.pid, client.connection);
        let path = Path::new(SHARED_MEMORY).join(name);
        DirBuilder::new().mode(0o700).create(&path)?;
        let control = path.join(control_name(service));
        match Self::fill(&path, &control, client, grantee) {
            Ok(lock) => Ok(Self { path, control, _lock: lock }),
            Err(error) => {
                remove(&path);
                Err(error)
            }
        }
    }

    fn fill(path: &Path, control: &Path, client: Client, grantee: Grantee) -> io::Result<File> {
        let file = OpenOptions::new().write(true).create_new(true).mode(0o600).open(control)?;
        file.set_len(CONTROL_SIZE)?;
        flock(&file, FlockOperation::NonBlockingLockExclusive)?;
        let folder_mode = match grantee {
            Grantee::Client => chown(control, Some(client.uid), None).map(|()| 0o711)?,
            Grantee::Group(group) => {
                // Only root can give files to a group that it isn't in. Pacemaker's own user is in this one.
                if group.is_some() {
                    chown(control, None, group)?;
                    chown(path, None, group)?;
                }
                fs::set_permissions(control, Permissions::from_mode(0o660)).map(|()| 0o770)?
            }
        };
        fs::set_permissions(path, Permissions::from_mode(folder_mode))?;
        Ok(file)
    }

    pub(super) fn path(&self) -> &Path {
        &self.path
    }

    /// The path of the control file.
    pub(super) fn control(&self) -> &Path {
        &self.control
    }
}

impl Drop for SharedFolder {
    fn drop(&mut self) {
        remove(&self.path);
    }
}

/// Removes a folder. One that can't be removed does no harm, and the next service tries again.
fn remove(folder: &Path) {
    let _ = fs::remove_dir_all(folder);
}

/// Removes the folders that a service of this name has left, because it was killed.
pub fn remove_leftovers(service: &str) {
    for entry in fs::read_dir(SHARED_MEMORY).into_iter().flatten().flatten() {
        let folder = entry.path();
        if entry.file_name().to_str().is_some_and(|name| is_left_over(service, name, &folder)) {
            remove(&folder);
        }
    }
}

/// Whether the folder belongs to a service of this name that has ended.
fn is_left_over(service: &str, name: &str, folder: &Path) -> bool {
    let owner = name.strip_prefix("qb-").and_then(|rest| rest.split('-').next()?.parse::<u32>().ok());
    let Some(owner) = owner else { return false };
    // Every user can make such a folder, with a pipe or a link in it.
    let flags = OFlags::RDONLY | OFlags::NONBLOCK | OFlags::NOFOLLOW | OFlags::CLOEXEC;
    let Ok(control) = rustix::fs::open(folder.join(control_name(service)), flags, Mode::empty()) else { return false };
    // Pacemaker's own daemons lock nothing, so their process must be gone. A service in a container has a process that can't be seen
    // from here, but its lock can.
    let is_running = owner != std::process::id() && Path::new("/proc").join(owner.to_string()).exists();
    !is_running && flock(&control, FlockOperation::NonBlockingLockExclusive).is_ok()
}
