//! What a cluster did and why, from the inputs that its scheduler saved.
//!
//! A [`Moment`] holds what one input says. The causes of a transition are the differences from the moment before it.

mod cause;
mod details;
mod entry;
mod last_operations;
mod moment;
mod request;
mod text;

pub use cause::{Author, Cause, NodeChange, causes};
pub use details::TransitionDetails;
pub use entry::{History, HistoryEntry};
pub use moment::{Moment, PlannedChange};
pub use request::Requested;
