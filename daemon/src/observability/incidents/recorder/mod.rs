//! Writes the record of incidents and of people's changes (NODE-100).
//!
//! It reads what the node has saved anyway: the configurations, the inputs and the action log. So it can work in a thread of its own,
//! nothing waits for it, and it catches up after a crash. Each node records the changes, and only the coordinator the incidents.

mod changes;
mod logs;
mod losses;
mod requests;
mod review;
mod thread;
#[cfg(test)]
mod year;

use std::io;
use std::path::PathBuf;
use std::sync::Arc;

pub(crate) use changes::ChangeFinder;
use logs::LogReader;
use losses::without_apparent_losses;
use pengine::history::PAUSE_S;
use pengine_control::{OutageState, RecordEntry, Recorded, Version};
use requests::RequestFinder;
use review::{Present, review};

use crate::disk::{Line, RecordStore};
use crate::membership::InputSource;

/// Each step returns the texts of the lines that it has added, for the other nodes.
#[derive(Debug)]
pub(crate) struct Recorder {
    store: Arc<RecordStore>,
    changes: ChangeFinder,
    requests: RequestFinder,
    /// None if the node keeps no action log.
    logs: Option<LogReader>,
}

impl Recorder {
    /// A recorder of changes and requests.
    pub(crate) fn new(store: Arc<RecordStore>, changes: ChangeFinder, inputs: PathBuf) -> Self {
        Self { store, changes, requests: RequestFinder::new(inputs), logs: None }
    }

    /// The same with incidents, from the action log beside a directory of inputs.
    pub(crate) fn with_incidents(self, node: String, inputs: PathBuf, other_nodes: Option<Arc<dyn InputSource>>) -> Self {
        Self { logs: Some(LogReader::new(node, inputs, other_nodes)), ..self }
    }

    fn record_changes(&mut self, version: Version, now: i64) -> io::Result<Vec<String>> {
        // This comes first, because the finders tell each thing only once.
        let recorded_until = self.store.read(|contents| contents.checkpoint().map_or(i64::MIN, |checkpoint| checkpoint.until))?;
        let mut entries = self.requests.find(recorded_until)?;
        entries.extend(self.changes.find(version, now)?);
        self.store.add(entries.into_iter().map(Line::Entry), now)
    }

    /// Lets one of two nodes fetch the actions that it has missed, before it coordinates. Once its peer is lost, it has nobody to ask,
    /// and would take the gap in its own log for an outage. In a larger cluster, another node can still answer then.
    fn catch_up(&mut self, now: i64, members: &[String]) -> io::Result<()> {
        let Some(logs) = self.logs.as_mut().filter(|_| members.len() == 2) else { return Ok(()) };
        let until = self.store.read(|contents| contents.checkpoint().map(|checkpoint| checkpoint.until))?;
        logs.read(until, now, members).map(drop)
    }

    /// `present` is called only if there is something to review, because it takes time in the event loop.
    fn record_incidents(
        &mut self,
        now: i64,
        members: &[String],
        present: impl FnOnce() -> Option<Present>,
    ) -> io::Result<Vec<String>> {
        let Some(logs) = &mut self.logs else { return Ok(Vec::new()) };
        let is_open = |entry: &&RecordEntry| matches!(&entry.what, Recorded::Outage(outage) if outage.state == OutageState::Open);
        let (checkpoint, open) = self
            .store
            .read(|contents| (contents.checkpoint().cloned(), Vec::from_iter(contents.entries().filter(is_open).cloned())))?;
        let until = checkpoint.as_ref().map(|checkpoint| checkpoint.until);
        let is_clock_set_back = until.is_some_and(|until| until > now + PAUSE_S);
        let log = logs.read(until, now, members)?;
        // The deletion of a service ends its outage without any action.
        if log.entries().is_empty() && open.is_empty() && checkpoint.is_some() && !is_clock_set_back {
            return Ok(Vec::new());
        }
        let Some(present) = present() else { return Ok(Vec::new()) };
        let log = without_apparent_losses(&log, &present.cib);
        self.store.add(review(&log, &present, checkpoint.as_ref(), open), now)
    }
}
