//! Accepts the hosts that have the key.

use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::path::PathBuf;
use std::time::Duration;

use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};
use tracing::warn;

use crate::remote::stream::MessageStream;
use crate::remote::tls::Key;

/// How long a handshake may take.
const HANDSHAKE_TIME: Duration = Duration::from_secs(10);
/// How many handshakes may be under way. Further connections wait.
const MAX_HANDSHAKES: usize = 256;
/// How long to wait after the system refused a connection.
const PAUSE: Duration = Duration::from_millis(100);

/// The daemon's port.
pub(super) struct Listener {
    socket: TcpListener,
    key: PathBuf,
    /// Each runs in a task of its own, so a silent or wrong peer delays no host.
    handshakes: JoinSet<Option<(MessageStream, SocketAddr)>>,
}

impl Listener {
    /// Listens on one address, or on all of IPv4 and IPv6.
    pub(super) async fn bind(address: Option<IpAddr>, port: u16, key: PathBuf) -> io::Result<Self> {
        let socket = match TcpListener::bind((address.unwrap_or(Ipv6Addr::UNSPECIFIED.into()), port)).await {
            // The machine has no IPv6.
            Err(error) if address.is_none() && error.kind() != io::ErrorKind::AddrInUse => {
                TcpListener::bind((Ipv4Addr::UNSPECIFIED, port)).await
            }
            socket => socket,
        };
        Ok(Self { socket: socket?, key, handshakes: JoinSet::new() })
    }

    /// The next host. Waiting for it can be cancelled without a loss.
    pub(super) async fn accept(&mut self) -> (MessageStream, SocketAddr) {
        loop {
            tokio::select! {
                accepted = self.socket.accept(), if self.handshakes.len() < MAX_HANDSHAKES => match accepted {
                    Ok((socket, peer)) => drop(self.handshakes.spawn(shake_hands(socket, peer, self.key.clone()))),
                    Err(error) => {
                        warn!("can't accept a connection: {error}");
                        sleep(PAUSE).await;
                    }
                },
                Some(ended) = self.handshakes.join_next() => if let Ok(Some(host)) = ended {
                    return host;
                },
            }
        }
    }
}

async fn shake_hands(socket: TcpStream, peer: SocketAddr, key: PathBuf) -> Option<(MessageStream, SocketAddr)> {
    let peer = SocketAddr::new(peer.ip().to_canonical(), peer.port());
    let handshake = async {
        socket.set_nodelay(true)?;
        Ok::<_, Box<dyn std::error::Error + Send + Sync>>(Key::read(&key).await?.accept(socket).await?)
    };
    let reason = match timeout(HANDSHAKE_TIME, handshake).await {
        Ok(Ok(stream)) => return Some((MessageStream::new(stream), peer)),
        Ok(Err(error)) => error.to_string(),
        Err(_) => "the TLS handshake took too long".to_owned(),
    };
    warn!("refused {}: {reason}. A cluster node needs the same key as {}", peer.ip(), key.display());
    None
}
