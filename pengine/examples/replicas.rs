//! A web service with one replica in each of three zones. It gets a new version and loses a host to a drain, and two replicas always serve.
//!
//! `cargo run --example replicas`

use std::collections::BTreeSet;
use std::error::Error;

use pengine::config::{Config, Fencing, Node, Resource, secs};
use pengine::controller::{Change, Controller, Event, Loss, Outcome, Time, Work};

const HOSTS: [&str; 6] = ["east1", "east2", "north1", "north2", "west1", "west2"];

struct Fleet {
    cluster: Controller,
    now: Time,
    /// The hosts that run the service. A real orchestrator asks its hosts.
    serving: BTreeSet<String>,
}

impl Fleet {
    fn carry_out(&mut self, work: &Work) -> Outcome {
        match work {
            Work::Monitor { node, .. } => return if self.serving.contains(node) { Outcome::Running } else { Outcome::Stopped },
            Work::Start { node, .. } => self.serving.insert(node.clone()),
            Work::Stop { node, .. } => self.serving.remove(node),
            other => return Outcome::failed(format!("can't {other}")),
        };
        println!("{work}, so {} serve", self.serving.len());
        Outcome::Done
    }

    fn settle(&mut self) -> Result<(), Box<dyn Error>> {
        loop {
            while let Some(job) = self.cluster.poll_job() {
                let outcome = self.carry_out(job.work());
                self.cluster.finish(self.now, job.id(), outcome)?;
            }
            let Some(timeout) = self.cluster.poll_timeout().filter(|_| !self.cluster.is_settled()) else { break };
            self.now = timeout;
            self.cluster.handle(self.now, Event::Tick)?;
        }
        println!("=> web runs on {}", self.cluster.status().running_on("web").join(", "));
        Ok(())
    }

    fn change(&mut self, change: Change) -> Result<(), Box<dyn Error>> {
        self.cluster.apply(self.now, change)?;
        self.settle()
    }
}

fn web(version: u32) -> Resource {
    let web = Resource::new("web").parameter("version", version).needs("memory", 4).monitor(secs(10));
    web.instances(3).spread_over("zone").min_available(2)
}

fn main() -> Result<(), Box<dyn Error>> {
    let hosts = HOSTS.map(|name| Node::new(name).attribute("zone", name.trim_end_matches(['1', '2'])).capacity("memory", 8));
    let config = Config::builder().nodes(hosts).fencing(Fencing::ByCaller).resource(web(1)).build()?;
    let now = Time::from_secs(1_700_000_000);
    let mut fleet = Fleet { cluster: Controller::new(&config, now)?, now, serving: BTreeSet::new() };
    fleet.cluster.handle(now, Event::members(HOSTS, true))?;
    fleet.settle()?;

    fleet.change(Change::update(Config::builder().resource(web(2))))?;
    if let Err(refusal) = fleet.change(Change::need("web", "memory", 9).if_it_survives(Loss::Domain("zone"))) {
        println!("refused: {refusal}");
    }
    fleet.change(Change::standby("east1", true))
}
