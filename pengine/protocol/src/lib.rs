//! The protocol between the program and the node daemon, over the daemon's Unix socket.
//!
//! The client sends each [`Request`] as one line of JSON, and the daemon answers with one line, a [`Reply`]. After
//! [`Request::Follow`] the daemon also sends each [`Event`] as a line, until the client disconnects. [`Client`] does this for a program.
//!
//! A request may have the further fields of [`RequestOptions`], and a reply those of [`ReplyDetails`].
//!
//! The permissions of the socket decide who can connect. Only root, the daemon's own user and the members of a configured group may send
//! requests that change something ([`Request::needs_write`]).
#![forbid(unsafe_code)]

mod change;
#[cfg(unix)]
mod client;
mod copy;
mod details;
mod edit;
mod event;
mod evidence;
mod forecast;
mod record;
mod request;
mod status;

pub use change::*;
#[cfg(unix)]
pub use client::{Client, ClientError, exit_status};
pub use copy::copy_variable;
pub use details::{
    Aim, AlertDelivery, Directories, InputFile, NamedUser, NodeInputs, ReplyDetails, RequestOptions, Response,
    SavedConfiguration, WithFields,
};
#[doc(hidden)]
pub use edit::{Original, repeat_while_stale};
pub use event::*;
pub use evidence::{Clue, ClueSource, Evidence};
pub use forecast::{Forecast, Step, StepKind};
pub use record::{OutageState, RecordEntry, Recorded, RecordedAuthor, RecordedOutage};
pub use request::*;
pub use status::*;

/// The default path of the daemon's socket.
pub const DEFAULT_SOCKET: &str = "/run/pengine/socket";

/// How long programs wait for a cluster that is held up. Corosync's pause after a lost node can exceed a minute.
#[doc(hidden)]
pub const LONGEST_HOLD_UP: std::time::Duration = std::time::Duration::from_secs(180);

/// The environment variable with the path of the daemon's socket. Agents and their tools read it.
pub const SOCKET_VARIABLE: &str = "PENGINE_SOCKET";

/// The environment variable with the user for whom a program makes its requests. Pacemaker's tools read it, too, and pcsd sets it.
pub const USER_VARIABLE: &str = "CIB_user";
