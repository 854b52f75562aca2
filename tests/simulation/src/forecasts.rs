//! Random changes of random clusters: each does what its dry run has said, and `--wait` judges it as the machines show it.

use std::collections::BTreeSet;

use fastrand::Rng;
use pengine::{Cib, Settings};
use pengine_control::{
    Change, Forecast, NodeChange, Reply, Request, ResourceChange, Step, StepKind, TicketChange, TransitionState,
};
use pengine_controller::completion::{Expectation, Judgement};
use pengine_controller::verdict::IssueKind;

use super::agents::Fault;
use super::site::{Site, name, number, with_real_names};
use super::tools::{node_change, replacement, resource_change};
use super::trace::Call;
use super::world::World;

/// How many clusters there are by default, and how many changes each gets.
const CLUSTERS: u64 = 20;
const CHANGES: usize = 8;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    Single,
    Migrating,
    Group,
    Clone,
    Promotable,
}

/// The resource `rN`. The members of a group are `rNa` and `rNb`, and a clone has `rNa`.
#[derive(Debug, Clone)]
struct Service {
    id: String,
    kind: Kind,
    size: u8,
    /// An earlier service, and whether this one must run with it, too.
    needs: Option<(String, bool)>,
    home: u32,
}

impl Service {
    fn random(chance: &mut Rng, id: String, earlier: &[Self], nodes: u32) -> Self {
        let kind =
            chance.choice([Kind::Single, Kind::Single, Kind::Migrating, Kind::Group, Kind::Clone, Kind::Promotable]).unwrap();
        let needs = chance.choice(earlier).filter(|_| !matches!(kind, Kind::Clone | Kind::Promotable));
        let needs = needs.map(|other| (other.id.clone(), chance.bool())).filter(|_| chance.u8(..3) > 0);
        Self { id, kind, size: 0, needs, home: chance.u32(1..=nodes) }
    }

    fn primitives(&self) -> Vec<String> {
        let ends: &[&str] = match self.kind {
            Kind::Single | Kind::Migrating => &[""],
            Kind::Group => &["a", "b"],
            Kind::Clone | Kind::Promotable => &["a"],
        };
        ends.iter().map(|end| format!("{}{end}", self.id)).collect()
    }

    fn lines(&self, all: &[Self]) -> Vec<String> {
        let Self { id, kind, size, home, .. } = self;
        let home = name(*home);
        let meta = if *kind == Kind::Migrating { "meta allow-migrate=true" } else { "" };
        let monitor = if *kind == Kind::Promotable { "" } else { "op monitor interval=60s" };
        let mut lines: Vec<String> = self
            .primitives()
            .iter()
            .map(|primitive| format!("primitive {primitive} Dummy params size={size} {meta} {monitor}"))
            .collect();
        lines.push(match kind {
            Kind::Group => format!("group {id} {id}a {id}b\nlocation {id}-home {id} 50: {home}"),
            Kind::Clone => format!("clone {id} {id}a meta interleave=true"),
            Kind::Promotable => format!(
                "clone {id} {id}a meta promotable=true notify=true\nlocation {id}-any {id} rule $role=Promoted 500: defined #uname\n\
                 location {id}-home {id} role=Promoted 50: {home}"
            ),
            _ => format!("location {id}-home {id} 50: {home}"),
        });
        if let Some((other, is_with)) =
            self.needs.as_ref().and_then(|(id, is_with)| Some((all.iter().find(|other| other.id == *id)?, is_with)))
        {
            let (action, role) = if other.kind == Kind::Promotable { (":promote", ":Promoted") } else { (":start", "") };
            lines.push(format!("order {id}-later Mandatory: {}{action} {id}:start", other.id));
            lines.extend(is_with.then(|| format!("colocation {id}-with inf: {id} {}{role}", other.id)));
        }
        lines
    }
}

struct Trial {
    world: World,
    chance: Rng,
    services: Vec<Service>,
    stickiness: u32,
}

impl Trial {
    fn configuration(services: &[Service], stickiness: u32) -> String {
        let lines = services.iter().flat_map(|service| service.lines(services)).collect::<Vec<_>>().join("\n");
        format!(
            "primitive power stonith:fence_power params pcmk_host_check=none\n{lines}\nrsc_defaults resource-stickiness={stickiness}"
        )
    }

    fn new(seed: u64) -> Self {
        let mut chance = Rng::with_seed(seed);
        let site = Site { seed: Some(seed), ..Site::of(chance.u32(2..=4)) };
        let mut services = Vec::new();
        for at in 0..chance.u8(2..=5) {
            services.push(Service::random(&mut chance, format!("r{at}"), &services, site.nodes));
        }
        let stickiness = chance.choice([0, 10, 100]).unwrap();
        let mut world = site.running(&Self::configuration(&services, stickiness));
        world.title = format!("PENGINE_SEED={seed}: {}", Self::configuration(&services, stickiness));
        let mut trial = Self { world, chance, services, stickiness };
        if trial.chance.u8(..3) == 0 {
            trial.lose_an_agent();
        }
        trial
    }

    /// An older problem, which `--wait` must not blame on a change: a probe finds no agent on a node.
    fn lose_an_agent(&mut self) {
        let primitive = self.services[0].primitives().remove(0);
        let Some(node) = self.world.nodes().find(|node| !self.world.active(&primitive).contains(node)) else { return };
        self.world.fault(node, &primitive, "monitor", Fault::Exits(5));
        self.world.change(1, resource_change(&primitive, ResourceChange::Cleanup { node: Some(name(node)) }));
        self.settle();
        self.world.mend();
    }

    /// A change, and the services after it.
    fn random_change(&mut self) -> (Change, Vec<Service>) {
        let mut services = self.services.clone();
        let (at, node) = (self.chance.usize(..services.len()), self.chance.u32(self.world.nodes()));
        let (id, primitive) = (services[at].id.clone(), self.chance.choice(services[at].primitives()).unwrap());
        let change = match self.chance.u8(..15) {
            0 | 1 => node_change(node, NodeChange::Standby { on: self.chance.u8(..3) > 0 }),
            2 => resource_change(&id, ResourceChange::Stop),
            3 => resource_change(&id, ResourceChange::Start),
            4 | 5 => resource_change(&primitive, ResourceChange::Restart),
            6 => resource_change(&id, ResourceChange::Move { node: Some(name(node)) }),
            7 => resource_change(&id, ResourceChange::Ban { node: Some(name(node)) }),
            8 => resource_change(&id, ResourceChange::Clear { node: None }),
            9 => resource_change(&primitive, if self.chance.bool() { ResourceChange::Unmanage } else { ResourceChange::Manage }),
            10 => resource_change(&id, ResourceChange::Cleanup { node: None }),
            edit => {
                match edit {
                    11 if services.len() > 1 => drop(services.remove(at)),
                    12 => services.push(Service::random(
                        &mut self.chance,
                        format!("s{}", self.world.now),
                        &services,
                        self.world.site.nodes,
                    )),
                    13 => services[at].home = node,
                    _ => services[at].size += 1,
                }
                replacement(&Self::configuration(&services, self.stickiness))
            }
        };
        (change, services)
    }

    fn forecast(&mut self, node: u32, change: &Change) -> Option<Forecast> {
        self.world.details(node, Request::Change { change: change.clone(), dry_run: true })?.forecast
    }

    fn settle(&mut self) {
        for _ in 0..1000 {
            if self.world.status(1).transition.state == TransitionState::Idle {
                return;
            }
            self.world.run_for(500);
        }
        panic!("the cluster doesn't settle");
    }

    /// Makes a change as `--wait` does.
    fn make_and_wait(&mut self, node: u32, change: &Change, forecast: &Forecast, named: &[String]) -> Judgement {
        let mut expectation = Expectation::new(change.clone(), self.world.observe(node), Some(forecast)).naming(named);
        self.world.change(node, change.clone());
        self.settle();
        self.world.mend();
        let after = self.world.observe(node);
        expectation.observe(&after.status);
        let Reply::Cib { xml, .. } = self.world.ask(node, Request::Cib { section: None }) else { panic!("no CIB") };
        expectation.judge(&after, &Cib::parse(xml).unwrap(), &Settings::default())
    }

    fn play(&mut self) {
        self.settle();
        let (change, services) = self.random_change();
        let node = self.chance.u32(self.world.nodes());
        let Some(forecast) = self.forecast(node, &change) else {
            let calls = self.world.all_calls.len();
            assert!(
                matches!(self.world.try_change(node, change.clone()), Reply::Refused(_)),
                "only the dry run refuses {change:?}"
            );
            self.settle();
            return assert_eq!(work(&self.world.all_calls[calls..]), [], "a refused change has an effect");
        };
        // A start that fails makes the forecast wrong, and `--wait` must say so.
        let starts =
            forecast.actions.iter().filter(|step| step.action == StepKind::Start && step.resource.as_deref() != Some("power"));
        let doomed = self.chance.choice(starts.collect::<Vec<_>>()).filter(|_| self.chance.u8(..8) == 0);
        doomed
            .iter()
            .for_each(|step| self.world.fault(number(&step.node), step.resource.as_ref().unwrap(), "start", Fault::Exits(1)));

        let first = self.world.all_calls.len();
        let judgement = self.make_and_wait(node, &change, &forecast, &[]);
        self.services = services;
        let done = work(&self.world.all_calls[first..]);
        let status = self.world.status(node);
        let context = format!("{change:?}\n{forecast:#?}\n{judgement:?}\n{}", status.text);
        if doomed.is_some() {
            return assert!(judgement.miss.is_some(), "--wait misses a failed start: {context}");
        }
        assert_eq!(done, planned(&forecast), "the agents do otherwise than the dry run: {context}");
        assert_eq!(forecast.miss.is_some(), judgement.miss.is_some(), "the dry run and --wait disagree: {context}");
        let is_all_managed = status.resources.iter().all(|resource| resource.managed);
        match self.is_reached(&change, &done) {
            Some(false) => assert!(judgement.miss.is_some(), "--wait succeeds too early: {context}"),
            // An unmanaged service may block another part of the change.
            Some(true) if is_all_managed => assert_eq!(judgement.miss, None, "--wait fails without a cause: {context}"),
            _ => {}
        }
    }

    /// Whether the machines show what a command wanted. None if the command doesn't say that by itself.
    fn is_reached(&self, change: &Change, done: &[Work]) -> Option<bool> {
        let nodes = |id: &str| -> Vec<BTreeSet<u32>> {
            let primitives =
                self.services.iter().find(|service| service.id == id).map_or_else(|| vec![id.to_owned()], Service::primitives);
            primitives.iter().map(|primitive| self.world.active(primitive).into_iter().collect()).collect()
        };
        match change {
            Change::Node { node, change: NodeChange::Standby { on: true } } => {
                Some(self.world.machine(number(node)).services.is_empty())
            }
            Change::Resource { resource, change } => {
                let (places, primaries) = (nodes(resource), self.world.promoted(&format!("{resource}a")));
                match change {
                    ResourceChange::Stop => Some(places.iter().all(BTreeSet::is_empty)),
                    ResourceChange::Start => Some(places.iter().all(|nodes| !nodes.is_empty())),
                    ResourceChange::Restart => {
                        let is_new = |node: &u32| done.contains(&(resource.clone(), "start", *node));
                        Some(!places[0].is_empty() && places[0].iter().all(is_new))
                    }
                    ResourceChange::Ban { node: Some(node) } => Some(places.iter().all(|nodes| !nodes.contains(&number(node)))),
                    // A move of something that is told to stop is over at once, though what it follows may move.
                    ResourceChange::Move { .. }
                        if places[0].is_empty() && done.iter().all(|(id, ..)| !id.starts_with(resource)) =>
                    {
                        None
                    }
                    ResourceChange::Move { node: Some(node) } if !primaries.is_empty() => Some(primaries == [number(node)]),
                    ResourceChange::Move { node: Some(node) } => Some(places[0].contains(&number(node))),
                    // A cleanup of something that can't run fails, unless that is told to stop.
                    ResourceChange::Cleanup { .. } if places.iter().any(BTreeSet::is_empty) => None,
                    ResourceChange::Unmanage | ResourceChange::Cleanup { .. } | ResourceChange::Clear { .. } => Some(true),
                    _ => None,
                }
            }
            _ => None,
        }
    }
}

/// A primitive, an action and a node.
type Work = (String, &'static str, u32);

const ACTIONS: [(&str, StepKind); 5] = [
    ("start", StepKind::Start),
    ("stop", StepKind::Stop),
    ("promote", StepKind::Promote),
    ("demote", StepKind::Demote),
    ("migrate_to", StepKind::Migrate),
];

/// The calls that change the role or the place of a service, sorted.
fn work(calls: &[Call]) -> Vec<Work> {
    let of_call =
        |call: &Call| Some((call.resource.clone(), ACTIONS.iter().find(|(name, _)| *name == call.action)?.0, call.node));
    let mut work: Vec<Work> = calls.iter().filter(|call| !call.is_of_device).filter_map(of_call).collect();
    work.sort();
    work
}

fn planned(forecast: &Forecast) -> Vec<Work> {
    let steps = forecast.actions.iter().filter(|step| step.resource.as_deref() != Some("power"));
    let mut work: Vec<Work> = steps
        .filter_map(|step| {
            Some((step.resource.clone()?, ACTIONS.iter().find(|(_, kind)| *kind == step.action)?.0, number(&step.node)))
        })
        .collect();
    work.sort();
    work
}

#[test]
fn each_change_does_what_its_dry_run_says() {
    pengine_testing::lives::all_end_well(CLUSTERS, |seed| {
        with_real_names(|| {
            let mut trial = Trial::new(seed);
            (0..CHANGES).for_each(|_| trial.play());
        })
    });
}

/// A cluster with the primitives `a`, `b` and `c`, in which `--wait` judges new configurations.
struct Waits(Trial);

impl Waits {
    fn text(a: &str, b: &str, more: &str) -> String {
        format!(
            "property stonith-enabled=false\nprimitive a Dummy {a}\nprimitive b Dummy {b}\ngroup g a b\nprimitive c Dummy\n{more}"
        )
    }

    fn new() -> Self {
        let world = Site::of(2).running(&Self::text("params path=1", "", ""));
        Self(Trial { world, chance: Rng::with_seed(0), services: Vec::new(), stickiness: 0 })
    }

    /// Whether a command that names `a` is carried out.
    fn makes(&mut self, change: &Change) -> bool {
        let forecast = self.0.forecast(1, change).unwrap();
        self.0.make_and_wait(1, change, &forecast, &["a".to_owned()]).miss.is_none()
    }

    fn loads(&mut self, a: &str, b: &str, more: &str) -> bool {
        self.makes(&replacement(&Self::text(a, b, more)))
    }
}

#[test]
fn each_change_of_parameters_that_wait_fails() {
    // `a` is left alone itself, or can't restart because `b` is.
    for (b, more) in
        [("", "property more: maintenance-mode=true"), ("", "rsc_defaults is-managed=false"), ("meta is-managed=false", "")]
    {
        let mut cluster = Waits::new();
        let steps = [("1", true), ("2", false), ("2", false), ("2 meta description=x", true), ("3", false), ("1", true)];
        for (path, is_carried_out) in steps {
            assert_eq!(cluster.loads(&format!("params path={path}"), b, more), is_carried_out, "{b}{more}, path={path}");
        }
    }
}

#[test]
fn nothing_reaches_a_resource_whose_stop_has_failed() {
    let mut cluster = Waits::new();
    let node = cluster.0.world.active("a")[0];
    cluster.0.world.fault(node, "a", "stop", Fault::Exits(1));
    for a in ["params path=2", "params path=3", "params path=3 meta target-role=Stopped"] {
        assert!(!cluster.loads(a, "", ""), "{a}");
    }
    assert!(!cluster.loads("params path=3 meta target-role=Stopped", "", &format!("location off a -inf: {}", name(node))));
}

#[test]
fn a_target_role_does_not_start_an_unmanaged_resource() {
    let mut cluster = Waits::new();
    for (meta, is_carried_out) in [
        ("target-role=Stopped", true),
        ("target-role=Stopped is-managed=false", true),
        ("is-managed=false", false),
        ("is-managed=false", false),
    ] {
        assert_eq!(cluster.loads(&format!("params path=1 meta {meta}"), "", ""), is_carried_out, "{meta}");
    }
}

#[test]
fn a_constraint_does_not_move_an_unmanaged_resource() {
    let mut cluster = Waits::new();
    let (a, node) = ("params path=1 meta is-managed=false", cluster.0.world.active("a")[0]);
    assert!(cluster.loads(a, "", &format!("location off a -inf: {}", name(3 - node))));
    assert!(!cluster.loads(a, "", &format!("location off a -inf: {}", name(node))));
}

#[test]
fn nothing_reaches_a_resource_that_a_lost_ticket_has_frozen() {
    let ticket = |name, value| Change::Ticket { ticket: "site".to_owned(), change: TicketChange::set(name, value) };
    let (mut cluster, freezes) = (Waits::new(), "rsc_ticket with-site site: g loss-policy=freeze");
    assert!(cluster.makes(&ticket("granted", true)) && cluster.loads("params path=1", "", freezes));
    assert!(cluster.makes(&ticket("granted", false)));
    assert_eq!(cluster.0.forecast(1, &resource_change("a", ResourceChange::Restart)), None);
    assert!(!cluster.loads("params path=2", "", freezes));
    assert!(!cluster.loads("params path=1 meta target-role=Stopped", "", freezes));
    assert!(cluster.loads("params path=1", "", freezes));
    assert!(!cluster.makes(&ticket("standby", true)));
}

#[test]
fn replicas_that_wait_for_fencing_are_not_blamed_on_a_change_of_another_resource() {
    for lost in 1..=3 {
        let world = Site::of(3).running(&format!(
            "primitive power stonith:fence_power params pcmk_host_check=none\nlocation power-home power 50: {}\n\
             primitive db Dummy op monitor interval=5s\nclone dbs db\nrsc_defaults resource-stickiness=10",
            name(lost)
        ));
        let mut trial = Trial { world, chance: Rng::with_seed(0), services: Vec::new(), stickiness: 0 };
        let (world, survivors) = (&mut trial.world, Vec::from_iter((1..=3).filter(|&node| node != lost)));
        world.fault(None, "power", "reboot", Fault::Exits(1));
        world.power_off(lost);
        survivors.iter().for_each(|&node| world.crash_service(node, "db"));
        world.run_for(60_000);
        world.change(survivors[0], resource_change("db", ResourceChange::Cleanup { node: None }));
        world.run_for(5_000);

        let problems = world.health(survivors[0]).problems;
        for &node in &survivors {
            let start = format!("db should start on {}", name(node));
            assert!(problems.iter().any(|problem| problem.text.starts_with(&start)), "{start}: {problems:#?}");
        }
        let miss = trial.forecast(survivors[0], &resource_change("power", ResourceChange::Stop)).unwrap().miss.unwrap();
        assert!(miss.starts_with("power may still run"), "{miss}");
    }
}

#[test]
fn a_switchover_announces_the_repair_that_the_agent_needs() {
    for (agent, repairs) in [("pgsql", 1), ("Dummy", 0)] {
        let configuration = |home| {
            format!(
                "property stonith-enabled=false\nprimitive db {agent}\nclone dbs db meta promotable=true\n\
                 primitive ip Dummy\ncolocation beside inf: ip dbs:Promoted\n\
                 location any dbs rule role=Promoted 100: defined #uname\nlocation home dbs role=Promoted 500: {}",
                name(home)
            )
        };
        let world = Site::of(2).running(&configuration(1));
        let mut trial = Trial { world, chance: Rng::with_seed(0), services: Vec::new(), stickiness: 0 };
        let forecast = trial.forecast(1, &replacement(&configuration(2))).unwrap();
        assert_eq!(forecast.repairs, vec![Step::new(StepKind::Demote, Some("db"), &name(1)); repairs]);

        let restart = trial.forecast(1, &resource_change("dbs", ResourceChange::Restart)).unwrap();
        assert_eq!(restart.repairs, vec![Step::new(StepKind::Demote, Some("db"), &name(1)); repairs]);
        assert_eq!(restart.miss.iter().filter(|miss| miss.contains("refuses to start a former primary")).count(), repairs);
        let (cib, _) = pengine::crm_language::parse(&configuration(1)).unwrap();
        let follower = pengine_controller::core::follower_of_restarted_primary(&cib, &restart, &["dbs", "db"].into());
        let moves = restart.summary.contains(&Step::new(StepKind::Move, Some("ip"), &name(1)).to(&name(2)));
        assert_eq!((follower, moves), (Some(("db", "ip")), repairs == 1), "{restart:#?}");
        let promotions = restart.actions.iter().filter(|step| step.action == StepKind::Promote);
        assert_eq!(promotions.map(|step| step.node.clone()).collect::<Vec<_>>(), [name(if repairs == 0 { 1 } else { 2 })]);

        trial.world.fault(1, "db", "start", Fault::Exits(1));
        trial.world.change(1, resource_change("dbs", ResourceChange::Restart));
        trial.settle();
        let verdict = trial.world.observe(1).verdict;
        let notes = verdict.issues().iter().filter(|issue| matches!(issue.what, IssueKind::MayNeedRepair { .. }));
        assert_eq!(notes.count(), repairs, "{verdict:#?}");

        let cleanup = trial.forecast(1, &resource_change("db", ResourceChange::Cleanup { node: None })).unwrap();
        // The primary then returns to its home.
        let expected = [Step::new(StepKind::Demote, Some("db"), &name(2)), Step::new(StepKind::Start, Some("db"), &name(1))];
        assert_eq!(cleanup.repairs, expected[..2 * repairs]);
    }
}

#[test]
fn maintenance_begins_although_a_restart_waits_for_fencing() {
    let configuration = |path: u8, more: &str| {
        format!(
            "primitive power stonith:fence_power params pcmk_host_check=none\nprimitive web Dummy params path={path}\n\
             location home web 50: {}\nproperty no-quorum-policy=freeze {more}",
            name(1)
        )
    };
    let mut world = Site::of(3).running(&configuration(1, ""));
    world.fault(None, "power", "reboot", Fault::Exits(1));
    world.power_off(3);
    world.run_for(60_000);
    world.change(1, replacement(&configuration(2, "")));
    world.run_for(5_000);
    let mut trial = Trial { world, chance: Rng::with_seed(0), services: Vec::new(), stickiness: 0 };
    let forecast = trial.forecast(1, &replacement(&configuration(2, "maintenance-mode=true"))).unwrap();
    assert!(forecast.problems.iter().any(|problem| problem.text.starts_with("web should restart")), "{forecast:#?}");
    assert_eq!(forecast.miss, None);
}
