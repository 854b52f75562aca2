//! What people and programs can learn about a fencing (STON-41).

use std::collections::BTreeSet;
use std::fmt::Write as _;

use pengine::cib::Escaped;
use pengine::history::{Ending, LoggedFencing};
use serde::{Deserialize, Serialize};

use super::UNFENCE;

/// The name under which clients get the history, as if it were a section of the CIB.
pub const HISTORY_SECTION: &str = "fence_history";

/// Identifies a fencing in the whole cluster.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct FencingId {
    /// The run of the daemon that began it.
    pub(super) run: String,
    pub(super) term: u64,
    pub(super) number: u64,
}

/// A fencing that is under way, or has ended.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FencingRecord {
    pub(crate) id: FencingId,
    pub(crate) target: String,
    /// What is done to the target: `reboot`, `off` or `on`.
    pub(super) action: String,
    /// The program that asked first.
    pub(super) client: String,
    /// The node where it asked.
    pub(super) origin: String,
    /// The node that used a device last.
    pub(super) caller: Option<String>,
    /// The keys of the requests that get its result.
    pub(super) requests: BTreeSet<String>,
    pub(crate) end: Option<FencingEnd>,
    /// No device has done it: a person has confirmed that the target is off.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_confirmed: bool,
    /// The primitive whose stop had failed on the target.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) failed_stop: Option<String>,
}

/// How a fencing has ended.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FencingEnd {
    /// In seconds since the epoch.
    pub(crate) at: i64,
    /// Why it failed, if it did.
    pub(super) failure: Option<String>,
}

impl FencingRecord {
    pub(crate) fn is_for(&self, node: &str) -> bool {
        self.target.eq_ignore_ascii_case(node)
    }

    pub(crate) fn unfences(&self) -> bool {
        self.action == UNFENCE
    }

    /// When it succeeded, in seconds since the epoch.
    pub(crate) fn succeeded_at(&self) -> Option<i64> {
        self.end.as_ref().filter(|end| end.failure.is_none()).map(|end| end.at)
    }

    /// The record for the action log.
    pub(crate) fn to_logged(&self) -> LoggedFencing {
        let (FencingId { run, term, number }, end) = (&self.id, self.end.as_ref());
        LoggedFencing {
            id: format!("{term}.{number}:{run}"),
            action: self.action.clone(),
            caller: self.caller.clone(),
            result: end.map_or(Ending::Running, |end| if end.failure.is_some() { Ending::Failed } else { Ending::Done }),
            reason: end.and_then(|end| end.failure.clone()),
            took_ms: None,
            confirmed: self.is_confirmed,
            requester: (self.client != super::SCHEDULER).then(|| (self.client.clone(), self.origin.clone())),
        }
    }

    /// The name in reports.
    pub(super) fn key(&self) -> String {
        super::key(&self.action, &self.target)
    }
}

/// Records as XML.
pub(super) fn to_xml<'r>(records: impl Iterator<Item = &'r FencingRecord>) -> String {
    let mut xml = format!("<{HISTORY_SECTION}>\n");
    for record in records {
        let completed = record.end.as_ref().map(|end| end.at.to_string());
        let failure = record.end.as_ref().and_then(|end| end.failure.as_ref());
        let attributes = [
            ("action", Some(&record.action)),
            ("target", Some(&record.target)),
            ("client", Some(&record.client)),
            ("origin", Some(&record.origin)),
            ("caller", record.caller.as_ref()),
            ("completed", completed.as_ref()),
            ("failure", failure),
        ];
        xml.push_str("  <fence_event");
        for (name, value) in attributes.into_iter().filter_map(|(name, value)| Some((name, value?))) {
            // Writing to a string can't fail.
            let _ = write!(xml, " {name}=\"{}\"", Escaped(value));
        }
        xml.push_str("/>\n");
    }
    xml + &format!("</{HISTORY_SECTION}>\n")
}
