//! Expected outputs in files: how tests compare them, and how to accept a changed output.
//!
//! With `PENGINE_BLESS=1` in the environment, tests write these files instead of comparing them.

use std::path::Path;
use std::{env, fs};

/// How many lines of each side a message shows.
const SHOWN: usize = 20;

/// The lines of an output, with those that were too long joined again.
#[must_use]
pub fn unfolded(text: &str) -> Vec<String> {
    let depth = |line: &str| line.len() - line.trim_start().len();
    let mut lines: Vec<String> = Vec::new();
    for line in text.lines() {
        let goes_on = |last: &&mut String| {
            last.ends_with(['.', ';', ',', ':', '&', '>'])
                && depth(line) == depth(last) + 4
                && !line.trim_start().starts_with('*')
        };
        match lines.last_mut().filter(goes_on) {
            Some(last) => *last += &format!(" {}", line.trim_start()),
            None => lines.push(line.to_owned()),
        }
    }
    lines
}

/// Whether tests accept all changed outputs.
#[must_use]
pub fn accepts_changes() -> bool {
    env::var_os("PENGINE_BLESS").is_some_and(|value| value == "1")
}

/// Compares an output with the file of the expected one, or writes this file if changes are accepted.
///
/// # Errors
///
/// The lines that differ, and how to accept them.
pub fn compare_with_file(path: &Path, found: &str) -> Result<(), String> {
    if accepts_changes() {
        return fs::write(path, found).map_err(|error| format!("can't write {}: {error}", path.display()));
    }
    let lines = |text: &str| text.split('\n').map(str::to_owned).collect::<Vec<_>>();
    let difference = match fs::read_to_string(path) {
        Ok(expected) if expected == found => return Ok(()),
        Ok(expected) => difference(&lines(&expected), &lines(found), |a, b| a == b).unwrap_or_default(),
        Err(error) => format!("\n    {error}"),
    };
    Err(format!(
        "The output differs from {} (- expected, + found):{difference}\n\
         To accept the new output, run this test again with PENGINE_BLESS=1 in the environment. Read 'git diff' before you commit.",
        path.display()
    ))
}

/// The lines that differ, without the equal ones before and after them; nothing if all are equal.
#[must_use]
pub fn difference(expected: &[String], found: &[String], is_equal: impl Fn(&str, &str) -> bool) -> Option<String> {
    let is_equal = |(a, b): &(&String, &String)| is_equal(a, b);
    let before = expected.iter().zip(found).take_while(is_equal).count();
    let (expected, found) = (&expected[before..], &found[before..]);
    let after = expected.iter().rev().zip(found.iter().rev()).take_while(is_equal).count();
    let (expected, found) = (&expected[..expected.len() - after], &found[..found.len() - after]);
    let side = |sign: char, lines: &[String]| {
        let shown: String = lines.iter().take(SHOWN).map(|line| format!("\n    {sign} {line}")).collect();
        let rest = lines.len().saturating_sub(SHOWN);
        if rest == 0 { shown } else { format!("{shown}\n    {sign} ... and {rest} more lines") }
    };
    (!expected.is_empty() || !found.is_empty()).then(|| side('-', expected) + &side('+', found))
}
