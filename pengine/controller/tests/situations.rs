//! Nine situations of a VM manager. After each one the cluster does what is needed, and then nothing more.

use pengine::config::{Config, Promotion, Resource, secs};
use pengine_controller::{Change, Event};

use pengine_test_world::{NODES, NOTHING, World, three, vm};

fn second_vm() -> Resource {
    vm("vm2").parameter("memory", 4)
}

fn started() -> (World, Vec<String>) {
    let config = three()
        .resource(Resource::new("disk").promotable(Promotion::ByScore).monitor(secs(10)))
        .resource(vm("vm1").parameter("memory", 4).live_migration().forget_failures_after(secs(60)))
        .resource(second_vm())
        .prefer("vm1", "b", 50)
        .prefer("vm2", "c", 50)
        .colocate("vm2", "vm1", -10)
        .stickiness(100);
    let mut world = World::new(&config.build().unwrap());
    let work = world.after(Event::members(NODES, true));
    (world, work)
}

#[track_caller]
fn check(situation: impl FnOnce(&mut World) -> Vec<String>, expected: &[&str]) -> World {
    let (mut world, _) = started();
    assert_eq!(situation(&mut world), expected);
    assert_eq!(world.run_for(secs(2000)), NOTHING);
    assert!(world.cluster.is_settled());
    let status = world.cluster.status();
    for resource in ["disk", "vm1", "vm2"] {
        assert_eq!(status.running_on(resource), world.machines.nodes_of(resource));
    }
    assert_eq!(status.promoted_on("disk"), world.machines.primaries("disk"));
    world
}

#[test]
fn everything_starts() {
    let (_, mut work) = started();
    work.sort();
    assert_eq!(work, ["start disk on a", "start disk on b", "start disk on c", "start vm1 on b", "start vm2 on c"]);
    check(|_| Vec::new(), &[]);
}

#[test]
fn a_crashed_vm_restarts() {
    let crash = |world: &mut World| {
        world.machines.crash("vm1", "b");
        world.run_for(secs(10))
    };
    assert_eq!(check(crash, &["stop vm1 on b", "start vm1 on b"]).notices(), ["monitor vm1 on b failed: it is not running"]);
}

#[test]
fn a_disk_is_promoted_once() {
    check(|world| world.after(Event::promotion_score("disk", "a", Some(10))), &["promote disk on a"]);
}

#[test]
fn a_vm_migrates_from_a_node_in_standby() {
    let standby =
        |world: &mut World| world.change(Change::standby("b", true)).into_iter().filter(|work| work.contains("vm")).collect();
    check(standby, &["migrate vm1 from b to a", "receive vm1 on a from b", "stop vm1 on b"]);
}

#[test]
fn a_vm_whose_start_fails_moves() {
    let fail = |world: &mut World| {
        world.machines.broken.insert("start vm2 on c".to_owned());
        world.machines.crash("vm2", "c");
        world.run_for(secs(10))
    };
    let world = check(fail, &["stop vm2 on c", "start vm2 on c", "stop vm2 on c", "start vm2 on a"]);
    assert!(world.cluster.explain("vm2").unwrap().to_text().contains("fail"));
}

#[test]
fn a_failure_expires() {
    // The disk has no promotion score, and so no primary.
    let subjects =
        |world: &World| world.cluster.status().problems.into_iter().filter_map(|problem| problem.subject).collect::<Vec<_>>();
    let expire = |world: &mut World| {
        world.machines.crash("vm1", "b");
        world.run_for(secs(10));
        assert_eq!(subjects(world), ["disk", "vm1"]);
        world.run_for(secs(100))
    };
    assert_eq!(subjects(&check(expire, &[])), ["disk"]);
}

#[test]
fn a_new_interval_restarts_nothing() {
    let update = Change::update(Config::builder().resource(second_vm().monitor(secs(20))));
    let mut world = check(|world| world.change(update), &[]);
    let mut next_monitor = || {
        let job = world.until("monitor vm2 on c");
        world.finish(&job);
        world.now
    };
    let first = next_monitor();
    assert_eq!(next_monitor().since(first), secs(20));
}

#[test]
fn a_lost_node_is_fenced_before_its_vm_starts() {
    check(|world| world.after(Event::members(["a", "c"], true)), &["fence b", "start vm1 on a"]);
}

#[test]
fn a_new_size_restarts_the_vm() {
    let resize = |world: &mut World| {
        world.cluster.apply(world.now, Change::update(Config::builder().resource(second_vm().parameter("memory", 8)))).unwrap();
        for (work, memory) in [("stop vm2 on c", "4"), ("start vm2 on c", "8")] {
            let job = world.until(work);
            assert_eq!(job.parameters().collect::<Vec<_>>(), [("memory", memory)]);
            world.finish(&job);
        }
        world.settle()
    };
    check(resize, &["stop vm2 on c", "start vm2 on c"]);
}

#[test]
fn a_failure_that_is_reported_while_a_vm_arrives_is_not_lost() {
    let report = |world: &mut World| {
        world.cluster.apply(world.now, Change::standby("b", true)).unwrap();
        let arrival = world.until("receive vm1 on a from b");
        world.cluster.handle(world.now, Event::Failed { resource: "vm1".to_owned(), node: "a".to_owned() }).unwrap();
        world.finish(&arrival);
        world.settle().into_iter().filter(|work| work.ends_with("vm1 on a")).collect()
    };
    check(report, &["stop vm1 on a", "start vm1 on a"]);
}
