//! Compares what a configuration asks for with what runs, and with what the plan can do about the difference.
//!
//! Other crates don't interpret a configuration themselves, because templates, defaults, rules and references decide what it means.

mod awaited_primary;
mod configuration;
mod needs;
mod progress;
mod replicas;
mod restraint;
mod search;
mod shortfall;

pub use awaited_primary::AwaitedPrimary;
pub use configuration::{ConfigurationView, PrimitiveView, TicketNeed};
pub(crate) use configuration::{ban_before_failure, condition_of_cleanup};
pub use progress::Circumstances;
pub(crate) use replicas::wanted_replicas;
pub use replicas::{ReplicaIssue, ReplicaTrouble};
pub use restraint::Restraint;
pub use search::{Assessment, Duplicate};
pub use shortfall::{Hindrance, Shortfall, Wanted};

pub use super::redundancy::{Fitness, Redundancy};
