//! A probe that fails on one node stops nothing that is healthy on another (NODE-81).

use pengine::config::{Config, ConfigBuilder, Fencing, Promotion, Resource, Score, secs, start};
use pengine::transition::Work;
use pengine_controller::{Change, Event, Outcome};

use pengine_test_world::{NOTHING, World, three, vm};

/// A single service, a group with a dependent, replicas and a database. All run on `b` and `c`.
fn without_a(config: ConfigBuilder) -> World {
    let config = config
        .resources([vm("single"), Resource::group("site", [vm("files"), vm("web")]), vm("proxy")])
        .resources([vm("disk").instances(2), vm("disk-db").promotable(Promotion::Anywhere).instances(2)])
        .colocate("proxy", "site", Score::MUST)
        .order(start("site"), start("proxy"))
        .prefer("single", "b", 10)
        .stickiness(100);
    let mut world = World::new(&config.build().unwrap());
    world.tell(Event::members(["b", "c"], true));
    world.run_for(secs(100));
    assert_eq!(world.machines.active.len(), 8, "{:?}", world.machines.active);
    world
}

/// Lets `a` join with probes that end like this. Returns the work that follows.
fn join_sick(world: &mut World, probes: &Outcome) -> Vec<String> {
    world.tell(Event::members(["a", "b", "c"], true));
    let end = world.now + secs(5);
    while world.now < end {
        while let Some(job) = world.cluster.poll_job() {
            match job.work() {
                Work::Monitor { node, .. } if node == "a" => world.cluster.finish(world.now, job.id(), probes.clone()).unwrap(),
                _ => world.finish(&job),
            }
        }
        world.wait_until(world.cluster.poll_timeout().map_or(end, |next| next.min(end)));
    }
    std::mem::take(&mut world.machines.log)
}

fn elsewhere(work: &[String]) -> Vec<&String> {
    work.iter().filter(|work| !work.ends_with(" a")).collect()
}

/// The healthy copies keep running (NODE-81).
#[test]
fn only_the_sick_node_stops_its_copies_and_keeps_their_order() {
    for probes in [Outcome::TimedOut, Outcome::failed("the runtime isn't up yet")] {
        let mut world = without_a(three());
        let work = join_sick(&mut world, &probes);
        assert_eq!(elsewhere(&work), NOTHING);
        let place = |name: &str| work.iter().position(|work| *work == format!("stop {name} on a")).expect(name);
        assert!(place("proxy") < place("web") && place("web") < place("files"), "{work:?}");
        assert_eq!(work.len(), 6, "{work:?}");
        let problems = world.cluster.status().problems;
        assert!(problems.iter().any(|problem| problem.to_string().contains("single")), "{problems:?}");
    }
}

#[test]
fn a_copy_behind_the_failed_probe_is_stopped() {
    let mut world = without_a(three());
    world.machines.active.insert(("single".to_owned(), "a".to_owned()), Outcome::Running);
    assert_eq!(elsewhere(&join_sick(&mut world, &Outcome::TimedOut)), NOTHING);
    assert_eq!(world.machines.nodes_of("single"), ["b"]);
}

#[test]
fn a_node_that_fails_the_stops_too_is_fenced_and_nothing_else_happens() {
    let mut world = without_a(three());
    world.machines.broken.extend(["single", "proxy", "disk"].map(|name| format!("stop {name} on a")));
    let work = join_sick(&mut world, &Outcome::TimedOut);
    assert!(work.contains(&"fence a".to_owned()), "{work:?}");
    assert_eq!(elsewhere(&work), NOTHING);
}

#[test]
fn nothing_starts_before_the_unknown_copy_is_gone() {
    let mut world = without_a(three());
    world.machines.active.insert(("single".to_owned(), "a".to_owned()), Outcome::Running);
    world.machines.broken.extend(["stop single on a".to_owned(), "fence a".to_owned()]);
    assert_eq!(elsewhere(&join_sick(&mut world, &Outcome::TimedOut)), NOTHING);
    world.machines.crash("single", "b");
    assert!(world.run_for(secs(60)).iter().all(|work| !work.starts_with("start")));
    world.machines.broken.clear();
    assert!(world.run_for(secs(200)).contains(&"start single on b".to_owned()));
}

#[test]
fn a_move_waits_for_the_stop_on_the_sick_node() {
    let mut world = World::new(&three().resource(vm("web")).prefer("web", "b", 10).build().unwrap());
    world.tell(Event::members(["b", "c"], true));
    world.run_for(secs(100));
    world.tell(Event::members(["a", "b", "c"], true));
    let probe = world.until("probe web on a");
    world.cluster.apply(world.now, Change::move_to("web", "c")).unwrap();
    world.cluster.finish(world.now, probe.id(), Outcome::TimedOut).unwrap();
    let stop = world.until("stop web on a");
    assert!(world.run_for(secs(5)).iter().all(|work| !work.starts_with("start")));
    world.finish(&stop);
    world.settle();
    assert_eq!(world.machines.nodes_of("web"), ["c"]);
}

#[test]
fn without_fencing_a_failed_stop_blocks_the_resource_where_it_runs() {
    let mut world = without_a(Config::builder().nodes(["a", "b", "c"]).fencing(Fencing::Off));
    world.machines.broken.extend(["single", "files"].map(|name| format!("stop {name} on a")));
    assert_eq!(elsewhere(&join_sick(&mut world, &Outcome::TimedOut)), NOTHING);
    assert_eq!(elsewhere(&world.change(Change::move_to("single", "c"))), NOTHING);
    assert_ne!(world.cluster.status().problems, []);
}

#[test]
fn a_copy_that_is_found_running_still_restarts_the_resource() {
    let mut world = without_a(three());
    world.machines.active.insert(("single".to_owned(), "a".to_owned()), Outcome::Running);
    let work = world.after(Event::members(["a", "b", "c"], true));
    assert!(work.contains(&"stop single on a".to_owned()) && work.contains(&"stop single on b".to_owned()), "{work:?}");
}
