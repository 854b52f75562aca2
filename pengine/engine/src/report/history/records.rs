//! The last operation of each resource on each node. Two inputs then show what has really run between them.

use std::collections::BTreeMap;

use super::log::LoggedOperation;
use super::steps::Operation;
use crate::analysis::record::{Entry, EntryResult, OUTDATED};
use crate::cib::Cib;
use crate::model::Role;

/// The last operations that don't repeat, by primitive and node.
#[derive(Debug, Clone, Default)]
pub(super) struct Records(BTreeMap<String, BTreeMap<String, Record>>);

#[derive(Debug, Clone)]
pub(super) struct Record {
    /// `None` for a probe.
    pub operation: Option<Operation>,
    pub result: EntryResult,
    /// It has left the resource active, or has found it so.
    pub is_active: bool,
    pub time: Option<i64>,
    /// The details of the result, without the name of the resource.
    details: Box<LoggedOperation>,
    planned_as: Option<(i64, i64)>,
    call: i64,
    /// Somebody has asked for a restart since.
    is_outdated: bool,
}

impl Records {
    /// `name_of` gives the same name to all instances of an anonymous clone.
    pub(super) fn of<'c>(cib: &'c Cib, name_of: impl Fn(&'c str) -> &'c str) -> Self {
        let mut found = Self::default();
        for state in cib.section("status").into_iter().flat_map(|status| status.children_named("node_state")) {
            for history in state.descendants().filter(|element| element.name() == "lrm_resource") {
                let last = Entry::all_in(history)
                    .filter_map(Record::of)
                    .max_by_key(|record| (record.result == EntryResult::Pending, record.call));
                if let (Some(node), Some(name), Some(last)) = (state.attr("uname"), history.id(), last) {
                    found.0.entry(name_of(name).to_owned()).or_default().insert(node.to_owned(), last);
                }
            }
        }
        found
    }

    pub(super) fn on_nodes(&self, resource: &str) -> impl Iterator<Item = (&String, &Record)> {
        self.0.get(resource).into_iter().flatten()
    }

    pub(super) fn get(&self, resource: &str, node: &str) -> Option<&Record> {
        self.0.get(resource)?.get(node)
    }

    /// Each resource with each node that has a record of it.
    pub(super) fn places(&self) -> impl Iterator<Item = (&String, &String)> {
        self.0.iter().flat_map(|(resource, nodes)| nodes.keys().map(move |node| (resource, node)))
    }

    /// Whether somebody has asked for a restart that has not happened yet.
    pub(super) fn is_restart_requested(&self, resource: &str) -> bool {
        self.on_nodes(resource).any(|(_, last)| last.is_outdated)
    }
}

impl Record {
    fn of(entry: Entry<'_>) -> Option<Self> {
        if entry.interval_ms() > 0 {
            return None;
        }
        Some(Self {
            operation: if entry.is_probe() { None } else { Some(Operation::parse(entry.operation())?) },
            result: entry.result()?,
            is_active: entry.has_succeeded() && entry.reported_role().is_some_and(|role| role != Role::Stopped),
            time: entry.changed_at(),
            details: Box::new(LoggedOperation::of_record(entry)),
            planned_as: entry.planned_as(),
            call: entry.call(),
            is_outdated: entry.element().attr("op-digest") == Some(OUTDATED),
        })
    }

    /// How long the operation took, in whole seconds.
    pub(super) fn seconds(&self) -> i64 {
        i64::try_from(self.details.took_ms.unwrap_or(0) / 1000).unwrap_or(i64::MAX)
    }

    /// The record as the action log would have it.
    pub(super) fn call_of(&self, resource: &str) -> LoggedOperation {
        LoggedOperation { resource: resource.to_owned(), ..(*self.details).clone() }
    }

    /// Whether both tell of the same call.
    pub(super) fn is_same(&self, other: &Self) -> bool {
        (self.operation, self.result, self.call, self.planned_as, self.time)
            == (other.operation, other.result, other.call, other.planned_as, other.time)
    }
}
