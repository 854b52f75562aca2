//! Lets other tasks read the node between two events. A request would take its answer to all nodes.

use tokio::sync::{mpsc, oneshot};

use super::Node;
use crate::core::{Core, Now};

/// A function that asks the node.
pub type Glance = Box<dyn FnOnce(&mut dyn Node, Now) + Send>;

/// How many may wait. The event loop takes them all after each batch of events.
const MAX_WAITING: usize = 64;

/// Sends such functions to the event loop.
#[derive(Debug, Clone)]
pub(crate) struct Glances(mpsc::Sender<Glance>);

impl Glances {
    /// The sender, and the receiver for the event loop.
    pub(crate) fn new() -> (Self, mpsc::Receiver<Glance>) {
        let (sender, receiver) = mpsc::channel(MAX_WAITING);
        (Self(sender), receiver)
    }

    /// What a function finds. None if this node is not the coordinator, or if the daemon is ending.
    pub(crate) async fn read<T: Send + 'static>(&self, find: impl FnOnce(&Core) -> T + Send + 'static) -> Option<T> {
        self.read_node(|node, _| node.coordinating_core().map(find)).await?
    }

    /// What a function finds on any node. None if the daemon is ending.
    pub(crate) async fn read_node<T: Send + 'static>(
        &self,
        find: impl FnOnce(&mut dyn Node, Now) -> T + Send + 'static,
    ) -> Option<T> {
        let (answer, found) = oneshot::channel();
        self.0.send(Box::new(move |node, now| drop(answer.send(find(node, now))))).await.ok()?;
        found.await.ok()
    }
}
