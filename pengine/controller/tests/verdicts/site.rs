//! Runs the jobs of a controller on the simulated machines, and remembers what the agents have seen and done.

use std::collections::{BTreeMap, BTreeSet};

use pengine::config::secs;
use pengine::transition::Work;
use pengine_controller::{Controller, Event, Job, Outcome, Time};

use super::layout::{LONGEST_INTERVAL, NODES};
use pengine_test_world::{Machines, World};

/// Longer than any pause between two attempts, in seconds.
const PATIENCE: u64 = 150;

/// A primitive and a node.
pub type Place = (String, String);

/// What has happened during a step.
#[derive(Default)]
pub struct Diary {
    pub done: Vec<Work>,
    /// The failed actions of resource agents.
    pub failed: Vec<Work>,
    pub has_failed_fencing: bool,
    /// The primitives that an agent has found changed behind the cluster's back.
    pub discovered: Vec<String>,
}

pub struct Site {
    pub world: World,
    pub online: BTreeSet<String>,
    /// The nodes that are gone, and not known to be off.
    pub lost: BTreeSet<String>,
    /// The nodes whose last fencing has failed.
    pub unfenced: BTreeSet<String>,
    pub is_device_broken: bool,
    pub has_ticket: bool,
    /// The active instances, as their agents last saw them. The cluster can't know more.
    pub seen: BTreeMap<Place, Outcome>,
    /// The parameter that each instance was started with.
    pub ports: BTreeMap<Place, String>,
    /// The failures that nobody has cleaned up.
    pub failures: BTreeSet<Place>,
    /// The instances that were told to restart, and have not stopped since.
    pub restarts: BTreeSet<Place>,
    pub diary: Diary,
}

impl Site {
    pub fn new(cluster: Controller, now: Time) -> Self {
        let mut site = Self {
            world: World { jobs: 0, cluster, now, machines: Machines::default() },
            online: NODES.map(str::to_owned).into(),
            lost: BTreeSet::new(),
            unfenced: BTreeSet::new(),
            is_device_broken: false,
            has_ticket: false,
            seen: BTreeMap::new(),
            ports: BTreeMap::new(),
            failures: BTreeSet::new(),
            restarts: BTreeSet::new(),
            diary: Diary::default(),
        };
        site.report_members();
        site
    }

    pub fn has_quorum(&self) -> bool {
        self.online.len() > 1
    }

    pub fn awaits_fencing(&self) -> bool {
        !self.lost.is_empty() || !self.unfenced.is_empty()
    }

    pub fn report_members(&mut self) {
        self.world.tell(Event::members(&self.online, self.has_quorum()));
    }

    pub fn switch_off(&mut self, node: &str) {
        self.world.machines.active.retain(|(_, own), _| own != node);
        self.seen.retain(|(_, own), _| own != node);
        self.lost.remove(node);
        self.unfenced.remove(node);
        if self.online.remove(node) {
            self.report_members();
        }
    }

    fn fence(&mut self, job: &Job) {
        let outcome = if self.is_device_broken { Outcome::failed("broken") } else { Outcome::Done };
        self.world.cluster.finish(self.world.now, job.id(), outcome).unwrap();
        if self.is_device_broken {
            self.diary.has_failed_fencing = true;
            self.unfenced.insert(job.work().node().to_owned());
        } else {
            self.diary.done.push(job.work().clone());
            self.switch_off(job.work().node());
        }
    }

    fn call_agent(&mut self, job: &Job) {
        let (work, machines) = (job.work(), &mut self.world.machines);
        let place = (work.resource().unwrap().to_owned(), work.node().to_owned());
        let was_active = machines.active.contains_key(&place);
        if machines.active.get(&place) != self.seen.get(&place) && !matches!(work, Work::Stop { .. }) {
            self.diary.discovered.push(place.0.clone());
            self.failures.insert(place.clone());
        }
        let outcome = machines.carry_out(work);
        if matches!(outcome, Outcome::Failed(_)) {
            self.diary.failed.push(work.clone());
            self.failures.insert(place.clone());
        } else if outcome == Outcome::Done {
            self.diary.done.push(work.clone());
        }
        if !was_active {
            self.restarts.remove(&place);
            self.ports.insert(place.clone(), job.parameter("port").unwrap_or_default().to_owned());
        }
        match machines.active.get(&place) {
            Some(found) => self.seen.insert(place, found.clone()),
            None => self.seen.remove(&place),
        };
        self.world.cluster.finish(self.world.now, job.id(), outcome).unwrap();
    }

    fn do_jobs(&mut self) {
        for _ in 0..2000 {
            match self.world.cluster.poll_job() {
                Some(job) if matches!(job.work(), Work::Fence { .. }) => self.fence(&job),
                Some(job) => self.call_agent(&job),
                None => return,
            }
        }
        panic!("the jobs don't end");
    }

    fn run(&mut self, seconds: u64, mut is_done: impl FnMut(&mut Self) -> bool) -> bool {
        let end = self.world.now + secs(seconds);
        loop {
            self.do_jobs();
            let is_done = is_done(self);
            if is_done || self.world.now >= end {
                return is_done;
            }
            self.world.wait_until(self.world.cluster.poll_timeout().map_or(end, |next| next.min(end)));
        }
    }

    /// Returns false after a timeout.
    pub fn run_until(&mut self, is_done: impl FnMut(&mut Self) -> bool) -> bool {
        self.run(PATIENCE, is_done)
    }

    pub fn run_for(&mut self, seconds: u64) {
        self.run(seconds, |_| false);
    }

    /// Gives the monitors time to notice what has changed.
    pub fn run_monitors(&mut self) {
        self.run(LONGEST_INTERVAL + 1, |site| site.seen == site.world.machines.active);
    }

    /// Runs until no action that can succeed is on its way. Returns false if the cluster keeps trying.
    pub fn come_to_rest(&mut self) -> bool {
        self.run_until(|site| site.world.cluster.is_settled() || site.diary.has_failed_fencing)
    }
}
