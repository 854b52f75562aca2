//! Nodes about which the cluster knows too little, or that know too little themselves.

use pengine_control::NodeChange;

use super::{POWER, whole};
use crate::agents::Fault;
use crate::site::Site;
use crate::tools::{node_change, replacement};
use crate::world::World;

fn reboots(world: &World, device: &str) -> usize {
    world.all_calls.iter().filter(|call| call.resource == device && call.action == "reboot").count()
}

/// NODE-3, NODE-6: being pending for a while makes a node neither more nor less trustworthy.
#[test]
fn a_pending_node_that_vanishes_is_fenced_unless_it_was_down() {
    for was_down in [false, true] {
        let mut world = Site { boot_ms: None, ..Site::of(3) }.off(&format!("{POWER}primitive web Dummy"));
        [1, 2].into_iter().for_each(|node| world.boot(node));
        if was_down {
            world.boot(3);
            world.run_for(40_000);
            world.stop_daemon(3);
            world.run_for(10_000);
            world.power_off(3);
            world.run_for(20_000);
        }
        world.start_corosync(3);
        world.run_for(40_000);
        assert_eq!(reboots(&world, "power"), 0);
        world.cut(&[3]);
        world.run_for(40_000);
        assert_eq!((reboots(&world, "power"), world.active("web").len()), (usize::from(!was_down), 1));
    }
}

/// STON-2: a fencing is about one boot of its target.
#[test]
fn a_node_that_has_rebooted_during_the_delay_is_not_rebooted_again() {
    let mut world = Site::of(3).running(&format!("{} pcmk_delay_base=50s\nprimitive web Dummy", POWER.trim()));
    world.reset(3);
    world.run_for(120_000);
    assert_eq!((reboots(&world, "power"), world.online().len(), world.active("web").len()), (0, 3, 1));
}

/// STON-3: the late answer of a device doesn't shut out a later boot. A restart of the daemon is no boot.
#[test]
fn only_a_new_boot_outlives_the_answer_of_a_device() {
    for has_booted in [true, false] {
        let mut world = whole("property daemon-restart-timeout=0");
        world.change(1, node_change(3, NodeChange::Standby { on: true }));
        world.run_for(5_000);
        world.fault(None, "power", "reboot", Fault::Holds);
        if has_booted {
            world.reset(3)
        } else {
            world.crash_daemon(3)
        }
        world.run_for(40_000);
        assert_eq!(world.online().len(), 3);
        world.mend();
        world.fault(None, "power", "reboot", Fault::Lies);
        world.run_for(2_000);
        assert_eq!(world.daemon(3).is_some(), has_booted);
    }
}

/// STON-3: the same holds for a node that the cluster has never seen, and fences at its start.
#[test]
fn a_first_boot_outlives_the_answer_of_a_device() {
    let mut world = Site { boot_ms: None, ..Site::of(3) }.off(&format!("{POWER}primitive web Dummy"));
    world.fault(None, "power", "reboot", Fault::Holds);
    [1, 2].into_iter().for_each(|node| world.boot(node));
    world.run_until(60_000, |world| world.is_calling("power", "reboot"));
    world.boot(3);
    world.run_for(20_000);
    world.mend();
    world.fault(None, "power", "reboot", Fault::Lies);
    world.run_for(20_000);
    assert_eq!((reboots(&world, "power"), world.online().len(), world.active("web").len()), (1, 3, 1));
}

/// STON-20: a device that is added while another one hangs takes over the same fencing.
#[test]
fn a_new_device_finishes_a_fencing_that_is_under_way() {
    let configuration = |device: &str| {
        let device = POWER.replacen("power", device, 1);
        format!("{device}primitive web Dummy\nlocation home /.*/ 100: n3\nproperty stonith-max-attempts=1")
    };
    let mut world = Site { boot_ms: None, ..Site::of(3) }.running(&configuration("old"));
    world.fault(None, "old", "reboot", Fault::Holds);
    world.power_off(3);
    world.run_for(20_000);
    world.change(1, replacement(&configuration("new")));
    world.run_for(60_000);
    assert_eq!((reboots(&world, "new"), world.active("web").len()), (1, 1));
}
