//! Clusters whose nodes are fenced only by their own watchdogs.

use pengine_control::NodeChange;

use super::{SERVICES, check_services};
use crate::agents::Fault;
use crate::site::Site;
use crate::tools::node_change;
use crate::world::World;

/// The timeout of a watchdog.
const WATCHDOG_MS: u64 = 30_000;
/// How long the others wait for a lost node at least.
const RESET_MS: u64 = 2 * WATCHDOG_MS;
const RESET: &str = "is reset by its watchdog";

/// Three nodes. `n1` is the coordinator, and `n3` runs `db`.
fn world(options: &str) -> World {
    world_at(Site::of(3), options)
}

fn world_at(site: Site, options: &str) -> World {
    let device = "primitive dog stonith:fence_watchdog params pcmk_host_check=none";
    let configuration =
        format!("{device}\n{SERVICES}location db-home db 100: n3\nproperty fencing-watchdog-timeout=-1 {options}");
    let world = Site { watchdog_ms: Some(WATCHDOG_MS), ..site }.running(&configuration);
    check_services(&world);
    world
}

#[test]
fn a_lost_node_is_waited_for_until_its_watchdog_has_reset_it() {
    let mut world = world("");
    world.power_off(3);
    world.run_for(RESET_MS);
    assert!(world.active("db").is_empty());
    world.run_for(RESET_MS);
    check_services(&world);
    assert!(world.moments(RESET).is_empty());
}

#[test]
fn a_node_that_can_not_stop_its_services_alone_is_reset() {
    let mut world = world("");
    world.fault(3, "db", "stop", Fault::Holds);
    world.cut(&[3]);
    world.run_for(RESET_MS);
    assert_eq!(world.moments(&format!("n3 {RESET}")).len(), 1);
    world.run_for(RESET_MS);
    check_services(&world);
}

#[test]
fn a_node_that_runs_nothing_any_more_is_left_on() {
    let mut world = world("");
    world.cut(&[3]);
    world.run_for(3 * RESET_MS);
    assert!(world.moments(RESET).is_empty());
    check_services(&world);
}

#[test]
fn a_node_that_is_there_is_told_to_let_its_watchdog_reset_it() {
    let mut world = world("");
    world.change(1, node_change(3, NodeChange::Fence));
    world.run_for(WATCHDOG_MS + 5_000);
    assert_eq!(world.moments(&format!("n3 {RESET}")).len(), 1);
    world.run_for(3 * RESET_MS);
    check_services(&world);
    assert!(world.status(1).nodes.iter().all(|node| node.online && !node.unclean));
}

#[test]
fn a_node_that_may_run_services_without_quorum_does_not_count_as_fenced() {
    let mut world = world("no-quorum-policy=ignore");
    world.power_off(3);
    world.run_for(5 * RESET_MS);
    let failed = &world.health(1).failed_fencing[0];
    assert!(failed.node == "n3" && failed.devices.iter().any(|device| device.reason.contains("=ignore")), "{failed:?}");
}

/// STON-8: the second node fails when corosync has just ended its pause, before a new term has begun.
#[test]
fn two_pauses_in_a_row_reset_no_healthy_node() {
    let mut world = world_at(Site { token_ms: 30_000, ..Site::of(5) }, "");
    world.power_off(5);
    world.run_for(world.site.pause_ms() - 1_000);
    world.hang_daemon(4, 10_000);
    world.run_until(2 * RESET_MS, |world| !world.corosync.is_pausing(1));
    world.run_for(100);
    world.power_off(4);
    world.run_for(10 * RESET_MS);
    assert!(world.moments(RESET).is_empty());
    check_services(&world);
}

/// STON-5: the lost node returns while another one holds up the new term, and is lost again.
#[test]
fn a_short_return_of_a_lost_node_lets_the_wait_begin_anew() {
    let mut world = world("");
    world.fault(3, "db", "stop", Fault::Holds);
    world.cut(&[3]);
    world.run_for(20_000);
    world.hang_daemon(2, 12_000);
    world.connect();
    world.run_for(1_000);
    world.cut(&[3]);
    let returned_ms = world.now;
    world.run_for(3 * RESET_MS);
    assert!(world.calls("db", "start")[1].began_ms > returned_ms + RESET_MS + world.site.pause_ms());
    check_services(&world);
}

/// STON-5: with the times of a real site, a split costs corosync's pause once, and the configured wait.
#[test]
fn a_split_costs_one_pause_of_corosync() {
    let mut world = world_at(Site { token_ms: 10_000, has_sbd: true, ..Site::of(3) }, "no-quorum-policy=freeze");
    let reported_ms = world.now + world.site.pause_ms();
    world.cut(&[3]);
    world.run_for(3 * RESET_MS);
    let waited_ms = world.calls("db", "start")[1].began_ms - reported_ms;
    assert!((RESET_MS..RESET_MS + 6_000).contains(&waited_ms), "{waited_ms}");
    check_services(&world);
}

/// STON-5: sbd repeats its last verdict for half a timeout if the daemon freezes just before it hears of the split.
#[test]
fn a_daemon_that_freezes_in_a_split_is_waited_for() {
    let configuration = format!("{SERVICES}location db-home db 100: n3\nproperty fencing-watchdog-timeout=120s");
    let mut world = Site { watchdog_ms: Some(120_000), has_sbd: true, ..Site::of(3) }.running(&configuration);
    world.cut(&[3]);
    world.run_for(world.site.pause_ms() - 100);
    world.hang_daemon(3, 600_000);
    world.run_for(300_000);
    assert_eq!(world.moments(&format!("n3 {RESET}")).len(), 1);
    check_services(&world);
}

/// STON-12: the status and the checks say so while both nodes are still well.
#[test]
fn a_useless_watchdog_is_named_before_a_node_is_lost() {
    for (nodes, is_useless) in [(2, true), (3, false)] {
        let site = Site { watchdog_ms: Some(WATCHDOG_MS), ..Site::of(nodes) };
        let mut world = site.running("primitive web Dummy\nproperty fencing-watchdog-timeout=-1");
        assert_eq!(world.health(2).problems.iter().any(|problem| problem.text.contains("watchdog")), is_useless);
        let setup = pengine::fencing::FenceSetup::read(world.document(2), &pengine::Settings::default());
        assert_eq!(setup.unfenceable_nodes().next().is_some(), is_useless);
    }
}
