//! What a coordinator knows about a lost node beyond its history (STON-51).

use std::collections::BTreeSet;
use std::fmt;

/// The record of a node that has been in no partition with quorum since it was lost. It prints as the value of its attribute.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LossRecord {
    /// The last term whose coordinator has checked that.
    pub term: u64,
    /// The primitives that the node may have been told to start, although its history doesn't show it.
    pub under_way: BTreeSet<String>,
}

impl LossRecord {
    /// The transient attribute of the lost node.
    pub const ATTRIBUTE: &str = "#lost-in-minority";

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
