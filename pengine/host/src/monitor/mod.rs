//! Shows the state of a cluster: once, continuously on a terminal, or in a file that a background process writes.
//!
//! A [`Monitor`] reads the command line and formats the state. It has no side effects: this module reads, writes and waits.

mod background;
mod live;
mod options;
mod screen;
mod sections;

use std::ffi::OsString;
use std::io::{IsTerminal, stdout};
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use crate::files::{NewFile, ReadError};
use clap::Parser;
use pengine_control::{Client, ClientError, Reply, Request, exit_status};

pub use options::CrmMon;
pub use screen::screen;

/// Reads a command line and formats a CIB.
pub trait Monitor: Parser {
    /// The options for the content of the text.
    type View;

    /// Returns where the text goes, and how often.
    fn way(&self) -> Way<'_>;

    /// Returns the options for the content of the text. `words` is the whole command line.
    ///
    /// # Errors
    ///
    /// A message if the command line is wrong.
    fn view(&self, words: &[OsString]) -> Result<Self::View, String>;

    /// Formats the CIB. `now` is the time in seconds since the epoch.
    ///
    /// # Errors
    ///
    /// A message if the CIB is invalid.
    fn text(view: &Self::View, cib: String, now: i64) -> Result<String, String>;

    /// Returns the text that replaces the state if it is not available.
    fn notice(view: &Self::View, reason: &str) -> String;

    /// Whether programs read the text. They need errors in the same format.
    fn is_for_programs(view: &Self::View) -> bool;
}

/// Where a text goes, and how often.
#[derive(Debug, Clone, Copy)]
pub struct Way<'a> {
    /// The file. Without a file, the text goes to standard output.
    pub output: Option<&'a Path>,
    /// The time between two updates.
    pub interval: Duration,
    /// Whether there are updates.
    pub repetition: Repetition<'a>,
}

/// Whether a text is updated.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Repetition<'a> {
    /// The text is written once.
    Never,
    /// The text is updated if standard output is a terminal.
    OnTerminal,
    /// A background process updates the text. The file gets its process id.
    InBackground(Option<&'a Path>),
    /// This process is the background process. It has the additional option `--in-background`.
    Always,
}

/// The source of the state.
#[derive(Debug, Clone, Default)]
pub struct Source {
    /// The daemon's socket.
    pub socket: PathBuf,
    /// A file with a CIB. If there is one, the daemon is not asked.
    pub file: Option<PathBuf>,
}

/// The reason why the state can't be shown.
#[derive(Debug, thiserror::Error)]
pub enum MonitorError {
    /// The daemon doesn't answer.
    #[error(transparent)]
    Daemon(#[from] ClientError),
    /// The file can't be read.
    #[error("can't read {}: {error}", path.display())]
    File {
        /// The path of the file.
        path: PathBuf,
        /// The reason.
        error: ReadError,
    },
    /// The input is not a valid CIB.
    #[error("{0}")]
    Cib(String),
    /// The command line is wrong.
    #[error("{0}")]
    Usage(String),
    /// A file can't be written, or a process can't be started.
    #[error("{what}: {error}")]
    System {
        /// The failed step.
        what: String,
        /// The error of the operating system.
        error: std::io::Error,
    },
}

impl MonitorError {
    /// The program's exit status.
    #[must_use]
    pub fn exit_status(&self) -> u8 {
        match self {
            Self::Daemon(error) => error.exit_status(),
            Self::File { .. } => exit_status::NO_SUCH,
            Self::Cib(_) => 78,
            Self::Usage(_) => exit_status::USAGE,
            Self::System { .. } => 74,
        }
    }
}

/// Runs a command line, which begins with the program's name. Returns the exit status and the texts for standard output and standard error.
///
/// A view that is updated writes to the terminal itself, and this function returns when the view ends.
#[must_use]
pub fn answer<M: Monitor>(words: &[OsString], source: &Source) -> (u8, String, String) {
    match M::try_parse_from(words) {
        Ok(command) => match run(&command, words, source) {
            Ok(out) => (0, out, String::new()),
            Err(error) => {
                let out = refusal(&command, words, &error);
                (error.exit_status(), out, format!("{}: {error}\n", M::command().get_name()))
            }
        },
        // The command line parser returns the help and the version as errors.
        Err(error) if !error.use_stderr() => (0, error.to_string(), String::new()),
        Err(error) => (exit_status::USAGE, String::new(), error.to_string()),
    }
}

/// Returns the text on standard output for programs if the daemon can't give the state.
#[must_use]
pub fn refusal<M: Monitor>(command: &M, words: &[OsString], error: &MonitorError) -> String {
    let view = command.view(words).ok().filter(|view| M::is_for_programs(view) && matches!(error, MonitorError::Daemon(_)));
    view.map(|view| M::notice(&view, &error.to_string())).unwrap_or_default()
}

/// Shows the state as the command line says. Returns the text that the caller must still print. `words` is the command line with the
/// program's name.
///
/// # Errors
///
/// [`MonitorError`].
pub fn run<M: Monitor>(command: &M, words: &[OsString], source: &Source) -> Result<String, MonitorError> {
    let (way, view) = (command.way(), command.view(words).map_err(MonitorError::Usage)?);
    match way.repetition {
        Repetition::Always => background::write_always::<M>(way, &view, source),
        Repetition::InBackground(pid_file) => background::begin::<M>(way, pid_file, words, source),
        Repetition::OnTerminal if way.output.is_none() && stdout().is_terminal() => live::watch::<M>(way, &view, source),
        Repetition::OnTerminal | Repetition::Never => {
            let text = source.text::<M>(&view)?;
            match way.output {
                Some(path) => write(path, &text).map(|()| String::new()),
                None => Ok(text),
            }
        }
    }
}

impl Source {
    fn cib(&self) -> Result<String, MonitorError> {
        if let Some(path) = &self.file {
            return crate::files::read(path).map_err(|error| MonitorError::File { path: path.clone(), error });
        }
        match Client::connect(&self.socket)?.ask(&Request::Cib { section: None })? {
            Reply::Cib { xml, .. } => Ok(xml),
            other => Err(ClientError::OffTopic(Box::new(other)).into()),
        }
    }

    fn text<M: Monitor>(&self, view: &M::View) -> Result<String, MonitorError> {
        let cib = self.cib()?;
        let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        M::text(view, cib, i64::try_from(since.as_secs()).unwrap_or(i64::MAX)).map_err(MonitorError::Cib)
    }
}

fn write(path: &Path, text: &str) -> Result<(), MonitorError> {
    let written = NewFile::create(path).and_then(|file| file.write(text));
    written.map_err(|error| MonitorError::System { what: format!("can't write {}", path.display()), error })
}
