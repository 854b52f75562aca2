//! The last operation of each resource on each node. Two inputs then show what has really run between them.

use std::collections::BTreeMap;

use super::steps::Operation;
use crate::analysis::record::OUTDATED;
use crate::cib::{Cib, ElementRef, parse_integer};

/// The last operations that don't repeat, by primitive and node.
#[derive(Debug, Clone, Default)]
pub(super) struct Records(BTreeMap<String, BTreeMap<String, Record>>);

#[derive(Debug, Clone)]
pub(super) struct Record {
    /// `None` for a probe.
    pub operation: Option<Operation>,
    pub state: State,
    pub time: Option<i64>,
    /// How long the operation took, in whole seconds.
    pub seconds: i64,
    transition_key: Option<String>,
    call: Option<i64>,
    /// Somebody has asked for a restart since.
    is_outdated: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum State {
    Pending,
    /// For a probe: it has found the resource active.
    Succeeded,
    Failed,
}

impl Records {
    /// `name_of` gives the same name to all instances of an anonymous clone.
    pub(super) fn of<'c>(cib: &'c Cib, name_of: impl Fn(&'c str) -> &'c str) -> Self {
        let mut found = Self::default();
        for state in cib.section("status").into_iter().flat_map(|status| status.children_named("node_state")) {
            for history in state.descendants().filter(|element| element.name() == "lrm_resource") {
                let last = history.children().filter_map(Record::of).max_by_key(|at| (at.state == State::Pending, at.call));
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
    fn of(entry: ElementRef<'_>) -> Option<Self> {
        let number = |name| entry.attr(name).and_then(parse_integer);
        let name = entry.attr("operation").filter(|_| number("interval").unwrap_or(0) == 0)?;
        let operation = if name == "monitor" { None } else { Some(Operation::parse(name)?) };
        let state = match (number("op-status").unwrap_or(0), number("rc-code"), operation) {
            (-1, ..) => State::Pending,
            (0, Some(0 | 190), _) | (0, Some(8 | 191), None) => State::Succeeded,
            _ => State::Failed,
        };
        Some(Self {
            operation,
            state,
            time: number("last-rc-change"),
            seconds: number("exec-time").unwrap_or(0) / 1000,
            transition_key: entry.attr("transition-key").map(str::to_owned),
            call: number("call-id"),
            is_outdated: entry.attr("op-digest") == Some(OUTDATED),
        })
    }

    /// Whether both tell of the same call.
    pub(super) fn is_same(&self, other: &Self) -> bool {
        (self.operation, self.state, self.call, &self.transition_key)
            == (other.operation, other.state, other.call, &other.transition_key)
            && self.time == other.time
    }

    /// Whether it has left the resource active, or has found it so.
    pub(super) fn is_active(&self) -> bool {
        self.state == State::Succeeded && !matches!(self.operation, Some(Operation::Stop | Operation::MigrateTo))
    }
}
