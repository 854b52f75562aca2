//! Accepts the hosts that have the key.

use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::time::Duration;

use socket2::SockRef;
use tokio::net::{TcpListener, TcpSocket, TcpStream, lookup_host};
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};
use tracing::warn;

use crate::remote::stream::MessageStream;
use crate::remote::tls::{Key, KeyFiles};

/// How long a handshake may take.
const HANDSHAKE_TIME: Duration = Duration::from_secs(10);
/// How many handshakes may be under way. Further connections wait.
const MAX_HANDSHAKES: usize = 256;
/// How many connections may wait.
const BACKLOG: u32 = 128;
/// How long to wait after the system refused a connection.
const PAUSE: Duration = Duration::from_millis(100);

/// The daemon's port.
pub(super) struct Listener {
    socket: TcpListener,
    key: KeyFiles,
    /// Each runs in a task of its own, so a silent or wrong peer delays no host.
    handshakes: JoinSet<Option<(MessageStream, SocketAddr)>>,
}

impl Listener {
    /// Listens on the first of some addresses that this machine has, or on all of IPv4 and IPv6.
    pub(super) fn bind(addresses: Option<Vec<IpAddr>>, port: u16, key: KeyFiles) -> io::Result<Self> {
        let mut socket = Err(io::ErrorKind::AddrNotAvailable.into());
        // The machine may have no IPv6.
        for address in addresses.unwrap_or_else(|| vec![Ipv6Addr::UNSPECIFIED.into(), Ipv4Addr::UNSPECIFIED.into()]) {
            socket = listen(SocketAddr::new(address, port));
            if !socket.as_ref().is_err_and(|error| error.kind() != io::ErrorKind::AddrInUse) {
                break;
            }
        }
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

/// The addresses that an IP address or a host name stands for. Those of IPv6 come first, as with Pacemaker.
pub(super) async fn resolve(name: &str) -> io::Result<Vec<IpAddr>> {
    let mut addresses: Vec<IpAddr> = lookup_host((name, 0)).await?.map(|address| address.ip()).collect();
    addresses.sort_by_key(IpAddr::is_ipv4);
    Ok(addresses)
}

fn listen(address: SocketAddr) -> io::Result<TcpListener> {
    let socket = if address.is_ipv4() { TcpSocket::new_v4()? } else { TcpSocket::new_v6()? };
    if address.is_ipv6() {
        // With `net.ipv6.bindv6only=1`, the default would shut out hosts that use IPv4.
        SockRef::from(&socket).set_only_v6(false)?;
    }
    socket.set_reuseaddr(true)?;
    socket.bind(address)?;
    socket.listen(BACKLOG)
}

async fn shake_hands(socket: TcpStream, peer: SocketAddr, key: KeyFiles) -> Option<(MessageStream, SocketAddr)> {
    let key = key.present().await;
    let peer = SocketAddr::new(peer.ip().to_canonical(), peer.port());
    let handshake = async {
        socket.set_nodelay(true)?;
        Ok::<_, Box<dyn std::error::Error + Send + Sync>>(Key::read(key).await?.accept(socket).await?)
    };
    let reason = match timeout(HANDSHAKE_TIME, handshake).await {
        Ok(Ok(stream)) => return Some((MessageStream::new(stream), peer)),
        Ok(Err(error)) => error.to_string(),
        Err(_) => "the TLS handshake took too long".to_owned(),
    };
    warn!("refused {}: {reason}. A cluster node needs the same key as {}", peer.ip(), key.display());
    None
}
