//! What an interrupted handover needs to go on, in files on the machine where it was begun.

use std::path::PathBuf;
use std::{fmt, fs, io};

use pengine::Cib;
use pengine_host::files::{Durability, NewFile};

use super::super::super::{CommandError, status};

const FOLDER: &str = "/var/lib/pengine/handover";
/// The CIB of the cluster in maintenance.
const FROZEN: &str = "xml";
/// It exists if the handover has begun the maintenance, and so must end it.
const OWN_MAINTENANCE: &str = "maintenance";

/// The record of one kind of handover.
#[derive(Debug, Clone, Copy)]
pub(super) struct Record(pub(super) &'static str);

impl Record {
    pub(super) fn frozen(self) -> Result<Option<Cib>, CommandError> {
        match fs::read_to_string(self.path(FROZEN)) {
            Ok(text) => Cib::parse(text).map(Some).map_err(cannot_read),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(cannot_read(error)),
        }
    }

    pub(super) fn keep_frozen(self, cib: &Cib) -> Result<(), CommandError> {
        self.write(FROZEN, &cib.to_xml())
    }

    pub(super) fn owns_maintenance(self) -> Result<bool, CommandError> {
        self.path(OWN_MAINTENANCE).try_exists().map_err(cannot_read)
    }

    pub(super) fn keep_own_maintenance(self) -> Result<(), CommandError> {
        self.write(OWN_MAINTENANCE, "")
    }

    /// Removes the records of all kinds.
    pub(super) fn clear() -> Result<(), CommandError> {
        match fs::remove_dir_all(FOLDER) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => Err(cannot_write(&error)),
            _ => Ok(()),
        }
    }

    fn write(self, ending: &str, text: &str) -> Result<(), CommandError> {
        let write = || {
            fs::create_dir_all(FOLDER)?;
            NewFile::with_mode(&self.path(ending), 0o600)?.write_parts(&[text.as_bytes()], Durability::Durable)
        };
        write().map_err(|error| cannot_write(&error))
    }

    fn path(self, ending: &str) -> PathBuf {
        PathBuf::from(format!("{FOLDER}/{}.{ending}", self.0))
    }
}

fn cannot_read(error: impl fmt::Display) -> CommandError {
    CommandError::new(status::UNREADABLE, format_args!("can't read the record of an unfinished handover in {FOLDER}: {error}"))
}

fn cannot_write(error: &io::Error) -> CommandError {
    CommandError::new(status::CANNOT_WRITE, format_args!("can't write in {FOLDER}: {error}"))
}
