//! What a record has. Nodes that have got the same lines have the same contents, in whatever order the lines came.

use std::collections::BTreeMap;

use pengine::history::Availability;
use pengine_control::{OutageState, RecordEntry, Recorded};
use serde::{Deserialize, Serialize};

/// Entries stay for longer than a year, so that a report on the last calendar year can still be made in January.
const KEPT_S: i64 = 400 * 86_400;
const WEEK_S: i64 = 7 * 86_400;

/// How far the coordinators have read their action logs. The next one goes on from there.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Checkpoint {
    /// The highest one wins. A time wouldn't do, because a clock may be set back.
    pub(crate) serial: u64,
    /// The record has all actions that ended before this time.
    pub(crate) until: i64,
    pub(crate) services: Availability,
}

/// A line of the file, and of a message to the other nodes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub(crate) enum Line {
    Entry(RecordEntry),
    Checkpoint { checkpoint: Checkpoint },
}

#[derive(Debug, Default)]
pub(crate) struct Contents {
    /// Each entry with its text, by its time and by what its versions have in common.
    entries: BTreeMap<(i64, String), (RecordEntry, String)>,
    /// Up to which time the entries of each topic were dropped. That keeps other nodes from bringing them back.
    dropped: BTreeMap<Option<String>, i64>,
    checkpoint: Option<(Checkpoint, String)>,
}

impl Contents {
    /// The oldest comes first.
    pub(crate) fn entries(&self) -> impl Iterator<Item = &RecordEntry> {
        self.entries.values().map(|(entry, _)| entry)
    }

    pub(crate) fn checkpoint(&self) -> Option<&Checkpoint> {
        self.checkpoint.as_ref().map(|(checkpoint, _)| checkpoint)
    }

    /// The text of each line, by the number of its week. The checkpoint has a number of its own.
    pub(crate) fn weeks(&self) -> BTreeMap<i64, Vec<&str>> {
        let mut weeks: BTreeMap<i64, Vec<&str>> = BTreeMap::new();
        for (entry, text) in self.entries.values() {
            weeks.entry(entry.time.div_euclid(WEEK_S)).or_default().push(text);
        }
        weeks.extend(self.checkpoint.as_ref().map(|(_, text)| (i64::MAX, vec![text.as_str()])));
        weeks
    }

    /// Takes a line. Returns its text, unless it is known or outdated.
    pub(super) fn add(&mut self, line: Line) -> Option<String> {
        // A line has only texts and numbers.
        let text = serde_json::to_string(&line).ok()?;
        let is_new = match line {
            Line::Entry(entry) => self.add_entry(entry, &text),
            Line::Checkpoint { checkpoint } => {
                let is_newer = |(old, old_text): &(Checkpoint, String)| (checkpoint.serial, &text) > (old.serial, old_text);
                let is_new = self.checkpoint.as_ref().is_none_or(is_newer);
                if is_new {
                    self.checkpoint = Some((checkpoint, text.clone()));
                }
                is_new
            }
        };
        is_new.then_some(text)
    }

    fn add_entry(&mut self, entry: RecordEntry, text: &str) -> bool {
        if [None, topic_of(&entry)].iter().any(|topic| self.dropped.get(topic).is_some_and(|&until| entry.time <= until)) {
            return false;
        }
        let identity = match &entry.what {
            Recorded::Outage(outage) => format!("outage {}", outage.service),
            Recorded::Change { number, .. } => format!("change {number}"),
            _ => text.to_owned(),
        };
        let key = (entry.time, identity);
        if self.entries.get(&key).is_some_and(|(old, old_text)| (progress(old), old_text.as_str()) >= (progress(&entry), text)) {
            return false;
        }
        if let Recorded::Dropped { topic } = &entry.what {
            self.dropped.insert(topic.clone(), entry.time);
            self.entries.retain(|_, (old, _)| old.time > entry.time || topic.is_some() && topic_of(old) != *topic);
        }
        self.entries.insert(key, (entry, text.to_owned()));
        true
    }

    /// Drops entries until the rest has at most so many bytes: first the old ones, and then those of the topic that takes most room. So
    /// a resource that keeps failing pushes out only its own entries.
    pub(super) fn shrink(&mut self, most_bytes: usize, now: i64) {
        let size = |contents: &Self| contents.entries.values().map(|(_, text)| text.len() + 1).sum::<usize>();
        let oldest_kept = now.saturating_sub(KEPT_S);
        if size(self) > most_bytes && self.entries().next().is_some_and(|oldest| oldest.time < oldest_kept) {
            self.drop_until(oldest_kept, None);
        }
        while size(self) > most_bytes {
            let mut topics: BTreeMap<Option<String>, (usize, Vec<i64>)> = BTreeMap::new();
            for (entry, text) in self.entries.values().filter(|(entry, _)| !matches!(entry.what, Recorded::Dropped { .. })) {
                let (bytes, times) = topics.entry(topic_of(entry)).or_default();
                *bytes += text.len();
                times.push(entry.time);
            }
            let Some((topic, (_, times))) = topics.into_iter().max_by_key(|(_, (bytes, _))| *bytes) else { return };
            self.drop_until(times[times.len() / 4], topic);
        }
    }

    fn drop_until(&mut self, time: i64, topic: Option<String>) {
        self.add(Line::Entry(RecordEntry { time, what: Recorded::Dropped { topic } }));
    }
}

/// Of two versions of an entry, the one that has come further wins.
fn progress(entry: &RecordEntry) -> Option<(OutageState, Option<u64>)> {
    if let Recorded::Outage(outage) = &entry.what { Some((outage.state, outage.length_ms)) } else { None }
}

fn topic_of(entry: &RecordEntry) -> Option<String> {
    Some(match &entry.what {
        Recorded::Failure { resource, .. } => format!("resource {}", pengine::base_name(resource)),
        Recorded::Outage(outage) => format!("resource {}", outage.service),
        Recorded::NodeLost { node } | Recorded::Fencing { node, .. } => format!("node {node}"),
        Recorded::QuorumLost { .. } => "quorum".to_owned(),
        Recorded::Change { author, .. } | Recorded::Request { author, .. } => format!("user {}", author.user),
        Recorded::Beginning => "the beginning of the record".to_owned(),
        Recorded::Dropped { topic } => return topic.clone(),
    })
}
