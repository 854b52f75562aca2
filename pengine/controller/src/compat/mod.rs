//! The released forms of requests, replies, events and effects. Only the edge uses them: the socket, the messages between nodes, and
//! programs that were written against an earlier release.

mod events;
mod replies;
mod requests;

pub use events::{CoreEffect, CoreEvent};
pub use replies::{line_of_reply, reply_for};
pub use requests::{AskLine, RequestDetails, RequestSource, call_of, parse_line};
