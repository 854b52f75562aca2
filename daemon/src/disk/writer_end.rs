//! Waits for a writer when the daemon ends.

use std::time::Duration;

use pengine_node::disk_watch::{DISK_HANGS, DISK_PATIENCE_MS};
use tokio::task::JoinHandle;
use tokio::time::timeout;
use tracing::error;

/// Waits until a writer has written the rest, but not for a disk that hangs (NODE-60). `what` is what it writes.
pub(super) async fn wait(writer: JoinHandle<()>, what: &str) {
    match timeout(Duration::from_millis(DISK_PATIENCE_MS), writer).await {
        Ok(Ok(())) => {}
        Ok(Err(failure)) => error!("writing {what} failed: {failure}"),
        Err(_) => error!("the daemon ends without having written {what}, because {DISK_HANGS}"),
    }
}
