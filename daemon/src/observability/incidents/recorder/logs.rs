//! Reads the part of the action log that the record hasn't closed yet.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;
use std::{fs, io};

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use pengine::history::{ActionLog, LogEntry, LogEvent, PAUSE_S, Passage};
use pengine_host::files::{self, NewFile};
use pengine_host::pacemaker::ACTION_LOG_PREFIX;
use tracing::warn;

use super::review::has_passage;
use crate::disk::{action_logs_since, is_action_log_full};
use crate::membership::InputSource;

/// The logs of other nodes, by their names.
type Logs = BTreeMap<String, Vec<LogEntry>>;

#[derive(Debug)]
pub(super) struct LogReader {
    node: String,
    /// The action log is beside this directory.
    inputs: PathBuf,
    other_nodes: Option<Arc<dyn InputSource>>,
    /// The time of this node's last return, and the members, when the other nodes were asked.
    asked_for: Option<(i64, Vec<String>)>,
    /// A log stays when its node leaves, because it may be the only one that has seen a failover. None until the file is read.
    of_others: Option<Logs>,
}

impl LogReader {
    pub(super) fn new(node: String, inputs: PathBuf, other_nodes: Option<Arc<dyn InputSource>>) -> Self {
        Self { node, inputs, other_nodes, asked_for: None, of_others: None }
    }

    /// The actions, fencings and changes of the membership that have ended since some time, or else all.
    pub(super) fn read(&mut self, since: Option<i64>, now: i64, members: &[String]) -> io::Result<ActionLog> {
        let mut own = Vec::new();
        // The other nodes' clocks, which give some entries their times, may be ahead.
        for file in action_logs_since(&self.inputs, since.map(|since| since - PAUSE_S))? {
            own.extend(part_of(&file.text, since, now));
        }
        // A node that was away has missed something, such as the stops on the last node that shut down.
        let last_return = own.iter().filter(|entry| entry.node == self.node && has_passage(entry, Passage::Joined));
        let wanted = last_return.map(|entry| entry.time).max().map(|time| (time, members.to_vec()));
        if self.of_others.is_none() {
            self.of_others = Some(self.load()?);
        }
        // With a full disk, this node has the latest entries only in the memory of its writer.
        let is_full = is_action_log_full(&self.inputs);
        if wanted.is_some() && wanted != self.asked_for || is_full {
            let answers = self.ask_others(since, now)?;
            // If nobody has answered, the next look asks again.
            if !answers.is_empty() || members.len() < 2 {
                self.asked_for = wanted;
            }
            // With more than two nodes, the next daemon can ask again.
            if self.remember(answers) && members.len() == 2 && !is_full {
                NewFile::create_private(&self.file())?.write(&serde_json::to_string(&self.of_others)?)?;
            }
        }
        let mut logs = vec![own];
        for log in self.of_others.iter_mut().flat_map(Logs::values_mut) {
            log.retain(|entry| since.is_none_or(|since| entry.end() >= since));
            logs.push(log.clone());
        }
        Ok(ActionLog::of(logs))
    }

    /// Returns whether any of these logs has changed.
    fn remember(&mut self, answers: Vec<(String, Vec<LogEntry>)>) -> bool {
        let (known, mut has_changed) = (self.of_others.get_or_insert_default(), false);
        for (node, log) in answers.into_iter().filter(|(_, log)| !log.is_empty()) {
            has_changed |= known.get(&node) != Some(&log);
            known.insert(node, log);
        }
        has_changed
    }

    fn file(&self) -> PathBuf {
        self.inputs.with_file_name("actions-of-peer.json")
    }

    /// What an earlier daemon has fetched. The record must go on without a file that a power loss has damaged.
    fn load(&self) -> io::Result<Logs> {
        match fs::read(self.file()) {
            Ok(bytes) => Ok(serde_json::from_slice(&bytes)
                .inspect_err(|error| warn!("{} is damaged, and is ignored: {error}", self.file().display()))
                .unwrap_or_default()),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(Logs::new()),
            Err(error) => Err(error),
        }
    }

    fn ask_others(&self, since: Option<i64>, now: i64) -> io::Result<Vec<(String, Vec<LogEntry>)>> {
        let mut logs = Vec::new();
        // The span is empty, because the saved inputs in it are not needed. The logs come without an end.
        for sent in self.other_nodes.iter().flat_map(|others| others.inputs(since, since.or(Some(0)))) {
            let mut entries = Vec::new();
            for file in sent.files.iter().rev().filter(|file| file.name.starts_with(ACTION_LOG_PREFIX)) {
                let packed = BASE64_STANDARD.decode(&file.content).map_err(io::Error::other)?;
                entries.extend(part_of(&files::text(&packed).map_err(io::Error::other)?, since, now));
            }
            logs.push((sent.node, entries));
        }
        Ok(logs)
    }
}

/// Transitions without actions come with each score of an agent. Entries in the far future come from a clock that was wrong.
fn part_of(text: &str, since: Option<i64>, now: i64) -> impl Iterator<Item = LogEntry> {
    let span = since.unwrap_or(i64::MIN)..=now + PAUSE_S;
    ActionLog::parse(text).filter(move |entry| {
        span.contains(&entry.end()) && !matches!(entry.event, LogEvent::Planned { .. } | LogEvent::Ended { .. })
    })
}
