//! Partitions that number their terms independently, and meet again.

use pengine_control::Reply;

use super::mark;
use crate::chance::{Detour, Enumerated};
use crate::corosync::Sent;
use crate::site::{Quorum, Site};
use crate::world::World;

const WITH_WATCHDOGS: &str = "primitive web Dummy op monitor interval=10s\nproperty fencing-watchdog-timeout=-1";

/// The next open choice has its second outcome.
fn take_detour(world: &mut World) {
    world.chance = Box::new(Enumerated::taking(Some(Detour { choice: 0, outcome: 1 })));
}

/// NODE-56: only the coordinator gets the start of a term, and then its own first message.
#[test]
fn a_term_that_only_one_side_of_a_split_has_begun_decides_nothing() {
    let mut world = Site { watchdog_ms: Some(10_000), ..Site::of(3) }.running(WITH_WATCHDOGS);
    world.crash_daemon(3);
    world.run_until(5_000, |world| {
        matches!(world.corosync.next_sent(1), Some(Sent::Message(part)) if String::from_utf8_lossy(part).contains(r#""Base""#))
    });
    world.corosync.deliver_early(&[1].into());
    world.pass_on_heard();
    world.cut(&[1]);
    take_detour(&mut world);
    world.run_for(world.site.pause_ms() + 1_000);
    let [minority, majority] = [1, 2].map(|node| world.machine(node).disk.last_term.unwrap().quorate);
    assert!(minority < majority, "the last terms with quorum are {minority:?} and {majority:?}");
}

/// NODE-57: `n1` goes through several terms alone, and then the quorum device votes for `n2`.
#[test]
fn a_node_that_its_watchdog_has_fenced_brings_back_no_stale_state() {
    let mut world = Site { watchdog_ms: Some(10_000), quorum: Quorum::Device(3_000), ..Site::of(2) }.running(WITH_WATCHDOGS);
    world.stop_daemon(2);
    for _ in 0..2 {
        world.run_for(30_000);
        world.crash_daemon(1);
    }
    world.run_for(30_000);
    world.cut(&[1]);
    take_detour(&mut world);
    world.run_for(20_000);
    world.boot(2);
    world.run_for(200_000);
    assert!(world.active("web") == [2] && world.moments("is reset by its watchdog").is_empty());
    let request = world.request_change(2, mark(1), true);
    assert!(matches!(world.wait_for_reply(2, request), Reply::Changed { .. }));

    world.connect();
    world.run_for(30_000);
    assert_eq!((world.coordinators(), world.permanent_attribute(1, "mark")), (vec![2], Some("1")));
}
