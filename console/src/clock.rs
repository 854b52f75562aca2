//! Times.

use std::time::{SystemTime, UNIX_EPOCH};

use maud::{Markup, html};
use pengine_host::time_zone::local_zone;

/// The time in seconds since the epoch.
pub(crate) fn now() -> i64 {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    i64::try_from(since.as_secs()).unwrap_or(i64::MAX)
}

/// A time for people, in the zone of the console's node. That is also the zone of the command line there.
pub(crate) fn time_text(seconds: i64) -> String {
    local_zone().format(seconds, "%F %T %Z")
}

/// The same time as an element. The script adds how long ago it was.
pub(crate) fn time_element(seconds: i64) -> Markup {
    html! { time datetime=(local_zone().format(seconds, "%FT%T%:z")) { (time_text(seconds)) } }
}
