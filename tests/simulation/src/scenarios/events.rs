//! Nodes that leave, hang, run other versions or have full disks.

use pengine_control::{Refusal, Reply, Request, ResourceChange};

use super::{POWER, check_services, mark, usual, whole};
use crate::agents::Fault;
use crate::daemons::OtherVersion;
use crate::site::{Site, name, xml_of};
use crate::tools::{replacement, resource_change};
use crate::world::World;

const UNFENCED: &str = "property stonith-enabled=false\n";

#[test]
fn a_leaving_node_first_stops_its_services_though_fencing_fails() {
    let mut world = whole("");
    world.change(1, resource_change("site", ResourceChange::Move { node: Some(name(2)) }));
    world.run_for(10_000);
    assert_eq!(world.active("web"), [2]);
    world.fault(None, "power", "reboot", Fault::Exits(1));
    world.power_off(3);
    world.stop_daemon(2);
    world.run_for(30_000);
    assert!(world.daemon(2).is_some());
    world.mend();
    world.run_until(60_000, |world| world.daemon(2).is_none());
    assert!(world.machine(2).services.is_empty());
}

/// NODE-6: a node whose daemon stays away after all have crashed may still have the primary.
#[test]
fn nothing_is_promoted_beside_an_unseen_pending_node() {
    let mut world = whole("location home stateful-clone role=Promoted inf: n3");
    let before = world.calls("stateful", "promote").len();
    world.crash_daemon(1);
    world.crash_daemon(2);
    world.kill_daemon(3);
    world.run_for(60_000);
    assert_eq!((world.online(), world.calls("stateful", "promote").len()), (vec![1, 2], before));
}

/// STON-15: a node can use a fence device while it shuts down.
#[test]
fn leaving_nodes_fence_a_lost_one() {
    let mut world = whole("primitive cache Dummy\nclone caches cache meta notify=true");
    world.fault(None, "power", "reboot", Fault::Exits(1));
    world.power_off(3);
    world.run_for(10_000);
    world.stop_daemon(1);
    world.stop_daemon(2);
    world.run_for(5_000);
    assert!(world.daemon(1).is_some() && world.daemon(2).is_some());
    world.mend();
    world.run_until(60_000, |world| world.daemon(1).is_none() && world.daemon(2).is_none());
    assert_eq!(world.fenced(), [3]);
}

#[test]
fn a_leaving_node_is_not_notified_again_and_again_while_fencing_fails() {
    let mut world = whole(
        "primitive cache Stateful\nclone caches cache meta promotable=true notify=true\nlocation home caches role=Promoted inf: n3",
    );
    world.fault(None, "power", "reboot", Fault::Exits(1));
    world.power_off(3);
    world.run_for(10_000);
    world.stop_daemon(2);
    let before = world.calls("cache", "pre-demote").len();
    world.run_for(30_000);
    let count = world.calls("cache", "pre-demote").len() - before;
    assert!((1..40).contains(&count), "{count} notifications");
}

/// NODE-10: a node doesn't leave while the stop of one of its services has failed.
#[test]
fn a_node_stays_while_its_stop_has_failed() {
    let mut world = whole(&format!("{UNFENCED}location only queue rule -inf: #uname ne n2"));
    world.fault(None, "queue", "stop", Fault::Exits(1));
    world.stop_daemon(2);
    world.run_for(120_000);
    assert!(world.daemon(2).is_some());
    world.mend();
    world.change(1, resource_change("queue", ResourceChange::Cleanup { node: None }));
    world.run_until(10_000, |world| world.daemon(2).is_none());
    assert!(world.active("queue").is_empty());
}

#[test]
fn a_node_may_leave_while_a_service_fails_after_each_start() {
    let mut world = whole(UNFENCED);
    world.fault(None, "db", "monitor", Fault::Exits(1));
    world.run_for(100_000);
    world.stop_daemon(2);
    world.run_until(60_000, |world| world.daemon(2).is_none());
}

/// NODE-8: without fencing the cluster waits a few seconds for a lost node, whose services may still run.
#[test]
fn services_wait_a_moment_for_a_daemon_that_is_started_anew() {
    for lost in 1..=3 {
        let mut world = whole(UNFENCED);
        world.crash_daemon(lost);
        world.run_for(60_000);
        check_services(&world);
    }
}

/// Others can't take over before a coordinator is gone.
#[test]
fn a_node_without_services_may_leave_though_fencing_fails() {
    let mut world = Site::of(3).running(&format!("{POWER}primitive web Dummy"));
    world.fault(None, "power", "reboot", Fault::Exits(1));
    world.power_off(3);
    world.run_for(20_000);
    let leaving = world.coordinators()[0];
    world.stop_daemon(leaving);
    world.run_until(10_000, |world| world.daemon(leaving).is_none());
}

/// NODE-5: the cluster recovers from a daemon that hangs, also if it is the coordinator.
#[test]
fn a_daemon_that_hangs_is_taken_for_lost() {
    for is_coordinator in [true, false] {
        let mut world = whole("");
        let hanging = if is_coordinator { world.coordinators()[0] } else { 3 };
        world.hang_daemon(hanging, 3_600_000);
        world.run_for(45_000);
        assert_eq!(world.fenced(), [hanging]);
        world.run_for(60_000);
        assert_eq!(world.online(), [1, 2, 3]);
        check_services(&world);
    }
}

#[test]
fn a_daemon_that_hung_for_a_while_goes_on() {
    let mut world = whole("");
    world.hang_daemon(3, 15_000);
    world.run_for(60_000);
    assert_eq!((world.online().len(), world.fenced().len()), (3, 0));
}

#[test]
fn a_daemon_that_hung_too_long_exits() {
    let mut world = whole("");
    world.fault(None, "power", "reboot", Fault::Exits(1));
    let hanging = world.coordinators()[0];
    world.hang_daemon(hanging, 100_000);
    world.run_for(99_000);
    assert_eq!(world.coordinators().len(), 2, "one that hangs, and one that the others follow");
    world.run_for(10_000);
    assert_eq!(world.moments(&format!("n{hanging} loses its daemon")).len(), 1);
    world.mend();
    world.run_for(60_000);
    assert_eq!(world.online(), [1, 2, 3]);
    check_services(&world);
}

/// Three nodes that start one after the other. None is the present version.
fn of_versions(versions: [Option<OtherVersion>; 3]) -> World {
    let mut world = Site::of(3).off(&usual(""));
    for (node, version) in world.nodes().zip(versions) {
        world.machine_mut(node).pretends = version;
        world.boot(node);
        world.run_for(2_000);
    }
    world.run_for(60_000);
    world
}

#[test]
fn nodes_agree_on_the_newest_version_that_all_speak() {
    let without_remotes = Some(OtherVersion::Protocol(6, 6));
    for [first, last] in [[without_remotes, None], [None, without_remotes], [without_remotes; 2]] {
        let world = of_versions([first, first, last]);
        assert_eq!(world.online(), [1, 2, 3]);
        check_services(&world);
    }
}

#[test]
fn a_node_with_an_incompatible_version_leaves() {
    for [first, last] in [[(6, 6), (7, 7)], [(7, 7), (6, 6)]] {
        let mut world = of_versions([Some(OtherVersion::Protocol(first.0, first.1)); 3]);
        world.stop_daemon(3);
        world.run_for(60_000);
        world.machine_mut(3).pretends = Some(OtherVersion::Protocol(last.0, last.1));
        world.boot(3);
        world.run_for(60_000);
        assert!(!world.moments("this node can't join").is_empty());
        assert_eq!(world.online(), [1, 2]);
        check_services(&world);
    }
}

/// NODE-89: a daemon that is too old gets no command, however often it starts, and its node needs no fencing.
#[test]
fn a_running_cluster_excludes_a_daemon_that_is_too_old() {
    let mut world = whole("");
    world.stop_daemon(3);
    world.run_for(60_000);
    let calls = world.all_calls.len();
    world.machine_mut(3).pretends = Some(OtherVersion::TooOld);
    world.boot(3);
    world.run_for(30_000);
    world.kill_daemon(3);
    world.machine_mut(3).restarts_at = None;
    world.run_for(120_000);
    assert!(world.moments("n3 can't join").len() > 2);
    assert!(world.all_calls.iter().skip(calls).all(|call| call.node != 3 && call.action == "monitor"));
    assert_eq!((world.online(), world.fenced().len()), (vec![1, 2], 0));
    check_services(&world);
}

#[test]
fn wrong_names_and_ids_of_nodes_do_no_harm() {
    let with = |nodes: &str| xml_of(&usual("")).replace("<nodes/>", &format!("<nodes>{nodes}</nodes>"));
    let exchanged = r#"<node id="1" uname="n2"/><node id="2" uname="n1"/>"#;
    let stranger = r#"<node id="9" uname="elsewhere"/>"#;
    let mut world = Site::of(3).running(&with(&format!("{exchanged}{stranger}")));
    world.change(1, replacement(&with(exchanged)));
    assert!(matches!(world.try_change(1, replacement(&with(stranger))), Reply::Refused(Refusal::Invalid { .. })));
    let transitions = world.status(1).transition.number;
    world.run_for(600_000);
    check_services(&world);
    assert!(world.fenced().is_empty());
    assert!(world.status(1).transition.number <= transitions + 1, "it never rests");
}

#[test]
fn services_go_on_while_corosync_starts_anew() {
    let stops = |world: &World| world.all_calls.iter().filter(|call| call.action == "stop" && !call.is_of_device).count();
    for come_back in [true, false] {
        let mut world = whole("rsc_defaults resource-stickiness=100");
        let before = stops(&world);
        // Each node is alone at first.
        for node in world.nodes() {
            world.cut(&[node]);
            world.crash_daemon(node);
            world.end_corosync(node);
        }
        world.run_for(15_000);
        assert_eq!(stops(&world), before);
        if come_back {
            world.connect();
        }
        world.run_for(60_000);
        if come_back {
            assert_eq!((stops(&world), world.fenced().len()), (before, 0));
            check_services(&world);
        } else {
            assert!(world.nodes().all(|node| world.machine(node).services.is_empty()));
        }
    }
}

#[test]
fn questions_are_answered_though_the_coordinator_hangs() {
    let mut world = whole("");
    let decides = world.coordinators()[0];
    let asked = decides % 3 + 1;
    world.hang_daemon(decides, 3_600_000);
    // During the hang, until the others notice it, and until they have agreed on another coordinator.
    while world.coordinators().iter().all(|&node| node == decides) {
        for question in [Request::Status, Request::Health, Request::Cib { section: None }] {
            let begin = world.now;
            let reply = world.ask(asked, question);
            assert!(world.now - begin <= 2_000, "it took {} ms", world.now - begin);
            match reply {
                Reply::Status(status) => assert_eq!((status.nodes.len(), status.resources.len()), (3, 8)),
                Reply::Health(health) => assert!(health.local_copy.is_some() || world.coordinators() != [decides]),
                Reply::Cib { xml, .. } => assert!(xml.contains("<status")),
                other => panic!("{other:?}"),
            }
        }
        world.run_for(1_000);
    }
    // The cluster waits for the next daemon, and corosync pauses when the node is fenced.
    world.run_for(20_000);
    assert_eq!(world.health(asked).local_copy, None);
}

/// NODE-20: a full disk on one node doesn't keep a change from taking effect.
#[test]
fn a_full_disk_does_not_block_changes() {
    let mut world = whole("");
    world.machine_mut(3).disk.is_full = true;
    world.change(3, mark(1));
    world.machine_mut(2).disk.is_full = true;
    assert!(matches!(world.try_change(3, mark(2)), Reply::Refused(Refusal::NotSaved { .. })));
    // Nodes with full disks get it from the others when they start again.
    world.machine_mut(2).disk.is_full = false;
    [2, 3].into_iter().for_each(|node| world.crash_daemon(node));
    world.run_for(90_000);
    let Reply::Cib { xml, .. } = world.ask(3, Request::Cib { section: None }) else { panic!("no document") };
    assert!(xml.contains(r#"name="mark" value="1""#));
}

#[test]
fn nodes_are_saved_once_there_is_room() {
    let mut world = Site::of(3).off(&usual(""));
    for node in world.nodes() {
        world.machine_mut(node).disk.is_full = true;
        world.boot(node);
    }
    world.run_for(60_000);
    check_services(&world);
    world.nodes().for_each(|node| world.machine_mut(node).disk.is_full = false);
    world.run_for(60_000);
    assert!(world.nodes().all(|node| world.machine(node).disk.configuration.contains(r#"uname="n3""#)));
}

#[test]
fn all_copies_say_where_and_by_whom_the_configuration_was_changed() {
    let mut world = whole("");
    for asked in 1..=3 {
        world.change(asked, mark(asked));
        world.run_for(5_000);
        let names = ["update-origin", "update-client", "update-user", "cib-last-written"];
        let record = |node: u32| names.map(|name| world.document(node).root().attr(name));
        assert_eq!(record(1)[..3], [Some(name(asked).as_str()), Some("console"), Some("ann")]);
        assert!(record(1)[3].is_some() && record(1) == record(2) && record(1) == record(3));
    }
}

/// A node leaves if its link fails in one direction. The others then take over, and come to rest.
#[test]
fn a_node_that_leaves_while_it_is_cut_off_stops_its_services() {
    for left in 1..=3 {
        let mut world = Site { boot_ms: None, ..Site::of(3) }.running(&usual(""));
        world.fault(None, "power", "reboot", Fault::Holds);
        world.cut(&[left]);
        world.stop_daemon(left);
        world.run_until(20_000, |world| world.daemon(left).is_none());
        assert!(world.machine(left).services.is_empty());
        world.mend();
        world.run_for(60_000);
        check_services(&world);
        let transitions = world.status(left % 3 + 1).transition.number;
        world.run_for(60_000);
        assert_eq!(world.status(left % 3 + 1).transition.number, transitions);
    }
}

/// EXEC-12: after a refresh the cluster probes, and starts the monitors again.
#[test]
fn a_refresh_restarts_nothing() {
    let mut world = whole("");
    world.ask(2, Request::Refresh { resource: "queue".to_owned(), node: None });
    let refreshed_ms = world.now;
    world.run_for(30_000);
    let calls = world.all_calls.iter().filter(|call| call.resource == "queue" && call.began_ms >= refreshed_ms);
    let calls: Vec<(&str, u32)> = calls.map(|call| (call.action.as_str(), call.interval_ms)).collect();
    assert_eq!(calls, [[("probe", 0); 3], [("monitor", 11_000); 3]].concat());
}

/// EXEC-4, EXEC-8: a failure may expire before the cluster can recover the service. The monitor then reports it again.
#[test]
fn a_service_is_recovered_though_its_failure_has_expired() {
    let mut world = whole("rsc_defaults failure-timeout=20s resource-stickiness=100");
    let node = world.active("queue")[0];
    world.fault(None, "power", "reboot", Fault::Takes(50_000));
    world.power_off(node % 3 + 1);
    world.run_until(20_000, |world| world.is_calling("power", "reboot"));
    world.crash_service(node, "queue");
    world.run_for(180_000);
    check_services(&world);
}
