//! The controller of `pengine`. Programs use it through that crate, as `pengine::controller`.
#![forbid(unsafe_code)]

mod controller;

// The programs of this project need these modules. They are no part of the API.
#[doc(hidden)]
pub mod alerts;
#[doc(hidden)]
pub mod compat;
#[doc(hidden)]
pub mod completion;
#[doc(hidden)]
pub mod configuration_log;
#[doc(hidden)]
#[allow(unnameable_types)]
pub mod core;
#[doc(hidden)]
pub mod forecast;
#[doc(hidden)]
pub mod rejection;
#[doc(hidden)]
pub mod scenario;
#[doc(hidden)]
pub mod simulated_agents;
#[doc(hidden)]
pub mod verdict;
#[doc(hidden)]
pub mod worker;
#[doc(hidden)]
pub mod xpath;

pub use controller::{
    Capacity, Change, Controller, Error, ErrorKind, Event, Instance, Job, JobId, Migration, NodeStatus, Notice, Outcome,
    Overcommitment, Preview, Problem, ProblemKind, ResourceStatus, Status, Time,
};
#[doc(hidden)]
pub use controller::{Input, Message, Output, rebalance_change};
