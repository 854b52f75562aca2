//! Resources that would move back and forth without end (NODE-103).

use pengine::config::{Config, secs};
use pengine_controller::{Change, Controller, Event};
use pengine_test_world::{NODES, NOTHING, World};

/// The scheduler wants `site` on a, where it has no room. Without stickiness, it would then take b and c in turn.
const RESTLESS: &str = "
node a attributes master-disk=10 utilization cpu=4
node b attributes master-disk=10 utilization cpu=4
node c attributes master-disk=10 utilization cpu=5
property placement-strategy=minimal fencing-enabled=false
primitive disk ocf:my:database op monitor interval=10s role=Promoted op monitor interval=11s role=Unpromoted
clone disks disk meta promotable=true
primitive mail ocf:my:service op monitor interval=10s utilization cpu=2
primitive web ocf:my:service op monitor interval=10s utilization cpu=2
primitive address ocf:my:service op monitor interval=10s utilization cpu=1
primitive server ocf:my:service op monitor interval=10s utilization cpu=2
group site address server
order after-site Mandatory: disks:promote site:start
colocation with-mail 500: mail site
colocation with-web inf: web disks:Promoted
";

/// `web` prefers the node of `app`, where it has no room. Without stickiness, it would take the other two nodes in turn.
const CROWDED: &str = "
node a attributes master-disk=10 utilization memory=8
node b attributes master-disk=10 utilization memory=12
node c attributes master-disk=10 utilization memory=10
property placement-strategy=balanced fencing-enabled=false
rsc_defaults resource-stickiness=0
primitive power stonith:fence_ipmilan params pcmk_host_list=a,b,c
primitive disk ocf:my:database op monitor interval=10s role=Promoted op monitor interval=11s role=Unpromoted utilization memory=2
clone disks disk meta promotable=true clone-max=3
primitive app ocf:my:service op monitor interval=10s utilization memory=4
primitive mail ocf:my:service op monitor interval=10s utilization memory=4
primitive batch ocf:my:service op monitor interval=10s utilization memory=6
primitive web ocf:my:service op monitor interval=10s utilization memory=3
colocation with-app inf: app disks:Promoted
colocation with-batch -100: batch mail
colocation with-web 50: web app
location place-app app 1000: c
location place-mail mail 100: c
";

fn at_rest() -> World {
    let mut world = World::new(&Config::from_crm(RESTLESS).unwrap());
    let work = world.after(Event::members(NODES, true));
    // Without stickiness, it may leave the node on which it has started.
    assert!(work.iter().filter(|step| step.starts_with("stop address")).count() <= 1, "{work:#?}");
    world
}

fn kept(world: &World) -> Vec<String> {
    let notes = world.cluster.status().notes.into_iter().map(|note| note.to_string());
    notes.filter(|note| note.contains("back and forth")).collect()
}

#[test]
fn a_loop_does_not_begin_and_the_status_says_so() {
    let mut world = World::new(&Config::from_crm(CROWDED).unwrap());
    world.after(Event::members(NODES, true));
    assert!(kept(&world).iter().any(|note| note.contains("web is kept on")), "{:?}", kept(&world));
    assert_eq!(world.cluster.status().problems, []);
    world.cluster = Controller::restore(&world.cluster.save(), world.now).unwrap();
    assert_eq!(world.run_for(secs(2000)), NOTHING);
    let home = world.machines.nodes_of("web")[0].to_owned();
    world.machines.crash("web", &home);
    world.run_for(secs(60));
    assert_eq!(world.machines.nodes_of("web").len(), 1);
}

#[test]
fn a_resource_that_keeps_its_room_needs_no_kept_place() {
    let mut world = at_rest();
    assert_eq!(kept(&world), [""; 0]);
    assert_eq!(world.run_for(secs(2000)), NOTHING);
    assert_eq!(world.machines.nodes_of("server"), ["b"]);
}

#[test]
fn other_changes_do_not_begin_the_loop() {
    let mut world = at_rest();
    assert_eq!(world.change(Change::attribute("c", "rack", Some("7"))), NOTHING);
    assert_eq!(world.change(Change::maintenance("b", true)), NOTHING);
    assert_eq!(world.change(Change::maintenance("b", false)), NOTHING);
}

#[test]
fn a_resource_at_rest_still_recovers_and_obeys() {
    let mut world = at_rest();
    world.machines.crash("server", "b");
    world.run_for(secs(60));
    assert_eq!(world.machines.nodes_of("server").len(), 1);
    world.change(Change::move_to("site", "c"));
    assert_eq!(world.machines.nodes_of("server"), ["c"]);
    assert_eq!(kept(&world), [""; 0]);
}
