//! A file for each pipe that a runner reads, by which the next runner finds the pipe again.

use std::collections::HashMap;
use std::os::fd::OwnedFd;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use std::{fs, io};

use rustix::fs::{Mode, OFlags};

use super::Origin;

/// Only a runner has one.
static FOLDER: OnceLock<PathBuf> = OnceLock::new();

/// Marks this process's pipes from now on. The folder must be another one in each boot.
pub(in crate::executor) fn mark_in(folder: PathBuf) {
    FOLDER.get_or_init(|| folder);
}

#[derive(Debug, Clone, Copy)]
pub(super) struct Mark {
    pub(super) inode: u64,
    runner: u32,
}

impl Mark {
    pub(super) fn own(inode: u64) -> Self {
        Self { inode, runner: std::process::id() }
    }

    /// The marks of other runners, the oldest pipe first.
    pub(super) fn of_others() -> io::Result<Vec<Self>> {
        let mut marks = Vec::new();
        for entry in FOLDER.get().map(fs::read_dir).transpose()?.into_iter().flatten() {
            let name = entry?.file_name();
            let numbers = name.to_str().and_then(|name| name.split_once('.'));
            marks.extend(
                numbers.and_then(|(inode, runner)| Some(Self { inode: inode.parse().ok()?, runner: runner.parse().ok()? })),
            );
        }
        marks.retain(|mark| mark.runner != std::process::id());
        marks.sort_by_key(|mark| mark.inode);
        Ok(marks)
    }

    fn path(self) -> Option<PathBuf> {
        Some(FOLDER.get()?.join(format!("{}.{}", self.inode, self.runner)))
    }

    pub(super) fn exists(self) -> bool {
        self.path().is_some_and(|path| path.exists())
    }

    pub(super) fn write(self, origin: &Origin) -> io::Result<()> {
        self.path().map_or(Ok(()), |path| fs::write(path, serde_json::to_vec(origin)?))
    }

    /// A runner may have died before it has written the text, and its pipe must be read all the same.
    pub(super) fn origin(self) -> io::Result<Origin> {
        Ok(serde_json::from_slice(&fs::read(self.path().unwrap_or_default())?).unwrap_or_default())
    }

    pub(super) fn remove(self) {
        // Another runner may have removed it.
        let _ = self.path().map(fs::remove_file);
    }

    /// Opens the pipe at one of its places in `/proc`. None if the process has closed it since.
    pub(super) fn open(self, place: &Path) -> Option<OwnedFd> {
        // The process may have put any file there, and opening a device can have effects. So the file is pinned and checked first.
        let pinned = rustix::fs::open(place, OFlags::PATH | OFlags::CLOEXEC, Mode::empty()).ok()?;
        let own = PathBuf::from(format!("/proc/self/fd/{}", std::os::fd::AsRawFd::as_raw_fd(&pinned)));
        inode_at(&own).filter(|&inode| inode == self.inode)?;
        rustix::fs::open(&own, OFlags::RDONLY | OFlags::NONBLOCK | OFlags::CLOEXEC, Mode::empty()).ok()
    }
}

/// Where processes have pipes open, by inode.
pub(super) fn open_pipes() -> io::Result<HashMap<u64, Vec<PathBuf>>> {
    let mut places: HashMap<u64, Vec<PathBuf>> = HashMap::new();
    for process in fs::read_dir("/proc")? {
        // It may be no process, have ended, or belong to another user.
        for place in fs::read_dir(process?.path().join("fd")).into_iter().flatten().flatten().map(|entry| entry.path()) {
            if let Some(inode) = inode_at(&place) {
                places.entry(inode).or_default().push(place);
            }
        }
    }
    Ok(places)
}

fn inode_at(place: &Path) -> Option<u64> {
    fs::read_link(place).ok()?.to_str()?.strip_prefix("pipe:[")?.strip_suffix(']')?.parse().ok()
}
