//! A client that waits for each answer.

mod waiting;

use std::io::{BufRead, BufReader, ErrorKind, Write};
use std::os::unix::net::UnixStream;
use std::path::{Path, PathBuf};
use std::time::Duration;

use serde::Serialize;

use self::waiting::{HeldUp, Waiting};
use crate::{Event, NamedUser, Refusal, Reply, ReplyDetails, Request, RequestOptions, USER_VARIABLE, WithFields};

/// A connection to a daemon.
#[derive(Debug)]
pub struct Client {
    stream: BufReader<UnixStream>,
    path: PathBuf,
    waiting: Option<Waiting>,
    user: NamedUser,
}

/// The reason why a request failed.
#[derive(Debug, thiserror::Error)]
pub enum ClientError {
    /// No daemon answers at this socket.
    #[error("can't reach the daemon at {}: {source}; is pengined running, and does --socket name its socket?", path.display())]
    Unreachable {
        /// The socket's path.
        path: PathBuf,
        /// The error of the operating system.
        source: std::io::Error,
    },
    /// The user may not use the daemon's socket.
    #[error(
        "you are not allowed to use the daemon's socket at {}; only root and the members of the daemon's groups (--group and \
         --read-group) may use it",
        path.display()
    )]
    NotAllowed {
        /// The socket's path.
        path: PathBuf,
    },
    /// The connection broke, or the client has given it up.
    #[error("{}", broken_text(path, source))]
    Broken {
        /// The socket's path.
        path: PathBuf,
        /// The error of the operating system.
        source: std::io::Error,
    },
    /// The daemon doesn't answer in time.
    #[error(
        "the daemon at {} has not answered for {} seconds; it may be hung, suspended or overloaded. See its log, and \
         'systemctl status pengined'",
        path.display(),
        patience.as_secs()
    )]
    Silent {
        /// The socket's path.
        path: PathBuf,
        /// How long the client has waited.
        patience: Duration,
    },
    /// This version can't read the answer.
    #[error("the daemon's answer is not understood: {0}; check that this program and the daemon have the same version")]
    NotUnderstood(#[from] serde_json::Error),
    /// The answer doesn't belong to the request.
    #[error("the daemon's answer doesn't match the request: {0:?}; check that this program and the daemon have the same version")]
    OffTopic(Box<Reply>),
    /// The daemon refused the request.
    #[error(transparent)]
    Refused(#[from] Refusal),
}

fn broken_text(path: &Path, source: &std::io::Error) -> String {
    match source.get_ref() {
        Some(cause) if cause.is::<HeldUp>() => cause.to_string(),
        _ => format!("the connection to the daemon at {} broke: {source}", path.display()),
    }
}

/// Exit statuses of programs that use the daemon.
pub mod exit_status {
    /// The request is invalid or can't be carried out.
    pub const FAILED: u8 = 1;
    /// The command line is wrong.
    pub const USAGE: u8 = 64;
    /// The user may not do this.
    pub const NOT_ALLOWED: u8 = 77;
    /// The daemon can't be reached, or the connection broke.
    pub const DISCONNECTED: u8 = 102;
    /// There is no such node, resource, attribute or section.
    pub const NO_SUCH: u8 = 105;
    /// The change may or may not take effect.
    pub const OUTCOME_UNKNOWN: u8 = 112;
}

impl ClientError {
    /// The exit status of a program that fails with this error.
    #[must_use]
    pub fn exit_status(&self) -> u8 {
        match self {
            Self::Unreachable { .. } | Self::Broken { .. } | Self::Silent { .. } => exit_status::DISCONNECTED,
            Self::NotAllowed { .. } | Self::Refused(Refusal::NotAllowed) => exit_status::NOT_ALLOWED,
            Self::Refused(Refusal::Unknown { .. }) => exit_status::NO_SUCH,
            Self::Refused(refusal) if refusal.is_uncertain() => exit_status::OUTCOME_UNKNOWN,
            Self::NotUnderstood(_) | Self::OffTopic(_) | Self::Refused(_) => exit_status::FAILED,
        }
    }
}

impl Client {
    /// Connects to the daemon that listens at a path.
    ///
    /// If the environment variable `CIB_user` names a user, that user's access control lists apply to all requests. The daemon ignores
    /// the name unless the process could also make a [`Request::OnBehalf`] for somebody else.
    ///
    /// # Errors
    ///
    /// [`ClientError::Unreachable`] and [`ClientError::NotAllowed`].
    pub fn connect(path: &Path) -> Result<Self, ClientError> {
        let stream = UnixStream::connect(path).map_err(|source| match source.kind() {
            ErrorKind::PermissionDenied => ClientError::NotAllowed { path: path.to_owned() },
            _ => ClientError::Unreachable { path: path.to_owned(), source },
        })?;
        // A name that is no valid text must not count as none.
        let named = std::env::var_os(USER_VARIABLE).filter(|name| !name.is_empty());
        let user = NamedUser { for_user: named.map(|name| name.to_string_lossy().into_owned()) };
        Ok(Self { stream: BufReader::new(stream), path: path.to_owned(), waiting: None, user })
    }

    /// Names a user in place of the one in the environment.
    #[doc(hidden)]
    pub fn act_for(&mut self, user: &str) {
        self.user.for_user = Some(user.to_owned());
    }

    /// Limits how long the client waits for each answer. Without a limit it waits forever.
    ///
    /// # Errors
    ///
    /// [`ClientError::Broken`] if the limit is zero.
    pub fn set_patience(&mut self, patience: Option<Duration>) -> Result<(), ClientError> {
        let stream = self.stream.get_ref();
        let set = stream.set_read_timeout(patience).and_then(|()| stream.set_write_timeout(patience));
        set.map_err(|source| self.broken(source))
    }

    /// Sends a request and waits for the answer. A refusal is an error.
    ///
    /// # Errors
    ///
    /// All errors except those of [`Client::connect`].
    pub fn ask(&mut self, request: &Request) -> Result<Reply, ClientError> {
        reply_in(&self.exchange_lines(request)?)
    }

    /// Like [`Client::ask`], with further fields in the request and in the reply.
    ///
    /// # Errors
    ///
    /// As [`Client::ask`].
    pub fn ask_with(&mut self, request: &Request, options: &RequestOptions) -> Result<(Reply, ReplyDetails), ClientError> {
        let line = self.exchange_lines(&WithFields { message: request, fields: options })?;
        Ok((reply_in(&line)?, serde_json::from_str(&line)?))
    }

    fn exchange_lines(&mut self, request: &impl Serialize) -> Result<String, ClientError> {
        let mut line = serde_json::to_string(&WithFields { message: request, fields: &self.user })?;
        line.push('\n');
        self.stream.get_mut().write_all(line.as_bytes()).map_err(|source| self.broken(source))?;
        if let Some(waiting) = self.waiting {
            self.await_answer(waiting)?;
        }
        self.line()
    }

    /// Waits for the next event. Send [`Request::Follow`] first.
    ///
    /// # Errors
    ///
    /// [`ClientError::Broken`] and [`ClientError::NotUnderstood`].
    pub fn next_event(&mut self) -> Result<Event, ClientError> {
        Ok(serde_json::from_str(&self.line()?)?)
    }

    fn line(&mut self) -> Result<String, ClientError> {
        let mut line = String::new();
        match self.stream.read_line(&mut line) {
            Ok(0) => Err(self.broken(ErrorKind::UnexpectedEof.into())),
            Ok(_) => Ok(line),
            Err(source) => Err(self.broken(source)),
        }
    }

    fn broken(&self, source: std::io::Error) -> ClientError {
        let path = self.path.clone();
        match (source.kind(), self.stream.get_ref().read_timeout()) {
            (ErrorKind::WouldBlock | ErrorKind::TimedOut, Ok(Some(patience))) => ClientError::Silent { path, patience },
            _ => ClientError::Broken { path, source },
        }
    }
}

fn reply_in(line: &str) -> Result<Reply, ClientError> {
    match serde_json::from_str(line)? {
        Reply::Refused(refusal) => Err(refusal.into()),
        reply => Ok(reply),
    }
}
