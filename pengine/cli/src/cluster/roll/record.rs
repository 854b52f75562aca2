//! How far a roll has come, in a file on the machine where it was begun.

use std::fs::{self, DirBuilder, File};
use std::io::{self, ErrorKind};
use std::os::unix::fs::DirBuilderExt as _;
use std::path::Path;

use pengine::roll::Survey;
use pengine_host::files::{Durability, NewFile};
use rustix::fs::{FlockOperation, flock};
use rustix::io::Errno;
use serde::{Deserialize, Serialize};

use super::super::patience::incomplete;
use super::boot::UNIT;
use crate::{CommandError, status};

const FOLDER: &str = "/var/lib/pengine/roll";
const FILE: &str = "/var/lib/pengine/roll/record.json";

/// A roll. Its command may upgrade this program, so a new field needs a default.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Record {
    pub(super) task: Task,
    pub(super) leniency: Leniency,
    /// When it began, in seconds since the epoch, and what ran then.
    pub(super) began: i64,
    pub(super) first: Survey,
    pub(super) done: Vec<String>,
    pub(super) current: Option<Visit>,
    /// The nodes after that, in no order.
    pub(super) left: Vec<String>,
    /// A patched node has run a resource.
    #[serde(default)]
    pub(super) is_proven: bool,
    pub(super) report: Option<Report>,
}

/// What is done to each node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Task {
    pub(super) command: Vec<String>,
    pub(super) reboots: bool,
}

/// What the user has agreed to.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct Leniency {
    pub(super) accepted_losses: Vec<String>,
    pub(super) ignores_problems: bool,
    #[serde(default)]
    pub(super) skips_trial: bool,
}

/// The work on one node.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Visit {
    pub(super) node: String,
    /// It was in standby before, and stays so.
    pub(super) keeps_standby: bool,
    /// The units that make it a member of the cluster.
    pub(super) units: Vec<String>,
    pub(super) before: Survey,
    pub(super) phase: Phase,
}

/// What comes next on a node. Each phase can be repeated.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Phase {
    Drain,
    FollowCommand { attempt: String },
    Reboot,
    AwaitBoot { old_boot: String },
    Rejoin,
    Restore,
}

/// The result of a finished roll.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Report {
    pub(super) ended: i64,
    pub(super) text: String,
    /// The roll has ended by itself after a reboot, so only the journal has the result.
    pub(super) is_unseen: bool,
}

/// The right to change the record. Only one process has it.
#[derive(Debug)]
pub(super) struct Lock {
    _folder: File,
}

impl Lock {
    pub(super) fn take() -> Result<Self, CommandError> {
        let create = DirBuilder::new().recursive(true).mode(0o700).create(FOLDER);
        let folder = create.and_then(|()| File::open(FOLDER)).map_err(|error| cannot_write(&error))?;
        match flock(&folder, FlockOperation::NonBlockingLockExclusive) {
            Ok(()) => Ok(Self { _folder: folder }),
            Err(Errno::WOULDBLOCK) => Err(incomplete(format_args!(
                "a roll is running on this machine. If it has continued after a reboot, follow it with 'journalctl --follow --unit {UNIT}'"
            ))),
            Err(error) => Err(cannot_write(&error.into())),
        }
    }

    pub(super) fn save(&self, record: &Record) -> Result<(), CommandError> {
        let write =
            || NewFile::with_mode(Path::new(FILE), 0o600)?.write_parts(&[&serde_json::to_vec(record)?], Durability::Durable);
        write().map_err(|error| cannot_write(&error))
    }

    pub(super) fn clear(&self) -> Result<(), CommandError> {
        match fs::remove_file(FILE) {
            Err(error) if error.kind() != ErrorKind::NotFound => Err(cannot_write(&error)),
            _ => Ok(()),
        }
    }
}

impl Record {
    /// The last roll that was begun on this machine.
    pub(super) fn read() -> Result<Option<Self>, CommandError> {
        match fs::read(FILE).and_then(|bytes| Ok(serde_json::from_slice(&bytes)?)) {
            Ok(record) => Ok(Some(record)),
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            Err(error) => {
                let advice =
                    if error.kind() == ErrorKind::PermissionDenied { "run this command as root" } else { "--abandon removes it" };
                Err(CommandError::new(status::UNREADABLE, format_args!("can't read {FILE}: {error}; {advice}")))
            }
        }
    }
}

fn cannot_write(error: &io::Error) -> CommandError {
    let advice = if error.kind() == ErrorKind::PermissionDenied { "; run this command as root" } else { "" };
    CommandError::new(status::CANNOT_WRITE, format_args!("can't write in {FOLDER}: {error}{advice}"))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    /// The command of a roll may be the upgrade of this program.
    #[test]
    fn an_unfinished_roll_of_0abdb427_can_be_continued() {
        let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../daemon/tests/service/state-of-0abdb427/roll/record.json");
        let record: Record = serde_json::from_slice(&fs::read(file).unwrap()).unwrap();
        assert_eq!(record.task, Task { command: vec!["false".to_owned()], reboots: false });
        let visit = record.current.unwrap();
        assert_eq!((visit.node.as_str(), visit.phase, visit.units.len()), ("bob", Phase::Drain, 2));
        for survey in [record.first, visit.before] {
            assert_eq!(serde_json::json!(survey)["services"]["web"]["nodes"][0], "alice");
        }
    }
}
