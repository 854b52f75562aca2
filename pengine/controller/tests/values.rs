//! A program can do its daily work with values: it needs no XML, and parses no text.

use pengine::audit::Scenario;
use pengine::config::{Config, Fencing, MistakeKind, Node, Promotion, Score, secs};
use pengine::explain::CauseKind;
use pengine::transition::Work;
use pengine::{Settings, schedule};
use pengine_controller::{Change, Controller, Error, ErrorKind, Event, Notice, ProblemKind};
use pengine_test_world::{NODES, NOTHING, World, three, vm};
use serde::Serialize;
use serde::de::DeserializeOwned;

fn through_json<T: Serialize + DeserializeOwned>(value: &T) -> T {
    serde_json::from_str(&serde_json::to_string(value).unwrap()).unwrap()
}

/// Two hosts with room for 32, and VMs that need 24 and 16.
fn crowded() -> World {
    let nodes = ["a", "b"].map(|name| Node::new(name).capacity("memory", 32));
    let vms = [("big", 24), ("small", 16)].map(|(name, memory)| vm(name).needs("memory", memory).live_migration());
    let config = Config::builder().nodes(nodes).fencing(Fencing::ByCaller).resources(vms).build().unwrap();
    assert_eq!(config.warnings(), []);
    let mut world = World::new(&config);
    let mut work = world.after(Event::members(["a", "b"], true));
    work.sort();
    assert_eq!(work, ["start big on a", "start small on b"]);
    world
}

#[test]
fn a_typed_change_of_a_cib_keeps_its_state() {
    let world = World::running(three().resource(vm("vm")));
    let changed = world.cluster.cib().with(&Config::builder().prefer("vm", "a", Score::NEVER)).unwrap();
    let graph = schedule(&changed, &Settings::default()).graph();
    assert!(graph.contains("vm_stop_0") && graph.contains("vm_start_0"), "{graph}");
}

#[test]
fn one_value_changes_and_the_rest_of_the_resource_stays() {
    let mut world = World::running(three().resource(vm("vm").kind("kvm").parameter("image", "old").parameter("cores", 2)));
    assert_eq!(world.change(Change::parameter("vm", "image", "new")), ["stop vm on a", "start vm on a"]);
    let config = world.cluster.config();
    let read = config.resource("vm").unwrap();
    assert_eq!((read.kind(), read.parameter("image"), read.parameter("cores")), (Some("kvm"), Some("new"), Some("2")));
    world.machines.crash("vm", "a");
    assert_eq!(world.run_for(secs(11)), ["stop vm on a", "start vm on a"]);
    assert_eq!(world.cluster.status().resources[0].fail_counts, [("a".to_owned(), 1)].into());
    assert_eq!(world.cluster.status().problems[0].kind, ProblemKind::Failed);
    assert_eq!(world.cluster.apply(world.now, Change::parameter("a", "x", 1)).unwrap_err().kind(), ErrorKind::NotFound);
}

#[test]
fn a_resized_vm_keeps_running_and_the_status_has_the_free_capacity() {
    let mut world = crowded();
    assert_eq!(world.change(Change::need("small", "memory", 20)), NOTHING);
    let free: Vec<u64> = world.cluster.status().nodes.iter().map(|node| node.capacities["memory"].free()).collect();
    assert_eq!(free, [8, 12]);
}

#[test]
fn the_preview_names_a_host_that_a_swap_overcommits() {
    let world = crowded();
    let preview = world.cluster.preview(&Change::move_to("big", "b")).unwrap();
    let found: Vec<_> = preview.overcommitted.iter().map(|at| (at.node.as_str(), at.total, at.needed)).collect();
    assert_eq!(found, [("b", 32, 40)], "{preview:?}");
    assert_eq!(through_json(&preview), preview);
    assert_eq!(world.cluster.preview(&Change::restart("big")).unwrap().overcommitted, []);
}

#[test]
fn mistakes_have_kinds_and_say_what_to_use() {
    let error = |resource| three().resource(resource).build().unwrap_err();
    let (huge, number) = (error(vm("vm").needs("memory", 4_000_000_000)), error(vm("100")));
    assert_eq!([huge.mistakes[0].kind, number.mistakes[0].kind], [MistakeKind::TooLarge, MistakeKind::InvalidId]);
    assert!(number.to_string().ends_with("as in 'id-100'"), "{number}");
    assert_eq!(Error::from(huge).kind(), ErrorKind::Invalid);
}

#[test]
fn a_controller_that_is_resumed_for_each_event_monitors_and_times_out() {
    let mut world = World::running(three().resource(vm("vm")));
    let (mut monitors, mut closed) = (0, 0);
    for _ in 0..60 {
        world.now += secs(1);
        world.cluster = Controller::resume(&world.cluster.save(), world.now).unwrap();
        while let Some(job) = world.cluster.poll_job() {
            monitors += usize::from(matches!(job.work(), Work::Monitor { .. }));
            // The second monitor never ends.
            if monitors < 2 {
                world.finish(&job);
            }
        }
        closed += std::iter::from_fn(|| world.cluster.poll_notice()).filter(|at| matches!(at, Notice::JobClosed { .. })).count();
    }
    assert_eq!((monitors, closed), (2, 1));
}

#[test]
fn notices_tell_what_has_happened() {
    let mut world = World::running(three().resource(vm("disk").promotable(Promotion::Anywhere).instances(1)));
    world.after(Event::members(["b", "c"], true));
    world.change(Change::stop("disk"));
    let notices = std::iter::from_fn(|| world.cluster.poll_notice()).filter(|notice| !matches!(notice, Notice::Warning { .. }));
    let expected = "disk has started on a, disk was promoted on a, a is fenced, disk has started on b, disk was promoted on b, \
                    disk was demoted on b, disk has stopped on b";
    assert_eq!(notices.map(|notice| notice.to_string()).collect::<Vec<_>>().join(", "), expected);
}

#[test]
fn a_log_of_serialized_values_leads_to_the_same_cluster() {
    let config = three().resource(vm("vm")).build().unwrap();
    let [mut own, mut copy] = [config.clone(), through_json(&config)].map(|config| World::new(&config));
    let event = Event::members(NODES, true);
    assert_eq!(copy.after(through_json(&event)), own.after(event));
    assert_eq!(through_json(&own.now), own.now);
    let update = Config::builder().resources([vm("x"), vm("disk").cloned()]).prefer("x", "a", 100).apart(["vm", "x"]);
    for change in [Change::update(update), Change::parameter("x", "p", 1), Change::standby("b", true), Change::replace(config)] {
        assert_eq!(copy.change(through_json(&change)), own.change(change));
        assert_eq!(through_json(&copy.cluster.status()), own.cluster.status());
    }
}

#[test]
fn changes_that_this_release_has_serialized_can_be_read() {
    let mut world = World::running(three().resource(vm("vm")));
    for line in include_str!("saved-changes.jsonl").lines() {
        world.change(serde_json::from_str(line).unwrap());
    }
    assert_eq!(world.cluster.config().resource("x").unwrap().parameter("p"), Some("1"));
    assert_eq!(world.cluster.status().running_on("x"), ["c"]);
}

#[test]
fn each_solution_of_why_not_is_a_change_that_works() {
    let mut world =
        World::running(three().resources(["x", "y", "z"].map(vm)).apart(["x", "y", "z"]).prefer("x", "b", Score::NEVER));
    let places: Vec<String> = ["x", "y", "z"].iter().flat_map(|vm| world.machines.nodes_of(vm)).map(str::to_owned).collect();
    assert!(places.len() == 3 && NODES.iter().all(|node| places.contains(&node.to_string())), "{places:?}");
    world.change(Change::stop("y"));
    world.change(Change::stop("z"));
    for node in ["b", "c"].into_iter().filter(|node| *node != places[0]) {
        let answer = world.cluster.why_not("x", node).unwrap();
        assert!(!answer.holds && !answer.solutions.is_empty(), "{answer:?}");
        for solution in &answer.solutions {
            let preview = world.cluster.preview(&Change::of_measure(&solution.measure).unwrap()).unwrap();
            assert_eq!(preview.status.running_on("x"), [node], "{solution:?}");
        }
    }
    assert_eq!(world.cluster.why_not("x", "d").unwrap_err(), Error::UnknownNode("d".to_owned()));
}

#[test]
fn an_audit_is_one_call() {
    assert!(World::running(three().resource(vm("vm"))).cluster.audit().sound);
    assert!(!crowded().cluster.audit().sound);
}

#[test]
fn the_audit_of_a_controller_lets_nodes_fail() {
    let world = World::running(three().resource(vm("vm")).prefer("vm", "b", Score::NEVER).prefer("vm", "c", Score::NEVER));
    let first = &world.cluster.audit().report.scenarios[0];
    assert!(matches!(first.scenario, Scenario::NodeFailure { .. }) && first.lost == ["vm"], "{first:?}");
}

#[test]
fn why_not_offers_nothing_that_is_refused_or_gives_up_an_instance() {
    let mut world = World::running(three().resources([vm("vm"), vm("disk").instances(2)]));
    world.change(Change::ban("vm", "b"));
    world.change(Change::move_to("vm", "c"));
    let without_disk = NODES.into_iter().find(|node| !world.machines.nodes_of("disk").contains(node)).unwrap();
    for (resource, node) in [("vm", "a"), ("disk", without_disk)] {
        let solutions = world.cluster.why_not(resource, node).unwrap().solutions;
        assert!(!solutions.is_empty(), "{resource}");
        for solution in solutions {
            let status = world.cluster.preview(&Change::of_measure(&solution.measure).unwrap()).unwrap().status;
            assert!(status.running_on(resource).contains(&node) && status.running_on("disk").len() >= 2, "{solution:?}");
        }
    }
}

#[test]
fn a_cib_keeps_a_node_that_may_run_resources() {
    let world = World::running(three().resource(vm("vm")));
    assert_eq!(world.cluster.cib().with(&Config::builder().remove("a")).unwrap_err().mistakes[0].kind, MistakeKind::StillNeeded);
}

#[test]
fn a_resource_that_starts_nowhere_is_down() {
    let mut world = World::new(&three().resource(vm("vm")).build().unwrap());
    world.machines.broken.extend(NODES.map(|node| format!("start vm on {node}")));
    world.after(Event::members(NODES, true));
    assert_eq!(world.cluster.status().problems[0].kind, ProblemKind::Down);
}

#[test]
fn why_not_says_that_a_host_has_no_room() {
    let nodes = crowded().cluster.why_not("small", "a").unwrap().nodes;
    assert_eq!(nodes.iter().map(|verdict| verdict.node.as_str()).collect::<Vec<_>>(), ["a", "b"]);
    assert!(nodes[0].bans.iter().any(|ban| ban.cause == CauseKind::Utilization), "{nodes:?}");
}
