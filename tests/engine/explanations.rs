//! Compares explanations of fixtures with their files, and explains every resource and action of every fixture.
//!
//! The file `explain-RESOURCE.txt` of a fixture has the output of `pengine explain RESOURCE`; `explain-action-KEY.txt` has that of
//! `--action KEY`, and `explain-diff-FIXTURE.txt` that of `--diff FIXTURE`. Each file is a test with the name `explanations::FIXTURE/FILE`.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use pengine::cib::Score;
use pengine::explain::{AssignStep, Unknown, Verdict, diagnose, explain, explain_action, explain_difference};
use pengine::report::document::ScoreEntry;
use pengine::{Settings, schedule};
use pengine_testing::expected::compare_with_file;
use pengine_testing::{Failed, Trial};
use pengine_tests::Fixture;

#[cases]
fn fixtures() -> Vec<Trial> {
    let mut trials = Vec::new();
    let mut compared = 0;
    for fixture in Fixture::all() {
        let name = &fixture.name;
        for entry in fs::read_dir(&fixture.folder).unwrap() {
            let file = entry.unwrap().file_name().into_string().unwrap();
            if let Some(question) = file.strip_prefix("explain-").and_then(|rest| rest.strip_suffix(".txt")) {
                let (fixture, question) = (fixture.clone(), question.to_owned());
                compared += 1;
                trials.push(Trial::test(format!("explanations::{name}/{file}"), move || {
                    compare_explanation(&fixture, &question, &file)
                }));
            }
        }
        let (first, second) = (fixture.clone(), fixture.clone());
        trials.push(Trial::test(format!("explanations::{name}/explain-every-resource"), move || explain_every_resource(&first)));
        trials.push(Trial::test(format!("explanations::{name}/explain-every-action"), move || explain_every_action(&second)));
    }
    assert!(compared > 0, "no fixture has an expected explanation");
    trials
}

fn compare_explanation(fixture: &Fixture, question: &str, file: &str) -> Result<(), Failed> {
    Ok(compare_with_file(&fixture.folder.join(file), &answer(fixture, question)?)?)
}

/// Answers a question from the name of a file.
fn answer(fixture: &Fixture, question: &str) -> Result<String, Unknown> {
    let (cib, settings) = fixture.cib();
    if let Some(key) = question.strip_prefix("action-") {
        return Ok(explain_action(&cib, &settings, key, None)?.to_text());
    }
    if let Some(other) = question.strip_prefix("diff-") {
        let (other, other_settings) = Fixture::named(other).cib();
        return Ok(explain_difference([(&cib, &settings), (&other, &other_settings)], None)?.to_text());
    }
    Ok(diagnose(&cib, &settings, question, None)?.to_text())
}

/// The contributions in an explanation add up to the scores that `simulate -s` prints.
fn explain_every_resource(fixture: &Fixture) -> Result<(), Failed> {
    let (cib, settings) = fixture.cib();
    let settings = Settings { keep_scores: true, ..settings };
    let mut printed: BTreeMap<String, BTreeMap<String, Score>> = BTreeMap::new();
    for entry in schedule(&cib, &settings).scores() {
        if let ScoreEntry::Assignment { step: AssignStep::Primitive, resource, node, score } = entry {
            printed.entry(resource).or_default().insert(node, score);
        }
    }
    for (resource, scores) in printed {
        let explanation = explain(&cib, &settings, &resource, None)?;
        assert_eq!(explanation.resource, resource);
        let explained = explanation.nodes.iter().map(|at| (at.node.clone(), at.score)).collect();
        assert_eq!(scores, explained, "{resource}");
        for at in &explanation.nodes {
            let sum = at.contributions.iter().fold(Score::ZERO, |sum, next| sum + next.score);
            assert_eq!(sum, at.score, "{resource} on {}", at.node);
        }
        if let Some(change) = explanation.change {
            let stays = explanation.assigned_to == Some(change.assigned_to);
            let is_impossible = explanation.actions.iter().any(|at| at.verdict == Verdict::Impossible);
            assert!(!stays || is_impossible, "{resource}: the suggested change changes nothing");
        }
    }
    Ok(())
}

fn explain_every_action(fixture: &Fixture) -> Result<(), Failed> {
    let (cib, settings) = fixture.cib();
    let transition = schedule(&cib, &settings).transition();
    let names = |name| transition.synapses.iter().filter_map(move |synapse| synapse.action.attribute(name));
    let keys: BTreeSet<&str> = names("internal_operation_key").chain(names("operation_key")).collect();
    for key in keys {
        let report = explain_action(&cib, &settings, key, None)?;
        assert!(report.absent.is_none() && !report.found.is_empty(), "{key}: {report:?}");
    }
    Ok(())
}

#[test]
fn equal_clusters_do_not_differ() -> Result<(), Failed> {
    let (cib, settings) = Fixture::named("web-standby").cib();
    let difference = explain_difference([(&cib, &settings), (&cib, &settings)], None)?;
    assert_eq!(difference.to_text(), "Nothing differs.\n");
    let unknown = explain_difference([(&cib, &settings), (&cib, &settings)], Some("nothing"));
    assert_eq!(unknown, Err(Unknown::Resource("nothing".to_owned())));
    Ok(())
}
