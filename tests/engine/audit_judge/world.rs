//! The timing and the attributes that an audit assumes, around a real controller. What runs on the machines is the truth, whatever the controller believes.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use pengine::NodeState;
use pengine::audit::Scenario;
use pengine::config::Config;
use pengine::transition::Work;
use pengine_controller::{Change, Event, Job, Outcome, Time};
use pengine_testing::plots::Plot;

/// A service and a node.
type Place = (String, String);

/// Enough for several monitors, and for retries.
const A_WHILE: Duration = Duration::from_secs(60);
/// The default of `cluster-recheck-interval`.
const RECHECK: Duration = Duration::from_secs(15 * 60);

#[derive(Clone)]
pub struct World {
    pub base: pengine_test_world::World,
    nodes: usize,
    online: BTreeSet<String>,
    behind: Option<&'static str>,
    /// What has started since the last scenario began.
    pub started: BTreeSet<Place>,
    /// The values of `pingd` that wait for the end of their dampening.
    dampened: BTreeMap<String, bool>,
    /// A service that ends its work only when all others have ended theirs.
    pub slow: Option<&'static str>,
}

impl World {
    /// A cluster that has come to rest.
    pub fn at_rest(plot: &Plot, config: &Config, now: Time) -> Self {
        let mut world = Self {
            base: pengine_test_world::World::at(config, now),
            nodes: plot.nodes.len(),
            online: plot.nodes.iter().map(|&node| node.to_owned()).collect(),
            behind: plot.behind,
            started: BTreeSet::new(),
            dampened: BTreeMap::new(),
            slow: None,
        };
        world.base.machines.allows_twice = true;
        world.tell_members();
        world.run();
        if let Some(node) = plot.absent {
            world.base.tell(Event::Leaving { node: node.to_owned() });
            world.run();
            world.switch_off(&[node]);
            world.run();
        }
        world
    }

    /// A copy of the cluster after a scenario.
    pub fn after(&self, scenario: &Scenario) -> Self {
        let mut world = Self { started: BTreeSet::new(), ..self.clone() };
        world.base.machines.log.clear();
        match scenario {
            Scenario::NodeFailure { node } => world.switch_off(&[node]),
            Scenario::DomainFailure { nodes, .. } => world.switch_off(&Vec::from_iter(nodes.iter().map(String::as_str))),
            Scenario::PairFailure { nodes: [one, other] } => world.switch_off(&[one, other]),
            Scenario::Standby { node } => world.base.cluster.apply(world.base.now, Change::standby(node, true)).unwrap(),
            Scenario::QuorumLoss => world.base.tell(Event::members(&self.online, false)),
            Scenario::ResourceFailure { service, node, .. } => world.spoil(service, node),
            Scenario::StopFailure { service, node, .. } => {
                world.base.machines.broken.insert(format!("stop {service} on {node}"));
                world.report_failure(service, node);
            }
            Scenario::StartFailure { service } => {
                world.base.machines.broken.extend(self.online.iter().map(|node| format!("start {service} on {node}")));
                self.nodes_of(service).iter().for_each(|node| world.report_failure(service, node));
            }
        }
        world.run();
        world
    }

    /// The cluster after its regular checks have found nothing more to do. Some plans lead to another one, which nothing asks for.
    pub fn after_rechecks(mut self) -> Self {
        for _ in 0..10 {
            let done = self.base.machines.log.len();
            self.base.now += RECHECK;
            self.base.tell(Event::Tick);
            self.run_for(Duration::ZERO);
            if self.base.machines.log.len() == done {
                break;
            }
            self.run();
        }
        self
    }

    /// Gives a node a promotion score that no stop removes.
    pub fn set_score(&mut self, service: &str, node: &str) {
        self.base.tell(Event::promotion_score(service, node, Some(1000)));
        self.run();
    }

    /// The nodes where a service does its work.
    pub fn nodes_of(&self, service: &str) -> BTreeSet<&str> {
        self.places(service, &[Outcome::Running, Outcome::Promoted])
    }

    pub fn primaries(&self, service: &str) -> BTreeSet<&str> {
        self.places(service, &[Outcome::Promoted])
    }

    pub fn services(&self) -> BTreeSet<&str> {
        self.base.machines.active.keys().map(|(service, _)| service.as_str()).collect()
    }

    fn places(&self, service: &str, states: &[Outcome]) -> BTreeSet<&str> {
        let found = self.base.machines.active.iter().filter(|((own, _), state)| own == service && states.contains(state));
        found.map(|((_, node), _)| node.as_str()).collect()
    }

    fn spoil(&mut self, service: &str, node: &str) {
        self.base.machines.active.insert((service.to_owned(), node.to_owned()), Outcome::failed("it hangs"));
    }

    /// Makes the cluster recover a service, with or without a monitor.
    fn report_failure(&mut self, service: &str, node: &str) {
        self.spoil(service, node);
        self.base.tell(Event::Failed { resource: service.to_owned(), node: node.to_owned() });
    }

    fn switch_off(&mut self, nodes: &[&str]) {
        self.base.machines.active.retain(|(_, node), _| !nodes.contains(&node.as_str()));
        self.online.retain(|node| !nodes.contains(&node.as_str()));
        self.tell_members();
    }

    /// Corosync's votes, with `two_node` for two nodes.
    fn tell_members(&mut self) {
        let quorum = self.online.len() * 2 > self.nodes || self.nodes == 2 && self.online.len() == 1;
        self.base.tell(Event::members(&self.online, quorum));
    }

    fn run(&mut self) {
        self.run_for(A_WHILE);
    }

    fn run_for(&mut self, time: Duration) {
        let end = self.base.now + time;
        let (slow_service, mut late) = (self.slow, Vec::<Job>::new());
        for _ in 0..100_000 {
            let is_slow = |job: &Job| slow_service.is_some() && job.work().resource() == slow_service;
            let (slow, mut jobs): (Vec<Job>, Vec<Job>) = std::iter::from_fn(|| self.base.cluster.poll_job()).partition(is_slow);
            late.extend(slow);
            if jobs.is_empty() {
                jobs = std::mem::take(&mut late);
                jobs.retain(|job| self.base.cluster.open_jobs().any(|open| open.id() == job.id()));
            }
            if !jobs.is_empty() {
                self.finish_together(&jobs);
            } else if !self.dampened.is_empty() {
                self.end_dampening();
            } else if self.base.now < end {
                self.base.now = self.base.cluster.poll_timeout().map_or(end, |next| next.min(end));
                self.base.tell(Event::Tick);
            } else {
                return;
            }
        }
        panic!("the jobs don't end");
    }

    /// All jobs take the same time. The controller hears the bad news first, so it starts nothing for the good ones.
    fn finish_together(&mut self, jobs: &[Job]) {
        let mut results: Vec<(&Job, Outcome)> = jobs.iter().map(|job| (job, self.carry_out(job.work()))).collect();
        results.sort_by_key(|(_, outcome)| !matches!(outcome, Outcome::Failed(_)));
        // It takes longer to fail than to dampen. So it does to start or stop a database.
        let sets_score =
            |job: &Job| matches!(job.work(), Work::Start { resource, .. } | Work::Stop { resource, .. } if resource == "db");
        if matches!(results.first(), Some((_, Outcome::Failed(_)))) || jobs.iter().any(sets_score) {
            self.end_dampening();
        }
        let (fencings, others): (Vec<_>, Vec<_>) =
            results.into_iter().partition(|(job, _)| matches!(job.work(), Work::Fence { .. }));
        others.into_iter().for_each(|(job, outcome)| self.base.cluster.finish(self.base.now, job.id(), outcome).unwrap());
        // A node is gone before the device says so.
        if !fencings.is_empty() {
            self.switch_off(&fencings.iter().map(|(job, _)| job.work().node()).collect::<Vec<_>>());
        }
        for (job, outcome) in fencings {
            if self.base.cluster.open_jobs().any(|open| open.id() == job.id()) {
                self.base.cluster.finish(self.base.now, job.id(), outcome).unwrap();
            }
        }
    }

    fn carry_out(&mut self, work: &Work) -> Outcome {
        let place = (work.resource().unwrap_or_default().to_owned(), work.node().to_owned());
        let outcome = self.base.machines.carry_out(work);
        match work {
            _ if outcome != Outcome::Done => {}
            Work::Start { .. } => {
                self.set_attributes(&place, true);
                self.started.insert(place);
            }
            Work::Stop { .. } => self.set_attributes(&place, false),
            // A demotion repairs a primary, unless the service is beyond repair.
            Work::Demote { resource, node, .. } if self.base.machines.broken.contains(&format!("stop {resource} on {node}")) => {
                self.spoil(resource, node)
            }
            _ => {}
        }
        outcome
    }

    fn set_attributes(&mut self, (service, node): &Place, runs: bool) {
        if service == "db" {
            self.base.tell(Event::promotion_score("db", node, (runs && self.behind != Some(node)).then_some(1000)));
        } else if service == "net" {
            self.dampened.insert(node.clone(), runs);
        }
    }

    /// A restart is shorter than the dampening, so the cluster hears only the last value.
    fn end_dampening(&mut self) {
        for (node, is_connected) in std::mem::take(&mut self.dampened) {
            if self.base.cluster.status().nodes.iter().any(|at| at.name == node && at.state == NodeState::Online) {
                self.base.tell(Event::Attribute { node, name: "pingd".to_owned(), value: is_connected.then(|| "1".to_owned()) });
            }
        }
    }
}
