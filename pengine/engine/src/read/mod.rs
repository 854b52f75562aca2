//! Reads the CIB: nodes, resources, constraints, node states and operation histories.

pub mod constraints;
pub mod history;
pub mod nodes;
pub mod resources;
pub mod status;
