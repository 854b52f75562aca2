//! Simulated clusters: real [`Node`](pengine_node::Node)s in a world of machines, corosync, agents and fence
//! devices. Time is simulated, and `chance` determines all that the rules leave open.
//!
//! A scenario builds a [`World`](world::World), disturbs it, lets time pass, and looks at the calls of agents:
//!
//! ```text
//! let mut world = Site::of(3).running("primitive power stonith:fence_power\nprimitive web Dummy op monitor interval=10s");
//! world.fault(2, "web", "start", Fault::Exits(7));
//! world.power_off(1);
//! world.run_for(60_000);
//! assert_eq!(world.active("web"), [3]);
//! ```
//!
//! | file | what a scenario finds there |
//! |---|---|
//! | `site` | the number of nodes, corosync's token and kind of quorum, watchdogs |
//! | `world`, `steps` | power and the network; time |
//! | `remotes` | the remote, guest and bundle nodes that a configuration can name |
//! | `daemons` | start, stop, kill and hang a daemon |
//! | `watchdog` | when the daemon or sbd feeds a watchdog |
//! | `agents` | the agents that a configuration can name, their faults, and where services are active |
//! | `devices` | the fence devices that a configuration can name |
//! | `tools` | requests of people and tools |
//! | `standalone` | a world of one daemon without corosync, and its tests |
//! | `trace` | what has happened; a test that fails prints it |
//!
//! Each world fails its test if a service is active or promoted twice, if two operations of a resource overlap, or if the
//! nodes' documents differ. The random `lives` and the `sweep` of all faults also have a `judge`, which checks more rules.
#![allow(clippy::unwrap_used, clippy::panic, missing_docs, unnameable_types)]
// The daemon's measurement of its costs needs only a part of the world. The tests here use the rest.
#![cfg_attr(not(test), allow(dead_code))]

mod agents;
mod chance;
mod corosync;
mod daemons;
mod devices;
mod disk;
#[cfg(test)]
mod drawn;
#[cfg(test)]
mod forecasts;
mod judge;
#[cfg(test)]
mod lives;
mod memo_file;
mod recovery;
mod remotes;
#[cfg(test)]
mod scenarios;
pub mod site;
#[cfg(test)]
mod standalone;
pub mod steps;
#[cfg(test)]
mod sweep;
mod tools;
mod trace;
mod watchdog;
pub mod world;
