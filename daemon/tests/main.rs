//! The tests of the daemon: with simulated agents, with real agents, and in real clusters.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

#[macro_use]
extern crate pengine_testing;

mod agent_calls;
mod agents;
mod alerts;
mod crash_safety;
mod evidence;
mod executor;
mod fencing;
mod first_run;
mod monitoring;
mod other_users;
mod preflight;
mod readers;
mod real_cluster;
mod record;
#[cfg(feature = "remote")]
mod remote_daemon;
#[cfg(feature = "remote")]
mod remote_messages;
mod secrets;
mod service;
mod support;
mod texts;
mod time_zones;
mod tools;
mod web_service;

use std::process::ExitCode;

use pengine_testing::{Harness, run};

fn main() -> ExitCode {
    run(Harness {
        tests_per_processor: 4,
        slow: &["agents::", "crash_safety::", "executor::fence_agents::", "web_service::"],
        in_threads: &[],
    })
}
