//! Uses the console as people do: in a browser, with a practice cluster.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod browsers;
mod changes;
#[path = "../access/client.rs"]
#[allow(dead_code)]
mod client;
mod cluster;
mod create;
mod edit;
mod failure;
mod forged;
mod hostile_names;
mod log_in;
#[path = "../../../pengine/tests/needs/mod.rs"]
mod needs;
mod page;
mod pages;
mod pictures;
mod read_only;
mod steps;
mod unreachable;
