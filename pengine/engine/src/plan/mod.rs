//! What has to be done, in what order: actions for each resource and node, their orderings, and the selection for the transition.

pub mod actions_without_node;
pub mod collective;
pub mod configuration_changes;
pub mod known_histories;
pub mod migration;
pub mod node_actions;
pub mod notify;
pub mod ordering;
pub mod precautions;
pub mod primitive;
pub mod probe;
pub mod recurring;
pub mod remote;
pub mod selection;
