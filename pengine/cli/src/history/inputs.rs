//! Finds and reads the inputs that schedulers saved.

use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::time::{Duration, UNIX_EPOCH};

use pengine::history::Moment;
use pengine::simulate::EffectiveTime;
use pengine::{Cib, Settings};
use pengine_host::pacemaker::{DAEMON_INPUTS, SAVED_INPUTS, SavedInput, Series, newest_inputs, saved_inputs};

use super::super::input::Source;
use super::super::socket::user_state_folder;
use super::super::{CommandError, parallel, real_now, status};

/// A saved input with what it says.
pub(super) struct Recorded {
    pub input: SavedInput,
    pub moment: Moment,
}

/// The short name of an input: its number, behind the series unless that is the usual one.
pub(super) fn short_name(input: &SavedInput) -> String {
    match input.series {
        Series::Input => input.number.to_string(),
        Series::Warning => format!("warn-{}", input.number),
        Series::Error => format!("error-{}", input.number),
    }
}

/// Lists the inputs of a folder, or else of the scheduler that saved the newest one on this machine.
pub(super) fn find(folder: Option<&Path>) -> Result<Vec<SavedInput>, CommandError> {
    if let Some(folder) = folder {
        let found = saved_inputs(folder).map_err(|error| unreadable(folder, &error))?;
        if found.is_empty() {
            return Err(CommandError::new(
                status::CANNOT_CREATE,
                format_args!("{} has no saved inputs (pe-*.gz or pe-*.bz2)", folder.display()),
            ));
        }
        return Ok(found);
    }
    let own = user_state_folder().map(|state| state.join("pengine/inputs"));
    let folders: Vec<PathBuf> = [SAVED_INPUTS, DAEMON_INPUTS].map(PathBuf::from).into_iter().chain(own).collect();
    let found = newest_inputs(&folders).map_err(|refused| unreadable(&refused.folder, &refused.error))?;
    if found.is_empty() {
        let reason = "no cluster has saved inputs on this machine; name a folder that has some with --dir";
        return Err(CommandError::new(status::CANNOT_CREATE, reason));
    }
    Ok(found)
}

fn unreadable(folder: &Path, error: &io::Error) -> CommandError {
    let advice = if error.kind() == ErrorKind::PermissionDenied { "; root and the group 'haclient' may read it" } else { "" };
    CommandError::new(status::UNREADABLE, format_args!("{}: {error}{advice}", folder.display()))
}

/// Leaves out the inputs that were saved before a time. A file may be newer than its content, but not older.
pub(super) fn saved_since(inputs: Vec<SavedInput>, since: i64) -> Vec<SavedInput> {
    let limit = UNIX_EPOCH + Duration::from_secs(u64::try_from(since).unwrap_or(0));
    // The last one before that time shows what changed afterwards.
    let is_old = |input: &SavedInput| input.modified().is_some_and(|time| time < limit);
    let before = inputs.iter().filter(|input| is_old(input)).max_by_key(|input| input.modified()).cloned();
    inputs.into_iter().filter(|input| !is_old(input) || Some(input) == before.as_ref()).collect()
}

/// The inputs that can be the one before an input, and that input.
pub(super) fn around(inputs: &[SavedInput], wanted: &SavedInput) -> Vec<SavedInput> {
    let limit = wanted.modified();
    // The newest file of each series that isn't newer than the wanted one.
    let before = Series::ALL.into_iter().filter_map(|series| {
        let earlier = inputs.iter().filter(|input| input.series == series && *input != wanted && input.modified() <= limit);
        earlier
            .max_by_key(|input| (input.modified(), input.number < wanted.number || input.series != wanted.series, input.number))
    });
    before.chain([wanted]).cloned().collect()
}

/// Reads a saved input.
pub(super) fn read(input: &SavedInput) -> Result<(Cib, Settings), CommandError> {
    let cib = Source::File(input.path.clone()).read()?;
    // Pacemaker notes the time in the input. Older versions didn't, but the file has it.
    let saved = || input.modified().and_then(|time| time.duration_since(UNIX_EPOCH).ok());
    let fallback = saved().and_then(|time| i64::try_from(time.as_secs()).ok()).unwrap_or_else(real_now);
    let now = EffectiveTime::of(&cib, None, fallback).now;
    Ok((cib, Settings { now, ..Settings::default() }))
}

/// Reads all inputs and plans for them. Returns them in the order of their times, and the errors of those that can't be used.
pub(super) fn record(inputs: &[SavedInput], jobs: Option<u16>) -> Result<(Vec<Recorded>, Vec<String>), CommandError> {
    let results = parallel::map(inputs, jobs, "inputs", |input| {
        let (cib, settings) = read(input)?;
        Ok::<_, CommandError>(Recorded { input: input.clone(), moment: Moment::of(&cib, &settings) })
    })?;
    let (mut recorded, mut errors) = (Vec::new(), Vec::new());
    for result in results {
        match result {
            Ok(found) => recorded.push(found),
            Err(error) => errors.push(error.message),
        }
    }
    recorded.sort_by_key(|at| (at.moment.time, at.moment.version, at.input.modified(), at.input.number));
    Ok((recorded, errors))
}
