//! Finds and reads the saved inputs of decisions.

use std::path::PathBuf;
use std::time::UNIX_EPOCH;

use pengine::Cib;
use pengine::simulate::EffectiveTime;
use pengine_host::pacemaker::{DAEMON_INPUTS, SAVED_INPUTS, SavedInput, UnreadableFolder, action_logs, newest_inputs};
use pengine_host::time_zone::with_assumed_zone;

use crate::clock::now;
use crate::problem::Problem;

/// How many of the newest inputs are read.
pub(crate) const READ: usize = 100;

/// The saved inputs of a folder, or else of the scheduler that saved the newest one on this machine.
pub(crate) fn saved(folder: Option<PathBuf>) -> Result<Vec<SavedInput>, Problem> {
    if let Some(missing) = folder.as_ref().filter(|folder| !folder.is_dir()) {
        return Err(Problem::Missing(format!("The directory {} doesn't exist, so there is no history.", missing.display())));
    }
    let folders = folder
        .or_else(crate::directories::inputs)
        .map_or_else(|| [SAVED_INPUTS, DAEMON_INPUTS].map(PathBuf::from).to_vec(), |folder| vec![folder]);
    newest_inputs(&folders).map_err(|UnreadableFolder { folder, error, .. }| {
        Problem::Missing(format!("The console can't read the saved decisions in {}: {error}.", folder.display()))
    })
}

/// The newest inputs in the order of their times.
pub(super) fn newest(folder: Option<PathBuf>) -> Result<Vec<SavedInput>, Problem> {
    let mut inputs = saved(folder)?;
    inputs.sort_by_cached_key(|input| (input.modified(), input.number));
    let old = inputs.len().saturating_sub(READ);
    Ok(inputs.split_off(old))
}

/// The files of the action log in the folder of some inputs.
pub(super) fn logs_beside(inputs: &[SavedInput]) -> Result<Vec<(PathBuf, String)>, Problem> {
    let Some(folder) = inputs.first().and_then(|input| input.path.parent()) else { return Ok(Vec::new()) };
    action_logs(folder)
        .map_err(|error| Problem::Missing(format!("The console can't read the action log in {}: {error}.", folder.display())))
}

pub(crate) fn parse(text: String) -> Result<Cib, Problem> {
    Cib::parse(text).map(with_assumed_zone).map_err(|error| Problem::Internal(error.to_string()))
}

/// When the cluster decided. Old inputs don't say it, but their files have a time.
pub(crate) fn time_of(input: &SavedInput, cib: &Cib) -> i64 {
    let saved = input.modified().and_then(|time| time.duration_since(UNIX_EPOCH).ok());
    let fallback = saved.and_then(|time| i64::try_from(time.as_secs()).ok()).unwrap_or_else(now);
    EffectiveTime::of(cib, None, fallback).now
}

pub(crate) fn read(input: &SavedInput) -> Result<String, Problem> {
    pengine_host::files::read(&input.path).map_err(|error| Problem::Internal(format!("{}: {error}", input.path.display())))
}
