//! What is under way when a daemon crashes, and what only that daemon knows (NODE-51, NODE-54).

use pengine::record::Entry;
use pengine_control::{AgentRequest, Dampening, Lifetime, NodeChange, Request, ResourceChange};
use pengine_controller::core::StartState;

use super::POWER;
use crate::agents::Fault;
use crate::site::Site;
use crate::tools::{attribute_query, attribute_update, node_change, replacement, resource_change, ticket_change};
use crate::trace::Call;
use crate::world::World;

const DATABASE: &str = "\
primitive db Stateful op monitor interval=9s role=Unpromoted op monitor interval=8s role=Promoted
clone dbs db meta promotable=true notify=true target-role=Stopped
primitive address Dummy op monitor interval=10s
colocation with-primary inf: address dbs:Promoted
order primary-first Mandatory: dbs:promote address:start
";
const GUEST: &str = "primitive vm Dummy op monitor interval=10s meta allow-migrate=true\nlocation home vm 100: n1\n";

/// All calls that do something to a service, with their results, and the nodes that were fenced.
fn outcome(world: &World) -> (Vec<String>, Vec<u32>) {
    let calls = world.all_calls.iter().filter(|call| !call.is_of_device && !["monitor", "probe"].contains(&call.action.as_str()));
    let text = |call: &Call| {
        format!("{} {} on n{}: {:?}", call.resource, call.action, call.node, call.ended.as_ref().map(|end| (end.how, end.status)))
    };
    let mut calls: Vec<String> = calls.map(text).collect();
    calls.sort();
    (calls, world.fenced())
}

/// Lets an action run into a fault after `begin`. The outcome must be the same whichever daemons crash during the action.
fn check_crashes(nodes: u32, configuration: &str, (resource, action): (&str, &str), fault: Fault, begin: fn(&mut World)) {
    let play = |crashing: &[u32]| {
        let mut world = Site { boot_ms: None, ..Site::of(nodes) }.running(&format!("{POWER}{configuration}"));
        world.fault(None, resource, action, fault);
        begin(&mut world);
        world.run_until(60_000, |world| world.is_calling(resource, action));
        // Commands that were sent together reach all their nodes.
        world.run_for(10);
        crashing.iter().for_each(|&node| world.crash_daemon(node));
        world.run_for(90_000);
        outcome(&world)
    };
    let expected = play(&[]);
    let mut cases: Vec<Vec<u32>> = (1..=nodes).map(|node| vec![node]).collect();
    cases.extend((nodes > 1).then(|| (1..=nodes).collect()));
    for crashing in cases {
        assert_eq!(play(&crashing), expected, "{action} with {fault:?} and a crash on {crashing:?}");
    }
}

#[test]
fn a_promotion_goes_on_and_is_announced() {
    for (nodes, fault) in [(3, Fault::Takes(300)), (3, Fault::Takes(8_000)), (1, Fault::Takes(8_000))] {
        check_crashes(nodes, DATABASE, ("db", "promote"), fault, |world| {
            world.change(1, resource_change("dbs", ResourceChange::Start))
        });
    }
}

#[test]
fn a_failed_start_counts() {
    let web = "primitive web Dummy op monitor interval=10s meta target-role=Stopped\nlocation home web 100: n1";
    for (nodes, fault) in [(2, Fault::Exits(1)), (2, Fault::Holds), (1, Fault::Exits(1))] {
        check_crashes(nodes, web, ("web", "start"), fault, |world| {
            world.change(1, resource_change("web", ResourceChange::Start))
        });
    }
}

#[test]
fn a_failed_stop_gets_its_node_fenced() {
    let web = "primitive web Dummy op monitor interval=10s\nlocation home web 100: n2";
    check_crashes(3, web, ("web", "stop"), Fault::Exits(1), |world| {
        world.change(1, node_change(2, NodeChange::Standby { on: true }))
    });
}

#[test]
fn a_demotion_has_its_result() {
    let database = DATABASE.replace("notify=true target-role=Stopped", "");
    for fault in [Fault::Takes(8_000), Fault::Exits(1)] {
        check_crashes(2, &database, ("db", "demote"), fault, |world| {
            world.change(1, resource_change("dbs", ResourceChange::Stop))
        });
    }
}

#[test]
fn a_failed_reload_leads_to_a_restart() {
    const WEB: &str = "primitive web Dummy params level=1 op monitor interval=10s\nlocation home web 100: n1";
    for fault in [Fault::Takes(8_000), Fault::Exits(1)] {
        check_crashes(1, WEB, ("web", "reload-agent"), fault, |world| {
            world.change(1, replacement(&format!("{POWER}{}", WEB.replace("level=1", "level=2"))));
        });
    }
}

#[test]
fn a_migration_goes_on() {
    for action in ["migrate_to", "migrate_from"] {
        for fault in [Fault::Takes(8_000), Fault::Exits(1)] {
            check_crashes(2, GUEST, ("vm", action), fault, |world| {
                world.change(1, node_change(1, NodeChange::Standby { on: true }))
            });
        }
    }
}

/// NODE-54: no history of the target's partition tells of the migration, and its watchdog resets no node that runs nothing.
#[test]
fn a_guest_that_has_arrived_is_found_on_a_target_that_is_cut_off() {
    let site = Site { watchdog_ms: Some(10_000), ..Site::of(3) };
    let mut world = site.running(&format!("{GUEST}property fencing-watchdog-timeout=-1"));
    world.request_change(1, resource_change("vm", ResourceChange::Move { node: Some("n2".to_owned()) }), false);
    world.run_until(1_000, |world| world.active("vm") == [2]);
    world.cut(&[2]);
    world.crash_daemon(2);
    world.run_for(120_000);
    assert!(matches!(world.active("vm")[..], [1 | 3]));
}

#[test]
fn attributes_failures_and_tickets_outlast_all_daemons_but_no_reboot() {
    let configuration = "\
primitive job Dummy op monitor interval=10s on-fail=block
primitive web Dummy op monitor interval=10s
location home job 100: n1
rsc_ticket needs here: web loss-policy=stop
";
    for nodes in [1, 3] {
        let mut world = Site::of(nodes).running(&format!("{POWER}{configuration}"));
        world.change(1, ticket_change("here", true));
        world.crash_service(1, "job");
        world.run_for(20_000);
        let delay = Some(Dampening { delay_ms: 5_000, anew: false });
        for (name, private, dampening) in [("score", false, None), ("position", true, None), ("reach", false, delay)] {
            world.tool(1, attribute_update(name, Some("7"), Lifetime::Reboot, private, dampening));
        }
        let before = outcome(&world);
        for _ in 0..2 {
            world.nodes().for_each(|node| world.crash_daemon(node));
            world.run_for(60_000);
            let visible =
                ["score", "position", "reach", "fail-count-job#monitor_10000"].map(|name| world.visible_attribute(1, 1, name));
            assert_eq!(visible.each_ref().map(Option::as_deref), [Some("7"), None, Some("7"), Some("1")]);
            assert_eq!((world.query(1, 1, "position").as_deref(), outcome(&world)), (Some("7"), before.clone()));
        }
        world.nodes().for_each(|node| world.reset(node));
        world.run_for(60_000);
        assert_eq!((world.visible_attribute(1, 1, "score"), world.active("job"), world.active("web")), (None, vec![1], vec![]));
    }
}

/// NODE-38: the start state is for a boot and for a daemon that an administrator has stopped.
#[test]
fn the_start_state_is_not_set_again_after_a_crash() {
    let mut world = Site::of(2).running(POWER);
    world.machine_mut(2).start_state = Some(StartState::Standby);
    world.crash_daemon(2);
    world.run_for(20_000);
    assert_eq!(world.permanent_attribute(2, "standby"), None);
    world.stop_daemon(2);
    world.run_for(20_000);
    world.boot(2);
    world.run_for(20_000);
    assert!(world.permanent_attribute(2, "standby").is_some());
}

#[test]
fn changes_during_a_pause_outlast_a_crash_of_the_other_daemons() {
    let set = |world: &mut World, through: u32, name: &str, value: Option<&str>| {
        let (private, name, value) = (name == "private", name.to_owned(), value.map(str::to_owned));
        let (node, lifetime) = (Some("n2".to_owned()), Lifetime::Reboot);
        world.tool(through, AgentRequest::SetAttribute { name, value, node, lifetime, private, dampening: None });
    };
    let names = ["changed", "private", "removed", "set-again", "fail-count-vm#monitor_10000"];
    for (nodes, return_ms) in [2, 3].into_iter().flat_map(|nodes| [100, 1_000, 3_000].map(|return_ms| (nodes, return_ms))) {
        let mut world = Site::of(nodes).running(&format!("{POWER}{}", GUEST.replace("n1", "n2")));
        world.crash_service(2, "vm");
        names[..4].iter().for_each(|name| set(&mut world, 2, name, Some("old")));
        world.run_for(30_000);
        assert_eq!(world.query(1, 2, names[4]).as_deref(), Some("1"));

        world.kill_daemon(2);
        world.run_for(500);
        names[..4].iter().for_each(|&name| set(&mut world, 1, name, (name != "removed").then_some("new")));
        world.change(1, resource_change("vm", ResourceChange::Cleanup { node: None }));
        world.nodes().for_each(|node| world.crash_daemon(node));
        world.machine_mut(2).restarts_at = Some(world.now + return_ms);
        world.run_for(return_ms + 300);
        set(&mut world, 2, "set-again", Some("newest"));
        world.run_for(60_000);

        let values = names.map(|name| world.query(1, 2, name).unwrap_or_default());
        assert_eq!(values, ["new", "new", "", "newest", ""], "{nodes} nodes, and n2 returns after {return_ms} ms");
        assert_eq!((world.active("vm"), world.fenced()), (vec![2], vec![]));
    }
}

#[test]
fn a_paused_node_keeps_the_history_that_a_refresh_drops_until_it_is_back() {
    let mut world = Site::of(3).running(&format!("{POWER}{GUEST}"));
    let probes = |world: &World| {
        world.all_calls.iter().filter(|call| (call.node, &*call.resource, &*call.action) == (1, "vm", "probe")).count()
    };
    let before = (probes(&world), outcome(&world));
    world.crash_daemon(1);
    world.run_for(300);
    world.request(2, Request::Refresh { resource: "vm".to_owned(), node: None });
    world.run_for(300);
    assert!(Entry::all_below(world.document(2).root()).any(|entry| entry.key() == "vm_start_0"));
    world.run_for(30_000);
    assert_eq!((probes(&world), outcome(&world)), (before.0 + 1, before.1));
}

/// EXEC-16: the next daemon can't join while corosync waits for a lost node, and the stop would time out without its answer.
#[test]
fn a_stop_gets_its_answers_if_corosync_pauses_after_a_crash() {
    let lines = "primitive db Stateful op stop timeout=10s\nclone dbs db meta promotable=true";
    let mut world = Site { token_ms: 15_000, boot_ms: None, ..Site::of(3) }.running(&format!("{POWER}{lines}"));
    world.fault(2, "db", "stop", Fault::Takes(3_000));
    world.change(1, node_change(2, NodeChange::Standby { on: true }));
    world.run_until(10_000, |world| world.is_calling("db", "stop"));
    world.crash_daemon(2);
    world.power_off(3);
    world.run_for(90_000);
    assert!(world.calls("db", "stop").iter().all(|stop| stop.has_succeeded()));
    assert_eq!((world.fenced(), world.query(1, 2, "master-db")), (vec![3], None));
}

/// EXEC-16: the answers are those of the crashed daemon, about other nodes too, and its updates reach the cluster.
#[test]
fn a_daemon_that_cannot_join_answers_from_the_memo() {
    let mut world = Site { token_ms: 15_000, boot_ms: None, ..Site::of(3) }.running(&format!("{POWER}{DATABASE}"));
    world.change(1, resource_change("dbs", ResourceChange::Start));
    world.tool(1, attribute_update("position", Some("41"), Lifetime::Reboot, true, None));
    world.tool(2, attribute_update("count", Some("1"), Lifetime::Reboot, false, None));
    world.run_for(20_000);
    let answers = |world: &mut World| {
        let locate = |resource: &str| AgentRequest::Locate { resource: resource.to_owned() };
        [locate("dbs"), locate("address"), attribute_query("position", None), AgentRequest::Nodes].map(|what| world.tool(2, what))
    };
    let before = answers(&mut world);
    world.power_off(3);
    for count in ["2", "3"] {
        world.crash_daemon(2);
        world.run_for(2_000);
        assert_eq!(answers(&mut world), before);
        world.tool(2, attribute_update("count", Some("value++"), Lifetime::Reboot, false, None));
        assert_eq!(world.query(2, 2, "count").as_deref(), Some(count));
    }
    assert!(!world.online().contains(&2), "the answers have waited for a term");
    world.run_for(60_000);
    assert_eq!(world.query(1, 2, "count").as_deref(), Some("3"));
}
