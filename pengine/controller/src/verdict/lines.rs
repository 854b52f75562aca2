//! Chooses the few lines of a text that most likely tell a cause.

use pengine_control::{Clue, ClueSource};

/// How many lines are shown of one source.
const MOST: usize = 4;
/// How much of a line is shown, in characters.
pub const LONGEST: usize = 300;
/// Among how many lines before it the repetition of a line is looked for.
const RECENT: usize = 256;

/// Words that name what is wrong.
const CAUSES: [&str; 36] = [
    "i/o error",
    "failing path",
    "no module",
    "not known",
    "name resolution",
    "verify failed",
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
#[must_use]
pub fn shape(line: &str) -> String {
    line.chars().filter(|letter| !letter.is_ascii_digit() && !letter.is_whitespace()).collect()
}

fn weight(line: &str) -> u8 {
    // PostgreSQL writes this for a connection without a database.
    let line = line.to_lowercase().replace("[unknown]", "");
    let has = |words: &[&str]| u8::from(words.iter().any(|word| line.contains(word)));
    if line.contains("warn") && has(&ALARMS) == 0 { has(&CAUSES) } else { 2 * has(&CAUSES) + has(&ALARMS) }
}

/// Whether a line says that something is wrong.
#[must_use]
pub fn is_alarming(line: &str) -> bool {
    weight(line) > 0
}

/// Whether a line names something else that is wrong than the timeout itself.
pub(super) fn names_error(line: &str) -> bool {
    weight(line) > 1 && !line.to_lowercase().contains("timed out")
}

/// The weightiest distinct lines, in their order. They must be cleaned and masked already. A cause comes before its effects, so the first
/// of equal weight count. If nothing looks wrong, the last lines show how far the service has come.
#[must_use]
pub fn clues(source: &ClueSource, lines: Vec<String>) -> Vec<Clue> {
    let mut distinct: Vec<(String, String)> = Vec::new();
    for line in lines {
        let text = line.trim().replace('\t', " ");
        let own = shape(&text);
        match distinct.iter_mut().rev().take(RECENT).find(|(known, _)| *known == own) {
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

/// The clue that most likely names the cause. The service's own words count more than those of its agent.
pub(super) fn likely_cause(clues: &[Clue]) -> Option<&Clue> {
    let causes = clues.iter().rev().filter(|clue| clue.source != ClueSource::Earlier && weight(&clue.text) > 1);
    causes.max_by_key(|clue| (clue.source != ClueSource::Agent, weight(&clue.text)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_prefix_of_a_line_is_no_cause() {
        assert!(!is_alarming("[1695] replicator@[unknown] LOG:  standby is now a candidate"));
        assert!(names_error("[1695] replicator@[unknown] FATAL:  password authentication failed"));
    }
}
