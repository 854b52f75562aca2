//! Reads what a notice needs of the disk. A notice is worth sending without that, so an error is only logged.

use std::io;
use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use pengine::history::ActionLog;
use pengine_control::Evidence;
use pengine_host::pacemaker::action_logs;
use tokio::task::spawn_blocking;
use tokio::time::timeout;
use tracing::warn;

use crate::disk::EvidenceStore;

/// The incident may be that the disk hangs.
const PATIENCE: Duration = Duration::from_secs(2);

/// Where the node has recorded failures and actions.
#[derive(Debug)]
pub(crate) struct IncidentRecords {
    pub(crate) evidence: Arc<EvidenceStore>,
    /// The action log is beside this directory.
    pub(crate) inputs: PathBuf,
}

impl IncidentRecords {
    pub(super) async fn evidence(&self) -> Vec<Evidence> {
        let store = Arc::clone(&self.evidence);
        read("the evidence", move || store.all()).await
    }

    /// The actions that began in a span of time.
    pub(super) async fn actions(&self, span: RangeInclusive<i64>) -> ActionLog {
        let inputs = self.inputs.clone();
        let log = move || {
            let files = action_logs(&inputs)?;
            Ok(ActionLog::of(files.iter().map(|(_, text)| ActionLog::parse(text).filter(|entry| span.contains(&entry.time)))))
        };
        read("the downtimes", log).await
    }
}

async fn read<T: Default + Send + 'static>(what: &str, work: impl FnOnce() -> io::Result<T> + Send + 'static) -> T {
    let result: io::Result<T> = async { timeout(PATIENCE, spawn_blocking(work)).await?? }.await;
    result.inspect_err(|error| warn!("the notice of an incident lacks {what}: {error}")).unwrap_or_default()
}
