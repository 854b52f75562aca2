//! Explains why a resource runs where it does: the score of each node, and what each score is made of.
//!
//! `cargo run --example explain_placement`

use std::error::Error;

use pengine::Settings;
use pengine::config::{ClusterState, Config, Fencing, Node, Resource};
use pengine::explain::explain;

fn main() -> Result<(), Box<dyn Error>> {
    let config = Config::builder()
        .nodes([Node::new("alice").standby(), Node::new("bob"), Node::new("carol")])
        .fencing(Fencing::ByCaller)
        .resource(Resource::new("web"))
        .prefer("web", "carol", 50)
        .build()?;
    let cib = config.in_state(&ClusterState::default().running("web", "alice"))?;

    let explanation = explain(&cib, &Settings::default(), "web", None)?;
    println!("web runs on: {}", explanation.active_on.join(", "));
    println!("web will run on: {}", explanation.assigned_to.as_deref().unwrap_or("no single node"));
    for node in &explanation.nodes {
        println!("{}: score {}", node.node, node.score);
        for part in &node.contributions {
            println!("  {} from {:?} {}", part.score, part.cause, part.id.as_deref().unwrap_or_default());
        }
    }
    // `explanation.to_text()` has all of this in sentences, and more.
    Ok(())
}
