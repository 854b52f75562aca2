//! Properties that hold for every cluster, checked with random clusters. Each module has the properties of one topic.
//!
//! The seed is fixed, so each run is the same. The environment variable `PROPTEST_RNG_SEED` sets another seed, and
//! `PROPTEST_CASES` sets the number of clusters. `regressions.txt` keeps the seeds of failures, and each run begins with them.

mod absent;
mod bytes;
mod care;
mod changed_parts;
mod connections;
mod constraints;
mod fencing;
mod graph;
mod language;
mod loose_cluster;
mod once;
mod pacemaker;
mod parts;
mod places;
mod plan;
mod quorum;
mod random_cluster;
mod remedies;
mod rest;
mod scores;
mod shape;

use pengine::simulate::{SessionOptions, simulate};
use pengine::{Cib, Settings};
use pengine_tests::{REAL_NOW, merged};
use proptest::test_runner::Config;

/// Settings with this number of clusters, unless the environment sets another one.
fn config(cases: u32) -> Config {
    crate::repeatable::config(cases, Some("properties/regressions.txt"))
}

/// The same for a property that takes seconds for some of the clusters in `regressions.txt`. Only a thorough run begins with those.
fn dear_config(cases: u32) -> Config {
    if pengine_testing::sample::is_thorough() { config(cases) } else { crate::repeatable::config(cases, None) }
}

fn parse(text: &str) -> Cib {
    Cib::parse(text).expect("the generated cluster is a CIB")
}

fn settings() -> Settings {
    Settings { now: REAL_NOW, ..Settings::default() }
}

/// The whole output of a simulation, and the transition as XML.
fn outputs(text: &str) -> (String, String) {
    let wanted = SessionOptions { process: true, execute: true, show_scores: true, graph: true, ..SessionOptions::default() };
    let options = SessionOptions { real_now: REAL_NOW, ..wanted };
    let session = simulate(parse(text), &options).expect("the states of all nodes are known");
    (merged(&session.output), session.graph.expect("the options ask for the graph"))
}
