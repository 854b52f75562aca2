//! Prints the CPU time that the daemons of a cluster need for each resource that fails and is recovered.
//!
//!     cargo bench -p pengined --bench failures -- [KIND] [NODES [RESOURCES...]]

mod cluster;
mod cpu_time;

use cluster::{Cluster, Spent};
use pengine_benches::{Kind, State, Synthetic};

/// The number of nodes, unless the command line says another one.
const NODES: usize = 3;
/// The numbers of resources, unless the command line says others.
const RESOURCES: [usize; 3] = [250, 1000, 4000];
/// How many resources fail, one after the other.
const FAILURES: u32 = 40;

fn main() {
    // Cargo adds an option for benches.
    let numbers: Vec<usize> = std::env::args().skip(1).filter_map(|argument| argument.parse().ok()).collect();
    let kind = std::env::args().find_map(|argument| argument.parse().ok()).unwrap_or(Kind::Primitives);
    let (nodes, resources) = match numbers.split_first() {
        Some((&nodes, resources)) if nodes > 0 => (nodes, resources),
        _ => (NODES, &[][..]),
    };
    let resources = if resources.is_empty() { &RESOURCES[..] } else { resources };
    println!("Milliseconds of CPU time for each failed resource, {nodes} nodes.");
    println!("resources  coordinator  of it saving inputs  each other node  decisions  a whole plan");
    for &count in resources {
        if let Err(error) = measure(kind, nodes, count) {
            eprintln!("{count} resources: {error}");
        }
    }
}

fn measure(kind: Kind, nodes: usize, resources: usize) -> Result<(), Box<dyn std::error::Error>> {
    let configuration = Synthetic { kind, nodes, resources, state: State::Cold }.cib();
    let mut cluster = Cluster::start(nodes, &configuration)?;
    // The first failures fill caches.
    (0..3).for_each(|_| cluster.fail_next());
    // Asking for the number of decisions takes time, too.
    let decisions = cluster.decisions();
    cluster.spent = Spent::default();
    (0..FAILURES).for_each(|_| cluster.fail_next());
    let each = |milliseconds: f64| milliseconds / f64::from(FAILURES);
    let Spent { coordinator, inputs, others } = cluster.spent;
    println!(
        "{resources:>9}  {:>11.1}  {:>19.1}  {:>15.1}  {:>9.1}  {:>12.1}",
        each(coordinator),
        each(inputs),
        each(others) / (nodes.max(2) - 1) as f64,
        each(cluster.decisions() - decisions),
        cluster.planning_ms(),
    );
    Ok(())
}
