//! Intervals and timeouts of actions.

use std::fmt;

use crate::cib::parse_interval_ms;

/// An interval, a delay or a timeout. It is written as `20s` or `500ms`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ActionTime {
    /// The time in milliseconds.
    pub ms: u32,
}

impl ActionTime {
    /// A time in seconds.
    #[must_use]
    pub const fn seconds(seconds: u16) -> Self {
        Self { ms: seconds as u32 * 1000 }
    }

    /// Reads a time. No time and invalid times give `None`, because agents write both if they have no advice.
    pub(super) fn parse(text: &str) -> Option<Self> {
        parse_interval_ms(text.trim()).filter(|&ms| ms > 0).map(|ms| Self { ms })
    }
}

impl fmt::Display for ActionTime {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.ms.is_multiple_of(1000) { write!(f, "{}s", self.ms / 1000) } else { write!(f, "{}ms", self.ms) }
    }
}

#[cfg(feature = "serde")]
impl serde::Serialize for ActionTime {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}
