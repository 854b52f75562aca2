//! Chooses the few lines of a text that most likely tell a cause.

use std::collections::HashSet;

use pengine_control::{Clue, ClueSource};

use super::super::process::is_text;
use super::super::reason;

/// How many lines are shown of one source.
const MOST: usize = 4;
/// How much of a line is shown, in characters.
const LONGEST: usize = 300;
/// How many usual lines of an agent are remembered.
const MOST_USUAL: usize = 256;

/// Words that name what is wrong.
const CAUSES: [&str; 30] = [
    "denied",
    "refused",
    "no such",
    "not found",
    "not exist",
    "no space",
    "in use",
    "busy",
    "cannot",
    "can't",
    "could not",
    "couldn't",
    "unable",
    "invalid",
    "unknown",
    "expired",
    "must be",
    "not permitted",
    "read-only",
    "out of memory",
    "too many",
    "wrong",
    "syntax",
    "corrupt",
    "missing",
    "unreachable",
    "timed out",
    "forbidden",
    "authentication",
    "already",
];
/// Words that only say that something is.
const ALARMS: [&str; 9] = ["error", "fatal", "emerg", "alert", "crit", "panic", "fail", "exception", "abort"];

/// A line without its numbers, so that its repetitions are equal.
fn shape(line: &str) -> String {
    line.chars().filter(|letter| !letter.is_ascii_digit() && !letter.is_whitespace()).collect()
}

fn weight(line: &str) -> u8 {
    let line = line.to_lowercase();
    let has = |words: &[&str]| u8::from(words.iter().any(|word| line.contains(word)));
    if line.contains("warn") && has(&ALARMS) == 0 { has(&CAUSES) } else { 2 * has(&CAUSES) + has(&ALARMS) }
}

/// Whether a line says that something is wrong.
pub(super) fn is_alarming(line: &str) -> bool {
    weight(line) > 0
}

/// The lines that an agent prints when it succeeds.
#[derive(Debug, Default)]
pub(super) struct Usual(HashSet<String>);

impl Usual {
    pub fn learn(&mut self, output: &str) {
        let room = MOST_USUAL.saturating_sub(self.0.len());
        self.0.extend(agent_lines(output).take(room).map(shape));
    }

    /// Removes them from the end of an output.
    pub fn trim(&self, output: &mut String) {
        let is_usual = |line: &&str| line.trim().is_empty() || self.0.contains(&shape(line));
        let usual: usize = output.split_inclusive('\n').rev().take_while(is_usual).map(str::len).sum();
        output.truncate(output.len() - usual);
    }

    /// The other lines of an output.
    pub fn without(&self, output: &str) -> Vec<String> {
        agent_lines(output).filter(|line| !self.0.contains(&shape(line))).map(str::to_owned).collect()
    }
}

fn agent_lines(output: &str) -> impl Iterator<Item = &str> {
    output
        .lines()
        .map(|line| [reason::MARK, reason::ERROR].into_iter().fold(line, |line, mark| line.strip_prefix(mark).unwrap_or(line)))
}

/// The weightiest distinct lines, in their order. They must be masked already. A cause comes before its effects, so the first of equal
/// weight count. If nothing looks wrong, the last lines show how far the service has come.
pub(super) fn clues(source: &ClueSource, lines: Vec<String>) -> Vec<Clue> {
    let mut distinct: Vec<(String, String)> = Vec::new();
    for line in lines {
        let text: String = line
            .trim()
            .chars()
            .map(|letter| if letter == '\t' { ' ' } else { letter })
            .filter(|&letter| is_text(letter))
            .collect();
        let own = shape(&text);
        match distinct.iter_mut().rev().take(MOST_USUAL).find(|(known, _)| *known == own) {
            Some((_, earlier)) => *earlier = text,
            None if own.chars().any(char::is_alphabetic) => distinct.push((own, text)),
            None => {}
        }
    }
    let mut ranks: Vec<(u8, usize)> = distinct.iter().map(|(_, text)| weight(text)).zip(0..).collect();
    ranks.sort_by_key(|&(weight, at)| (std::cmp::Reverse(weight), if weight > 0 { at } else { usize::MAX - at }));
    // Beside lines that name a cause, those of a normal course only distract.
    let names_cause = ranks.first().is_some_and(|&(weight, _)| weight > 1);
    let alarms = ranks.iter().filter(|(weight, _)| *weight > 0).count();
    ranks.truncate(if names_cause { alarms.min(MOST) } else { MOST });
    ranks.sort_by_key(|&(_, at)| at);
    ranks.into_iter().map(|(_, at)| Clue::new(source.clone(), distinct[at].1.chars().take(LONGEST).collect())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn chosen(text: &str) -> Vec<String> {
        clues(&ClueSource::Agent, text.lines().map(str::to_owned).collect()).into_iter().map(|clue| clue.text).collect()
    }

    #[test]
    fn causes_come_before_alarms_and_progress_shows_its_last_state() {
        let log = "starting\nloading\nopen /srv: Permission denied\nretry 1 failed\nretry 2 failed\nstopping\n\u{1b}[0m";
        assert_eq!(chosen(log), ["open /srv: Permission denied", "retry 2 failed"]);
        assert_eq!(chosen("part 1 of 9\npart 2 of 9\n\n"), ["part 2 of 9"]);
    }

    #[test]
    fn what_an_agent_also_prints_on_success_is_left_out() {
        let mut usual = Usual::default();
        usual.learn("ls: cannot access '/proc/17'");
        assert_eq!(usual.without("ls: cannot access '/proc/18'\nERROR: it is gone"), ["it is gone"]);
        let mut output = "it is gone\nls: cannot access '/proc/18'\n\n".to_owned();
        usual.trim(&mut output);
        assert_eq!(output, "it is gone\n");
    }
}
