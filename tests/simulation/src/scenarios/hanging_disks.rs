//! Disks that hang (NODE-60).

use pengine_control::{Lifetime, Refusal, Reply, Request};
use pengine_node::disk_watch::{DISK_HANGS, DISK_PATIENCE_MS};

use super::mark;
use crate::site::Site;
use crate::tools::{attribute_update, is_certain_refusal};
use crate::world::World;

const UNFENCED: &str = "primitive web Dummy\nproperty stonith-enabled=false";

fn freeze(site: Site, nodes: &[u32]) -> World {
    let mut world = site.running(UNFENCED);
    nodes.iter().for_each(|&node| world.machine_mut(node).disk.hangs = true);
    world
}

fn standalone() -> Site {
    Site { is_standalone: true, ..Site::of(1) }
}

fn named_disks(world: &mut World) -> usize {
    world.health(1).problems.iter().filter(|problem| problem.cause == DISK_HANGS).count()
}

fn saved_on_all(world: &World, text: &str) -> Vec<bool> {
    world.nodes().map(|node| world.machine(node).disk.configuration.contains(text)).collect()
}

#[test]
fn a_promotion_score_does_not_wait_long_behind_a_person() {
    let cases: [(Site, &[u32]); 5] =
        [(standalone(), &[1]), (Site::of(2), &[1]), (Site::of(2), &[2]), (Site::of(2), &[1, 2]), (Site::of(3), &[2, 3])];
    for (site, nodes) in cases {
        let mut world = freeze(site, nodes);
        world.request_change(1, mark(1), false);
        let update = attribute_update("master-db", Some("4711"), Lifetime::Forever, false, None);
        let request = world.request(1, Request::Agent(update));
        world.run_for(6_500);
        assert!(matches!(world.reply(1, request), Some(Reply::Agent(_))), "{nodes:?} of {site:?}");
        world.run_for(DISK_PATIENCE_MS);
        assert_eq!(named_disks(&mut world), nodes.len());
        world.repair();
        world.run_for(1_000);
        assert_eq!(named_disks(&mut world), 0);
        assert!(!saved_on_all(&world, "4711").contains(&false));
    }
}

#[test]
fn only_the_first_change_waits() {
    let mut world = freeze(Site::of(2), &[2]);
    world.change(1, mark(1));
    world.run_for(1_000);
    let began = world.now;
    world.change(1, mark(2));
    assert!(world.now < began + 100);
}

#[test]
fn a_slow_disk_refuses_no_change() {
    for site in [standalone(), Site::of(2)] {
        let mut world = freeze(site, &Vec::from_iter(1..=site.nodes));
        let request = world.request_change(1, mark(1), false);
        world.run_for(DISK_PATIENCE_MS - 1_000);
        world.repair();
        assert!(matches!(world.wait_for_reply(1, request), Reply::Changed { .. }));
    }
}

#[test]
fn a_refused_change_is_on_no_disk_that_has_caught_up() {
    for (site, nodes) in [(standalone(), vec![1]), (Site::of(3), vec![1, 3])] {
        let mut world = freeze(site, &nodes);
        let reply = world.try_change(1, mark(1));
        assert!(matches!(reply, Reply::Refused(Refusal::NotSaved { .. })) && !is_certain_refusal(&reply), "{reply:?}");
        world.repair();
        world.run_for(1_000);
        assert!(!saved_on_all(&world, r#""mark""#).contains(&true));
        world.change(1, mark(2));
    }
}
