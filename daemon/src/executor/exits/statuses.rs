//! Learns the exit statuses of the children of init from the kernel's process events.
//!
//! Only a parent can wait for a status, and init often removes a zombie before the daemon has looked at it. The kernel sends its events
//! only to root outside of containers. The layout of the messages is that of `linux/connector.h` and `linux/cn_proc.h`.

use std::collections::VecDeque;
use std::io::{self, ErrorKind};
use std::os::unix::fs::MetadataExt as _;
use std::os::unix::process::ExitStatusExt as _;
use std::process::ExitStatus;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use rustix::io::Errno;
use rustix::net::netlink::{CONNECTOR, SocketAddrNetlink};
use rustix::net::{AddressFamily, SocketFlags, SocketType, bind, socket_with};
use socket2::{SockFilter, SockRef};
use tokio::net::unix::pipe;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep};

/// The inode of the machine's own PID namespace. The events have the numbers that processes have there.
const FIRST_NAMESPACE: u64 = 0xEFFF_FFFC;
/// The address of the process events within the connector, and their multicast group.
const PROCESS_EVENTS: u32 = 1;
/// The kind of event for an exit.
const EXIT: u32 = 0x8000_0000;
/// Where a message has the kind of its event, and the fields of an exit.
const KIND_AT: u32 = 36;
const THREAD_AT: u32 = 52;
const PROCESS_AT: u32 = 56;
const STATUS_AT: u32 = 60;
const PARENT_AT: u32 = 72;

/// How long a status is kept. The number of a process is not used again so soon.
const KEPT: Duration = Duration::from_secs(2);
/// How often, and how many times, to look for an event. The kernel sends it just after it has woken those who wait for the process.
const ARRIVAL: (Duration, u32) = (Duration::from_millis(1), 20);

/// The statuses of the processes that have exited lately.
#[derive(Debug)]
pub(super) struct Statuses {
    exits: Arc<Mutex<VecDeque<Exit>>>,
    /// Dropping the set cancels the task that reads the events.
    _reader: JoinSet<()>,
}

#[derive(Debug)]
struct Exit {
    at: Instant,
    process: i32,
    status: ExitStatus,
}

impl Statuses {
    /// Begins to listen to the kernel.
    pub(super) fn listen() -> io::Result<Self> {
        if std::fs::metadata("/proc/self/ns/pid")?.ino() != FIRST_NAMESPACE {
            return Err(io::Error::new(ErrorKind::Unsupported, "the daemon runs in a container"));
        }
        let flags = SocketFlags::CLOEXEC | SocketFlags::NONBLOCK;
        let socket = socket_with(AddressFamily::NETLINK, SocketType::DGRAM, flags, Some(CONNECTOR))?;
        SockRef::from(&socket).attach_filter(&only_exits_below_init())?;
        bind(&socket, &SocketAddrNetlink::new(0, PROCESS_EVENTS))?;
        rustix::io::write(&socket, &subscription())?;
        let (exits, mut reader) = (Arc::default(), JoinSet::new());
        // Tokio has no safe way to wait for any descriptor. Each read gives one message.
        reader.spawn(keep_exits(pipe::Receiver::from_owned_fd_unchecked(socket)?, Arc::clone(&exits)));
        Ok(Self { exits, _reader: reader })
    }

    /// The status of a process that has just exited. None if no event tells it.
    pub(super) async fn of(&self, process: i32) -> Option<ExitStatus> {
        for _ in 0..ARRIVAL.1 {
            sleep(ARRIVAL.0).await;
            let exits = self.exits.lock().unwrap_or_else(PoisonError::into_inner);
            if let Some(exit) = exits.iter().rfind(|exit| exit.process == process && exit.at.elapsed() < KEPT) {
                return Some(exit.status);
            }
        }
        None
    }
}

async fn keep_exits(socket: pipe::Receiver, exits: Arc<Mutex<VecDeque<Exit>>>) {
    let mut buffer = [0; 128];
    loop {
        // Tokio's `read` would take a short message for the last one that waits.
        let message = match socket.readable().await.and_then(|()| socket.try_read(&mut buffer)) {
            Ok(length) => &buffer[..length],
            Err(error) if error.kind() == ErrorKind::WouldBlock => continue,
            // Some events were lost, because too many came at once.
            Err(error) if Errno::from_io_error(&error) == Some(Errno::NOBUFS) => continue,
            Err(error) => return tracing::warn!("the kernel no longer tells how processes exit: {error}"),
        };
        let field = |at: u32| Some(i32::from_ne_bytes(*message.get(usize::try_from(at).ok()?..)?.first_chunk()?));
        let mut exits = exits.lock().unwrap_or_else(PoisonError::into_inner);
        while exits.front().is_some_and(|oldest| oldest.at.elapsed() >= KEPT) {
            exits.pop_front();
        }
        if let (Some(process), Some(status)) = (field(PROCESS_AT), field(STATUS_AT)) {
            exits.push_back(Exit { at: Instant::now(), process, status: ExitStatus::from_raw(status) });
        }
    }
}

/// The message that makes the kernel send process events.
fn subscription() -> Vec<u8> {
    const LENGTH: u32 = 40;
    const DONE: u16 = 3;
    const LISTEN: u32 = 1;
    // The flags, sequence numbers and the sender in the two headers may all be zero.
    let netlink = [&LENGTH.to_ne_bytes()[..], &DONE.to_ne_bytes(), &[0; 10]].concat();
    let address = [PROCESS_EVENTS; 2].map(u32::to_ne_bytes).concat();
    [&netlink[..], &address, &[0; 8], &4_u16.to_ne_bytes(), &[0; 2], &LISTEN.to_ne_bytes()].concat()
}

/// A program in classic BPF. Without it, each process that an agent calls would wake the daemon three times.
fn only_exits_below_init() -> [SockFilter; 10] {
    // The program reads in the byte order of the network, and the kernel writes in its own.
    let as_read = |value: u32| u32::from_be_bytes(value.to_ne_bytes());
    let load = |at| SockFilter::new(0x20, 0, 0, at);
    let keep_for_comparison = SockFilter::new(0x07, 0, 0, 0);
    let skip_unless_kept = |steps| SockFilter::new(0x1d, 0, steps, 0);
    let skip_unless = |value, steps| SockFilter::new(0x15, 0, steps, as_read(value));
    let skip_if_above_one = |steps| SockFilter::new(0x45, steps, 0, as_read(!1));
    let pass = |bytes| SockFilter::new(0x06, 0, 0, bytes);
    [
        load(KIND_AT),
        skip_unless(EXIT, 7),
        load(THREAD_AT),
        keep_for_comparison,
        load(PROCESS_AT),
        skip_unless_kept(3),
        // The parent is 0 if it has already removed the zombie.
        load(PARENT_AT),
        skip_if_above_one(1),
        pass(u32::MAX),
        pass(0),
    ]
}
