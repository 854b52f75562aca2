//! Follows a path one step at a time. So it is known who could have changed it, and no step leads into a mount by surprise.

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::fs::{File, Metadata};
use std::io;
use std::os::unix::ffi::OsStringExt as _;
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};

use rustix::fs::{CWD, Mode, OFlags, openat, readlinkat};

use super::messages::Party;
use super::rights;

/// How many symbolic links a path may have, as in the kernel.
const MOST_LINKS: usize = 40;

/// Why a file is not read.
#[derive(Debug)]
pub(super) enum Obstacle {
    /// Nothing is at this place, to which its path leads.
    Missing(PathBuf),
    /// It is no regular file, or the system refuses.
    Unreadable,
    ClosedMount,
    /// This party can choose or change its path, but may not read it.
    Forbidden(Party),
}

impl From<io::Error> for Obstacle {
    fn from(_: io::Error) -> Self {
        Self::Unreadable
    }
}

/// The end of a path.
#[derive(Debug)]
pub(super) struct Found {
    /// It stays the same file whatever happens to the path, and can't be read.
    pub handle: File,
    pub metadata: Metadata,
    /// The path without symbolic links.
    pub place: PathBuf,
    /// Who but root can make the path lead elsewhere.
    pub changers: BTreeSet<Party>,
    /// The modes of all directories on the way let anybody pass.
    is_reachable_for_all: bool,
}

/// Takes a handle, which opens no device and waits for no pipe.
fn step(directory: impl std::os::fd::AsFd, name: &Path) -> io::Result<(File, Metadata)> {
    let handle = File::from(openat(directory, name, OFlags::PATH | OFlags::NOFOLLOW | OFlags::CLOEXEC, Mode::empty())?);
    handle.metadata().map(|metadata| (handle, metadata))
}

/// The steps of a path, the first one last.
fn steps(path: &Path) -> impl Iterator<Item = PathBuf> {
    path.iter().rev().filter(|name| *name != ".").map(PathBuf::from)
}

/// `closed` has the mount points that must not be touched.
pub(super) fn walk(path: &Path, closed: &BTreeSet<PathBuf>) -> Result<Found, Obstacle> {
    let (handle, metadata) = step(CWD, Path::new("/"))?;
    let mut found = Found { handle, metadata, place: "/".into(), changers: BTreeSet::new(), is_reachable_for_all: true };
    let (mut rest, mut links) = (Vec::from_iter(steps(path)), 0);
    while let Some(name) = rest.pop() {
        let place =
            if name == Path::new("..") { found.place.parent().unwrap_or(&found.place).into() } else { found.place.join(&name) };
        if closed.contains(&place) {
            return Err(Obstacle::ClosedMount);
        }
        let (handle, metadata) = match step(&found.handle, &name) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => {
                return Err(Obstacle::Missing(std::iter::once(&place).chain(rest.iter().rev()).collect()));
            }
            stepped => stepped?,
        };
        if name.is_relative() {
            found.changers.extend(rights::replacers(&found.handle, &found.metadata, &metadata));
            found.is_reachable_for_all &= Mode::from_raw_mode(found.metadata.mode()).contains(Mode::XOTH);
        }
        if !metadata.is_symlink() {
            found = Found { handle, metadata, place, ..found };
        } else if links < MOST_LINKS {
            links += 1;
            let target = readlinkat(&handle, "", Vec::new()).map_err(io::Error::from)?;
            rest.extend(steps(Path::new(&OsString::from_vec(target.into_bytes()))));
        } else {
            return Err(Obstacle::Unreadable);
        }
    }
    Ok(found)
}

impl Found {
    /// Opens a regular file, if one of those who have named the path may read it, and all who can change the path.
    pub fn open_for(&self, choosers: &BTreeSet<Party>) -> Result<File, Obstacle> {
        if !self.metadata.is_file() {
            return Err(Obstacle::Unreadable);
        }
        if let Some(&changer) = self.changers.iter().find(|&&changer| !self.is_readable_for(changer)) {
            return Err(Obstacle::Forbidden(changer));
        }
        if !choosers.iter().any(|&chooser| self.is_readable_for(chooser)) {
            return Err(Obstacle::Forbidden(choosers.first().copied().unwrap_or(Party::Anybody)));
        }
        Ok(self.open()?)
    }

    fn open(&self) -> io::Result<File> {
        // A lease on the file would make this wait.
        let flags = OFlags::RDONLY | OFlags::NONBLOCK | OFlags::CLOEXEC;
        Ok(openat(CWD, rights::path_of(&self.handle), flags, Mode::empty())?.into())
    }

    fn is_readable_for(&self, party: Party) -> bool {
        let identity = |metadata: &Metadata| (metadata.dev(), metadata.ino());
        let can_reach = || step(CWD, &self.place).is_ok_and(|(_, reached)| identity(&reached) == identity(&self.metadata));
        let is_public = || self.is_reachable_for_all && Mode::from_raw_mode(self.metadata.mode()).contains(Mode::ROTH);
        // The kernel knows all about groups and access control lists, so it is asked where that is possible.
        rights::is_trusted(party) || rights::try_as(party, || can_reach() && self.open().is_ok()).unwrap_or_else(is_public)
    }
}
