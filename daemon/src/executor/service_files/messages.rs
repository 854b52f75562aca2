//! What the daemon and a reader say to each other, one line of JSON at a time. Both are always the same program.

use std::collections::BTreeSet;
use std::fmt;
use std::path::PathBuf;
use std::time::SystemTime;

use serde::{Deserialize, Serialize};

#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Request {
    pub tasks: Vec<Task>,
    /// The reader may use file systems that a service can unmount.
    pub may_enter_mounts: bool,
}

#[derive(Debug, Default, Serialize, Deserialize)]
pub(super) struct Reply {
    pub findings: Vec<(PathBuf, Finding)>,
    /// The tasks that lead into a mount which the reader was not to enter.
    pub postponed: Vec<Task>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(in super::super) struct Task {
    pub path: PathBuf,
    pub wanted: Wanted,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(in super::super) enum Wanted {
    /// The length of a regular file. For a directory, those of the files down to this depth.
    Lengths { depth: usize },
    /// The text that a log has gained since it had a length, or since a time.
    Gain {
        old: Option<Length>,
        since: SystemTime,
        /// Who has named this path. One who may read the file is enough.
        choosers: BTreeSet<Party>,
    },
    /// The denials of a period in a log of auditd, one in each line.
    Denials { since: SystemTime, until: SystemTime },
    /// The number in a pid file.
    Process,
    /// Whether it exists, and whether it may be run.
    Presence,
}

#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in super::super) enum Finding {
    Length(Length),
    Text(String),
    Process {
        id: i32,
        /// Who but root can have put that number there.
        writers: BTreeSet<Party>,
    },
    Present {
        is_executable: bool,
    },
    /// Where the file would be, with the symbolic links followed as far as they lead.
    Missing(PathBuf),
    /// The file was left alone, because this party can choose or change its path, but may not read it.
    Forbidden(Party),
}

/// How long a file was.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(in super::super) struct Length {
    pub inode: u64,
    pub bytes: u64,
}

/// Somebody who has a say in which file is read.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(in super::super) enum Party {
    User(u32),
    /// Any member of this group.
    Group(u32),
    Anybody,
}

impl Party {
    /// Whoever can change the configuration can run agents with all rights of the daemon.
    pub const CONFIGURATION: Self = Self::User(0);
}

impl fmt::Display for Party {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::User(id) => write!(out, "the user with id {id}"),
            Self::Group(id) => write!(out, "a member of the group with id {id}"),
            Self::Anybody => out.write_str("any user"),
        }
    }
}
