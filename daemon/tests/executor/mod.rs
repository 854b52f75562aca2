//! Agents of every class in real processes.

mod agents;
mod bench;
mod debian;
mod exits;
mod fence;
mod fence_agents;
mod limits;
mod ours;
mod scripts;
mod secrets;
mod systemd;
