//! The files from which the next daemon continues after a crash: the memo, and a record of each operation in it (NODE-54).
//!
//! They are written at once, before the effects that they describe, so they are beside the other files of calls, which are in memory.
//! The memo has the boot in its first line, and an entry in each further one.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::PathBuf;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant, SystemTime};

use pengine_host::files::{Durability, NewFile};
use tracing::warn;

use super::{ExecutorSettings, call_record, folders, older_daemon};
use crate::core::{CallId, NodeNote, ReportSource, WorkNote};
use crate::node::{Memo, MemoEntry};

const MEMO: &str = "memo.jsonl";
/// The changes may take so many bytes, and twice those of their snapshot.
const ROOM: usize = 1024 * 1024;
/// How often the daemon shows that it still runs, or tries again to write the memo.
pub(super) const REFRESH_INTERVAL: Duration = Duration::from_secs(5);

/// Which daemon has begun a call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Caller {
    This,
    Earlier,
}

#[derive(Debug)]
enum Journal {
    Unwritten,
    /// With the bytes that may still be added.
    Open(File, usize),
    /// Writing has failed at this moment.
    Missing(Instant),
}

/// The memo's file, and the records.
#[derive(Debug)]
pub(super) struct MemoStore {
    folder: PathBuf,
    boot: String,
    journal: Mutex<Journal>,
    /// The calls that the memo has, each with the number of its command.
    calls: Mutex<BTreeMap<CallId, (CallId, Caller)>>,
}

fn folder(settings: &ExecutorSettings) -> PathBuf {
    folders::of_calls(settings).join("memo")
}

/// Lets the next daemon begin anew, because another cluster manager may have run since the last one.
pub(crate) fn forget_memo(settings: &ExecutorSettings) -> io::Result<()> {
    folders::unless_missing(fs::remove_dir_all(folder(settings)))
}

impl MemoStore {
    /// Opens the store, and reads the memo of an earlier daemon since the boot.
    pub(super) fn open(settings: &ExecutorSettings) -> io::Result<(Self, Option<Memo>)> {
        let store = Self {
            folder: folder(settings),
            boot: folders::boot()?,
            journal: Journal::Unwritten.into(),
            calls: Mutex::default(),
        };
        fs::create_dir_all(&store.folder)?;
        let mut memo = store.read();
        if let Some(memo) = &mut memo {
            // A new plan has to decide on the operations that never began. Their numbers are used again.
            let has_begun = |record: PathBuf| {
                fs::metadata(record).map_or_else(|error| error.kind() != io::ErrorKind::NotFound, |file| file.len() > 0)
            };
            memo.state.work.running.retain(|&call, _| has_begun(store.record(call)));
            lock(&store.calls)
                .extend(memo.state.work.running.iter().map(|(&call, command)| (call, (command.id, Caller::Earlier))));
            store.keep(&MemoEntry::Snapshot(Box::new(memo.clone())));
        }
        for entry in fs::read_dir(&store.folder)? {
            let path = entry?.path();
            match path.file_name().and_then(|name| name.to_str()?.parse().ok()).map(CallId) {
                Some(call) if store.caller(call).is_some() => {}
                // Its agent may still run.
                Some(_) => fs::rename(path, call_record::new_path(settings))?,
                None if memo.is_some() && path.ends_with(MEMO) => {}
                None => fs::remove_file(path)?,
            }
        }
        Ok((store, memo))
    }

    fn read(&self) -> Option<Memo> {
        let is_missing = |error: &io::Error| error.kind() == io::ErrorKind::NotFound;
        match self.read_journal().or_else(|error| if is_missing(&error) { older_daemon::memo(&self.folder) } else { Err(error) })
        {
            Ok((boot, memo)) => (boot == self.boot).then_some(memo),
            Err(error) if is_missing(&error) => None,
            Err(error) => {
                warn!(
                    "the memo in {} can't be read, so the daemon doesn't know what was under way: {error}",
                    self.folder.display()
                );
                None
            }
        }
    }

    fn read_journal(&self) -> io::Result<(String, Memo)> {
        let path = self.folder.join(MEMO);
        let (bytes, absence) = (fs::read(&path)?, fs::metadata(&path)?.modified()?.elapsed().unwrap_or_default());
        // The crash may have cut the last line short. Its event has then had no effects.
        let mut lines = bytes.split_inclusive(|&byte| byte == b'\n').filter(|line| line.ends_with(b"\n"));
        let boot = String::from_utf8_lossy(lines.next().unwrap_or_default()).into_owned();
        let entries: Vec<MemoEntry> = lines.map(serde_json::from_slice).collect::<Result<_, _>>()?;
        Ok((boot, Memo::of(entries, absence).map_err(io::Error::other)?))
    }

    pub(super) fn keep(&self, entry: &MemoEntry) {
        let written = self.write(&mut lock(&self.journal), entry);
        written.unwrap_or_else(|error| self.discard(&error));
        self.follow_calls(entry);
    }

    /// Removes the memo after a failure to write, because a wrong one is worse than none.
    pub(super) fn discard(&self, error: &io::Error) {
        // It may never have been written.
        let _ = fs::remove_file(self.folder.join(MEMO));
        if !matches!(std::mem::replace(&mut *lock(&self.journal), Journal::Missing(Instant::now())), Journal::Missing(_)) {
            warn!(
                "{} can't be written to, so a crash of the daemon would lose the results of operations: {error}",
                self.folder.display()
            );
        }
    }

    fn write(&self, journal: &mut Journal, entry: &MemoEntry) -> io::Result<()> {
        let line = serde_json::to_string(entry)? + "\n";
        if let MemoEntry::Snapshot(_) = entry {
            let path = self.folder.join(MEMO);
            NewFile::with_mode(&path, 0o600)?.write_parts(&[self.boot.as_bytes(), line.as_bytes()], Durability::Visible)?;
            *journal = Journal::Open(File::options().append(true).open(path)?, ROOM + 2 * line.len());
        } else if let Journal::Open(file, room) = journal {
            file.write_all(line.as_bytes())?;
            *room = room.saturating_sub(line.len());
        }
        Ok(())
    }

    fn follow_calls(&self, entry: &MemoEntry) {
        let mut calls = lock(&self.calls);
        let before: Vec<CallId> = calls.keys().copied().collect();
        match entry {
            MemoEntry::Snapshot(memo) => {
                let caller = |call| calls.get(call).map_or(Caller::This, |&(_, caller)| caller);
                *calls = memo.state.work.running.iter().map(|(call, command)| (*call, (command.id, caller(call)))).collect();
            }
            MemoEntry::Changes(notes, _) => notes.iter().for_each(|note| match note {
                NodeNote::Work(WorkNote::Began(call, command)) => drop(calls.insert(*call, (command.id, Caller::This))),
                NodeNote::Work(WorkNote::Reported(report)) => {
                    calls.retain(|_, (id, _)| !matches!(&report.source, ReportSource::Command(ended) if ended.id == *id));
                }
                _ => {}
            }),
        }
        for call in before.into_iter().filter(|call| !calls.contains_key(call)) {
            // A call that ends early has no record.
            let _ = fs::remove_file(self.record(call));
        }
    }

    pub(super) fn wants_snapshot(&self) -> bool {
        match &*lock(&self.journal) {
            Journal::Unwritten => false,
            Journal::Open(_, room) => *room == 0,
            // A call that is running may lack its record.
            Journal::Missing(since) => since.elapsed() > REFRESH_INTERVAL && !self.has_calls(),
        }
    }

    /// Lets the next daemon see that this one has run until now.
    pub(super) fn refresh(&self) {
        if let Journal::Open(file, _) = &*lock(&self.journal) {
            // A memo that looks old only leads to more probes.
            let _ = file.set_modified(SystemTime::now());
        }
    }

    /// None if the result of the call doesn't have to outlast the daemon.
    pub(super) fn caller(&self, call: CallId) -> Option<Caller> {
        lock(&self.calls).get(&call).map(|&(_, caller)| caller)
    }

    pub(super) fn has_calls(&self) -> bool {
        !lock(&self.calls).is_empty()
    }

    pub(super) fn record(&self, call: CallId) -> PathBuf {
        self.folder.join(call.0.to_string())
    }
}

fn lock<T>(value: &Mutex<T>) -> MutexGuard<'_, T> {
    value.lock().unwrap_or_else(PoisonError::into_inner)
}
