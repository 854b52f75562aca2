//! Pacemaker's local sockets. Over them its tools, sbd and DLM reach this daemon, whoever has started them (chapter 20).
//!
//! They are served by a thread of their own, so that a long decision doesn't make sbd reset the node.

mod connection;
mod message_size;
mod named_user;
mod sbd;

use std::io;
use std::os::unix::net::UnixListener as StdListener;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;
use std::time::Duration;

use pengine_host::ipc::{self, Client};
use pengine_tools::IpcService;
use tokio::net::UnixListener;
use tokio::sync::{Mutex, Semaphore, oneshot};
use tokio::task::JoinSet;
use tracing::{debug, warn};

use super::access::Policy;
use super::places::Places;
use super::watchers::Watchers;
use super::{PAUSE, Server};
use crate::inbox::Inbox;
use crate::open_files;
use message_size::MessageSize;
pub(crate) use sbd::SbdLink;

/// The socket that shows that the others are ours. Nobody connects to it.
pub(crate) const OWN_MARK: &str = "pengined";

/// The argument with which `pengined` only waits to tell a client of the daemon's end.
pub(crate) const FAREWELL_ARGUMENT: &str = "--say-farewell";

/// Root may have one connection for so many files of the daemon's limit. Each takes four, and agents need files, too.
const FILES_OF_CONNECTION: u64 = 12;
/// One in so many of these may follow the CIB. Such a client has two further connections.
const CONNECTIONS_OF_WATCHER: usize = 4;
/// How many connections all other users may have together, and each of them.
const MAX_OF_OTHERS: (usize, usize) = (40, 16);

/// How often the daemon tries to get a socket that another program has.
const RETRY_TIME: Duration = Duration::from_secs(1);

/// How long the connections may take to close when the daemon ends.
const CLOSE_TIME: Duration = Duration::from_secs(2);

/// The sockets, while they are served.
#[derive(Debug)]
pub(crate) struct PacemakerSockets {
    sbd: SbdLink,
    stop: oneshot::Sender<Ending>,
    stopped: oneshot::Receiver<()>,
}

/// How the daemon ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Ending {
    /// Nobody waits for a reset of this node.
    Graceful,
    /// The other nodes may rely on a reset.
    Abrupt,
}

/// What all connections use.
#[derive(Debug)]
struct Shared {
    inbox: Inbox,
    policy: Arc<Policy>,
    node: String,
    /// The folder of the saved configurations.
    store: Option<PathBuf>,
    sbd: SbdLink,
    /// This program, if it understands [`FAREWELL_ARGUMENT`].
    program: Option<PathBuf>,
    privileged: Arc<Semaphore>,
    watchers: Watchers,
    others: Mutex<Places>,
    connections: AtomicU64,
    message_size: MessageSize,
}

impl PacemakerSockets {
    /// Starts to serve them, with the same rights as on the server's socket.
    pub(crate) fn serve(server: &Server, inbox: Inbox, node: String, program: Option<PathBuf>) -> io::Result<Self> {
        let mark = listen_if_free(OWN_MARK)?;
        let listen = |(name, service)| {
            let listener = listen_if_free(name)?;
            match listener {
                Some(_) => ipc::remove_leftovers(name),
                None => warn!(
                    "another program has the socket '{name}', so Pacemaker's tools, sbd and DLM can't use it until that program \
                     ends; 'ss -xap' shows which one it is"
                ),
            }
            Ok((name, service, listener))
        };
        let listeners = IpcService::ALL.into_iter().map(listen).collect::<io::Result<Vec<_>>>()?;
        let (sbd, most_connections) = (SbdLink::default(), open_files::one_in(FILES_OF_CONNECTION));
        let shared = Shared {
            inbox,
            policy: server.policy.clone(),
            node,
            store: server.store.clone(),
            sbd: sbd.clone(),
            program,
            privileged: Arc::new(Semaphore::new(most_connections)),
            watchers: Watchers::new(most_connections / CONNECTIONS_OF_WATCHER),
            others: Mutex::new(Places::new(MAX_OF_OTHERS.0, MAX_OF_OTHERS.1)),
            connections: AtomicU64::new(1),
            message_size: MessageSize::of_process(),
        };
        let ((stop, ending), (has_stopped, stopped)) = (oneshot::channel(), oneshot::channel());
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        thread::Builder::new().name("ipc".to_owned()).spawn(move || {
            runtime.block_on(serve_until(ending, listeners, Arc::new(shared)));
            // This closes the connections, and leaves the requests that still wait for the node.
            runtime.shutdown_background();
            drop((mark, has_stopped));
        })?;
        Ok(Self { sbd, stop, stopped })
    }

    /// The way to sbd.
    pub(crate) fn sbd(&self) -> &SbdLink {
        &self.sbd
    }

    /// Closes the sockets. After a graceful end, sbd learns first that it must not miss the daemon.
    pub(crate) async fn close(self, ending: Ending) {
        if self.stop.send(ending).is_ok() && tokio::time::timeout(sbd::PARTING_TIME + CLOSE_TIME, self.stopped).await.is_err() {
            debug!("connections that don't end are cut");
        }
    }
}

/// None if the name is taken. Any user can take it, and that must not keep the daemon from starting (IPC-1).
fn listen_if_free(name: &str) -> io::Result<Option<StdListener>> {
    match ipc::listen(name) {
        Err(error) if error.kind() == io::ErrorKind::AddrInUse => Ok(None),
        listener => listener.map(Some),
    }
}

async fn listen_when_free(name: &str, mut listener: Option<StdListener>) -> io::Result<UnixListener> {
    loop {
        if let Some(listener) = listener {
            return UnixListener::from_std(listener);
        }
        tokio::time::sleep(RETRY_TIME).await;
        listener = listen_if_free(name)?;
    }
}

async fn serve_until(
    ending: oneshot::Receiver<Ending>,
    listeners: Vec<(&'static str, IpcService, Option<StdListener>)>,
    shared: Arc<Shared>,
) {
    let mut accepting = JoinSet::new();
    for (name, service, listener) in listeners {
        let shared = shared.clone();
        accepting.spawn(async move {
            match listen_when_free(name, listener).await {
                Ok(listener) => accept(name, service, listener, shared).await,
                Err(error) => warn!("Pacemaker's tools can't use the socket '{name}': {error}"),
            }
        });
    }
    let ending = ending.await.unwrap_or(Ending::Abrupt);
    // An sbd that connected again would miss the daemon after all (IPC-23).
    accepting.shutdown().await;
    if ending == Ending::Graceful {
        shared.sbd.part().await;
    }
}

async fn accept(name: &'static str, service: IpcService, listener: UnixListener, shared: Arc<Shared>) {
    loop {
        let accepted = listener.accept().await.and_then(|(stream, _)| Ok((stream.peer_cred()?, stream)));
        let (credentials, stream) = match accepted {
            Ok(accepted) => accepted,
            Err(error) => {
                warn!(%error, "can't accept a connection");
                tokio::time::sleep(PAUSE).await;
                continue;
            }
        };
        let (uid, connection) = (credentials.uid(), shared.connections.fetch_add(1, Ordering::Relaxed));
        // A tool holds several connections, so waiting for a place could be a deadlock.
        let place = if shared.policy.is_privileged(uid) {
            shared.privileged.clone().try_acquire_owned().map(|permit| (Some(permit), None)).ok()
        } else {
            shared.others.lock().await.take(uid).map(|place| (None, Some(place))).ok()
        };
        let Some(place) = place else {
            // Any user could fill the log otherwise.
            if shared.policy.is_privileged(uid) {
                warn!("a connection to the socket '{name}' is refused, because too many are open; 'ss -xp' shows who has them");
            }
            continue;
        };
        let (client, shared) = (Client { pid: credentials.pid().unwrap_or(0), uid, connection }, shared.clone());
        tokio::spawn(async move {
            if let Err(error) = connection::serve(stream, name, service, client, shared).await {
                debug!(%error, "a connection to the socket '{name}' broke");
            }
            drop(place);
        });
    }
}
