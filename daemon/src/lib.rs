//! The node daemon. It runs services through resource agents, as the policy engine decides.
//!
//! The daemon's decisions are those of the library's controller, whose core is a pure state machine. The modules here turn what
//! happens outside into events, replicate the state, and carry out the effects:
//!
//! ```text
//!  agents ──▶ executor ──┐                         ┌──▶ executor ──▶ agents
//!  socket ──▶ server ────┼──▶ events ─▶ core ─▶ effects ──▶ server ────▶ socket
//!  corosync ─▶ membership ┘      (pure, tested     └──▶ disk ──────▶ files
//!                                 in simulation)
//! ```
//!
//! This crate is the program `pengined`. Its modules are public for its tests and for `pengine-practice`, and are left out of this
//! documentation. To talk to a daemon, use the crate `pengine-control`.
#![forbid(unsafe_code)]

#[doc(hidden)]
pub mod alerts;
#[doc(hidden)]
pub mod cli;
#[doc(hidden)]
pub mod cluster;
#[doc(hidden)]
pub mod core;
mod digest;
#[doc(hidden)]
pub mod disk;
mod disk_watch;
#[doc(hidden)]
pub mod event_loop;
#[doc(hidden)]
pub mod executor;
mod former_paths;
mod helpers;
#[doc(hidden)]
pub mod inbox;
#[doc(hidden)]
pub mod membership;
mod memory;
#[doc(hidden)]
pub mod mode;
#[doc(hidden)]
pub mod node;
#[doc(hidden)]
pub mod observability;
mod open_files;
mod other_manager;
mod preflight;
#[cfg(test)]
mod recorded;
mod release;
#[cfg(feature = "remote")]
#[doc(hidden)]
pub mod remote;
#[cfg(feature = "remote")]
#[doc(hidden)]
pub mod remoted;
mod sbd;
#[doc(hidden)]
pub mod server;
mod shared_reads;
#[cfg(test)]
mod simulation;
#[doc(hidden)]
pub mod standalone;
#[doc(hidden)]
pub mod startup;
#[doc(hidden)]
pub mod term;
mod time_zone;
mod tool_waits;
#[doc(hidden)]
pub mod tools;
mod usage;
#[doc(hidden)]
pub mod worker;

#[doc(hidden)]
#[allow(deprecated)]
pub use former_paths::{drive, life, operation};
