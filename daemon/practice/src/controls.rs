//! Breaks and mends the nodes and services of a running practice cluster.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use tokio::sync::{mpsc, oneshot, watch};

/// Something that happens to a practice cluster from outside.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum Incident {
    /// A node loses its power, and stays off.
    NodeFails { node: String },
    /// A node that has failed starts again.
    NodeReturns { node: String },
    /// From now on, a node that is fenced doesn't boot again. Predictions assume that.
    FencedNodesStayOff,
    /// A primitive fails once. The cluster learns of that only from a monitor, and the clock skips ahead to it.
    ServiceCrashes { service: String, node: String },
    /// A primitive fails, and can't start on this node any more.
    ServiceBreaks { service: String, node: String },
    /// A broken primitive can start again, and its failures on this node are cleaned up.
    ServiceIsMended { service: String, node: String },
}

/// Why an [`Incident`] can't happen.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum IncidentError {
    /// The node is unknown, or off.
    #[error("{0} is not online, so it can't fail")]
    NotOnline(String),
    /// No other node would be left.
    #[error("{0} is the last node that is online, and without it nobody could answer; switch another node on first")]
    LastNode(String),
    /// There is nothing to mend.
    #[error("{0} is not broken, so there is nothing to mend")]
    NotBroken(String),
    /// The service is unknown, or doesn't run there.
    #[error("{service} doesn't run on {node}, so it can't fail there")]
    #[allow(missing_docs)]
    NotRunning { service: String, node: String },
    /// The cluster doesn't accept the news of a failure.
    #[error(transparent)]
    Refused(#[from] pengine_controller::Error),
    /// The cluster doesn't run any more.
    #[error("the practice cluster has ended")]
    Ended,
}

/// What is broken until somebody mends it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Damage {
    /// The nodes that are off.
    pub nodes: BTreeSet<String>,
    /// The primitives that can't start, each with the node.
    pub services: BTreeSet<(String, String)>,
}

/// The nodes where the simulated agents run each primitive, with whether it is promoted there.
pub type Places = BTreeMap<String, BTreeMap<String, bool>>;

/// What the controls ask for, and where the result goes.
#[derive(Debug)]
pub(crate) enum Order {
    Suffer(Vec<Incident>, oneshot::Sender<Result<(), IncidentError>>),
    Hurry(oneshot::Sender<Option<Places>>),
    Metrics(oneshot::Sender<String>),
}

/// The way to a running [`Practice`](crate::Practice).
#[derive(Debug, Clone)]
pub struct Controls {
    pub(crate) socket: PathBuf,
    pub(crate) inputs: PathBuf,
    pub(crate) orders: mpsc::UnboundedSender<Order>,
    pub(crate) damage: watch::Receiver<Damage>,
}

impl Controls {
    /// The socket at which the cluster answers.
    #[must_use]
    pub fn socket(&self) -> &Path {
        &self.socket
    }

    /// The folder with the inputs of its decisions. It is removed when the cluster ends.
    #[must_use]
    pub fn inputs(&self) -> &Path {
        &self.inputs
    }

    /// What is broken now.
    #[must_use]
    pub fn damage(&self) -> Damage {
        self.damage.borrow().clone()
    }

    /// Lets something happen. The cluster reacts afterwards.
    ///
    /// # Errors
    ///
    /// [`IncidentError`].
    pub async fn cause(&self, incident: Incident) -> Result<(), IncidentError> {
        self.cause_together(vec![incident]).await
    }

    /// Lets several incidents happen before the cluster can react to any of them.
    ///
    /// # Errors
    ///
    /// [`IncidentError`] for the first one that can't happen. Those before it have happened.
    pub async fn cause_together(&self, incidents: Vec<Incident>) -> Result<(), IncidentError> {
        self.order(|answer| Order::Suffer(incidents, answer)).await?
    }

    /// Lets the cluster do at once all that it can do, and tells what runs then. None if it never comes to rest.
    ///
    /// # Errors
    ///
    /// [`IncidentError::Ended`].
    pub async fn hurry(&self) -> Result<Option<Places>, IncidentError> {
        self.order(Order::Hurry).await
    }

    /// The metrics of each node, resource and problem, as `pengined --metrics` serves them.
    ///
    /// # Errors
    ///
    /// [`IncidentError::Ended`].
    pub async fn metrics(&self) -> Result<String, IncidentError> {
        self.order(Order::Metrics).await
    }

    async fn order<T>(&self, order: impl FnOnce(oneshot::Sender<T>) -> Order) -> Result<T, IncidentError> {
        let (answer, result) = oneshot::channel();
        self.orders.send(order(answer)).map_err(|_| IncidentError::Ended)?;
        result.await.map_err(|_| IncidentError::Ended)
    }
}
