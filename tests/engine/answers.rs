//! Compares the answers to common questions with their files.
//!
//! `answers/NAME.xml` is a cluster in which somebody wonders about something. Its first comment has the question and the resource or node, as in
//! `<!-- web: Why does nothing start? -->`. `answers/NAME.txt` has the output of `pengine explain` for that resource.

use std::fs;
use std::path::Path;

use pengine::explain::{diagnose, diagnose_node};
use pengine::simulate::EffectiveTime;
use pengine::{Cib, Settings};
use pengine_testing::expected::compare_with_file;
use pengine_testing::{Failed, Trial};
use pengine_tests::REAL_NOW;

#[cases]
fn questions() -> Vec<Trial> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("answers");
    let files = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let mut files: Vec<_> = files.filter(|path| path.extension().is_some_and(|extension| extension == "xml")).collect();
    files.sort();
    assert!(files.len() > 10, "{files:?}");
    let trials = files.into_iter().map(|path| {
        let name = path.file_stem().unwrap().to_string_lossy().into_owned();
        Trial::test(format!("answers::{name}"), move || compare(&path))
    });
    trials.collect()
}

fn compare(path: &Path) -> Result<(), Failed> {
    let text = fs::read_to_string(path)?;
    let question = text.split_once("<!-- ").and_then(|(_, rest)| rest.split_once(':')).ok_or("the file has no question")?;
    let cib = Cib::parse(text.as_str())?;
    let settings = Settings { now: EffectiveTime::of(&cib, None, REAL_NOW).now, ..Settings::default() };
    let text = diagnose(&cib, &settings, question.0, None).map(|answer| answer.to_text());
    let text = text.or_else(|_| diagnose_node(&cib, &settings, question.0).map(|answer| answer.to_text()))?;
    Ok(compare_with_file(&path.with_extension("txt"), &text)?)
}
