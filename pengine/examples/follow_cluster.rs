//! Runs the configuration of a CIB file: starts its resources, lets one fail, and recovers it.
//!
//! `cargo run --example follow_cluster [FILE]`. All work of this cluster succeeds at once.

use std::collections::BTreeMap;
use std::error::Error;
use std::{env, fs};

use pengine::Cib;
use pengine::config::Config;
use pengine::controller::{Controller, Event, Outcome, Time, Work};

const SAMPLE: &str = include_str!("../../fixtures/web-standby/cib.xml");

fn main() -> Result<(), Box<dyn Error>> {
    let text = env::args().nth(1).map_or_else(|| Ok(SAMPLE.to_owned()), fs::read_to_string)?;
    let now = Time::from_secs(1_700_000_000);
    let mut cluster = Controller::new(&Config::from_cib(&Cib::parse(text)?)?, now)?;
    let mut active = BTreeMap::new();

    println!("All nodes come online:");
    cluster.handle(now, Event::members(cluster.status().nodes.iter().map(|node| &node.name), true))?;
    carry_out(&mut cluster, &mut active, now)?;

    if let Some((resource, node)) = active.keys().next_back().cloned() {
        println!("{resource} fails on {node}:");
        cluster.handle(now, Event::Failed { resource, node })?;
        carry_out(&mut cluster, &mut active, now)?;
    }
    Ok(())
}

/// Does all jobs. `active` has what a monitor finds, by resource and node.
fn carry_out(
    cluster: &mut Controller,
    active: &mut BTreeMap<(String, String), Outcome>,
    now: Time,
) -> Result<(), Box<dyn Error>> {
    while let Some(job) = cluster.poll_job() {
        let place = (job.work().resource().unwrap_or_default().to_owned(), job.work().node().to_owned());
        let found = active.get(&place).cloned().unwrap_or(Outcome::Stopped);
        match job.work() {
            Work::Monitor { .. } => {
                cluster.finish(now, job.id(), found)?;
                continue;
            }
            Work::Start { .. } | Work::Demote { .. } | Work::MigrateFrom { .. } => drop(active.insert(place, Outcome::Running)),
            Work::Promote { .. } => drop(active.insert(place, Outcome::Promoted)),
            Work::Stop { .. } | Work::MigrateTo { .. } => drop(active.remove(&place)),
            _ => {}
        }
        println!("  {job}");
        cluster.finish(now, job.id(), Outcome::Done)?;
    }
    Ok(())
}
