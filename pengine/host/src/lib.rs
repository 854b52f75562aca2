//! What the programs of `pengine` need of a machine: its files, its agents, and an installed Pacemaker.
//!
//! This crate is internal. What `pengine` doesn't offer of it may change in any release.
#![forbid(unsafe_code)]

pub mod agents;
#[cfg(feature = "catalog")]
pub mod daemon;
pub mod duration;
pub mod files;
#[cfg(feature = "ipc")]
pub mod ipc;
#[cfg(feature = "monitor")]
pub mod monitor;
pub mod pacemaker;
pub mod processes;
pub mod sbd;
pub mod time_zone;
#[cfg(feature = "users")]
pub mod users;
