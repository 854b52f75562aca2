//! Tickets of one cluster among several.

use super::usual;
use crate::site::Site;
use crate::tools::ticket_change;
use crate::world::World;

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

/// Node 1 runs `db` alone, while the others may revoke the ticket, and then reboot. Returns whether `db` runs after they meet again.
fn runs_after_a_split(is_revoked: bool) -> bool {
    let mut world = Site::of(3).running(
        "property stonith-enabled=false no-quorum-policy=ignore\nprimitive db pgsql\nlocation home db inf: n1\n\
         location not-2 db -inf: n2\nlocation not-3 db -inf: n3\nrsc_ticket needs here: db loss-policy=stop",
    );
    grant(&mut world, true);
    world.cut(&[1]);
    world.run_for(30_000);
    if is_revoked {
        grant(&mut world, false);
    }
    [2, 3].into_iter().for_each(|node| world.reset(node));
    world.run_for(60_000);
    assert_eq!((world.active("db"), world.status(2).have_quorum), (vec![1], true));
    world.connect();
    world.run_for(60_000);
    !world.active("db").is_empty()
}

/// NODE-22: nodes that reboot during a split neither end a grant nor forget a revocation.
#[test]
fn a_reboot_of_most_nodes_changes_no_ticket() {
    assert_eq!((runs_after_a_split(false), runs_after_a_split(true)), (true, false));
}
