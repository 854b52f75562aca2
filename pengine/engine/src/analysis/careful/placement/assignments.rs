//! Stores the placer's choices as transient attributes of the nodes, such as `#assigned-web` with the value `assigned cpu=2 mem=8` (NODE-90).
//!
//! An assignment holds its room while the history doesn't show the primitive there: before its start, during a restart, and after a
//! cleanup. It ends with its node. Where one is missing, the node on which the primitive is active takes its place.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use crate::analysis::careful::leftover_primaries;
use crate::model::{ASSIGNED, BanReason, Cluster, NodeId, ResourceId, Role};
use crate::schedule::Schedule;

/// A transient attribute that a controller has to set or remove, so that later decisions keep this one's choices. That is no reason for
/// another decision.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AssignmentChange {
    /// The name of the node.
    pub node: String,
    /// The name of the attribute.
    pub name: String,
    /// None removes it.
    pub value: Option<String>,
}

/// What an earlier decision has said about a primitive on a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Claim {
    Assigned,
    /// It is starting beside replicas that were up before.
    Joining,
    /// Among equal scores, it is the one to be promoted.
    Primary,
    /// It has to go, but keeps its room until its replacement serves.
    Retiring,
    /// It has to go, and its room may be promised to another one.
    Leaving,
}

const WORDS: [(Claim, &str); 5] = [
    (Claim::Assigned, "assigned"),
    (Claim::Joining, "joining"),
    (Claim::Primary, "primary"),
    (Claim::Retiring, "retiring"),
    (Claim::Leaving, "leaving"),
];

impl Claim {
    pub fn stays(self) -> bool {
        self <= Self::Primary
    }
}

/// A stored assignment.
#[derive(Debug, Clone, Copy)]
pub(super) struct Assignment<'c> {
    pub claim: Claim,
    /// The needs that were granted.
    granted: &'c str,
}

impl<'c> Assignment<'c> {
    fn parse(value: &'c str) -> Option<Self> {
        WORDS.iter().find_map(|&(claim, word)| Some(Self { claim, granted: value.strip_prefix(word)? }))
    }

    pub fn of(cluster: &'c Cluster, leaf: ResourceId, node: NodeId) -> Option<Self> {
        Self::parse(cluster[node].attribute(&format!("{ASSIGNED}{}", cluster[leaf].xml_id))?)
    }

    /// All assignments, by the ids of their primitives.
    pub fn all(cluster: &'c Cluster) -> BTreeMap<&'c str, Vec<(NodeId, Self)>> {
        let mut found: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (id, node) in cluster.nodes.iter() {
            for (name, value) in node.attributes.iter() {
                if let Some((primitive, assignment)) = name.strip_prefix(ASSIGNED).zip(Self::parse(value)) {
                    found.entry(primitive).or_default().push((id, assignment));
                }
            }
        }
        found
    }

    pub fn covers(self, cluster: &Cluster, leaf: ResourceId) -> bool {
        let granted =
            |name: &str| self.granted.split(' ').find_map(|word| word.strip_prefix(name)?.strip_prefix('=')?.parse().ok());
        cluster.needs(leaf).all(|(name, need)| need <= granted(name).unwrap_or(0))
    }
}

fn needs_text(cluster: &Cluster, leaf: ResourceId) -> String {
    let mut text = String::new();
    for (name, need) in BTreeMap::from_iter(cluster.needs(leaf)) {
        // Writing into a string can't fail.
        let _ = write!(text, " {name}={need}");
    }
    text
}

/// Whether a primitive is assigned to a node with its present needs.
pub(super) fn is_granted(cluster: &Cluster, leaf: ResourceId, node: NodeId) -> bool {
    Assignment::of(cluster, leaf, node).is_some_and(|stored| stored.claim.stays() && stored.granted == needs_text(cluster, leaf))
}

impl AssignmentChange {
    /// Whether it withdraws an assignment. That can't happen again and again without actions, because only an instance that is active or
    /// about to start gets one.
    #[must_use]
    pub fn frees_room(&self) -> bool {
        self.value.is_none() && self.name.starts_with(ASSIGNED)
    }
}

impl Schedule<'_> {
    /// What a controller has to store before it carries out this careful decision.
    #[must_use]
    pub fn assignment_changes(&self) -> Vec<AssignmentChange> {
        let mut changes = self.trial_changes();
        changes.extend(self.planned_start_changes());
        changes.extend(self.ended_kept_places());
        changes.extend(leftover_primaries::ended_marks(&self.run));
        // An excerpt is a careful decision only if it changes no assignment.
        if !self.is_excerpt() {
            changes.extend(self.attribute_changes(ASSIGNED, self.assignments()));
        }
        changes
    }

    /// What gives the online nodes exactly these attributes with a prefix. They are by node and primitive.
    pub(in crate::analysis::careful) fn attribute_changes<'s>(
        &'s self,
        prefix: &str,
        mut wanted: BTreeMap<(NodeId, &'s str), String>,
    ) -> Vec<AssignmentChange> {
        let (cluster, mut changes) = (&self.run.cluster, Vec::new());
        for (id, node) in cluster.nodes.iter().filter(|(_, node)| node.is_online_clean()) {
            for (name, value) in node.attributes.iter() {
                let Some(primitive) = name.strip_prefix(prefix) else { continue };
                let new = wanted.remove(&(id, primitive));
                if new.as_deref() != Some(value.as_str()) {
                    changes.push(AssignmentChange { node: node.name.clone(), name: name.to_string(), value: new });
                }
            }
        }
        for ((node, primitive), value) in wanted.into_iter().filter(|&((node, _), _)| cluster[node].is_online_clean()) {
            let name = format!("{prefix}{primitive}");
            changes.push(AssignmentChange { node: cluster[node].name.clone(), name, value: Some(value) });
        }
        changes
    }

    fn assignments(&self) -> BTreeMap<(NodeId, &str), String> {
        let (run, cluster, mut found) = (&self.run, &self.run.cluster, BTreeMap::new());
        if run.own_scores.is_none() {
            return found;
        }
        for leaf in cluster.resources.ids().filter(|&leaf| cluster.gets_assignment(leaf)) {
            let (resource, name) = (&cluster[leaf], cluster[leaf].xml_id.as_str());
            // If a node is unavailable or forbidden, the next decision sees by itself that the primitive has to leave.
            for &node in resource.active_on.iter().filter(|&&node| run.own_score(leaf, node).is_some()) {
                found.entry((node, name)).or_insert_with(|| text(Claim::Leaving, ""));
            }
            // A replica that has to leave is still starting, and later decisions must not wait for it either.
            for &node in resource
                .active_on
                .iter()
                .filter(|&&node| run.precautions.is_banned(BanReason::Starting, name, &cluster[node].name))
            {
                found.entry((node, name)).or_insert_with(|| text(Claim::Joining, &needs_text(cluster, leaf)));
            }
            // What can't start yet gets no assignment. Otherwise all would go to the first node that joins a new cluster.
            if let Some(node) = resource.assigned.filter(|&node| self.will_be_on(leaf, node)) {
                found.insert((node, name), text(self.claim_of(leaf, node), &needs_text(cluster, leaf)));
            }
            for node in run.precautions.later_starts.get(name).into_iter().flatten().filter_map(|node| cluster.node_named(node)) {
                found.insert((node, name), text(Claim::Assigned, &needs_text(cluster, leaf)));
            }
        }
        found
    }

    fn claim_of(&self, leaf: ResourceId, node: NodeId) -> Claim {
        let (cluster, precautions) = (&self.run.cluster, &self.run.precautions);
        let clone = cluster.top_of(leaf);
        let is_chosen = || match precautions.next_primaries.get(&cluster[clone].id) {
            Some(nodes) => nodes.contains(&cluster[node].name),
            None => {
                Assignment::of(cluster, leaf, node).is_some_and(|stored| stored.claim == Claim::Primary)
                    && cluster[clone].children.iter().all(|&instance| cluster.role_of(instance) != Role::Promoted)
            }
        };
        if precautions.keeps_leaving_replica(&cluster[leaf].xml_id, &cluster[node].name) {
            Claim::Retiring
        } else if precautions.is_banned(BanReason::Starting, &cluster[leaf].xml_id, &cluster[node].name) {
            Claim::Joining
        } else if cluster[clone].promotable && is_chosen() {
            Claim::Primary
        } else {
            Claim::Assigned
        }
    }
}

fn text(claim: Claim, needs: &str) -> String {
    WORDS.iter().filter(|(known, _)| *known == claim).flat_map(|&(_, word)| [word, needs]).collect()
}
