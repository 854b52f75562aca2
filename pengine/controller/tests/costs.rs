//! Limits what each event costs in a fleet, by counting the work that grows with it.

use pengine::Passes;
use pengine::config::{Config, Fencing, Node, Resource, secs};
use pengine_controller::{Change, Event};
use pengine_test_world::World;
use pengine_testing::sample;

const HOSTS: usize = 8;

fn vm(number: usize) -> Resource {
    Resource::new(format!("vm{number}")).monitor(secs(60)).stickiness(100)
}

/// How often the configuration was parsed, written, copied and checked, and how often all histories were read. Less than half of a
/// pass counts as none.
fn passes(world: &mut World, event: impl FnOnce(&mut World)) -> [usize; 5] {
    let config = world.cluster.config();
    let (bytes, elements) = (config.cib().to_xml().len(), config.cib().root().descendants().count());
    let histories = HOSTS * config.resources().count();
    Passes::take();
    event(world);
    world.settle();
    let done = Passes::take();
    let amounts = [done.parsed_bytes, done.written_bytes, done.copied_elements, done.checked_bytes, done.read_histories];
    let sizes = [bytes, bytes, elements, bytes, histories];
    std::array::from_fn(|at| (2 * amounts[at] + sizes[at]) / (2 * sizes[at]))
}

#[test]
fn a_change_makes_no_whole_pass_in_a_fleet_of_any_size() {
    for vms in [200, 400].into_iter().step_by(sample::step()) {
        let hosts: Vec<String> = (0..HOSTS).map(|number| format!("host{number}")).collect();
        let config = Config::builder().nodes(&hosts).fencing(Fencing::ByCaller).resources((0..vms).map(vm));
        let world = &mut World::new(&config.build().unwrap());
        world.after(Event::members(&hosts, true));
        let apply = |change: Change| move |world: &mut World| world.cluster.apply(world.now, change).unwrap();

        // The first change makes the index of the configuration.
        passes(world, apply(Change::stop("vm0")));
        let table = [
            ("add", passes(world, apply(Change::update(Config::builder().resource(vm(vms)))))),
            ("stop", passes(world, apply(Change::stop("vm1")))),
            ("start", passes(world, apply(Change::start("vm1")))),
            ("move", passes(world, apply(Change::move_to("vm2", "host1")))),
            ("remove", passes(world, apply(Change::remove("vm3")))),
            ("preview", passes(world, |world| drop(world.cluster.preview(&Change::move_to("vm4", "host1")).unwrap()))),
            ("status", passes(world, |world| drop(world.cluster.status()))),
            ("explain", passes(world, |world| drop(world.cluster.explain("vm5").unwrap()))),
            ("monitors", passes(world, |world| drop(world.run_for(secs(60))))),
        ];
        let expected = [
            ("add", [0, 0, 0, 0, 0]),
            ("stop", [0, 0, 0, 0, 0]),
            ("start", [0, 0, 0, 0, 0]),
            ("move", [0, 0, 0, 0, 0]),
            ("remove", [0, 0, 0, 0, 0]),
            ("preview", [0, 0, 0, 0, 1]),
            ("status", [0, 0, 0, 0, 1]),
            ("explain", [0, 0, 0, 0, 1]),
            ("monitors", [0, 0, 0, 0, 0]),
        ];
        assert_eq!(table, expected, "with {vms} VMs");
    }
}

#[test]
fn all_jobs_can_be_taken_at_once_although_they_are_made_in_batches() {
    let hosts: Vec<String> = (0..HOSTS).map(|number| format!("host{number}")).collect();
    let config = Config::builder().nodes(&hosts).fencing(Fencing::ByCaller).resources((0..300).map(vm));
    let mut world = World::new(&config.build().unwrap());
    world.tell(Event::members(&hosts, true));
    assert_eq!(std::iter::from_fn(|| world.cluster.poll_job()).count(), HOSTS * 300);
}

#[test]
fn an_explanation_during_a_failover_reads_the_histories_only_a_few_times() {
    let (hosts, vms) = (Vec::from_iter((0..HOSTS).map(|number| format!("host{number}"))), 200);
    let config = Config::builder().nodes(&hosts).fencing(Fencing::ByCaller).resources((0..vms).map(vm));
    let mut world = World::new(&config.build().unwrap());
    world.after(Event::members(&hosts, true));
    world.tell(Event::members(&hosts[1..], true));
    Passes::take();
    let answer = world.cluster.explain("vm0").unwrap().to_text();
    let passes = Passes::take().read_histories.div_ceil(HOSTS * vms);
    assert!(answer.contains("has to wait until host0 is fenced"), "{answer}");
    assert_eq!(passes, 6);
}

#[test]
fn questions_about_a_fleet_with_capacities_read_only_what_is_not_healthy() {
    let (hosts, vms) = (Vec::from_iter((0..HOSTS).map(|number| format!("host{number}"))), 200);
    let nodes = hosts.iter().map(|name| Node::new(name).capacity("memory", 26));
    let config = Config::builder().nodes(nodes).fencing(Fencing::ByCaller);
    let config = config.resources((0..vms).map(|number| vm(number).needs("memory", 1)));
    let mut world = World::new(&config.build().unwrap());
    world.after(Event::members(&hosts, true));
    world.change(Change::update(Config::builder().resource(vm(vms).needs("memory", 2))));
    Passes::take();
    let status = world.cluster.status();
    let [problem] = &status.problems[..] else { panic!("{:?}", status.problems) };
    let answer = world.cluster.explain("vm0").unwrap().to_text();
    let read = Passes::take().read_histories;
    assert!(read < HOSTS * vms / 2, "{read} histories were read");
    assert_eq!(status.resources.iter().filter(|resource| resource.instances.len() == 1).count(), vms);
    assert!(status.nodes.iter().all(|node| (node.capacities["memory"].total, node.capacities["memory"].used) == (26, 25)));
    assert!(problem.cause.as_ref().unwrap().contains("uses 1, and 22 more use some"), "{problem:?}");
    assert!(answer.starts_with("vm0 is started on host0, and stays there"), "{answer}");
}
