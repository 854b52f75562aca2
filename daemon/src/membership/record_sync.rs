//! Decides which lines of its record a node sends, so that all nodes come to have the same ones (NODE-100).

use std::collections::{BTreeMap, BTreeSet};
use std::io;

use pengine_node::digest::sha256;
use serde::{Deserialize, Serialize};

use crate::disk::RecordStore;

/// A letter ends with the line that reaches this size. Small ones don't hold up the cluster's other messages.
const LETTER_BYTES: usize = 32 * 1024;

/// A message to all nodes.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum Letter {
    /// A digest of the sender's lines in each week.
    Summary(BTreeMap<i64, String>),
    /// They travel as texts, so that one which only a later version knows spoils no other.
    Lines(Vec<String>),
}

impl Letter {
    pub(crate) fn summary(store: &RecordStore) -> io::Result<Self> {
        store.read(|contents| Self::Summary(contents.weeks().into_iter().map(|(week, lines)| (week, digest(&lines))).collect()))
    }
}

fn digest(lines: &[&str]) -> String {
    sha256(lines.concat().as_bytes())
}

/// The lines that some other node may lack.
#[derive(Debug, Default)]
pub(crate) struct Outbox(BTreeSet<String>);

impl Outbox {
    #[cfg(feature = "corosync")]
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn add(&mut self, lines: Vec<String>) {
        self.0.extend(lines);
    }

    /// Reads the letter of another node.
    pub(crate) fn receive(&mut self, letter: &Letter, store: &RecordStore, now: i64) -> io::Result<()> {
        match letter {
            Letter::Summary(digests) => store.read(|contents| {
                for (week, lines) in contents.weeks() {
                    if digests.get(&week) != Some(&digest(&lines)) {
                        self.0.extend(lines.into_iter().map(str::to_owned));
                    }
                }
            }),
            Letter::Lines(lines) => {
                // All nodes have got these now.
                for line in lines {
                    self.0.remove(line);
                }
                store.add(lines.iter().filter_map(|line| serde_json::from_str(line).ok()), now).map(drop)
            }
        }
    }

    pub(crate) fn next_letter(&mut self) -> Option<Letter> {
        let (mut lines, mut size) = (Vec::new(), 0);
        while size < LETTER_BYTES
            && let Some(line) = self.0.pop_first()
        {
            size += line.len();
            lines.push(line);
        }
        (!lines.is_empty()).then_some(Letter::Lines(lines))
    }
}
