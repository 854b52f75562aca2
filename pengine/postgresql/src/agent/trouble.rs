//! What an instance has to say in `pengine status`. The texts have no figure that keeps changing, because each change goes to all nodes.

use std::path::PathBuf;

use crate::error::Error;
use crate::instance::RESERVE;
use crate::rule::members::Members;

/// Why an instance can't do its part.
#[derive(Debug)]
pub(super) enum Problem {
    Error(Error),
    /// The server doesn't come up.
    Down(String),
    Refusing(String),
    Unprepared,
    ForeignData,
    Rewinding,
    Copying,
    RepairFailed(String),
    CatchingUp,
    NotStreaming(String),
    /// The primary that the cluster names has been replaced.
    DeposedPrimary(String),
    NoRoom,
    /// There is no primary, because these members don't vote.
    NoMajority(Members),
    NoDatabase,
    /// The primary can't commit without some of these members.
    CommitsWait(Members),
}

/// What an administrator should know.
#[derive(Debug)]
pub(super) enum Note {
    PendingRestart(Vec<String>),
    Unsafe(Vec<String>),
    /// A standby runs with more than its configuration says.
    RaisedLimit {
        name: &'static str,
        configured: u32,
        needed: u32,
    },
    DiscardedCommits(PathBuf),
    OldCopy(PathBuf),
}

fn list<'a>(names: impl IntoIterator<Item = &'a String>) -> String {
    names.into_iter().map(String::as_str).collect::<Vec<_>>().join(", ")
}

impl Problem {
    pub(super) fn text(&self, resource: &str, node: &str) -> String {
        let copy = format!("'pengine postgresql copy {resource} {node}'");
        match self {
            Self::Error(error) => error.to_string(),
            Self::Down(cause) => {
                format!("its server doesn't start, and is tried again: {cause}. If its data is damaged, run {copy}")
            }
            Self::Refusing(cause) => format!("its server runs, but turns the agent away: {cause}"),
            Self::Unprepared => format!("this node has not been prepared for the database. Run {copy}"),
            Self::ForeignData => format!(
                "its data is not known to belong to this database, or has commits from before an instance went on alone. Run {copy}, \
                 which keeps the present data"
            ),
            Self::Rewinding => "it has WAL that the primary lacks, and is being rewound".to_owned(),
            Self::Copying => "it is getting a new copy of the database".to_owned(),
            Self::RepairFailed(cause) => format!("its repair has failed, and is tried again: {cause}"),
            Self::CatchingUp => "it was rewound, and is replaying the primary's WAL".to_owned(),
            Self::NotStreaming(primary) => format!("it doesn't stream from {primary}. The server's log on {node} may say why"),
            Self::DeposedPrimary(primary) => format!("it doesn't follow {primary}, because a later primary has been elected"),
            Self::NoRoom => format!("less than {} MB are free on a disk of its data or its WAL", RESERVE >> 20),
            Self::NoMajority(missing) => format!(
                "no primary can be elected without {}, which may have the latest commits. If they are lost for good, run \
                 'pengine postgresql go-on-alone {resource} {node}'",
                list(missing)
            ),
            Self::NoDatabase => {
                format!(
                    "no running instance has a whole copy of the database, so bring back a node that has. For a new one, run 'pengine postgresql create {resource}'"
                )
            }
            Self::CommitsWait(missing) => format!(
                "commits wait, because too few replicas confirm them (missing: {}). If they are lost for good, run \
                 'pengine postgresql go-on-alone {resource} {node}'",
                list(missing)
            ),
        }
    }
}

impl Note {
    pub(super) fn text(&self, resource: &str, node: &str) -> String {
        match self {
            Self::PendingRestart(names) => {
                format!("a new value of {} needs a restart: 'pengine resource restart {resource} {node}'", list(names))
            }
            Self::Unsafe(names) => format!("a power loss can destroy its data, because {} is off", list(names)),
            Self::RaisedLimit { name, configured, needed } => format!(
                "{name} is {configured} here, but {needed} on the primary, so a failover would lower it. To keep it, run \
                 'pengine postgresql set {resource} {name}={needed}'"
            ),
            Self::DiscardedCommits(path) => format!(
                "a repair has discarded commits that no election required. Their WAL is in {}; delete it when you don't need it",
                path.display()
            ),
            Self::OldCopy(path) => {
                format!("its data from before the last copy is in {}; delete it when you don't need it", path.display())
            }
        }
    }
}
