//! A web console for a cluster. It shows the state, and the plan of each change before the change is made.
//!
//! The program `pengine-console` calls [`run`]. The console decides nothing: it asks the daemon through its socket, and uses the engine for
//! plans and explanations.
#![forbid(unsafe_code)]

mod access;
mod agents;
mod app;
mod assets;
mod audits;
mod change;
mod cli;
mod clock;
mod cluster;
mod cluster_name;
mod create;
mod diagnosis;
mod directories;
mod document;
mod edit;
mod fields;
mod findings;
mod forms;
mod history;
mod icons;
mod layout;
mod links;
mod load;
mod manual;
mod menu;
mod node;
pub mod overview;
mod past;
mod plan;
mod practice;
mod problem;
mod readiness;
mod server;
mod service;
mod session;
mod staleness;
mod trial;
mod wish;

pub use cli::run;
