//! Tells a client that the service has ended, even if the service was killed.
//!
//! A client doesn't notice that by itself (SVC-15). Pacemaker's controller would wait for its plan until its node is fenced, and sbd would
//! never connect again. So another process has a copy of the socket. It waits until the service closes its end of a pipe, or loses it.

use std::io;
use std::os::fd::{AsFd, OwnedFd};
use std::process::Stdio;

use rustix::event::{PollFd, PollFlags, Timespec, poll};
use rustix::io::Errno;
use rustix::net::{SendFlags, send};
use tokio::process::{Child, Command};

/// The variable with the bytes of the last event, as decimal numbers.
const LAST_EVENT: &str = "PENGINE_LAST_EVENT";
/// How long the client may take to read that event and hang up.
const TIME_TO_READ: Timespec = Timespec { tv_sec: 30, tv_nsec: 0 };

/// Has the command of a farewell send a short event first, for a client that ignores the end of its connection. The client
/// reads no event once its stream socket is closed, so the process keeps that open.
pub fn set_last_event(command: &mut Command, datagram: &[u8], stream: OwnedFd) {
    command.stderr(stream);
    command.env(LAST_EVENT, datagram.iter().map(u8::to_string).collect::<Vec<_>>().join(" "));
}

/// The process that says farewell when this is dropped.
#[derive(Debug)]
pub(super) struct Farewell {
    _process: Child,
}

impl Farewell {
    /// Starts the process for a connection. `events` is the socket for events, connected to the client.
    pub(super) fn prepare(mut command: Command, events: &impl AsFd) -> io::Result<Self> {
        let socket = events.as_fd().try_clone_to_owned()?;
        if command.as_std().get_envs().all(|(name, _)| name != LAST_EVENT) {
            command.stderr(Stdio::null());
        }
        // The pipe of the standard output only shows whether the service is there.
        let process = command.stdin(Stdio::from(socket)).stdout(Stdio::piped()).spawn()?;
        Ok(Self { _process: process })
    }
}

/// Waits until the service has ended, and closes the connection. The socket is the standard input.
///
/// # Errors
///
/// The system's error.
pub fn say_farewell() -> io::Result<()> {
    let pipe = io::stdout();
    loop {
        match poll(&mut [PollFd::new(&pipe, PollFlags::empty())], None) {
            Ok(_) => break,
            Err(Errno::INTR) => {}
            Err(error) => return Err(error.into()),
        }
    }
    // The client may have closed the connection first.
    if let Ok(numbers) = std::env::var(LAST_EVENT) {
        let event: Vec<u8> = numbers.split(' ').map(str::parse).collect::<Result<_, _>>().map_err(io::Error::other)?;
        let _ = send(io::stdin(), &event, SendFlags::DONTWAIT);
        let _ = poll(&mut [PollFd::new(&io::stderr(), PollFlags::IN)], Some(&TIME_TO_READ));
    }
    let _ = send(io::stdin(), &[], SendFlags::DONTWAIT);
    Ok(())
}
