//! Lets other tasks read the coordinator's core between two events. A request would take its answer to all nodes.

use tokio::sync::{mpsc, oneshot};

use crate::core::Core;

/// A function that reads the core.
pub type Glance = Box<dyn FnOnce(&Core) + Send>;

/// Sends such functions to the event loop.
#[derive(Debug, Clone)]
pub(crate) struct Glances(mpsc::Sender<Glance>);

impl Glances {
    /// The sender, and the receiver for the event loop.
    pub(crate) fn new() -> (Self, mpsc::Receiver<Glance>) {
        let (sender, receiver) = mpsc::channel(1);
        (Self(sender), receiver)
    }

    /// What a function finds. None if this node is not the coordinator, or if the daemon is ending.
    pub(crate) async fn read<T: Send + 'static>(&self, find: impl FnOnce(&Core) -> T + Send + 'static) -> Option<T> {
        let (answer, found) = oneshot::channel();
        self.0.send(Box::new(move |core| drop(answer.send(find(core))))).await.ok()?;
        found.await.ok()
    }
}
