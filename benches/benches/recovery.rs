//! Measures the plans for one failed resource in a cluster with capacities, beside a plan for all resources. Prints the table in
//! `README.md`.

use std::error::Error;
use std::time::Duration;

use pengine::simulate::{Injections, SessionOptions, simulate};
use pengine::{Cib, Planner, Settings, Snapshot, schedule};
use pengine_benches::{Kind, State, Synthetic};
use rustix::time::{ClockId, clock_gettime};

const NODES: usize = 16;
const RESOURCES: usize = 4000;
/// So many resources fail, one after the other.
const FAILURES: usize = 5;
const NOW: i64 = 1_700_000_100;

fn main() -> Result<(), Box<dyn Error>> {
    println!("| kind | stickiness | the recovery | the plan after it | a whole plan | recovery ÷ whole |");
    println!("|---|---|---|---|---|---|");
    for (name, stickiness) in [("prim", 0), ("prim", 100), ("group", 100), ("mixed", 100)] {
        let cluster = Synthetic { kind: name.parse::<Kind>()?, nodes: NODES, resources: RESOURCES, state: State::Warm };
        let [recovery, after, whole] = measure(Cib::parse(cluster.cib_with_capacities("balanced", stickiness))?)?;
        println!("| {name} | {stickiness} | {recovery:.1} | {after:.1} | {whole:.0} | {:.3} |", recovery / whole);
    }
    Ok(())
}

/// The mean times of the planner for a failure and after its recovery, and of a whole plan for the failure.
fn measure(mut cib: Cib) -> Result<[f64; 3], Box<dyn Error>> {
    let (mut planner, settings) = (Planner::default(), Settings { now: NOW, ..Settings::default() });
    let status = Snapshot::read(&cib, &settings).status();
    let primitives = status.primitives();
    let places = primitives.iter().flat_map(|primitive| primitive.nodes.iter().map(|node| (&primitive.name, &node.name)));
    let failures: Vec<String> = places.map(|(name, node)| format!("{name}_monitor_10000@{node}=7")).collect();
    planner.schedule(&mut cib, &settings);
    let mut sums = [0.0; 3];
    for failure in failures.iter().step_by(failures.len().div_ceil(FAILURES)) {
        let injections = Injections { operations: vec![failure.clone()], ..Injections::default() };
        cib = simulate(cib, &SessionOptions { injections, quiet: true, real_now: NOW, ..SessionOptions::default() })?.cib;
        sums[0] += milliseconds(|| planner.schedule(&mut cib, &settings).transition());
        sums[2] += milliseconds(|| schedule(&cib, &settings).transition());
        cib = simulate(cib, &SessionOptions { execute: true, quiet: true, real_now: NOW, ..SessionOptions::default() })?.cib;
        sums[1] += milliseconds(|| planner.schedule(&mut cib, &settings).transition());
    }
    Ok(sums.map(|sum| sum / FAILURES as f64))
}

/// The CPU time of some work, which other programs on the machine hardly change.
fn milliseconds<T>(work: impl FnOnce() -> T) -> f64 {
    let used = || Duration::try_from(clock_gettime(ClockId::ProcessCPUTime)).unwrap_or_default();
    let begin = used();
    std::hint::black_box(work());
    used().saturating_sub(begin).as_secs_f64() * 1e3
}
