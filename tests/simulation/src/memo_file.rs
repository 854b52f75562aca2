//! The memo on a machine.

use std::rc::Rc;
use std::time::Duration;

use pengine_controller::core::{CallId, NodeNote, WorkMemo};
use pengine_node::recovery::{Memo, MemoEntry, room_after};

/// After so many entries a snapshot is due. It is few, so that snapshots are taken in all situations.
const MOST_ENTRIES: usize = 23;

#[derive(Debug, Clone, Default)]
pub struct MemoFile {
    entries: Vec<Rc<MemoEntry>>,
    work: WorkMemo,
    /// How many bytes may still be added, if snapshots are as rare as in the real file.
    room: Option<usize>,
    /// When the last daemon ended, in milliseconds.
    pub left_ms: u64,
}

impl MemoFile {
    /// From now on, each entry is turned into text, and its length decides when a snapshot is due.
    pub fn cost_as_much_as_real_one(&mut self) {
        self.room = Some(0);
    }

    pub fn add(&mut self, entry: MemoEntry) {
        if let Some(room) = &mut self.room {
            let length = serde_json::to_string(&entry).unwrap().len();
            *room = if matches!(entry, MemoEntry::Snapshot(_)) { room_after(length) } else { room.saturating_sub(length) };
        }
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
        self.room.map_or(self.entries.len() > MOST_ENTRIES, |room| room == 0)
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
