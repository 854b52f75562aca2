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

#[test]
fn a_group_that_prefers_the_primary_does_not_take_the_room_of_a_running_follower() {
    let text = "
        node a attributes master-disk=10 utilization cpu=7
        node b attributes master-disk=10 utilization cpu=7
        node c attributes master-disk=10 utilization cpu=7
        property placement-strategy=minimal fencing-enabled=false
        primitive disk ocf:my:database op monitor interval=10s role=Promoted op monitor interval=11s utilization cpu=1
        clone disks disk meta promotable=true clone-max=2
        primitive mail ocf:my:service utilization cpu=1
        primitive web ocf:my:service op monitor interval=10s utilization cpu=2
        primitive address ocf:my:service utilization cpu=3
        primitive server ocf:my:service utilization cpu=3
        group site address server meta target-role=Stopped
        colocation with-site 500: site disks:Promoted
        colocation with-web inf: web disks:Promoted
        colocation with-mail 500: mail site";
    let mut world = started(text, &NODES);
    let work = world.change(Change::start("site"));
    assert!(!work.iter().any(|step| step.starts_with("stop web")), "{work:#?}");
    assert_eq!(world.cluster.status().notes.iter().filter(|note| note.to_string().contains("is kept")).count(), 0);
    let home = world.machines.primaries("disk")[0].to_owned();
    assert_eq!(world.machines.nodes_of("web"), [&home]);
    world.machines.crash("web", &home);
    assert_eq!(world.run_for(secs(60)), [format!("stop web on {home}"), format!("start web on {home}")]);
}
