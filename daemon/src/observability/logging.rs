//! Logs to standard error, to a file, or to the journal.

use std::io;
use std::path::PathBuf;
use std::time::Duration;

use rustix::fs::fstat;
use tracing::level_filters::LevelFilter;
use tracing_subscriber::filter::Targets;
use tracing_subscriber::layer::SubscriberExt;
use tracing_subscriber::util::SubscriberInitExt;
use tracing_subscriber::{Layer, Registry, fmt};

use super::journal::Journal;
use super::log_queue::{LogQueue, Sink};
use super::masked_log::MaskedLog;

/// How long the last entries may take at the end.
const END_TIME: Duration = Duration::from_secs(2);

/// The format of logs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, clap::ValueEnum)]
pub enum LogFormat {
    /// A line for each event.
    #[default]
    Plain,
    /// To systemd's journal, with fields.
    Journald,
    /// A line of JSON for each event.
    Json,
}

impl LogFormat {
    /// The format for the way the daemon was started: the journal if it reads standard error.
    #[must_use]
    pub fn suitable() -> Self {
        let journal = std::env::var("JOURNAL_STREAM").ok();
        let stderr = fstat(io::stderr()).ok().map(|stat| (stat.st_dev, stat.st_ino));
        if leads_to(journal.as_deref(), stderr) { Self::Journald } else { Self::Plain }
    }
}

/// Whether a stream, by its device and inode, is the one that `JOURNAL_STREAM` names.
fn leads_to(journal: Option<&str>, stream: Option<(u64, u64)>) -> bool {
    let journal = journal.and_then(|text| text.split_once(':'));
    let numbers = journal.and_then(|(device, inode)| Some((device.parse().ok()?, inode.parse().ok()?)));
    numbers.is_some() && numbers == stream
}

/// Where logs go, in which format, and how much is logged.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LogTarget {
    /// The format.
    pub format: LogFormat,
    /// A file instead of standard error.
    pub file: Option<PathBuf>,
    /// 0 logs what administrators need, 1 and 2 more.
    pub verbosity: u8,
}

/// The logs of this process.
#[derive(Debug)]
pub struct Logging {
    queue: Option<LogQueue>,
}

impl Logging {
    /// Starts to log.
    ///
    /// # Errors
    ///
    /// The system's error: the file can't be written, or there is no journal.
    pub fn start(target: &LogTarget) -> io::Result<Self> {
        let queue = LogQueue::start(match (target.format, &target.file) {
            (LogFormat::Journald, _) => Sink::journal()?,
            (_, Some(path)) => Sink::file(path)?,
            (_, None) => Sink::StandardError,
        })?;
        let plain = || {
            fmt::layer()
                .with_target(false)
                .with_ansi(false)
                .with_writer(MaskedLog { log: queue.clone(), is_json: target.format == LogFormat::Json })
        };
        let layer: Box<dyn Layer<Registry> + Send + Sync> = match target.format {
            LogFormat::Plain => plain().boxed(),
            LogFormat::Json => plain().json().flatten_event(true).boxed(),
            LogFormat::Journald => Journal(queue.clone()).boxed(),
        };
        let registry = tracing_subscriber::registry().with(layer.with_filter(levels(target.verbosity)));
        registry.try_init().map_err(io::Error::other)?;
        Ok(Self { queue: Some(queue) })
    }

    /// Only the logs that somebody else has started.
    #[cfg(test)]
    pub(crate) fn none() -> Self {
        Self { queue: None }
    }

    /// Opens the file again, after somebody has renamed the old one.
    ///
    /// # Errors
    ///
    /// The log is stalled. Logs still go to the old file.
    pub fn reopen(&self) -> io::Result<()> {
        self.queue.as_ref().map_or(Ok(()), LogQueue::reopen)
    }
}

impl Drop for Logging {
    fn drop(&mut self) {
        self.queue.iter().for_each(|queue| queue.flush(END_TIME));
    }
}

/// The levels that are logged. Of other libraries only serious messages are.
fn levels(verbosity: u8) -> Targets {
    let (ours, others) = match verbosity {
        0 => (LevelFilter::INFO, LevelFilter::WARN),
        1 => (LevelFilter::DEBUG, LevelFilter::WARN),
        _ => (LevelFilter::TRACE, LevelFilter::DEBUG),
    };
    Targets::new().with_default(others).with_target("pengined", ours)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_journal_is_known_by_the_stream_that_it_reads() {
        assert!(leads_to(Some("9:4711"), Some((9, 4711))));
        assert!(!leads_to(Some("9:4711"), Some((9, 4712))));
        assert!(!leads_to(Some("nonsense"), None));
        assert!(!leads_to(None, Some((9, 4711))));
        assert!(!leads_to(None, None));
    }

    #[test]
    fn more_is_told_of_ourselves_than_of_libraries() {
        let told = |verbosity, target, level| levels(verbosity).would_enable(target, &level);
        assert!(told(0, "pengined::event_loop", tracing::Level::INFO) && !told(0, "pengined::event_loop", tracing::Level::DEBUG));
        assert!(told(0, "hyper", tracing::Level::WARN) && !told(0, "hyper", tracing::Level::INFO));
        assert!(told(2, "pengined", tracing::Level::TRACE) && !told(2, "hyper", tracing::Level::TRACE));
    }
}
