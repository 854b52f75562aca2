//! Remote nodes that lose their connections at a bad moment.

use pengine_control::{Lifetime, ResourceChange};

use super::POWER;
use crate::agents::{Fault, Role};
use crate::remotes::{GUEST, REMOTE, REPLICAS};
use crate::site::{Site, name};
use crate::tools::{attribute_update, replacement, resource_change};
use crate::world::World;

/// Three nodes, and a remote one that runs `web`. Its host is `n1`.
fn world() -> World {
    let lines = "\
primitive remote ocf:pacemaker:remote op monitor interval=30s
rsc_defaults failure-timeout=60s migration-threshold=3
primitive web Dummy op monitor interval=30s
location host remote 100: n1
location away web 100: remote";
    Site { has_remotes: true, ..Site::of(3) }.running(&format!("{POWER}{lines}"))
}

/// REMOTE-19: without quorum the remote can't be fenced, and its services can't be stopped. Then the failure expires.
#[test]
fn a_host_without_quorum_plans_no_stop_on_a_remote_that_it_has_lost() {
    let mut world = world();
    world.kill_daemon(REMOTE);
    world.cut(&[1]);
    world.cut(&[2]);
    world.run_for(180_000);
    assert!(world.moments("remote is not connected").is_empty());
    world.connect();
    world.run_for(120_000);
    assert!(world.fenced() == [REMOTE] && world.active("web").len() == 1);
}

/// REMOTE-56: the next daemon has no connection, although the move was its history's last word.
#[test]
fn a_host_that_crashes_during_a_move_connects_again() {
    let mut world = world();
    world.request_change(1, resource_change("remote", ResourceChange::Move { node: Some("n2".to_owned()) }), false);
    world.run_until(1_000, |world| world.is_calling("remote", "migrate_from"));
    world.nodes().for_each(|node| world.kill_daemon(node));
    world.reset(2);
    [1, 3].into_iter().for_each(|node| world.boot(node));
    world.run_for(120_000);
    assert!(!world.fenced().contains(&REMOTE) && world.calls("web", "stop").is_empty());
}

/// NODE-51: a short pause of the host needs no probe. After a long one, the cluster finds what people have started meanwhile.
#[test]
fn only_a_long_absence_of_the_host_leads_to_probes() {
    let mut world = world();
    world.change(1, resource_change("web", ResourceChange::Stop));
    world.run_for(5_000);
    let probes = |world: &World| world.calls("web", "probe").iter().filter(|call| call.node == REMOTE).count();
    let before = probes(&world);
    world.nodes().for_each(|node| world.crash_daemon(node));
    world.run_for(30_000);
    assert_eq!(probes(&world), before);
    world.nodes().for_each(|node| world.kill_daemon(node));
    world.machine_mut(REMOTE).services.insert("web".to_owned(), Role::Started);
    world.run_for(60_000);
    world.nodes().for_each(|node| world.boot(node));
    world.run_for(30_000);
    assert_eq!((world.active("web"), world.fenced()), (vec![], vec![]));
}

/// REMOTE-56: the third node knows only that the move has begun.
#[test]
fn a_remote_is_not_fenced_when_both_ends_of_a_move_are_lost() {
    let mut world = world();
    world.request_change(1, resource_change("remote", ResourceChange::Move { node: Some("n2".to_owned()) }), false);
    world.run_until(1_000, |world| world.is_calling("remote", "migrate_from"));
    world.kill_daemon(2);
    world.reset(1);
    world.run_for(180_000);
    assert!(!world.fenced().contains(&REMOTE) && world.calls("web", "stop").is_empty());
}

/// REMOTE-58: each attempt to connect takes as long as a failure is remembered.
#[test]
fn a_guest_that_answers_on_no_host_is_restarted() {
    let lines = "\
primitive guest-vm Dummy meta remote-node=guest allow-migrate=true op monitor interval=30s
rsc_defaults failure-timeout=60s
primitive web Dummy op monitor interval=30s
location only web rule -inf: #uname ne guest";
    let mut world = Site { has_remotes: true, ..Site::of(3) }.running(POWER);
    world.change(1, replacement(&format!("{POWER}{lines}")));
    world.run_until(5_000, |world| world.is_calling("guest", "start"));
    world.kill_daemon(GUEST);
    world.run_for(600_000);
    assert!(!world.calls("guest-vm", "migrate_to").is_empty(), "other hosts are tried first");
    assert_eq!((world.calls("guest-vm", "start").len(), world.active("web")), (2, vec![GUEST]));
}

/// REMOTE-23: the second connection would end the first, and that failure would get the remote fenced.
#[test]
fn only_one_of_two_former_hosts_connects_again() {
    let mut world = world();
    world.fault(None, "power", "reboot", Fault::Holds);
    world.request_change(1, resource_change("remote", ResourceChange::Move { node: Some("n2".to_owned()) }), false);
    world.run_until(1_000, |world| world.is_calling("remote", "migrate_to"));
    world.kill_daemon(1);
    world.run_for(15_000);
    assert_eq!(world.calls("remote", "start").last().unwrap().node, 2);
    world.nodes().for_each(|node| world.crash_daemon(node));
    world.boot(1);
    world.run_for(30_000);
    assert!(world.moments("remote has to be fenced").is_empty() && world.calls("web", "stop").is_empty());
}

/// A bundle with one replica on a node. `n1` has all connections, and stays off when it is fenced.
fn with_replica_on(node: &str) -> World {
    let lines = format!(
        "primitive remote ocf:pacemaker:remote op monitor interval=30s
primitive app Dummy op monitor interval=30s
bundle box podman image=app replicas=1 network control-port=3121 primitive app
location host remote 100: n1
location only box rule -inf: #uname ne {node}"
    );
    Site { has_remotes: true, boot_ms: None, ..Site::of(3) }.running(&format!("{POWER}{lines}"))
}

/// REMOTE-59: a healthy container only gets a new host.
#[test]
fn a_container_on_a_remote_node_outlasts_the_host_of_its_connection() {
    let mut world = with_replica_on("remote");
    assert_eq!((world.active("box-podman-0"), world.calls("box-0", "start")[0].node), (vec![REMOTE], 1));
    world.power_off(1);
    world.run_for(120_000);
    assert!(world.fenced() == [1] && world.calls("box-podman-0", "stop").is_empty() && world.calls("app", "stop").is_empty());
    assert_ne!(world.calls("app", "monitor").last().unwrap().host, 1);
}

/// REMOTE-59: the new host has one attempt to connect.
#[test]
fn a_container_that_does_not_answer_its_new_host_is_restarted() {
    let mut world = with_replica_on("remote");
    world.power_off(1);
    world.kill_daemon(REPLICAS[0]);
    world.run_for(180_000);
    assert_eq!((world.calls("box-podman-0", "start").len(), world.calls("app", "start").len()), (2, 2));
}

const CONNECTION: &str = "primitive remote ocf:pacemaker:remote op monitor interval=30s\n";
const DATABASE: &str = "\
primitive db Stateful op monitor interval=9s role=Unpromoted op monitor interval=8s role=Promoted
clone dbs db meta promotable=true clone-max=3
";

/// NODE-37: the cluster takes over a database whose primary runs on a machine that becomes a remote node.
#[test]
fn a_promotion_waits_for_the_probes_on_a_remote_node_that_is_being_connected() {
    for probe_ms in [10, 1_000] {
        let mut world = Site { has_remotes: true, ..Site::of(3) }.running(POWER);
        for (node, role) in [(1, Role::Started), (2, Role::Started), (3, Role::Started), (REMOTE, Role::Promoted)] {
            world.machine_mut(node).services.insert("db".to_owned(), role);
        }
        world.fault(None, "remote", "start", Fault::Takes(5_000));
        world.fault(None, "db", "probe", Fault::Takes(probe_ms));
        world.change(1, replacement(&format!("{POWER}{CONNECTION}{DATABASE}")));
        world.run_while(60_000, |world| world.promoted("db").len() < 2);
        assert_eq!(world.promoted("db").len(), 1, "probes of {probe_ms} ms");
    }
}

/// NODE-37: nothing can run on a remote node that was fenced, so the attempts to reach it hold up no failover.
#[test]
fn a_promotion_does_not_wait_for_a_remote_node_that_was_fenced() {
    let lines = format!("{POWER}{CONNECTION}{DATABASE}location away dbs rule role=Promoted -inf: #kind eq remote");
    let mut world = Site { has_remotes: true, boot_ms: None, ..Site::of(3) }.running(&lines);
    world.power_off(REMOTE);
    world.run_until(300_000, |world| world.fenced() == [REMOTE]);
    world.run_until(60_000, |world| world.is_calling("remote", "start"));
    let primary = world.promoted("db")[0];
    world.request_change(1, resource_change("dbs", ResourceChange::Ban { node: Some(name(primary)) }), false);
    world.run_for(5_000);
    assert!(world.is_calling("remote", "start") && world.promoted("db").iter().any(|&node| node != primary));
}

/// NODE-37: the new resource `base` only seems to be stopped until its node has been connected and probed.
#[test]
fn a_restart_waits_for_the_probes_on_a_remote_node_that_is_being_connected() {
    let before = format!("{POWER}primitive web Dummy meta resource-stickiness=1\n");
    let mut world = Site { has_remotes: true, ..Site::of(3) }.running(&before);
    world.machine_mut(REMOTE).services.insert("base".to_owned(), Role::Started);
    world.fault(None, "remote", "start", Fault::Takes(5_000));
    let base = "primitive base Dummy\ngroup outer base\nlocation home outer 100: remote\norder first Mandatory: outer web";
    world.change(1, replacement(&format!("{before}{CONNECTION}{base}")));
    world.run_for(60_000);
    assert_eq!((world.active("base"), world.calls("web", "stop").len()), (vec![REMOTE], 0));
}

/// NODE-37: a remote node that has never answered is tried again whenever its failures expire.
#[test]
fn a_switchover_does_not_wait_for_a_remote_node_that_cannot_be_reached() {
    let connection = "primitive remote ocf:pacemaker:remote meta failure-timeout=60s\n";
    for (ban, pause_ms) in [("location away dbs rule -inf: #kind eq remote\n", 1_000), ("", 25_000), ("", 205_000)] {
        let before = format!("{POWER}{DATABASE}{ban}");
        let mut world = Site { has_remotes: true, boot_ms: None, ..Site::of(3) }.running(&before);
        world.power_off(REMOTE);
        world.change(1, replacement(&format!("{before}{connection}")));
        world.run_for(pause_ms);
        world.run_until(120_000, |world| world.is_calling("remote", "start"));
        let next = world.promoted("db")[0] % 3 + 1;
        world.tool(next, attribute_update("master-db", Some("5000"), Lifetime::Reboot, false, None));
        world.run_for(5_000);
        assert_eq!(world.promoted("db"), [next], "{ban} after {pause_ms} ms");
    }
}
