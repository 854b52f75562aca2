//! What an instance with intact data does about a primary.

use super::history::History;
use super::members::Membership;
use super::position::{Lsn, Position};

/// The WAL of a primary.
#[derive(Debug)]
pub struct Source {
    /// Its ancestry and its end.
    pub history: History,
    /// The beginning of the oldest segment that it still has.
    pub oldest: Lsn,
}

/// How an instance can become a replica.
///
/// A repair has a `floor`, the last position that the instance shares with the primary. The primary has every acknowledged commit, so
/// the floor covers each that the instance has confirmed. The instance votes with it until its data is intact again.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Course {
    /// It streams from the end of its WAL.
    Attach,
    /// It discards what the primary lacks.
    Rewind { floor: Position },
    /// The primary no longer has the WAL from there.
    Copy { floor: Position },
    /// It has WAL that the primary lacks, and no election says that none of that was acknowledged. A person must decide.
    Dispute,
}

/// Whether a primary has been replaced, as an instance with this announcement knows.
#[must_use]
pub fn is_deposed(primary: &Membership, known: &Membership) -> bool {
    primary.is_related_to(known) && primary.timeline < known.timeline
}

/// The course of an instance. `is_related` says whether its announcement and the primary's [are related](Membership::is_related_to).
#[must_use]
pub fn course(own: &History, source: &Source, is_related: bool) -> Course {
    let floor = own.shared_with(&source.history);
    let has_diverged = floor != own.end;
    if has_diverged && !is_related {
        Course::Dispute
    } else if floor.lsn < source.oldest {
        Course::Copy { floor }
    } else if has_diverged {
        Course::Rewind { floor }
    } else {
        Course::Attach
    }
}
