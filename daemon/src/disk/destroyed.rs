//! Sets the state of a destroyed cluster aside.

use std::path::{Path, PathBuf};
use std::{fs, io};

use pengine_host::pacemaker::action_log_folder;

use super::folder::{self, Access};
use super::{CONFIGURATION, INPUTS, record};

pub(super) const PREFIX: &str = "destroyed-";

/// Moves the configurations, the inputs, the action log and the record into a new directory of the state directory, and returns that.
pub(crate) fn set_aside(state: &Path) -> io::Result<PathBuf> {
    let number = folder::numbered(state, PREFIX)?.last().map_or(1, |(newest, _)| newest + 1);
    let aside = state.join(format!("{PREFIX}{number}"));
    folder::create(&aside, Access::Owner)?;
    // The configurations go last. After a crash in between, the next start does the rest.
    let actions = action_log_folder(Path::new(INPUTS));
    for name in [Path::new(INPUTS), &actions, Path::new(record::FOLDER), Path::new(CONFIGURATION)] {
        match fs::rename(state.join(name), aside.join(name)) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            result => result?,
        }
    }
    Ok(aside)
}
