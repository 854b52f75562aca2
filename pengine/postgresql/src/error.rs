//! What can go wrong in a step.

use std::io;
use std::path::{Path, PathBuf};

use pengine_control::ClientError;

use crate::rule::history::InvalidHistory;
use crate::rule::position::{InvalidLsn, Lsn, Position};
use crate::settings::InvalidSettings;

/// The result of a step.
pub(crate) type Result<T, E = Error> = std::result::Result<T, E>;

/// Why a step has failed.
#[derive(Debug, thiserror::Error)]
#[allow(missing_docs)]
pub enum Error {
    #[error("{}: {source}", path.display())]
    File { path: PathBuf, source: io::Error },
    #[error("{} is damaged. 'pengine postgresql copy' repairs the instance", .0.display())]
    Damaged(PathBuf),
    #[error("{program} has failed: {message}")]
    Program { program: String, message: String },
    #[error("PostgreSQL could not start with these settings: {0}")]
    Unstartable(String),
    #[error("{0} has not answered in time")]
    Timeout(String),
    #[error("an answer can't be read: {0}")]
    Json(#[from] serde_json::Error),
    #[error(transparent)]
    History(#[from] InvalidHistory),
    #[error(transparent)]
    Lsn(#[from] InvalidLsn),
    #[error(transparent)]
    Settings(#[from] InvalidSettings),
    #[error(transparent)]
    Daemon(#[from] ClientError),
    #[error("the connection to the daemon is lost")]
    NoDaemon,
    #[error("can't act as the user '{name}': {reason}")]
    User { name: String, reason: String },
    #[error("{} has no valid WAL record", .0.display())]
    NoRecord(PathBuf),
    #[error("the WAL has a gap at {0}")]
    Gap(Lsn),
    #[error("the server's processes {0:?} have survived SIGKILL; its disk may hang")]
    Unstoppable(Vec<i32>),
    #[error("the server has ended: {0}")]
    ServerEnded(String),
    #[error("{} needs {needed_mb} MB of free space", path.display())]
    NoRoom { path: PathBuf, needed_mb: u64 },
    #[error("the server has been promoted or restarted outside the cluster")]
    Interference,
    #[error("a later primary has been elected")]
    Deposed,
    #[error("a majority of the members has not confirmed that this instance has all commits")]
    NotElected,
    #[error("the new timeline doesn't begin at {0}, so this instance needs a new copy")]
    WrongFork(Position),
    #[error("the primary is on another timeline than it has announced")]
    OtherTimeline,
    #[error("its data directory has been replaced by that of another database; 'pengine postgresql copy' repairs it")]
    OtherDatabase,
    #[error("{0}")]
    Refused(&'static str),
}

impl Error {
    /// Whether it says nothing about the instance, because only the daemon is away or slow.
    pub(crate) fn is_of_daemon(&self) -> bool {
        matches!(self, Self::Daemon(_) | Self::NoDaemon)
    }
}

/// Adds the path to an error of the system.
pub(crate) trait AtPath<T>: Sized {
    fn at(self, path: &Path) -> Result<T>;

    /// The same, but a missing file is no error.
    fn if_present(self, path: &Path) -> Result<Option<T>> {
        match self.at(path) {
            Err(Error::File { source, .. }) if source.kind() == io::ErrorKind::NotFound => Ok(None),
            result => result.map(Some),
        }
    }
}

impl<T, E: Into<io::Error>> AtPath<T> for Result<T, E> {
    fn at(self, path: &Path) -> Result<T> {
        self.map_err(|source| Error::File { path: path.to_owned(), source: source.into() })
    }
}
