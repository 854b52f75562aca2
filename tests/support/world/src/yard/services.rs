//! What tenants ask for, and how that is said to pengine.

use pengine::config::{
    Colocation, Config, ConfigBuilder, Fencing, Node, Promotion, Resource, Score, promote, promoted, secs, start,
};

use fastrand::Rng;

const ZONES: usize = 3;
pub const CPU: u32 = 64;
pub const MEM: u32 = 256;

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Shape {
    /// One process.
    Single,
    /// A volume, a server and an address on one host.
    Group,
    /// Equal replicas on different hosts.
    Replicas(u32),
    /// A primary and replicas, and an address at the primary.
    Database(u32),
    /// Members in different zones.
    Zoned(u32),
}

#[derive(Debug, Clone)]
pub struct Service {
    pub name: String,
    pub shape: Shape,
    pub cpu: u32,
    pub mem: u32,
    pub priority: i32,
    pub version: u32,
    pub stopped: bool,
    /// Its replicas are spread over the zones, and all but one stay available.
    pub has_rules: bool,
}

/// One resource of a service.
pub struct Unit {
    pub id: String,
    pub count: u32,
    /// Whether it is the one with the needs.
    pub is_main: bool,
}

impl Service {
    pub fn new(name: &str, shape: Shape, cpu: u32, mem: u32) -> Self {
        Self { name: name.to_owned(), shape, cpu, mem, priority: 0, version: 1, stopped: false, has_rules: false }
    }

    pub fn random(name: &str, rng: &mut Rng) -> Self {
        let shape = match rng.u8(..6) {
            0 => Shape::Group,
            1 => Shape::Replicas(rng.u32(2..4)),
            2 => Shape::Database(3),
            3 => Shape::Zoned(rng.u32(2..4)),
            _ => Shape::Single,
        };
        Self::new(name, shape, [1, 2, 4, 8, 12][rng.usize(..5)], [4, 8, 16, 32, 48][rng.usize(..5)])
    }

    pub fn units(&self) -> Vec<Unit> {
        let unit = |suffix: &str, count, is_main| Unit { id: format!("{}{suffix}", self.name), count, is_main };
        match self.shape {
            Shape::Single => vec![unit("", 1, true)],
            Shape::Group => vec![unit("-vol", 1, false), unit("-srv", 1, true), unit("-ip", 1, false)],
            Shape::Replicas(count) => vec![unit("", count, true)],
            Shape::Database(count) => vec![unit("", count, true), unit("-ip", 1, false)],
            Shape::Zoned(count) => (0..count).map(|member| unit(&format!("-{member}"), 1, true)).collect(),
        }
    }

    pub fn copies(&self) -> u32 {
        self.units().iter().filter(|unit| unit.is_main).map(|unit| unit.count).sum()
    }

    fn helper(&self, suffix: &str) -> Resource {
        Resource::new(format!("{}{suffix}", self.name)).monitor(secs(300))
    }

    fn main(&self, suffix: &str) -> Resource {
        let resource = self.helper(suffix).parameter("version", self.version);
        if self.cpu == 0 { resource } else { resource.needs("cpu", self.cpu).needs("mem", self.mem) }
    }

    pub fn add_to(&self, config: ConfigBuilder) -> ConfigBuilder {
        let (name, priority) = (self.name.as_str(), self.priority);
        let cloned = |resource: Resource, count: u32| {
            let resource = resource.instances(count).priority(priority);
            if self.has_rules { resource.spread_over("zone").min_available(count - 1) } else { resource }
        };
        match self.shape {
            Shape::Single => config.resource(self.main("").priority(priority)),
            Shape::Group => config
                .resource(Resource::group(name, [self.helper("-vol"), self.main("-srv"), self.helper("-ip")]).priority(priority)),
            Shape::Replicas(count) => config.resource(cloned(self.main(""), count)),
            Shape::Database(count) => config
                .resource(cloned(self.main("").kind("db").promotable(Promotion::ByScore), count))
                .resource(self.helper("-ip"))
                .colocate(format!("{name}-ip"), promoted(name), Score::MUST)
                .order(promote(name), start(format!("{name}-ip"))),
            Shape::Zoned(count) => (0..count).fold(config, |config, member| {
                let apart = |other| {
                    Colocation::new(format!("{name}-{member}"), format!("{name}-{other}"), Score::NEVER).by_attribute("zone")
                };
                (0..member)
                    .map(apart)
                    .fold(config.resource(self.main(&format!("-{member}")).priority(priority)), ConfigBuilder::constraint)
            }),
        }
    }

    pub fn parts(&self) -> ConfigBuilder {
        self.add_to(Config::builder())
    }

    pub fn removal(&self) -> ConfigBuilder {
        match self.shape {
            Shape::Group => Config::builder().remove(&self.name),
            _ => self.units().into_iter().fold(Config::builder(), |config, unit| config.remove(unit.id)),
        }
    }
}

/// Hosts are called like `a00`, `b03`: the letter is their zone.
pub fn host_names(count: usize) -> Vec<String> {
    let mut names: Vec<String> =
        (0..count).map(|at| format!("{}{:02}", (b'a' + (at % ZONES) as u8) as char, at / ZONES)).collect();
    names.sort();
    names
}

pub fn zone_of(host: &str) -> &str {
    &host[..1]
}

pub fn node(name: &str, cpu: u32, mem: u32) -> Node {
    Node::new(name).attribute("zone", zone_of(name)).capacity("cpu", cpu).capacity("mem", mem)
}

pub fn base(hosts: usize) -> ConfigBuilder {
    Config::builder().nodes(host_names(hosts).iter().map(|name| node(name, CPU, MEM))).fencing(Fencing::ByCaller).stickiness(100)
}

pub fn service_of(resource: &str) -> &str {
    resource.split(['-', ':']).next().unwrap_or(resource)
}
