//! Which resources the configuration lets run on a node. In doubt the answer is no, because a false alarm costs trust.

use rustc_hash::{FxHashMap, FxHashSet};

use crate::analysis::outcome::is_disabled;
use crate::cib::Score;
use crate::model::{Cluster, Discovery, NodeId, ResourceId, Role};

/// A resource without a parent, and whether only its promoted role is meant.
type Subject = (ResourceId, bool);

/// What may run on one node.
pub(super) struct Allowed<'c> {
    cluster: &'c Cluster,
    banned: FxHashSet<Subject>,
}

impl<'c> Allowed<'c> {
    /// The constraints must have been read. Fail counts and the health of the node play no part, because they pass.
    pub(super) fn on(cluster: &'c Cluster, node: NodeId) -> Self {
        let mut followers: FxHashMap<Subject, Vec<Subject>> = FxHashMap::default();
        for (_, colocation) in cluster.colocations.iter() {
            if colocation.score == Score::INFINITY && colocation.attribute == "#uname" {
                let primary = subject(cluster, colocation.primary, colocation.primary_role);
                followers.entry(primary).or_default().push(subject(cluster, colocation.dependent, colocation.dependent_role));
            }
        }
        let (mut banned, mut open) = (FxHashSet::default(), banned_by_locations(cluster, node));
        while let Some(next @ (top, _)) = open.pop() {
            if banned.insert(next) {
                open.push((top, true));
                open.extend(followers.get(&next).into_iter().flatten());
            }
        }
        Self { cluster, banned }
    }

    /// Whether the cluster might start a primitive there.
    pub(super) fn has(&self, leaf: ResourceId) -> bool {
        let cluster = self.cluster;
        cluster[leaf].managed && !is_disabled(cluster, leaf) && !self.banned.contains(&(cluster.outermost_of(leaf), false))
    }
}

fn subject(cluster: &Cluster, resource: ResourceId, role: Option<Role>) -> Subject {
    (cluster.outermost_of(resource), role == Some(Role::Promoted))
}

/// The members of a group run together, so their scores add up.
fn banned_by_locations(cluster: &Cluster, node: NodeId) -> Vec<Subject> {
    let mut scores: FxHashMap<Subject, Score> = FxHashMap::default();
    // Whether the node is among the exclusive ones, for the resources that have such nodes.
    let mut exclusive: FxHashMap<ResourceId, bool> = FxHashMap::default();
    for (_, location) in cluster.locations.iter().filter(|(_, at)| !at.is_health && at.precaution.is_none()) {
        let own @ (top, _) = subject(cluster, location.resource, location.role);
        let score = location.nodes.iter().find(|(named, _)| *named == node).map(|&(_, score)| score);
        if location.discovery == Discovery::Exclusive {
            *exclusive.entry(top).or_default() |= score.is_some();
        }
        if let Some(score) = score {
            *scores.entry(own).or_insert(Score::ZERO) += score;
        }
    }
    let mut banned = Vec::from_iter(scores.iter().filter(|(_, score)| score.is_negative()).map(|(&own, _)| own));
    for &top in &cluster.top {
        let is_named = scores.contains_key(&(top, false)) || scores.contains_key(&(top, true));
        if exclusive.get(&top) == Some(&false) || !cluster.options.symmetric_cluster && !is_named {
            banned.push((top, false));
        }
    }
    banned
}
