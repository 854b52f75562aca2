//! Keeps the site's WAL archive whole across elections.
//!
//! PostgreSQL's new primary never archives what it has received as a replica, although its predecessor may have failed before it did.
//! And a recovery looks for newer timelines only up to the first missing history file. So a new primary offers all files that the archive
//! is not known to have, including the placeholders of skipped numbers.
//!
//! Many archive commands refuse a name that they have, which would stop the archiver for good. A refusal looks like an outage, so an
//! offered file that fails is put off until another one has succeeded. If it then fails again, the archive has it.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::time::UNIX_EPOCH;

use serde::Deserialize;

use super::wal::{Wal, WalFile};
use crate::error::{AtPath, Result};
use crate::files;
use crate::rule::history::History;
use crate::rule::position::{Lsn, Position, Timeline};

/// PostgreSQL's marks in `archive_status`.
const READY: &str = "ready";
const DONE: &str = "done";
/// Ours. The first and the last accompany [`READY`], and the second replaces it.
const OFFERED: &str = "offered";
const PUT_OFF: &str = "put-off";
const OFFERED_AGAIN: &str = "offered-again";

/// What `pg_stat_archiver` says. Times are in seconds since the epoch.
#[derive(Debug, Deserialize)]
pub(crate) struct Archiver {
    succeeded_at: Option<f64>,
    failed_at: Option<f64>,
    failed_file: Option<String>,
}

fn status_directory(wal: &Path) -> PathBuf {
    wal.join("archive_status")
}

fn mark(wal: &Path, name: &str, kind: &str) -> PathBuf {
    status_directory(wal).join(format!("{name}.{kind}"))
}

/// Removes all marks of a file.
pub(super) fn forget(wal: &Path, name: &str) -> Result<()> {
    [READY, DONE, OFFERED, PUT_OFF, OFFERED_AGAIN].into_iter().try_for_each(|kind| files::remove(&mark(wal, name, kind)))
}

/// Replaces the marks of a file. Their age tells whether the archiver has tried it since.
fn set_marks(wal: &Path, name: &str, kinds: &[&str]) -> Result<()> {
    forget(wal, name)?;
    for path in kinds.iter().map(|kind| mark(wal, name, kind)) {
        File::create(&path).at(&path)?;
    }
    Ok(())
}

/// The files that wait for the archiver.
fn pending(wal: &Path) -> Result<Vec<String>> {
    let names = files::names(&status_directory(wal))?;
    let marks = names.iter().filter_map(|name| name.rsplit_once('.'));
    Ok(marks.filter(|(_, kind)| [READY, PUT_OFF].contains(kind)).map(|(name, _)| name.to_owned()).collect())
}

/// Before a promotion to the timeline `new`, offers what the archive may lack.
pub(crate) fn offer(wal: &Wal, history: &History, archived: Position, new: Timeline) -> Result<()> {
    // What is left from an earlier time as the primary may have been archived by another one since.
    let mut names = pending(&wal.directory)?;
    let segments = wal.segments_from(history, archived.lsn).into_iter();
    let complete = segments.filter(|segment| segment.lsn < wal.segment_begin(history.end.lsn)).map(WalFile::Segment);
    let histories = (archived.timeline.next().0.max(2)..new.0).map(|number| WalFile::History(Timeline(number)));
    names.extend(histories.chain(complete).map(|file| file.name(wal.control.segment_size)));
    for name in names {
        set_marks(&wal.directory, &name, &[OFFERED, READY])?;
    }
    files::sync(&status_directory(&wal.directory))
}

impl Archiver {
    /// Takes the next step for the offered files. Returns whether the archiver has to be woken.
    pub(crate) fn follow_up(&self, wal: &Path) -> Result<bool> {
        let mut has_changed = false;
        for file in files::names(&status_directory(wal))? {
            let Some((name, kind @ (OFFERED | PUT_OFF | OFFERED_AGAIN))) = file.rsplit_once('.') else { continue };
            let path = mark(wal, name, kind);
            let marked_at = fs::metadata(&path).and_then(|found| found.modified()).at(&path)?;
            let marked_at = marked_at.duration_since(UNIX_EPOCH).unwrap_or_default().as_secs_f64();
            let has_failed = self.failed_file.as_deref() == Some(name) && self.failed_at > Some(marked_at);
            let next: &[&str] = match kind {
                PUT_OFF if self.succeeded_at > Some(marked_at) && self.succeeded_at > self.failed_at => &[OFFERED_AGAIN, READY],
                PUT_OFF => continue,
                _ if !files::exists(&mark(wal, name, READY))? => {
                    files::remove(&path)?;
                    continue;
                }
                OFFERED if has_failed => &[PUT_OFF],
                OFFERED_AGAIN if has_failed => &[DONE],
                _ => continue,
            };
            set_marks(wal, name, next)?;
            has_changed = true;
        }
        Ok(has_changed)
    }
}

/// How far the archive is complete. `current` is the primary's position, read before this call.
pub(crate) fn complete_until(wal: &Path, segment_size: u64, current: Position) -> Result<Position> {
    let mut complete = Position { lsn: Lsn(current.lsn.0 - current.lsn.0 % segment_size), ..current };
    for name in pending(wal)? {
        match WalFile::named(&name, segment_size) {
            Some(WalFile::Segment(begin)) => complete.lsn = complete.lsn.min(begin.lsn),
            Some(WalFile::History(timeline)) => complete.timeline = complete.timeline.min(Timeline(timeline.0.saturating_sub(1))),
            None => {}
        }
    }
    Ok(complete)
}
