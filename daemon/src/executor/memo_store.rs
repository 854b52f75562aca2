//! The files from which the next daemon continues after a crash: the memo, and a record of each operation in it (NODE-54).
//!
//! They are written at once, before the effects that they describe, so they are beside the other files of calls, which are in memory.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use std::{fs, io};

use pengine_host::files::{Durability, NewFile};
use tracing::warn;

use super::kept_call::Notes;
use super::{ExecutorSettings, folders};
use crate::core::CallId;
use crate::node::Memo;

const MEMO: &str = "memo.json";
/// After this time without a daemon, a success says too little about what runs now.
const FRESH_FOR: Duration = Duration::from_secs(10 * 60);

/// Which daemon has begun a call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Caller {
    This,
    Earlier,
}

/// The memo's file, and the records.
#[derive(Debug)]
pub(super) struct MemoStore {
    folder: PathBuf,
    boot: String,
    /// The program that runs keepers.
    pub(super) keeper: Option<PathBuf>,
    /// The calls that the memo has.
    calls: Mutex<BTreeMap<CallId, Caller>>,
}

impl MemoStore {
    /// Opens the store, and reads the memo of an earlier daemon since the boot.
    pub(super) fn open(settings: &ExecutorSettings, keeper: Option<PathBuf>) -> io::Result<(Self, Option<Memo>)> {
        let store =
            Self { folder: folders::of_calls(settings).join("memo"), boot: folders::boot()?, keeper, calls: Mutex::default() };
        fs::create_dir_all(&store.folder)?;
        let memo = store.read().map(|memo| store.review(memo));
        let running = memo.iter().flat_map(|memo| memo.node.operations.running.keys());
        store.calls().extend(running.map(|&call| (call, Caller::Earlier)));
        let records: Vec<PathBuf> = store.calls().keys().map(|&call| store.record(call)).collect();
        // The numbers of the calls that were dropped are used again.
        memo.iter().for_each(|memo| store.keep(memo));
        for entry in fs::read_dir(&store.folder)? {
            let path = entry?.path();
            if !records.contains(&path) && (memo.is_none() || !path.ends_with(MEMO)) {
                fs::remove_file(path)?;
            }
        }
        Ok((store, memo))
    }

    fn read(&self) -> Option<Memo> {
        let path = self.folder.join(MEMO);
        match fs::read(&path).and_then(|text| Ok(serde_json::from_slice::<(String, Memo)>(&text)?)) {
            Ok((boot, memo)) => (boot == self.boot).then_some(memo),
            Err(error) if error.kind() == io::ErrorKind::NotFound => None,
            Err(error) => {
                warn!("{} can't be read, so the daemon doesn't know what was under way: {error}", path.display());
                None
            }
        }
    }

    /// Drops the operations that never began, which a new plan has to decide on, and what has become too old.
    fn review(&self, mut memo: Memo) -> Memo {
        let is_old = |path: &Path| {
            let age = fs::metadata(path).and_then(|file| file.modified()).ok().and_then(|time| time.elapsed().ok());
            age.is_some_and(|age| age > FRESH_FOR)
        };
        let running = &mut memo.node.operations.running;
        let has_begun = |record: PathBuf| {
            fs::metadata(record).map_or_else(|error| error.kind() != io::ErrorKind::NotFound, |file| file.len() > 0)
        };
        running.retain(|&call, _| has_begun(self.record(call)));
        let before = running.len();
        running.retain(|&call, _| !(is_old(&self.record(call)) && Notes::read(&self.record(call)).has_succeeded()));
        if running.len() < before || (running.is_empty() && is_old(&self.folder.join(MEMO))) {
            memo.node.forget_finished_work();
        }
        memo
    }

    /// Keeps a memo. If that fails, the old one is removed, because a wrong memo is worse than none.
    pub(super) fn keep(&self, memo: &Memo) {
        let path = self.folder.join(MEMO);
        let text = serde_json::to_vec(&(&self.boot, memo)).map_err(io::Error::from);
        if let Err(error) = text.and_then(|text| NewFile::with_mode(&path, 0o600)?.write_parts(&[&text], Durability::Visible)) {
            // Only the first failure finds a file, so a full disk doesn't flood the log.
            if fs::remove_file(&path).is_ok() {
                warn!(
                    "{} can't be written, so a crash of the daemon would lose the results of operations: {error}",
                    path.display()
                );
            }
        }
        let (running, mut calls) = (&memo.node.operations.running, self.calls());
        for &call in calls.keys().filter(|call| !running.contains_key(call)) {
            // A call that ends early has no record.
            let _ = fs::remove_file(self.record(call));
        }
        calls.retain(|call, _| running.contains_key(call));
        for &call in running.keys() {
            calls.entry(call).or_insert(Caller::This);
        }
    }

    /// Returns the record of a call, which is empty until the call begins, and its caller, unless its result doesn't have to outlast the daemon.
    pub(super) fn begin(&self, call: CallId) -> Option<(PathBuf, Caller)> {
        let (record, caller) = (self.record(call), self.caller(call)?);
        // A call must not fail for want of a record.
        (caller == Caller::Earlier || fs::File::create(&record).is_ok()).then_some((record, caller))
    }

    /// How long a call has run under earlier daemons.
    pub(super) fn time_spent(&self, call: CallId) -> Duration {
        if self.caller(call) == Some(Caller::Earlier) { super::kept_call::time_spent(&self.record(call)) } else { Duration::ZERO }
    }

    pub(super) fn caller(&self, call: CallId) -> Option<Caller> {
        self.calls().get(&call).copied()
    }

    fn record(&self, call: CallId) -> PathBuf {
        self.folder.join(call.0.to_string())
    }

    fn calls(&self) -> MutexGuard<'_, BTreeMap<CallId, Caller>> {
        self.calls.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
