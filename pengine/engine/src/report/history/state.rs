//! The state of the cluster that a saved input shows.

use std::collections::{BTreeMap, BTreeSet};

use crate::cib::{Cib, ElementRef, parse_integer};
use crate::model::{Cluster, PrintedKey};
use crate::read::history::matching::base_name;
use crate::report::document::{ClusterStatus, FailedAction, NodeStatus};

#[derive(Debug, Clone)]
pub(super) struct State {
    pub has_quorum: bool,
    pub nodes: BTreeMap<String, NodeStatus>,
    /// When each node became a member, if the input says it.
    pub member_since: BTreeMap<String, i64>,
    /// The nodes that a new coordinator has not seen yet. Nothing need have happened to them.
    pub unseen: BTreeSet<String>,
    pub failures: Vec<FailedAction>,
    /// The last failure in each history. During maintenance, the status leaves some of them out.
    pub recorded_failures: BTreeSet<FailureId>,
    /// The values of transient node attributes by node and name.
    pub attributes: BTreeMap<(String, String), String>,
    pub tickets: BTreeMap<String, bool>,
    pub tickets_in_standby: BTreeSet<String>,
}

impl State {
    pub fn of(cib: &Cib, status: ClusterStatus, cluster: &Cluster) -> Self {
        let seen: BTreeSet<&str> = node_states(cib).filter_map(|state| state.attr("uname")).collect();
        let unseen = status.nodes.iter().filter(|node| node.unclean && !seen.contains(node.name.as_str()));
        Self {
            has_quorum: cluster.has_quorum,
            unseen: unseen.map(|node| node.name.clone()).collect(),
            nodes: status.nodes.into_iter().map(|node| (node.name.clone(), node)).collect(),
            member_since: member_since(cib),
            failures: status.failed_actions.unwrap_or_default(),
            recorded_failures: recorded_failures(cib),
            attributes: transient_attributes(cib),
            tickets: cluster.tickets.iter().map(|ticket| (ticket.id.clone(), ticket.granted)).collect(),
            tickets_in_standby: cluster.tickets.iter().filter(|ticket| ticket.standby).map(|ticket| ticket.id.clone()).collect(),
        }
    }
}

/// Tells one failure of an operation from another.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct FailureId {
    node: String,
    key: String,
    call: Option<i64>,
    last_change: Option<i64>,
}

impl FailureId {
    pub(super) fn of(failed: &FailedAction) -> Self {
        Self { node: failed.node.clone(), key: failed.key.clone(), call: failed.call, last_change: failed.last_change }
    }

    /// The resource, the node and the time.
    pub(super) fn occasion(&self) -> Option<(&str, &str, Option<i64>)> {
        Some((base_name(PrintedKey::parse(&self.key)?.resource), &self.node, self.last_change))
    }

    fn read(state: ElementRef<'_>, entry: ElementRef<'_>) -> Option<Self> {
        let [call, last_change] = ["call-id", "last-rc-change"].map(|name| entry.attr(name).and_then(parse_integer));
        Some(Self { node: state.attr("uname")?.to_owned(), key: entry.attr("operation_key")?.to_owned(), call, last_change })
    }
}

fn node_states(cib: &Cib) -> impl Iterator<Item = ElementRef<'_>> {
    cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"))
}

fn member_since(cib: &Cib) -> BTreeMap<String, i64> {
    let since = |state: ElementRef<'_>| Some((state.attr("uname")?.to_owned(), parse_integer(state.attr("in_ccm")?)?));
    node_states(cib).filter_map(since).collect()
}

fn recorded_failures(cib: &Cib) -> BTreeSet<FailureId> {
    let is_failure = |entry: &ElementRef<'_>| entry.id().is_some_and(|id| id.ends_with("_last_failure_0"));
    node_states(cib)
        .flat_map(|state| state.descendants().filter(is_failure).filter_map(move |entry| FailureId::read(state, entry)))
        .collect()
}

fn transient_attributes(cib: &Cib) -> BTreeMap<(String, String), String> {
    let mut found = BTreeMap::new();
    for state in node_states(cib) {
        let node = state.attr("uname").or_else(|| state.id()).unwrap_or_default();
        let attributes = state.child("transient_attributes").into_iter().flat_map(|all| all.descendants());
        for pair in attributes.filter(|element| element.name() == "nvpair") {
            let (Some(name), Some(value)) = (pair.attr("name"), pair.attr("value")) else { continue };
            let is_internal = name.starts_with('#') && !name.starts_with("#health") && !name.starts_with("#node-unfenced");
            if !is_internal && !name.starts_with("last-failure-") && !matches!(name, "probe_complete" | "shutdown") {
                found.insert((node.to_owned(), name.to_owned()), value.to_owned());
            }
        }
    }
    found
}
