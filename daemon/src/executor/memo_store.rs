//! The files from which the next daemon continues after a crash: the memo, and a record of each operation in it (NODE-54).
//!
//! They are written at once, before the effects that they describe, so they are beside the other files of calls, which are in memory.
//! Only if that folder is full do they go to a spare one in the state folder, whose disk may be slow.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use std::{fs, io};

use pengine_controller::core::{CallId, NodeNote, ReportSource, WorkNote};
use pengine_node::recovery::{Memo, MemoEntry, Migration};
use tracing::warn;

use super::memo_file::{self, MemoFile};
use super::{ExecutorSettings, call_record, files_of_0_1_2, folders};

/// How often the daemon shows that it still runs, or tries again to write the memo.
pub(super) const REFRESH_INTERVAL: Duration = Duration::from_secs(5);

/// Which daemon has begun a call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Caller {
    This,
    Earlier,
}

/// A call that the memo has.
#[derive(Debug)]
struct LastingCall {
    command: CallId,
    caller: Caller,
    record: PathBuf,
}

#[derive(Debug)]
enum Journal {
    Unwritten,
    Open(MemoFile),
    /// Writing has failed at this moment.
    Missing(Instant),
}

/// The memo's file, and the records.
#[derive(Debug)]
pub(super) struct MemoStore {
    /// The usual folder, and the spare one.
    folders: [PathBuf; 2],
    boot: String,
    journal: Mutex<Journal>,
    calls: Mutex<BTreeMap<CallId, LastingCall>>,
}

fn folders_of(settings: &ExecutorSettings) -> [PathBuf; 2] {
    [folders::of_calls(settings).join("memo"), settings.state.join("memo")]
}

fn record_in(folder: &Path, call: CallId) -> PathBuf {
    folder.join(call.0.to_string())
}

/// Lets the next daemon begin anew, because another cluster manager may have run since the last one.
pub(crate) fn forget_memo(settings: &ExecutorSettings) -> io::Result<()> {
    folders_of(settings).iter().try_for_each(|folder| folders::unless_missing(fs::remove_dir_all(folder)))
}

/// The memo that the running daemon has written so far. None if it keeps none, or is too old to keep one like ours.
pub(crate) fn running_memo(settings: &ExecutorSettings) -> io::Result<Option<Memo>> {
    for folder in folders_of(settings) {
        match memo_file::read(&folder) {
            Ok((boot, memo)) => return Ok((boot == folders::boot()?).then_some(memo)),
            Err(error) if is_missing(&error) => {}
            Err(error) => return Err(error),
        }
    }
    Ok(None)
}

fn is_missing(error: &io::Error) -> bool {
    error.kind() == io::ErrorKind::NotFound
}

impl MemoStore {
    /// Opens the store, and reads the memo of an earlier daemon since the boot.
    pub(super) fn open(settings: &ExecutorSettings, migration: Migration<'_>) -> io::Result<(Self, Option<Memo>)> {
        let store = Self {
            folders: folders_of(settings),
            boot: folders::boot()?,
            journal: Journal::Unwritten.into(),
            calls: Mutex::default(),
        };
        // Records may have gone with the folder, and a memo in the spare one would take their calls for ones that never began.
        let was_cleaned = !store.folders[0].try_exists()?;
        fs::create_dir_all(&store.folders[0])?;
        let mut memo = store.read(migration).filter(|memo| !was_cleaned || memo.state.work.running.is_empty());
        if let Some(memo) = &mut memo {
            // A new plan has to decide on the operations that never began. Their numbers are used again.
            memo.state.work.running.retain(|&call, command| {
                let mut records = store.folders.iter().map(|folder| record_in(folder, call));
                let Some(record) = records.find(|record| call_record::is_written(record)) else { return false };
                lock(&store.calls).insert(call, LastingCall { command: command.id, caller: Caller::Earlier, record });
                true
            });
            store.keep(&MemoEntry::Snapshot(Box::new(memo.clone())));
        }
        store.folders.iter().try_for_each(|folder| folders::unless_missing(store.tidy(folder, settings)))?;
        Ok((store, memo))
    }

    fn tidy(&self, folder: &Path, settings: &ExecutorSettings) -> io::Result<()> {
        for entry in fs::read_dir(folder)? {
            let path = entry?.path();
            match path.file_name().and_then(|name| name.to_str()?.parse().ok()).map(CallId) {
                Some(call) if self.record(call, Caller::Earlier).as_ref() == Some(&path) => {}
                // Its agent may still run.
                Some(_) if folder == self.folders[0] => fs::rename(path, call_record::new_path(&call_record::folder(settings)))?,
                None if matches!(&*lock(&self.journal), Journal::Open(file) if file.path == path) => {}
                _ => fs::remove_file(path)?,
            }
        }
        Ok(())
    }

    /// Both folders have a memo only after a crash within an event, which has then had no effects. So either one is right.
    fn read(&self, migration: Migration<'_>) -> Option<Memo> {
        let [usual, spare] = &self.folders;
        let read = memo_file::read(usual)
            .or_else(|error| if is_missing(&error) { files_of_0_1_2::memo(usual, migration) } else { Err(error) })
            .or_else(|error| if is_missing(&error) { memo_file::read(spare) } else { Err(error) });
        match read {
            Ok((boot, memo)) => (boot == self.boot).then_some(memo),
            Err(error) if is_missing(&error) => None,
            Err(error) => {
                warn!("the memo in {} can't be read, so the daemon doesn't know what was under way: {error}", usual.display());
                None
            }
        }
    }

    pub(super) fn keep(&self, entry: &MemoEntry) {
        let written = self.write(&mut lock(&self.journal), entry);
        written.unwrap_or_else(|error| self.discard(&error));
        self.follow_calls(entry);
    }

    /// Removes the memo after a failure to write, because a wrong one is worse than none.
    pub(super) fn discard(&self, error: &io::Error) {
        match std::mem::replace(&mut *lock(&self.journal), Journal::Missing(Instant::now())) {
            Journal::Missing(_) => return,
            // It may be gone already.
            Journal::Open(file) => drop(fs::remove_file(file.path)),
            Journal::Unwritten => {}
        }
        let folder = self.folders[0].display();
        warn!("{folder} can't be written to, so a crash of the daemon would lose the results of operations: {error}");
    }

    fn write(&self, journal: &mut Journal, entry: &MemoEntry) -> io::Result<()> {
        let line = serde_json::to_string(entry)? + "\n";
        let snapshot = || MemoFile::create(&self.folders, &[self.boot.as_bytes(), line.as_bytes()]);
        let new = match (entry, &mut *journal) {
            // A call that is running may lack its record.
            (MemoEntry::Snapshot(_), Journal::Missing(_)) if self.has_calls() => return Ok(()),
            (MemoEntry::Snapshot(_), Journal::Open(file)) => file.touch().and_then(|()| snapshot())?,
            (MemoEntry::Snapshot(_), _) => snapshot()?,
            (MemoEntry::Changes(..), Journal::Open(file)) => match file.append(&line) {
                Ok(()) => return Ok(()),
                Err(_) => file.copy_with(&line, &self.folders)?,
            },
            (MemoEntry::Changes(..), _) => return Ok(()),
        };
        let path = new.path.clone();
        match std::mem::replace(journal, Journal::Open(new)) {
            Journal::Open(old) if old.path != path => fs::remove_file(old.path),
            _ => Ok(()),
        }
    }

    fn follow_calls(&self, entry: &MemoEntry) {
        let mut calls = lock(&self.calls);
        let new = |call, command| LastingCall { command, caller: Caller::This, record: record_in(&self.folders[0], call) };
        // A call that ends early has no record.
        let end = |(_, call): (CallId, LastingCall)| drop(fs::remove_file(call.record));
        match entry {
            MemoEntry::Snapshot(memo) => {
                let mut before = std::mem::take(&mut *calls);
                for (&call, command) in &memo.state.work.running {
                    calls.insert(call, before.remove(&call).unwrap_or_else(|| new(call, command.id)));
                }
                before.into_iter().for_each(end);
            }
            MemoEntry::Changes(notes, _) => notes.iter().for_each(|note| match note {
                NodeNote::Work(WorkNote::Began(call, command)) => drop(calls.insert(*call, new(*call, command.id))),
                NodeNote::Work(WorkNote::Reported(report)) => {
                    let ReportSource::Command(ended) = &report.source else { return };
                    let call = calls.iter().find(|(_, call)| call.command == ended.id).map(|(&call, _)| call);
                    call.and_then(|call| calls.remove_entry(&call)).into_iter().for_each(end);
                }
                _ => {}
            }),
        }
    }

    pub(super) fn wants_snapshot(&self) -> bool {
        match &*lock(&self.journal) {
            Journal::Unwritten => false,
            Journal::Open(file) => file.is_long(),
            Journal::Missing(since) => since.elapsed() > REFRESH_INTERVAL && !self.has_calls(),
        }
    }

    /// Lets the next daemon see that this one has run until now, and notices if somebody has cleaned the files away.
    pub(super) fn refresh(&self, settings: &ExecutorSettings) {
        let touched = if let Journal::Open(file) = &*lock(&self.journal) { file.touch() } else { Ok(()) };
        if let Err(error) = touched.and_then(|()| fs::metadata(&self.folders[0])) {
            self.discard(&error);
            // This is tried again at the next refresh.
            let _ = folders::restore(settings).and_then(|()| fs::create_dir_all(&self.folders[0]));
        }
    }

    pub(super) fn has_calls(&self) -> bool {
        !lock(&self.calls).is_empty()
    }

    /// None if another daemon has begun the call, or if its result doesn't have to outlast the daemon.
    pub(super) fn record(&self, call: CallId, caller: Caller) -> Option<PathBuf> {
        lock(&self.calls).get(&call).filter(|known| known.caller == caller).map(|known| known.record.clone())
    }

    /// Gives a call that could not be recorded a place in the spare folder.
    pub(super) fn move_record(&self, call: CallId) -> io::Result<PathBuf> {
        let record = record_in(&self.folders[1], call);
        folders::create_private(&self.folders[1])?;
        if let Some(known) = lock(&self.calls).get_mut(&call) {
            folders::unless_missing(fs::remove_file(std::mem::replace(&mut known.record, record.clone())))?;
        }
        Ok(record)
    }
}

fn lock<T>(value: &Mutex<T>) -> MutexGuard<'_, T> {
    value.lock().unwrap_or_else(PoisonError::into_inner)
}
