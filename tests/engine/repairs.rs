//! The placer's choice breaks no constraint, is stable, and is far more often better than Pacemaker's than worse (NODE-70).
//!
//! `PENGINE_REPAIRS` is the number of random clusters. With `PENGINE_SEED`, the input of the first one is printed.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use fastrand::Rng;
use pengine::careful::Policy;
use pengine::cib::{EditableCib, ElementRef};
use pengine::crm_language::{parse, put_nodes_online};
use pengine::report::document::Role;
use pengine::simulate::{SessionOptions, simulate};
use pengine::{Cib, Settings, Snapshot, base_name};
use pengine_testing::{needs, sample};
use pengine_tests::REAL_NOW;

/// The nodes of each primitive, and whether it is promoted there.
type Places = BTreeMap<String, BTreeMap<String, bool>>;

fn settings() -> Settings {
    Settings { now: REAL_NOW, ..Settings::default() }
}

fn places(cib: &Cib) -> Places {
    let mut found = Places::new();
    for primitive in
        Snapshot::read(cib, &settings()).status().primitives().into_iter().filter(|found| !found.agent.starts_with("stonith"))
    {
        let nodes = primitive.nodes.iter().map(|node| (node.name.clone(), primitive.role == Role::Promoted));
        found.entry(base_name(&primitive.id).to_owned()).or_default().extend(nodes);
    }
    found
}

/// The CIB after one transition, which is so many minutes after the first.
fn step(cib: &Cib, policy: Policy, minute: i64) -> Option<Cib> {
    let mut cib = cib.clone();
    let status = cib.section("status")?.element_id();
    cib.tree_mut().set(status, Policy::MARK.0, if policy == Policy::Careful { Policy::MARK.1 } else { "" });
    let options = SessionOptions { execute: true, quiet: true, real_now: REAL_NOW + 60 * minute, ..SessionOptions::default() };
    simulate(cib, &options).ok().map(|session| session.cib)
}

fn with_make_room(cib: &Cib) -> Cib {
    let mut cib = EditableCib::parse(&cib.to_xml()).unwrap();
    let options = cib.section_mut("crm_config");
    let set = cib.tree_mut().add_child_with(options, "cluster_property_set", &[("id", "room")]);
    cib.tree_mut().add_child_with(set, "nvpair", &[("id", "make-room"), ("name", "make-room"), ("value", "true")]);
    Cib::parse(cib.to_xml()).unwrap()
}

fn members<'c>(cib: &'c Cib, id: &str) -> Vec<&'c str> {
    let parts = cib.resources().unwrap().descendants().filter(|at| at.id() == Some(id)).flat_map(ElementRef::descendants);
    parts.filter(|at| at.name() == "primitive").filter_map(ElementRef::id).collect()
}

/// The overcommitted nodes, and the mandatory constraints without sets that don't hold. Of rules it knows those that ban a rack.
fn breaches(cib: &Cib) -> BTreeSet<String> {
    let (places, loads) = (places(cib), Snapshot::read(cib, &settings()).utilization().loads);
    let holds = |constraint: &ElementRef<'_>| {
        let nodes = |end: &str| -> BTreeSet<&str> {
            let must_be_promoted = matches!(constraint.attr(&format!("{end}-role")), Some("Promoted" | "Master"));
            let instances =
                members(cib, constraint.attr(end).unwrap_or_default()).into_iter().filter_map(|name| places.get(name)).flatten();
            instances.filter(|&(_, &is_promoted)| is_promoted || !must_be_promoted).map(|(node, _)| node.as_str()).collect()
        };
        let rack =
            constraint.descendants().find(|part| part.attr("attribute") == Some("rack")).and_then(|test| test.attr("value"));
        match (constraint.name(), constraint.attr("score")) {
            ("rsc_colocation", Some("INFINITY")) => nodes("rsc").is_subset(&nodes("with-rsc")),
            ("rsc_colocation", Some("-INFINITY")) => nodes("rsc").is_disjoint(&nodes("with-rsc")),
            ("rsc_location", Some("-INFINITY")) => constraint.attr("node").is_none_or(|node| !nodes("rsc").contains(node)),
            ("rsc_location", None) => rack.is_none_or(|rack| nodes("rsc").iter().all(|node| !node.starts_with(rack))),
            ("rsc_order", _) if constraint.attr("kind") == Some("Mandatory") => {
                nodes("then").is_empty() || !nodes("first").is_empty()
            }
            _ => true,
        }
    };
    let broken = cib.section("constraints").into_iter().flat_map(ElementRef::children).filter(|constraint| !holds(constraint));
    let full = loads.into_iter().filter(|(_, loads)| loads.values().any(|load| load.used > load.total)).map(|(node, _)| node);
    broken.filter_map(ElementRef::id).map(str::to_owned).chain(full).collect()
}

fn meta<'c>(cib: &'c Cib, primitive: &str, name: &str) -> Option<&'c str> {
    let top = cib.resources()?.children().find(|top| top.descendants().any(|part| part.id() == Some(primitive)))?;
    let mut pairs = top.children_named("meta_attributes").flat_map(ElementRef::children);
    pairs.find(|pair| pair.attr("name") == Some(name))?.attr("value")
}

/// The priorities of the primitives that are down, the highest first, and then the numbers of those that are stopped, restarted and moved.
fn cost(cib: &Cib, before: &Places, after: &Places) -> (Vec<i64>, [usize; 3]) {
    let priority = |name: &str| meta(cib, name, "priority")?.parse().ok();
    let mut down =
        Vec::from_iter(after.iter().filter(|(_, nodes)| nodes.is_empty()).map(|(name, _)| priority(name).unwrap_or(0)));
    down.sort_by(|one, other| other.cmp(one));
    let changed = || after.iter().filter(|(name, nodes)| before.get(*name).is_some_and(|old| !old.is_empty() && old != *nodes));
    let restarts =
        changed().filter(|(name, nodes)| !nodes.is_empty() && meta(cib, name, "allow-migrate") != Some("true")).count();
    (down, [changed().filter(|(_, nodes)| nodes.is_empty()).count(), restarts, changed().count()])
}

/// Whether something that runs has left a node. The placer doesn't govern the clone `disks`, which needs no room.
fn disturbs(before: &Places, after: &Places) -> bool {
    let has_left = |name: &String, node| after.get(name).is_none_or(|nodes| !nodes.contains_key(node));
    before.iter().any(|(name, nodes)| name != "disk" && nodes.keys().any(|node| has_left(name, node)))
}

/// Returns how the cost of the placement compares with that of Pacemaker's, or what is wrong with it.
fn judge(cib: &Cib) -> Result<Ordering, String> {
    let settings = settings();
    let decision = pengine::careful::decide(cib, &settings, Policy::Careful);
    let plain = pengine::careful::decide(cib, &settings, Policy::Pacemaker);
    if decision.assignment_changes().is_empty() || decision.graph() == plain.graph() {
        return Ok(Ordering::Equal);
    }
    let [usual, repaired] = [Policy::Pacemaker, Policy::Careful].map(|policy| step(cib, policy, 10).unwrap());
    let [before, old, new, next] = [cib, &usual, &repaired, &step(&repaired, Policy::Careful, 11).unwrap()].map(places);
    let primaries = |places: &Places| places.values().flatten().filter(|(_, is_promoted)| **is_promoted).count();
    let fault = match () {
        () if !breaches(&repaired).is_subset(&breaches(&usual)) => "breaks a constraint",
        () if primaries(&new) < primaries(&old) => "lacks a primary",
        () if disturbs(&new, &next) && cost(cib, &new, &next).0 >= cost(cib, &new, &new).0 => "is not stable",
        () => return Ok(cost(cib, &before, &new).cmp(&cost(cib, &before, &old))),
    };
    Err(format!("{fault}\n  before {before:?}\n  usual  {old:?}\n  ours   {new:?}\n  next   {next:?}"))
}

/// Returns the numbers of better and of worse placements. Pacemaker sometimes finds a better packing by moving healthy resources.
fn judge_all(cases: impl Iterator<Item = (String, Cib)>) -> (usize, usize) {
    let (mut count, mut better, mut worse, mut faults) = (0, 0, Vec::new(), Vec::new());
    for (name, cib) in cases {
        count += 1;
        for (option, cib) in [(" with make-room", with_make_room(&cib)), ("", cib)] {
            match judge(&cib) {
                Ok(Ordering::Less) => better += 1,
                Ok(Ordering::Equal) => {}
                Ok(Ordering::Greater) => worse.push(format!("{name}{option}")),
                Err(fault) => faults.push(format!("{name}{option} {fault}")),
            }
        }
    }
    println!("{count} clusters, {better} better placements, {} worse ones {worse:?}, {} faults", worse.len(), faults.len());
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    (better, worse.len())
}

fn configuration(nodes: &[&str], chance: &mut Rng) -> Result<String, std::fmt::Error> {
    let strategy = chance.choice(["balanced", "balanced", "utilization", "minimal"]).unwrap();
    let stickiness = chance.choice([1, 100, 1000]).unwrap();
    let mut text =
        format!("property fencing-enabled=false placement-strategy={strategy}\nrsc_defaults resource-stickiness={stickiness}\n");
    for node in nodes {
        let (score, memory) = (chance.u8(1..9), chance.u8(12..24));
        writeln!(text, "node {node} attributes rack={} master-db={score} utilization memory={memory}", &node[..1])?;
    }
    writeln!(text, "primitive db ocf:x:db utilization memory={}\nclone dbs db meta promotable=true priority=20", chance.u8(..3))?;
    writeln!(
        text,
        "primitive disk ocf:x:disk\nclone disks disk meta interleave=true clone-max={}",
        chance.usize(2..=nodes.len())
    )?;
    for number in 0..chance.usize(nodes.len()..3 * nodes.len()) {
        let (meta, memory) = (
            format!("meta priority={} allow-migrate={}", chance.choice([0, 0, 0, 10]).unwrap(), chance.u8(..4) > 0),
            chance.u8(1..12),
        );
        if chance.u8(..6) == 0 {
            writeln!(text, "primitive p{number} ocf:x:vm\nprimitive q{number} ocf:x:vm utilization memory={memory}")?;
            writeln!(text, "group v{number} p{number} q{number} {meta}")?;
        } else {
            writeln!(text, "primitive v{number} ocf:x:vm {meta} utilization memory={memory}")?;
        }
        let (node, other) = (chance.choice(nodes).unwrap(), chance.choice(0..number));
        match (chance.u8(..18), other) {
            (0, _) => writeln!(text, "location c{number} v{number} -inf: {node}")?,
            (1, _) => writeln!(text, "location c{number} v{number} 50: {node}")?,
            (2, _) => writeln!(text, "location c{number} v{number} rule -inf: rack eq {}", &node[..1])?,
            (3, _) => writeln!(text, "colocation c{number} inf: v{number} disks\norder o{number} Mandatory: disks v{number}")?,
            (4, _) => writeln!(text, "colocation c{number} inf: v{number} dbs:Promoted")?,
            (5, Some(other)) => writeln!(text, "order o{number} Mandatory: v{other} v{number}")?,
            (kind @ 6..10, Some(other)) => writeln!(
                text,
                "colocation c{number} {}: v{number} v{other}",
                ["inf", "-inf", "-inf", "20"][usize::from(kind - 6)]
            )?,
            _ => {}
        }
    }
    Ok(text)
}

/// A running cluster that has just lost a node.
fn random_cluster(seed: u64) -> Cib {
    let mut chance = Rng::with_seed(seed);
    let nodes = &["a1", "b1", "c1", "a2", "b2"][..chance.usize(3..6)];
    let text = configuration(nodes, &mut chance).unwrap();
    let mut cib = parse(&text).unwrap().0;
    put_nodes_online(&mut cib);
    let cib = (0..3).try_fold(Cib::parse(cib.to_xml()).unwrap(), |cib, minute| step(&cib, Policy::Careful, minute)).unwrap();
    let mut options = SessionOptions { quiet: true, real_now: REAL_NOW, ..SessionOptions::default() };
    options.injections.node_down.push(chance.choice(nodes).unwrap().to_string());
    let cib = simulate(cib, &options).unwrap().cib;
    if sample::number_in("PENGINE_SEED") == Some(seed) {
        println!("{text}{}", cib.to_xml());
    }
    cib
}

#[test]
fn of_random_clusters() {
    let first = sample::number_in("PENGINE_SEED").unwrap_or(0);
    // A smaller sample says nothing about the ratio.
    let seeds = first..first + sample::number_in("PENGINE_REPAIRS").unwrap_or_else(|| sample::of(400).max(100));
    let (better, worse) = judge_all(seeds.map(|seed| (seed.to_string(), random_cluster(seed))));
    assert!(better > 3 * worse, "{better} placements are better, and {worse} are worse");
}

#[test]
fn of_recorded_cases() {
    let files = needs::recorded("PENGINE_CONFORMANCE", "conformance").join("xml").read_dir().unwrap();
    let files = BTreeSet::from_iter(files.map(|entry| entry.unwrap().path())).into_iter().step_by(sample::step());
    let cases = files.map(|file| (file.display().to_string(), Cib::parse(std::fs::read_to_string(file).unwrap()).unwrap()));
    assert_eq!(judge_all(cases).1, 0, "some placements are worse");
}
