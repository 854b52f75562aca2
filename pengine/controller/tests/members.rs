//! Nodes that come, go, and are fenced.

use pengine::NodeState;
use pengine::config::{Config, NoQuorum, Promotion, secs};
use pengine_controller::{Change, Error, Event, Outcome};

use pengine_test_world::{NODES, NOTHING, World, three, vm};

fn on_b() -> World {
    World::running(three().resource(vm("vm")).prefer("vm", "b", 10).stickiness(100))
}

fn state_of_b(world: &World) -> NodeState {
    world.cluster.status().nodes[1].state
}

#[test]
fn nothing_happens_before_the_first_members() {
    let mut world = World::new(&three().resource(vm("vm")).build().unwrap());
    world.cluster.apply(world.now, Change::standby("a", true)).unwrap();
    assert_eq!((world.run_for(secs(3000)), world.cluster.poll_timeout()), (vec![], None));
    assert_eq!(world.cluster.handle(world.now, Event::members(["a", "x"], true)), Err(Error::UnknownNode("x".to_owned())));
}

#[test]
fn a_node_that_was_never_seen_is_fenced_after_a_wait() {
    let mut world = World::new(&three().resource(vm("vm")).wait_for_nodes(secs(30)).build().unwrap());
    world.tell(Event::members(["a", "b"], true));
    assert_eq!(world.run_for(secs(29)), NOTHING);
    assert_eq!(world.run_for(secs(2)), ["fence c", "start vm on a"]);
}

#[test]
fn nothing_is_taken_over_until_fencing_succeeds() {
    let mut world = on_b();
    world.machines.broken.insert("fence b".to_owned());
    world.tell(Event::members(["a", "c"], true));
    let work = world.run_for(secs(100));
    assert!((4..20).contains(&work.len()) && work.iter().all(|work| work == "fence b"), "{work:?}");
    assert_eq!(state_of_b(&world), NodeState::Lost);
    world.machines.crash("vm", "b");
    assert_eq!(world.change(Change::confirm_off("b")), ["start vm on a"]);
    assert_eq!(state_of_b(&world), NodeState::Off);
}

#[test]
fn a_node_that_returns_during_its_fencing_waits_for_the_end() {
    let mut world = on_b();
    world.tell(Event::members(["a", "c"], true));
    let fencing = world.until("fence b");
    world.tell(Event::members(NODES, true));
    assert_eq!((world.run_for(secs(5)), state_of_b(&world)), (vec![], NodeState::Lost));
    world.finish(&fencing);
    world.settle();
    assert_eq!((state_of_b(&world), world.machines.nodes_of("vm").len()), (NodeState::Online, 1));
}

#[test]
fn a_failed_stop_gets_the_node_fenced_and_it_stays_out_until_it_was_gone() {
    let mut world = on_b();
    world.machines.broken.insert("stop vm on b".to_owned());
    assert_eq!(world.change(Change::move_to("vm", "c")), ["stop vm on b", "fence b", "start vm on c"]);
    world.after(Event::members(NODES, true));
    assert_eq!(state_of_b(&world), NodeState::Off);
    world.tell(Event::members(["a", "c"], true));
    assert_eq!((world.after(Event::members(NODES, true)), state_of_b(&world)), (vec![], NodeState::Online));
}

#[test]
fn a_node_that_leaves_in_order_is_not_fenced() {
    let mut world = on_b();
    assert_eq!(world.after(Event::Leaving { node: "b".to_owned() }), ["stop vm on b", "start vm on a"]);
    assert_eq!(world.notices(), ["b may leave"]);
    assert_eq!(world.after(Event::members(["a", "c"], true)), NOTHING);
    world.after(Event::members(NODES, true));
    assert_eq!(world.change(Change::move_to("vm", "b")), ["stop vm on a", "start vm on b"]);
}

#[test]
fn a_node_that_is_lost_while_it_leaves_may_come_back() {
    let mut world = on_b();
    world.tell(Event::Leaving { node: "b".to_owned() });
    let stop = world.until("stop vm on b");
    assert_eq!(world.after(Event::members(["a", "c"], true)), ["fence b", "start vm on a"]);
    assert_eq!(world.cluster.finish(world.now, stop.id(), Outcome::Done), Err(Error::ClosedJob(stop.id())));
    world.after(Event::members(NODES, true));
    assert_eq!(state_of_b(&world), NodeState::Online);
}

#[test]
fn without_quorum_resources_stop_and_nobody_is_fenced() {
    assert_eq!(on_b().after(Event::members(["b"], false)), ["stop vm on b"]);
    assert_eq!(on_b().after(Event::members(["a"], false)), NOTHING);
}

#[test]
fn a_node_that_was_not_fenced_is_probed_when_it_returns() {
    let mut world = World::running(
        three().resources([vm("vm"), vm("old")]).prefer("vm", "b", 9).prefer("old", "b", 9).without_quorum(NoQuorum::Freeze),
    );
    world.after(Event::members(["a"], false));
    world.machines.crash("vm", "b");
    assert_eq!(world.after(Event::members(NODES, true)), ["start vm on b"]);
}

/// NODE-31: owed notifications arrive.
#[test]
fn a_lost_node_costs_the_others_no_notification() {
    let mut world = World::running(three().resource(vm("disk").promotable(Promotion::ByScore).notified()));
    world.tell(Event::promotion_score("disk", "a", Some(1)));
    let promotion = world.until("promote disk on a");
    world.machines.log.clear();
    world.tell(Event::members(["a", "b"], true));
    world.finish(&promotion);
    let began = world.now;
    let work = world.settle();
    assert!(
        work.contains(&"notify disk on b after promote".to_owned()) && work.iter().all(|work| !work.contains("on c")),
        "{work:?}"
    );
    assert!(world.now.since(began) < secs(5));
}

#[test]
fn nodes_are_added_and_removed_without_fencing() {
    let mut world = on_b();
    assert_eq!(world.change(Change::update(Config::builder().node("d").prefer("vm", "d", 1000))), NOTHING);
    assert_eq!(world.run_for(secs(100)), NOTHING);
    assert_eq!(world.after(Event::members(["a", "b", "c", "d"], true)), ["stop vm on b", "start vm on d"]);

    assert!(matches!(world.cluster.apply(world.now, Change::remove("d")), Err(Error::Refused(_))));
    world.after(Event::Leaving { node: "d".to_owned() });
    assert_eq!(world.change(Change::remove("d")), NOTHING);
    assert_eq!((world.after(Event::members(NODES, true)), world.cluster.status().nodes.len()), (vec![], 3));
    assert_eq!(world.cluster.status().problems, []);
}
