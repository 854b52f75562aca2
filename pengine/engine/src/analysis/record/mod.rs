//! Records results of operations, failures and the state of nodes in the status section of a CIB.
//!
//! Simulations and the daemon use it. The next run of the scheduler reads these entries as history (SIM sections 8 to 10).

mod configured_nodes;
mod entry;
mod failure;
mod histories;
mod loss;
mod outcome;
mod parts;
mod remotes;
mod restored_failure;
mod section;
mod tickets;

#[doc(hidden)]
pub use crate::actions::digest::WITHHELD;
pub use crate::actions::digest::parameter_digest;
pub use crate::cib::is_instance;
#[doc(hidden)]
pub use crate::read::history::result::EntryResult;
pub use crate::read::status::attributes::REPORTED_CAPACITY;
pub(crate) use entry::LAST_ENTRY;
#[doc(hidden)]
pub use entry::{Entry, has_failed_stop, has_healed_failure, last_entry};
#[doc(hidden)]
pub use failure::{AWAITED_DAEMON, COLD_START, FAILED_FENCING, FAILED_START, LAST_PRIMARY, nodes_with_attribute};
pub use failure::{Failure, REFUSED_MIGRATION, last_failure_entry, remembers_failures};
pub use histories::{History, HistoryId};
#[doc(hidden)]
pub use loss::LossRecord;
pub(crate) use outcome::OWN_ORIGIN;
pub use outcome::{Outcome, ParameterDigest, TransitionKey};
#[doc(hidden)]
pub use parts::Parts;
#[doc(hidden)]
pub use remotes::{ConfiguredRemote, configured_remotes, guest_of, is_bundle_node, is_made_for};
#[doc(hidden)]
pub use section::OUTDATED;
pub use section::{AgentName, StateError, StatusSection};
pub use tickets::{TicketStates, known_tickets, ticket_states};
