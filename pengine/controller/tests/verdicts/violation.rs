//! The kinds of false statements, and the record of a life.

use std::collections::BTreeSet;
use std::fmt::Display;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// A resource is down without an excuse, and there is no problem at all.
    FalseAllClear,
    /// A resource is down without an excuse, and all problems have other subjects.
    DownNotNamed,
    /// A problem names a resource that is as it should be.
    HealthyNamed,
    /// No problem names a resource on a lost node that isn't fenced.
    LostNotNamed,
    /// The status claims to know the role of such a resource.
    LostNotUnknown,
    /// The status differs from what the agents have reported.
    WrongRole,
    TwoPrimariesNotFirst,
    MetricsDiffer,
    LibraryDiffers,
    ExplainDiffers,
    WaitFalseSuccess,
    WaitFalseFailure,
    /// A dry run and `--wait` disagree, although nothing unforeseen has happened.
    DryRunDiffers,
    /// A dry run relies on a fencing that has failed so far, and doesn't say so.
    FencingNotAssumed,
    /// A dry run relies on a state that nobody has monitored, and doesn't say so.
    StateNotAssumed,
    RemedyFails,
    /// The controller has panicked, a job would have done harm, or the judge can't go on.
    Panic,
}

/// What has happened in a life, and which rules were broken.
#[derive(Default)]
pub struct Record {
    pub story: Vec<String>,
    pub kinds: BTreeSet<Kind>,
}

impl Record {
    pub fn note(&mut self, detail: impl Display) {
        self.story.push(format!("    {detail}"));
    }

    pub fn violation(&mut self, kind: Kind, detail: impl Display) {
        self.kinds.insert(kind);
        self.note(format_args!("VIOLATION {kind:?}: {detail}"));
    }
}
