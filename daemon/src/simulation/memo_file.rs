//! The memo on a machine.

use std::rc::Rc;
use std::time::Duration;

use crate::core::{CallId, NodeNote, WorkMemo};
use crate::node::{Memo, MemoEntry};

/// After so many entries a snapshot is due. It is few, so that snapshots are taken in all situations.
const MOST_ENTRIES: usize = 23;

#[derive(Debug, Clone, Default)]
pub struct MemoFile {
    entries: Vec<Rc<MemoEntry>>,
    work: WorkMemo,
    /// When the last daemon ended, in milliseconds.
    pub left_ms: u64,
}

impl MemoFile {
    pub fn add(&mut self, entry: MemoEntry) {
        match &entry {
            MemoEntry::Snapshot(memo) => (self.entries, self.work) = (Vec::new(), memo.state.work.clone()),
            MemoEntry::Changes(notes, _) => {
                let work = notes.iter().filter_map(|note| if let NodeNote::Work(note) = note { Some(note) } else { None });
                work.for_each(|note| self.work.apply(note.clone()));
            }
        }
        self.entries.push(Rc::new(entry));
    }

    pub fn wants_snapshot(&self) -> bool {
        self.entries.len() > MOST_ENTRIES
    }

    pub fn has_call(&self, call: CallId) -> bool {
        self.work.running.contains_key(&call)
    }

    /// None if there is nothing to continue.
    pub fn read(&self, now_ms: u64) -> Option<Memo> {
        let stored = self.entries.iter().map(|entry| serde_json::from_str(&serde_json::to_string(&**entry).unwrap()).unwrap());
        Some(Memo::of(stored, Duration::from_millis(now_ms - self.left_ms)).unwrap()).filter(|memo| !memo.series.is_empty())
    }
}
