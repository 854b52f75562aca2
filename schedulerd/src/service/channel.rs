//! The two datagram sockets of a connection: requests with their acknowledgements, and events (SVC-12, SVC-14).

use std::io;
use std::os::linux::net::SocketAddrExt as _;
use std::os::unix::net::{SocketAddr, UnixDatagram as StdDatagram};
use std::path::Path;

use pengine_host::users::receive_datagram;
use rustix::net::{SocketAddrUnix, sockopt};
use tokio::io::Interest;
use tokio::net::UnixDatagram;

use super::farewell::Farewell;
use crate::protocol::{SERVICE, abstract_name};

/// The sockets of a connection.
#[derive(Debug)]
pub struct Channel {
    requests: UnixDatagram,
    events: UnixDatagram,
    folder: String,
    client: u32,
    largest: usize,
    /// There is one as soon as the client has sent a request.
    farewell: Option<Farewell>,
}

impl Channel {
    /// Opens the sockets for a client with this user id.
    pub fn open(folder: &Path, client: u32, largest: usize) -> io::Result<Self> {
        let folder = folder.display().to_string();
        let requests = bind(&socket_name(&folder, "request"), largest)?;
        // Every user of this machine can send to an abstract socket. The kernel says who has sent each datagram.
        sockopt::set_socket_passcred(&requests, true)?;
        let events = bind(&socket_name(&folder, "event-tx"), largest)?;
        let (requests, events) = (UnixDatagram::from_std(requests)?, UnixDatagram::from_std(events)?);
        Ok(Self { requests, events, folder, client, largest, farewell: None })
    }

    /// Waits for a datagram of the client. The buffer keeps its memory for the next one.
    pub async fn receive(&mut self, buffer: &mut Vec<u8>) -> io::Result<()> {
        loop {
            buffer.resize(self.largest, 0);
            let read = self.requests.async_io(Interest::READABLE, || receive_datagram(&self.requests, buffer)).await?;
            buffer.truncate(read.size);
            if read.sender != Some(self.client) || read.address.is_none_or(|name| name != socket_name(&self.folder, "response")) {
                continue;
            }
            if self.farewell.is_none() {
                // The client has bound its sockets by now. From here on the kernel refuses datagrams of others.
                connect(&self.requests, &socket_name(&self.folder, "response"))?;
                connect(&self.events, &socket_name(&self.folder, "event"))?;
                self.farewell = Some(Farewell::prepare(&self.events)?);
            }
            return Ok(());
        }
    }

    /// Answers a request.
    pub async fn respond(&self, datagram: &[u8]) -> io::Result<()> {
        self.requests.send(datagram).await.map(drop)
    }

    /// Sends an event.
    pub async fn send_event(&self, datagram: &[u8]) -> io::Result<()> {
        self.events.send(datagram).await.map(drop)
    }
}

fn socket_name(folder: &str, end: &str) -> [u8; 107] {
    abstract_name(&format!("{folder}/qb-{SERVICE}-{end}"))
}

fn bind(name: &[u8], largest: usize) -> io::Result<StdDatagram> {
    let socket = StdDatagram::bind_addr(&SocketAddr::from_abstract_name(name)?)?;
    socket.set_nonblocking(true)?;
    sockopt::set_socket_send_buffer_size(&socket, largest)?;
    sockopt::set_socket_recv_buffer_size(&socket, largest)?;
    Ok(socket)
}

fn connect(socket: &UnixDatagram, name: &[u8]) -> io::Result<()> {
    rustix::net::connect(socket, &SocketAddrUnix::new_abstract_name(name)?)?;
    Ok(())
}
