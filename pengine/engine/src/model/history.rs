//! Results of reading the operation histories, and caches for reading them.

use std::sync::Arc;

use rustc_hash::{FxHashMap, FxHashSet};
use smol_str::SmolStr;

use crate::cib::{Cib, ElementId, ElementRef};
use crate::model::{ActionId, DigestCache, KnownHistory, NodeId, ResourceId};

/// Results of reading the histories that later phases or outputs need.
#[derive(Debug, Clone, Default)]
pub struct HistoryNotes<'c> {
    /// Failed operations in the order they were found (HIST-76).
    pub failed: Vec<FailedOperation>,
    /// The same on nodes that are offline, if the run keeps causes. Outputs don't list these.
    pub failed_offline: Vec<FailedOperation>,
    /// Resources whose history will mean something else when their failure timeout is over.
    pub expiring: Vec<ResourceId>,
    /// A failed stop was forgotten only because it has expired.
    pub has_forgotten_stop: bool,
    /// The failed probes that still have consequences.
    pub failed_probes: Vec<FailedProbe>,
    /// The places where a careful decision stops a resource without touching it elsewhere.
    pub strays: Vec<Stray>,
    /// Expired failed monitors. They are rescheduled as if their parameters had changed (HIST-36).
    pub forced_restart_digest: FxHashSet<ElementId>,
    /// The active resources whose parameters differ from those of an entry.
    pub changed_parameters: FxHashMap<ResourceId, ElementId>,
    /// The active resources that have to restart or reload for new parameters, or because somebody has asked for a restart. Each has
    /// the digest of the parameters that it is to get.
    pub outdated: FxHashMap<ResourceId, String>,
    /// Parameter checks that must wait until containers have nodes (HIST-90).
    pub deferred_checks: Vec<DeferredCheck>,
    /// Bundle containers that have to stop, in the order they were found (HIST-56).
    pub containers_to_stop: Vec<ResourceId>,
    /// Parameter digests, kept for the whole run (HIST-86).
    pub digests: DigestCache,
    /// Look-up tables for reading the histories.
    pub caches: HistoryCaches<'c>,
}

impl HistoryNotes<'_> {
    /// Whether a resource counts as active on a node only because its probe has failed there.
    pub fn is_unsettled_after_probe(&self, resource: ResourceId, node: NodeId) -> bool {
        self.caches.unsettled_probes.contains(&(resource, node))
    }
}

/// A probe that has failed.
#[derive(Debug, Clone, Copy)]
pub struct FailedProbe {
    pub resource: ResourceId,
    pub node: NodeId,
    /// No later operation has shown whether the resource runs there.
    pub is_unsettled: bool,
    /// Its result, or its `on-fail`, keeps the resource off all nodes.
    pub bans_everywhere: bool,
}

/// A copy of a resource that may run on a node, because its probe has failed there. The resource is active elsewhere.
#[derive(Debug, Clone, Copy)]
pub struct Stray {
    pub resource: ResourceId,
    pub node: NodeId,
    /// The action that stops it. There is none if the node is fenced, or the resource is not managed.
    pub stop: Option<ActionId>,
}

/// An entry in the list of failed operations.
#[derive(Debug, Clone, Copy)]
pub struct FailedOperation {
    /// The history entry in the status section.
    pub entry: ElementId,
    /// The node whose history has the entry.
    pub node: NodeId,
    /// The resource it belongs to.
    pub resource: ResourceId,
}

/// A history entry whose parameters can be checked only after resources have nodes.
#[derive(Debug, Clone, Copy)]
pub struct DeferredCheck {
    /// The resource.
    pub resource: ResourceId,
    /// The node.
    pub node: NodeId,
    /// The entry.
    pub entry: ElementId,
    /// The entry is a failure, not an active operation.
    pub failure: bool,
}

/// Look-up tables, filled while the histories are read.
#[derive(Debug, Clone, Default)]
pub struct HistoryCaches<'c> {
    /// The list of histories of each node.
    pub lists: Option<Arc<HistoryLists<'c>>>,
    /// The histories of each resource.
    pub index: Option<Arc<HistoryIndex<'c>>>,
    /// The operation keys that are already in the list of failed operations.
    pub failed_keys: FxHashSet<(NodeId, &'c str)>,
    /// The places of the failed probes that are unsettled.
    pub unsettled_probes: FxHashSet<(ResourceId, NodeId)>,
    /// The node attributes about failures.
    pub failures: FxHashMap<NodeId, Arc<FailureAttributes>>,
    /// The instances of an anonymous clone that are active on a node or have a pending action there, sorted.
    pub instances: FxHashMap<(ResourceId, NodeId), Vec<ResourceId>>,
    /// What each kind of quiet history in the document's catalog means.
    pub quiet: FxHashMap<usize, Option<KnownHistory>>,
    /// All instances of the anonymous clone before this position are in use.
    pub first_free: FxHashMap<ResourceId, usize>,
}

/// The lists of resource histories in the status section, by `uname` (exact case).
#[derive(Debug, Clone, Default)]
pub struct HistoryLists<'c> {
    /// All `lrm_resources` elements of a node.
    lists: FxHashMap<&'c str, Vec<ElementRef<'c>>>,
}

impl<'c> HistoryLists<'c> {
    #[must_use]
    pub fn new(cib: &'c Cib) -> Self {
        let mut lists: FxHashMap<&str, Vec<ElementRef<'_>>> = FxHashMap::default();
        for state in cib.section("status").into_iter().flat_map(|status| status.children_named("node_state")) {
            let Some(node) = state.attr("uname") else { continue };
            let found = state.children_named("lrm").flat_map(|lrm| lrm.children_named("lrm_resources"));
            lists.entry(node).or_default().extend(found);
        }
        Self { lists }
    }

    /// Returns the list of a node's histories, if there is exactly one.
    #[must_use]
    pub fn list(&self, node: &str) -> Option<ElementRef<'c>> {
        match self.lists.get(node).map(Vec::as_slice) {
            Some(&[only]) => Some(only),
            _ => None,
        }
    }
}

/// The histories of each resource, by `uname` and resource id (exact case). Only migrations and `on-fail=block` need them.
#[derive(Debug, Clone, Default)]
pub struct HistoryIndex<'c> {
    /// All `lrm_resource` elements with this id on a node.
    histories: FxHashMap<(&'c str, &'c str), Vec<ElementRef<'c>>>,
}

impl<'c> HistoryIndex<'c> {
    #[must_use]
    pub fn new(lists: &HistoryLists<'c>) -> Self {
        let mut index = Self::default();
        for (&node, lists) in &lists.lists {
            for history in lists.iter().flat_map(|list| list.children_named("lrm_resource")) {
                let Some(id) = history.attr("id") else { continue };
                index.histories.entry((node, id)).or_default().push(history);
            }
        }
        index
    }

    /// Returns the histories of a resource on a node.
    #[must_use]
    pub fn histories<'s>(&'s self, node: &'s str, resource: &'s str) -> &'s [ElementRef<'c>] {
        self.histories.get(&(node, resource)).map_or(&[], Vec::as_slice)
    }
}

/// The attributes of a node about failures.
#[derive(Debug, Clone, Default)]
pub struct FailureAttributes {
    /// All of them, sorted by subject.
    pub all: Vec<FailureAttribute>,
    /// The names of the resources that failed, each also without its instance number. Most resources never fail, and need no further look.
    pub resources: FxHashSet<SmolStr>,
}

/// A node attribute about failures.
#[derive(Debug, Clone)]
pub struct FailureAttribute {
    /// `RESOURCE#OPERATION_INTERVAL`: the attribute's name without its prefix.
    pub subject: String,
    pub value: SmolStr,
    /// The value is the number of failures; otherwise it is the time of the last one.
    pub is_count: bool,
}
