//! Leaves a resource running if its live migration was refused (NODE-69).

use std::collections::BTreeSet;

use crate::analysis::record::REFUSED_MIGRATION;
use crate::model::{BanReason, Cluster, Colocation, Node, NodeId, Places, Precautions, ResourceId, Role};
use crate::schedule::Schedule;

/// After so many targets, the cause is probably not in the target.
const MOST_TARGETS: usize = 3;

struct Refusal<'c> {
    leaf: ResourceId,
    source: NodeId,
    targets: BTreeSet<&'c str>,
}

fn records(node: &Node) -> impl Iterator<Item = (&str, &str)> {
    node.attributes.iter().filter_map(|(name, targets)| Some((name.strip_prefix(REFUSED_MIGRATION)?, targets.as_str())))
}

pub(super) fn has_any(cluster: &Cluster) -> bool {
    cluster.nodes.iter().any(|(_, node)| records(node).next().is_some())
}

fn all(cluster: &Cluster) -> impl Iterator<Item = Refusal<'_>> {
    let recorded = cluster.nodes.iter().flat_map(|(source, node)| records(node).map(move |record| (source, record)));
    recorded.filter_map(|(source, (name, targets))| {
        let leaf = cluster.find(name).filter(|&leaf| cluster.is_single(leaf) && cluster.healthy_node(leaf) == Some(source))?;
        Some(Refusal { leaf, source, targets: targets.split(' ').collect() })
    })
}

impl Schedule<'_> {
    /// The decision that tries other targets, or else leaves these resources alone. None if no migration was refused.
    pub(super) fn with_refusals(&self) -> Option<Self> {
        let cluster = &self.run.cluster;
        let refusals = Vec::from_iter(all(cluster));
        let targets = |refusal: &Refusal<'_>| refusal.targets.iter().map(|&name| name.to_owned()).collect();
        let bans: Places = refusals.iter().map(|refusal| (cluster[refusal.leaf].xml_id.clone(), targets(refusal))).collect();
        let banned = (!bans.is_empty())
            .then(|| self.again_with(self.run.precautions.clone().banning(BanReason::RefusedMigration, bans)))?;
        let mut unmovable = BTreeSet::new();
        for Refusal { leaf, source, targets } in refusals {
            let is_stranded = banned.run[leaf].assigned.is_none_or(|node| node != source && targets.len() >= MOST_TARGETS);
            // A stop that was planned anyway goes ahead, and a node that shuts down can keep nothing.
            if is_stranded && cluster[leaf].next_role != Role::Stopped && !cluster[source].shutting_down {
                unmovable.extend(companions(cluster, leaf, source).into_iter().map(|leaf| cluster[leaf].xml_id.clone()));
            }
        }
        Some(if unmovable.is_empty() { banned } else { self.again_with(Precautions { unmovable, ..banned.run.precautions }) })
    }
}

/// A primitive, and those on its node that must run with it.
fn companions(cluster: &Cluster, leaf: ResourceId, node: NodeId) -> BTreeSet<ResourceId> {
    let (mut found, mut open) = (BTreeSet::new(), vec![leaf]);
    while let Some(next) = open.pop() {
        if cluster.is_single(next) && cluster.healthy_node(next) == Some(node) && found.insert(next) {
            open.extend(cluster.colocated(next, Colocation::keeps_together));
        }
    }
    found
}
