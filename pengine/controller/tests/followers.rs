//! Room for the resources that the scheduler places, because they follow a primary or have optional colocations (NODE-70, NODE-94).

use pengine::config::{Config, secs};
use pengine_controller::{Change, Event};
use pengine_test_world::{NODES, World};

/// A primary on a, and replicas with the given scores on b and c. `app` has to follow it, and `batch` leaves no room for that on b.
fn database(scores: [u32; 2], clone: &str, options: &str) -> World {
    let [b, c] = scores;
    let text = format!(
        "node a attributes master-disk=100 utilization memory=16
         node b attributes master-disk={b} utilization memory=16
         node c attributes master-disk={c} utilization memory=16
         rsc_defaults resource-stickiness=100
         primitive disk ocf:my:database op monitor interval=10s role=Promoted op monitor interval=11s role=Unpromoted utilization memory=4
         primitive app ocf:my:service op monitor interval=10s utilization memory=6
         primitive batch ocf:my:service op monitor interval=10s utilization memory=8
         location batch-on-b batch 50: b
         colocation app-with-disk inf: app disks:Promoted
         order disk-first Mandatory: disks:promote app:start
         {clone}
         property placement-strategy=balanced fencing-enabled=false {options}"
    );
    let world = started(&text, &["a", "b", "c", "d"][..if clone.contains("node d") { 4 } else { 3 }]);
    assert_eq!(
        [world.machines.primaries("disk"), world.machines.nodes_of("app"), world.machines.nodes_of("batch")],
        [["a"], ["a"], ["b"]]
    );
    world
}

fn started(text: &str, nodes: &[&str]) -> World {
    let text = Vec::from_iter(text.lines().map(str::trim)).join("\n");
    let mut world = World::new(&Config::from_crm(&text).unwrap());
    world.after(Event::members(nodes, true));
    world
}

/// The scheduler places the first clone, because it runs on all nodes, and the placer the second one.
const CLONES: [&str; 2] =
    ["clone disks disk meta promotable=true", "clone disks disk meta promotable=true clone-max=3\nnode d utilization memory=1"];

#[test]
fn among_equal_replicas_the_one_with_room_for_its_follower_is_promoted() {
    for clone in CLONES {
        let mut world = database([10, 10], clone, "");
        world.change(Change::standby("a", true));
        assert_eq!([world.machines.primaries("disk"), world.machines.nodes_of("app")], [["c"], ["c"]], "{clone}");
        assert_eq!(world.machines.nodes_of("batch"), ["b"], "{clone}");
    }
}

#[test]
fn a_banned_follower_takes_the_primary_to_the_equal_replica_that_has_room() {
    for clone in CLONES {
        let mut world = database([10, 10], clone, "");
        world.change(Change::ban("app", "a"));
        assert_eq!([world.machines.primaries("disk"), world.machines.nodes_of("app")], [["c"], ["c"]], "{clone}");
    }
}

#[test]
fn a_replica_with_a_lower_score_is_not_promoted_for_the_room_that_it_has() {
    for clone in CLONES {
        let mut world = database([20, 10], clone, "");
        world.change(Change::standby("a", true));
        assert_eq!(world.machines.primaries("disk"), ["b"], "{clone}");
    }
}

#[test]
fn a_healthy_primary_stays_if_its_follower_has_no_room_beside_a_better_replica() {
    for clone in CLONES {
        let mut world = database([20, 10], clone, "");
        assert_eq!(world.change(Change::attribute("b", "master-disk", Some("5000"))), [""; 0], "{clone}");
    }
}

#[test]
fn a_replica_with_a_lower_score_is_not_promoted_for_a_follower_that_is_down() {
    for clone in CLONES {
        let mut world = database([20, 10], clone, "");
        world.change(Change::stop("app"));
        world.change(Change::standby("a", true));
        world.change(Change::start("app"));
        assert_eq!(world.machines.primaries("disk"), ["b"], "{clone}");
        assert!(world.machines.nodes_of("app").is_empty(), "{clone}");
    }
}

#[test]
fn make_room_moves_a_healthy_resource_for_a_follower() {
    for clone in CLONES {
        let mut world = database([20, 10], clone, "make-room=true");
        world.change(Change::stop("app"));
        world.change(Change::standby("a", true));
        world.change(Change::start("app"));
        assert_eq!([world.machines.nodes_of("app"), world.machines.nodes_of("batch")], [["b"], ["c"]], "{clone}");
    }
}

#[test]
fn a_resource_that_could_stay_preempts_nothing_for_a_preference() {
    let text = "
        node a utilization memory=4
        node b utilization memory=4
        node c utilization memory=0
        property placement-strategy=balanced fencing-enabled=false
        primitive web ocf:my:service op monitor interval=10s utilization memory=3 meta priority=10
        primitive log ocf:my:service utilization memory=1
        colocation log-near-web 10: log web
        primitive batch ocf:my:service utilization memory=4
        location batch-not-on-a batch -inf: a
        location web-on-a web 100: a";
    let mut world = started(text, &NODES);
    assert_eq!([world.machines.nodes_of("web"), world.machines.nodes_of("batch")], [["a"], ["b"]]);
    let preference = Config::builder().prefer("web", "b", 500);
    assert_eq!(world.change(Change::update(preference)), [""; 0]);
    world.machines.crash("web", "a");
    world.run_for(secs(60));
    assert_eq!([world.machines.nodes_of("web"), world.machines.nodes_of("batch")], [["a"], ["b"]]);
}

#[test]
fn a_replica_without_needs_restarts_on_its_node() {
    let text = "
        node a utilization memory=4
        node b utilization memory=8
        node c utilization memory=16
        property placement-strategy=balanced fencing-enabled=false
        primitive disk ocf:my:service op monitor interval=10s
        clone disks disk meta clone-max=2";
    let mut world = started(text, &["a", "b"]);
    assert_eq!(world.after(Event::members(NODES, true)).iter().filter(|work| work.starts_with("st")).count(), 0);
    world.machines.crash("disk", "a");
    world.run_for(secs(60));
    assert_eq!(world.machines.nodes_of("disk"), ["a", "b"]);
}

/// `web` has to run beside the primary, `site` would like to, and a node has room for only one of them.
fn rivals(meta: &str) -> World {
    let text = format!(
        "node a attributes master-disk=10 utilization cpu=7
         node b attributes master-disk=10 utilization cpu=7
         node c attributes master-disk=10 utilization cpu=7
         property placement-strategy=minimal fencing-enabled=false
         primitive disk ocf:my:database op monitor interval=10s role=Promoted op monitor interval=11s utilization cpu=1
         clone disks disk meta promotable=true clone-max=2
         primitive mail ocf:my:service utilization cpu=1
         primitive web ocf:my:service op monitor interval=10s utilization cpu=2
         primitive address ocf:my:service utilization cpu=3
         primitive server ocf:my:service utilization cpu=3
         group site address server {meta}
         colocation with-site 500: site disks:Promoted
         colocation with-web inf: web disks:Promoted
         colocation with-mail 500: mail site"
    );
    started(&text, &NODES)
}

#[test]
fn at_a_cold_start_the_follower_that_has_no_other_node_gets_the_room() {
    for meta in ["", "meta priority=5"] {
        let world = rivals(meta);
        assert_eq!(world.machines.nodes_of("web"), world.machines.primaries("disk"), "{meta}");
        assert_eq!(world.cluster.status().problems, [], "{meta}");
    }
}

#[test]
fn a_group_that_prefers_the_primary_does_not_take_the_room_of_a_running_follower() {
    let mut world = rivals("meta target-role=Stopped");
    let work = world.change(Change::start("site"));
    assert!(!work.iter().any(|step| step.starts_with("stop web")), "{work:#?}");
    assert_eq!(world.cluster.status().notes.iter().filter(|note| note.to_string().contains("is kept")).count(), 0);
    let home = world.machines.primaries("disk")[0].to_owned();
    assert_eq!(world.machines.nodes_of("web"), [&home]);
    world.machines.crash("web", &home);
    assert_eq!(world.run_for(secs(60)), [format!("stop web on {home}"), format!("start web on {home}")]);
}

/// The primary and `mail` run on a, and `site`, which prefers to be beside the primary, on c.
fn with_optional_follower(room_on_b: u32) -> World {
    let text = format!(
        "node a attributes master-disk=10 utilization cpu=6
         node b attributes master-disk=10 utilization cpu={room_on_b}
         node c attributes master-disk=10 utilization cpu=6
         property placement-strategy=balanced fencing-enabled=false
         rsc_defaults resource-stickiness=1
         primitive disk ocf:my:database op monitor interval=10s role=Promoted op monitor interval=11s utilization cpu=1
         clone disks disk meta promotable=true
         primitive mail ocf:my:service op monitor interval=10s utilization cpu=2
         primitive address ocf:my:service op monitor interval=10s utilization cpu=2
         primitive server ocf:my:service op monitor interval=10s utilization cpu=2
         group site address server
         colocation with-site 50: site disks:Promoted
         colocation with-mail inf: mail disks:Promoted
         location primary-on-a disks role=Promoted 5: a
         location site-not-on-a site -inf: a"
    );
    let mut world = started(&text, &["a", "c"]);
    world.after(Event::members(NODES, true));
    assert_eq!([world.machines.primaries("disk"), world.machines.nodes_of("mail")], [["a"], ["a"]]);
    world
}

#[test]
fn a_primary_does_not_move_for_an_optional_follower_that_has_no_room_there() {
    let mut world = with_optional_follower(4);
    assert_eq!(world.change(Change::move_to("site", "b")), [""; 0]);
    assert_eq!(world.run_for(secs(2000)), [""; 0]);
}

#[test]
fn an_optional_follower_moves_alone_if_the_primary_would_take_its_room() {
    let mut world = with_optional_follower(6);
    world.change(Change::move_to("site", "b"));
    assert_eq!([world.machines.primaries("disk"), world.machines.nodes_of("mail")], [["a"], ["a"]]);
    assert_eq!(world.machines.nodes_of("server"), ["b"]);
    assert_eq!(world.run_for(secs(2000)), [""; 0]);
}

#[test]
fn a_primary_moves_with_an_optional_follower_if_all_fit() {
    let mut world = with_optional_follower(7);
    world.change(Change::move_to("site", "b"));
    let nodes = [world.machines.primaries("disk"), world.machines.nodes_of("mail"), world.machines.nodes_of("server")];
    assert_eq!(nodes, [["b"], ["b"], ["b"]]);
}

#[test]
fn a_better_replica_is_promoted_although_an_optional_follower_has_no_room_there() {
    let mut world = with_optional_follower(4);
    world.change(Change::move_to("site", "b"));
    world.change(Change::attribute("b", "master-disk", Some("1000")));
    assert_eq!([world.machines.primaries("disk"), world.machines.nodes_of("mail")], [["b"], ["b"]]);
}

#[test]
fn an_optional_follower_without_room_does_not_choose_the_next_primary() {
    let mut world = with_optional_follower(4);
    world.change(Change::move_to("site", "b"));
    world.change(Change::stop("mail"));
    world.change(Change::attribute("c", "master-disk", Some("30")));
    assert_eq!(world.machines.primaries("disk"), ["c"]);
}

#[test]
fn the_crash_of_a_follower_does_not_begin_a_futile_switchover() {
    let mut world = with_optional_follower(6);
    world.change(Change::move_to("site", "b"));
    world.machines.crash("mail", "a");
    assert_eq!(world.run_for(secs(60)), ["stop mail on a", "start mail on a"]);
}
