//! Completes a live migration that has begun, as long as its target is allowed (NODE-67).
//!
//! If another node has become the better one meanwhile, the scheduler would stop the resource on both ends, and start it there (ACT-50).

use crate::model::{BanReason, Cluster, NodeId, Pin, PinReason, Places, ResourceId};
use crate::schedule::Schedule;

/// The migrating primitives whose targets can still run resources.
fn begun(cluster: &Cluster) -> impl Iterator<Item = (ResourceId, NodeId)> {
    let all = cluster.resources.ids().filter_map(|leaf| Some((leaf, cluster.migration_target(leaf)?)));
    all.filter(|&(leaf, target)| cluster.is_single(leaf) && cluster[leaf].managed && cluster[target].is_available())
}

/// Whether a plan gives one of them another node, or none.
pub(super) fn is_any_diverted(cluster: &Cluster) -> bool {
    begun(cluster).any(|(leaf, target)| cluster[leaf].assigned != Some(target))
}

impl Schedule<'_> {
    /// The decision in which they keep their targets. None if they do already, or can't.
    pub(super) fn with_completed_migrations(&self) -> Option<Self> {
        let cluster = &self.run.cluster;
        let mut kept = Vec::from_iter(begun(cluster));
        // Only the scheduler knows whether a target is still allowed. Each round gives up at least one migration.
        while kept.iter().any(|&(leaf, target)| cluster[leaf].assigned != Some(target)) {
            let (mut precautions, mut partners) = (self.run.precautions.clone(), Places::new());
            for &(leaf, target) in &kept {
                let name = &cluster[target].name;
                precautions
                    .pins
                    .insert(cluster[leaf].id.clone(), Pin { nodes: vec![name.clone()], reason: PinReason::Migrating });
                for partner in cluster.partners(leaf).filter(|&partner| !cluster[partner].active_on.contains(&target)) {
                    partners.entry(cluster[partner].xml_id.clone()).or_default().insert(name.clone());
                }
            }
            let (pinned, count) = (self.again_with(precautions.banning(BanReason::ArrivingPartner, partners)), kept.len());
            kept.retain(|&(leaf, target)| pinned.run[leaf].assigned == Some(target));
            if kept.len() == count {
                return Some(pinned);
            }
        }
        None
    }
}
