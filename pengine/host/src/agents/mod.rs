//! Finds the agents that are installed on this machine, and asks them for their meta-data.
//!
//! [`AgentFolders`] finds the same files for the daemon and for people's commands, and several threads can use it. It returns the
//! meta-data as text. `AgentCatalog` parses them, and finds agents by short names.

pub mod addresses;
mod agent;
mod call;
#[cfg(feature = "catalog")]
mod catalog;
mod folders;
#[cfg(feature = "catalog")]
mod mounts;
#[cfg(feature = "catalog")]
mod private;
#[cfg(feature = "catalog")]
mod remarks;
mod secrets;
#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests;

pub use agent::{Agent, Class};
pub use call::{EXIT_REASON_MARK, METADATA_TIMEOUT, MetadataError, ocf_variables};
#[cfg(feature = "catalog")]
pub use catalog::{AgentCatalog, AgentError, agent_of};
pub use folders::{AgentFolders, DEFAULT_PROVIDER, unit_name};
#[cfg(feature = "catalog")]
pub use private::PrivateParameters;
#[cfg(feature = "catalog")]
pub use remarks::{Remark, RemarkKind, is_own_agent, lifted_guards, parameters_of};
pub use secrets::{SECRETS_FOLDER, SecretError, SecretFiles};
