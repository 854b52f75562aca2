//! Each change in the plans for the example clusters and the recorded inputs has a cause.

use std::collections::BTreeSet;
use std::fs;

use pengine::explain::{Chain, Subject, chains};
use pengine::report::document::PlannedAction;
use pengine::simulate::EffectiveTime;
use pengine::{Cib, Settings, schedule};
use pengine_tests::{Fixture, REAL_NOW, recorded_cases};

/// The resources and nodes that change without a cause.
fn unexplained(cib: &Cib, settings: &Settings) -> BTreeSet<String> {
    let summary = schedule(cib, settings).summary();
    let subjects = summary.iter().filter_map(|action| match action {
        PlannedAction::Resource(at) => Some(Subject::Resource(&at.resource)),
        // Unfencing and a shutdown are no trouble of the node.
        PlannedAction::Node(at) => at.fencing.as_ref().is_some_and(|action| action != "on").then_some(Subject::Node(&at.node)),
    });
    let subjects: Vec<Subject<'_>> = subjects.collect();
    let found = chains(cib, settings, &subjects).unwrap();
    let lacking = subjects.iter().zip(found).filter(|(_, chains)| chains.iter().all(Chain::is_remark));
    lacking.map(|(subject, _)| format!("{subject:?}")).collect()
}

#[test]
fn each_change_of_an_example_has_a_cause() {
    let lacking = Fixture::all().into_iter().map(|fixture| {
        let (cib, settings) = fixture.cib();
        (fixture.name, unexplained(&cib, &settings))
    });
    assert_eq!(lacking.filter(|(_, names)| !names.is_empty()).collect::<Vec<_>>(), []);
}

#[test]
fn each_recorded_change_has_a_cause() {
    let mut lacking = Vec::new();
    for file in fs::read_dir(recorded_cases().join("xml")).unwrap().map(|file| file.unwrap().path()) {
        let Ok(cib) = Cib::parse(fs::read_to_string(&file).unwrap()) else { continue };
        let settings = Settings { now: EffectiveTime::of(&cib, None, REAL_NOW).now, ..Settings::default() };
        lacking.extend(
            unexplained(&cib, &settings).into_iter().map(|name| format!("{}: {name}", file.file_name().unwrap().display())),
        );
    }
    assert!(lacking.is_empty(), "{}", lacking.join("\n"));
}
