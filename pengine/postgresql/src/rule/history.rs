//! The ancestry of a timeline, as PostgreSQL keeps it in a history file.

use std::fmt::Write as _;

use super::position::{Lsn, Position, Timeline};

/// The WAL of an instance: the timelines that it has gone through, and where it ends.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct History {
    /// Where each earlier timeline was left, the oldest first.
    pub forks: Vec<Position>,
    /// The end of the last record.
    pub end: Position,
}

/// A line that doesn't belong in a history file.
#[derive(Debug, thiserror::Error)]
#[error("a timeline history has the invalid line '{0}'")]
pub struct InvalidHistory(String);

/// Reads the text of a history file.
///
/// # Errors
///
/// A line is neither a comment nor a fork.
pub fn parse_forks(text: &str) -> Result<Vec<Position>, InvalidHistory> {
    let mut forks = Vec::new();
    for line in text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let mut words = line.split_whitespace();
        match (words.next().map(str::parse), words.next().map(str::parse)) {
            (Some(Ok(timeline)), Some(Ok(lsn))) => forks.push(Position { timeline: Timeline(timeline), lsn }),
            _ => return Err(InvalidHistory(line.to_owned())),
        }
    }
    Ok(forks)
}

impl History {
    /// The part of each timeline that belongs to this WAL: where it begins, and where it ends.
    pub fn spans(&self) -> impl Iterator<Item = (Lsn, Position)> {
        let begins = std::iter::once(Lsn(0)).chain(self.forks.iter().map(|fork| fork.lsn));
        begins.zip(self.forks.iter().copied().chain([self.end]))
    }

    /// The end of the last record that another WAL has, too.
    #[must_use]
    pub fn shared_with(&self, other: &Self) -> Position {
        let mut shared = Position { timeline: self.forks.first().unwrap_or(&self.end).timeline, lsn: Lsn(0) };
        for ((begin, own), (other_begin, other)) in self.spans().zip(other.spans()) {
            // An equal number proves nothing by itself: it may have been used twice without an election.
            if (begin, own.timeline) != (other_begin, other.timeline) {
                break;
            }
            if own.min(other).lsn > begin {
                shared = own.min(other);
            }
        }
        shared
    }

    /// The text of the history file of a timeline that this WAL has gone through.
    #[must_use]
    pub fn file_of(&self, timeline: Timeline) -> Option<String> {
        let place = self.spans().position(|(_, end)| end.timeline == timeline)?;
        let mut text = String::new();
        for fork in self.forks.iter().take(place) {
            // PostgreSQL writes the same, so an archive finds the two files equal.
            let gap = if text.is_empty() { "" } else { "\n" };
            writeln!(text, "{gap}{}\t{}\tno recovery target specified", fork.timeline, fork.lsn).ok()?;
        }
        Some(text)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn at(timeline: u32, lsn: u64) -> Position {
        Position { timeline: Timeline(timeline), lsn: Lsn(lsn) }
    }

    #[test]
    fn a_timeline_number_that_was_used_twice_is_not_shared() {
        let one = History { forks: vec![at(1, 10)], end: at(2, 30) };
        assert_eq!(one.shared_with(&History { forks: vec![at(1, 12)], end: at(2, 40) }), at(1, 10));
        assert_eq!(one.shared_with(&History { forks: vec![at(1, 10), at(2, 20)], end: at(5, 40) }), at(2, 20));
        assert_eq!(one.shared_with(&History { forks: vec![at(1, 10), at(2, 35)], end: at(5, 40) }), one.end);
    }

    #[test]
    fn the_file_of_an_ancestor_is_read_back() {
        let history = History { forks: vec![at(1, 1 << 33), at(2, (1 << 33) + 8), at(4, 1 << 34)], end: at(7, 1 << 35) };
        assert_eq!(parse_forks(&history.file_of(Timeline(4)).unwrap()).unwrap(), history.forks[..2]);
        assert_eq!(history.file_of(Timeline(3)), None);
        assert!(parse_forks("1\tnowhere").is_err());
    }
}
