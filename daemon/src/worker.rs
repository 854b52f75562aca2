//! The part of the controller that calls agents, under its released paths.

pub use crate::former_paths::worker::*;
pub(crate) use pengine_controller::worker::Host;
pub use pengine_controller::worker::{InstanceChange, StartedInstance, Worker, WorkerEffect};
