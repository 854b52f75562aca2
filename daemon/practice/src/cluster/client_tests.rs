//! At each moment of a recovery, the metrics have to show the outages that a client sees.
#![allow(clippy::unwrap_used)]

use pengine::config::Config;
use pengine_testing::plots::{LARGE, Plot};
use pengine_testing::sample;

use super::*;

/// How many clusters there are, unless `PENGINE_CLIENTS` says another number.
const CLUSTERS: u64 = 200;
const BEGIN: Now = Now { monotonic_ms: 0, epoch_s: 1_767_614_400 };

/// The services that a client could use before, and can't now.
fn lost<'p>(before: &'p Places, now: &Places) -> BTreeSet<&'p str> {
    let level = |places: &Places, name: &str| places[name].values().max().copied();
    before.keys().map(String::as_str).filter(|name| level(now, name) < level(before, name)).collect()
}

/// A crash or the loss of a node. None if nothing runs.
fn draw(places: &Places, chance: &mut fastrand::Rng) -> Option<Incident> {
    let instances = places.iter().flat_map(|(service, nodes)| nodes.keys().map(move |node| (service.clone(), node.clone())));
    let (service, node) = chance.choice(Vec::from_iter(instances))?;
    Some(if chance.bool() { Incident::ServiceCrashes { service, node } } else { Incident::NodeFails { node } })
}

/// The first moment at which the metrics miss an outage.
fn missed_outage(seed: u64) -> Option<String> {
    let (plot, mut chance) = (Plot::of(seed), fastrand::Rng::with_seed(seed));
    // The cluster can't know of a failure that it is told to ignore.
    let text = plot.text.replace("on-fail=ignore", "");
    let config = Config::from_crm(&text).ok().filter(|_| plot.nodes.len() < LARGE)?;
    let mut cluster = PracticeCluster::new(config.cib(), BEGIN).unwrap();
    let (monotonic_ms, before) = cluster.hurry(BEGIN);
    let (before, mut now) = (before?, Now { monotonic_ms, ..BEGIN });
    let incident = draw(&before, &mut chance)?;
    cluster.suffer(now, incident.clone()).unwrap();
    // Nor can it know of a crash without a monitor.
    if matches!(incident, Incident::ServiceCrashes { .. }) && cluster.unnoticed.is_empty() {
        return None;
    }
    now.monotonic_ms += cluster.skip_to_monitors(now);
    for _ in 0..40 {
        cluster.tick(now);
        let metrics = cluster.metrics();
        let is_shown = |name: &&str| metrics.contains(&format!("pengine_resource_outage{{resource=\"{name}\"}} 1"));
        if let Some(name) = lost(&before, &cluster.places()).into_iter().find(|name| !is_shown(name)) {
            return Some(format!("seed {seed}: {name} is down at {} ms after {incident:?}", now.monotonic_ms - monotonic_ms));
        }
        now.monotonic_ms = cluster.deadline().filter(|_| !cluster.is_settled())?.max(now.monotonic_ms);
    }
    None
}

#[test]
fn the_metrics_show_each_outage_while_the_cluster_recovers() {
    let missed = Vec::from_iter((0..sample::count("PENGINE_CLIENTS", CLUSTERS)).filter_map(missed_outage));
    assert!(missed.is_empty(), "{}", missed.join("\n"));
}
