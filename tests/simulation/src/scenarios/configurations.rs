//! Which changes of the configuration last (NODE-20, NODE-26).

use pengine_control::{Change, CibChange, NodeChange, Refusal, Reply, Request};
use pengine_controller::completion::Expectation;
use pengine_controller::core::Terms;

use super::{POWER, mark};
use crate::agents::Fault;
use crate::site::{Site, xml_of};
use crate::tools::{node_change, replacement};
use crate::world::World;

const UNFENCED: &str = "primitive web Dummy\nproperty stonith-enabled=false";

fn standby() -> Change {
    node_change(2, NodeChange::Standby { on: true })
}

fn force(world: &mut World, node: u32, change: Change) {
    let request = world.request_change(node, change, true);
    assert!(matches!(world.wait_for_reply(node, request), Reply::Changed { .. }));
}

/// Three nodes, of which `n3` is cut off and has made three changes.
fn with_busy_minority() -> World {
    let mut world = Site::of(3).running(UNFENCED);
    world.cut(&[3]);
    world.run_for(20_000);
    assert_eq!(world.try_change(3, mark(1)), Reply::Refused(Refusal::NoQuorum));
    (1..=3).for_each(|number| force(&mut world, 3, mark(number)));
    world
}

/// Afterwards the nodes know only what is on their disks.
fn reboot_all(world: &mut World) {
    world.run_for(1_000);
    world.nodes().for_each(|node| world.power_off(node));
    world.mend();
    world.connect();
    world.nodes().rev().for_each(|node| world.boot(node));
    world.run_for(60_000);
}

/// Whether the standby and a mark are in effect.
fn changes(world: &World) -> (bool, bool) {
    (world.permanent_attribute(2, "standby").is_some(), world.permanent_attribute(1, "mark").is_some())
}

#[test]
fn a_higher_epoch_without_quorum_undoes_no_confirmed_change() {
    let mut world = with_busy_minority();
    world.change(1, standby());
    reboot_all(&mut world);
    assert_eq!(changes(&world), (true, false));
}

#[test]
fn changes_without_quorum_do_not_reach_a_running_majority() {
    let mut world = with_busy_minority();
    world.connect();
    world.run_for(20_000);
    assert_eq!(changes(&world), (false, false));
}

#[test]
fn changes_without_quorum_last_if_the_others_were_down() {
    let mut world = with_busy_minority();
    reboot_all(&mut world);
    assert_eq!(changes(&world), (false, true));
}

#[test]
fn a_higher_admin_epoch_overrides_confirmed_changes() {
    let mut world = with_busy_minority();
    world.change(1, standby());
    let xml = world.document(3).to_xml().replace(r#"admin_epoch="0""#, r#"admin_epoch="1""#);
    force(&mut world, 3, Change::Cib(CibChange::Replace { xml, base: None }));
    world.connect();
    world.run_for(20_000);
    assert_eq!(changes(&world), (false, true));
}

#[test]
fn of_two_nodes_the_one_that_has_fenced_the_other_wins() {
    let mut world = Site { boot_ms: None, ..Site::of(2) }.running(POWER);
    world.fault(2, "power", "reboot", Fault::Holds);
    world.fault(1, "power", "reboot", Fault::Takes(20_000));
    world.cut(&[2]);
    world.run_for(12_000);
    (1..=3).for_each(|number| force(&mut world, 2, mark(number)));
    world.change(1, standby());
    world.run_until(60_000, |world| !world.machine(2).is_on);
    reboot_all(&mut world);
    assert_eq!(changes(&world), (true, false));
}

/// Two nodes that have lost each other. `n1` needs 20 seconds to fence its peer, and the device of `n2` has this fault.
fn split_pair(fault: Fault) -> World {
    let mut world = Site { boot_ms: None, ..Site::of(2) }.running(POWER);
    world.fault(2, "power", "reboot", fault);
    world.fault(1, "power", "reboot", Fault::Takes(20_000));
    world.cut(&[2]);
    world.run_for(12_000);
    world
}

#[test]
fn one_node_of_two_acknowledges_a_change_only_when_it_has_fenced_the_other() {
    let mut world = split_pair(Fault::Holds);
    world.request_change(2, mark(1), false);
    let request = world.request_change(1, standby(), false);
    world.run_for(5_000);
    assert!(world.machine(2).is_on && !world.machine(2).disk.configuration.contains("mark"));
    assert!(matches!(world.wait_for_reply(1, request), Reply::Changed { .. }));
    assert!(!world.machine(2).is_on);
}

#[test]
fn one_node_of_two_that_cannot_fence_the_other_takes_only_repairs_of_fencing() {
    let mut world = split_pair(Fault::Exits(1));
    assert!(matches!(world.try_change(2, mark(1)), Reply::Refused(refusal) if refusal.to_string().contains("not fenced yet")));
    world.change(2, replacement(&format!("{} ip=192.0.2.9", POWER.trim())));
}

/// Sends a change as Pacemaker's tools do.
fn by_tool(world: &mut World, node: u32, change: Change) -> Reply {
    let details = Terms { needs_no_quorum: true, only_urgent: true, ..Terms::default() };
    let request = world.request_with(node, Request::Change { change, dry_run: false }, details);
    world.wait_for_reply(node, request)
}

#[test]
fn without_quorum_tools_change_only_what_agents_and_a_last_node_need() {
    let mut world = Site::of(3).running(UNFENCED);
    world.cut(&[2]);
    world.run_for(20_000);
    let with = |more: &str| replacement(&format!("{UNFENCED}{more}"));
    for change in [
        standby(),
        with(" maintenance-mode=true"),
        with(" startup-fencing=false batch-limit=1"),
        with("\nlocation cli-ban-web-on-n1 web -inf: n1"),
        with("\nprimitive mail Dummy"),
        replacement(&UNFENCED.replace("Dummy", "Dummy meta target-role=Stopped")),
    ] {
        assert_eq!(by_tool(&mut world, 2, change.clone()), Reply::Refused(Refusal::NoQuorum), "{change:?}");
    }
    for change in [
        mark(1),
        with(" startup-fencing=false"),
        with("\nproperty replication: web_REPL_INFO=n2"),
        with("\nlocation drbd-fence-by-handler-r0-web web -inf: n1"),
        with(&format!("\n{POWER}")),
        with(" no-quorum-policy=ignore"),
        standby(),
    ] {
        assert!(matches!(by_tool(&mut world, 2, change.clone()), Reply::Changed { .. }), "{change:?}");
    }
}

#[test]
fn tools_wait_for_the_fencing_of_a_lost_peer_but_not_for_absent_daemons() {
    let mut world = split_pair(Fault::Exits(1));
    assert!(
        matches!(by_tool(&mut world, 2, standby()), Reply::Refused(refusal) if refusal.to_string().contains("not fenced yet"))
    );
    assert!(matches!(by_tool(&mut world, 2, mark(1)), Reply::Changed { .. }));
    assert!(matches!(by_tool(&mut restarted_alone(2), 2, standby()), Reply::Changed { .. }));
}

#[test]
fn a_lone_daemon_takes_only_forced_changes_and_brings_them_along() {
    let mut world = Site::of(3).running(UNFENCED);
    [1, 3].into_iter().for_each(|node| world.stop_daemon(node));
    world.run_for(20_000);
    assert!(matches!(world.try_change(2, standby()), Reply::Refused(Refusal::NotSaved { .. })));
    force(&mut world, 2, mark(1));
    world.stop_daemon(2);
    for node in [1, 3, 2] {
        world.run_for(30_000);
        world.boot(node);
    }
    world.run_for(30_000);
    assert_eq!(changes(&world), (false, true));
}

#[test]
fn a_refused_change_is_on_no_disk_when_the_client_hears_of_it() {
    let mut world = Site::of(3).running(UNFENCED);
    [1, 2].into_iter().for_each(|node| world.machine_mut(node).disk.is_full = true);
    let has_change = |world: &World| world.machine(3).disk.configuration.contains("standby");
    let request = world.request_change(1, standby(), false);
    world.run_until(1_000, has_change);
    world.machine_mut(3).disk.is_full = true;
    assert!(matches!(world.wait_for_reply(1, request), Reply::Refused(Refusal::NotSaved { .. })));
    assert!(!has_change(&world));
}

#[test]
fn newly_installed_nodes_do_not_wipe_out_the_configuration() {
    let mut world = Site::of(3).running(UNFENCED);
    (1..=3).for_each(|number| world.change(1, mark(number)));
    world.run_for(1_000);
    world.nodes().for_each(|node| world.power_off(node));
    for node in [1, 2] {
        world.machine_mut(node).disk.configuration = xml_of("property stonith-enabled=false");
    }
    for node in world.nodes() {
        world.boot(node);
        world.run_for(30_000);
    }
    assert_eq!(changes(&world), (false, true));
}

#[test]
fn one_node_of_two_takes_changes_only_if_it_ran_last() {
    let mut world = Site::of(2).running(POWER);
    world.stop_daemon(1);
    world.run_for(10_000);
    world.change(2, standby());
    world.stop_daemon(2);
    world.run_for(10_000);
    world.boot(1);
    world.run_for(30_000);
    assert!(matches!(world.try_change(1, mark(1)), Reply::Refused(Refusal::NotSaved { .. })));
    (1..=3).for_each(|number| force(&mut world, 1, mark(number)));
    world.boot(2);
    world.run_for(30_000);
    assert_eq!(changes(&world), (true, false));
}

/// Two nodes, of which `n1` has run last. Then this node starts its daemon in a split, and has fenced the other.
fn restarted_alone(node: u32) -> World {
    let mut world = Site { boot_ms: None, ..Site::of(2) }.running(POWER);
    world.change(1, mark(1));
    for node in [2, 1] {
        world.stop_daemon(node);
        world.run_for(10_000);
    }
    world.cut(&[2]);
    world.run_for(20_000);
    world.boot(node);
    world.run_until(120_000, |world| !world.machine(3 - node).is_on);
    world.run_for(5_000);
    world
}

#[test]
fn fencing_its_peer_does_not_make_a_stale_node_of_two_the_last_one() {
    assert!(matches!(restarted_alone(2).try_change(2, mark(2)), Reply::Refused(Refusal::NotSaved { .. })));
    restarted_alone(1).change(1, mark(2));
}

#[test]
fn a_stale_node_of_two_that_has_fenced_its_peer_keeps_only_changes_of_its_own() {
    for is_changed in [false, true] {
        let mut world = Site { boot_ms: None, ..Site::of(2) }.running(POWER);
        world.stop_daemon(2);
        world.run_for(10_000);
        world.change(1, mark(1));
        world.power_off(1);
        world.run_for(20_000);
        world.boot(2);
        world.run_until(120_000, |world| world.fenced() == [1]);
        world.run_for(5_000);
        if is_changed {
            force(&mut world, 2, standby());
        }
        world.boot(1);
        world.run_for(30_000);
        assert_eq!(changes(&world), (is_changed, !is_changed));
        reboot_all(&mut world);
        assert_eq!(changes(&world), (is_changed, !is_changed));
    }
}

#[test]
fn a_dry_run_and_a_wait_admit_that_quorum_is_missing() {
    let mut world = with_busy_minority();
    let change = replacement(&format!("{UNFENCED}\nprimitive new Dummy"));
    let plan = world.ask(3, Request::Change { change: change.clone(), dry_run: true });
    assert!(matches!(&plan, Reply::Plan { text } if text.contains("--force")), "{plan:?}");
    let expectation = Expectation::new(change.clone(), world.observe(3), None);
    force(&mut world, 3, change);
    world.run_for(5_000);
    assert!(expectation.judge(&world.observe(3), world.document(3), &pengine::Settings::default()).miss.is_some());
}

#[test]
fn a_removal_that_cannot_be_saved_says_that_its_resource_stays_stopped() {
    let mut world = Site::of(3).running(UNFENCED);
    let request = world.request_change(1, replacement("property stonith-enabled=false"), false);
    world.run_until(1_000, |world| world.is_calling("web", "stop"));
    world.nodes().for_each(|node| world.machine_mut(node).disk.is_full = true);
    assert!(matches!(world.wait_for_reply(1, request), Reply::Refused(refusal) if refusal.to_string().contains("stay stopped")));
}
