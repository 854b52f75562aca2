//! Tells the usual lines of an agent from those that may tell a cause.

use std::collections::HashSet;

pub(super) use pengine_controller::verdict::lines::{clues, is_alarming, shape};

use super::super::reason;

/// How many usual lines of an agent are remembered.
const MOST_USUAL: usize = 256;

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

#[cfg(test)]
mod tests {
    use pengine_control::ClueSource;

    use super::*;

    fn chosen(text: &str) -> Vec<String> {
        clues(&ClueSource::Agent, text.lines().map(str::to_owned).collect()).into_iter().map(|clue| clue.text).collect()
    }

    #[test]
    fn causes_come_before_alarms_and_progress_shows_its_last_state() {
        let log = "starting\nloading\nopen /srv: Permission denied\nretry 1 failed\nretry 2 failed\nstopping\n";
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
