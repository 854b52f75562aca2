//! The node daemon. It runs services through resource agents, as the policy engine decides.
//!
//! All that a node decides is in the state machine of `pengine-node`. The modules here turn what happens outside into its inputs, and
//! carry out its outputs:
//!
//! ```text
//!  agents ───▶ executor ───┐                                 ┌──▶ executor ───▶ agents
//!  socket ───▶ server ─────┼──▶ inputs ─▶ node ─▶ outputs ───┼──▶ server ─────▶ socket
//!  corosync ─▶ membership ─┘                                 ├──▶ membership ─▶ corosync
//!                                                            └──▶ disk ───────▶ files
//! ```
//!
//! This crate is the program `pengined`. Its modules are public only for its tests and for `pengine-practice`, and may change in any
//! release. To talk to a daemon, use the crate `pengine-control`.
#![forbid(unsafe_code)]

pub mod cli;
#[cfg(test)]
mod costs;
pub mod disk;
mod event_loop;
pub mod executor;
mod helpers;
pub mod inbox;
mod inspection;
mod machine;
mod membership;
mod memory;
pub mod mode;
mod observability;
mod open_files;
mod other_manager;
mod preflight;
#[cfg(test)]
mod recorded;
mod release;
#[cfg(feature = "remote")]
pub mod remote;
#[cfg(feature = "remote")]
pub mod remoted;
mod restart_check;
mod sbd;
mod self_checks;
pub mod server;
mod shared_reads;
pub mod startup;
mod time_zone;
mod tool_waits;
mod usage;

pub use event_loop::Clock;
pub use observability::{LogFormat, LogTarget};
