//! Virtual machines with needs and live migration.

use pengine::config::{Colocation, Config, ConfigBuilder, Fencing, Node, Resource, Score, secs};
use pengine::search::SideEffect;
use pengine_controller::{Change, Error, Event, Outcome};
use pengine_test_world::{NOTHING, World, vm};

pub fn guest(name: &str, memory: u32) -> Resource {
    vm(name).needs("memory", memory).live_migration().timeout(secs(3600))
}

/// The nodes a, b and c with this memory, and guests on them.
fn fleet(memory: [u32; 3], guests: &[(&str, u32, &str)], more: impl FnOnce(ConfigBuilder) -> ConfigBuilder) -> World {
    let mut config = Config::builder().fencing(Fencing::ByCaller).resource(guest("idle", 1).stopped());
    for (name, memory) in ["a", "b", "c"].into_iter().zip(memory) {
        config = config.node(Node::new(name).capacity("memory", memory));
    }
    let mut world = World::running(config);
    for &(name, memory, node) in guests {
        world.change(Change::create(Config::builder().resource(guest(name, memory)).prefer(name, node, Score::MUST)));
        let id = world.cluster.config().constraints().next().unwrap().id().to_owned();
        world.change(Change::remove(&id));
    }
    assert_eq!(world.change(Change::update(more(Config::builder()))), NOTHING);
    world
}

/// The starts and migrations.
fn arrivals(mut work: Vec<String>) -> Vec<String> {
    work.retain(|step| step.starts_with("start") || step.starts_with("migrate"));
    work
}

/// The guest keeps its target until it has arrived (NODE-67).
#[test]
fn a_new_wish_comes_after_the_migration_that_has_begun() {
    let mut world = fleet([64; 3], &[("x", 8, "a")], |config| config);
    world.cluster.apply(world.now, Change::move_to("x", "b")).unwrap();
    let job = world.until("migrate x from a to b");
    let status = world.cluster.status();
    assert_eq!(Vec::from_iter(status.nodes.iter().map(|node| node.capacities["memory"].used)), [8, 8, 0]);
    assert_eq!(status.resources[1].migration.as_ref().unwrap().target, "b");
    world.cluster.apply(world.now, Change::move_to("x", "c")).unwrap();
    world.run_for(secs(5));
    world.finish(&job);
    assert_eq!(arrivals(world.settle()), ["migrate x from a to b", "migrate x from b to c"]);
}

/// A start waits only for the stops that make room for it (NODE-68).
#[test]
fn a_recovery_waits_for_no_migration_if_its_node_has_room() {
    let mut world = fleet([64, 16, 64], &[("x", 8, "a"), ("y", 16, "c")], |config| config);
    world.cluster.apply(world.now, Change::move_to("x", "b")).unwrap();
    world.until("migrate x from a to b");
    world.tell(Event::members(["a", "b"], true));
    assert_eq!(arrivals(world.run_for(secs(30))), ["start y on a"]);
}

/// Neither node is overcommitted on the way (NODE-71).
#[test]
fn a_swap_goes_through_a_third_node_if_one_has_room() {
    let swap = || Change::update(Config::builder().prefer("x", "b", 100).prefer("y", "a", 100));
    let guests = [("x", 8, "a"), ("y", 16, "b")];
    let work = arrivals(fleet([16, 16, 8], &guests, |config| config).change(swap()));
    assert_eq!(work, ["migrate x from a to c", "migrate y from b to a", "migrate x from c to b"]);
    assert_eq!(fleet([16, 16, 4], &guests, |config| config).cluster.preview(&swap()).unwrap().swapping, ["x", "y"]);
}

#[test]
fn a_migration_waits_until_its_partner_has_left() {
    let apart = |config: ConfigBuilder| {
        config.option("placement-strategy", "default").constraint(Colocation::apart(["x", "y"]).id("apart"))
    };
    let mut world = fleet([64; 3], &[("x", 8, "a"), ("y", 8, "b")], apart);
    world.cluster.apply(world.now, Change::move_to("x", "b")).unwrap();
    let job = world.until("migrate y from b to c");
    assert_eq!(world.run_for(secs(60)), NOTHING);
    world.finish(&job);
    assert!(world.settle().iter().all(|step| !step.starts_with("start")));
    assert_eq!(world.machines.nodes_of("x"), ["b"]);
    world.change(Change::remove("apart"));
}

/// The guest stays on its source when no target is left (NODE-69).
#[test]
fn a_refused_migration_neither_restarts_the_guest_nor_repeats() {
    let mut world = fleet([64, 64, 32], &[("x", 8, "a")], |config| config);
    world.cluster.apply(world.now, Change::standby("a", true)).unwrap();
    for target in ["b", "c"] {
        let job = world.until(&format!("migrate x from a to {target}"));
        world.cluster.finish(world.now, job.id(), Outcome::Refused("it has a local disk".to_owned())).unwrap();
    }
    assert_eq!(world.run_for(secs(2000)), NOTHING);
    let (status, explanation) = (world.cluster.status(), world.cluster.explain("x").unwrap().to_text());
    assert!(status.running_on("x") == ["a"] && format!("{:?}", status.problems).contains("was refused"), "{status:?}");
    assert!(explanation.contains("refused") && !explanation.contains("is-managed"), "{explanation}");
    assert_eq!(world.clone().change(Change::stop("x")), ["stop x on a"]);
    assert_eq!(arrivals(world.clone().change(Change::cleanup("x"))), ["migrate x from a to b"]);
    world.machines.crash("x", "a");
    assert_eq!(arrivals(world.run_for(secs(30))), ["start x on b"]);
}

#[test]
fn a_new_guest_displaces_none_while_there_is_room() {
    let mut world = fleet([32, 16, 0], &[("x", 28, "a")], |config| config);
    let create = || Change::create(Config::builder().resource(guest("y", 8).priority(10)));
    assert_eq!(world.change(create()), ["start y on b"]);
    assert_eq!(world.cluster.apply(world.now, create()).unwrap_err().to_string(), "'y' exists already");
}

/// By default, a repair moves nothing that is healthy (NODE-70).
#[test]
fn healthy_guests_make_room_only_with_the_option() {
    let mut world = fleet([32; 3], &[("x", 12, "a"), ("y", 12, "b"), ("big", 24, "c")], |config| config);
    assert_eq!(arrivals(world.after(Event::members(["a", "b"], true))), NOTHING);
    let text = world.cluster.explain("big").unwrap().to_text();
    assert!(text.contains("avoidable: there is room for big on a if x moves from a to b"), "{text}");
    world.cluster.apply(world.now, Change::update(Config::builder().make_room(true))).unwrap();
    let text = world.cluster.explain("x").unwrap().to_text();
    assert!(text.contains("x moves to b to make room for big"), "{text}");
    assert_eq!(arrivals(world.settle()), ["migrate x from a to b", "start big on a"]);
    assert_eq!(world.run_for(secs(1000)), NOTHING);
}

#[test]
fn a_guest_that_grows_migrates_instead_of_stopping_its_neighbour() {
    let mut world = fleet([32, 16, 0], &[("x", 8, "a"), ("y", 24, "a")], |config| config.make_room(true));
    assert_eq!(arrivals(world.change(Change::need("x", "memory", 12))), ["migrate x from a to b"]);
    assert_eq!(world.machines.nodes_of("y"), ["a"]);
}

#[test]
fn a_change_can_be_refused_if_it_would_stop_another_guest() {
    let mut world = fleet([16, 32, 0], &[("x", 16, "a"), ("y", 24, "b")], |config| config);
    let create = Change::create(Config::builder().resource(guest("z", 24).priority(10)));
    let refusal = world.cluster.apply(world.now, create.unless_others_stop());
    assert_eq!(refusal, Err(Error::WouldStop(vec!["y".to_owned()])));
    let answer = world.cluster.why_not("x", "b").unwrap();
    assert!(
        answer.solutions.iter().flat_map(|solution| &solution.also).all(|effect| !matches!(effect, SideEffect::Stop { .. })),
        "{}",
        answer.to_text()
    );
    assert!(answer.to_text().starts_with("x can't be on b: it needs memory=16"), "{}", answer.to_text());
    assert_eq!(world.change(Change::stop("y").unless_others_stop()), ["stop y on b"]);
}

#[test]
fn a_move_without_effect_is_a_problem() {
    let mut world = fleet([32; 3], &[("x", 8, "a")], |config| config.stickiness(Score::MUST));
    assert_eq!(world.change(Change::move_to("x", "b")), NOTHING);
    assert!(format!("{:?}", world.cluster.status().problems).contains("was told to move to b"));
}

/// The request is dropped when its moves are done (NODE-72).
#[test]
fn a_rebalance_leaves_nothing_behind() {
    let mut world = fleet([32; 3], &[("x", 8, "a"), ("y", 8, "a"), ("z", 8, "a")], |config| config);
    assert_eq!(arrivals(world.change(Change::rebalance(1))), ["migrate x from a to b"]);
    assert_eq!(arrivals(world.change(Change::rebalance(9))), ["migrate y from a to c"]);
    assert!(world.cluster.config().constraints().next().is_none() && !world.cluster.cib().to_xml().contains("rebalance"));
    assert_eq!(world.change(Change::rebalance(9)), NOTHING);
}
