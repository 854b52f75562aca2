//! Why a controller refuses something.

use pengine::audit::Shortage;
use pengine::config::{ConfigError, MistakeKind};
use pengine_control::Refusal;

use super::JobId;
use crate::rejection::Rejection;

/// Why a controller refuses something. It has changed nothing then.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum Error {
    /// The configuration has no node with this name.
    #[error("there is no node '{0}'")]
    UnknownNode(String),
    /// The configuration has no resource with this name.
    #[error("there is no resource '{0}'")]
    UnknownResource(String),
    /// No constraint names this ticket.
    #[error("no resource needs the ticket '{0}'")]
    UnknownTicket(String),
    /// The node with this name isn't online.
    #[error("{0} is not online")]
    Offline(String),
    /// This controller has not given out the job.
    #[error("this controller did not issue {0}")]
    UnknownJob(JobId),
    /// The job has a result already, has timed out, or its node is gone. This happens in a healthy program, so just log it.
    #[error("{0} is closed: it has a result already, has timed out, or its node is gone")]
    ClosedJob(JobId),
    /// The outcome doesn't fit the job, which stays open.
    #[error(
        "this outcome doesn't fit {0}: a monitor finds Running, Promoted or Stopped, only a migration can be Refused, and other work is Done"
    )]
    WrongOutcome(JobId),
    /// The change would give the configuration an error.
    #[error(transparent)]
    Config(#[from] ConfigError),
    /// The change can't be made now, for this reason.
    #[error("{0}")]
    Refused(String),
    /// These resources would stop, and the change was to be made [unless others stop](super::Change::unless_others_stop).
    #[error("nothing was changed, because {} would stop", .0.join(", "))]
    WouldStop(Vec<String>),
    /// The change was to be made only [if it fits](super::Change::if_it_fits) or [survives a loss](super::Change::if_it_survives).
    #[error("nothing was changed, because {0}")]
    NotAdmitted(Shortage),
    /// The bytes are no saved controller, or they are damaged.
    #[error("this data is not a saved controller, or is damaged; create a new controller from the configuration")]
    Damaged,
    /// A newer version of this crate has saved the controller, in a format that this one doesn't know.
    #[error(
        "a newer version of pengine has saved this controller, in a format that this version can't read. Restore it with that \
         version, or make a new controller from Controller::saved_config"
    )]
    OtherVersion,
}

/// What a caller can do about an [`Error`]. An HTTP API can choose its status by this.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ErrorKind {
    /// Something with that name doesn't exist.
    NotFound,
    /// The request is wrong, whatever the state of the cluster is.
    Invalid,
    /// The request doesn't fit the present state of the cluster.
    Conflict,
    /// Saved bytes can't be read.
    Unreadable,
}

impl Error {
    /// Its kind. For [`Error::Config`], [`ConfigError::mistakes`] says more.
    #[must_use]
    pub fn kind(&self) -> ErrorKind {
        match self {
            Self::UnknownNode(_) | Self::UnknownResource(_) | Self::UnknownTicket(_) | Self::UnknownJob(_) => ErrorKind::NotFound,
            Self::Config(error) if error.mistakes.iter().all(|mistake| mistake.kind == MistakeKind::Unknown) => {
                ErrorKind::NotFound
            }
            Self::Config(_) | Self::WrongOutcome(_) => ErrorKind::Invalid,
            Self::Offline(_) | Self::ClosedJob(_) | Self::Refused(_) | Self::WouldStop(_) | Self::NotAdmitted(_) => {
                ErrorKind::Conflict
            }
            Self::Damaged | Self::OtherVersion => ErrorKind::Unreadable,
        }
    }

    pub(super) fn refused(reason: impl ToString) -> Self {
        Self::Refused(reason.to_string())
    }

    pub(super) fn of(rejection: Rejection) -> Self {
        if let Some(text) = rejection.text_for_programs() {
            return Self::Refused(text);
        }
        match rejection.into() {
            Refusal::Unknown { what, id, .. } if what == "node" => Self::UnknownNode(id),
            Refusal::Unknown { what, id, .. } if what == "resource" => Self::UnknownResource(id),
            Refusal::Invalid { reason } => Self::Refused(reason),
            other => Self::refused(other),
        }
    }
}
