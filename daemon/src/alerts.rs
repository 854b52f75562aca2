//! The choice of alert agents, under its released paths.

pub use pengine_controller::alerts::{Alert, Alerts, of_event};
