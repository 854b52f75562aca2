//! After a cold start, no replica is promoted before the last primary has joined (NODE-83).

use pengine::Cib;
use pengine::config::{Config, Promotion, Score, promoted, secs};
use pengine_controller::{Change, Event};

use pengine_test_world::{World, three, vm};

/// A database with an address. Its primary is on `a`.
fn running(agent: &str) -> World {
    let database = vm("disk").kind(agent).promotable(Promotion::Anywhere).notified();
    let config = three().resources([database, vm("address")]).colocate("address", promoted("disk-clone"), Score::MUST);
    let world = World::running(config.prefer(promoted("disk-clone"), "a", 100).prefer(promoted("disk-clone"), "b", 50));
    assert_eq!(world.machines.primaries("disk"), ["a"]);
    world
}

/// The same cluster after a power cut, from which only these nodes have returned.
fn after_power_cut(before: &World, nodes: [&str; 2]) -> World {
    let saved = Cib::parse(before.cluster.cib().to_xml_without(|element| element.name() == "node_state")).unwrap();
    let mut world = World::new(&Config::from_cib(&saved).unwrap());
    world.tell(Event::members(nodes, true));
    world.run_for(secs(300));
    assert_eq!(world.machines.nodes_of("disk"), nodes);
    world
}

/// No replica is promoted meanwhile (NODE-83).
#[test]
fn the_replicas_wait_for_the_last_primary_and_say_so() {
    let mut world = after_power_cut(&running("pgsqlms"), ["b", "c"]);
    assert!(world.machines.primaries("disk").is_empty());
    let problems = world.cluster.status().problems;
    assert_eq!(problems.iter().filter(|problem| problem.to_string().contains("waits for a, which had the last")).count(), 2);
    for resource in ["disk", "address"] {
        let text = world.cluster.explain(resource).unwrap().to_text();
        assert!(text.contains("last primary") && text.contains("pengine node attribute delete a disk-last-primary"), "{text}");
    }
    world.after(Event::members(["a", "b", "c"], true));
    assert_eq!((world.machines.primaries("disk"), world.cluster.status().problems), (vec!["a"], vec![]));
    world.after(Event::members(["b", "c"], true));
    assert_eq!(world.machines.primaries("disk"), ["b"], "a later failover waits for nobody");
}

#[test]
fn a_person_can_end_the_wait_and_a_cleanup_does_not() {
    let mut world = after_power_cut(&running("pgsqlms"), ["b", "c"]);
    world.change(Change::refresh("disk"));
    assert!(world.machines.primaries("disk").is_empty());
    world.change(Change::attribute("a", "disk-last-primary", None));
    assert_eq!((world.machines.primaries("disk"), world.machines.nodes_of("address")), (vec!["b"], vec!["b"]));
}

#[test]
fn after_a_failover_the_successor_is_awaited_and_not_the_former_primary() {
    let mut world = running("pgsqlms");
    world.after(Event::members(["b", "c"], true));
    assert!(after_power_cut(&world, ["a", "c"]).machines.primaries("disk").is_empty());
    assert_eq!(after_power_cut(&world, ["b", "c"]).machines.primaries("disk"), ["b"]);
}

#[test]
fn other_agents_wait_for_nobody() {
    assert_eq!(after_power_cut(&running("Stateful"), ["b", "c"]).machines.primaries("disk"), ["b"]);
}
