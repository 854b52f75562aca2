//! Compares the outputs of each fixture with its files. Each fixture is a test with the fixture's name.
//!
//! A fixture is a folder of `fixtures/` with a `README.md` that says what the fixture shows, a `cib.xml`, and the expected outputs:
//! `summary.txt` (`pengine simulate -S`), `scores.txt` (`-S -s -Q`) and `graph.xml` (`-S -G`). A file `options` has further options. A file
//! `cluster.crm` has the same configuration in the language of `crm configure`.

use std::fs;

use pengine::Cib;
use pengine::crm_language::{parse, put_nodes_online};
use pengine::simulate::{Injections, SessionOptions, TicketChange, simulate};
use pengine_testing::expected::compare_with_file;
use pengine_testing::{Failed, Trial};
use pengine_tests::{Fixture, REAL_NOW, merged};

#[cases]
fn fixtures() -> Vec<Trial> {
    let fixtures = Fixture::all().into_iter();
    let mut trials: Vec<Trial> =
        fixtures.map(|fixture| Trial::test(format!("fixtures::{}", fixture.name), move || compare_outputs(&fixture))).collect();
    let with_text = Fixture::all().into_iter().filter(|fixture| fixture.folder.join("cluster.crm").exists());
    trials.extend(
        with_text.map(|fixture| Trial::test(format!("fixtures::{}/cluster.crm", fixture.name), move || compare_plans(&fixture))),
    );
    trials
}

fn compare_outputs(fixture: &Fixture) -> Result<(), Failed> {
    let results = outputs(fixture).map(|(file, found)| compare_with_file(&fixture.folder.join(file), &found));
    let problems: Vec<String> = results.into_iter().filter_map(Result::err).collect();
    if problems.is_empty() { Ok(()) } else { Err(problems.join("\n\n").into()) }
}

/// The configuration as text gives the same plan as the XML.
fn compare_plans(fixture: &Fixture) -> Result<(), Failed> {
    let (mut cib, warnings) = parse(&fixture.text("cluster.crm")).map_err(|errors| format!("{errors:#?}"))?;
    assert_eq!(warnings, []);
    put_nodes_online(&mut cib);
    let options = SessionOptions { process: true, graph: true, real_now: REAL_NOW, ..SessionOptions::default() };
    let session = simulate(Cib::parse(cib.to_xml())?, &options)?;
    assert_eq!(session.graph, Some(fixture.text("graph.xml")));
    Ok(())
}

#[test]
fn the_table_lists_every_fixture() -> Result<(), Failed> {
    let table = fs::read_to_string(Fixture::root().join("README.md"))?;
    let fixtures = Fixture::all();
    for fixture in &fixtures {
        let name = &fixture.name;
        assert!(table.contains(&format!("| [{name}]({name}) |")), "the table of fixtures/README.md does not list {name}");
        assert!(!fixture.text("README.md").trim().is_empty(), "fixtures/{name}/README.md does not say what the fixture shows");
    }
    let rows = table.lines().filter(|line| line.starts_with("| [")).count();
    assert_eq!(rows, fixtures.len(), "the table of fixtures/README.md has rows without a fixture");
    Ok(())
}

/// The files of the expected outputs, with the outputs.
fn outputs(fixture: &Fixture) -> [(&'static str, String); 3] {
    let text = fixture.text("cib.xml");
    let options = fs::read_to_string(fixture.folder.join("options")).unwrap_or_default();
    let options = session_options(&options);
    let run = |options: &SessionOptions| simulate(Cib::parse(text.as_str()).unwrap(), options).unwrap();
    let all = run(&options);
    let scores = run(&SessionOptions { show_scores: true, quiet: true, ..options });
    let graph = all.graph.expect("the options ask for the graph");
    [("summary.txt", merged(&all.output)), ("scores.txt", merged(&scores.output)), ("graph.xml", graph)]
}

/// Translates options of `pengine simulate`. `-S` is always set.
fn session_options(words: &str) -> SessionOptions {
    let mut options = SessionOptions {
        process: true,
        execute: true,
        graph: true,
        sanitized: true,
        real_now: REAL_NOW,
        ..SessionOptions::default()
    };
    let mut words = words.split_whitespace();
    while let Some(option) = words.next() {
        let mut value = || words.next().unwrap_or_else(|| panic!("{option} needs a value")).to_owned();
        let Injections { quorum, watchdog: _, node_up, node_down, node_fail, tickets, operations } = &mut options.injections;
        match option {
            "--node-up" => node_up.push(value()),
            "--node-down" => node_down.push(value()),
            "--node-fail" => node_fail.push(value()),
            "--quorum" => *quorum = Some(value()),
            "--ticket-grant" => tickets.push((TicketChange::Grant, value())),
            "--ticket-revoke" => tickets.push((TicketChange::Revoke, value())),
            "--ticket-standby" => tickets.push((TicketChange::Standby, value())),
            "--op-inject" => operations.push(value()),
            "--op-fail" => options.failures.push(value()),
            "--set-datetime" => options.datetime = Some(value()),
            "--show-failcounts" => options.show_failcounts = true,
            "--show-attrs" => options.show_attributes = true,
            "--show-utilization" => options.show_utilization = true,
            _ => panic!("tests/engine/fixtures.rs does not support the option {option}: add it there"),
        }
    }
    options
}
