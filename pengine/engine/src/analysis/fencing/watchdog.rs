//! Nodes that reset themselves by a watchdog (STON-5).

use crate::cib::{Cib, NextChange, Options, RuleInput, parse_interval_ms};

/// The agent of devices that stand for the nodes' own watchdogs.
pub const WATCHDOG_AGENT: &str = "fence_watchdog";
/// The name of such a device in fencing levels if none is configured.
pub const WATCHDOG_DEVICE: &str = "watchdog";

/// What `fencing-watchdog-timeout` says, in milliseconds: 0 means as short as is safe. `None` if watchdogs don't fence.
#[must_use]
pub fn watchdog_timeout_ms(cib: &Cib, now: i64) -> Option<u64> {
    timeout_ms(&Options::read(cib, &RuleInput { now, ..RuleInput::default() }, true, &mut NextChange::default()))
}

pub(super) fn timeout_ms(options: &Options) -> Option<u64> {
    match options.given("fencing-watchdog-timeout").or_else(|| options.given("stonith-watchdog-timeout"))?.trim() {
        text if text.starts_with('-') => Some(0),
        text => parse_interval_ms(text).filter(|&ms| ms > 0).map(u64::from),
    }
}
