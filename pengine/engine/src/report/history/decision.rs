//! A decision of a cluster: what it planned, what became of that, and why.

use std::sync::Arc;

use super::cause::Cause;
use super::entry::HistoryEntry;
use super::incident::Incident;
use super::log::LogEntry;
use super::moment::PlannedChange;
use super::outcome::Outcome;
use super::reason::Reason;
use super::request::Requested;
use crate::agent::Reading;
use crate::analysis::explain::Chain;
use crate::model::PrintedKey;
use crate::report::document::FORMAT;

/// The decisions of a cluster, oldest first.
#[derive(Debug, Clone, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Decisions {
    format: u32,
    pub(super) transitions: Vec<Decision>,
}

impl Decisions {
    /// A list of these decisions.
    #[must_use]
    pub fn of(transitions: Vec<Decision>) -> Self {
        Self { format: FORMAT, transitions }
    }
}

/// A decision with its outcome and its reasons.
#[derive(Debug, Clone, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Decision {
    /// The name of the saved input, such as `142`, `warn-3` or `alice/7`.
    pub input: String,
    /// When the cluster decided, in seconds since the epoch.
    pub time: i64,
    pub(super) changes: Vec<FollowedChange>,
    /// The planned changes that never ran.
    pub(super) called_off: Vec<FollowedChange>,
    /// The plan has changes that an earlier decision has shown, or that are not selected.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(super) has_other_changes: bool,
    /// All that has changed since the input before.
    pub(super) causes: Vec<Cause>,
    /// What led to the changes.
    pub(super) reasons: Vec<Reason>,
    /// What its transition has run.
    pub(super) actions: Vec<LogEntry>,
    /// What is known of the agent that took longest, if the transition was slow.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(super) slowness: Option<&'static Reading>,
    /// All chains that lead to the changes, also those whose facts are old.
    pub(super) chains: Vec<Chain>,
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Option::is_none"))]
    pub(super) request: Option<Requested>,
    /// The incident that it is a part of.
    #[doc(hidden)]
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Option::is_none"))]
    pub incident: Option<Arc<Incident>>,
}

/// A planned change with its outcome. A [`HistoryEntry`] has no outcomes.
#[derive(Debug, Clone, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub(super) struct FollowedChange {
    #[cfg_attr(feature = "serde", serde(flatten))]
    pub change: PlannedChange,
    pub outcome: Option<Outcome>,
}

impl Decision {
    /// The planned changes, without those that never ran.
    pub fn changes(&self) -> impl Iterator<Item = &PlannedChange> {
        self.changes.iter().map(|followed| &followed.change)
    }

    /// What its transition has run, the oldest first.
    #[doc(hidden)]
    #[must_use]
    pub fn actions(&self) -> &[LogEntry] {
        &self.actions
    }

    /// The failures that have led to it and those of its own actions, each with its resource, node, operation and time.
    #[doc(hidden)]
    pub fn failures(&self) -> impl Iterator<Item = (&str, &str, &str, i64)> {
        let earlier = self.causes.iter().filter_map(|cause| {
            let Cause::Failure { operation: failed } = cause else { return None };
            Some((PrintedKey::parse(&failed.key)?.resource, &*failed.node, &*failed.operation, failed.last_change?))
        });
        earlier.chain(self.actions.iter().filter_map(LogEntry::failure))
    }

    pub(super) fn of_entry(entry: &HistoryEntry) -> Self {
        Self {
            input: entry.input.clone(),
            time: entry.time,
            changes: entry.changes.iter().map(|change| FollowedChange { change: change.clone(), outcome: None }).collect(),
            called_off: Vec::new(),
            has_other_changes: false,
            causes: entry.causes.clone(),
            reasons: entry.causes.iter().cloned().map(Reason::from).collect(),
            actions: Vec::new(),
            slowness: None,
            chains: Vec::new(),
            request: None,
            incident: None,
        }
    }
}

/// Which changes and events are wanted. The default is all of them.
#[derive(Debug, Clone, Copy, Default)]
#[non_exhaustive]
pub struct Selection<'s> {
    /// Only those of this resource, its instances and its members.
    pub resource: Option<&'s str>,
    /// Only those on this node.
    pub node: Option<&'s str>,
}

impl Selection<'_> {
    pub(super) fn is_all(&self) -> bool {
        self.resource.is_none() && self.node.is_none()
    }

    pub(super) fn has_change(&self, change: &PlannedChange) -> bool {
        self.resource.is_none_or(|name| change.is_about_resource(name)) && self.node.is_none_or(|name| change.is_about_node(name))
    }
}
