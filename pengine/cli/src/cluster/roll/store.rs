//! Saves the record of a roll on all cluster nodes, and makes sure that only one process does.

use std::collections::BTreeSet;
use std::fs::{DirBuilder, File};
use std::io::{self, ErrorKind};
use std::os::unix::fs::DirBuilderExt as _;
use std::thread::sleep;
use std::time::Duration;

use rustix::fs::{FlockOperation, flock};
use rustix::io::Errno;

use super::super::machine::Member;
use super::super::patience::incomplete;
use super::boot::UNIT;
use super::copies::{Copies, FOLDER, Stamp, on_each, text_of, write_to};
use super::record::Record;
use crate::output::print_warning;
use crate::{CommandError, status};

/// Another machine that looks for a running roll holds the lock for a moment.
const LOCK_TRIES: usize = 10;
const LOCK_PAUSE: Duration = Duration::from_millis(100);

/// Says that a roll is running on this machine. A process takes it before it looks for the locks of the other machines, so of two that
/// begin at the same moment, at least one sees the other.
#[derive(Debug)]
pub(super) struct Lock {
    _folder: File,
}

impl Lock {
    pub(super) fn take() -> Result<Self, CommandError> {
        let create = DirBuilder::new().recursive(true).mode(0o700).create(FOLDER);
        let folder = create.and_then(|()| File::open(FOLDER)).map_err(|error| cannot_write(&error))?;
        for _ in 0..LOCK_TRIES {
            match flock(&folder, FlockOperation::NonBlockingLockExclusive) {
                Ok(()) => return Ok(Self { _folder: folder }),
                Err(Errno::WOULDBLOCK) => sleep(LOCK_PAUSE),
                Err(error) => return Err(cannot_write(&error.into())),
            }
        }
        Err(already_running("this machine"))
    }
}

pub(super) fn already_running(place: &str) -> CommandError {
    incomplete(format_args!(
        "a roll is running on {place}. Wait for its end, or interrupt it. If it has continued after a reboot, \
         'journalctl --follow --unit {UNIT}' on {place} shows its progress"
    ))
}

pub(super) fn warn_of_missing_copy(node: &str, reason: &str) {
    print_warning(format_args!("the roll's progress can't be copied to {node} at present: {reason}"));
}

fn cannot_write(error: &io::Error) -> CommandError {
    let advice = if error.kind() == ErrorKind::PermissionDenied { "; run this command as root" } else { "" };
    CommandError::new(status::CANNOT_WRITE, format_args!("can't write in {FOLDER}: {error}{advice}"))
}

/// The right to change the record.
#[derive(Debug)]
pub(super) struct Store<'a> {
    _lock: Lock,
    members: &'a [Member<'a>],
    stamp: Stamp,
    /// The nodes that have missed a save, and that the user was told about.
    outdated: BTreeSet<&'a str>,
}

impl<'a> Store<'a> {
    pub(super) fn new(lock: Lock, members: &'a [Member<'a>], stamp: Stamp) -> Self {
        Self { _lock: lock, members, stamp, outdated: BTreeSet::new() }
    }

    pub(super) fn save(&mut self, record: &Record) -> Result<(), CommandError> {
        self.write(Some(record))
    }

    pub(super) fn clear(&mut self) -> Result<(), CommandError> {
        self.write(None)
    }

    /// Only this machine's copy has to succeed, because a roll must be able to go on while another node is down.
    fn write(&mut self, record: Option<&Record>) -> Result<(), CommandError> {
        // A roll saves each step before it takes it. So a process that was cut off and replaced ends here, and takes no further step.
        let Copies { newest, unreachable, .. } = Copies::read(self.members)?;
        if newest.stamp > self.stamp {
            return Err(incomplete(format_args!(
                "this roll was continued or given up on {} meanwhile, so it ends here",
                newest.stamp.runner
            )));
        }
        self.stamp.advance();
        let text = text_of(&self.stamp, record)?;
        let mut reachable = self.members.to_vec();
        reachable.retain(|member| unreachable.iter().all(|(name, _)| *name != member.name));
        let mut missed = unreachable;
        for (member, result) in reachable.iter().zip(on_each(&reachable, |member| write_to(member, &text))) {
            match result {
                Ok(()) => {}
                Err(error) if member.machine.address.is_none() => return Err(error),
                Err(error) => missed.push((member.name, error.message)),
            }
        }
        for (name, reason) in missed {
            if self.outdated.insert(name) {
                warn_of_missing_copy(name, &reason);
            }
        }
        Ok(())
    }
}
