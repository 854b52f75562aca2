//! What one saved input says about the cluster and its plan.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashMap;

use crate::cib::{Cib, ElementRef, parse_integer};
use crate::model::{Cluster, PrintedKey, ResourceId, Settings};
use crate::report::document::{FailedAction, NodeStatus, PlannedAction, Role, Verb};
use crate::schedule::Snapshot;

use super::Requested;
use super::cause::{Author, new_failures};
use super::last_operations::LastOperations;

/// The state of a cluster at the time of a decision, and the decision.
#[derive(Debug, Clone)]
pub struct Moment {
    /// When the cluster decided, in seconds since the epoch.
    pub time: i64,
    /// The planned changes of nodes and resources.
    pub changes: Vec<PlannedChange>,
    pub(super) has_quorum: bool,
    pub(super) nodes: Vec<NodeStatus>,
    pub(super) failures: Vec<FailedAction>,
    /// The last failure in each history. During maintenance, the status leaves some of them out.
    pub(super) recorded_failures: BTreeSet<FailureId>,
    /// The values of transient node attributes by node and name.
    pub(super) attributes: BTreeMap<(String, String), String>,
    pub(super) tickets: BTreeMap<String, bool>,
    /// The version of the CIB: `admin_epoch`, `epoch` and `num_updates`. It grows with each change.
    pub version: [i64; 3],
    pub(super) author: Author,
    request: Option<Requested>,
    pub(super) last_operations: LastOperations,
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

    fn read(state: ElementRef<'_>, entry: ElementRef<'_>) -> Option<Self> {
        let [call, last_change] = ["call-id", "last-rc-change"].map(|name| entry.attr(name).and_then(parse_integer));
        Some(Self { node: state.attr("uname")?.to_owned(), key: entry.attr("operation_key")?.to_owned(), call, last_change })
    }
}

/// A planned change of a node or resource.
#[derive(Debug, Clone, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct PlannedChange {
    /// What happens.
    #[cfg_attr(feature = "serde", serde(flatten))]
    pub action: PlannedAction,
    /// The groups, clones and bundles that the resource belongs to.
    pub parts_of: Vec<String>,
}

impl Moment {
    /// Plans for a saved input.
    #[must_use]
    pub fn of(cib: &Cib, settings: &Settings) -> Self {
        let mut snapshot = Snapshot::read(cib, settings);
        let status = snapshot.status();
        let mut schedule = snapshot.schedule();
        let actions = schedule.summary();
        let cluster = &schedule.run.cluster;
        let ids: FxHashMap<&str, ResourceId> =
            cluster.all_resources().into_iter().map(|id| (cluster[id].id.as_str(), id)).collect();
        let last_operations = LastOperations::of(cib);
        let actions = actions.into_iter().map(|action| with_requested_restart(action, &last_operations));
        let changes = actions.map(|action| PlannedChange::of(cluster, &ids, action)).collect();
        let root = |name: &str| cib.root().attr(name);
        let number = |name| root(name).and_then(|text| text.parse().ok()).unwrap_or(0);
        let text = |name| root(name).filter(|text| !text.is_empty()).map(str::to_owned);
        Self {
            time: settings.now,
            changes,
            has_quorum: cluster.has_quorum,
            nodes: status.nodes,
            failures: status.failed_actions.unwrap_or_default(),
            recorded_failures: recorded_failures(cib),
            attributes: transient_attributes(cib),
            tickets: cluster.tickets.iter().map(|ticket| (ticket.id.clone(), ticket.granted)).collect(),
            version: ["admin_epoch", "epoch", "num_updates"].map(number),
            author: Author { user: text("update-user"), client: text("update-client"), node: text("update-origin") },
            request: Requested::of(cib),
            last_operations,
        }
    }

    /// What a user had just asked for. Only `pengined` records that.
    #[must_use]
    pub fn request(&self) -> Option<&Requested> {
        self.request.as_ref()
    }

    /// Whether both inputs have the same configuration, as far as its version says.
    #[must_use]
    pub fn has_configuration_of(&self, other: &Self) -> bool {
        self.version[..2] == other.version[..2]
    }
}

impl Moment {
    /// The changes that the moment before didn't plan yet. What failed since then counts as new.
    #[must_use]
    pub fn new_changes(&self, before: Option<&Self>) -> Vec<PlannedChange> {
        let Some(before) = before else { return self.changes.clone() };
        let failed: Vec<&str> = new_failures(before, self).filter_map(|at| Some(PrintedKey::parse(&at.key)?.resource)).collect();
        let is_new = |change: &&PlannedChange| {
            let has_failed = failed.iter().any(|resource| change.is_about_resource(resource));
            // The plan before may have been carried out, and a user asks for the same again.
            let is_repeated = matches!(&change.action, PlannedAction::Resource(planned)
                if self.request.is_some() && self.last_operations.has_activated_since(&before.last_operations, &planned.resource));
            has_failed || is_repeated || !before.changes.iter().any(|old| old.action == change.action)
        };
        self.changes.iter().filter(is_new).cloned().collect()
    }

    /// Whether the later moments, oldest first, prove that a change of this plan never ran. That happens when a probe finds a service
    /// running, or when a newer plan replaces this one.
    #[must_use]
    pub fn has_called_off<'m>(&self, change: &PlannedChange, later: impl IntoIterator<Item = &'m Self>) -> bool {
        let PlannedAction::Resource(planned) = &change.action else { return false };
        let end = later.into_iter().find(|moment| moment.changes.iter().all(|other| other.action != change.action));
        let Some(end) = end.filter(|_| !planned.blocked) else { return false };
        let (before, after) = (&self.last_operations, &end.last_operations);
        if matches!(planned.action, Verb::Start | Verb::Restart) {
            let node = planned.destination.as_ref().or(planned.origin.as_ref());
            return node.is_some_and(|node| before.needed_no_start(after, &planned.resource, node));
        }
        if planned.action == Verb::Promote
            && planned.destination.iter().chain(&planned.origin).any(|node| after.is_only_probed(&planned.resource, node))
        {
            return true;
        }
        // Without fencing, a service leaves a lost node with no trace there.
        let is_online = |name: &String| end.nodes.iter().any(|node| node.name == *name && node.online);
        let mut nodes = planned.origin.iter().chain(&planned.destination).peekable();
        nodes.peek().is_some() && nodes.all(|node| before.is_untouched(after, &planned.resource, node) && is_online(node))
    }

    /// Makes a move of this plan a stop, if the later moments prove that its start was called off.
    #[doc(hidden)]
    pub fn shorten_move<'m>(&self, change: &mut PlannedChange, later: impl IntoIterator<Item = &'m Self>) {
        let PlannedAction::Resource(planned) = &mut change.action else { return };
        let Some(destination) = planned.destination.as_ref().filter(|_| planned.action == Verb::Move && !planned.blocked) else {
            return;
        };
        let goes_there = |other: &PlannedChange| {
            matches!(&other.action, PlannedAction::Resource(other)
                if other.resource == planned.resource && other.destination == planned.destination)
        };
        let end = later.into_iter().find(|moment| !moment.changes.iter().any(goes_there));
        let is_proven = |end: &Self| {
            self.last_operations.is_untouched(&end.last_operations, &planned.resource, destination)
                && end.nodes.iter().any(|node| node.name == *destination && node.online)
        };
        if end.is_some_and(is_proven) {
            (planned.action, planned.destination, planned.next_role) = (Verb::Stop, None, Role::Stopped);
        }
    }
}

impl PlannedChange {
    fn of(cluster: &Cluster, ids: &FxHashMap<&str, ResourceId>, action: PlannedAction) -> Self {
        let mut parts_of = Vec::new();
        if let PlannedAction::Resource(planned) = &action {
            let mut next = ids.get(planned.resource.as_str()).copied();
            while let Some(parent) = next.and_then(|id| cluster[id].parent) {
                parts_of.push(cluster[parent].xml_id.clone());
                next = Some(parent);
            }
        }
        Self { action, parts_of }
    }

    pub(super) fn is_blocked(&self) -> bool {
        matches!(&self.action, PlannedAction::Resource(planned) if planned.blocked)
    }

    /// Whether the change is about a resource, one of its instances or one of its members.
    #[must_use]
    pub fn is_about_resource(&self, name: &str) -> bool {
        match &self.action {
            PlannedAction::Resource(planned) => {
                crate::cib::is_instance(&planned.resource, name) || self.parts_of.iter().any(|whole| whole == name)
            }
            PlannedAction::Node(_) => false,
        }
    }

    /// Whether something happens on a node, or to it.
    #[must_use]
    pub fn is_about_node(&self, name: &str) -> bool {
        match &self.action {
            PlannedAction::Resource(planned) => {
                [&planned.origin, &planned.destination].into_iter().flatten().any(|at| at == name)
            }
            PlannedAction::Node(planned) => planned.node == name,
        }
    }
}

/// `pengined` restarts a resource by marking its parameters as outdated, although they have not changed.
fn with_requested_restart(mut action: PlannedAction, last_operations: &LastOperations) -> PlannedAction {
    if let PlannedAction::Resource(planned) = &mut action
        && planned.action == Verb::Restart
        && last_operations.is_restart_requested(&planned.resource)
        && let Some(reason) = &mut planned.reason
    {
        reason.text = "a request for a restart".to_owned();
    }
    action
}

fn recorded_failures(cib: &Cib) -> BTreeSet<FailureId> {
    let states = cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"));
    let is_failure = |entry: &ElementRef<'_>| entry.id().is_some_and(|id| id.ends_with("_last_failure_0"));
    states
        .flat_map(|state| state.descendants().filter(is_failure).filter_map(move |entry| FailureId::read(state, entry)))
        .collect()
}

fn transient_attributes(cib: &Cib) -> BTreeMap<(String, String), String> {
    let states = cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"));
    let mut found = BTreeMap::new();
    for state in states {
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
