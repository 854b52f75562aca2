//! The two datagram sockets of a connection: requests with their answers, and events (SVC-12, SVC-14).

use std::io;
use std::os::linux::net::SocketAddrExt as _;
use std::os::unix::net::{SocketAddr, UnixDatagram as StdDatagram};

use rustix::net::{SendFlags, SocketAddrUnix, sockopt};
use tokio::io::{AsyncWriteExt as _, Interest};
use tokio::net::{UnixDatagram, UnixStream};
use tokio::process::Command;

use super::abstract_name;
use super::farewell::Farewell;
use super::handshake::welcome;
use super::shared_folder::{Grantee, SharedFolder};
use crate::users::receive_datagram;

/// A client that has greeted.
#[derive(Debug, Clone, Copy)]
pub struct Client {
    /// Its process.
    pub pid: i32,
    /// Its user.
    pub uid: u32,
    /// The number of the connection, from 1.
    pub connection: u64,
}

/// The sockets of a connection. When this is dropped, the client learns that the connection has ended (SVC-15).
#[derive(Debug)]
pub struct Channel {
    requests: UnixDatagram,
    events: UnixDatagram,
    /// The names of all four sockets begin with this.
    sockets: String,
    client: u32,
    largest: usize,
    is_connected: bool,
    farewell: Option<Farewell>,
    _folder: SharedFolder,
}

impl Channel {
    /// Opens the sockets, and tells the client their names. No message may be larger than `largest`.
    ///
    /// # Errors
    ///
    /// The system's error.
    pub async fn open(
        stream: &mut UnixStream,
        service: &str,
        client: Client,
        grantee: Grantee,
        largest: usize,
    ) -> io::Result<Self> {
        let folder = SharedFolder::create(service, client, grantee)?;
        let sockets = format!("{}/qb-{service}", folder.path().display());
        let requests = bind(&socket_name(&sockets, "request"), largest)?;
        // Every user of this machine can send to an abstract socket. The kernel says who has sent each datagram.
        sockopt::set_socket_passcred(&requests, true)?;
        let events = bind(&socket_name(&sockets, "event-tx"), largest)?;
        let (requests, events) = (UnixDatagram::from_std(requests)?, UnixDatagram::from_std(events)?);
        let size = u32::try_from(largest).unwrap_or(u32::MAX);
        stream.write_all(&welcome(folder.control(), &sockets, size, client.connection)).await?;
        Ok(Self { requests, events, sockets, client: client.uid, largest, is_connected: false, farewell: None, _folder: folder })
    }

    /// The size of the largest message.
    #[must_use]
    pub fn largest(&self) -> usize {
        self.largest
    }

    /// Waits for a datagram of the client.
    ///
    /// # Errors
    ///
    /// The system's error.
    pub async fn receive(&mut self) -> io::Result<Vec<u8>> {
        loop {
            if let Some(datagram) = self.requests.async_io(Interest::READABLE, || self.read()).await? {
                self.connect()?;
                return Ok(datagram);
            }
        }
    }

    /// A datagram that the client has sent before it went. Some clients don't wait for an answer.
    ///
    /// # Errors
    ///
    /// The system's error.
    pub fn left_behind(&self) -> io::Result<Option<Vec<u8>>> {
        loop {
            match self.read() {
                Err(error) if error.kind() == io::ErrorKind::WouldBlock => return Ok(None),
                Ok(None) => {}
                result => return result,
            }
        }
    }

    /// The next datagram. None if somebody else has sent it.
    fn read(&self) -> io::Result<Option<Vec<u8>>> {
        let mut buffer = vec![0; self.largest];
        let read = receive_datagram(&self.requests, &mut buffer)?;
        buffer.truncate(read.size);
        let is_from_socket = read.address.is_some_and(|name| name == socket_name(&self.sockets, "response"));
        Ok((is_from_socket && read.sender == Some(self.client)).then_some(buffer))
    }

    /// The client has bound its sockets by the time of its first request. From here on the kernel refuses datagrams of others.
    fn connect(&mut self) -> io::Result<()> {
        if self.is_connected {
            return Ok(());
        }
        for (socket, end) in [(&self.requests, "response"), (&self.events, "event")] {
            match rustix::net::connect(socket, &SocketAddrUnix::new_abstract_name(&socket_name(&self.sockets, end))?) {
                // The client has gone already, but its request still counts.
                Err(rustix::io::Errno::CONNREFUSED) => return Ok(()),
                result => result?,
            }
        }
        self.is_connected = true;
        Ok(())
    }

    /// Makes sure that the client also learns of the end if this process is killed. The command must call
    /// [`say_farewell`](super::say_farewell). This needs a request to have arrived, and does nothing the second time.
    ///
    /// # Errors
    ///
    /// The command can't be started.
    pub fn prepare_farewell(&mut self, command: impl FnOnce() -> Command) -> io::Result<()> {
        if self.is_connected && self.farewell.is_none() {
            self.farewell = Some(Farewell::prepare(command(), &self.events)?);
        }
        Ok(())
    }

    /// Answers a request.
    ///
    /// # Errors
    ///
    /// The client has gone.
    pub async fn respond(&self, datagram: &[u8]) -> io::Result<()> {
        self.requests.send(datagram).await.map(drop)
    }

    /// Sends an event.
    ///
    /// # Errors
    ///
    /// The client has gone.
    pub async fn send_event(&self, datagram: &[u8]) -> io::Result<()> {
        self.events.send(datagram).await.map(drop)
    }
}

impl Drop for Channel {
    fn drop(&mut self) {
        if self.farewell.is_none() {
            // The client may have closed the connection first.
            let _ = rustix::net::send(&self.events, &[], SendFlags::DONTWAIT);
        }
    }
}

fn socket_name(sockets: &str, end: &str) -> [u8; 107] {
    abstract_name(&format!("{sockets}-{end}"))
}

fn bind(name: &[u8], largest: usize) -> io::Result<StdDatagram> {
    let socket = StdDatagram::bind_addr(&SocketAddr::from_abstract_name(name)?)?;
    socket.set_nonblocking(true)?;
    // Only root may exceed the kernel's limit.
    sockopt::set_socket_send_buffer_size_force(&socket, largest)
        .or_else(|_| sockopt::set_socket_send_buffer_size(&socket, largest))?;
    sockopt::set_socket_recv_buffer_size(&socket, largest)?;
    Ok(socket)
}
