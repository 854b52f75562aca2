//! Random lives of a cluster: slow jobs, failures, lost nodes and changes. Two controllers get the same calls, but one is saved and
//! restored between them. Both must answer the same, do no harm, and end with all resources running.

use std::collections::BTreeSet;
use std::fmt::Debug;
use std::time::Duration;

use fastrand::Rng;
use pengine::config::{Config, Fencing, Monitor, Node, Promotion, Resource, Score, promote, promoted, secs};
use pengine::transition::Work;
use pengine_controller::{Change, Controller, Event, Job, Outcome, Time};
use pengine_testing::unclean::{NODE_NAMES, OUTPUT, VALUE};

use pengine_test_world::{Machines, vm};

const NODES: [&str; 3] = [NODE_NAMES[0], NODE_NAMES[3], NODE_NAMES[4]];
/// How many lives there are, unless `PENGINE_LIVES` says another number.
const LIVES: u64 = 16;
const DISTURBANCES: usize = 10;
const SINGLE: [&str; 6] = ["address", "web", "db", "vm1", "vm2", "vm3"];

struct Life {
    chance: Rng,
    plain: Controller,
    restored: Controller,
    now: Time,
    machines: Machines,
    /// The jobs that run, with the times of their ends.
    running: Vec<(Time, Job)>,
    online: BTreeSet<&'static str>,
    has_faults: bool,
}

impl Life {
    fn new(seed: u64) -> Self {
        let mut chance = Rng::with_seed(seed);
        let disk = vm("disk").promotable(Promotion::Anywhere);
        let config = Config::builder()
            .nodes(NODES)
            .fencing(Fencing::ByCaller)
            .resources([
                if chance.bool() { disk.notified() } else { disk },
                Resource::group("site", [vm("address"), vm("web")]),
                vm("db").parameter("note", VALUE),
            ])
            .resources([vm("vm1").live_migration(), vm("vm2").monitor(Monitor::every(secs(7)).failure_threshold(2)), vm("vm3")])
            .colocate("db", promoted("disk"), Score::MUST)
            .order(promote("disk"), "db")
            .order("db", "site")
            .max_jobs_per_node(chance.u32(1..5));
        let mut config = config.build().unwrap();
        if chance.bool() {
            let nodes = NODES.map(|name| Node::new(name).capacity("memory", 8));
            config = Config::builder().nodes(nodes).resource(vm("vm3").needs("memory", 4)).update(config.cib()).unwrap();
        }
        let now = Time::from_secs(1_700_000_000);
        let [plain, restored] = [(); 2].map(|()| Controller::new(&config, now).unwrap());
        Self {
            chance,
            plain,
            restored,
            now,
            machines: Machines::default(),
            running: Vec::new(),
            online: NODES.into(),
            has_faults: true,
        }
    }

    /// Makes a call on both controllers.
    fn both<T: PartialEq + Debug>(&mut self, call: impl Fn(&mut Controller, Time) -> T) -> T {
        if self.chance.u8(..8) == 0 {
            self.restored = Controller::restore(&self.restored.save(), self.now).unwrap();
        }
        let answer = call(&mut self.plain, self.now);
        assert_eq!(call(&mut self.restored, self.now), answer, "after {:#?}", self.machines.log);
        answer
    }

    fn report_members(&mut self) {
        self.machines.log.push(format!("online: {:?}", self.online));
        let event = Event::members(&self.online, self.online.len() > 1);
        self.both(|cluster, now| cluster.handle(now, event.clone())).unwrap();
    }

    fn change(&mut self, change: Change) {
        let _ = self.both(|cluster, now| cluster.apply(now, change.clone()));
    }

    fn end(&mut self, job: &Job) {
        let work = job.work();
        let is_fencing = matches!(work, Work::Fence { .. });
        let fails = self.has_faults && self.chance.u8(..if is_fencing { 4 } else { 60 }) == 0;
        let outcome = if fails { Outcome::failed(OUTPUT) } else { self.machines.carry_out(work) };
        self.machines.log.extend(fails.then(|| format!("{work} fails")));
        let is_off = is_fencing && !fails;
        let _ = self.both(|cluster, now| cluster.finish(now, job.id(), outcome.clone()));
        if is_off {
            self.running.retain(|(_, other)| other.work().resource().is_none() || !touches(other.work(), work.node()));
            self.online.remove(work.node());
            self.report_members();
        }
    }

    fn run_for(&mut self, time: Duration) {
        let end = self.now + time;
        while self.now < end {
            while let Some(job) = self.both(|cluster, _| cluster.poll_job()) {
                let is_same = |other: &Work| {
                    other.resource().is_some() && (other.resource(), other.node()) == (job.work().resource(), job.work().node())
                };
                assert!(!self.running.iter().any(|(_, other)| is_same(other.work())), "{job} overlaps: {:#?}", self.machines.log);
                let longest = if matches!(job.work(), Work::Monitor { .. }) { 300 } else { 3000 };
                self.running.push((self.now + Duration::from_millis(self.chance.u64(1..longest)), job));
            }
            while self.both(|cluster, _| cluster.poll_notice()).is_some() {}
            let timeout = self.both(|cluster, _| cluster.poll_timeout());
            self.running.sort_by_key(|(end, _)| *end);
            self.now = self.running.first().map(|(end, _)| *end).into_iter().chain(timeout).fold(end, Time::min);
            let now = self.now;
            self.plain.handle(now, Event::Tick).unwrap();
            self.restored.handle(now, Event::Tick).unwrap();
            if self.running.first().is_some_and(|(end, _)| *end <= now) {
                let (_, job) = self.running.remove(0);
                self.end(&job);
            }
        }
    }

    fn disturb(&mut self) {
        let (node, resource) = (self.chance.choice(NODES).unwrap(), self.chance.choice(SINGLE).unwrap());
        let (choice, on) = (self.chance.u8(..10), self.chance.bool());
        self.machines.log.push(format!("disturbance {choice} of {resource} and {node}, {on}"));
        match choice {
            0 => self.machines.crash(resource, node),
            1 => self.machines.crash("disk", node),
            // A lost node goes on running its resources, and gets no further jobs.
            2 => {
                self.online.remove(node);
                self.running.retain(|(_, job)| job.work().resource().is_none() || job.work().node() != node);
                self.report_members();
            }
            3 | 4 => {
                self.online = NODES.into();
                self.report_members();
            }
            5 => self.change(Change::standby(node, on)),
            6 => self.change(Change::move_to("vm1", node)),
            7 => self.change(if on { Change::restart(resource) } else { Change::cleanup(resource) }),
            8 => self.change(Change::update(Config::builder().resource(vm("extra").parameter("on", on)))),
            _ => self.change(Change::remove("extra")),
        }
    }

    fn recover(&mut self) {
        self.has_faults = false;
        for _ in 0..2 {
            self.online = NODES.into();
            self.report_members();
            self.run_for(secs(70));
        }
        NODES.into_iter().for_each(|node| self.change(Change::standby(node, false)));
        // A failed start keeps a resource from its node.
        SINGLE.into_iter().chain(["disk"]).for_each(|resource| self.change(Change::cleanup(resource)));
        self.run_for(secs(60));
        let status = self.both(|cluster, _| cluster.status());
        for resource in SINGLE {
            let nodes = self.machines.nodes_of(resource);
            assert!(nodes.len() == 1 && status.running_on(resource) == nodes, "{resource}: {status:?} {:#?}", self.machines.log);
        }
        assert_eq!(status.promoted_on("disk"), self.machines.nodes_of("db"));
        assert!(self.plain.is_settled(), "{:#?}", self.machines.log);
    }
}

/// Whether some work ends when this node goes off.
fn touches(work: &Work, node: &str) -> bool {
    work.node() == node || matches!(work, Work::MigrateTo { target, .. } if target == node)
}

#[test]
fn a_restored_controller_goes_on_in_the_same_way_and_does_no_harm() {
    let lives = pengine_testing::sample::count("PENGINE_LIVES", LIVES);
    for seed in 0..lives {
        println!("seed {seed}");
        let mut life = Life::new(seed);
        life.report_members();
        for _ in 0..DISTURBANCES {
            let pause = Duration::from_millis(life.chance.u64(..15_000));
            life.run_for(pause);
            life.disturb();
        }
        life.recover();
    }
}
