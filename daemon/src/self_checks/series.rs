//! The repetitions of one check: when the next is due, and which of its findings can be believed.

use std::time::Duration;

use pengine::readiness::{Finding, GapKind};
use pengine_controller::verdict::lines::shape;
use tokio::time::Instant;

/// A kind of work pauses so many times as long as it has taken. There are five kinds, so together they stay below a hundredth of a core:
/// the reading of the CIB, and looks and validations with and without a gap.
pub(super) const IDLE_FACTOR: u32 = 500;
/// How long a new check waits, and how long a bad finding waits for its confirmation. A package or a resource may be on its way.
const SETTLING_TIME: Duration = Duration::from_secs(3);
/// A check that takes longer than this mostly waits, and must not make all others rare.
const MOST_COST: Duration = Duration::from_millis(500);

#[derive(Debug)]
pub(super) struct Series {
    /// What holds, as far as is known.
    pub finding: Option<Finding>,
    /// The last finding was bad, and the next one has to confirm that.
    is_suspect: bool,
    /// Something suggests that the finding has changed.
    is_asked_for: bool,
    ended: Instant,
    /// How long the last one took.
    pub cost: Duration,
}

impl Series {
    pub fn new() -> Self {
        Self { finding: None, is_suspect: false, is_asked_for: false, ended: Instant::now(), cost: Duration::ZERO }
    }

    /// Whether to repeat it now, if checks of its kind have this interval.
    pub fn is_due(&self, interval: Duration) -> bool {
        let is_new = self.finding.is_none() && self.cost.is_zero();
        self.ended.elapsed() >= if is_new || self.is_suspect || self.is_asked_for { SETTLING_TIME } else { interval }
    }

    /// Lets the next one come soon, if there is a bad finding that it could end.
    pub fn repeat_soon(&mut self) {
        self.is_asked_for = self.has_gap();
    }

    pub fn has_gap(&self) -> bool {
        self.finding.as_ref().is_some_and(|finding| words_of(finding).is_some())
    }

    /// Takes the result of a check that began at some time. Without one, the earlier finding stands.
    pub fn note(&mut self, began: Instant, finding: Option<Finding>) {
        (self.ended, self.cost) = (Instant::now(), began.elapsed().min(MOST_COST));
        self.is_asked_for = false;
        let was_suspect = std::mem::take(&mut self.is_suspect);
        let Some(finding) = finding else { return };
        match (words_of(&finding), self.finding.as_ref().and_then(words_of)) {
            (Some(_), None) if !was_suspect => self.is_suspect = true,
            // An agent's words may have a time or a temporary file in them, and each new value would cost a decision.
            (Some(new), Some(old)) if new == old => {}
            _ => self.finding = Some(finding),
        }
    }
}

/// What tells a gap from others. None for a good finding.
fn words_of(finding: &Finding) -> Option<(GapKind, String)> {
    match finding {
        Finding::Doubted(gap) => Some((gap.kind, String::new())),
        Finding::Failed(gap) => Some((gap.kind, shape(&gap.detail))),
        Finding::Passed | Finding::Inconclusive => None,
    }
}

#[cfg(test)]
mod tests {
    use pengine::readiness::Gap;

    use super::*;

    /// NODE-98: a gap counts when it was seen twice in a row, and ends with the first good look.
    #[test]
    fn a_gap_has_to_be_seen_twice() {
        let (gap, good) = (Some(Finding::Failed(Gap::new(GapKind::Path, "/srv"))), Some(Finding::Passed));
        let mut series = Series::new();
        for (finding, has_gap) in [(&gap, false), (&good, false), (&gap, false), (&gap, true), (&None, true), (&good, false)] {
            series.note(Instant::now(), finding.clone());
            assert_eq!(series.has_gap(), has_gap);
        }
    }
}
