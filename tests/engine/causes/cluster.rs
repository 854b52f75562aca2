//! Random clusters in which all is well.

use fastrand::Rng;
use pengine::crm_language::{parse, put_nodes_online};
use pengine::record::StatusSection;
use pengine::report::document::Role;
use pengine::simulate::{SessionOptions, simulate};
use pengine::{Cib, Settings, Snapshot, schedule};

/// The time of all events.
pub const NOW: i64 = 1_767_225_600;

pub fn settings() -> Settings {
    Settings { now: NOW, ..Settings::default() }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Single,
    Group,
    Clone,
    Promotable,
}

/// A resource at the top.
#[derive(Debug, Clone)]
pub struct Service {
    pub id: String,
    pub kind: Kind,
    pub primitives: Vec<String>,
}

#[derive(Debug, Clone)]
pub struct Healthy {
    pub text: String,
    pub nodes: Vec<String>,
    pub services: Vec<Service>,
    pub cib: Cib,
}

/// A primitive on its node.
#[derive(Debug, Clone)]
pub struct Place {
    pub primitive: String,
    pub node: String,
    pub role: Role,
}

pub fn pick<T: Clone>(chance: &mut Rng, items: &[T]) -> Option<T> {
    chance.choice(items).cloned()
}

fn primitive(chance: &mut Rng, id: &str, kind: Kind) -> String {
    let mut on_fail = |values: &[&str]| match chance.u8(..3) {
        0 => format!(" on-fail={}", pick(chance, values).unwrap()),
        _ => String::new(),
    };
    let any = ["restart", "stop", "block", "fence", "standby", "ignore"];
    let mut operations = format!("op monitor interval=10s timeout=30s{} op start timeout=45s{}", on_fail(&any), on_fail(&any));
    operations += &format!(" op stop timeout=50s{}", on_fail(&["block", "fence"]));
    if kind == Kind::Promotable {
        operations += &format!(" op monitor interval=9s role=Promoted{}", on_fail(&["demote", "restart", "fence", "stop"]));
    }
    let metas =
        ["migration-threshold=1", "migration-threshold=3", "allow-migrate=true", "critical=false", "multiple-active=block"];
    let meta = pick(chance, &metas).filter(|_| chance.bool()).map(|meta| format!("meta {meta}")).unwrap_or_default();
    format!("primitive {id} ocf:heartbeat:Dummy params size=1 {meta} {operations}")
}

/// The lines for a service, which may depend on earlier ones.
fn lines(chance: &mut Rng, Service { id, kind, primitives }: &Service, earlier: &[Service], nodes: &[String]) -> Vec<String> {
    let mut lines: Vec<String> = primitives.iter().map(|name| primitive(chance, name, *kind)).collect();
    let (members, interleave) = (primitives.join(" "), chance.bool());
    lines.extend(match kind {
        Kind::Single => None,
        Kind::Group => Some(format!("group {id} {members}")),
        Kind::Clone => Some(format!("clone {id} {members} meta interleave={interleave}")),
        Kind::Promotable => {
            Some(format!("clone {id} {members} meta promotable=true interleave={interleave} notify={}", chance.bool()))
        }
    });
    let role = if *kind == Kind::Promotable && chance.bool() { "$role=Promoted" } else { "" };
    lines.extend(match chance.u8(..7) {
        0 => Some(format!("location {id}-home {id} 50: {}", pick(chance, nodes).unwrap())),
        1 => Some(format!("location {id}-net {id} rule {role} -inf: not_defined ping or ping lt 1")),
        2 => Some(format!("location {id}-net {id} rule {role} 5000: ping gt 0")),
        3 => Some(format!(
            "rsc_ticket {id}-site site: {id} loss-policy={}",
            pick(chance, &["stop", "fence", "freeze", "demote"]).unwrap()
        )),
        _ => None,
    });
    for (number, other) in earlier.iter().enumerate().filter(|_| chance.u8(..3) == 0).take(2).collect::<Vec<_>>() {
        let (action, role) = if other.kind == Kind::Promotable { (":promote", ":Promoted") } else { (":start", "") };
        if chance.u8(..4) > 0 {
            lines.push(format!("order {id}-after-{number} Mandatory: {}{action} {id}:start", other.id));
        }
        let is_possible = matches!(kind, Kind::Single | Kind::Group) || other.kind == Kind::Clone;
        if let Some(score) = pick(chance, &["inf", "inf", "inf", "500", "-inf", "-500"]).filter(|_| is_possible && chance.bool())
        {
            lines.push(format!("colocation {id}-with-{number} {score}: {id} {}{role}", other.id));
        }
    }
    lines
}

impl Healthy {
    /// A cluster in which everything runs, and nothing is left to do.
    pub fn random(chance: &mut Rng) -> Self {
        std::iter::repeat_with(|| Self::attempt(chance)).flatten().next().unwrap()
    }

    fn attempt(chance: &mut Rng) -> Option<Self> {
        let nodes: Vec<String> =
            ["ash", "elm", "fir", "oak"][..chance.usize(2..=4)].iter().map(|&name| name.to_owned()).collect();
        let mut text: Vec<String> = nodes.iter().zip(1..).map(|(name, id)| format!("node {id}: {name}")).collect();
        let mut services = Vec::new();
        for number in 0..chance.u8(1..=5) {
            let kind = pick(chance, &[Kind::Single, Kind::Single, Kind::Group, Kind::Group, Kind::Clone, Kind::Promotable])?;
            let ends: &[&str] = match kind {
                Kind::Single => &[""],
                Kind::Group => &["a", "b", "c"][..chance.usize(2..=3)],
                Kind::Clone | Kind::Promotable => &["a"],
            };
            let service = Service {
                id: format!("r{number}"),
                kind,
                primitives: ends.iter().map(|end| format!("r{number}{end}")).collect(),
            };
            text.extend(lines(chance, &service, &services, &nodes));
            services.push(service);
        }
        text.push("primitive power stonith:fence_power params pcmk_host_check=none op monitor interval=1h".to_owned());
        text.push(format!("rsc_defaults resource-stickiness={}", pick(chance, &[0, 1, 100, 100])?));
        let (fences, is_fatal) = (chance.u8(..5) > 0, chance.u8(..4) > 0);
        text.push(format!(
            "property stonith-enabled={fences} start-failure-is-fatal={is_fatal} node-health-strategy=migrate-on-red"
        ));
        let text = text.join("\n");
        let mut cib = parse(&text).unwrap_or_else(|errors| panic!("{errors:?}\n{text}")).0;
        put_nodes_online(&mut cib);
        let mut healthy = Self { cib: Cib::parse(cib.to_xml()).unwrap(), text, nodes, services };
        healthy.set_attributes();
        healthy.settle().then_some(healthy)
    }

    /// What agents and other sites would set.
    fn set_attributes(&mut self) {
        let mut section = StatusSection::new(&mut self.cib, false);
        section.set_ticket("site", "granted", Some("true"));
        for (state, _) in section.states() {
            section.set_transient_attribute(state, "ping", "1");
            for service in self.services.iter().filter(|service| service.kind == Kind::Promotable) {
                section.set_transient_attribute(state, &format!("master-{}", service.primitives[0]), "10");
            }
        }
        section.finish();
    }

    /// Carries out plans until there is none. Returns whether all runs then.
    fn settle(&mut self) -> bool {
        for _ in 0..4 {
            let options = SessionOptions { process: true, execute: true, real_now: NOW - 600, ..SessionOptions::default() };
            self.cib = simulate(self.cib.clone(), &options).unwrap().cib;
            if schedule(&self.cib, &settings()).summary().is_empty() {
                let places = self.places();
                let is_up = |service: &Service| {
                    let wanted = if matches!(service.kind, Kind::Clone | Kind::Promotable) { self.nodes.len() } else { 1 };
                    let own = || places.iter().filter(|place| service.primitives.contains(&place.primitive));
                    own().count() == wanted * service.primitives.len()
                        && (service.kind != Kind::Promotable || own().any(|place| place.role == Role::Promoted))
                };
                return self.services.iter().all(is_up);
            }
        }
        false
    }

    /// Where the primitives of the services run.
    pub fn places(&self) -> Vec<Place> {
        let status = Snapshot::read(&self.cib, &settings()).status();
        let primitives = status.primitives().into_iter().filter(|at| at.name != "power");
        let places = primitives.flat_map(|at| {
            at.nodes.iter().map(|node| Place { primitive: at.name.clone(), node: node.name.clone(), role: at.role })
        });
        places.collect()
    }
}
