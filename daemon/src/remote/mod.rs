//! The protocol between a cluster node and the daemon of a remote node (chapter 19), and the cluster node's side of it.
//!
//! This has only sockets, TLS and messages. What a result or a closed channel means is decided by the controller.

mod borrowed_key;
mod channel;
mod channels;
pub(crate) mod framing;
mod link;
pub mod message;
pub(crate) mod protocol;
pub(crate) mod stream;
pub(crate) mod tls;
mod tools;

pub(crate) use borrowed_key::{key_files, reconsider_key};
pub(crate) use channels::Channels;
pub use framing::{ReadError, read_all};
