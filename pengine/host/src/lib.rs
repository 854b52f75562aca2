//! What the programs of `pengine` need of a machine: its files, its agents, and an installed Pacemaker.
#![forbid(unsafe_code)]

pub mod agents;
#[cfg(feature = "catalog")]
#[doc(hidden)]
pub mod daemon;
pub mod duration;
pub mod files;
#[cfg(feature = "ipc")]
#[doc(hidden)]
pub mod ipc;
#[cfg(feature = "monitor")]
pub mod monitor;
pub mod pacemaker;
pub mod processes;
#[doc(hidden)]
pub mod sbd;
#[doc(hidden)]
pub mod time_zone;
#[cfg(feature = "users")]
pub mod users;
