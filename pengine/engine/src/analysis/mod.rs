//! Features built on the scheduler: simulation, recording results in the CIB, explanations, audits, and checks of configurations.

#[cfg(feature = "check")]
pub mod agent_records;
mod attribute_sources;
pub mod audit;
pub mod blocked;
pub mod careful;
#[cfg(feature = "check")]
pub mod check;
pub mod comparison;
#[cfg(feature = "check")]
pub mod data_guards;
pub mod departure;
pub mod digests;
pub mod explain;
pub mod fence_devices;
pub mod fencing;
pub mod holds;
pub mod interruption;
pub mod left_alone;
pub mod live_settings;
pub mod masking;
#[cfg(feature = "check")]
mod measured_utilization;
pub(crate) mod membership;
pub mod outcome;
mod outdated_parameters;
pub mod readiness;
pub mod reason;
pub mod rebalancing;
pub mod record;
pub(crate) mod redundancy;
pub mod resource_settings;
mod rollouts;
pub mod search;
pub mod simulate;
mod stuck;
pub mod utilization;
pub mod votes;
pub mod wanted;
