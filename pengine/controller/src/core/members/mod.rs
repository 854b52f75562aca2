//! The nodes of the cluster: which are online, what they have said about themselves, and which are leaving.

pub(super) mod changes;
pub(super) mod continuation;
pub(super) mod losses;
pub(super) mod memo;
mod missed_changes;
pub(super) mod planned_restart;
pub(super) mod restarts;
pub(super) mod work_memo;

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::known_nodes::KnownNodes;
use super::{Continuity, CorosyncState, Document, Membership, NodeDetails, NodeList, Takeover};

/// What the coordinator knows about the nodes beside the document.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Members {
    online: Membership,
    node_list: NodeList,
    /// What the online nodes have said about themselves, by name.
    details: BTreeMap<String, NodeDetails>,
    /// After how many milliseconds the watchdogs of online nodes reset them, by name.
    watchdogs: BTreeMap<String, u64>,
    corosync: Option<CorosyncState>,
    /// See [`Takeover::lacks_remotes`].
    lacks_remotes: bool,
    /// See [`Takeover::last_contact_ms`].
    #[serde(skip)]
    last_contact_ms: Option<u64>,
    /// It is unbroken once this coordinator has handled its first membership.
    #[serde(skip)]
    continuity: Continuity,
    /// Since when there has been no quorum, in milliseconds. None if there was quorum since the daemon was started.
    without_quorum_since: Option<u64>,
    /// The nodes that want to leave the cluster.
    leaving: BTreeSet<String>,
    /// The members that were fenced or allowed to leave. Their daemons are about to exit.
    departed: BTreeSet<String>,
    /// The daemon exits, its services continue, and nothing is started any more.
    leaves_services: bool,
}

impl Members {
    pub fn new(takeover: Takeover, watchdogs: BTreeMap<String, u64>, without_quorum_since: Option<u64>) -> Self {
        Self {
            online: Membership::default(),
            node_list: NodeList::default(),
            details: takeover.nodes,
            watchdogs,
            corosync: takeover.corosync,
            lacks_remotes: takeover.lacks_remotes,
            last_contact_ms: takeover.last_contact_ms,
            continuity: takeover.continuity,
            without_quorum_since,
            leaving: BTreeSet::new(),
            departed: BTreeSet::new(),
            leaves_services: false,
        }
    }

    /// The nodes that count as online.
    pub fn online(&self) -> &Membership {
        &self.online
    }

    pub fn node_list(&self) -> &NodeList {
        &self.node_list
    }

    /// Whether this partition has quorum, and is certain to lose it without some nodes.
    pub fn loses_quorum_without(&self, names: &[String]) -> bool {
        let NodeList { nodes, has_majority_quorum } = &self.node_list;
        // Corosync also counts the nodes whose daemons don't run.
        let mut voters: BTreeSet<&String> = self.online().members.iter().map(|member| &member.id).collect();
        voters.extend(self.corosync().into_iter().flat_map(|corosync| &corosync.members));
        voters.retain(|id| nodes.get(*id).and_then(Option::as_ref).is_none_or(|name| !names.contains(name)));
        !names.is_empty() && self.online().quorum && *has_majority_quorum && 2 * voters.len() <= nodes.len()
    }

    pub fn details(&self) -> &BTreeMap<String, NodeDetails> {
        &self.details
    }

    pub fn watchdogs(&self) -> &BTreeMap<String, u64> {
        &self.watchdogs
    }

    /// Whether an online node has a watchdog (STON-10).
    pub fn has_watchdog(&self) -> bool {
        !self.watchdogs.is_empty()
    }

    pub fn corosync(&self) -> Option<&CorosyncState> {
        self.corosync.as_ref()
    }

    pub fn lack_remotes(&self) -> bool {
        self.lacks_remotes
    }

    /// The nodes that can be part of the cluster.
    pub fn known(&self, has_cluster: bool) -> KnownNodes<'_> {
        KnownNodes::new(&self.node_list, &self.online, !has_cluster)
    }

    /// The nodes that want to leave the cluster.
    pub fn leaving(&self) -> &BTreeSet<String> {
        &self.leaving
    }

    pub fn is_leaving(&self, node: &str) -> bool {
        self.leaving.contains(node)
    }

    /// Whether the daemon exits and its services continue.
    pub fn leaves_services(&self) -> bool {
        self.leaves_services
    }

    /// Since when a node has had no contact with a partition that has quorum, in milliseconds. None if that is unknown.
    pub fn last_contact_ms(&self, node: &str) -> Option<u64> {
        self.last_contact_ms.filter(|_| !self.details.contains_key(node))
    }

    /// Sets the members. One that has departed doesn't count until it was really gone.
    pub fn set_online(&mut self, mut membership: Membership) {
        // While this partition has no quorum, the other nodes may have it.
        self.last_contact_ms.take_if(|_| !membership.quorum);
        self.departed.retain(|node| membership.has(node));
        membership.members.retain(|member| !self.departed.contains(&member.name));
        self.online = membership;
    }

    /// Sets the nodes that can be part of the cluster, and returns the former ones.
    pub fn set_node_list(&mut self, node_list: NodeList) -> NodeList {
        std::mem::replace(&mut self.node_list, node_list)
    }

    pub fn set_corosync(&mut self, corosync: CorosyncState) {
        self.corosync = Some(corosync);
    }

    pub fn note_disk(&mut self, node: &str, error: Option<String>) {
        if let Some(details) = self.details.get_mut(node) {
            details.disk_error = error;
        }
    }

    /// Takes a member for gone whose daemon is about to exit, so that nothing marks it as online again.
    pub fn depart(&mut self, node: &str) {
        self.leaving.remove(node);
        if self.online.has(node) {
            self.online.members.retain(|member| member.name != node);
            self.departed.insert(node.to_owned());
        }
    }

    /// Forgets that nodes wanted to leave which are gone.
    pub fn forget_gone_leavers(&mut self) {
        self.leaving.retain(|node| self.online.has(node));
    }

    /// Forgets the start states that the configuration has now, so that administrators can change them.
    pub fn forget_start_states(&mut self, document: &Document) {
        for (node, details) in &mut self.details {
            details.start_state.take_if(|state| state.holds(document, node));
        }
    }
}
