//! A random life of the orchestrator. An episode has one or several overlapping events, and ends when all is settled.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use fastrand::Rng;
use pengine::Settings;
use pengine::audit::{Audit, Premises, Scenario};
use pengine::config::{Config, Fencing, secs};
use pengine::transition::Work;
use pengine_controller::{Change, Controller, Outcome, ProblemKind, Status};
use pengine_testing::sample;

use super::judge::Judge;
use pengine_test_world::yard::hosts::Sim;
use pengine_test_world::yard::services::{self, CPU, MEM, Service, Shape};

/// What a life is like.
#[derive(Debug, Clone, Copy)]
struct Setting {
    /// The percentage of all capacity that tenants ask for.
    fill: u32,
    priorities: i32,
    /// Clones are spread, and have a minimum.
    has_rules: bool,
    has_inventories: bool,
    /// The first attempts to fence a lost host fail.
    has_failing_fence: bool,
    fencing: Fencing,
}

const USUAL: Setting = Setting {
    fill: 60,
    priorities: 3,
    has_rules: false,
    has_inventories: false,
    has_failing_fence: false,
    fencing: Fencing::ByCaller,
};
/// How many events one life has. Then another fleet is drawn.
const EVENTS: u64 = 250;
/// The one harm that is tolerated, in one of 200 episodes.
const NEEDLESS_RESTART: &str = "bystander restarted, with room for all";

/// In how many episodes each harm has occurred, and the story of the first ones. A name in parentheses is only a count.
#[derive(Default)]
struct Tally {
    episodes: usize,
    harms: BTreeMap<&'static str, usize>,
    stories: Vec<String>,
}

struct Life {
    sim: Sim,
    judge: Judge,
    rng: Rng,
    setting: Setting,
    created: usize,
    /// The event is the only one of its episode, so predictions should come true.
    is_alone: bool,
    predicted: Option<Status>,
    predicted_loss: Option<BTreeMap<String, usize>>,
    removed: Vec<String>,
    to_clean: Vec<String>,
}

impl Life {
    fn new_service(&mut self) -> Service {
        self.created += 1;
        let service = Service::random(&format!("s{}", self.created), &mut self.rng);
        let has_rules = self.setting.has_rules && matches!(service.shape, Shape::Replicas(_) | Shape::Database(_));
        Service { priority: 10 * self.rng.i32(0..self.setting.priorities), has_rules, ..service }
    }

    fn is_full(&self) -> bool {
        let sum =
            |need: fn(&Service) -> u32| self.judge.services.values().map(|service| need(service) * service.copies()).sum::<u32>();
        let hosts = self.sim.hosts.len() as u32;
        (sum(|service| service.cpu) * 100 / (hosts * CPU)).max(sum(|service| service.mem) * 100 / (hosts * MEM))
            >= self.setting.fill
    }

    fn apply(&mut self, change: Change) -> bool {
        if self.is_alone && self.rng.usize(..4) == 0 {
            self.predicted = self.sim.controller.preview(&change).ok().map(|preview| preview.status);
        }
        let result = self.sim.apply(change);
        result.map_err(|error| self.judge.found.push(("change refused", error.to_string()))).is_ok()
    }

    /// Changes a service, in the controller and in the judge's books.
    fn revise(&mut self, service: Service, change: Change, may_stop: bool) {
        if self.apply(change) {
            self.judge.touched.extend(may_stop.then(|| service.name.clone()));
            self.judge.services.insert(service.name.clone(), service);
        }
    }

    /// Makes something happen, and says what. Nothing if the chosen event isn't possible now.
    fn event(&mut self) -> Option<String> {
        let names: Vec<String> = self.judge.services.keys().filter(|name| !self.removed.contains(name)).cloned().collect();
        let mut service = self.judge.services[self.rng.choice(&names)?].clone();
        let name = service.name.clone();
        let mains: Vec<String> = service.units().into_iter().filter(|unit| unit.is_main).map(|unit| unit.id).collect();
        let host = self.rng.choice(self.sim.hosts.keys())?.clone();
        let away: Vec<String> = self.sim.hosts.iter().filter(|(_, host)| !host.member).map(|(name, _)| name.clone()).collect();
        let may_lose =
            away.len() + self.judge.drained.len() < 2 && self.sim.hosts[&host].member && !self.judge.drained.contains(&host);
        Some(match self.rng.usize(..20) {
            0..=5 if self.is_full() => {
                self.apply(Change::update(service.removal())).then_some(())?;
                self.judge.touched.insert(name.clone());
                self.removed.push(name.clone());
                format!("remove {name}")
            }
            0..=5 => {
                let new = self.new_service();
                let text = format!("create {} {:?} {}/{} p{}", new.name, new.shape, new.cpu, new.mem, new.priority);
                self.revise(new.clone(), Change::create(new.parts()), true);
                text
            }
            kind @ 6..=8 => {
                let unit = self.rng.choice(&mains)?.clone();
                let place = self.rng.choice(self.sim.places(&unit))?;
                if kind == 8 {
                    let mut once = Some(unit.clone());
                    self.sim.fault = Box::new(move |work| {
                        once.take_if(|id| matches!(work, Work::Start { resource, .. } if resource == id))
                            .map(|_| Outcome::failed("injected"))
                    });
                    self.to_clean.push(unit.clone());
                }
                self.sim.crash(&unit, &place);
                self.judge.touched.insert(name);
                format!("crash {unit} on {place}{}", if kind == 8 { ", and fail its start" } else { "" })
            }
            9 | 10 if may_lose => {
                if self.is_alone {
                    self.predicted_loss = Some(self.audit_loss_of(&host));
                }
                if self.setting.has_failing_fence {
                    let mut failures = 0..self.rng.usize(10..40);
                    self.sim.fault = Box::new(move |work| {
                        (matches!(work, Work::Fence { .. }) && failures.next().is_some()).then(|| Outcome::failed("no answer"))
                    });
                }
                self.sim.set_member(&host, false);
                self.judge.affected.insert(host.clone());
                format!("lose {host}")
            }
            11 | 12 => {
                let host = self.rng.choice(away).filter(|host| self.sim.hosts[host].procs.is_empty())?;
                self.sim.set_member(&host, true);
                format!("return {host}")
            }
            13 if may_lose => {
                self.apply(Change::standby(&host, true));
                self.judge.is_planned = self.is_alone && self.setting.priorities == 1;
                self.judge.drained.insert(host.clone());
                self.judge.affected.insert(host.clone());
                format!("drain {host}")
            }
            14 => {
                let host = self.judge.drained.pop_first()?;
                self.apply(Change::standby(&host, false));
                format!("undrain {host}")
            }
            15 => {
                service.mem = [4, 8, 16, 32, 48][self.rng.usize(..5)];
                // It may get its room without a start.
                self.judge.highest_claim = self.judge.highest_claim.max(Some(service.priority));
                let (mem, parts) = (service.mem, Config::builder());
                self.revise(service, Change::update(mains.iter().fold(parts, |parts, id| parts.set_need(id, "mem", mem))), true);
                format!("resize {name} to {mem}")
            }
            16 => {
                let Shape::Replicas(old) = service.shape else { return None };
                let count = self.rng.u32(1..5);
                service.shape = Shape::Replicas(count);
                self.revise(service.clone(), Change::update(service.parts()), count < old);
                format!("scale {name} from {old} to {count}")
            }
            17 => {
                service.version += 1;
                self.judge.is_planned = self.is_alone && self.setting.priorities == 1;
                self.revise(service.clone(), Change::update(service.parts()), true);
                // When all replicas restart, the first agent that offers itself gets the primary.
                self.predicted.take_if(|_| matches!(service.shape, Shape::Database(_)));
                format!("update {name}")
            }
            18 if !matches!(service.shape, Shape::Zoned(_)) => {
                service.stopped = !service.stopped && self.rng.usize(..3) == 0;
                let (change, text) =
                    if service.stopped { (Change::stop(&name), "stop") } else { (Change::start(&name), "start") };
                let stops = service.stopped;
                self.revise(service, change, stops);
                format!("{text} {name}")
            }
            _ => return None,
        })
    }

    /// How many instances each service has after the loss of a host, according to the audit.
    fn audit_loss_of(&self, host: &str) -> BTreeMap<String, usize> {
        // Unlike a real database's, these agents offer each new replica for a promotion. No CIB shows that, so the audit is told.
        let mut premises = Premises::default();
        for database in self.judge.services.values().filter(|service| matches!(service.shape, Shape::Database(_))) {
            for (name, _) in self.sim.hosts.iter().filter(|(_, host)| host.member && !host.procs.contains_key(&database.name)) {
                premises = premises.attribute(Some(name), &format!("master-{}", database.name), "50");
            }
        }
        let audit = Audit::begin_with(self.sim.controller.cib(), &Settings::default(), &premises).unwrap();
        let report = audit.carry_out(&Scenario::NodeFailure { node: host.to_owned() });
        let running = self.sim.hosts.values().filter(|host| host.member).flat_map(|host| host.procs.keys());
        let mut counts = BTreeMap::from_iter(running.map(|id| (id.clone(), self.sim.places(id).len())));
        counts.extend(report.reduced.into_iter().map(|reduction| (reduction.service, reduction.to)));
        counts.extend(report.lost.into_iter().map(|service| (service, 0)));
        counts
    }

    fn run_for(&mut self, time: Duration, until_settled: bool) -> bool {
        self.sim.run(time, until_settled, &mut |hosts, work| self.judge.watch(hosts, work))
    }

    /// Compares the controller's predictions and its status with the truth.
    fn check_beliefs(&mut self) {
        let differences = |status: &Status| {
            let wrong =
                status.resources.iter().filter(|resource| status.running_on(&resource.name) != self.sim.places(&resource.name));
            wrong
                .map(|at| format!("{} {:?} is {:?}", at.name, status.running_on(&at.name), self.sim.places(&at.name)))
                .collect::<Vec<_>>()
        };
        let (status, mut found) = (self.sim.controller.status(), Vec::new());
        found.extend(differences(&status).first().map(|text| ("status is wrong", text.clone())));
        // Some host is always online, so the absence of the others is never the whole cause.
        let is_of_host = |part: &str| part.contains(" offline") || part.contains(" in standby");
        for problem in status.problems.iter().filter(|problem| problem.kind == ProblemKind::Down) {
            let cause = problem.cause.clone().filter(|cause| cause.split("; ").all(is_of_host));
            found.extend(cause.map(|cause| ("a cause is missing", format!("{}: {cause}", problem.text))));
        }
        if let Some(status) = self.predicted.take() {
            found.push(("(previews)", String::new()));
            // A preview can't know the promotion score of a new database, and says so.
            let wrong = differences(&status).into_iter().find(|text| !text.contains("-ip [] is"));
            found.extend(wrong.map(|text| ("preview is wrong", text)));
        }
        if let Some(predicted) = self.predicted_loss.take() {
            found.push(("(audits of a host's loss)", String::new()));
            // The audit names no service that gains an instance.
            let was = |id: &String| self.judge.before.values().filter(|host| host.member && host.procs.contains_key(id)).count();
            let wrong = predicted.into_iter().find(|(id, count)| *count != self.sim.places(id).len().min(was(id)));
            found.extend(wrong.map(|(id, count)| {
                ("audit is wrong", format!("{id} was to have {count}, and is on {:?}", self.sim.places(&id)))
            }));
        }
        self.judge.found.extend(found);
    }

    fn begin(seed: u64, setting: Setting) -> Self {
        let config = services::base(9).fencing(setting.fencing);
        let config = if setting.has_inventories { config.inventories() } else { config };
        let (judge, predicted, predicted_loss, removed, to_clean) = Default::default();
        let (sim, rng) = (Sim::new(config.clone()), Rng::with_seed(seed));
        let mut life =
            Self { sim, judge, rng, setting, created: 0, is_alone: false, predicted, predicted_loss, removed, to_clean };
        while !life.is_full() {
            let service = life.new_service();
            life.judge.services.insert(service.name.clone(), service);
        }
        life.sim = Sim::new(life.judge.services.values().fold(config, |config, service| service.add_to(config)));
        life
    }

    /// Returns its events.
    fn episode(&mut self) -> Vec<String> {
        let count = if self.rng.usize(..3) == 0 { self.rng.usize(1..4) } else { 1 };
        (self.judge.before, self.is_alone, self.judge.is_planned) = (self.sim.hosts.clone(), count == 1, false);
        let mut told = Vec::new();
        while told.len() < count {
            let Some(text) = self.event() else { continue };
            told.push(text);
            let pause = Duration::from_millis(self.rng.u64(..2500));
            self.run_for(pause, false);
            if self.rng.usize(..50) == 0 {
                self.sim.controller = Controller::resume(&self.sim.controller.save(), self.sim.now).unwrap();
            }
        }
        let mut is_settled = self.run_for(secs(600), true);
        for unit in std::mem::take(&mut self.to_clean) {
            self.sim.fault = Box::new(|_| None);
            // The service may have been removed meanwhile.
            let _ = self.sim.apply(Change::cleanup(&unit));
            is_settled &= self.run_for(secs(600), true);
        }
        self.judge.found.extend((!is_settled).then(|| ("never settles", String::new())));
        self.check_beliefs();
        for name in self.removed.drain(..) {
            self.judge.services.remove(&name);
        }
        self.judge.close(&self.sim.hosts);
        told
    }
}

/// `PENGINE_YARD` is the number of events, and `PENGINE_SEED` the seed of the first life.
fn live(setting: Setting) -> Tally {
    let (first, events) = (sample::number_in("PENGINE_SEED").unwrap_or(1), sample::count("PENGINE_YARD", 2500).max(EVENTS));
    let mut tally = Tally::default();
    for seed in first..first + events / EVENTS {
        let (mut life, mut left, mut number) = (Life::begin(seed, setting), EVENTS, 0);
        while left > 0 {
            let told = life.episode();
            (left, number, tally.episodes) = (left.saturating_sub(told.len() as u64), number + 1, tally.episodes + 1);
            let (story, mut seen) = (life.sim.story(), BTreeSet::new());
            for (harm, text) in life.judge.found.drain(..).filter(|(harm, _)| seen.insert(*harm)) {
                let count = tally.harms.entry(harm).or_default();
                *count += 1;
                if *count <= 3 && !harm.starts_with('(') {
                    tally
                        .stories
                        .push(format!("seed {seed}, episode {number}: {harm}: {text}\n  after {told:?}\n  {story:.1200}"));
                }
            }
        }
    }
    println!("{setting:?}: {events} events, {} episodes, {:#?}", tally.episodes, tally.harms);
    tally
}

#[track_caller]
fn assert_harmless(setting: Setting) {
    let Tally { episodes, harms, stories } = live(setting);
    let is_tolerated =
        |(harm, count): (&&str, &usize)| harm.starts_with('(') || *harm == NEEDLESS_RESTART && *count <= episodes.div_ceil(200);
    assert!(harms.iter().all(is_tolerated), "{harms:#?}\n{}", stories.join("\n"));
}

/// With room for all, nothing healthy gives way, and stored choices make the forecasts true (NODE-70, NODE-90).
#[test]
fn a_fleet_with_room() {
    assert_harmless(USUAL);
}

/// In a full fleet, an instance gives way only to a higher priority (NODE-92).
#[test]
fn a_full_fleet() {
    assert_harmless(Setting { fill: 85, ..USUAL });
}

/// NODE-90: a decision comes when only the volume of a preempted group still runs on its old host.
#[test]
fn a_group_that_makes_way_keeps_its_new_host() {
    let mut life = Life::begin(114, Setting { fill: 85, ..USUAL });
    for _ in 0..16 {
        life.episode();
    }
    assert!(life.judge.found.iter().all(|(harm, _)| harm.starts_with('(')), "{:?}", life.judge.found);
}

#[test]
fn a_full_fleet_of_equals() {
    assert_harmless(Setting { fill: 85, priorities: 1, ..USUAL });
}

/// Spread replicas keep their minimum through drains and updates (NODE-91, NODE-93).
#[test]
fn a_fleet_with_spreading_and_minimums() {
    assert_harmless(Setting { fill: 70, priorities: 1, has_rules: true, ..USUAL });
}

/// NODE-97: hosts list what they run, and nothing else is probed.
#[test]
fn a_fleet_with_inventories() {
    assert_harmless(Setting { fill: 85, has_inventories: true, ..USUAL });
}

/// STON-51: decisions go on beside the retries, and none is repeated without end.
#[test]
fn a_fleet_whose_fencing_fails_at_first() {
    assert_harmless(Setting { has_inventories: true, has_failing_fence: true, ..USUAL });
}

#[test]
fn the_judge_sees_double_runs_without_fencing() {
    let mut life = Life::begin(1, Setting { fencing: Fencing::Off, ..USUAL });
    life.sim.set_member("a00", false);
    life.run_for(secs(60), true);
    assert!(life.judge.found.iter().any(|(harm, _)| *harm == "runs twice"), "{:?}", life.judge.found);
}
