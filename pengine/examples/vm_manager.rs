//! A VM manager with high availability. Its hosts are simulated: one can't start a VM, and later another one loses power.
//!
//! `cargo run --example vm_manager`

use std::collections::BTreeMap;
use std::error::Error;

use pengine::config::{Config, Fencing, Node, Promotion, Resource, Score, promote, promoted, secs, start};
use pengine::controller::{Controller, Event, Outcome, Time, Work};

/// What runs where. A real manager asks its hypervisors.
#[derive(Default)]
struct Hosts(BTreeMap<(String, String), Outcome>);

impl Hosts {
    fn carry_out(&mut self, work: &Work) -> Outcome {
        let place = (work.node().to_owned(), work.resource().unwrap_or_default().to_owned());
        match work {
            Work::Monitor { .. } => return self.0.get(&place).cloned().unwrap_or(Outcome::Stopped),
            Work::Start { resource, node, .. } if resource == "vm" && node == "a" => return Outcome::failed("no such image"),
            Work::Start { .. } | Work::Demote { .. } | Work::MigrateFrom { .. } => drop(self.0.insert(place, Outcome::Running)),
            Work::Promote { .. } => drop(self.0.insert(place, Outcome::Promoted)),
            Work::Stop { .. } | Work::MigrateTo { .. } => drop(self.0.remove(&place)),
            Work::Fence { node, .. } => self.0.retain(|(host, _), _| host != node),
            other => return Outcome::failed(format!("can't {other}")),
        }
        println!("{work}");
        Outcome::Done
    }
}

/// Does all jobs until the cluster has settled. A real manager runs them side by side, and sleeps until the timeout.
fn settle(cluster: &mut Controller, hosts: &mut Hosts, now: &mut Time) -> Result<(), Box<dyn Error>> {
    loop {
        while let Some(job) = cluster.poll_job() {
            cluster.finish(*now, job.id(), hosts.carry_out(job.work()))?;
            std::iter::from_fn(|| cluster.poll_notice()).for_each(|notice| println!("! {notice}"));
        }
        let Some(timeout) = cluster.poll_timeout().filter(|_| !cluster.is_settled()) else { break };
        *now = timeout;
        cluster.handle(*now, Event::Tick)?;
    }
    println!("=> vm runs on {}", cluster.status().running_on("vm").join(", "));
    Ok(())
}

fn main() -> Result<(), Box<dyn Error>> {
    let config = Config::builder()
        .nodes(["a", "b", "c"].map(|name| Node::new(name).capacity("memory", 16)))
        .fencing(Fencing::ByCaller)
        .resource(Resource::new("disk").promotable(Promotion::Anywhere).monitor(secs(10)))
        .resource(Resource::new("vm").needs("memory", 4).monitor(secs(10)))
        .colocate("vm", promoted("disk"), Score::MUST)
        .order(promote("disk"), start("vm"))
        .prefer("vm", "a", 100)
        .prefer("vm", "b", 50)
        .build()?;
    let (mut hosts, mut now) = (Hosts::default(), Time::from_secs(1_700_000_000));
    let mut cluster = Controller::new(&config, now)?;

    cluster.handle(now, Event::members(["a", "b", "c"], true))?;
    settle(&mut cluster, &mut hosts, &mut now)?;

    cluster.handle(now, Event::members(["a", "c"], true))?;
    settle(&mut cluster, &mut hosts, &mut now)
}
