//! What a coordinator knows about a lost node beyond its history (STON-51).

use std::collections::BTreeSet;
use std::fmt;

use super::Entry;
use crate::cib::ElementRef;
use crate::model::Role;

/// The record of a node that has been in no partition with quorum since it was lost. It prints as the value of its attribute.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LossRecord {
    /// The last term whose coordinator has checked that.
    pub term: u64,
    /// The primitives that the node had, or may have been told to start. Its history may not show that, and a cleanup drops it.
    pub under_way: BTreeSet<String>,
}

impl LossRecord {
    /// The transient attribute of the lost node.
    pub const ATTRIBUTE: &str = "#lost-in-minority";

    /// Whether the last word of an agent was that it runs nothing. The scheduler also takes a failure for that once it has expired.
    #[must_use]
    pub fn shows_stopped(history: ElementRef<'_>) -> bool {
        let is_stopped = |last: Entry<'_>| {
            last.is_successful("stop")
                || last.is_probe() && (last.is_masked_probe() || last.reported_role() == Some(Role::Stopped))
        };
        Entry::all_in(history).all(|entry| !entry.is_pending()) && Entry::last_in(history).is_some_and(is_stopped)
    }

    /// Reads the value of that attribute.
    #[must_use]
    pub fn parse(value: &str) -> Option<Self> {
        let mut words = value.split(' ');
        Some(Self { term: words.next()?.parse().ok()?, under_way: words.map(str::to_owned).collect() })
    }
}

impl fmt::Display for LossRecord {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}", self.term)?;
        self.under_way.iter().try_for_each(|primitive| write!(out, " {primitive}"))
    }
}
