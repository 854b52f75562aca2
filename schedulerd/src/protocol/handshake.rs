//! The first two messages of a connection (SVC-11, SVC-13).

use std::path::Path;

use super::{SERVICE, number};

/// The size of a client's first message.
pub const REQUEST_SIZE: usize = 24;

/// The size of the answer.
const RESPONSE_SIZE: usize = 12_328;

/// The number of the message that begins a connection.
const AUTHENTICATE: i32 = -1;

/// A client's first message.
pub struct Greeting;

impl Greeting {
    /// Whether these bytes are such a message.
    pub fn is_valid(bytes: &[u8; REQUEST_SIZE]) -> bool {
        number(bytes, 0) == AUTHENTICATE && number(bytes, 8) == REQUEST_SIZE as i32
    }
}

/// The answer to it.
pub enum Welcome<'a> {
    /// The client may send requests.
    Accepted {
        /// The folder of the connection.
        folder: &'a Path,
        /// The control file in it.
        control: &'a Path,
        /// The size of the largest message, for both sides.
        largest: u32,
        /// Names the connection.
        connection: i64,
    },
    /// The client has no right to send requests.
    Refused,
}

impl Welcome<'_> {
    /// The bytes to send.
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut bytes = vec![0; RESPONSE_SIZE];
        let mut put = |at: usize, value: &[u8]| bytes[at..at + value.len()].copy_from_slice(value);
        put(0, &AUTHENTICATE.to_ne_bytes());
        put(8, &(RESPONSE_SIZE as i32).to_ne_bytes());
        match self {
            Self::Accepted { folder, control, largest, connection } => {
                put(28, &largest.to_ne_bytes());
                put(32, &connection.to_ne_bytes());
                put(40, control.as_os_str().as_encoded_bytes());
                put(4136, folder.join(format!("qb-{SERVICE}")).as_os_str().as_encoded_bytes());
            }
            Self::Refused => put(16, &(-rustix::io::Errno::ACCESS.raw_os_error()).to_ne_bytes()),
        }
        bytes
    }
}
