//! STON-36: a node is cut off from its storage, and only the device knows that.

use super::fencing::{STORAGE, unfencings};
use super::{POWER, SERVICES, check_services};
use crate::agents::Fault;
use crate::remotes::REMOTE;
use crate::site::Site;
use crate::world::World;

/// `queue` runs on `n3` whenever it can.
fn with_storage(nodes: u32) -> World {
    Site::of(nodes).running(&format!("{STORAGE}{SERVICES}location home queue 100: n{nodes}"))
}

/// Lets some nodes lose their power at the moment when the device has acted.
fn lose_witnesses(world: &mut World, target: u32, witnesses: &[u32]) {
    world.run_until(120_000, |world| world.machine(target).is_cut_off);
    witnesses.iter().for_each(|&node| world.power_off(node));
    world.run_for(10_000);
}

fn failed_starts(world: &World) -> usize {
    world.all_calls.iter().filter(|call| call.action == "start" && !call.has_succeeded()).count()
}

#[test]
fn a_node_whose_daemon_has_run_on_is_unfenced_before_anything_starts_there() {
    for returning in [&[1, 2][..], &[2]] {
        let mut world = with_storage(3);
        let before = unfencings(&world, 3);
        world.cut(&[3]);
        lose_witnesses(&mut world, 3, &[1, 2]);
        world.connect();
        returning.iter().for_each(|&node| world.boot(node));
        world.run_for(120_000);
        assert_eq!((unfencings(&world, 3) - before, failed_starts(&world)), (1, 0), "with {returning:?}");
        assert_eq!(world.active("queue"), [3]);
        check_services(&world);
    }
}

#[test]
fn a_node_whose_daemon_continues_is_unfenced_before_anything_starts_there() {
    for order in [[3, 1, 2], [1, 3, 2]] {
        let mut world = with_storage(3);
        let before = unfencings(&world, 3);
        world.kill_daemon(3);
        lose_witnesses(&mut world, 3, &[1, 2]);
        for node in order {
            world.boot(node);
            world.run_for(5_000);
        }
        world.run_for(120_000);
        assert_eq!((unfencings(&world, 3) - before, failed_starts(&world)), (1, 0), "in the order {order:?}");
        assert_eq!(world.active("queue"), [3]);
    }
}

/// After a long absence the stopped resources are probed again. The scheduler orders these probes both before and after the unfencing.
#[test]
fn nodes_with_active_and_unprobed_resources_are_unfenced() {
    let ties = "colocation with-primary inf: site stateful-clone:Promoted\norder primary-first stateful-clone:promote site:start";
    let mut world = Site::of(3).running(&format!("{STORAGE}{SERVICES}{ties}"));
    world.nodes().for_each(|node| world.kill_daemon(node));
    for node in world.nodes() {
        world.machine_mut(node).is_cut_off = true;
        world.machine_mut(node).services.clear();
    }
    world.run_for(60_000);
    world.nodes().for_each(|node| world.boot(node));
    world.run_for(120_000);
    check_services(&world);
}

/// The host continues from its memo, which has the attributes of the remote node.
#[test]
fn a_remote_node_is_unfenced_again() {
    let lines = "\
primitive disk stonith:fence_fabric params pcmk_host_check=none meta provides=unfencing
primitive remote ocf:pacemaker:remote op monitor interval=30s
primitive web Dummy op monitor interval=30s
location host remote 100: n3
location away web 100: remote";
    let mut world = Site { has_remotes: true, ..Site::of(3) }.running(lines);
    assert_eq!(world.active("web"), [REMOTE]);
    world.nodes().for_each(|node| world.kill_daemon(node));
    // The others have fenced it while its host was away.
    [1, 2].into_iter().for_each(|node| world.power_off(node));
    world.machine_mut(REMOTE).is_cut_off = true;
    world.machine_mut(REMOTE).services.clear();
    [3, 1, 2].into_iter().for_each(|node| world.boot(node));
    world.run_for(120_000);
    assert_eq!((world.active("web"), failed_starts(&world)), (vec![REMOTE], 0));
}

/// That happens if an agent outlives its daemon, and acts after the nodes have joined again.
#[test]
fn a_failed_start_reveals_a_node_that_was_cut_off_without_a_join() {
    let mut world = with_storage(3);
    let before = unfencings(&world, 3);
    world.machine_mut(3).is_cut_off = true;
    world.machine_mut(3).services.clear();
    world.run_for(60_000);
    assert_eq!((unfencings(&world, 3) - before, world.machine(3).is_cut_off), (1, false));
    check_services(&world);
}

/// Both nodes have quorum. If the loser unfenced itself, it could fence the winner, and use the storage beside it until then.
#[test]
fn the_loser_of_a_fence_race_does_not_unfence_itself() {
    let mut world = with_storage(2);
    world.cut(&[2]);
    world.run_for(60_000);
    let loser = world.nodes().find(|&node| world.machine(node).is_cut_off).unwrap();
    let before = unfencings(&world, loser);
    world.crash_daemon(loser);
    world.run_for(120_000);
    assert!(world.visible_attribute(loser, loser, "#node-unfenced").is_some(), "the scheduler has no reason to unfence it");
    assert_eq!((unfencings(&world, loser) - before, world.fenced()), (0, vec![loser]));
}

#[test]
fn a_join_restarts_nothing_and_waits_only_briefly_whatever_the_device_does() {
    for fault in [None, Some(Fault::Exits(1)), Some(Fault::Holds)] {
        let mut world = with_storage(3);
        world.stop_daemon(3);
        world.run_for(30_000);
        fault.into_iter().for_each(|fault| world.fault(None, "disk", "status", fault));
        let (before, asked) = ([1, 2].map(|node| unfencings(&world, node)), world.calls("disk", "status").len());
        world.boot(3);
        world.run_for(15_000);
        assert_eq!(world.active("queue"), [3], "with {fault:?}");
        world.run_for(120_000);
        assert_eq!([1, 2].map(|node| unfencings(&world, node)), before, "with {fault:?}");
        assert_eq!(world.calls("disk", "status").len() - asked, 2, "with {fault:?}");
    }
}

#[test]
fn a_failover_asks_no_device_and_a_power_switch_is_never_asked() {
    let mut world = Site::of(3).running(&format!("{STORAGE}{POWER}{SERVICES}"));
    let asked = world.calls("disk", "status").len();
    world.power_off(3);
    world.run_for(10_000);
    assert_eq!((world.fenced(), world.calls("disk", "status").len()), (vec![3], asked));
    world.boot(3);
    world.run_for(60_000);
    assert_eq!((world.calls("disk", "status").len() - asked, world.calls("power", "status").len()), (2, 0));
}
