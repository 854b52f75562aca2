//! Daemons that crash, and are restarted by their service manager (NODE-50 to NODE-53).

use pengine_control::{Lifetime, NodeChange};

use super::{check_services, usual, whole};
use crate::simulation::agents::Fault;
use crate::simulation::site::Site;
use crate::simulation::tools::{attribute_update, node_change, ticket_change};
use crate::simulation::world::World;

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
    let other = primary % 3 + 1;
    world.fault(primary, "stateful", "start", Fault::Takes(5_000));
    world.crash_daemon(primary);
    world.crash_service(primary, "stateful");
    world.run_until(20_000, |world| world.is_calling("stateful", "start"));
    assert_eq!(world.visible_attribute(other, primary, "master-stateful"), None);
    world.run_for(30_000);
    check_services(&world);
}
