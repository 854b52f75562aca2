//! Copies what agents log to the daemon's log while they run, with the same level.
//!
//! OCF agents log with the shell functions of OCF, which append to the file in `HA_LOGFILE`. Their standard error can't be used
//! for that, because many agents read the standard error of their own functions.

use std::collections::HashSet;
use std::fs::{self, File};
use std::io::{self, Read as _, Seek as _, SeekFrom};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use pengine::agent::SecretValues;
use pengine_controller::core::AgentCall;
use tokio::time::timeout;
use tracing::{debug, error, info, warn};

use super::secrets::one_line;
use super::settings::ExecutorSettings;
use super::streams::Tail;
use super::{folders, reason};

/// How often the file is read while an agent runs.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// How much is read at once. If an agent writes faster, the rest waits.
const MAX_AT_ONCE: u64 = 256 * 1024;

/// How often the files of ended calls are removed.
const SWEEP_INTERVAL: Duration = Duration::from_secs(2);

/// The folder of this daemon's log files.
#[derive(Debug)]
pub(super) struct LogFolder {
    path: PathBuf,
    /// The files of the running calls, and when the others were last removed.
    state: Mutex<(HashSet<PathBuf>, Instant)>,
}

impl LogFolder {
    pub(super) fn new(settings: &ExecutorSettings) -> Self {
        Self { path: folder(settings), state: Mutex::new((HashSet::new(), Instant::now())) }
    }

    fn state(&self) -> MutexGuard<'_, (HashSet<PathBuf>, Instant)> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Ends the use of a file. A process that an agent has left behind creates its file again when it logs, so such files are removed
    /// now and then.
    fn release(&self, file: &Path) {
        let (in_use, swept) = &mut *self.state();
        in_use.remove(file);
        if swept.elapsed() < SWEEP_INTERVAL {
            return;
        }
        *swept = Instant::now();
        // What can't be removed now is tried again with the next sweep.
        for entry in fs::read_dir(&self.path).into_iter().flatten().flatten().filter(|entry| !in_use.contains(&entry.path())) {
            let _ = fs::remove_file(entry.path());
        }
    }
}

/// How serious a log entry is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Level {
    Error,
    Warning,
    Info,
    Debug,
}

/// The names of levels in the shell functions and in Python.
const LEVELS: [(&str, Level); 7] = [
    ("CRIT", Level::Error),
    ("CRITICAL", Level::Error),
    ("ERROR", Level::Error),
    ("WARNING", Level::Warning),
    ("NOTICE", Level::Info),
    ("INFO", Level::Info),
    ("DEBUG", Level::Debug),
];

/// The file that the agent of one call logs to.
#[derive(Debug)]
pub(super) struct AgentLog<'a> {
    folder: &'a LogFolder,
    call: &'a AgentCall,
    secrets: &'a SecretValues,
    path: PathBuf,
    read: u64,
    /// The level of the present entry, which may have several lines.
    level: Level,
    /// The end of the log. It may tell why the agent failed.
    text: Tail,
}

/// The folder of log files. Agents of an earlier daemon still write to their own.
fn folder(settings: &ExecutorSettings) -> PathBuf {
    folders::of_calls(settings).join("log").join(std::process::id().to_string())
}

/// Creates the folder, and removes those of earlier daemons unless their agents still run.
pub(super) fn prepare(settings: &ExecutorSettings, has_earlier_agents: bool) -> io::Result<()> {
    let folder = folder(settings);
    if !has_earlier_agents {
        // There is none at the first start.
        let _ = fs::remove_dir_all(folders::of_calls(settings).join("log"));
    }
    fs::create_dir_all(folder)
}

impl<'a> AgentLog<'a> {
    pub(super) fn new(folder: &'a LogFolder, call: &'a AgentCall, secrets: &'a SecretValues) -> Self {
        let path = folder.path.join(call.id.0.to_string());
        folder.state().0.insert(path.clone());
        Self { folder, call, secrets, path, read: 0, level: Level::Info, text: Tail::default() }
    }

    pub(super) fn path(&self) -> &Path {
        &self.path
    }

    /// Copies log entries until some work is done. Returns its result and the log.
    pub(super) async fn follow<T>(mut self, work: impl Future<Output = T>) -> (T, String) {
        let mut work = std::pin::pin!(work);
        loop {
            let done = timeout(POLL_INTERVAL, &mut work).await;
            // Most calls log nothing, and there is no file then.
            let news = self.news(done.is_ok());
            news.iter().flat_map(|news| news.lines()).for_each(|line| self.pass_on(line));
            if let Ok(done) = done {
                if !news.as_ref().is_err_and(|error| error.kind() == io::ErrorKind::NotFound) {
                    if let Err(error) = news {
                        warn!(resource = self.call.resource, "the agent's log {} can't be read: {error}", self.path.display());
                    }
                    let _ = fs::remove_file(&self.path);
                }
                self.folder.release(&self.path);
                return (done, self.text.text());
            }
        }
    }

    /// The text that was written since the last read. The last read also returns an incomplete line.
    fn news(&mut self, is_last: bool) -> io::Result<String> {
        let mut file = File::open(&self.path)?;
        file.seek(SeekFrom::Start(self.read))?;
        let mut bytes = Vec::new();
        file.take(MAX_AT_ONCE).read_to_end(&mut bytes)?;
        if !is_last && bytes.len() < MAX_AT_ONCE as usize {
            bytes.truncate(bytes.iter().rposition(|&byte| byte == b'\n').map_or(0, |end| end + 1));
        }
        self.read += bytes.len() as u64;
        Ok(String::from_utf8_lossy(&bytes).into_owned())
    }

    fn pass_on(&mut self, line: &str) {
        let entry = entry(line);
        let (level, words) = entry.unwrap_or((self.level, line));
        self.level = level;
        let words = one_line(words.trim_end(), self.secrets);
        let AgentCall { resource, action, .. } = self.call;
        match level {
            Level::Error => error!(resource, action, "{action} of {resource}: {words}"),
            Level::Warning => warn!(resource, action, "{action} of {resource}: {words}"),
            Level::Info => info!(resource, action, "{action} of {resource}: {words}"),
            Level::Debug => debug!(resource, action, "{action} of {resource}: {words}"),
        }
        let mark = if entry.is_some() && level == Level::Error { reason::ERROR } else { "" };
        self.text.add(format!("{mark}{words}\n").as_bytes());
    }
}

/// The level and the text of a line that begins an entry, such as `IPaddr2(vip)[4711]: INFO: Adding inet address`.
fn entry(line: &str) -> Option<(Level, &str)> {
    let (tag, entry) = line.trim_start().split_once(char::is_whitespace)?;
    let (word, words) = entry.trim_start().split_once(": ").filter(|_| tag.ends_with(':'))?;
    let (_, level) = LEVELS.into_iter().find(|(name, _)| *name == word)?;
    Some((level, words))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_are_known_in_all_their_forms() {
        for (line, expected) in [
            (" IPaddr2(vip)[4711]:    INFO: Adding: address", Some((Level::Info, "Adding: address"))),
            ("pgsql(db:1)[4711]:\t  DEBUG: state", Some((Level::Debug, "state"))),
            ("azure(a)[1]:\t CRITICAL: lost", Some((Level::Error, "lost"))),
            ("Dummy(d)[1]: WARNING: old", Some((Level::Warning, "old"))),
            ("more of the same", None),
            ("  lrmd:    ERROR: own tag", Some((Level::Error, "own tag"))),
            ("nginx[7]: no level: none", None),
        ] {
            assert_eq!(entry(line), expected, "{line}");
        }
    }
}
