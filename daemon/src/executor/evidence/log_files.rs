//! Knows the logs of a resource, and finds out what they have gained.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use tokio::sync::watch;

use super::super::service_files::{Finding, Findings, Length, Party, Task, Visit, Wanted};
use super::watch::Subject;

const LOG_FOLDER: &str = "/var/log";
/// How deep logs are looked for in that folder.
const DEEPEST: usize = 3;
/// How many logs a resource can have.
const MOST_OWN: usize = 16;

#[derive(Debug, Default)]
pub(super) struct LogFiles {
    /// Those that the resource's parameters name, or that its processes have open, each with those who have chosen it.
    own: BTreeMap<PathBuf, BTreeSet<Party>>,
    /// During an operation this has all in [`LOG_FOLDER`], too.
    lengths: Lengths,
    /// A resource without logs of its own has this instead.
    shared: Option<FolderLengths>,
}

type Lengths = BTreeMap<PathBuf, Length>;

/// A measurement of [`LOG_FOLDER`], which may still be under way.
#[derive(Debug, Clone)]
pub(super) struct FolderLengths {
    pub begun: SystemTime,
    lengths: watch::Receiver<Lengths>,
}

impl FolderLengths {
    pub fn measure(visit: Visit) -> Self {
        let (sender, lengths) = watch::channel(Lengths::new());
        tokio::spawn(async move { sender.send_replace(lengths_among(visit.into_findings(vec![lengths_in_log_folder()]).await)) });
        Self { begun: SystemTime::now(), lengths }
    }

    pub async fn wait(mut self) {
        // An error also means that the measurement has ended.
        let _ = self.lengths.changed().await;
    }
}

fn length_of(path: &Path) -> Task {
    Task { path: path.to_owned(), wanted: Wanted::Lengths { depth: 0 } }
}

fn lengths_in_log_folder() -> Task {
    Task { path: LOG_FOLDER.into(), wanted: Wanted::Lengths { depth: DEEPEST } }
}

fn lengths(visit: &Visit, tasks: impl IntoIterator<Item = Task>) -> Lengths {
    lengths_among(visit.read(Vec::from_iter(tasks)))
}

fn lengths_among(findings: Findings) -> Lengths {
    let length = |(path, finding)| if let Finding::Length(length) = finding { Some((path, length)) } else { None };
    findings.into_iter().filter_map(length).collect()
}

impl LogFiles {
    pub fn add(&mut self, logs: impl Iterator<Item = (PathBuf, Party)>) {
        for (path, chooser) in logs {
            if self.own.len() < MOST_OWN || self.own.contains_key(&path) {
                self.own.entry(path).or_default().insert(chooser);
            }
        }
    }

    pub fn has_own(&self) -> bool {
        !self.own.is_empty()
    }

    pub fn measure_all(&mut self, visit: &Visit) {
        self.lengths = lengths(visit, self.own.keys().map(|path| length_of(path)).chain([lengths_in_log_folder()]));
        self.shared = None;
    }

    pub fn rely_on(&mut self, shared: Option<FolderLengths>) {
        (self.lengths, self.shared) = (Lengths::new(), shared);
    }

    fn old_length(&self, path: &Path) -> Option<Length> {
        self.lengths.get(path).copied().or_else(|| self.shared.as_ref()?.lengths.borrow().get(path).copied())
    }

    pub fn measure_own(&mut self, visit: &Visit) {
        self.lengths = lengths(visit, self.own.keys().map(|path| length_of(path)));
        self.shared = None;
    }

    pub fn measure_new(&mut self, visit: &Visit) {
        let new = lengths(visit, self.own.keys().filter(|path| self.old_length(path).is_none()).map(|path| length_of(path)));
        self.lengths.extend(new);
    }

    /// What the resource's logs have gained since they were measured. A service that dies at once is never seen with an open log, so
    /// those in the folder of logs count, too, that have the name of its agent in their paths, or that the agent has mentioned.
    pub fn gains(&self, visit: &Visit, subject: &Subject, said: &str, since: SystemTime) -> Findings {
        let (agent, mut logs) = (subject.agent.to_ascii_lowercase(), self.own.clone());
        for path in lengths(visit, [lengths_in_log_folder()]).into_keys() {
            let below = path.strip_prefix(LOG_FOLDER).unwrap_or(&path).to_string_lossy().to_ascii_lowercase();
            let is_named_in = |text: &str| text.contains(&*path.to_string_lossy());
            let is_parameter =
                || subject.parameters.iter().flat_map(|(_, value)| words(value)).any(|word| path == Path::new(word));
            let chooser = if below.split('/').any(|part| part.starts_with(&agent)) {
                Party::CONFIGURATION
            } else if is_named_in(said) {
                // The output of an agent has that of its service, and whatever a client has made the service print.
                if is_parameter() { Party::CONFIGURATION } else { Party::Anybody }
            } else {
                continue;
            };
            logs.entry(path).or_default().insert(chooser);
        }
        let task =
            |(path, choosers): (PathBuf, _)| Task { wanted: Wanted::Gain { old: self.old_length(&path), since, choosers }, path };
        visit.read(logs.into_iter().map(task).collect())
    }
}

/// The words of a parameter, which may be a whole command line.
fn words(value: &str) -> impl Iterator<Item = &str> {
    value.split(|letter: char| letter.is_whitespace() || "=>'\"".contains(letter))
}
