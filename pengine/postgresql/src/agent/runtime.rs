//! What the runs of the agent remember from a start to a stop. The file is there exactly while the instance is active.

use std::fs;
use std::path::PathBuf;

use serde::{Deserialize, Serialize};

use crate::clock::{Attempts, Moment};
use crate::error::{AtPath, Result};
use crate::files;
use crate::instance::Instance;
use crate::rule::election::Claim;
use crate::rule::members::Members;
use crate::rule::position::{Lsn, Timeline};
use crate::server::control::Limits;
use crate::server::sql::Connection;

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Identity {
    pub(super) node: String,
    /// The addresses at which replicas reach this node.
    pub(super) hosts: Vec<String>,
}

/// The promotion score. Safety never rests on it; it only tells the cluster whom to try.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Score {
    #[default]
    Unfit,
    /// It could be the primary, but has crashed as one, or is short of room.
    LastResort,
    Candidate,
    Primary,
}

impl Score {
    pub(super) fn value(self) -> &'static str {
        match self {
            Self::Unfit => "-INFINITY",
            Self::LastResort => "10",
            Self::Candidate => "100",
            Self::Primary => "1000",
        }
    }
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Runtime {
    pub(super) identity: Identity,
    pub(super) score: Score,
    /// From just before a promotion until the demotion.
    pub(super) term: Option<Term>,
    /// The primary that the configuration file names.
    pub(super) attachment: Option<Attachment>,
    /// From before the file names a primary, until the WAL receiver is known to be gone.
    pub(super) may_receive: bool,
    pub(super) is_reload_due: bool,
    pub(super) launch: Launch,
    pub(super) claim: Option<Claim>,
    /// The candidate that has this instance's promise.
    pub(super) vote: Option<String>,
    /// A monitor has reported a failure, so the server gets no time to shut down. It ends when the instance streams or is promoted.
    pub(super) has_failed: bool,
    /// Since when the instance has neither streamed nor been a primary that can commit.
    pub(super) idle_since: Option<Moment>,
    pub(super) launches: Attempts,
    pub(super) repairs: Attempts,
    pub(super) claims: Attempts,
}

/// The time of a primary.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Term {
    /// The members for which commits wait.
    pub(super) counted: Members,
    /// A place in the WAL after which all commits have waited for them.
    pub(super) counted_from: Option<Lsn>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Attachment {
    pub(super) timeline: Timeline,
    pub(super) connection: Connection,
}

/// The last start of the server.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Launch {
    pub(super) at: Moment,
    /// The values that the server has, and those that its configuration has. A standby may need more.
    pub(super) limits: Limits,
    pub(super) configured: Limits,
    /// It has come up, and the agent has not stopped it. So its end is a crash.
    pub(super) is_up: bool,
    /// How far the WAL is known to be without a gap.
    pub(super) verified: Option<Lsn>,
    /// Why it could not be started.
    pub(super) failure: Option<String>,
}

impl Runtime {
    pub(super) fn new(identity: Identity) -> Self {
        Self { identity, ..Self::default() }
    }

    fn path(instance: &Instance) -> PathBuf {
        instance.run_path("runtime.json")
    }

    pub(super) fn read(instance: &Instance) -> Result<Option<Self>> {
        let path = Self::path(instance);
        Ok(fs::read(&path).if_present(&path)?.map(|bytes| serde_json::from_slice(&bytes)).transpose()?)
    }

    pub(super) fn write(&self, instance: &Instance) -> Result<()> {
        files::replace(&Self::path(instance), serde_json::to_vec(self)?)
    }

    pub(super) fn remove(instance: &Instance) -> Result<()> {
        files::remove(&Self::path(instance))
    }
}
