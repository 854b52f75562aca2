//! Tickets of one cluster among several.

use super::usual;
use crate::simulation::site::Site;
use crate::simulation::tools::ticket_change;
use crate::simulation::world::World;

fn grant(world: &mut World, is_granted: bool) {
    world.change(2, ticket_change("here", is_granted));
    world.run_for(20_000);
}

/// NODE-22: tickets keep their state while at least one daemon runs, and none is granted after all machines have rebooted.
#[test]
fn a_ticket_lasts_while_a_daemon_runs() {
    let mut world = Site::of(3).running(&usual("rsc_ticket needs here: db loss-policy=stop"));
    let runs = |world: &World| !world.active("db").is_empty();
    assert!(!runs(&world), "nobody has granted the ticket");
    grant(&mut world, true);
    for node in world.nodes() {
        world.reset(node);
        world.run_for(90_000);
        assert!(runs(&world));
    }
    grant(&mut world, false);
    assert!(!runs(&world));

    grant(&mut world, true);
    world.nodes().for_each(|node| world.reset(node));
    world.run_for(120_000);
    assert!(!runs(&world), "another site may have the ticket by now");
}
