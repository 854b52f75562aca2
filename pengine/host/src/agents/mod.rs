//! Finds the agents that are installed on this machine, and asks them for their meta-data.
//!
//! This module returns the meta-data as text, and the library `pengine` reads them. Several threads can use the same [`AgentFolders`].

mod agent;
mod call;
mod folders;
#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests;

pub use agent::{Agent, Class};
pub use call::MetadataError;
pub use folders::AgentFolders;
