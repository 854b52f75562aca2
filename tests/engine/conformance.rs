//! Runs the cases that were recorded from Pacemaker 3.0.2 and compares every output. Each case is a test with the name `conformance::CASE`.
//!
//! `known-failures.txt` lists cases that may fail. A listed case that passes is an error: then remove it from the list.
//! With `PENGINE_BLESS=1` in the environment, the tests correct this list instead of failing.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};

use pengine_testing::{Completion, Failed, Trial, expected};
use pengine_tests::{Case, cases, recorded_cases};

/// The names of the cases that may fail.
type KnownFailures = Arc<Mutex<BTreeSet<String>>>;

#[cases]
fn recorded() -> Vec<Trial> {
    let folder = recorded_cases();
    let text = fs::read_to_string(list_of_known_failures()).unwrap_or_default();
    let known: KnownFailures = Arc::new(Mutex::new(text.lines().map(str::to_owned).collect()));
    let trial = |case: Case| {
        let (folder, known) = (folder.clone(), known.clone());
        Trial::ignorable_test(format!("conformance::{}", case.name), move || match check(&folder, &case, &known) {
            Err(_) if case.lacks_time(&folder)? => {
                Ok(Completion::ignored_with("skipped: needs the time of its recording, as the argument '-t TIME' in cases.tsv"))
            }
            result => result.map(|()| Completion::Completed),
        })
    };
    cases(&folder).expect("the list of cases is readable").into_iter().map(trial).collect()
}

fn list_of_known_failures() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("known-failures.txt")
}

fn check(folder: &Path, case: &Case, known: &KnownFailures) -> Result<(), Failed> {
    let result = run(folder, case);
    let mut known = known.lock().unwrap();
    if expected::accepts_changes() {
        if result.is_ok() {
            known.remove(&case.name)
        } else {
            known.insert(case.name.clone())
        };
        let lines: String = known.iter().map(|name| format!("{name}\n")).collect();
        return Ok(fs::write(list_of_known_failures(), lines)?);
    }
    match (result, known.contains(&case.name)) {
        (Ok(()), true) => {
            Err("The case passes: remove it from tests/engine/known-failures.txt, or run with PENGINE_BLESS=1.".into())
        }
        // If you name a case, you want to see how it differs, also if it is known to fail.
        (Err(_), true) if !std::env::args().any(|word| word.ends_with(&case.name)) => Ok(()),
        (result, _) => result.map_err(Failed::from),
    }
}

fn run(folder: &Path, case: &Case) -> Result<(), String> {
    let differences = case.run(folder)?;
    if differences.is_empty() {
        return Ok(());
    }
    let differences: String = differences.iter().map(|difference| format!("{difference}\n")).collect();
    Err(format!(
        "Outputs differ from those of Pacemaker (- expected, + found):\n{differences}\
         To accept this as a known failure, run this test again with PENGINE_BLESS=1 in the environment."
    ))
}
