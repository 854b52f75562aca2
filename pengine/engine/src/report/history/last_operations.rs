//! The last operation of each resource on each node. Two inputs then show what has really run between them.

use std::collections::BTreeMap;

use crate::analysis::record::{OUTDATED, last_entry};
use crate::cib::{Cib, ElementRef};
use crate::read::history::matching::base_name;

/// The last operations that don't repeat, by primitive and node.
#[derive(Debug, Clone, Default)]
pub(super) struct LastOperations(BTreeMap<String, BTreeMap<String, LastOperation>>);

#[derive(Debug, Clone, PartialEq, Eq)]
struct LastOperation {
    kind: Kind,
    /// Tells it from another call of the same kind.
    transition_key: Option<String>,
    /// The highest number of a call that doesn't repeat. One that is pending or has failed may have an entry of its own.
    last_call: Option<i64>,
    /// Somebody has asked for a restart since.
    is_outdated: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    ProbeThatFound,
    OtherProbe,
    /// A start or a promotion.
    Activation,
    Other,
}

impl LastOperations {
    pub(super) fn of(cib: &Cib) -> Self {
        let mut found = Self::default();
        for state in cib.section("status").into_iter().flat_map(|status| status.children_named("node_state")) {
            for history in state.descendants().filter(|element| element.name() == "lrm_resource") {
                if let (Some(node), Some(name), Some(last)) = (state.attr("uname"), history.id(), last_entry(history)) {
                    found
                        .0
                        .entry(base_name(name).to_owned())
                        .or_default()
                        .insert(node.to_owned(), LastOperation::of(history, last));
                }
            }
        }
        found
    }

    fn on_nodes(&self, resource: &str) -> impl Iterator<Item = (&String, &LastOperation)> {
        self.0.get(base_name(resource)).into_iter().flatten()
    }

    fn get(&self, resource: &str, node: &str) -> Option<&LastOperation> {
        self.0.get(base_name(resource))?.get(node)
    }

    /// Whether somebody has asked for a restart that has not happened yet.
    pub(super) fn is_restart_requested(&self, resource: &str) -> bool {
        self.on_nodes(resource).any(|(_, last)| last.is_outdated)
    }

    /// Whether a later input proves that a resource was not started on a node: it has run all the time, there or elsewhere.
    pub(super) fn needed_no_start(&self, later: &Self, resource: &str, node: &str) -> bool {
        let is_old = |node: &str, last: &LastOperation| self.get(resource, node) == Some(last);
        let has_run = |(node, last): (&String, &LastOperation)| {
            last.kind == Kind::ProbeThatFound || last.kind == Kind::Activation && is_old(node, last)
        };
        let is_no_start =
            |last: &LastOperation| matches!(last.kind, Kind::ProbeThatFound | Kind::OtherProbe) || is_old(node, last);
        later.get(resource, node).is_some_and(is_no_start) && later.on_nodes(resource).any(has_run)
    }

    /// Whether a resource was started or promoted since an earlier input.
    pub(super) fn has_activated_since(&self, before: &Self, resource: &str) -> bool {
        self.on_nodes(resource).any(|(node, last)| {
            last.kind == Kind::Activation
                && before.get(resource, node).is_none_or(|old| old.transition_key != last.transition_key)
        })
    }

    /// Whether nothing has happened to a resource on a node since a probe found it.
    pub(super) fn is_only_probed(&self, resource: &str, node: &str) -> bool {
        self.get(resource, node).is_some_and(|last| last.kind == Kind::ProbeThatFound)
    }

    /// Whether a later input proves that no operation has changed a resource on a node.
    pub(super) fn is_untouched(&self, later: &Self, resource: &str, node: &str) -> bool {
        self.get(resource, node).is_some_and(|last| last.transition_key.is_some() && later.get(resource, node) == Some(last))
    }

    /// The nodes that have dropped the history of a resource, but not that of all others.
    pub(super) fn dropped_since<'o>(&self, before: &'o Self, resource: &str) -> Vec<&'o String> {
        let has_others = |node: &String| self.0.values().any(|nodes| nodes.contains_key(node));
        let nodes = before.on_nodes(resource).map(|(node, _)| node);
        nodes.filter(|node| self.get(resource, node).is_none() && has_others(node)).collect()
    }
}

impl LastOperation {
    fn of(history: ElementRef<'_>, entry: ElementRef<'_>) -> Self {
        let kind = match (entry.attr("operation"), entry.attr("rc-code")) {
            (Some("monitor"), Some("0" | "8")) => Kind::ProbeThatFound,
            (Some("monitor"), _) => Kind::OtherProbe,
            (Some("start" | "promote"), Some("0")) => Kind::Activation,
            _ => Kind::Other,
        };
        let transition_key = entry.attr("transition-key").map(str::to_owned);
        let single =
            history.children().filter(|call| call.attr("interval") == Some("0") && call.attr("operation") != Some("notify"));
        let last_call = single.filter_map(|call| call.attr("call-id")?.parse().ok()).max();
        Self { kind, transition_key, last_call, is_outdated: entry.attr("op-digest") == Some(OUTDATED) }
    }
}
