//! The setting `monitor-on-exit` of a recurring monitor (EXEC-32, EXEC-33).

use super::parse_bool;

/// Whether a monitor also runs when a process of its resource exits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum MonitorOnExit {
    /// `false`: it keeps its interval.
    Never,
    /// `true`: it runs after a crash, and after any other exit if its failure would only restart the resource in place.
    #[default]
    WhenSafe,
    /// `always`: it runs whatever its failure would lead to.
    Always,
}

impl MonitorOnExit {
    /// Reads the value of the setting. None if it is invalid.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        if text.eq_ignore_ascii_case("always") {
            return Some(Self::Always);
        }
        parse_bool(text).map(|is_on| if is_on { Self::WhenSafe } else { Self::Never })
    }
}
