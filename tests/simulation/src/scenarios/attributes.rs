//! Attributes of nodes and fail counts, while members come and go.

use pengine_control::{AgentAnswer, AgentRequest, Dampening, Lifetime, Request};

use super::{POWER, whole};
use crate::agents::Fault;
use crate::site::Site;
use crate::tools::attribute_update;
use crate::world::World;

fn set(world: &mut World, node: u32, name: &str, value: &str, is_private: bool) {
    world.tool(node, attribute_update(name, Some(value), Lifetime::Reboot, is_private, None));
}

/// ATTR-1: private values, delays and waiting values outlast the coordinator.
#[test]
fn hidden_values_outlast_the_coordinator() {
    let mut world = whole("");
    set(&mut world, 3, "position", "7", true);
    let dampening = Some(Dampening { delay_ms: 15_000, anew: false });
    world.tool(3, attribute_update("reach", Some("1"), Lifetime::Reboot, false, dampening));
    world.power_off(1);
    world.run_for(10_000);
    assert_eq!((world.coordinators(), world.visible_attribute(2, 3, "reach")), (vec![2], None));
    world.run_for(15_000);
    assert_eq!(world.visible_attribute(2, 3, "reach"), Some("1"));
    assert_eq!((world.query(2, 3, "position").as_deref(), world.visible_attribute(2, 3, "position")), (Some("7"), None));
    set(&mut world, 3, "reach", "0", false);
    world.run_for(10_000);
    assert_eq!(world.visible_attribute(2, 3, "reach"), Some("1"), "the delay is still in force");
}

/// ATTR-3: when partitions meet again, each node's own values for itself win.
#[test]
fn own_values_win_when_partitions_meet() {
    let mut world = Site::of(3).running("property stonith-enabled=false");
    for (name, is_private) in [("open", false), ("secret", true)] {
        set(&mut world, 3, name, "before", is_private);
        set(&mut world, 1, name, "before", is_private);
    }
    world.cut(&[3]);
    world.run_for(20_000);
    for name in ["open", "secret"] {
        set(&mut world, 3, name, "alone", false);
        set(&mut world, 1, name, "together", false);
    }
    world.connect();
    world.run_for(20_000);
    for (asked, name) in [(1, "open"), (1, "secret"), (3, "open"), (3, "secret")] {
        let values = [1, 3].map(|about| world.query(asked, about, name).unwrap());
        assert_eq!(values, ["together", "alone"], "{name} on n{asked}");
    }
}

/// EXEC-16: a node accepts updates while the coordinator hangs, shows them at once, and makes each of them once.
#[test]
fn updates_are_accepted_while_the_cluster_is_held_up() {
    let mut world = whole("");
    world.hang_daemon(1, 15_000);
    for count in ["1", "2", "3"] {
        set(&mut world, 2, "count", "value++", false);
        assert_eq!(world.query(2, 2, "count").as_deref(), Some(count));
    }
    assert_eq!(world.visible_attribute(3, 2, "count"), None, "the coordinator still hangs");
    world.power_off(1);
    world.run_for(30_000);
    assert_eq!(world.visible_attribute(3, 2, "count"), Some("3"));
}

/// EXEC-16: the same holds for a permanent promotion score. Any other permanent attribute waits for the cluster.
#[test]
fn a_permanent_score_is_accepted_while_corosync_pauses() {
    let mut world = whole("");
    let update = |name| attribute_update(name, Some("7"), Lifetime::Forever, false, None);
    world.power_off(3);
    let waiting = world.request(2, Request::Agent(update("data-status")));
    world.tool(2, update("master-db"));
    let query = AgentRequest::GetAttribute { name: "master-db".to_owned(), node: None, lifetime: Some(Lifetime::Forever) };
    assert!(matches!(world.tool(2, query), AgentAnswer::Values { values } if values[0].value == "7"));
    assert_eq!((world.permanent_attribute(2, "master-db"), world.reply(2, waiting)), (None, None));
    world.run_for(10_000);
    assert_eq!(["master-db", "data-status"].map(|name| world.permanent_attribute(2, name)), [Some("7"); 2]);
}

/// ATTR-6: the next decision after a start sees the promotion score that the start has set, even across a change of the term.
#[test]
fn a_score_from_a_start_counts_at_once() {
    let configuration = "primitive db Stateful\nclone dbs db meta promotable=true\nlocation only dbs rule -inf: #uname ne n2";
    let mut world = Site::of(3).off(&format!("{POWER}{configuration}"));
    world.nodes().for_each(|node| world.boot(node));
    world.run_until(60_000, |world| world.is_calling("db", "start"));
    world.hang_daemon(1, 2_000);
    world.stop_daemon(3);
    world.run_until(5_000, |world| world.promoted("db") == [2]);
}

/// EXEC-8: a monitor that keeps failing counts once, and a success doesn't lower the count.
#[test]
fn a_lasting_failure_counts_once() {
    let service = "primitive web Dummy op monitor interval=2s on-fail=ignore\nlocation home web 100: n2";
    let mut world = Site::of(3).running(&format!("{POWER}{service}"));
    for count in ["1", "2"] {
        world.fault(2, "web", "monitor", Fault::Exits(1));
        world.run_for(20_000);
        world.mend();
        world.run_for(20_000);
        assert_eq!(world.visible_attribute(1, 2, "fail-count-web#monitor_2000"), Some(count));
    }
}
