//! Lets other tasks read the node between two inputs. The answer to a call would travel to all nodes.

use pengine_controller::core::{Core, Now};
use pengine_node::Node;
use tokio::sync::{mpsc, oneshot};

/// A function that asks the node.
pub(crate) type Inspection = Box<dyn FnOnce(&mut Node, Now) + Send>;

/// How many may wait. The event loop takes them all after each batch of inputs.
const MAX_WAITING: usize = 64;

/// Sends such functions to the event loop.
#[derive(Debug, Clone)]
pub(crate) struct Inspections(mpsc::Sender<Inspection>);

impl Inspections {
    /// The sender, and the receiver for the event loop.
    pub(crate) fn new() -> (Self, mpsc::Receiver<Inspection>) {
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
        find: impl FnOnce(&mut Node, Now) -> T + Send + 'static,
    ) -> Option<T> {
        let (answer, found) = oneshot::channel();
        self.0.send(Box::new(move |node, now| drop(answer.send(find(node, now))))).await.ok()?;
        found.await.ok()
    }
}
