//! Records results of operations, failures and the state of nodes in the status section of a CIB.
//!
//! Simulations and the daemon use it. The next run of the scheduler reads these entries as history (SIM sections 8 to 10).

mod configured_nodes;
mod entry;
mod failure;
mod histories;
mod inventory;
mod loss;
mod outcome;
mod parts;
mod remotes;
mod section;
mod tickets;

pub(crate) use entry::LAST_ENTRY;
pub use entry::{Entry, entry_with_parameters, has_failed_stop, has_healed_failure, last_entry};
pub use failure::{
    AWAITED_DAEMON, COLD_START, FAILED_FENCING, FAILED_START, Failure, LAST_PRIMARY, REFUSED_MIGRATION, last_failure_entry,
    nodes_with_attribute, remembers_failures,
};
pub use histories::{History, HistoryId};
pub use inventory::PROBE_BY_INVENTORY;
pub use loss::LossRecord;
pub(crate) use outcome::OWN_ORIGIN;
pub use outcome::{Outcome, ParameterDigest, TransitionKey};
pub use parts::Parts;
pub use remotes::{ConfiguredRemote, configured_remotes, guest_of, is_bundle_node, is_made_for};
pub use section::{AgentName, OUTDATED, StateError, StatusSection};
pub use tickets::{TicketStates, known_tickets, ticket_states};

pub use crate::actions::digest::{WITHHELD, parameter_digest};
pub use crate::cib::is_instance;
pub use crate::read::history::result::EntryResult;
pub use crate::read::status::attributes::REPORTED_CAPACITY;
pub use crate::read::status::inventory::inventory;
