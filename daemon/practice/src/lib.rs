//! A cluster in memory, to try pengine's commands and its console without machines.
//!
//! The controller is that of `pengined`, and its socket answers as usual. Only the agents are simulated: each takes a
//! moment and succeeds, unless the parameter `practice-fails` of the resource names the action. `practice-reason` is the reason that it
//! gives then. [`Controls`] break nodes and services, and mend them.
#![forbid(unsafe_code)]

mod agents;
mod cluster;
mod controls;
mod past;
mod records;
mod serve;
mod setup;

pub use cluster::{PracticeCluster, PracticeError};
pub use controls::{Controls, Damage, Incident, IncidentError, Places};
pub use serve::{Practice, ServeError, serve};
pub use setup::{FileError, Setup};
