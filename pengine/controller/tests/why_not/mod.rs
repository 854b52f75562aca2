//! Breaks working clusters with one random mutation each, expects the old outcome, and looks at what the search answers.
//!
//! `PENGINE_MUTATIONS=3000` or `PENGINE_MUTATIONS=17..18` chooses the seeds. The mutations and the outcomes share no code with the search:
//! an outcome comes from simulations, as `pengine simulate` makes them.

mod clusters;
mod mutations;
mod outcome;

use std::ops::Range;

use fastrand::Rng;
use pengine::search::{SideEffect, Solution};
use pengine::simulate::Injections;
use pengine::{Cib, Settings};
use pengine_controller::scenario::Question;

use mutations::Mutation;
use outcome::Outcome;

const NOW: i64 = 1_767_614_400;
const USUAL_SEEDS: u64 = 24;

fn seeds() -> Range<u64> {
    let Ok(text) = std::env::var("PENGINE_MUTATIONS") else { return 0..pengine_testing::sample::of(USUAL_SEEDS) };
    let (first, end) = text.split_once("..").unwrap_or(("0", &text));
    let number = |text: &str| text.parse().expect("PENGINE_MUTATIONS must be a number, or a range such as 17..18");
    number(first)..number(end)
}

/// A cluster that a mutation has broken, and what it did before.
fn broken_cluster(seed: u64) -> (Cib, Mutation, Vec<String>) {
    let mut rng = Rng::with_seed(seed);
    loop {
        let working = clusters::working(&mut rng);
        let old = Outcome::of(&working);
        for _ in 0..12 {
            let mut broken = working.clone();
            let Some(mutation) = mutations::mutate(&mut broken, &mut rng) else { continue };
            let broken = Cib::parse(broken.to_xml()).unwrap();
            let expectations = old.lost_in(&Outcome::of(&broken), &working);
            if !expectations.is_empty() {
                return (broken, mutation, expectations);
            }
        }
    }
}

/// What is wrong with an answer, if anything is.
fn fault(broken: &Cib, solution: &Solution, expectations: &[&str], settings: &Settings) -> Option<String> {
    let changed = Cib::parse(solution.measure.carry_out(broken, settings).to_xml()).unwrap();
    let outcome = Outcome::of(&changed);
    let unmet = expectations.iter().find(|text| !outcome.has(text)).map(|text| format!("'{text}' doesn't hold after it"));
    unmet.or_else(|| outcome::harm(broken, &changed, &outcome))
}

#[test]
fn the_search_finds_what_a_mutation_has_changed() {
    let settings = Settings { now: NOW, ..Settings::default() };
    let (mut missed, mut faults) = (Vec::new(), Vec::new());
    for seed in seeds() {
        let (broken, mutation, expectations) = broken_cluster(seed);
        let texts: Vec<&str> = expectations.iter().map(String::as_str).collect();
        let answer =
            texts.iter().fold(Question::default(), |question, text| question.expect(text)).answer(&broken, &settings).unwrap();
        let is_named = answer.solutions.iter().take(3).any(|solution| mutation.is_undone_by(solution));
        let wrong = answer.solutions.iter().filter_map(|solution| Some((solution, fault(&broken, solution, &texts, &settings)?)));
        let wrong: Vec<String> = wrong.map(|(solution, fault)| format!("{:?}: {fault}", solution.command)).collect();
        if !is_named || !wrong.is_empty() {
            println!(
                "=== seed {seed}: {}\n{}{}",
                mutation.story,
                answer.to_text(),
                wrong.iter().map(|text| format!("FAULT {text}\n")).collect::<String>()
            );
        }
        if seeds().count() == 1 {
            println!("{}", broken.to_xml());
        }
        missed.extend((!is_named).then_some(seed));
        faults.extend((!wrong.is_empty()).then_some(seed));
    }
    let count = seeds().count();
    println!(
        "{} of {count} mutations are among the first three answers; {} have a wrong answer",
        count - missed.len(),
        faults.len()
    );
    assert_eq!(faults, [0; 0], "these seeds have answers that don't work, or do harm");
    assert!(missed.len() * 20 <= count, "more than 5 % are missed: {missed:?}");
}

/// A bundle with one replica on alice, whose service stays as it is after a failure.
fn with_bundle() -> Cib {
    Cib::parse(
        "<cib validate-with='pacemaker-4.0' epoch='1' num_updates='0' admin_epoch='0' have-quorum='1'><configuration>\
         <crm_config><cluster_property_set id='options'><nvpair id='off' name='fencing-enabled' value='false'/>\
         </cluster_property_set></crm_config><nodes><node id='1' uname='alice'/><node id='2' uname='bob'/></nodes>\
         <resources><primitive id='vip' class='ocf' provider='heartbeat' type='Dummy'/>\
         <bundle id='box'><podman image='web' replicas='1'/><network control-port='3123'/>\
         <primitive id='web' class='ocf' provider='heartbeat' type='Dummy'><operations>\
         <op id='watch' name='monitor' interval='10s' on-fail='block'/></operations></primitive></bundle></resources>\
         <constraints><rsc_location id='home' rsc='box' node='alice' score='100'/>\
         <rsc_location id='vip-home' rsc='vip' node='alice' score='100'/></constraints></configuration><status>\
         <node_state id='1' uname='alice' in_ccm='true' crmd='online' join='member' expected='member'/>\
         <node_state id='2' uname='bob' in_ccm='true' crmd='online' join='member' expected='member'/></status></cib>",
    )
    .unwrap()
}

/// Those of the expectations that hold for the bundle.
fn holding<'e>(question: &Question, expectations: &[&'e str]) -> Vec<&'e str> {
    let (cib, settings) = (with_bundle(), Settings { now: NOW, ..Settings::default() });
    let holds = |expectation: &&str| question.clone().expect(expectation).answer(&cib, &settings).unwrap().holds;
    expectations.iter().copied().filter(holds).collect()
}

#[test]
fn a_bundle_runs_on_the_host_of_its_container() {
    let right = ["box on alice", "web on alice", "web on box-0", "box not on bob", "vip with box", "start box on alice"];
    let wrong = ["box not on alice", "web not on box-0", "box on bob", "vip not with box", "no start box on alice"];
    assert_eq!(holding(&Question::default(), &[&right[..], &wrong].concat()), right);
}

#[test]
fn a_failed_service_in_a_container_may_still_be_active_on_its_host() {
    let mut failure = Injections::default();
    failure.operations.push("web_monitor_10000@box-0=1".to_owned());
    let expectations = ["box on alice", "box not on alice", "web not on box-0", "box not on bob"];
    assert_eq!(holding(&Question::default().after(failure), &expectations), ["box not on bob"]);
}

#[test]
fn a_change_that_lets_fencing_work_names_what_goes_down_with_the_node() {
    let cib = Cib::parse(
        "<cib validate-with='pacemaker-4.0' epoch='1' num_updates='0' admin_epoch='0' have-quorum='1'><configuration><crm_config/>\
         <nodes><node id='1' uname='alice'/><node id='2' uname='bob'/><node id='3' uname='carol'/></nodes><resources>\
         <primitive id='power' class='stonith' type='fence_sbd'><meta_attributes id='power-meta'>\
         <nvpair id='power-off' name='target-role' value='Stopped'/></meta_attributes></primitive>\
         <primitive id='db' class='ocf' provider='heartbeat' type='Dummy'/>\
         <primitive id='tape' class='ocf' provider='heartbeat' type='Dummy'/></resources><constraints>\
         <rsc_location id='db-home' rsc='db' node='alice' score='100'/>\
         <rsc_location id='no-drive-on-bob' rsc='tape' node='bob' score='-INFINITY'/>\
         <rsc_location id='no-drive-on-carol' rsc='tape' node='carol' score='-INFINITY'/></constraints></configuration><status/></cib>",
    )
    .unwrap();
    let mut failure = Injections::default();
    failure.operations.push("db_stop_0@alice=1".to_owned());
    let question = Question::default().after(failure).expect("fence alice");
    let answer = question.answer(&cib, &Settings { now: NOW, ..Settings::default() }).unwrap();
    let loss = SideEffect::Stop { resource: "tape".to_owned(), nodes: vec!["alice".to_owned()] };
    assert!(answer.solutions.first().is_some_and(|best| best.also.contains(&loss)), "{answer:#?}");
}
