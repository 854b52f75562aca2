//! Agents of every class in real processes. Tests that need root or a missing package say so and are skipped.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod agents;
mod bench;
mod debian;
mod fence;
mod fence_agents;
mod limits;
#[path = "../support/namespace.rs"]
#[allow(dead_code)]
mod namespace;
#[path = "../support/needs.rs"]
mod needs;
mod ours;
mod scripts;
mod secrets;
mod systemd;
