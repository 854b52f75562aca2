//! Measures the CPU time that the daemons of a cluster need for each resource that fails and is recovered.
#![allow(clippy::unwrap_used, clippy::panic)]

use pengine_benches::{Kind, State, Synthetic};
use pengine_control::{Reply, Request};
use pengine_controller::core::{ExitKind, TransitionInput};
use pengine_node::Output;
use pengine_simulation::site::Site;
use pengine_simulation::steps::Step;
use pengine_simulation::world::World;
use rustix::time::{ClockId, clock_gettime};

use crate::disk::{Archive, InstanceStore};

const NODES: u32 = 3;
/// How many resources fail, one after the other.
const FAILURES: u32 = 40;
/// How many failures before them fill the caches.
const FIRST_FAILURES: u32 = 3;
/// How long a recovery takes at most, in milliseconds.
const RECOVERY_MS: u64 = 1_000;

/// CPU time in milliseconds.
#[derive(Debug, Default)]
struct Spent {
    coordinator: f64,
    /// The part of it that saves inputs of transitions.
    inputs: f64,
    others: f64,
}

/// Calls a function, and returns the CPU time that it took, in milliseconds.
fn timed<T>(call: impl FnOnce() -> T) -> f64 {
    let now_ms = || std::time::Duration::try_from(clock_gettime(ClockId::ThreadCPUTime)).unwrap().as_secs_f64() * 1000.0;
    let start = now_ms();
    call();
    now_ms() - start
}

/// Lets a recovery pass. The daemons write their files to a real disk.
fn recover(world: &mut World, archive: &mut Archive, instances: &mut InstanceStore, spent: &mut Spent) {
    let end_ms = world.now + RECOVERY_MS;
    while let Some(step) = world.next_step(end_ms) {
        let (Step::Input(node) | Step::Effect(node)) = step else {
            world.take(step);
            continue;
        };
        let mut own = match world.next_effect(node) {
            Some(Output::KeepInstance(change)) => timed(|| instances.keep(change)),
            _ => 0.0,
        };
        // Carrying out an effect is the work of the simulation.
        own += timed(|| world.take(step)) * f64::from(step == Step::Input(node));
        let inputs: Vec<TransitionInput> = std::mem::take(&mut world.daemon_mut(node).unwrap().inputs);
        let saving = inputs.iter().map(|input| timed(|| archive.keep_input(input).unwrap())).sum::<f64>();
        spent.inputs += saving;
        *if world.coordinators() == [node] { &mut spent.coordinator } else { &mut spent.others } += own + saving;
    }
}

fn decisions(world: &mut World) -> f64 {
    let Reply::Metrics { text } = world.ask(1, Request::Metrics) else { panic!("there are no metrics") };
    text.lines().find_map(|line| line.strip_prefix("pengine_decisions_total ")?.parse().ok()).unwrap()
}

fn measure(kind: Kind, resources: usize) {
    // Healthy monitors would cost more in a larger cluster.
    let text = Synthetic { kind, nodes: NODES as usize, resources, state: State::Cold }.cib().replace("\"10s\"", "\"24h\"");
    let mut world =
        Site::of(NODES).off(&(0..NODES).fold(text, |text, at| text.replace(&format!("n{at:03}"), &format!("n{}", at + 1))));
    world.compares_documents = false;
    for node in world.nodes() {
        world.boot(node);
        world.machine_mut(node).memo.cost_as_much_as_real_one();
    }
    world.run_for(120_000);
    let folder = tempfile::tempdir().unwrap();
    let mut archive = Archive::open(folder.path(), 10).unwrap();
    let mut instances = InstanceStore::open(&folder.path().join("agents")).unwrap().0;
    let (mut spent, mut before) = (Spent::default(), 0.0);
    for round in 0..FIRST_FAILURES + FAILURES {
        if round == FIRST_FAILURES {
            (before, spent) = (decisions(&mut world), Spent::default());
        }
        let node = round % NODES + 1;
        let service = world.machine(node).services.keys().nth(round as usize).unwrap().clone();
        world.exit_process(node, &service, ExitKind::Crash);
        recover(&mut world, &mut archive, &mut instances, &mut spent);
        assert_eq!(world.active(&service).len(), 1, "{service} is not recovered");
    }
    let settings = pengine::Settings { now: world.epoch_s(), ..pengine::Settings::default() };
    let plans = timed(|| (0..FAILURES).for_each(|_| drop(pengine::schedule(world.document(1), &settings))));
    let figures = [spent.coordinator, spent.inputs, spent.others / f64::from(NODES - 1), decisions(&mut world) - before, plans];
    let figures = figures.map(|total| format!("{:>14.1}", total / f64::from(FAILURES)));
    println!("{:>12}{resources:>10}{}", format!("{kind:?}"), figures.concat());
}

#[test]
#[ignore = "a measurement, for release builds; docs/performance.md has the command"]
fn of_a_failure() {
    println!("        kind resources   coordinator saving inputs  another node     decisions  a whole plan");
    for kind in [Kind::Primitives, Kind::Groups] {
        [250, 1000, 4000].into_iter().for_each(|resources| measure(kind, resources));
    }
}
