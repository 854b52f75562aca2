//! Writes the files for the next run of the daemon in a thread, so that a stalled disk doesn't stop the event loop.

use pengine_controller::core::{Attributes, Tickets};
use pengine_controller::worker::InstanceChange;
use tokio::sync::mpsc;
use tokio::task::{JoinHandle, spawn_blocking};
use tracing::error;

use super::{InstanceStore, RuntimeFile, writer_end};

/// Something for the next run.
#[derive(Debug)]
pub(crate) enum RuntimeChange {
    Instance(InstanceChange),
    Tickets(Tickets),
    Attributes(Attributes),
    /// The name of this node while it stops its resources after its fencing, and none afterwards.
    Releasing(Option<String>),
}

/// Writes changes in their order. It has its own thread, because the saves of configurations wait for the disk.
#[derive(Debug)]
pub(crate) struct RuntimeWriter {
    changes: mpsc::UnboundedSender<RuntimeChange>,
    writing: JoinHandle<()>,
}

impl RuntimeWriter {
    pub(crate) fn start(
        instances: InstanceStore,
        tickets: RuntimeFile<Tickets>,
        attributes: RuntimeFile<Attributes>,
        releasing: RuntimeFile<Option<String>>,
    ) -> Self {
        let (changes, mut waiting) = mpsc::unbounded_channel();
        let writing = spawn_blocking(move || {
            while let Some(change) = waiting.blocking_recv() {
                match change {
                    RuntimeChange::Instance(change) => instances.keep(&change),
                    RuntimeChange::Tickets(value) => tickets.keep(&value),
                    RuntimeChange::Attributes(value) => attributes.keep(&value),
                    RuntimeChange::Releasing(value) => releasing.keep(&value),
                }
            }
        });
        Self { changes, writing }
    }

    pub(crate) fn keep(&self, change: RuntimeChange) {
        if self.changes.send(change).is_err() {
            error!("nothing is kept for the next run of the daemon any more");
        }
    }

    /// Waits until everything is written, unless the disk hangs.
    pub(crate) async fn close(self) {
        drop(self.changes);
        writer_end::wait(self.writing, "the files for its next run").await;
    }
}
