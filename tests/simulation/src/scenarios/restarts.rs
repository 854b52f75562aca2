//! Daemons that crash, and are restarted by their service manager (NODE-50 to NODE-53).

use pengine_control::{Lifetime, NodeChange, Reply, Request, ResourceChange};
use pengine_controller::core::{PLANNED_RESTART, Terms};
use pengine_controller::rejection::PauseObstacle;

use super::{check_services, usual, whole};
use crate::agents::Fault;
use crate::site::Site;
use crate::tools::{attribute_update, node_change, resource_change, ticket_change};
use crate::world::World;

/// `db` needs an attribute of its node, `queue` runs beside the primary, and `site` starts after `db`.
const TIES: &str = "\
primitive ping ping op monitor interval=10s
clone pings ping
location reach db rule -inf: not_defined pingd
colocation beside inf: queue stateful-clone:Promoted
order later Mandatory: db site
";

/// How often agents have changed the role of a service. The start of a fence device only checks it.
fn interruptions(world: &World) -> usize {
    let calls = world.all_calls.iter().filter(|call| call.resource != "power");
    calls.filter(|call| ["start", "stop", "promote", "demote"].contains(&call.action.as_str())).count()
}

fn with_ties(site: Site) -> World {
    let mut world = site.running(&usual(TIES));
    world.run_for(20_000);
    check_services(&world);
    world
}

/// NODE-50, NODE-51: this holds for each node, the coordinator and the primary among them.
#[test]
fn a_crash_interrupts_nothing() {
    for site in [Site::of(2), Site::of(3), Site { watchdog_ms: Some(30_000), ..Site::of(3) }] {
        let mut world = with_ties(site);
        let before = interruptions(&world);
        for node in world.nodes() {
            world.tool(node, attribute_update("position", Some("7"), Lifetime::Reboot, true, None));
            world.crash_daemon(node);
            world.run_for(90_000);
            assert_eq!((interruptions(&world), world.fenced()), (before, vec![]), "after the crash on n{node}");
            assert_eq!(
                (world.query(1, node, "position").as_deref(), world.visible_attribute(1, node, "position")),
                (Some("7"), None)
            );
        }
        let node = world.active("db")[0];
        world.crash_service(node, "db");
        world.run_for(20_000);
        assert_eq!(world.calls("db", "stop").len(), 1, "db is monitored again");
    }
}

/// NODE-50: nothing starts elsewhere during the wait, and the node is fenced after it.
#[test]
fn a_daemon_that_stays_away_gets_its_node_fenced() {
    for (option, wait_ms) in [("", 10_000), ("property daemon-restart-timeout=40s", 40_000)] {
        let mut world = whole(&format!("location home db 100: n3\n{option}"));
        let before = interruptions(&world);
        world.kill_daemon(3);
        world.run_for(wait_ms - 500);
        assert_eq!((interruptions(&world), world.fenced()), (before, vec![]));
        let problems = world.health(1).problems;
        assert!(problems.iter().any(|problem| problem.text.contains("waits for its restart")), "{problems:?}");
        world.run_for(3_000);
        assert_eq!(world.fenced(), [3]);
    }
}

fn announce_restart(world: &mut World, node: u32) {
    let now = world.epoch_s().to_string();
    world.tool(node, attribute_update(PLANNED_RESTART, Some(&now), Lifetime::Reboot, false, None));
}

fn pause_obstacles(world: &World, node: u32) -> Vec<PauseObstacle> {
    let memo = world.machine(node).memo.read(world.now).unwrap();
    memo.state.pause_obstacles(memo.node(), world.document(node), world.epoch_s())
}

/// NODE-53: planned restarts don't count as crashes, and may take longer. That holds for the coordinator, too.
#[test]
fn a_daemon_may_be_restarted_on_purpose_again_and_again() {
    let mut world = with_ties(Site::of(3));
    let before = interruptions(&world);
    for node in [1, 1, 1, 1, 2, 3] {
        assert_eq!(pause_obstacles(&world, node), []);
        announce_restart(&mut world, node);
        world.kill_daemon(node);
        world.run_for(60_000);
        world.start_daemon(node);
        world.run_for(5_000);
        assert_eq!((interruptions(&world), world.fenced()), (before, vec![]), "after the restart on n{node}");
    }
}

/// NODE-53: an announcement neither makes the cluster wait for ever, nor delays the fencing after a later crash.
#[test]
fn an_announcement_of_a_restart_expires() {
    for (age_ms, wait_ms) in [(0, 300_000), (40_000, 10_000)] {
        let mut world = whole("");
        announce_restart(&mut world, 3);
        world.run_for(age_ms);
        world.kill_daemon(3);
        world.run_for(wait_ms - 500);
        assert!(world.fenced().is_empty());
        world.run_for(3_000);
        assert_eq!(world.fenced(), [3]);
    }
}

/// NODE-53: the check before a restart knows when the others would not wait.
#[test]
fn a_restart_is_refused_if_the_cluster_might_not_wait() {
    assert_eq!(pause_obstacles(&whole("property daemon-restart-timeout=0"), 1), [PauseObstacle::ShortTimeout { needed_s: 5 }]);

    let mut world = whole("");
    for _ in 0..2 {
        world.crash_daemon(3);
        world.run_for(10_000);
    }
    assert!(matches!(pause_obstacles(&world, 3)[..], [PauseObstacle::RecentCrashes { count: 2, remaining_s: 570..=590 }]));
    assert_eq!(pause_obstacles(&world, 2), []);

    world.kill_daemon(2);
    world.run_for(1_000);
    assert_eq!(pause_obstacles(&world, 1), [PauseObstacle::LostNode("n2".to_owned())]);

    let mut world = whole("");
    world.fault(None, "power", "reboot", Fault::Holds);
    world.request_change(1, node_change(3, NodeChange::Fence), false);
    world.run_for(1_000);
    assert_eq!(pause_obstacles(&world, 1), [PauseObstacle::Fencing]);

    let mut world = whole("");
    for node in [2, 3] {
        world.stop_daemon(node);
        world.run_for(60_000);
    }
    assert_eq!(pause_obstacles(&world, 1), [PauseObstacle::Alone]);
}

/// NODE-53: an announcement covers one exit.
#[test]
fn a_crash_right_after_a_planned_restart_is_a_crash() {
    let mut world = whole("");
    announce_restart(&mut world, 3);
    world.crash_daemon(3);
    world.run_for(5_000);
    world.kill_daemon(3);
    world.run_for(15_000);
    assert_eq!(world.fenced(), [3]);
}

/// NODE-52: each of these ends the wait, or prevents it.
#[test]
fn the_cluster_waits_only_while_that_does_no_harm() {
    let events: [fn(&mut World); 4] = [
        |world| world.power_off(5),
        |world| world.power_off(4),
        |world| world.change(1, node_change(5, NodeChange::Fence)),
        |world| world.change(1, ticket_change("here", false)),
    ];
    for (index, event) in events.into_iter().enumerate() {
        let mut world = Site::of(5).running(&usual("property daemon-restart-timeout=10min"));
        world.kill_daemon(5);
        world.run_for(1_000);
        event(&mut world);
        world.run_for(30_000);
        assert!(world.fenced().contains(&5), "event {index}");
    }
    let mut world = whole("property daemon-restart-timeout=0");
    world.kill_daemon(3);
    world.run_for(3_000);
    assert_eq!(world.fenced(), [3]);
}

/// NODE-52: the third crash within ten minutes gets no wait.
#[test]
fn a_daemon_that_keeps_crashing_gets_its_node_fenced() {
    for (pause_ms, fenced) in [(20_000, vec![3]), (400_000, vec![])] {
        let mut world = whole("");
        for _ in 0..3 {
            assert!(world.fenced().is_empty());
            world.crash_daemon(3);
            world.run_for(pause_ms);
        }
        assert_eq!(world.fenced(), fenced);
    }
}

/// NODE-51: a primary that has died with the daemon doesn't get its promotion score back.
#[test]
fn an_old_score_promotes_nothing() {
    let mut world = whole("");
    let primary = world.promoted("stateful")[0];
    world.fault(primary, "stateful", "start", Fault::Takes(5_000));
    world.crash_daemon(primary);
    world.crash_service(primary, "stateful");
    world.run_until(20_000, |world| world.is_calling("stateful", "start"));
    assert_eq!(world.visible_attribute(primary, primary, "master-stateful"), None);
    world.run_for(30_000);
    check_services(&world);
}

/// NODE-51: what has died with the daemon is an ordinary failure of its monitor.
#[test]
fn services_that_die_with_the_daemon_are_recovered() {
    for node in 1..=3 {
        let mut world = with_ties(Site::of(3));
        world.crash_daemon(node);
        let services = ["stateful", "ping", "db", "queue"];
        let dead = services.iter().filter(|service| world.role(node, service).is_some()).count();
        services.iter().for_each(|service| world.crash_service(node, service));
        world.run_for(30_000);
        check_services(&world);
        assert_eq!(world.status(1).failures.len(), dead, "after the crash on n{node}");
    }
}

/// NODE-51: failures outlast a crash, so nothing starts that was blocked or had to stay stopped, and nothing restarts that has recovered.
#[test]
fn failures_outlast_a_crash() {
    let cases = [
        ("op monitor interval=10s on-fail=block", false),
        ("op monitor interval=10s on-fail=stop", false),
        ("op monitor interval=10s op stop interval=0 on-fail=block", true),
        ("op monitor interval=10s", false),
    ];
    for (operations, stop_fails) in cases {
        let mut world = whole(&format!("primitive job Dummy {operations}\nlocation home job 100: n3"));
        if stop_fails {
            world.fault(3, "job", "stop", Fault::Exits(1));
        }
        world.crash_service(3, "job");
        world.run_for(30_000);
        world.mend();
        let state = |world: &mut World| (interruptions(world), world.health(1).problems, world.fenced());
        let before = state(&mut world);
        assert!(!before.1.is_empty(), "{operations}");
        for _ in 0..2 {
            world.crash_daemon(3);
            world.run_for(30_000);
            assert_eq!(state(&mut world), before, "{operations}");
        }
        world.change(1, resource_change("job", ResourceChange::Cleanup { node: None }));
        world.run_for(30_000);
        assert_eq!((world.active("job"), world.health(1).problems), (vec![3], vec![]), "{operations}");
    }
}

/// NODE-51: a cleanup during the wait counts.
#[test]
fn a_failure_that_is_cleaned_up_meanwhile_stays_away() {
    let mut world = whole("location home db 100: n3");
    world.crash_service(3, "db");
    world.run_for(30_000);
    world.kill_daemon(3);
    world.run_for(1_000);
    world.change(1, resource_change("db", ResourceChange::Cleanup { node: Some("n3".to_owned()) }));
    world.start_daemon(3);
    world.run_for(30_000);
    assert_eq!((world.health(1).problems, world.fenced()), (vec![], vec![]));
    assert_eq!(world.visible_attribute(1, 3, "fail-count-db#monitor_10000"), None);
}

/// NODE-51: a restart that a crash interrupts goes on afterwards.
#[test]
fn a_requested_restart_outlasts_a_crash() {
    let mut world = whole("primitive a Dummy\nprimitive b Dummy\ngroup pair a b\nlocation home pair 100: n3");
    world.fault(3, "b", "stop", Fault::Takes(3_000));
    world.change(1, resource_change("pair", ResourceChange::Restart));
    world.run_until(5_000, |world| world.is_calling("b", "stop"));
    world.crash_daemon(3);
    world.run_for(60_000);
    assert_eq!((world.calls("a", "stop").len(), world.active("a"), world.active("b")), (1, vec![3], vec![3]));
}

/// EXEC-37: the start is under way when the restart is requested. Daemons crash before the request, or after it.
#[test]
fn a_restart_during_a_start_outlasts_crashes() {
    let crashes: [(&[u32], &[u32]); 5] = [(&[], &[]), (&[3], &[]), (&[], &[3]), (&[], &[1]), (&[], &[1, 2, 3])];
    for (before, after) in crashes {
        let mut world = whole("primitive slow Dummy meta target-role=Stopped\nlocation home slow 100: n3");
        world.fault(3, "slow", "start", Fault::Takes(8_000));
        world.change(1, resource_change("slow", ResourceChange::Start));
        world.run_until(5_000, |world| world.is_calling("slow", "start"));
        world.run_for(100);
        before.iter().for_each(|&node| world.crash_daemon(node));
        world.run_for(100);
        world.change(2, resource_change("slow", ResourceChange::Restart));
        world.run_for(100);
        after.iter().for_each(|&node| world.crash_daemon(node));
        world.run_for(60_000);
        assert_eq!((world.calls("slow", "stop").len(), world.active("slow")), (1, vec![3]), "{before:?}, then {after:?}");
    }
}

/// EXEC-37: an instance is still starting when its restart is requested. The others are left alone.
#[test]
fn a_restart_on_one_node_during_a_start_is_not_lost() {
    for crashes in [&[][..], &[3], &[1], &[1, 2, 3]] {
        let mut world = whole("primitive slow Dummy\nclone slows slow meta target-role=Stopped");
        world.fault(None, "slow", "start", Fault::Takes(8_000));
        world.change(1, resource_change("slows", ResourceChange::Start));
        world.run_until(5_000, |world| world.is_calling("slow", "start"));
        world.run_for(1_000);
        let restart = Request::RestartOn { resource: "slows".to_owned(), node: "n3".to_owned(), dry_run: false };
        let reply = world.ask(2, restart);
        assert!(matches!(reply, Reply::Changed { .. }), "{reply:?}");
        world.run_for(100);
        crashes.iter().for_each(|&node| world.crash_daemon(node));
        world.run_for(60_000);
        let stopped: Vec<u32> = world.calls("slow", "stop").iter().map(|call| call.node).collect();
        assert_eq!((stopped, world.active("slow")), (vec![3], vec![1, 2, 3]), "{crashes:?}");
    }
}

/// EXEC-37: the cluster can't know that nothing was starting on the node, but doesn't restart a later start.
#[test]
fn a_restart_during_a_pause_happens_once() {
    let mut world = whole("location home queue 100: n3");
    let before = world.calls("queue", "stop").len();
    world.crash_daemon(3);
    world.run_for(100);
    world.change(1, resource_change("queue", ResourceChange::Restart));
    world.run_for(60_000);
    assert_eq!((world.calls("queue", "stop").len() - before, world.active("queue")), (1, vec![3]));
}

/// NODE-51: a slow operation elsewhere keeps nothing from being monitored again.
#[test]
fn a_slow_operation_delays_no_recovery_after_a_crash() {
    let slow = "primitive slow Dummy op start interval=0 timeout=1h meta target-role=Stopped\nlocation there slow 100: n2";
    let mut world = whole(&format!("location home db 100: n3\n{slow}"));
    world.fault(2, "slow", "start", Fault::Holds);
    world.change(1, resource_change("slow", ResourceChange::Start));
    world.run_until(5_000, |world| world.is_calling("slow", "start"));
    world.crash_daemon(3);
    world.run_for(10_000);
    world.crash_service(3, "db");
    world.run_for(20_000);
    assert_eq!(world.active("db"), [3]);
}

/// NODE-52: a lost node that can't be fenced anyway doesn't end the wait.
#[test]
fn failing_fencing_gets_no_other_node_fenced() {
    let mut world = Site::of(5).running(&usual(""));
    world.fault(None, "power", "reboot", Fault::Exits(1));
    world.power_off(5);
    world.run_for(90_000);
    world.mend();
    world.crash_daemon(4);
    world.run_for(90_000);
    assert_eq!(world.fenced(), [5]);
}

/// NODE-51: a short pause needs no probe. After a long one, the cluster finds what people have started meanwhile.
#[test]
fn only_a_long_absence_leads_to_probes() {
    let mut world = whole("primitive job Dummy meta target-role=Stopped");
    let probes = |world: &World| world.all_calls.iter().filter(|call| call.action == "probe").count();
    let before = (probes(&world), interruptions(&world));
    world.nodes().for_each(|node| world.crash_daemon(node));
    world.run_for(30_000);
    assert_eq!((probes(&world), interruptions(&world)), before);
    world.nodes().for_each(|node| world.kill_daemon(node));
    world.machine_mut(2).services.insert("job".to_owned(), crate::agents::Role::Started);
    world.run_for(60_000);
    world.nodes().for_each(|node| world.start_daemon(node));
    world.run_for(30_000);
    assert_eq!((world.active("job"), interruptions(&world)), (vec![], before.1 + 1));
}

/// NODE-51: the cluster's copy is enough for a daemon that couldn't write its memo.
#[test]
fn a_daemon_without_a_memo_continues() {
    let mut world = with_ties(Site::of(3));
    let (before, node) = (interruptions(&world), world.active("db")[0]);
    world.crash_daemon(node);
    world.machine_mut(node).memo = Default::default();
    world.run_for(30_000);
    assert_eq!((interruptions(&world), world.fenced()), (before, vec![]));
    world.crash_service(node, "db");
    world.run_for(20_000);
    assert_eq!(world.calls("db", "stop").len(), 1, "db is monitored again");
}

/// NODE-51: a change counts even if the daemon returns after the wait, as it can while fencing fails.
#[test]
fn a_late_return_undoes_no_change() {
    let mut world = whole("");
    world.fault(None, "power", "reboot", Fault::Exits(1));
    world.tool(3, attribute_update("score", Some("100"), Lifetime::Reboot, false, None));
    world.kill_daemon(3);
    world.run_for(1_000);
    world.tool(1, attribute_update("score", None, Lifetime::Reboot, false, None).on("n3"));
    world.run_for(20_000);
    world.start_daemon(3);
    world.run_for(30_000);
    assert_eq!((world.query(1, 3, "score"), world.online()), (None, vec![1, 2, 3]));
}

/// NODE-54: an update that a node has acknowledged by itself is not lost, and one that a tool sends again counts once.
#[test]
fn an_update_counts_once_across_a_crash() {
    let mut world = whole("");
    let add = |world: &mut World| {
        let update = Request::Agent(attribute_update("count", Some("value++"), Lifetime::Reboot, false, None));
        let request = world.request_with(3, update, Terms { key: Some("7".to_owned()), ..Terms::default() });
        world.wait_for_reply(3, request);
    };
    world.hang_daemon(world.coordinators()[0], 3_000);
    add(&mut world);
    world.crash_daemon(3);
    world.run_for(10_000);
    assert_eq!(world.query(1, 3, "count").as_deref(), Some("1"));
    add(&mut world);
    assert_eq!(world.query(1, 3, "count").as_deref(), Some("1"));
}
