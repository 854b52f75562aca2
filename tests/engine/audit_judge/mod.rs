//! Each row of an audit says what the cluster really does. The judge is the real controller with simulated machines, for random clusters.

mod failed_stops;
mod restarts;
mod timing;
mod world;

use std::collections::{BTreeMap, BTreeSet};

use pengine::audit::{Audit, Disturbance, Move, Scenario, ScenarioReport};
use pengine::config::Config;
use pengine::{Cib, Settings};
use pengine_controller::Time;
use pengine_testing::plots::{LARGE, Plot};
use pengine_testing::sample;
use world::World;

/// How many clusters there are, unless `PENGINE_AUDITS` says another number. `PENGINE_SEED` chooses one cluster.
const CLUSTERS: u64 = 16;
const BEGIN: u32 = 1_700_000_000;

/// What happens to each service, in words.
type Row = BTreeMap<String, BTreeSet<String>>;

/// A device works whether or not its resource runs. What it does shows in the other services.
fn is_service(name: &str) -> bool {
    !name.starts_with("fence")
}

fn told_by_audit(report: &ScenarioReport) -> Row {
    let moved = |at: &Move| (at.service.clone(), format!("moves from {:?} to {:?}", at.from, at.to));
    let survives = Vec::from_iter(report.survives.iter().cloned());
    let plain = [("survives", &survives), ("lost", &report.lost), ("no primary", &report.demoted)];
    let plain =
        plain.into_iter().flat_map(|(fate, services)| services.iter().map(move |service| (service.clone(), fate.to_owned())));
    let reduced = report.reduced.iter().map(|at| (at.service.clone(), format!("on {} nodes", at.to)));
    let disturbed = report.disturbed.iter().map(|at| match at {
        Disturbance::Moved(at) => moved(at),
        Disturbance::Restarted { service, node } => (service.clone(), format!("restarts on {node}")),
    });
    let mut row = Row::new();
    for (service, fact) in plain.chain(reduced).chain(report.moved.iter().map(moved)).chain(disturbed) {
        row.entry(service).or_default().insert(fact);
    }
    row.retain(|service, _| is_service(service));
    row
}

fn seen_on_machines(before: &World, scenario: &Scenario, after: &World) -> Row {
    let has_failed = |name: &str, at: &str| matches!(scenario, Scenario::ResourceFailure { service, node, .. } | Scenario::StopFailure { service, node, .. } if service == name && node == at);
    let facts = |service: &str| {
        let (old, new) = (before.nodes_of(service), after.nodes_of(service));
        let (old_primaries, new_primaries) = (before.primaries(service), after.primaries(service));
        if new.is_empty() {
            return ["lost".to_owned()].into();
        }
        let fate = if new_primaries.is_empty() && !old_primaries.is_empty() { "no primary" } else { "survives" };
        let mut facts = BTreeSet::from([fate.to_owned()]);
        facts.extend((new.len() < old.len()).then(|| format!("on {} nodes", new.len())));
        let (from, to) = if new.is_subset(&old) { (&old_primaries, &new_primaries) } else { (&old, &new) };
        let (from, to): (Vec<_>, Vec<_>) = (from.difference(to).collect(), to.difference(from).collect());
        facts.extend((!to.is_empty()).then(|| format!("moves from {from:?} to {to:?}")));
        let restarts =
            |node: &&&str| after.started.contains(&(service.to_owned(), (**node).to_owned())) && !has_failed(service, node);
        facts.extend(old.intersection(&new).filter(restarts).map(|node| format!("restarts on {node}")));
        facts
    };
    before.services().into_iter().filter(|name| is_service(name)).map(|service| (service.to_owned(), facts(service))).collect()
}

/// A row without the nodes where the services end.
fn without_places(row: &Row) -> Row {
    let is_about_place = |fact: &&String| fact.starts_with("moves") || fact.starts_with("restarts");
    row.iter().map(|(name, facts)| (name.clone(), facts.iter().filter(|fact| !is_about_place(fact)).cloned().collect())).collect()
}

fn audit_of(world: &World) -> Audit {
    let cib = Cib::parse(world.base.cluster.cib().to_xml()).unwrap();
    Audit::begin(&cib, &Settings { now: i64::from(BEGIN) + 200, ..Settings::default() })
}

/// Compares all rows for a cluster. Returns what the audit has told.
fn judge(seed: u64, differences: &mut Vec<String>) -> Vec<Row> {
    let plot = Plot::of(seed);
    // Some random constraints contradict each other.
    let Ok(config) = Config::from_crm(&plot.text) else { return Vec::new() };
    let world = World::at_rest(&plot, &config, Time::from_secs(BEGIN.into()));
    let audit = audit_of(&world);
    let compare = |scenario: &Scenario| {
        let soon = world.after(scenario);
        let after = soon.clone().after_rechecks();
        let (mut told, mut seen) = (told_by_audit(&audit.carry_out(scenario)), seen_on_machines(&world, scenario, &after));
        // A service may move only at the next check of the cluster. None may have to wait for that.
        let fates = without_places(&seen_on_machines(&world, scenario, &soon));
        if fates != without_places(&seen) {
            differences.push(format!(
                "seed {seed}, {scenario:?}\n  at first: {fates:?}\n  later: {seen:?}\n{plot:?}\n{:?}",
                after.base.machines.log
            ));
        }
        if plot.nodes.len() == LARGE && matches!(scenario, Scenario::StartFailure { .. } | Scenario::StopFailure { .. }) {
            (told, seen) = (without_places(&told), without_places(&seen));
        }
        if told != seen {
            let differing = |one: &Row, other: &Row| {
                one.clone().into_iter().filter(|(name, facts)| other.get(name) != Some(facts)).collect::<Row>()
            };
            let (only_told, only_seen) = (differing(&told, &seen), differing(&seen, &told));
            differences.push(format!(
                "seed {seed}, {scenario:?}\n  audit: {only_told:?}\n  truth: {only_seen:?}\n{plot:?}\n{:?}",
                after.base.machines.log
            ));
        }
        told
    };
    audit.scenarios(if plot.nodes.len() == LARGE { 1 } else { 2 }).iter().map(compare).collect()
}

#[test]
fn each_row_is_what_the_cluster_does() {
    let clusters = sample::count("PENGINE_AUDITS", CLUSTERS);
    let chosen = sample::number_in("PENGINE_SEED");
    let mut differences = Vec::new();
    let rows: Vec<Row> =
        chosen.map_or(0..clusters, |seed| seed..seed + 1).flat_map(|seed| judge(seed, &mut differences)).collect();
    let summary = format!("{} of {} rows differ\n{}", differences.len(), rows.len(), differences.join("\n"));
    assert!(differences.is_empty(), "{summary}");
    for kind in ["survives", "lost", "no primary", "on ", "moves", "restarts"] {
        let is_covered = rows.iter().flat_map(Row::values).flatten().any(|fact| fact.starts_with(kind));
        assert!(is_covered || chosen.is_some() || clusters < CLUSTERS, "no row has '{kind}'");
    }
    println!("{summary}");
}
