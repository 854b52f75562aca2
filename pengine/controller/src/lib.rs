//! The controller of `pengine`. Programs use it through that crate, as `pengine::controller`.
//!
//! This crate is internal. What `pengine` doesn't offer of it may change in any release.
#![forbid(unsafe_code)]

pub mod alerts;
#[allow(missing_docs)]
pub mod completion;
#[allow(missing_docs)]
pub mod configuration_log;
mod controller;
#[allow(missing_docs, unnameable_types)]
pub mod core;
#[allow(missing_docs)]
pub mod forecast;
#[allow(missing_docs)]
pub mod protocol;
#[allow(missing_docs)]
pub mod rejection;
#[allow(missing_docs)]
pub mod scenario;
#[allow(missing_docs)]
pub mod simulated_agents;
#[allow(missing_docs)]
pub mod verdict;
#[allow(missing_docs)]
pub mod worker;
#[allow(missing_docs)]
pub mod xpath;

pub use controller::{
    Capacity, Change, Controller, Error, ErrorKind, Event, Input, Instance, Job, JobId, Loss, Message, Migration, NodeStatus,
    Notice, Outcome, Output, Overcommitment, Preview, Problem, ProblemKind, ResourceStatus, Status, Time, rebalance_change,
};
