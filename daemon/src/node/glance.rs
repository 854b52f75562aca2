//! Lets other tasks read the node between two events. A request would take its answer to all nodes.

use tokio::sync::{mpsc, oneshot};

use super::Node;
use crate::core::{Core, Now};

/// A function that reads the node.
pub type Glance = Box<dyn FnOnce(&dyn Node, Now) + Send>;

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
        self.read_node(|node, _| node.coordinating_core().map(find)).await?
    }

    /// What a function finds on any node. None if the daemon is ending.
    pub(crate) async fn read_node<T: Send + 'static>(
        &self,
        find: impl FnOnce(&dyn Node, Now) -> T + Send + 'static,
    ) -> Option<T> {
        let (answer, found) = oneshot::channel();
        self.0.send(Box::new(move |node, now| drop(answer.send(find(node, now))))).await.ok()?;
        found.await.ok()
    }
}
