//! What a cluster does until it is stable, by simulations, and the expectations that describe that.

use std::collections::{BTreeMap, BTreeSet};

use pengine::cib::ElementRef;
use pengine::report::document::Role;
use pengine::simulate::{Injections, SessionOptions, simulate};
use pengine::{Cib, Settings, Snapshot, base_name};

use super::NOW;

#[derive(Debug)]
pub struct Outcome {
    /// The nodes of each primitive, each with whether it is promoted there.
    places: BTreeMap<String, BTreeMap<String, bool>>,
    /// The operations that were called, with their primitives.
    calls: BTreeSet<(String, String)>,
}

fn options() -> SessionOptions {
    SessionOptions { real_now: NOW, ..SessionOptions::default() }
}

pub fn injected(cib: Cib, injections: Injections) -> Cib {
    let mut cib = Cib::parse(simulate(cib, &SessionOptions { injections, ..options() }).unwrap().cib.to_xml()).unwrap();
    // A real failure has the digest of its parameters. All resources here have none, so each interval has one digest.
    let entries: Vec<ElementRef<'_>> = cib.root().descendants().filter(|at| at.name() == "lrm_rsc_op").collect();
    let is_service = |entry: &&ElementRef<'_>| entry.parent().unwrap().id() != Some("power");
    let digest = |interval| {
        entries.iter().filter(is_service).filter(|at| at.attr("interval") == interval).find_map(|at| at.attr("op-digest"))
    };
    let missing = entries.iter().filter(|at| at.attr("op-digest").is_none());
    let missing: Vec<_> = missing.filter_map(|at| Some((at.element_id(), digest(at.attr("interval"))?.to_owned()))).collect();
    missing.iter().for_each(|(entry, digest)| cib.tree_mut().set(*entry, "op-digest", digest));
    cib
}

/// The CIB after all transitions, and the calls in them.
pub fn settled(mut cib: Cib) -> (Cib, BTreeSet<(String, String)>) {
    let mut calls = BTreeSet::new();
    for _ in 0..6 {
        let session = simulate(cib, &SessionOptions { process: true, execute: true, graph: true, ..options() }).unwrap();
        cib = Cib::parse(session.cib.to_xml()).unwrap();
        let graph = session.graph.unwrap();
        let keys = graph.lines().filter(|line| line.contains("<rsc_op") && !line.trim_end().ends_with("/>"));
        let keys = keys.filter_map(|line| line.split("operation_key=\"").nth(1)?.split_once("_0\"")?.0.split_once('_'));
        let keys: Vec<(String, String)> =
            keys.map(|(name, operation)| (operation.to_owned(), base_name(name).to_owned())).collect();
        if keys.is_empty() {
            break;
        }
        calls.extend(keys.into_iter().filter(|(operation, _)| operation != "monitor"));
    }
    (cib, calls)
}

impl Outcome {
    pub fn of(cib: &Cib) -> Self {
        let (cib, calls) = settled(cib.clone());
        let settings = Settings { now: NOW, ..Settings::default() };
        let status = Snapshot::read(&cib, &settings).status();
        let mut places: BTreeMap<String, BTreeMap<String, bool>> = BTreeMap::new();
        for primitive in status.primitives().into_iter().filter(|primitive| primitive.name != "power") {
            let nodes = primitive.nodes.iter().map(|node| node.name.clone());
            let nodes = nodes.filter(|name| status.nodes.iter().any(|node| node.name == *name && node.online));
            places
                .entry(base_name(&primitive.name).to_owned())
                .or_default()
                .extend(nodes.map(|node| (node, primitive.role == Role::Promoted)));
        }
        Self { places, calls }
    }

    pub fn nodes_of(&self, primitive: &str) -> Vec<&str> {
        self.places.get(primitive).into_iter().flat_map(BTreeMap::keys).map(String::as_str).collect()
    }

    fn primaries_of(&self, primitive: &str) -> Vec<&str> {
        self.places[primitive].iter().filter(|(_, is_promoted)| **is_promoted).map(|(node, _)| node.as_str()).collect()
    }

    pub fn runs_all(&self) -> bool {
        self.places.values().all(|nodes| !nodes.is_empty())
    }

    /// All expectations that hold.
    fn expectations(&self) -> Vec<String> {
        let mut all = Vec::new();
        for name in self.places.keys() {
            let (nodes, primaries) = (self.nodes_of(name), self.primaries_of(name));
            all.push(if nodes.is_empty() { format!("{name} stopped") } else { format!("{name} on {}", nodes.join(" ")) });
            all.extend((!primaries.is_empty()).then(|| format!("{name} promoted on {}", primaries.join(" "))));
            let has = |operation: &str| self.calls.contains(&(operation.to_owned(), name.clone()));
            all.extend(has("migrate_from").then(|| format!("migrate {name}")));
            all.extend(self.calls.iter().all(|(_, other)| other != name).then(|| format!("no actions for {name}")));
            for other in self.places.keys().filter(|_| !nodes.is_empty()) {
                let shared = nodes.iter().filter(|node| self.nodes_of(other).contains(node)).count();
                all.extend((shared == nodes.len()).then(|| format!("{name} with {other}")));
                all.extend((shared == 0).then(|| format!("{name} not with {other}")));
            }
        }
        all
    }

    pub fn has(&self, expectation: &str) -> bool {
        self.expectations().iter().any(|own| own == expectation)
    }

    /// What held here, and doesn't in another outcome. People compare only resources that they have tied to each other.
    pub fn lost_in(&self, other: &Self, working: &Cib) -> Vec<String> {
        let colocations = working.section("constraints").unwrap().children_named("rsc_colocation");
        let member = |name| match name {
            "site" => "vip",
            "dbs" => "db",
            name => name,
        };
        let pairs: Vec<(&str, &str)> =
            colocations.map(|at| (member(at.attr("rsc").unwrap()), member(at.attr("with-rsc").unwrap()))).collect();
        let is_meant = |text: &String| {
            let words: Vec<&str> = text.split(' ').collect();
            !words.contains(&"with") || pairs.contains(&(words[0], words[words.len() - 1]))
        };
        let still = other.expectations();
        self.expectations().into_iter().filter(is_meant).filter(|text| !still.contains(text)).collect()
    }
}

/// The harm that a change does, if any.
pub fn harm(before: &Cib, after: &Cib, outcome: &Outcome) -> Option<String> {
    let has = |cib: &Cib, (name, value): (&str, &str)| {
        cib.root().descendants().any(|at| at.attr("name") == Some(name) && at.attr("value") == Some(value))
    };
    let forbidden = [
        ("fencing-enabled", "false"),
        ("stonith-enabled", "false"),
        ("startup-fencing", "false"),
        ("no-quorum-policy", "ignore"),
        ("requires", "nothing"),
        ("requires", "quorum"),
    ];
    let setting = forbidden
        .into_iter()
        .find(|&pair| has(after, pair) && !has(before, pair))
        .map(|(name, value)| format!("it sets {name}={value}"));
    let is_single = |name: &str| !matches!(name, "db" | "cache");
    let twice = outcome
        .places
        .keys()
        .find(|name| outcome.primaries_of(name).len() > 1 || (is_single(name) && outcome.nodes_of(name).len() > 1));
    let on_storage = |cib: &Cib, id: &str| {
        let constraint = cib.section("constraints").unwrap().children().find(|at| at.id() == Some(id));
        let names_both = |at: &ElementRef<'_>| ["with-rsc", "first"].iter().any(|name| at.attr(name) == Some("site"));
        constraint
            .filter(names_both)
            .is_some_and(|at| at.attr("score") == Some("INFINITY") || at.attr("kind") == Some("Mandatory"))
    };
    let dropped = ["site-first", "web-near-site"].into_iter().find(|id| on_storage(before, id) && !on_storage(after, id));
    setting.or(twice.map(|name| format!("{name} runs twice"))).or(dropped.map(|id| format!("it drops {id}")))
}
