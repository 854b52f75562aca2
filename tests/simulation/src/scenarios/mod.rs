//! Scripted scenarios: single events in a cluster where nothing else happens.

mod attributes;
mod configurations;
mod decisions;
mod early_monitors;
mod events;
mod failed_stops;
mod fencing;
mod forgotten_fencing;
mod growth;
mod hanging_disks;
mod instances;
mod remotes;
mod requests;
mod restarts;
mod resumption;
mod terms;
mod tickets;
mod time_zones;
mod uncertain_nodes;
mod watchdogs;

use pengine_control::{Change, Lifetime, NodeChange};

use super::site::Site;
use super::tools::node_change;
use super::world::World;

/// The usual fence device.
const POWER: &str = "primitive power stonith:fence_power params pcmk_host_check=none\n";

/// The usual services.
const SERVICES: &str = "\
primitive ip IPaddr2 op monitor interval=10s
primitive web apache op monitor interval=7s
group site ip web
primitive db pgsql op monitor interval=5s op stop timeout=30s
primitive stateful Stateful op monitor interval=9s role=Unpromoted op monitor interval=8s role=Promoted
clone stateful-clone stateful meta promotable=true
primitive queue Dummy op monitor interval=11s
";

/// The usual device and services, with further lines.
fn usual(more: &str) -> String {
    format!("{POWER}{SERVICES}{more}")
}

/// Three nodes that run the usual services, with further lines in their configuration.
fn whole(more: &str) -> World {
    let world = Site::of(3).running(&usual(more));
    check_services(&world);
    world
}

/// Each of the usual services runs once.
#[track_caller]
fn check_services(world: &World) {
    for service in ["ip", "web", "db", "queue"] {
        assert_eq!(world.active(service).len(), 1, "{service} is active on {:?}", world.active(service));
    }
    assert_eq!(world.promoted("stateful").len(), 1, "promoted on {:?}", world.promoted("stateful"));
}

/// A change of the configuration that moves nothing.
fn mark(number: u32) -> Change {
    node_change(
        1,
        NodeChange::Attribute { name: "mark".to_owned(), value: Some(number.to_string()), lifetime: Lifetime::Forever },
    )
}
