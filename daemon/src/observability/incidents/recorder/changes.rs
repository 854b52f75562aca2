//! Finds people's changes in the configurations that this node has saved.

use std::io;
use std::path::PathBuf;

use pengine::agent::SecretNames;
use pengine_control::{RecordEntry, Recorded, RecordedAuthor, SavedConfiguration, Version};
use pengine_controller::configuration_log::{self, Entry};

use crate::disk::generations;

/// Follows the generations of the configuration.
#[derive(Debug)]
pub(crate) struct ChangeFinder {
    node: String,
    store: PathBuf,
    /// For so many changes, the configurations before and after them are kept.
    undoable: usize,
    /// The number and the version of the last generation that was looked at.
    seen: Option<(u64, Version)>,
    /// The time of the first look.
    started: Option<i64>,
}

impl ChangeFinder {
    pub(crate) fn new(node: String, store: PathBuf, undoable: usize) -> Self {
        Self { node, store, undoable, seen: None, started: None }
    }

    /// The changes since the last call, up to the version that is in effect. Their generations are kept for `configure undo`.
    pub(super) fn find(&mut self, present: Version, now: i64) -> io::Result<Vec<RecordEntry>> {
        let started = *self.started.get_or_insert(now);
        if self.seen.is_some_and(|(_, seen)| (seen.admin_epoch, seen.epoch) == (present.admin_epoch, present.epoch)) {
            return Ok(Vec::new());
        }
        let (numbers, saved): (Vec<u64>, Vec<SavedConfiguration>) =
            generations::since(&self.store, self.seen.map_or(0, |(number, _)| number), present).into_iter().unzip();
        // No value of these differences gets into the record, so it doesn't matter which are secret.
        let changes = configuration_log::entries(&saved, |_| SecretNames::default()).map_err(io::Error::other)?;
        let (mut found, mut kept, mut before) = (Vec::new(), Vec::new(), 0);
        for change in &changes {
            let Some(after) = (before + 1..saved.len()).find(|&at| saved[at].version.epoch == change.number) else { break };
            // The stops before a removal become a part of it.
            if after + 1 == saved.len() && change.prepares_removal() {
                break;
            }
            // A node that was away gets many changes as one, with the author of the last. The other nodes have recorded them.
            let is_single = saved[before..=after].is_sorted_by(|one, next| one.version.epoch + 1 == next.version.epoch);
            // A replacement of the CIB may skip epochs, too. The daemon that has received it was not away.
            let is_own = change.node.as_ref() == Some(&self.node) && change.seconds >= Some(started);
            if change.is_of_person() && (is_single || is_own) {
                found.extend(entry_of(change));
            }
            if !change.is_routine() {
                kept.extend(&numbers[before..=after]);
            }
            before = after;
        }
        generations::keep(&self.store, &kept, 2 * self.undoable);
        self.seen = numbers.get(before).map(|&number| (number, saved[before].version));
        Ok(found)
    }
}

fn entry_of(change: &Entry) -> Option<RecordEntry> {
    let [user, program, node] = [&change.user, &change.program, &change.node].map(|name| name.clone().unwrap_or_default());
    let subjects = change.subjects();
    let (author, summary) = (RecordedAuthor { user, program, node }, change.summary_with_settings());
    Some(RecordEntry { time: change.seconds?, what: Recorded::Change { number: change.number, author, summary, subjects } })
}
