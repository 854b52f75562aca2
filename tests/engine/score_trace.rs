//! The contributions in a score trace add up to the score, and keeping the trace changes no decision.
//!
//! Each fixture and each recorded case is a test with the name `score_trace::NAME`.

use std::fs;
use std::path::{Path, PathBuf};

use pengine::cib::Score;
use pengine::explain::{NodeScore, ScoreSheet};
use pengine::report::document::ScoreEntry;
use pengine::simulate::EffectiveTime;
use pengine::{Cib, Settings, schedule};
use pengine_testing::Trial;
use pengine_tests::{Fixture, REAL_NOW, recorded_cases};

#[cases]
fn fixtures() -> Vec<Trial> {
    Fixture::all().iter().map(|fixture| trial(&fixture.name, fixture.folder.join("cib.xml"))).collect()
}

#[cases]
fn recorded() -> Vec<Trial> {
    let files = fs::read_dir(recorded_cases().join("xml")).unwrap().map(|entry| entry.unwrap().path());
    let files = files.filter(|path| path.extension().is_some_and(|extension| extension == "xml"));
    files.map(|path| trial(path.file_stem().unwrap().to_str().unwrap(), path.clone())).collect()
}

fn trial(name: &str, path: PathBuf) -> Trial {
    Trial::test(format!("score_trace::{name}"), move || {
        let problems = check(&path);
        if problems.is_empty() { Ok(()) } else { Err(problems.join("\n").into()) }
    })
}

/// Returns the problems with a cluster's score sheets.
fn check(path: &Path) -> Vec<String> {
    let cib = Cib::parse(fs::read_to_string(path).unwrap()).unwrap();
    let now = EffectiveTime::of(&cib, None, REAL_NOW).now;
    let plain = Settings { now, sanitized: true, keep_scores: true, ..Settings::default() };
    let traced = Settings { keep_causes: true, ..plain.clone() };
    let (plain, traced) = (schedule(&cib, &plain), schedule(&cib, &traced));
    let sheets: Vec<ScoreSheet> = traced.score_sheets().collect();
    let mut problems: Vec<String> = sheets.iter().flat_map(wrong_sums).collect();
    let printed = plain.scores().into_iter().filter(|entry| matches!(entry, ScoreEntry::Assignment { .. }));
    if !printed.eq(sheets.iter().flat_map(entries)) {
        problems.push("The scores differ.".to_owned());
    }
    if plain.graph() != traced.graph() {
        problems.push("The graph differs.".to_owned());
    }
    assert_eq!(plain.score_sheets().count(), 0, "there is a trace that the settings don't ask for");
    problems
}

fn wrong_sums(sheet: &ScoreSheet) -> Vec<String> {
    let is_wrong = |at: &&NodeScore| at.contributions.iter().fold(Score::ZERO, |sum, next| sum + next.score) != at.score;
    sheet
        .nodes
        .iter()
        .filter(is_wrong)
        .map(|at| format!("The contributions to a score of {} don't add up: {at:?}", sheet.resource))
        .collect()
}

fn entries(sheet: &ScoreSheet) -> impl Iterator<Item = ScoreEntry> {
    sheet.nodes.iter().map(|at| ScoreEntry::Assignment {
        step: sheet.step,
        resource: sheet.resource.clone(),
        node: at.node.clone(),
        score: at.score,
    })
}
