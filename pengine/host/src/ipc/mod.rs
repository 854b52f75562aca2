//! The server's side of the local sockets over which Pacemaker's programs talk to each other (SVC sections 2 and 3).

mod channel;
mod farewell;
mod frame;
mod handshake;
mod inbox;
mod shared_folder;

use std::io;
use std::os::linux::net::SocketAddrExt as _;
use std::os::unix::net::{SocketAddr, UnixListener};

pub use channel::{Channel, Client};
pub use farewell::{say_farewell, set_last_event};
pub use frame::{Form, Header, HeaderError, TooLarge, flag};
pub use handshake::{is_greeting, read_greeting, refuse};
pub use inbox::{Inbox, InboxError, Message};
pub use shared_folder::{Grantee, remove_leftovers};

/// If this file exists, the programs look for sockets in the file system, which this module doesn't offer (SVC-10).
pub const FILE_SOCKETS: &str = "/etc/libqb/force-filesystem-sockets";

/// Every Linux allows a message of this size (SVC-22).
pub const USUAL_SIZE: usize = 200_000;

/// The largest message that this machine's kernel lets a client send.
#[must_use]
pub fn sendable_size() -> usize {
    let limit = std::fs::read_to_string("/proc/sys/net/core/wmem_max").ok().and_then(|text| text.trim().parse().ok());
    // The kernel doubles the limit, and counts some overhead.
    limit.unwrap_or(USUAL_SIZE).saturating_mul(2) / 10 * 9
}

/// Starts to listen for the clients of a service. The socket doesn't block.
///
/// # Errors
///
/// [`io::ErrorKind::AddrInUse`] if another program offers the service.
pub fn listen(service: &str) -> io::Result<UnixListener> {
    let listener = UnixListener::bind_addr(&SocketAddr::from_abstract_name(abstract_name(service))?)?;
    listener.set_nonblocking(true)?;
    Ok(listener)
}

/// Returns an abstract socket name as libqb writes it: padded with zeros to the full length (SVC-10).
///
/// Names that are too long are cut off. None of our programs' names is.
#[must_use]
pub fn abstract_name(name: &str) -> [u8; 107] {
    let mut padded = [0; 107];
    padded.iter_mut().zip(name.bytes()).for_each(|(to, from)| *to = from);
    padded
}

/// Reads four bytes as a number. Zero behind the end.
fn number(bytes: &[u8], at: usize) -> i32 {
    let four = bytes.get(at..at + 4).and_then(|four| four.try_into().ok());
    four.map_or(0, i32::from_ne_bytes)
}
