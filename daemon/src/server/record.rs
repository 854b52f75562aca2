//! Reads the record of incidents and changes for a client.

use std::io;
use std::sync::Arc;
use std::sync::mpsc::SyncSender;
use std::time::Duration;

use pengine_control::RecordEntry;
use tokio::sync::oneshot;
use tokio::task::spawn_blocking;
use tokio::time::timeout;

use crate::disk::RecordStore;

/// How long a client waits for the latest entries. After that it gets the others.
const PATIENCE: Duration = Duration::from_secs(3);

#[derive(Debug, Clone)]
pub(crate) struct RecordSource {
    pub(crate) store: Arc<RecordStore>,
    /// The recorder answers when it has caught up, so that a client finds the change that it has just made.
    pub(crate) recorder: SyncSender<oneshot::Sender<()>>,
}

impl RecordSource {
    pub(super) async fn entries(&self) -> io::Result<Box<[RecordEntry]>> {
        let (answer, caught_up) = oneshot::channel();
        if self.recorder.try_send(answer).is_ok() {
            let _ = timeout(PATIENCE, caught_up).await;
        }
        let store = Arc::clone(&self.store);
        spawn_blocking(move || store.read(|contents| contents.entries().cloned().collect())).await?
    }
}
