//! Simulated hosts. They know what really runs, whatever the controller believes.

use std::collections::BTreeMap;
use std::time::Duration;

use fastrand::Rng;
use pengine::config::{ConfigBuilder, secs};
use pengine::transition::Work;
use pengine_controller::{Change, Controller, Error, Event, Job, JobId, Outcome, Time};

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Phase {
    Starting,
    Running,
    Primary,
    Stopping,
}

#[derive(Default, Clone)]
pub struct Host {
    /// A host that is no member goes on running its processes until it is fenced.
    pub member: bool,
    pub procs: BTreeMap<String, Phase>,
}

pub type Hosts = BTreeMap<String, Host>;
pub type Fault = Box<dyn FnMut(&Work) -> Option<Outcome>>;
/// It sees each job that is no monitor, before the job begins.
pub type Watcher<'a> = &'a mut dyn FnMut(&Hosts, &Work);

pub struct Sim {
    pub controller: Controller,
    pub now: Time,
    pub hosts: Hosts,
    /// Each host that joins says what it runs.
    pub sends_inventories: bool,
    /// How many probes there were.
    pub probes: usize,
    trace: Vec<Work>,
    /// The notifications that were sent. A test that wants them sets this to an empty list.
    pub notifications: Option<Vec<Job>>,
    /// These override how long a job takes, and how it ends.
    pub delay: fn(&Work) -> Option<Duration>,
    pub fault: Fault,
    queue: BTreeMap<(Time, JobId), Job>,
    busy: usize,
    rng: Rng,
}

fn is_recurring(work: &Work) -> bool {
    matches!(work, Work::Monitor { interval: Some(_), .. })
}

impl Sim {
    /// The hosts already run these resources. Nothing has been probed yet.
    pub fn cold(config: ConfigBuilder, running: &[(&str, &str)]) -> Self {
        let (config, now) = (config.build().unwrap_or_else(|error| panic!("{error}")), Time::from_secs(1_700_000_000));
        let mut hosts: Hosts =
            config.nodes().map(|node| (node.name().to_owned(), Host { member: true, ..Host::default() })).collect();
        for (resource, host) in running {
            hosts.get_mut(*host).unwrap().procs.insert((*resource).to_owned(), Phase::Running);
        }
        let mut sim = Self {
            sends_inventories: config.cib().root().descendants().any(|pair| pair.attr("name") == Some("probe-by-inventory")),
            controller: Controller::new(&config, now).unwrap(),
            now,
            hosts,
            probes: 0,
            trace: Vec::new(),
            notifications: None,
            delay: |_| None,
            fault: Box::new(|_| None),
            queue: BTreeMap::new(),
            busy: 0,
            rng: Rng::with_seed(7),
        };
        sim.report_members();
        sim
    }

    pub fn with(config: ConfigBuilder, running: &[(&str, &str)]) -> Self {
        let mut sim = Self::cold(config, running);
        assert!(sim.settle(), "the start doesn't settle");
        sim.trace.clear();
        sim
    }

    pub fn new(config: ConfigBuilder) -> Self {
        Self::with(config, &[])
    }

    pub fn apply(&mut self, change: Change) -> Result<(), Error> {
        self.controller.apply(self.now, change)
    }

    pub fn event(&mut self, event: Event) -> Result<(), Error> {
        self.controller.handle(self.now, event)
    }

    /// Tells a new controller of all hosts.
    pub fn report_members(&mut self) {
        self.report_joining(|_| true);
    }

    fn report_joining(&mut self, joins: impl Fn(&str) -> bool) {
        let members = || self.hosts.iter().filter(|(_, host)| host.member);
        let mut events = vec![Event::members(members().map(|(name, _)| name), true)];
        let joining = members().filter(|(name, _)| self.sends_inventories && joins(name));
        events.extend(joining.map(|(name, host)| Event::inventory(name, host.procs.keys())));
        for event in events {
            self.event(event).unwrap();
        }
    }

    pub fn set_member(&mut self, host: &str, member: bool) {
        self.hosts.entry(host.to_owned()).or_default().member = member;
        if !member {
            self.queue.retain(|_, job| job.work().node() != host || matches!(job.work(), Work::Fence { .. }));
            self.busy = self.queue.values().filter(|job| !is_recurring(job.work())).count();
        }
        self.report_joining(|name| name == host);
    }

    /// Ends the jobs of a controller that is gone.
    pub fn drop_jobs(&mut self) {
        (self.queue, self.busy) = Default::default();
    }

    /// A process dies, and its host says so at once.
    pub fn crash(&mut self, resource: &str, host: &str) {
        self.hosts.get_mut(host).unwrap().procs.remove(resource);
        let _ = self.event(Event::Failed { resource: resource.to_owned(), node: host.to_owned() });
    }

    pub fn places(&self, resource: &str) -> Vec<String> {
        places(&self.hosts, resource)
    }

    pub fn primary(&self, resource: &str) -> Option<String> {
        self.hosts.iter().find(|(_, host)| host.procs.get(resource) == Some(&Phase::Primary)).map(|(name, _)| name.clone())
    }

    /// The work since the last call, as text.
    pub fn story(&mut self) -> String {
        self.trace.drain(..).map(|work| work.to_string()).collect::<Vec<_>>().join(", ")
    }

    /// Applies a change, settles, and tells what happened.
    #[track_caller]
    pub fn change(&mut self, change: Change) -> String {
        self.apply(change).unwrap();
        self.settled()
    }

    /// Settles, and tells what happened.
    #[track_caller]
    pub fn settled(&mut self) -> String {
        assert!(self.settle(), "it doesn't settle: {}", self.story());
        self.story()
    }

    fn settle(&mut self) -> bool {
        self.run(secs(1200), true, &mut |_, _| {})
    }

    /// Runs for some time, or until all is settled. Says whether it is.
    pub fn run(&mut self, time: Duration, until_settled: bool, watcher: Watcher<'_>) -> bool {
        let end = self.now + time;
        for _ in 0..50_000_000 {
            while let Some(job) = self.controller.poll_job() {
                self.begin(job, watcher);
            }
            while self.controller.poll_notice().is_some() {}
            if until_settled && self.busy == 0 && self.controller.is_settled() {
                return true;
            }
            let timer = self.controller.poll_timeout();
            let job_end = self.queue.keys().next().map(|key| key.0);
            self.now = job_end.into_iter().chain(timer).fold(end, Time::min).max(self.now);
            if job_end.is_none_or(|at| at > self.now) {
                self.event(Event::Tick).unwrap();
                if self.now == end {
                    return false;
                }
            }
            while let Some(entry) = self.queue.first_entry().filter(|entry| entry.key().0 <= self.now) {
                let job = entry.remove();
                self.end(&job);
            }
        }
        panic!("the controller spins");
    }

    fn begin(&mut self, job: Job, watcher: Watcher<'_>) {
        let work = job.work();
        self.probes += usize::from(matches!(work, Work::Monitor { interval: None, .. }));
        if let (Work::Notify { .. }, Some(sent)) = (work, &mut self.notifications) {
            sent.push(job.clone());
        }
        let usual_ms = match work {
            Work::Monitor { .. } => self.rng.u64(10..60),
            _ => {
                watcher(&self.hosts, work);
                self.trace.push(work.clone());
                if matches!(work, Work::Fence { .. }) { 3000 } else { self.rng.u64(100..2000) }
            }
        };
        let procs = &mut self.hosts.get_mut(work.node()).unwrap().procs;
        match work {
            Work::Start { resource, .. } => drop(procs.insert(resource.clone(), Phase::Starting)),
            Work::Stop { resource, .. } => procs.get_mut(resource).into_iter().for_each(|phase| *phase = Phase::Stopping),
            _ => {}
        }
        let takes = (self.delay)(work).unwrap_or(Duration::from_millis(usual_ms));
        self.busy += usize::from(!is_recurring(work));
        self.queue.insert((self.now + takes, job.id()), job);
    }

    fn end(&mut self, job: &Job) {
        self.busy -= usize::from(!is_recurring(job.work()));
        let outcome = (self.fault)(job.work()).unwrap_or_else(|| self.carry_out(job.work()));
        if job.kind() == "db" {
            let score = match (job.work(), &outcome) {
                (Work::Start { .. } | Work::Demote { .. }, Outcome::Done)
                | (Work::Monitor { interval: None, .. }, Outcome::Running) => Some(Some(50)),
                (Work::Promote { .. }, Outcome::Done) | (Work::Monitor { interval: None, .. }, Outcome::Promoted) => {
                    Some(Some(100))
                }
                (Work::Stop { .. }, _) => Some(None),
                _ => None,
            };
            if let Some(score) = score {
                let _ = self.event(Event::promotion_score(job.work().resource().unwrap(), job.work().node(), score));
            }
        }
        let is_fenced = matches!((job.work(), &outcome), (Work::Fence { .. }, Outcome::Done));
        // A job may have been closed meanwhile.
        let _ = self.controller.finish(self.now, job.id(), outcome);
        if is_fenced && self.hosts[job.work().node()].member {
            self.set_member(job.work().node(), false);
        }
    }

    fn carry_out(&mut self, work: &Work) -> Outcome {
        let procs = &mut self.hosts.get_mut(work.node()).unwrap().procs;
        match work {
            Work::Monitor { resource, .. } => {
                return match procs.get(resource) {
                    None => Outcome::Stopped,
                    Some(Phase::Primary) => Outcome::Promoted,
                    Some(_) => Outcome::Running,
                };
            }
            Work::Start { resource, .. } | Work::MigrateFrom { resource, .. } => {
                procs.insert(resource.clone(), Phase::Running);
            }
            Work::Stop { resource, .. } => drop(procs.remove(resource)),
            Work::Promote { resource, .. } => match procs.get_mut(resource) {
                Some(phase) => *phase = Phase::Primary,
                None => return Outcome::failed("it doesn't run"),
            },
            Work::Demote { resource, .. } => procs.get_mut(resource).into_iter().for_each(|phase| *phase = Phase::Running),
            Work::MigrateTo { resource, target, .. } => {
                procs.remove(resource);
                self.hosts.get_mut(target).unwrap().procs.insert(resource.clone(), Phase::Running);
            }
            Work::Fence { .. } => procs.clear(),
            _ => {}
        }
        Outcome::Done
    }
}

/// The hosts where a resource serves.
pub fn places(hosts: &Hosts, resource: &str) -> Vec<String> {
    let serves = |host: &Host| host.member && matches!(host.procs.get(resource), Some(Phase::Running | Phase::Primary));
    hosts.iter().filter(|(_, host)| serves(host)).map(|(name, _)| name.clone()).collect()
}
