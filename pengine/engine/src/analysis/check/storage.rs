//! Finds users of storage that no constraint ties to the resource which provides it.

use rustc_hash::FxHashSet;

use super::Code;
use super::collector::FindingCollector;
use super::constraint_view::ConstraintView;
use crate::agent::{Need, has_need};
use crate::model::{Cluster, ResourceId, Role, Task};

const PROVIDED: [Need; 2] = [Need::DrbdDevices, Need::LockManager];
const CLUSTER_FILE_SYSTEMS: [&str; 2] = ["gfs2", "ocfs2"];

pub(super) fn check(collector: &mut FindingCollector<'_>, view: &ConstraintView<'_>) {
    let mut disks = providers(view.cluster, Need::DrbdDevices);
    disks.retain(|&top| view.cluster.is_promotable(top));
    if !disks.is_empty() {
        // Where either constraint exists, the checks of promotions find the other one missing.
        let mut tied = view.colocated_with(&disks, Role::Promoted);
        tied.extend(view.ordered_after(&disks, Task::Promote).into_iter().chain(disks));
        warn_of_untied(collector, view.cluster, &tied, |_, value| {
            value.starts_with("/dev/drbd").then(|| {
                format!("uses {value}, which works only where DRBD is promoted; add a colocation with the promoted role, and an order after the promotion")
            })
        });
    }
    let managers = providers(view.cluster, Need::LockManager);
    if !managers.is_empty() {
        let mut tied = view.ordered_after(&managers, Task::Start);
        tied.extend(managers);
        warn_of_untied(collector, view.cluster, &tied, |name, value| {
            (name == "fstype" && CLUSTER_FILE_SYSTEMS.contains(&value)).then(|| {
                format!("mounts {value}, which needs the lock manager; add an order after the lock manager's clone, and a colocation with it")
            })
        });
    }
}

/// Whether [`check`] can find anything.
pub(super) fn has_providers(cluster: &Cluster) -> bool {
    PROVIDED.into_iter().any(|need| !providers(cluster, need).is_empty())
}

/// Whether resources with this agent have users that no constraint may name.
pub(super) fn provides_storage(agent: &str) -> bool {
    PROVIDED.into_iter().any(|need| has_need(agent, need))
}

fn primitives(cluster: &Cluster) -> impl Iterator<Item = ResourceId> {
    cluster.resources.iter().filter(|(_, at)| at.is_primitive() && !at.removed).map(|(leaf, _)| leaf)
}

/// The outermost resources that have such an agent in them.
fn providers(cluster: &Cluster, need: Need) -> FxHashSet<ResourceId> {
    let provides = |&leaf: &ResourceId| cluster[leaf].meta("type").is_some_and(|agent| has_need(agent, need));
    primitives(cluster).filter(provides).map(|leaf| cluster.top_of(leaf)).collect()
}

/// `lack` tells what a parameter with this name and value shows, as the end of a sentence about its primitive.
fn warn_of_untied(
    collector: &mut FindingCollector<'_>,
    cluster: &Cluster,
    tied: &FxHashSet<ResourceId>,
    lack: impl Fn(&str, &str) -> Option<String>,
) {
    let mut seen = FxHashSet::default();
    for leaf in primitives(cluster).filter(|&leaf| !tied.contains(&cluster.top_of(leaf))) {
        let id = &cluster[leaf].xml_id;
        let Some(element) = collector.element(id).filter(|_| seen.insert(id)) else { continue };
        let sets = element.children().filter(|set| set.has_tag_name("instance_attributes"));
        let mut pairs = sets.flat_map(|set| set.children());
        if let Some((pair, lack)) = pairs.find_map(|pair| Some((pair, lack(pair.attribute("name")?, pair.attribute("value")?)?)))
        {
            collector.warn(Code::InvalidValue, pair, "value", format!("{id} {lack}"));
        }
    }
}
