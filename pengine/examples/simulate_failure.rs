//! Asks what a cluster would do if a node were lost, with quorum and without.
//!
//! `cargo run --example simulate_failure`

use std::error::Error;

use pengine::config::{ClusterState, Config, Fencing, Resource};
use pengine::transition::Action;
use pengine::{NodeState, Settings, schedule};

fn main() -> Result<(), Box<dyn Error>> {
    let config = Config::from_crm("node alice\nnode bob\nprimitive web systemd:nginx\nprimitive mail systemd:postfix")?;
    let config = Config::builder().fencing(Fencing::ByCaller).resource(Resource::new("backup").stopped()).update(config.cib())?;
    let lost = ClusterState::default().running("web", "alice").running("mail", "bob").node("alice", NodeState::Lost);

    for quorum in [true, false] {
        let cib = config.in_state(&lost.clone().quorum(quorum))?;
        let actions = schedule(&cib, &Settings::default()).transition().synapses.into_iter().map(|step| step.action.to_action());
        let mut work: Vec<String> =
            actions.filter(|action| matches!(action, Action::Work(_))).map(|action| action.to_string()).collect();
        work.sort();
        println!("quorum {quorum}: {}", work.join(", "));
    }
    Ok(())
}
