//! Starts a service only where the file system with its data is mounted, if no constraint says so (NODE-84).
//!
//! Elsewhere it would find an empty directory, and a database would begin anew in it. That happens when resources are added one by one,
//! before their group or constraints.

use std::collections::BTreeSet;

use super::Verb;
use crate::analysis::record::Entry;
use crate::cib::edit::MoveKind;
use crate::cib::{Cib, DataUse, Score, is_instance, untied_data_uses};
use crate::model::{BanReason, Cluster, NodeId, Places, Resource, ResourceId};
use crate::schedule::Schedule;

impl Schedule<'_> {
    /// Whether the plan may start a service that nothing ties to its data.
    pub(super) fn may_start_without_data(&self) -> bool {
        let cluster = &self.run.cluster;
        let arrives = |leaf: &Resource| leaf.is_primitive() && leaf.assigned.is_some_and(|node| !leaf.active_on.contains(&node));
        if !cluster.resources.iter().any(|(_, leaf)| arrives(leaf)) {
            return false;
        }
        let services: BTreeSet<&str> = untied_data_uses(self.run.cib.root()).iter().map(|data| data.service).collect();
        cluster.resources.iter().any(|(_, leaf)| arrives(leaf) && services.contains(leaf.xml_id.as_str()))
    }

    /// The decision in which such services go to their data, or wait for it. None if none would start without it.
    pub(super) fn with_data_first(&self) -> Option<Self> {
        if !self.may_start_without_data() {
            return None;
        }
        let uses = untied_data_uses(self.run.cib.root());
        let (mut bans, mut revised) = (Places::new(), None::<Self>);
        // A ban shifts the load, and so may move other services or their file systems. The bans only grow, so this ends.
        while revised.as_ref().unwrap_or(self).add_bans(&uses, &mut bans) {
            revised = Some(self.again_with(self.run.precautions.clone().banning(BanReason::MissingData, bans.clone())));
        }
        let revised = revised?;
        // The path may be a coincidence. A service that has run without a tie must not stay down because of a guess.
        let count = bans.len();
        let cluster = &self.run.cluster;
        bans.retain(|service, _| {
            let has_run = || revised.is_stranded(service, &uses) && has_run(self.run.cib, cluster, service);
            !is_kept_apart(cluster, service, &uses) && !has_run()
        });
        if bans.len() == count {
            return Some(revised);
        }
        (!bans.is_empty()).then(|| self.again_with(self.run.precautions.clone().banning(BanReason::MissingData, bans)))
    }

    /// Bans each service that would arrive on a node without its data from all such nodes. Returns whether a ban is new.
    fn add_bans(&self, uses: &[DataUse<'_>], bans: &mut Places) -> bool {
        let (cluster, plan) = (&self.run.cluster, self.all_steps());
        let changes = [Verb::Start, Verb::Stop].map(|verb| plan.places_of(verb));
        let is_changed = |id: &str, node: &str| changes.iter().any(|places| places.get(id).is_some_and(|at| at.contains(node)));
        let mut has_grown = false;
        for data in uses {
            // Where the service already is, a ban would only add an outage.
            let mut fit: BTreeSet<_> = instances(cluster, data.service).flat_map(|leaf| leaf.active_on.iter().copied()).collect();
            for mounter in data.file_systems.iter().flat_map(|id| instances(cluster, id)) {
                let is_mounted = |node| {
                    mounter.active_on.contains(&node)
                        && !mounter.start_pending
                        && !is_changed(&mounter.xml_id, &cluster[node].name)
                };
                fit.extend(mounter.assigned.filter(|&node| data.is_ordered || is_mounted(node)));
            }
            if instances(cluster, data.service).filter_map(|leaf| leaf.assigned).all(|node| fit.contains(&node)) {
                continue;
            }
            let banned = bans.entry(data.service.to_owned()).or_default();
            for (_, node) in cluster.nodes.iter().filter(|(id, _)| !fit.contains(id)) {
                has_grown |= banned.insert(node.name.clone());
            }
        }
        has_grown
    }

    /// Whether a service has no node, and no file system of it is on its way to one.
    fn is_stranded(&self, service: &str, uses: &[DataUse<'_>]) -> bool {
        let (cluster, starts) = (&self.run.cluster, self.all_steps().places_of(Verb::Start));
        let mut mounters = uses.iter().filter(|data| data.service == service).flat_map(|data| &data.file_systems);
        let is_coming = |id: &&str| {
            let arrives = |leaf: &Resource| leaf.assigned.is_some_and(|node| leaf.start_pending || leaf.active_on != [node]);
            starts.contains_key(*id) || instances(cluster, id).any(arrives)
        };
        instances(cluster, service).all(|leaf| leaf.assigned.is_none()) && !mounters.any(is_coming)
    }
}

/// Whether location constraints ban a service from each node that its file systems may use. Then it can't be meant to use them.
fn is_kept_apart(cluster: &Cluster, service: &str, uses: &[DataUse<'_>]) -> bool {
    let mut homes = BTreeSet::new();
    for id in uses.iter().filter(|data| data.service == service).flat_map(|data| &data.file_systems) {
        let banned = banned_nodes(cluster, id);
        homes.extend(cluster.nodes.iter().map(|(node, _)| node).filter(|node| !banned.contains(node)));
    }
    !homes.is_empty() && homes.is_subset(&banned_nodes(cluster, service))
}

/// The nodes that lasting constraints ban a primitive from. Moves and the bans of precautions pass.
fn banned_nodes(cluster: &Cluster, id: &str) -> BTreeSet<NodeId> {
    let leaves = cluster.resources.iter().filter(|(_, leaf)| leaf.is_primitive() && leaf.xml_id == id);
    let parts: BTreeSet<ResourceId> = leaves.flat_map(|(leaf, _)| cluster.ancestry(leaf)).collect();
    let mut banned = BTreeSet::new();
    for (_, location) in cluster.locations.iter().filter(|(_, location)| parts.contains(&location.resource)) {
        if location.role.is_none()
            && location.precaution.is_none()
            && !location.is_health
            && MoveKind::of_id(&location.id).is_none()
        {
            banned.extend(location.nodes.iter().filter(|(_, score)| *score == Score::NEVER).map(|&(node, _)| node));
        }
    }
    banned
}

fn instances<'c>(cluster: &'c Cluster, id: &'c str) -> impl Iterator<Item = &'c Resource> {
    cluster.resources.iter().map(|(_, leaf)| leaf).filter(move |leaf| leaf.is_primitive() && leaf.xml_id == id)
}

/// Whether a service is active, or a history shows that the cluster has started or stopped it.
fn has_run(cib: &Cib, cluster: &Cluster, service: &str) -> bool {
    let elements = cib.root().children_named("status").flat_map(|status| status.descendants());
    let histories = elements.filter(|at| at.name() == "lrm_resource" && at.id().is_some_and(|id| is_instance(id, service)));
    instances(cluster, service).any(|leaf| !leaf.active_on.is_empty())
        || histories.flat_map(Entry::all_in).any(|entry| matches!(entry.operation(), "start" | "stop"))
}
