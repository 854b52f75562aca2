//! The first two messages of a connection (SVC-11, SVC-13).

use std::io;
use std::path::Path;

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::UnixStream;

use super::number;

/// The size of a client's first message.
const REQUEST_SIZE: usize = 24;

/// The size of the answer.
const RESPONSE_SIZE: usize = 12_328;

/// The number of the message that begins a connection.
const AUTHENTICATE: i32 = -1;

/// Reads the first message of a connection, and says whether it is that of a client. Some programs connect only to see who listens.
pub async fn is_greeting(stream: &mut UnixStream) -> bool {
    read_greeting(stream).await.is_some()
}

/// The same, but returns the size of the largest message that the client wants.
pub async fn read_greeting(stream: &mut UnixStream) -> Option<usize> {
    let mut bytes = [0; REQUEST_SIZE];
    stream.read_exact(&mut bytes).await.ok()?;
    let is_greeting = number(&bytes, 0) == AUTHENTICATE && number(&bytes, 8) == REQUEST_SIZE as i32;
    is_greeting.then(|| usize::try_from(number(&bytes, 16)).unwrap_or(usize::MAX))
}

/// Tells a client that it has no right to send requests.
///
/// # Errors
///
/// The client has gone.
pub async fn refuse(stream: &mut UnixStream) -> io::Result<()> {
    stream.write_all(&response(&[(16, &(-rustix::io::Errno::ACCESS.raw_os_error()).to_ne_bytes())])).await
}

/// The answer that lets a client send requests. The names of the connection's sockets begin with `sockets`.
pub(super) fn welcome(control: &Path, sockets: &str, largest: u32, connection: u64) -> Vec<u8> {
    let control = control.as_os_str().as_encoded_bytes();
    response(&[(28, &largest.to_ne_bytes()), (32, &connection.to_ne_bytes()), (40, control), (4136, sockets.as_bytes())])
}

/// An answer with these values at these offsets.
fn response(fields: &[(usize, &[u8])]) -> Vec<u8> {
    let mut bytes = vec![0; RESPONSE_SIZE];
    let mut put = |at: usize, value: &[u8]| bytes[at..at + value.len()].copy_from_slice(value);
    put(0, &AUTHENTICATE.to_ne_bytes());
    put(8, &(RESPONSE_SIZE as i32).to_ne_bytes());
    fields.iter().for_each(|&(at, value)| put(at, value));
    bytes
}
