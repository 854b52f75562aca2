//! Reads the part of the action log that the record hasn't closed yet.

use std::io;
use std::path::PathBuf;
use std::sync::Arc;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use pengine::history::{ActionLog, LogEntry, LogEvent, PAUSE_S, Passage};
use pengine_host::files;
use pengine_host::pacemaker::ACTION_LOG_PREFIX;

use super::review::has_passage;
use crate::disk::action_logs_since;
use crate::membership::InputSource;

/// How long the probes of a node may come after its join. They wait for the other nodes when a whole cluster starts.
const PROBING_S: i64 = 30;

#[derive(Debug)]
pub(super) struct LogReader {
    node: String,
    /// The action log is beside this directory.
    inputs: PathBuf,
    other_nodes: Option<Arc<dyn InputSource>>,
    /// The time and the members for which the other nodes were asked, and their logs.
    asked_for: Option<(i64, Vec<String>)>,
    of_others: Vec<Vec<LogEntry>>,
}

impl LogReader {
    pub(super) fn new(node: String, inputs: PathBuf, other_nodes: Option<Arc<dyn InputSource>>) -> Self {
        Self { node, inputs, other_nodes, asked_for: None, of_others: Vec::new() }
    }

    /// The actions, fencings and changes of the membership that have ended since some time, or else all.
    pub(super) fn read(&mut self, since: Option<i64>, now: i64, members: &[String]) -> io::Result<ActionLog> {
        let mut own = Vec::new();
        // The other nodes' clocks, which give some entries their times, may be ahead.
        for file in action_logs_since(&self.inputs, since.map(|since| since - PAUSE_S))? {
            own.extend(part_of(&file.text, since, now));
        }
        // A node that was away has missed something, such as the stops on the last node that shut down.
        let was_away = own.iter().any(|entry| entry.node == self.node && has_passage(entry, Passage::Joined));
        let wanted = since.filter(|_| was_away).map(|since| (since, members.to_vec()));
        if wanted != self.asked_for {
            self.of_others = if wanted.is_some() { self.ask_others(since, now)? } else { Vec::new() };
            self.asked_for = wanted;
        }
        let merged = ActionLog::of([own].into_iter().chain(self.of_others.iter().cloned()).map(preferring_failures));
        let mut entries = Vec::new();
        for (at, entry) in merged.entries().iter().enumerate() {
            if !is_restart_of_daemon(entry, &merged.entries()[at + 1..]) {
                entries.push(entry.clone());
            }
        }
        Ok(ActionLog::of([entries]))
    }

    fn ask_others(&self, since: Option<i64>, now: i64) -> io::Result<Vec<Vec<LogEntry>>> {
        let mut logs = Vec::new();
        for sent in self.other_nodes.iter().flat_map(|others| others.inputs(since, since)) {
            let mut entries = Vec::new();
            for file in sent.files.iter().rev().filter(|file| file.name.starts_with(ACTION_LOG_PREFIX)) {
                let packed = BASE64_STANDARD.decode(&file.content).map_err(io::Error::other)?;
                entries.extend(part_of(&files::text(&packed).map_err(io::Error::other)?, since, now));
            }
            logs.push(entries);
        }
        Ok(logs)
    }
}

/// The merging of logs takes two results of a recurring monitor in one second for copies. A service that dies right after its start
/// has such a pair, and then its failure has to stay.
fn preferring_failures(mut entries: Vec<LogEntry>) -> Vec<LogEntry> {
    let failures: Vec<LogEntry> = entries.iter().filter(|entry| entry.failure().is_some()).cloned().collect();
    let is_pair = |one: &LogEntry, other: &LogEntry| {
        let calls = one.operation().zip(other.operation());
        (one.time, &one.node) == (other.time, &other.node)
            && calls.is_some_and(|(one, other)| one.interval_ms.is_some() && one.resource == other.resource)
    };
    entries.retain(|entry| entry.failure().is_some() || !failures.iter().any(|failure| is_pair(entry, failure)));
    entries
}

/// Whether a node was lost only until its next daemon continued the work. The cluster probes every other node that returns.
fn is_restart_of_daemon(entry: &LogEntry, later: &[LogEntry]) -> bool {
    if !has_passage(entry, Passage::Lost) {
        return false;
    }
    let mut of_node = later.iter().filter(|later| later.node == entry.node);
    let Some(next) = of_node.find(|later| later.operation().is_none()) else { return false };
    let is_probe =
        |later: &LogEntry| later.operation().is_some_and(|call| call.operation == "monitor" && call.interval_ms.is_none());
    let mut soon_after = of_node.take_while(|later| later.time - next.time <= PROBING_S && !has_passage(later, Passage::Lost));
    has_passage(next, Passage::Joined) && !soon_after.any(is_probe)
}

/// Transitions without actions come with each score of an agent. Entries in the far future come from a clock that was wrong.
fn part_of(text: &str, since: Option<i64>, now: i64) -> impl Iterator<Item = LogEntry> {
    let span = since.unwrap_or(i64::MIN)..=now + PAUSE_S;
    ActionLog::parse(text).filter(move |entry| {
        span.contains(&entry.end()) && !matches!(entry.event, LogEvent::Planned { .. } | LogEvent::Ended { .. })
    })
}
