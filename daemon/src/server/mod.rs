//! The daemon's Unix socket: checks who may do what, and answers requests in their order.

mod access;
mod connection;
mod lines;
mod only_archive;
mod pacemaker;
mod places;
mod record;
#[cfg(test)]
mod released_lines;
mod secrets;
mod sender;
mod socket;
mod watchers;

use std::future::Future;
use std::io;
use std::path::{Path, PathBuf, absolute};
use std::sync::Arc;
use std::time::Duration;

pub use access::NoSuchGroup;
use access::Policy;
use connection::Connection;
pub(crate) use pacemaker::{Ending, FAREWELL_ARGUMENT, OWN_MARK, PacemakerSockets, SbdLink};
use pengine_control::Directories;
use places::Places;
pub(crate) use record::RecordSource;
#[cfg(feature = "remote")]
pub(crate) use secrets::call_masked;
#[cfg(feature = "remote")]
pub(crate) use sender::named_user;
pub use socket::BindError;
use socket::Socket;
use tokio::net::UnixStream;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, watch};
use tokio::task::JoinSet;
use watchers::Watchers;

use crate::disk::EvidenceStore;
use crate::inbox::Inbox;
use crate::membership::InputSource;
use crate::observability::TestAlerts;

/// How many connections root and the daemon's own user may have at once. Further ones wait, because they may be those of agents.
const MAX_PRIVILEGED: usize = 256;

/// How many of these may follow the events.
const MAX_FOLLOWERS: usize = 192;

/// How many connections all ordinary users may have together, and each of them. The daemon needs its other file descriptors for agents.
const MAX_OF_OTHERS: (usize, usize) = (256, 64);

/// How many connections beyond a user's limit may wait for their refusal.
const MAX_REFUSED: usize = 16;

/// How long connections may continue when the daemon ends, so that they can finish their answers.
const CLOSE_TIME: Duration = Duration::from_secs(1);

/// How long to wait after the system refused a connection.
const PAUSE: Duration = Duration::from_millis(100);

/// Where the daemon listens, and who may connect.
#[derive(Debug, Clone, Default)]
pub struct ServerSettings {
    /// The path of the socket.
    pub path: PathBuf,
    /// The group whose members may read and change, beside root and the daemon's own user.
    pub group: Option<String>,
    /// The group whose members may only read.
    pub read_group: Option<String>,
}

/// Why there is no server.
#[derive(Debug, thiserror::Error)]
pub enum ServerError {
    /// A group doesn't exist.
    #[error(transparent)]
    NoSuchGroup(#[from] NoSuchGroup),
    /// The socket can't be opened.
    #[error(transparent)]
    Bind(#[from] BindError),
}

/// The daemon's socket, and who may use it.
#[derive(Debug)]
pub struct Server {
    socket: Socket,
    policy: Arc<Policy>,
    store: Option<PathBuf>,
    evidence: Option<Arc<EvidenceStore>>,
    record: Option<RecordSource>,
    other_nodes: Option<Arc<dyn InputSource>>,
    directories: Option<Arc<Directories>>,
    test_alerts: Option<Arc<TestAlerts>>,
}

fn policy_of(settings: &ServerSettings) -> Result<Policy, NoSuchGroup> {
    let read_group = settings.read_group.as_deref();
    Policy::new(settings.group.as_deref().or_else(|| access::usual_group(read_group)), read_group)
}

/// Makes sure that the groups of a server exist.
pub(crate) fn check_groups(settings: &ServerSettings) -> Result<(), NoSuchGroup> {
    policy_of(settings).map(drop)
}

impl Server {
    /// Starts to listen. Needs a runtime.
    ///
    /// # Errors
    ///
    /// [`ServerError`].
    pub fn bind(settings: &ServerSettings) -> Result<Self, ServerError> {
        let policy = policy_of(settings)?;
        let socket = Socket::bind(&settings.path, policy.socket_access())?;
        Ok(Self {
            socket,
            policy: Arc::new(policy),
            store: None,
            evidence: None,
            record: None,
            other_nodes: None,
            directories: None,
            test_alerts: None,
        })
    }

    /// Lets clients read the configurations that are saved in this folder.
    #[must_use]
    pub fn with_store(self, folder: PathBuf) -> Self {
        Self { store: Some(folder), ..self }
    }

    /// Lets clients read the inputs in this folder as those of the whole cluster. `node` is the one that answers.
    #[must_use]
    pub fn with_only_archive(self, nodes: Vec<String>, folder: PathBuf) -> Self {
        self.with_inputs(Some(Arc::new(only_archive::OnlyArchive { nodes, folder })))
    }

    /// Tells clients where the saved inputs and the agents are.
    pub(crate) fn with_directories(self, inputs: &Path, ocf_roots: &[PathBuf]) -> io::Result<Self> {
        let mut directories = Directories::default();
        directories.inputs = absolute(inputs)?;
        directories.ocf_roots = ocf_roots.iter().map(absolute).collect::<io::Result<_>>()?;
        Ok(Self { directories: Some(Arc::new(directories)), ..self })
    }

    /// Lets clients read the evidence on failures.
    pub(crate) fn with_evidence(self, evidence: Arc<EvidenceStore>) -> Self {
        Self { evidence: Some(evidence), ..self }
    }

    /// Lets clients send test alerts.
    pub(crate) fn with_test_alerts(self, test_alerts: TestAlerts) -> Self {
        Self { test_alerts: Some(Arc::new(test_alerts)), ..self }
    }

    /// Lets clients read the record of incidents and changes.
    pub(crate) fn with_record(self, record: RecordSource) -> Self {
        Self { record: Some(record), ..self }
    }

    /// Lets clients read the saved inputs of the other nodes.
    pub(crate) fn with_inputs(self, other_nodes: Option<Arc<dyn InputSource>>) -> Self {
        Self { other_nodes, ..self }
    }

    /// Answers until `stop` is done. Then the socket is removed.
    pub async fn serve(self, inbox: Inbox, stop: impl Future<Output = ()>) {
        let permits = Arc::new(Semaphore::new(MAX_PRIVILEGED));
        let followers = Arc::new(Watchers::new(MAX_FOLLOWERS));
        let (closing, closed) = watch::channel(());
        let (mut connections, mut refused, mut places) =
            (JoinSet::new(), JoinSet::new(), Places::new(MAX_OF_OTHERS.0, MAX_OF_OTHERS.1));
        tokio::pin!(stop);
        loop {
            let accepted = tokio::select! {
                accepted = self.accept(&permits) => accepted,
                () = &mut stop => break,
                Some(_) = connections.join_next() => continue,
                Some(_) = refused.join_next() => continue,
            };
            match accepted {
                Ok((stream, user, permit)) => {
                    let place = if self.policy.is_privileged(user) {
                        Ok((Some(permit), None))
                    } else {
                        places.take(user).map(|place| (None, Some(place)))
                    };
                    match place {
                        Ok(place) => {
                            let connection = Connection {
                                inbox: inbox.clone(),
                                store: self.store.clone(),
                                evidence: self.evidence.clone(),
                                record: self.record.clone(),
                                other_nodes: self.other_nodes.clone(),
                                directories: self.directories.clone(),
                                test_alerts: self.test_alerts.clone(),
                                followers: self.policy.is_privileged(user).then(|| followers.clone()),
                                closing: closed.clone(),
                            };
                            let policy = self.policy.clone();
                            connections.spawn(async move {
                                connection.serve(stream, policy).await;
                                drop(place);
                            });
                        }
                        Err(refusal) if refused.len() < MAX_REFUSED => {
                            refused.spawn(connection::refuse(stream, refusal));
                        }
                        Err(refusal) => tracing::debug!(user, "a connection is closed without an answer: {refusal}"),
                    }
                }
                Err(error) => {
                    tracing::warn!(%error, "can't accept a connection");
                    tokio::time::sleep(PAUSE).await;
                }
            }
        }
        drop(self);
        drop(closing);
        let all_ended = async { while connections.join_next().await.is_some() {} };
        if tokio::time::timeout(CLOSE_TIME, all_ended).await.is_err() {
            tracing::debug!("connections that don't end are cut");
        }
    }

    /// Accepts the next connection, as soon as there is a place for a privileged one. Returns the id of its user, too.
    async fn accept(&self, permits: &Arc<Semaphore>) -> std::io::Result<(UnixStream, u32, OwnedSemaphorePermit)> {
        let permit = permits.clone().acquire_owned().await.map_err(std::io::Error::other)?;
        let (stream, _) = self.socket.listener().accept().await?;
        let user = stream.peer_cred()?.uid();
        Ok((stream, user, permit))
    }
}

#[cfg(test)]
mod tests;
