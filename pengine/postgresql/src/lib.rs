//! The resource agent `ocf:pengine:postgresql`, and the steps of `pengine postgresql` on each node.
//!
//! `docs/behaviour/21-postgresql.md` has the rules, and `ARCHITECTURE.md` beside this crate the reasons for its design.
#![cfg(unix)]

mod agent;
mod clock;
mod error;
mod files;
mod instance;
mod program;
mod repair;
pub mod rule;
mod server;
mod settings;
pub mod setup;
mod state_file;

pub use agent::{NAME, run};
pub use error::Error;
pub use instance::{Instance, InvalidParameters};
pub use settings::{InvalidSettings, Settings};
