//! Fencing: who does it, what follows from failures, and what people can do.

use pengine_control::{NodeChange, Refusal, Reply, ResourceChange, TransitionState};
use pengine_controller::core::Successions;

use super::{SERVICES, check_services, mark, usual, whole};
use crate::agents::Fault;
use crate::site::{Site, name};
use crate::tools::{node_change, resource_change};
use crate::world::World;

pub(super) const STORAGE: &str = "primitive disk stonith:fence_storage params pcmk_host_check=none meta provides=unfencing\n";

/// A world whose device fails, and in which the coordinator `n1` has just noticed that `n3` has lost its power.
fn with_a_loss(mut world: World) -> World {
    assert_eq!(world.coordinators(), [1]);
    world.fault(None, "power", "reboot", Fault::Exits(1));
    world.power_off(3);
    world.run_for(world.site.pause_ms());
    world
}

fn tries(world: &World) -> Vec<u64> {
    world.calls("power", "reboot").iter().map(|call| call.began_ms).collect()
}

#[test]
fn pauses_between_tries_grow_and_hold_whatever_happens() {
    let mut world = with_a_loss(whole(""));
    for number in 0..50 {
        world.change(1, mark(number));
        world.run_for(1_000);
    }
    // Two nodes try it each time.
    let rounds: Vec<u64> = tries(&world).into_iter().step_by(2).collect();
    let pauses: Vec<u64> = rounds.windows(2).map(|pair| (pair[1] - pair[0]) / 1000).collect();
    assert_eq!(pauses, [5, 10, 20], "{rounds:?}");
    world.mend();
    world.run_for(60_000);
    check_services(&world);
    assert_eq!(world.fenced(), [3]);
}

#[test]
fn fencing_is_tried_for_as_long_as_it_is_needed() {
    let mut world = with_a_loss(whole(""));
    world.run_for(3_600_000);
    assert!(tries(&world).windows(2).all(|pair| pair[1] - pair[0] < 70_000), "{:?}", tries(&world));
    let failed = world.health(1).failed_fencing;
    assert_eq!((failed.len(), failed[0].node.as_str()), (1, "n3"));
    assert!(failed[0].attempts > 50 && failed[0].next_attempt.is_some(), "{failed:?}");
    world.mend();
    world.run_for(65_000);
    check_services(&world);
    assert!(world.health(1).failed_fencing.is_empty());
}

#[test]
fn fencing_max_attempts_limits_repeated_fencing() {
    let mut world = with_a_loss(whole("property fencing-max-attempts=3"));
    world.run_for(600_000);
    let failed = world.health(1).failed_fencing;
    assert_eq!((failed[0].attempts, failed[0].next_attempt), (3, None));
    world.change(1, mark(1));
    world.run_for(600_000);
    assert_eq!(world.health(1).failed_fencing[0].attempts, 4, "it is tried once more");
    world.mend();
    world.change(1, mark(2));
    world.run_for(60_000);
    check_services(&world);
}

#[test]
fn requested_fencing_is_tried_at_once() {
    let mut world = with_a_loss(whole(""));
    world.run_for(300_000);
    world.mend();
    world.change(1, node_change(3, NodeChange::Fence));
    world.run_for(1_000);
    assert_eq!(world.fenced(), [3]);
}

#[test]
fn a_device_that_one_node_does_not_reach_is_used_by_another() {
    for fails in [1, 2] {
        let mut world = whole("");
        world.fault(fails, "power", "reboot", Fault::Exits(1));
        world.power_off(3);
        world.run_for(world.site.pause_ms() + 4_000);
        assert_eq!(world.fenced(), [3], "without n{fails}");
        world.run_for(60_000);
        check_services(&world);
    }
}

#[test]
fn each_device_tells_why_it_failed_for_each_node() {
    let mut world = with_a_loss(whole(""));
    world.run_for(4_000);
    let mut words: Vec<String> = world.health(1).failed_fencing[0].devices.iter().map(ToString::to_string).collect();
    words.sort();
    assert_eq!(words, ["power, called from n1: it fails on n1", "power, called from n2: it fails on n2"]);
}

#[test]
fn a_node_that_is_banned_from_a_device_never_uses_it() {
    let mut world = with_a_loss(whole("location ban power -inf: n1"));
    world.run_for(20_000);
    world.mend();
    world.run_for(100_000);
    check_services(&world);
    assert_eq!(world.calls("power", "reboot").iter().map(|call| call.node).collect::<Vec<_>>(), [2; 4]);
}

#[test]
fn the_next_coordinator_knows_of_failures() {
    let mut world = with_a_loss(Site::of(5).running(&usual("")));
    world.run_for(30_000);
    let before = world.health(1).failed_fencing;
    assert_eq!(before.len(), 1);
    world.kill_daemon(1);
    world.run_for(1_000);
    let after = world.health(2).failed_fencing;
    assert!(after.iter().any(|failed| failed.node == "n3" && failed.attempts >= before[0].attempts), "{after:?}");
}

#[test]
fn fencing_failures_end_with_the_nodes_return_or_a_cleanup() {
    let mut world = with_a_loss(whole(""));
    world.run_for(30_000);
    assert_eq!(world.health(1).failed_fencing.len(), 1);
    let before = tries(&world).len();
    world.change(1, resource_change("power", ResourceChange::Cleanup { node: None }));
    world.run_for(1_000);
    assert!(tries(&world).len() > before, "it is tried at once");
    assert_eq!(world.health(1).failed_fencing[0].attempts, 1);
    world.boot(3);
    world.run_for(60_000);
    assert!(world.health(1).failed_fencing.is_empty());
    check_services(&world);
}

#[test]
fn a_person_can_take_the_place_of_a_device() {
    let mut world = with_a_loss(whole(""));
    world.fault(None, "power", "reboot", Fault::Holds);
    world.run_for(5_000);
    let lives = world.try_change(1, node_change(1, NodeChange::ConfirmOff));
    assert!(matches!(lives, Reply::Refused(Refusal::Invalid { .. })), "{lives:?}");
    assert!(world.is_calling("power", "reboot"));
    world.change(1, node_change(3, NodeChange::ConfirmOff));
    world.run_for(5_000);
    check_services(&world);
    assert_eq!(world.status(1).transition.state, TransitionState::Idle);
    world.run_for(120_000);
    let status = world.status(1);
    assert!(status.nodes.iter().all(|node| !node.unclean), "{}", status.text);
    assert!(world.health(1).failed_fencing.is_empty());
}

#[test]
fn a_fenced_node_is_not_fenced_again_on_return() {
    let mut world = whole("");
    world.power_off(3);
    world.run_for(world.site.pause_ms() + 2_000);
    // The device has switched it on again, but it is not online yet.
    assert_eq!(world.fenced(), [3]);
    let reply = world.try_change(1, node_change(3, NodeChange::Fence));
    assert!(matches!(reply, Reply::Refused(Refusal::Invalid { .. })), "{reply:?}");
    world.run_for(60_000);
    assert_eq!(world.fenced(), [3]);
    check_services(&world);
}

#[test]
fn a_node_is_let_back_once() {
    let mut world = Site::of(3).running(&format!("{STORAGE}{SERVICES}"));
    for number in 0..10 {
        world.change(1, mark(number));
        world.run_for(5_000);
    }
    assert_eq!(world.calls("disk", "on").len(), 3, "each node once");
    assert_eq!(world.calls("db", "start").len(), 1);
    assert_eq!(world.status(1).transition.state, TransitionState::Idle);
    // A fenced node must be unfenced afterwards, and must do that itself.
    world.reset(3);
    world.run_for(60_000);
    assert_eq!(world.calls("disk", "on").iter().skip(3).map(|call| call.node).collect::<Vec<_>>(), [3]);
    check_services(&world);
}

#[test]
fn a_node_that_has_to_let_itself_back_is_named_if_it_may_not() {
    let mut world = Site::of(3).running(&format!("{STORAGE}{SERVICES}location ban disk -inf: n3"));
    let failed = world.health(1).failed_fencing;
    assert_eq!((failed.len(), failed[0].node.as_str(), failed[0].devices.len()), (1, "n3", 1), "{failed:?}");
    assert!(failed[0].devices[0].reason.contains("n3 has to do it"), "{failed:?}");
}

/// A service that can't start before a node is fenced must not stop before that either.
#[test]
fn a_service_that_moves_runs_until_a_lost_node_is_fenced() {
    let mut world = with_a_loss(whole("location first queue 100: n1\nproperty no-quorum-policy=freeze"));
    world.run_for(120_000);
    world.change(1, resource_change("queue", ResourceChange::Move { node: Some(name(2)) }));
    assert!(!world.run_while(60_000, |world| world.active("queue") == [1]));
    world.mend();
    world.run_for(90_000);
    assert_eq!(world.active("queue"), [2]);
}

/// STON-51: once the lost nodes may have quorum, they may start anything.
#[test]
fn what_a_lost_node_had_stopped_counts_only_while_it_has_no_quorum() {
    let power = "primitive power stonith:fence_power params pcmk_host_check=none";
    let mut world = Site::of(5).running(&format!("{power}\nprimitive web Dummy\nlocation home web 100: n1"));
    world.fault(None, "power", "reboot", Fault::Exits(1));
    world.cut(&[4, 5]);
    world.run_for(30_000);
    assert!(world.visible_attribute(1, 5, "#lost-in-minority").is_some());
    world.cut(&[3, 4, 5]);
    world.run_for(30_000);
    assert_eq!(world.visible_attribute(1, 5, "#lost-in-minority"), None);
}

/// STON-51: with `ignore`, a lost node starts whatever it likes.
#[test]
fn nothing_goes_on_beside_an_unfenced_node_that_ignores_quorum() {
    for (policy, place) in [("stop", 2), ("ignore", 1)] {
        let mut world = with_a_loss(whole(&format!("location first queue 100: n1\nproperty no-quorum-policy={policy}")));
        world.run_for(10_000);
        world.change(1, resource_change("queue", ResourceChange::Move { node: Some(name(2)) }));
        world.run_for(60_000);
        assert_eq!(world.active("queue"), [place], "{policy}");
    }
}

/// STON-3: only the daemon that was fenced has to end. A machine that boots within corosync's pause has another one.
#[test]
fn a_node_that_is_back_before_the_result_of_its_fencing_stays() {
    let mut world = Site { token_ms: 30_000, ..Site::of(3) }.running(&usual(""));
    world.kill_daemon(3);
    world.run_for(120_000);
    assert_eq!((world.fenced(), world.online()), (vec![3], vec![1, 2, 3]));
    check_services(&world);
}

/// STON-36: a node is unfenced again after its fencing, even if it had unfenced itself in another partition before.
#[test]
fn a_node_that_was_fenced_unseen_is_let_back() {
    let mut world = Site::of(3).running(&format!("{STORAGE}{SERVICES}property no-quorum-policy=freeze"));
    world.nodes().for_each(|node| world.power_off(node));
    world.cut(&[3]);
    world.boot(3);
    world.run_for(30_000);
    assert_eq!(world.calls("disk", "on").len(), 4, "n3 has unfenced itself again");
    [1, 2].into_iter().for_each(|node| world.boot(node));
    world.run_for(60_000);
    assert!(world.machine(3).is_cut_off);
    world.connect();
    world.run_for(60_000);
    assert_eq!(world.active("stateful"), [1, 2, 3]);
}

/// A cluster whose device can't tell who is cut off, so that only the nodes know that.
fn without_status() -> World {
    let mut world = Site::of(3).running(&format!("{STORAGE}{SERVICES}"));
    world.fault(None, "disk", "status", Fault::Lies);
    world
}

/// Such a cluster that has cut `n3` off from its storage, because its daemon stayed away. The memo of that daemon is still there.
fn with_a_fenced_memo() -> World {
    let mut world = without_status();
    // The other nodes then know a later daemon than the snapshots of their memos do.
    world.reset(3);
    world.run_for(60_000);
    world.kill_daemon(3);
    world.run_for(30_000);
    assert!(world.machine(3).is_cut_off);
    world
}

pub(super) fn unfencings(world: &World, node: u32) -> usize {
    world.calls("disk", "on").iter().filter(|call| call.node == node).count()
}

/// STON-36: only the memos of the other daemons know of the fencing.
#[test]
fn a_fenced_node_is_let_back_after_a_crash_of_all_daemons() {
    for order in [[1, 2, 3], [3, 1, 2]] {
        let mut world = with_a_fenced_memo();
        let before = world.nodes().map(|node| unfencings(&world, node)).collect::<Vec<_>>();
        [1, 2].into_iter().for_each(|node| world.kill_daemon(node));
        for node in order {
            world.run_for(1_000);
            world.boot(node);
        }
        world.run_for(60_000);
        let further: Vec<_> = world.nodes().zip(before).map(|(node, before)| unfencings(&world, node) - before).collect();
        assert_eq!((further, world.active("stateful")), (vec![0, 0, 1], vec![1, 2, 3]), "in the order {order:?}");
    }
}

/// STON-36: only `n1` is sure to know of the fencing, and it is cut off. Its news counts unless the node has been unfenced since.
#[test]
fn a_fenced_node_is_let_back_once_whoever_knows_of_its_fencing() {
    for (has_forgotten, has_status) in [(false, false), (true, false), (true, true)] {
        let mut world = with_a_fenced_memo();
        if has_status {
            world.mend();
        }
        let before = unfencings(&world, 3);
        world.cut(&[1]);
        if has_forgotten {
            // It was installed anew.
            world.power_off(2);
            world.machine_mut(2).disk.successions = Successions::default();
            world.run_for(10_000);
        }
        [3, 2].into_iter().for_each(|node| world.boot(node));
        world.run_for(60_000);
        assert_eq!(world.machine(3).is_cut_off, has_forgotten && !has_status);
        world.connect();
        world.run_for(60_000);
        // The scheduler unfences a node only for a start or a probe, and the starts there may have failed.
        world.change(2, resource_change("stateful-clone", ResourceChange::Cleanup { node: None }));
        world.run_for(60_000);
        assert_eq!((unfencings(&world, 3) - before, world.machine(3).is_cut_off), (1, false));
    }
}

/// Reboots `n1` and `n2` at the same time, and lets them form a cluster.
fn reboot_the_others(world: &mut World) {
    [1, 2].into_iter().for_each(|node| world.power_off(node));
    world.run_for(10_000);
    [1, 2].into_iter().for_each(|node| world.boot(node));
    world.run_for(60_000);
}

/// STON-36: only the disks of the other nodes know of the fencing, whether the fenced node is back before them or with them.
#[test]
fn a_fenced_node_is_let_back_after_a_reboot_of_all_others() {
    for (order, pause_ms) in [([3, 1, 2], 0), ([3, 1, 2], 20_000), ([1, 3, 2], 20_000)] {
        let mut world = with_a_fenced_memo();
        let before = unfencings(&world, 3);
        [1, 2].into_iter().for_each(|node| world.power_off(node));
        world.run_for(10_000);
        for node in order {
            world.boot(node);
            world.run_for(pause_ms);
        }
        world.run_for(60_000);
        assert_eq!((unfencings(&world, 3) - before, world.active("stateful")), (1, vec![1, 2, 3]), "in the order {order:?}");
    }
}

/// STON-36: the daemon has run all the time. The others may have fenced it only after a reboot, without having met it since.
#[test]
fn a_node_that_was_fenced_in_a_split_is_let_back_once_after_a_reboot_of_all_others() {
    for is_unseen in [false, true] {
        let mut world = without_status();
        world.cut(&[3]);
        if is_unseen {
            reboot_the_others(&mut world);
        }
        world.run_for(60_000);
        assert!(world.machine(3).is_cut_off);
        let before = unfencings(&world, 3);
        [1, 2].into_iter().for_each(|node| world.power_off(node));
        world.connect();
        for node in [1, 2] {
            world.run_for(10_000);
            world.boot(node);
            world.run_for(60_000);
        }
        assert_eq!((unfencings(&world, 3) - before, world.active("stateful")), (1, vec![1, 2, 3]), "unseen: {is_unseen}");
    }
}

/// NODE-37: the node has left its primary running. The probe that finds it has to wait for the unfencing.
#[test]
fn a_promotion_waits_for_the_probes_on_a_node_that_is_being_unfenced() {
    let mut world = Site::of(3).running(&format!("{STORAGE}{SERVICES}"));
    let primary = world.promoted("stateful")[0];
    world.change(1, node_change(primary, NodeChange::Maintenance { on: true }));
    world.stop_daemon(primary);
    world.run_for(10_000);
    world.fault(primary, "disk", "on", Fault::Takes(5_000));
    world.boot(primary);
    world.run_for(60_000);
    assert_eq!(world.promoted("stateful"), [primary]);
}

/// NODE-6, STON-34: a pending node is unfenced when its daemon joins. Until then the cluster rests.
#[test]
fn a_pending_node_is_let_back_when_it_joins() {
    let mut world = Site::of(3).running(&format!("{STORAGE}{SERVICES}"));
    world.power_off(3);
    world.run_for(30_000);
    let transitions = world.status(1).transition.number;
    world.start_corosync(3);
    world.run_for(2_000);
    assert!(world.status(1).transition.number <= transitions + 1);
    world.boot(3);
    world.run_for(30_000);
    assert_eq!(world.active("stateful"), [1, 2, 3]);
}
