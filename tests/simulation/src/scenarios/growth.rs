//! How many messages a cluster needs, and how long its reactions take. 32 nodes with 1,000 resources are slow in an unoptimized
//! build, so only `PENGINE_LARGE=1` includes them.

use pengine_testing::sample::is_thorough;

use super::POWER;
use crate::site::Site;
use crate::world::World;

/// A configuration with this many services, spread over the nodes.
fn configuration(nodes: u32, services: u32) -> String {
    let service = |number: u32| format!("primitive r{number} Dummy\nlocation l{number} r{number} 100: n{}\n", number % nodes + 1);
    let services: String = (0..services).map(service).collect();
    format!("{POWER}{services}property enable-startup-probes=false fencing-action=off")
}

/// The cost of an event.
struct Cost {
    messages: u64,
    /// How long it takes until all consequences are done, in milliseconds.
    takes: u64,
}

/// The cost of an event, measured for a minute.
fn cost(world: &mut World, act: impl FnOnce(&mut World)) -> Cost {
    let (begin, sent) = (world.now, world.corosync.sent);
    act(world);
    world.run_for(60_000);
    let last = world.all_calls.last().unwrap().began_ms;
    Cost { messages: world.corosync.sent - sent, takes: last - begin }
}

/// The cost when the last node comes online, and when it loses its power, and the number of messages when nothing happens.
fn costs(nodes: u32, services: u32) -> ([Cost; 2], u64) {
    let mut world = Site::of(nodes).off(&configuration(nodes, services));
    let check = |world: &World| {
        assert!((0..services).all(|number| world.active(&format!("r{number}")).len() == 1));
    };
    for id in 1..nodes {
        world.boot(id);
    }
    world.run_for(60_000);
    let join = cost(&mut world, |world| world.boot(nodes));
    check(&world);
    let failure = cost(&mut world, |world| world.power_off(nodes));
    check(&world);
    let sent = world.corosync.sent;
    world.run_for(60_000);
    ([join, failure], world.corosync.sent - sent)
}

#[test]
fn messages_grow_evenly() {
    let mut sizes = vec![(4, 32), (8, 64)];
    if is_thorough() {
        sizes.push((16, 128));
    }
    if std::env::var_os("PENGINE_LARGE").is_some() {
        sizes.push((32, 1_000));
    }
    for (nodes, services) in sizes {
        let ([join, failure], idle) = costs(nodes, services);
        println!(
            "{nodes} nodes, {services} services: {} messages and {} ms for a join, {} and {} ms for a node that is lost, {idle} in a minute",
            join.messages, join.takes, failure.messages, failure.takes
        );
        // Each node sends its join. Each service of the node moves, with a command and a report for the stop and for the start.
        let moved = u64::from(services / nodes + 1);
        let nodes = u64::from(nodes);
        assert!(idle <= 7 * nodes, "a word of each node every ten seconds");
        assert!(join.messages <= idle + 2 * nodes + 4 * moved + 20);
        // The node is fenced, and its services start elsewhere.
        assert!(failure.messages <= idle + 2 * nodes + 4 * moved + 20);
    }
}
