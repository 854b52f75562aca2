//! Plans only for the part of a cluster that a change concerns.
//!
//! Constraints divide the resources into *components*. A [`Baseline`] remembers what a plan has found out about each of them. After a
//! change, the ordinary scheduler runs on an [`Excerpt`]: a small CIB with all nodes, but only the components that have changed or have
//! something to do.
//!
//! A change of resources, constraints or tags forms new components in place of those that it touches (`regrouping.rs`).
//!
//! This holds only for what `known.rs` lists. Components still affect each other in three ways, and the baseline checks all of them afterwards:
//!
//! * A failure can fence a node or put it into standby. Then all resources need a new plan.
//! * A resource that moves or stops changes the load of nodes, which decides ties. Components whose ties end differently join the excerpt.
//! * If the placement strategy counts capacities, each resource takes room from the later ones. Then the excerpt has to use the nodes
//!   exactly as before.

mod baseline;
mod capacities;
mod components;
mod excerpt;
mod known;
pub(crate) mod names;
mod nodes;
mod pieces;
mod regrouping;
mod turns;

pub(crate) use baseline::{Baseline, Missing, TRIES, unsettled};
pub(crate) use components::pieces_apart_from;
pub(crate) use components::{ComponentId, ComponentSet, Components, SECTIONS};
pub(crate) use excerpt::{Excerpt, Surroundings};
pub(crate) use known::is_divisible;
