//! Uses the console as people do: in a browser, with a practice cluster.

mod acknowledged;
mod changes;
pub mod cluster;
mod create;
mod edit;
mod failure;
mod forged;
mod forms;
mod history;
mod honesty;
mod hostile_names;
mod large;
mod load;
mod log_in;
mod node;
mod pages;
mod pictures;
mod plan;
mod practice;
mod read_only;
mod readiness;
mod service;
mod unreachable;
mod verdict;
