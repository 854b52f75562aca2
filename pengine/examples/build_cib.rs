//! Builds a configuration with types, and plans it without a controller.
//!
//! `cargo run --example build_cib` prints each action after those that it waits for.

use std::error::Error;

use pengine::config::{ClusterState, Config, Fencing, Resource, Score};
use pengine::transition::Action;
use pengine::{Settings, petgraph, schedule};

fn main() -> Result<(), Box<dyn Error>> {
    let config = Config::builder()
        .nodes(["alice", "bob"])
        .fencing(Fencing::ByCaller)
        .resources(["address", "web", "database"].map(Resource::new))
        .colocate("web", "address", Score::MUST)
        .order("address", "web")
        .build()?;
    let cib = config.in_state(&ClusterState::default())?;

    let graph = schedule(&cib, &Settings::default()).transition().to_graph();
    for step in petgraph::algo::toposort(&graph, None).map_err(|_| "the actions wait for each other")? {
        // The other actions call no agent.
        if let Action::Work(work) = &graph[step] {
            println!("{work}");
        }
    }
    Ok(())
}
