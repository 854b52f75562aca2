//! Deprecated: use `pengine_host::agents`, which has the same items.

pub use pengine_host::agents::{Agent, AgentFolders, Class, MetadataError};
