//! What an audit takes for granted where the CIB says nothing.

use std::collections::BTreeSet;

use super::services::{leaves, service_of};
use crate::analysis::membership::never_joined;
use crate::analysis::record::StatusSection;
use crate::analysis::simulate::{Injections, SimulateError, TicketChange, inject};
use crate::cib::{Cib, ElementRef};
use crate::model::{Cluster, NodeId, ResourceId, Settings};
use crate::schedule::Snapshot;

/// What the caller knows about a cluster beyond its CIB.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Premises {
    nodes: Vec<String>,
    attributes: Vec<GivenAttribute>,
    pub(super) fencing_works: bool,
    pub(super) quorum: Option<usize>,
    accepted: Vec<String>,
    pub(super) accepts_split_brain: bool,
    /// The names and ids of the nodes in corosync.conf.
    voters: Vec<String>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
struct GivenAttribute {
    /// Nothing means all nodes.
    node: Option<String>,
    name: String,
    value: String,
}

/// Something that the audit has assumed. Its results are only as true as this.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Assumption {
    /// Quorum depends on which nodes are left, and not only on their number.
    #[non_exhaustive]
    Votes {
        /// The votes that give quorum.
        needed: u32,
        /// All votes.
        expected: u32,
        /// The nodes that don't have exactly one vote, with theirs.
        weights: Vec<(String, u32)>,
        /// The votes of the quorum device, if all nodes get them.
        of_device: Option<u32>,
        /// The node whose half keeps quorum after an even split.
        tie_breaker: Option<String>,
    },
    /// The CIB has no live state, and all nodes are online.
    NoLiveState,
    /// The agents of these services offer each node where they run for a promotion.
    PromotionScores(Vec<String>),
    /// Agents set these node attributes where they run. Each has its name and its value.
    AgentAttributes(Vec<(String, String)>),
    /// Constraints read these node attributes, and nobody sets them.
    UnsetAttributes(Vec<String>),
    /// This site has these tickets.
    Tickets(Vec<String>),
    /// Each node can be fenced, whatever devices there are.
    FencingWorks,
    /// Fencing is off, so nothing makes sure that a lost node has ended its services.
    LostNodesAreOff,
    /// So many of the nodes have quorum.
    Quorum {
        /// How many have to be members.
        needed: usize,
        /// How many there are.
        nodes: usize,
    },
    /// A quorum device decides between two nodes that only their watchdogs can fence (STON-12).
    QuorumDevice,
    /// It is accepted that these services don't survive each failure.
    AcceptedLosses(Vec<String>),
    /// The agents of these services must have no monitor, so their own failures are not tried.
    NeedNoMonitor(Vec<String>),
    /// These services are down or have no primary now, and the actions that are due for them succeed.
    DueActionsSucceed(Vec<String>),
    /// The last fencing of each of these nodes has failed, and so will the next.
    FencingKeepsFailing(Vec<String>),
    /// Clients can reach these addresses on each node. Nothing in the cluster tests that.
    ClientNetworkWorks(Vec<String>),
    /// The input can't tell these node attributes, and resources run only with such values.
    HealthyAttributes(Vec<(String, String)>),
}

impl Premises {
    /// This node is online. It is added if the configuration doesn't have it.
    #[must_use]
    pub fn node(mut self, name: &str) -> Self {
        self.nodes.push(name.to_owned());
        self
    }

    /// A node has this attribute, whatever agents do. Without a node, all nodes have it. The last value counts.
    #[must_use]
    pub fn attribute(mut self, node: Option<&str>, name: &str, value: &str) -> Self {
        self.attributes.push(GivenAttribute { node: node.map(str::to_owned), name: name.to_owned(), value: value.to_owned() });
        self
    }

    /// Each node can be fenced, even without a device.
    #[must_use]
    pub fn working_fencing(self) -> Self {
        Self { fencing_works: true, ..self }
    }

    /// So many nodes have quorum. Otherwise more than half of them have, or one of two.
    #[must_use]
    pub fn quorum(self, nodes: usize) -> Self {
        Self { quorum: Some(nodes), ..self }
    }

    /// Corosync has a node with this name or id. A node that it lacks, and that has never been a member, is reported as a leftover.
    #[must_use]
    pub fn voter(mut self, name_or_id: &str) -> Self {
        self.voters.push(name_or_id.to_owned());
        self
    }

    pub(super) fn knows_voters(&self) -> bool {
        !self.voters.is_empty()
    }

    /// The nodes that only the CIB has.
    pub(super) fn leftovers(&self, cib: &Cib, cluster: &Cluster) -> Vec<NodeId> {
        let mut absent = if self.knows_voters() { never_joined(cib, cluster) } else { Vec::new() };
        absent.retain(|&node| !self.voters.iter().any(|voter| *voter == cluster[node].name || *voter == cluster[node].id));
        absent
    }

    /// It is known and accepted that, without fencing, two nodes may write to shared storage at once.
    #[must_use]
    pub fn accepting_split_brain(self) -> Self {
        Self { accepts_split_brain: true, ..self }
    }

    /// It is known and accepted that this resource doesn't survive each failure. For a group or clone, that holds for all in it.
    #[must_use]
    pub fn accepting_loss_of(mut self, resource: &str) -> Self {
        self.accepted.push(resource.to_owned());
        self
    }

    /// The services whose loss is accepted.
    pub(super) fn accepted_services(&self, cluster: &Cluster) -> BTreeSet<String> {
        let is_accepted = |&leaf: &ResourceId| cluster.ancestry(leaf).any(|at| self.accepted.contains(&cluster[at].xml_id));
        leaves(cluster).filter(is_accepted).map(|leaf| service_of(cluster, leaf).to_owned()).collect()
    }

    pub(super) fn names_attribute(&self, name: &str) -> bool {
        self.attributes.iter().any(|given| given.name == name)
    }

    /// Whether the caller has given an attribute for a node, or else for all of them.
    pub(super) fn gives(&self, node: &str, name: &str) -> bool {
        self.attributes
            .iter()
            .any(|given| given.name == name && given.node.as_ref().is_none_or(|at| at.eq_ignore_ascii_case(node)))
    }

    /// Writes the nodes and the attributes into a CIB. One without any state, as from a repository, also gets its nodes online and its
    /// tickets. Returns these tickets.
    pub(super) fn apply(&self, cib: &mut Cib, settings: &Settings) -> Result<Vec<String>, SimulateError> {
        let mut injections = Injections { node_up: self.nodes.clone(), ..Injections::default() };
        let tickets = if has_live_state(cib) { Vec::new() } else { tickets_without_state(cib) };
        injections.tickets = tickets.iter().map(|ticket| (TicketChange::Grant, ticket.clone())).collect();
        let is_bare = cib.section("status").is_none_or(|status| status.child("node_state").is_none());
        if *self == Self::default() && !is_bare && tickets.is_empty() {
            return Ok(tickets);
        }
        let cluster = Snapshot::read(cib, settings).run.cluster;
        if is_bare {
            let members = cluster.node_order.iter().map(|&node| &cluster[node]).filter(|node| !node.is_remote_kind());
            injections.node_up.splice(..0, members.map(|node| node.name.clone()));
            injections.quorum = Some("1".to_owned());
        }
        // With a watchdog, services start without any device (STON-10).
        injections.watchdog = (self.fencing_works && !cluster.has_fencing_device()).then(|| "true".to_owned());
        let root = cib.root().element_id();
        crate::cib::edit::section(cib.tree_mut(), root, "nodes");
        inject(cib, &cluster, &injections, settings.now)?;
        self.set_attributes(cib, settings)?;
        Ok(tickets)
    }

    fn set_attributes(&self, cib: &mut Cib, settings: &Settings) -> Result<(), SimulateError> {
        if self.attributes.is_empty() {
            return Ok(());
        }
        let cluster = Snapshot::read(cib, settings).run.cluster;
        let all = || cluster.node_order.iter().filter(|&&node| !cluster.is_bundle_node(node)).map(|&node| &cluster[node].name);
        let mut section = StatusSection::new(cib, false);
        for GivenAttribute { node, name, value } in &self.attributes {
            let named = node.as_ref().map(|node| cluster.node_named(node).map_or(node, |known| &cluster[known].name));
            for node in named.into_iter().chain(all().filter(|_| named.is_none())) {
                let state = section.node_state(node, None)?;
                section.remove_transient_attributes(state, |other| other == name);
                section.set_transient_attribute(state, name, value);
            }
        }
        section.finish();
        Ok(())
    }
}

/// Whether any agent has ever reported to this CIB.
pub(crate) fn has_live_state(cib: &Cib) -> bool {
    cib.section("status").is_some_and(|status| status.descendants().any(|element| element.name() == "lrm_resource"))
}

/// Whether no cluster manager has begun a history in a CIB, not even an empty one.
pub(super) fn is_of_no_cluster(cib: &Cib) -> bool {
    cib.section("status").is_none_or(|status| status.descendants().all(|element| element.name() != "lrm"))
}

/// The tickets that constraints need, unless the CIB says something about tickets.
fn tickets_without_state(cib: &Cib) -> Vec<String> {
    if cib.section("status").is_some_and(|status| status.child("tickets").is_some()) {
        return Vec::new();
    }
    let uses = cib.section("constraints").into_iter().flat_map(ElementRef::children).filter(|at| at.name() == "rsc_ticket");
    let tickets: BTreeSet<&str> = uses.filter_map(|at| at.attr("ticket")).collect();
    tickets.into_iter().map(str::to_owned).collect()
}
