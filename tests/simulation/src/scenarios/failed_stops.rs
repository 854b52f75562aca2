//! A failed stop is settled by a fencing, a successful stop or a person, and never by time (NODE-62).

use pengine_control::ResourceChange;

use super::POWER;
use crate::agents::Fault;
use crate::remotes::{GUEST, REMOTE};
use crate::site::Site;
use crate::tools::resource_change;
use crate::world::World;

const WEB: &str = "primitive web Dummy op monitor interval=30s\nrsc_defaults failure-timeout=5s\n";
const HOME: &str = "location home web 100: n2";
const UNFENCED: &str = "property stonith-enabled=false\n";

/// A cluster that can fence no node. The stop of `web` has failed on a node, and has left nothing that a probe finds.
fn with_failed_stop(lines: &str, node: u32) -> World {
    let mut world = Site { has_remotes: true, ..Site::of(3) }.running(&format!("{WEB}{lines}"));
    assert!(world.active("web").contains(&node));
    world.fault(None, "power", "reboot", Fault::Exits(1));
    world.fault(None, "guest-vm", "stop", Fault::Exits(1));
    world.fault(node, "web", "stop", Fault::Denies);
    world.crash_service(node, "web");
    world.run_until(40_000, |world| !world.calls("web", "stop").is_empty());
    world.run_for(1_000);
    world
}

#[track_caller]
fn check_only_a_stop_settles_it(mut world: World) {
    let all_stops = |world: &World| world.calls("web", "stop").len() + world.calls("guest-vm", "stop").len();
    let (starts, stops) = (world.calls("web", "start").len(), all_stops(&world));
    world.run_for(300_000);
    assert_eq!(world.calls("web", "start").len(), starts);
    assert!(all_stops(&world) > stops + 20, "the stop is repeated after each failure timeout");
    world.mend();
    world.run_for(120_000);
    assert!(world.calls("web", "start").len() > starts);
}

#[test]
fn on_a_node_whose_fencing_fails() {
    check_only_a_stop_settles_it(with_failed_stop(&format!("{POWER}{HOME}"), 2));
}

#[test]
fn without_fencing() {
    check_only_a_stop_settles_it(with_failed_stop(&format!("{UNFENCED}{HOME}"), 2));
}

#[test]
fn in_a_clone() {
    check_only_a_stop_settles_it(with_failed_stop(&format!("{UNFENCED}clone webs web"), 2));
}

#[test]
fn on_a_remote_node() {
    let lines = "primitive remote ocf:pacemaker:remote op monitor interval=30s\nlocation away web 100: remote";
    check_only_a_stop_settles_it(with_failed_stop(&format!("{POWER}{lines}"), REMOTE));
}

#[test]
fn on_a_guest_that_can_not_be_stopped() {
    let lines = "primitive guest-vm Dummy meta remote-node=guest\nlocation away web 100: guest";
    check_only_a_stop_settles_it(with_failed_stop(&format!("{POWER}{lines}"), GUEST));
}

#[test]
fn after_a_change_of_the_coordinator() {
    let mut world = with_failed_stop(&format!("{UNFENCED}{HOME}"), 2);
    world.stop_daemon(1);
    check_only_a_stop_settles_it(world);
}

#[test]
fn after_a_crash_of_the_daemon() {
    let mut world = with_failed_stop(&format!("{UNFENCED}{HOME}"), 2);
    world.crash_daemon(2);
    check_only_a_stop_settles_it(world);
}

#[test]
fn a_node_does_not_leave_with_it() {
    let mut world = with_failed_stop(&format!("{UNFENCED}{HOME}"), 2);
    world.stop_daemon(2);
    check_only_a_stop_settles_it(world);
}

#[test]
fn an_unmanaged_resource_keeps_it_until_a_cleanup() {
    let mut world = with_failed_stop(&format!("{UNFENCED}{HOME}"), 2);
    world.change(1, resource_change("web", ResourceChange::Unmanage));
    world.run_for(60_000);
    assert_eq!(world.status(1).failures.len(), 1);
    world.change(1, resource_change("web", ResourceChange::Cleanup { node: None }));
    world.run_for(5_000);
    assert_eq!(world.status(1).failures, []);
}
