//! Agents: their names, and what they say about themselves.
//!
//! An agent describes its parameters and actions in a small XML document, its meta-data. [`AgentMetadata::parse`] reads it.
//! `check` compares the parameters of a resource with it, and [`advised_operations`] says what to add to a new resource.

mod advice;
mod attributes;
#[cfg(feature = "check")]
mod check;
mod connection;
mod drbd;
mod errors;
mod failures;
mod metadata;
mod model;
mod name;
mod needs;
mod parse;
mod paths;
mod secret;
mod states;
mod time;

pub use advice::{AdvisedOperation, advised_operations, advised_timeout};
pub use attributes::AgentAttribute;
#[cfg(feature = "check")]
pub use check::{AgentFinding, check};
pub use connection::is_connection_agent;
pub(crate) use drbd::DRBD_CONSTRAINT;
#[cfg(feature = "check")]
pub(crate) use drbd::drbd_constraint_stem;
pub(crate) use errors::{error_reading, trigger_reading};
#[cfg(feature = "configure")]
pub(crate) use failures::slowness_reading;
pub(crate) use failures::{Failed, RISKY_BIND_MOUNT, Reading, is_risky_bind_mount};
pub use metadata::{ActionRole, AgentAction, AgentMetadata, AgentParameter, ValueType};
pub use model::{Activity, AgentModel, DataLock, Instance, NOT_RUNNING, Reply};
pub use name::{AgentClass, AgentName, AgentNameError};
pub(crate) use needs::{Need, has_need, known_as};
pub use needs::{floating_addresses, needs_all_nodes_at_start};
pub use parse::MetadataError;
pub use paths::{PathKind, mount_point_of_unit};
pub(crate) use paths::{needed_path, provided_path, usual_configurations, usual_programs};
pub use secret::{HIDDEN_VALUE, MaskedValue, STORED_SECRET, SecretNames, SecretValues, SourceText};
pub(crate) use secret::{NUMBERED_MASK, SHORTEST_SEARCHED, is_parameter, masked, places_of, readings, set_all};
#[cfg(feature = "check")]
pub(crate) use states::{is_kept_by_agent, is_setting_of_agent};
pub(crate) use states::{is_state_attribute, state_reading};
pub use time::ActionTime;

#[cfg(feature = "check")]
pub use crate::base::spelling::{nearest, suggestion};

/// The provider of agents that are part of a program which embeds the controller.
pub(crate) const CALLER: &str = "caller";
