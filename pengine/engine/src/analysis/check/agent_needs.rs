//! Finds what well-known agents need, and the configuration lacks.

use std::collections::BTreeSet;

use super::Code;
use super::collector::FindingCollector;
use crate::agent::{Need, RISKY_BIND_MOUNT, Reading, has_need, is_risky_bind_mount};
use crate::cib::{NoQuorumPolicy, is_true};
use crate::model::{Cluster, ResourceId, Role, Task};
use crate::plan::recurring::{is_for_role, recurs};

pub(super) fn check(collector: &mut FindingCollector<'_>, cluster: &Cluster) {
    let mut seen = BTreeSet::new();
    for (leaf, resource) in cluster.resources.iter().filter(|(_, at)| at.is_primitive() && !at.removed) {
        let (Some(agent), Some(element)) = (resource.meta("type"), collector.element(&resource.xml_id)) else { continue };
        if seen.insert(&resource.xml_id) {
            for (code, lack) in
                lacks(cluster, leaf, |need| has_need(crate::agent::known_as(resource.meta("provider"), agent), need))
            {
                collector.warn(code, element, "type", format!("the agent {agent} {lack}"));
            }
            let pairs =
                || element.children().filter(|set| set.has_tag_name("instance_attributes")).flat_map(|set| set.children());
            if is_risky_bind_mount(agent, |name| pairs().find(|pair| pair.attribute("name") == Some(name))?.attribute("value")) {
                let (id, Reading { meaning, remedy }) = (&resource.xml_id, RISKY_BIND_MOUNT);
                collector.warn(Code::InvalidValue, element, "type", format!("{id} is a bind mount. {meaning}; {remedy}"));
            }
        }
    }
}

/// What a primitive lacks, each as the end of a sentence about its agent.
fn lacks(cluster: &Cluster, leaf: ResourceId, needs: impl Fn(Need) -> bool) -> Vec<(Code, String)> {
    let (resource, options) = (&cluster[leaf], &cluster.options);
    let clone = cluster.ancestry(leaf).find(|&at| cluster[at].is_clone()).map(|at| &cluster[at]);
    let is_promotable = cluster.is_promotable(leaf);
    let monitors = || resource.ops.iter().filter(|op| op.task == Task::Monitor && recurs(op));
    let unmonitored = [Role::Promoted, Role::Unpromoted].into_iter().find(|&role| !monitors().any(|op| is_for_role(op, role)));
    let unnotified = clone.filter(|clone| is_promotable && !clone.meta("notify").is_some_and(is_true));
    let has_others = cluster.nodes.len() > 1;
    let id = &resource.xml_id;
    let setting = |need: Need, lack: Option<String>| lack.filter(|_| needs(need)).map(|lack| (Code::InvalidValue, lack));
    let fencing = |need: Need, lack: Option<String>| lack.filter(|_| needs(need)).map(|lack| (Code::NoFencing, lack));
    let found = [
        setting(
            Need::Notifications,
            // A replica learns where its primary is only from a notification, and none is sent until the next start or promotion.
            unnotified.map(|clone| {
                format!("needs notify=true as a meta-attribute of {}; set it, and restart the clone if it is running", clone.xml_id)
            }),
        ),
        setting(
            Need::RoleMonitors,
            unmonitored.filter(|_| is_promotable).map(|role| {
                format!("updates its promotion score during monitor operations, but {id} has no recurring monitor with \
                    role={}", role.as_str())
            }),
        ),
        setting(Need::Promotable, (!is_promotable).then(|| format!("works only in a promotable clone, but {id} is not in one"))),
        setting(Need::Cloned, (clone.is_none() && has_others).then(|| format!("has to run on each node, so {id} belongs in a clone"))),
        setting(
            Need::Freeze,
            (options.no_quorum_policy == NoQuorumPolicy::Stop && has_others).then(|| {
                "needs no-quorum-policy=freeze: without quorum its file systems can't be unmounted, so the stops fail and the nodes are fenced"
                    .to_owned()
            }),
        ),
        setting(Need::NoMonitor, monitors().next().map(|_| format!("is not meant to be monitored by the cluster, but \
             {id} has a recurring monitor; remove that operation"))),
        fencing(
            Need::Fencing,
            (!options.fencing_enabled && has_others).then(|| "hangs when a node is lost, because it waits for that \
                 node to be fenced and fencing is disabled".to_owned()),
        ),
        fencing(
            Need::Unfencing,
            (resource.meta("provides") != Some("unfencing")).then(|| {
                format!("needs provides=unfencing as a meta-attribute of {id}, or no node gets access to the storage")
            }),
        ),
    ];
    found.into_iter().flatten().collect()
}
