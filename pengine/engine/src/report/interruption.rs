//! Says for how long a service is down.

use crate::analysis::interruption::{Interruption, InterruptionKind};

/// Longer times are given in minutes.
const MOST_SECONDS: u64 = 120;

impl Interruption {
    /// Says for how long the service is down, such as "down for about 3 s". `None` if nothing is known about the time, or if it has no end.
    #[must_use]
    pub fn to_text(&self) -> Option<String> {
        let lack = match self.kind {
            InterruptionKind::Stopped => "down",
            InterruptionKind::Demoted => "not promoted",
        };
        let time = self.duration_ms?;
        let (unit_ms, unit) = if time <= MOST_SECONDS * 1000 { (1000, "s") } else { (60_000, "min") };
        match (self.is_complete, time < 1000) {
            (true, true) => Some(format!("{lack} for less than 1 s")),
            (true, false) => Some(format!("{lack} for about {} {unit}", time.saturating_add(unit_ms / 2) / unit_ms)),
            (false, true) => None,
            (false, false) => Some(format!("{lack} for at least {} {unit}", time / unit_ms)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_rounded_and_lower_limits_are_rounded_down() {
        let text = |duration_ms, is_complete| {
            let resource = "web".to_owned();
            Interruption { resource, kind: InterruptionKind::Stopped, duration_ms, is_complete }.to_text()
        };
        for (time, about, at_least) in [
            (0, "less than 1 s", None),
            (2600, "about 3 s", Some("2 s")),
            (120_000, "about 120 s", Some("120 s")),
            (179_000, "about 3 min", Some("2 min")),
        ] {
            assert_eq!(text(Some(time), true), Some(format!("down for {about}")));
            assert_eq!(text(Some(time), false), at_least.map(|time| format!("down for at least {time}")));
        }
        assert_eq!(text(None, true), None);
    }
}
