//! Keeps healthy resources where they are if the cluster would otherwise move them back and forth for ever (NODE-103).
//!
//! A simulation finds such a loop (`audit/stability.rs`), and the controller stores the places as transient attributes. A kept resource has
//! an infinite stickiness, isn't preempted, and keeps its role. Mandatory constraints still apply to it.

use std::collections::{BTreeMap, BTreeSet};

use super::AssignmentChange;
use crate::actions::digest::digest_of_text;
use crate::cib::{Cib, Score};
use crate::model::{Cluster, KEPT, Places, Precautions, ResourceId, Role, SchedulerState, Settings};
use crate::place::promotion_score::agent_score;
use crate::read::history::matching::base_name;
use crate::schedule::{Schedule, schedule_stored};

/// The first word of the attribute's value. The digest of the [`circumstances`] follows.
const PRIMARY: &str = "promoted ";
const OTHER: &str = "started ";

/// A node that the cluster keeps a primitive on, in order to end a loop.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub struct KeptPlace {
    /// The primitive.
    pub resource: String,
    /// The node.
    pub node: String,
    /// It also stays promoted there.
    pub is_primary: bool,
}

impl KeptPlace {
    /// The places that a careful run keeps, and that their primitives have now.
    pub(crate) fn occupied(run: &SchedulerState<'_>) -> Vec<Self> {
        if run.precautions.kept_places.is_empty() { Vec::new() } else { Self::in_cluster(&run.cluster) }
    }

    /// The same for a cluster that has carried out its last decision, and so has removed the places that no longer apply.
    pub(crate) fn in_cluster(cluster: &Cluster) -> Vec<Self> {
        stored(cluster).map(|(place, _)| place).filter(|place| place.occupant(cluster).is_some()).collect()
    }

    /// The healthy primitive that is there in that role.
    fn occupant(&self, cluster: &Cluster) -> Option<ResourceId> {
        let node = cluster.node_named(&self.node)?;
        cluster.resources.ids().find(|&leaf| {
            cluster[leaf].xml_id == self.resource
                && cluster.healthy_node(leaf) == Some(node)
                && (!self.is_primary || cluster[leaf].role == Role::Promoted)
        })
    }

    /// What makes the cluster keep these places for as long as the circumstances in this document last.
    pub(crate) fn records(places: &BTreeSet<Self>, cib: &Cib, settings: &Settings) -> Vec<AssignmentChange> {
        if places.is_empty() {
            return Vec::new();
        }
        let digest = circumstances(&schedule_stored(cib, settings).run, places);
        let record = |Self { resource, node, is_primary }: &Self| AssignmentChange {
            node: node.clone(),
            name: format!("{KEPT}{resource}"),
            value: Some(format!("{}{digest}", if *is_primary { PRIMARY } else { OTHER })),
        };
        places.iter().map(record).collect()
    }
}

/// The places that the nodes have stored, each with the digest of its circumstances.
fn stored(cluster: &Cluster) -> impl Iterator<Item = (KeptPlace, &str)> {
    let nodes = cluster.nodes.iter().map(|(_, node)| node).filter(|node| node.is_online_clean());
    nodes.flat_map(|node| node.attributes.iter().map(move |pair| (node, pair))).filter_map(|(node, (name, value))| {
        let (resource, is_primary) = (name.strip_prefix(KEPT)?.to_owned(), value.starts_with(PRIMARY));
        let digest = value.strip_prefix(if is_primary { PRIMARY } else { OTHER }).unwrap_or_default();
        Some((KeptPlace { resource, node: node.name.clone(), is_primary }, digest))
    })
}

pub(super) fn has_any(cluster: &Cluster) -> bool {
    stored(cluster).next().is_some()
}

/// A digest of all that can give a resource a real reason to move: the configuration, the nodes, the failures, and the results of rules.
/// It must not depend on what changes during the loop: the nodes of the resources, and the promotion scores of those that are kept.
fn circumstances(run: &SchedulerState<'_>, kept: &BTreeSet<KeptPlace>) -> String {
    let cluster = &run.cluster;
    let version = ["admin_epoch", "epoch"].map(|name| run.cib.root().attr(name).unwrap_or_default());
    let mut facts = BTreeSet::from([format!("version {}, quorum {}", version.join("."), cluster.has_quorum)]);
    let compared = BTreeSet::from_iter(cluster.colocations.iter().map(|(_, colocation)| colocation.attribute.as_str()));
    let is_other_score =
        |name: &str| name.strip_prefix("master-").is_some_and(|id| kept.iter().all(|place| place.resource != base_name(id)));
    let counts = |name: &str| name.starts_with("fail-count-") || compared.contains(name) || is_other_score(name);
    for (id, node) in cluster.nodes.iter().filter(|(_, node)| node.is_available()) {
        let attributes = node.attributes.iter().filter(|(name, _)| counts(name));
        facts.extend(attributes.map(|(name, value)| format!("{name} {value} on {}", node.name)));
        facts.insert(format!("node {} {}", node.name, super::is_cordoned(cluster, id)));
    }
    for (_, location) in cluster.locations.iter().filter(|(_, location)| location.precaution.is_none()) {
        let scores = location.nodes.iter().map(|&(node, score)| (&cluster[node].name, score.value()));
        facts.extend(scores.map(|(node, score)| format!("location {} {score} on {node}", location.id)));
    }
    for (_, colocation) in cluster.colocations.iter() {
        facts.insert(format!("colocation {} {}", colocation.id, colocation.score.value()));
    }
    digest_of_text(&Vec::from_iter(facts).join("\n"))
}

/// Whether the agent of a primary rates a replica higher. It may know of a fault, so it has the last word.
fn is_outscored(run: &SchedulerState<'_>, primary: ResourceId) -> bool {
    let cluster = &run.cluster;
    let score = |leaf: ResourceId| cluster.healthy_node(leaf).and_then(|node| agent_score(run, leaf, node));
    let own = score(primary).unwrap_or(Score::ZERO);
    let mut replicas = cluster.leaves(cluster.top_of(primary)).into_iter().filter(|&leaf| cluster[leaf].role != Role::Promoted);
    replicas.any(|leaf| cluster[leaf].xml_id == cluster[primary].xml_id && score(leaf).is_some_and(|score| score > own))
}

impl Schedule<'_> {
    /// Whether the placer and the scheduler both have a say about some resources: those with optional colocations, or with roles in them.
    /// Only then can the next decision undo what this one does.
    pub(super) fn may_be_undone(&self) -> bool {
        let mut colocations = self.run.cluster.colocations.iter().map(|(_, colocation)| colocation);
        self.run.own_scores.is_some()
            && colocations.any(|at| !at.score.is_mandatory() || at.primary_role.is_some() || at.dependent_role.is_some())
    }

    /// Whether this careful decision may be a step of a loop. Each loop takes a healthy primitive from a place that it could keep.
    pub(super) fn may_loop(&self) -> bool {
        let (run, cluster) = (&self.run, &self.run.cluster);
        let leaves_freely = |leaf: ResourceId| {
            let Some(node) = cluster.healthy_node(leaf).filter(|&node| run.own_score(leaf, node).is_some()) else { return false };
            let is_demoted = cluster[leaf].role == Role::Promoted && cluster[leaf].next_role != Role::Promoted;
            cluster[leaf].is_primitive() && cluster[leaf].managed && (cluster[leaf].assigned != Some(node) || is_demoted)
        };
        self.may_be_undone() && cluster.resources.ids().any(leaves_freely)
    }

    /// The decision that keeps the stored places. None if there are none, or if anything has changed since they were stored.
    pub(super) fn with_kept_places(&self) -> Option<Self> {
        let (run, cluster) = (&self.run, &self.run.cluster);
        let digest = has_any(cluster).then(|| circumstances(run, &stored(cluster).map(|(place, _)| place).collect()))?;
        let (mut kept_places, mut fixed_primaries) = (Places::new(), Places::new());
        for (place, stored_digest) in stored(cluster) {
            let primary = place.occupant(cluster).filter(|_| place.is_primary);
            if stored_digest != digest || primary.is_some_and(|primary| is_outscored(run, primary)) {
                return None;
            }
            if let Some(primary) = primary {
                fixed_primaries.entry(cluster[cluster.top_of(primary)].id.clone()).or_default().insert(place.node.clone());
            }
            kept_places.entry(place.resource).or_default().insert(place.node);
        }
        Some(self.again_with(Precautions { kept_places, fixed_primaries, ..run.precautions.clone() }))
    }

    /// Removes the places that this careful decision no longer keeps.
    pub(super) fn ended_kept_places(&self) -> Vec<AssignmentChange> {
        if self.run.precautions.kept_places.is_empty() { self.attribute_changes(KEPT, BTreeMap::new()) } else { Vec::new() }
    }
}
