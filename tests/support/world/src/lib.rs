//! Simulated machines around a controller. They panic if a job would do harm.
#![allow(missing_docs, clippy::unwrap_used, clippy::panic)]

pub mod yard;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use pengine::config::{Config, ConfigBuilder, Fencing, Resource, secs};
use pengine::transition::Work;
use pengine_controller::{Change, Controller, Event, Job, Notice, Outcome, Time};

pub const NODES: [&str; 3] = ["a", "b", "c"];

/// Three nodes that the caller fences.
pub fn three() -> ConfigBuilder {
    Config::builder().nodes(NODES).fencing(Fencing::ByCaller)
}

pub fn vm(name: &str) -> Resource {
    Resource::new(name).monitor(secs(10))
}

/// What really runs. Only resources whose names begin with `disk` may run on several nodes.
#[derive(Debug, Default, Clone)]
pub struct Machines {
    /// Any resource may run, or be promoted, on several nodes. The caller judges that itself.
    pub allows_twice: bool,
    pub active: BTreeMap<(String, String), Outcome>,
    /// The work that fails, as text.
    pub broken: BTreeSet<String>,
    /// All work that is no monitor, as text.
    pub log: Vec<String>,
}

impl Machines {
    pub fn nodes_of(&self, resource: &str) -> Vec<&str> {
        let places = self.active.range((resource.to_owned(), String::new())..).map(|(place, _)| place);
        places.take_while(|(own, _)| own == resource).map(|(_, node)| node.as_str()).collect()
    }

    pub fn primaries(&self, resource: &str) -> Vec<&str> {
        let promoted = self.active.iter().filter(|((own, _), found)| own == resource && **found == Outcome::Promoted);
        promoted.map(|((_, node), _)| node.as_str()).collect()
    }

    pub fn crash(&mut self, resource: &str, node: &str) {
        self.active.remove(&(resource.to_owned(), node.to_owned()));
    }

    pub fn carry_out(&mut self, work: &Work) -> Outcome {
        let resource = work.resource().unwrap_or_default();
        let place = (resource.to_owned(), work.node().to_owned());
        if !matches!(work, Work::Monitor { .. }) {
            self.log.push(work.to_string());
        }
        if !self.broken.is_empty() && self.broken.contains(&work.to_string()) {
            return Outcome::failed("broken");
        }
        match work {
            Work::Monitor { .. } => return self.active.get(&place).cloned().unwrap_or(Outcome::Stopped),
            Work::Start { .. } => {
                let is_alone = self.nodes_of(resource).iter().all(|node| *node == work.node());
                assert!(self.allows_twice || is_alone || resource.starts_with("disk"), "active twice: {:#?}", self.log);
                self.active.insert(place, Outcome::Running);
            }
            Work::MigrateTo { target, .. } => match self.active.remove(&place) {
                Some(found) => drop(self.active.insert((place.0, target.clone()), found)),
                None => return Outcome::failed("it doesn't run"),
            },
            Work::MigrateFrom { .. } | Work::Promote { .. } if !self.active.contains_key(&place) => {
                return Outcome::failed("it doesn't run");
            }
            Work::Promote { .. } => {
                assert!(
                    self.allows_twice || self.primaries(resource).iter().all(|node| *node == work.node()),
                    "promoted twice: {:#?}",
                    self.log
                );
                self.active.insert(place, Outcome::Promoted);
            }
            Work::Demote { .. } => drop(self.active.entry(place).and_modify(|found| *found = Outcome::Running)),
            Work::Stop { .. } => drop(self.active.remove(&place)),
            Work::Fence { node, .. } => self.active.retain(|(_, own), _| own != node),
            _ => {}
        }
        Outcome::Done
    }
}

/// A controller whose jobs end at once.
#[derive(Debug, Clone)]
pub struct World {
    pub cluster: Controller,
    pub now: Time,
    pub machines: Machines,
    /// How many jobs have ended.
    pub jobs: usize,
}

impl World {
    /// A cluster that has heard nothing yet.
    pub fn new(config: &Config) -> Self {
        Self::at(config, Time::from_secs(1_700_000_000))
    }

    pub fn at(config: &Config, now: Time) -> Self {
        Self { cluster: Controller::new(config, now).unwrap(), now, machines: Machines::default(), jobs: 0 }
    }

    /// A cluster that has started everything on its three nodes.
    pub fn running(config: ConfigBuilder) -> Self {
        let mut world = Self::new(&config.build().unwrap());
        world.after(Event::members(NODES, true));
        world
    }

    pub fn tell(&mut self, event: Event) {
        self.cluster.handle(self.now, event).unwrap();
    }

    /// The work that follows from an event.
    pub fn after(&mut self, event: Event) -> Vec<String> {
        self.tell(event);
        self.settle()
    }

    /// The work that follows from a change. It must be what the preview has said, unless something is broken.
    pub fn change(&mut self, change: Change) -> Vec<String> {
        let preview = self.cluster.preview(&change).unwrap();
        self.cluster.apply(self.now, change).unwrap();
        let work = self.settle();
        if self.machines.broken.is_empty() {
            assert_eq!(preview.work.iter().map(Work::to_string).collect::<Vec<_>>(), work);
            assert_eq!(preview.status, self.cluster.status());
        }
        work
    }

    pub fn finish(&mut self, job: &Job) {
        self.jobs += 1;
        self.cluster.finish(self.now, job.id(), self.machines.carry_out(job.work())).unwrap();
    }

    /// Does all jobs before this one, and returns it.
    pub fn until(&mut self, work: &str) -> Job {
        for _ in 0..1000 {
            match self.cluster.poll_job() {
                Some(job) if job.to_string() == work => return job,
                Some(job) => self.finish(&job),
                None => self.wait_until(self.cluster.poll_timeout().unwrap()),
            }
        }
        panic!("no '{work}' after {:?}", self.machines.log)
    }

    fn do_jobs(&mut self) {
        for _ in 0..1_000_000 {
            let Some(job) = self.cluster.poll_job() else { return };
            self.finish(&job);
        }
        panic!("the jobs don't end: {:?}", self.machines.log)
    }

    pub fn wait_until(&mut self, time: Time) {
        self.now = time;
        self.tell(Event::Tick);
    }

    /// Runs until the cluster has settled, and returns the work since the last call.
    pub fn settle(&mut self) -> Vec<String> {
        for _ in 0..1000 {
            self.do_jobs();
            if self.cluster.is_settled() {
                return std::mem::take(&mut self.machines.log);
            }
            self.wait_until(self.cluster.poll_timeout().unwrap());
        }
        panic!("the cluster doesn't settle: {:?}", self.machines.log)
    }

    /// Runs for some time, and returns the work since the last call.
    pub fn run_for(&mut self, time: Duration) -> Vec<String> {
        let end = self.now + time;
        while self.now < end {
            self.do_jobs();
            self.wait_until(self.cluster.poll_timeout().map_or(end, |next| next.min(end)));
        }
        self.do_jobs();
        std::mem::take(&mut self.machines.log)
    }

    /// The notices that don't only repeat the log of the machines.
    pub fn notices(&mut self) -> Vec<String> {
        let all = std::iter::from_fn(|| self.cluster.poll_notice());
        all.filter(|notice| !notice.is_routine() && !matches!(notice, Notice::Fenced { .. }))
            .map(|notice| notice.to_string())
            .collect()
    }
}

pub const NOTHING: [&str; 0] = [];
