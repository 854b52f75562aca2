//! The inputs that a scheduler saved: one file for each transition.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use thiserror::Error;

/// Where Pacemaker's scheduler saves its inputs (SVC-36).
pub const SAVED_INPUTS: &str = "/var/lib/pacemaker/pengine";
/// Where the system's `pengined` saves its inputs.
pub const DAEMON_INPUTS: &str = "/var/lib/pengine/inputs";

/// A series of saved inputs. Each has its own numbers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Series {
    /// Nothing was wrong with the configuration.
    Input,
    /// The configuration gave warnings.
    Warning,
    /// The configuration has errors.
    Error,
}

impl Series {
    /// All series.
    pub const ALL: [Self; 3] = [Self::Input, Self::Warning, Self::Error];

    /// Returns the beginning of its file names, without the number.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Input => "pe-input",
            Self::Warning => "pe-warn",
            Self::Error => "pe-error",
        }
    }

    /// Returns the cluster option that says how many of its files are kept.
    #[must_use]
    pub fn option(self) -> &'static str {
        match self {
            Self::Input => "pe-input-series-max",
            Self::Warning => "pe-warn-series-max",
            Self::Error => "pe-error-series-max",
        }
    }
}

/// A saved input.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SavedInput {
    /// The file.
    pub path: PathBuf,
    /// The series that it belongs to.
    pub series: Series,
    /// Its number in the series.
    pub number: u64,
}

impl SavedInput {
    /// Recognises a saved input by its file name: `pe-warn-7.bz2`, or `pe-input-000123-transition-7.xml.gz` of pengine's daemon.
    #[must_use]
    pub fn of(path: &Path) -> Option<Self> {
        let name = path.file_name()?.to_str()?;
        let plain = [".bz2", ".gz", ".xz"].iter().find_map(|ending| name.strip_suffix(ending)).unwrap_or(name);
        let plain = plain.strip_suffix(".xml").unwrap_or(plain);
        let (series, rest) = Series::ALL.iter().find_map(|series| Some((*series, plain.strip_prefix(series.name())?)))?;
        let number = rest.strip_prefix('-')?.split("-transition-").next()?;
        let number = number.parse().ok()?;
        Some(Self { path: path.to_owned(), series, number })
    }

    /// Returns its name for people: its number, behind the series unless that is the usual one.
    #[must_use]
    pub fn short_name(&self) -> String {
        match self.series {
            Series::Input => self.number.to_string(),
            Series::Warning => format!("warn-{}", self.number),
            Series::Error => format!("error-{}", self.number),
        }
    }

    /// Returns when it was saved, if its file tells that.
    #[must_use]
    pub fn modified(&self) -> Option<SystemTime> {
        self.path.metadata().and_then(|file| file.modified()).ok()
    }
}

/// Lists the saved inputs in a folder, in the order of their series and numbers.
///
/// # Errors
///
/// The folder can't be read.
pub fn saved_inputs(folder: &Path) -> io::Result<Vec<SavedInput>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder)? {
        found.extend(SavedInput::of(&entry?.path()));
    }
    found.sort_by(|one, other| (one.series, one.number, &one.path).cmp(&(other.series, other.number, &other.path)));
    Ok(found)
}

/// What comes before the number in the name of a file of the action log.
pub const ACTION_LOG_PREFIX: &str = "actions-";
/// What comes after that number.
pub const ACTION_LOG_SUFFIX: &str = ".jsonl";

/// Whether a file belongs to an action log, according to its name.
#[must_use]
pub fn is_action_log(path: &Path) -> bool {
    let name = path.file_name().and_then(|name| name.to_str());
    name.is_some_and(|name| name.starts_with(ACTION_LOG_PREFIX) && name.ends_with(ACTION_LOG_SUFFIX))
}

/// Where `pengined` keeps the action log that belongs to a folder of inputs. Scripts take each file in that one for an input.
#[must_use]
pub fn action_log_folder(inputs: &Path) -> PathBuf {
    inputs.with_file_name("actions")
}

/// Reads the action log that belongs to a folder of inputs, the oldest file first. A support bundle has it among the inputs.
///
/// # Errors
///
/// A folder or one of the files can't be read.
pub fn action_logs(inputs: &Path) -> io::Result<Vec<(PathBuf, String)>> {
    let (mut found, inputs) = (action_logs_in(inputs)?, inputs.canonicalize()?);
    if inputs.ends_with("inputs") {
        match action_logs_in(&action_log_folder(&inputs)) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            beside => found.extend(beside?),
        }
    }
    Ok(found)
}

/// The files of an action log in this very folder.
pub(super) fn action_logs_in(folder: &Path) -> io::Result<Vec<(PathBuf, String)>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        if is_action_log(&entry.path()) && entry.file_type()?.is_file() {
            match fs::read(entry.path()) {
                // The daemon removes old files at any time.
                Err(error) if error.kind() == io::ErrorKind::NotFound => {}
                bytes => found.push((entry.path(), String::from_utf8_lossy(&bytes?).into_owned())),
            }
        }
    }
    found.sort();
    Ok(found)
}

/// A folder that may have saved inputs can't be read.
#[derive(Debug, Error)]
#[error("{}: {error}", folder.display())]
#[non_exhaustive]
pub struct UnreadableFolder {
    /// The folder.
    pub folder: PathBuf,
    /// Why.
    pub error: io::Error,
}

/// Lists the saved inputs of the folder that has the newest one. Folders may be missing, such as that of a scheduler that isn't used.
/// Without any inputs, the list is empty.
///
/// # Errors
///
/// A folder can't be read, and no other one has inputs.
pub fn newest_inputs(folders: &[PathBuf]) -> Result<Vec<SavedInput>, UnreadableFolder> {
    let (mut newest, mut refused) = (None, None);
    for folder in folders {
        match saved_inputs(folder) {
            Ok(inputs) => {
                let time = inputs.iter().filter_map(SavedInput::modified).max();
                if time > newest.as_ref().and_then(|(time, _)| *time) {
                    newest = Some((time, inputs));
                }
            }
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            Err(error) => refused = Some(UnreadableFolder { folder: folder.clone(), error }),
        }
    }
    match (newest, refused) {
        (Some((_, inputs)), _) => Ok(inputs),
        (None, Some(error)) => Err(error),
        (None, None) => Ok(Vec::new()),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn inputs_of_both_daemons_are_found() {
        let folder = tempfile::tempdir().unwrap();
        let of_pacemaker = ["pe-warn-3.bz2", "pe-input-10.bz2", "pe-input-9.bz2", "pe-input.last", "x"];
        let of_pengined = ["pe-input-000011-transition-2.bz2", "pe-input-000012-transition-1.xml.gz"];
        of_pacemaker.iter().chain(&of_pengined).for_each(|name| fs::write(folder.path().join(name), "").unwrap());
        let found = saved_inputs(folder.path()).unwrap();
        let found: Vec<_> = found.iter().map(|input| (input.series, input.number)).collect();
        assert_eq!(
            found,
            [(Series::Input, 9), (Series::Input, 10), (Series::Input, 11), (Series::Input, 12), (Series::Warning, 3)]
        );
    }

    #[test]
    fn the_folder_with_the_newest_input_counts() {
        let folder = tempfile::tempdir().unwrap();
        let [old, new, empty, missing] = ["old", "new", "empty", "missing"].map(|name| folder.path().join(name));
        [&old, &new, &empty].iter().for_each(|folder| fs::create_dir(folder).unwrap());
        for (folder, seconds) in [(&old, 1000), (&new, 2000)] {
            let file = fs::File::create(folder.join("pe-input-1.bz2")).unwrap();
            file.set_modified(SystemTime::UNIX_EPOCH + Duration::from_secs(seconds)).unwrap();
        }
        let file = folder.path().join("file");
        fs::write(&file, "").unwrap();
        let inputs = newest_inputs(&[missing.clone(), new.clone(), old, empty.clone(), file.clone()]).unwrap();
        assert_eq!(inputs.iter().map(|input| input.path.parent().unwrap()).collect::<Vec<_>>(), [new]);
        assert!(newest_inputs(&[missing, empty.clone()]).unwrap().is_empty());
        assert_eq!(newest_inputs(&[empty, file.clone()]).unwrap_err().folder, file);
    }
}
