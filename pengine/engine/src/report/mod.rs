//! Output: status, transition summary, scores, explanations and audits as text, JSON and XML.
//!
//! The rest of the library returns data. Only this module turns it into text.

mod agent;
mod attributes;
mod audit;
mod clones;
mod comparison;
pub mod document;
pub(crate) mod execution;
mod exit_text;
pub(crate) mod explain;
mod failed_probes;
mod failures;
#[cfg(feature = "configure")]
pub(crate) mod history;
mod interruption;
#[cfg(feature = "json")]
mod json;
pub mod lists;
pub mod monitor;
mod nodes;
pub(crate) mod outcome;
pub(crate) mod page;
mod paragraphs;
mod placement;
// Only the console needs it.
pub mod passage;
mod prediction;
mod readiness;
mod rebalancing;
mod remarks;
mod resources;
mod roll;
mod schedule;
mod scores;
pub(crate) mod session;
pub(crate) mod status;
mod summary;
mod votes;
#[cfg(feature = "configure")]
pub mod web;
pub(crate) mod xml;

pub use agent::{AgentPage, TextStyle};
pub use audit::scenario_text;
pub use comparison::{ComparisonReport, DifferingInput, FailedInput};
pub(crate) use execution::*;
pub use exit_text::{execution_text, exit_text, operation_name};
pub use explain::fencing_caveats;
pub use nodes::Health;
pub use page::{Chunk, Page};
pub use paragraphs::fold_long_lines;
pub(crate) use resources::count_instances;
pub use resources::{InstanceCounts, PendingState};
pub(crate) use scores::scores;
pub use status::{StatusOptions, effective_time};
pub(crate) use status::{restrictions, status};
pub(crate) use summary::{summary, write_summary};
