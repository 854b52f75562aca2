//! Finds a primary whose only address may be on a replica, where clients can't write.

use rustc_hash::FxHashSet;

use super::Code;
use super::collector::FindingCollector;
use super::constraint_view::ConstraintView;
use super::start_order::is;
use crate::agent::Need;
use crate::model::{ResourceId, Role, Task};

pub(super) fn check(collector: &mut FindingCollector<'_>, view: &ConstraintView<'_>) {
    let cluster = view.cluster;
    let has = |top: ResourceId, need| cluster.leaves(top).into_iter().any(|leaf| is(cluster, leaf, need));
    let has_one_primary = |&top: &ResourceId| {
        cluster[top].promotable
            && cluster[top].clone_config().is_some_and(|clone| clone.promoted_max == 1)
            && !has(top, Need::Storage)
    };
    let clones = Vec::from_iter(cluster.top.iter().copied().filter(has_one_primary));
    if clones.is_empty() {
        return;
    }
    let addresses = Vec::from_iter(cluster.top.iter().copied().filter(|&top| view.is_single(top) && has(top, Need::Address)));
    if addresses.is_empty() {
        return;
    }
    let together = view.colocated_sets();
    // An address serves another purpose if it is with a service, or if a rule places it.
    let is_service = |&leaf: &ResourceId| !is(cluster, leaf, Need::Address) && !is(cluster, leaf, Need::RoutesClients);
    let services = cluster.top.iter().filter(|&&top| cluster.leaves(top).iter().any(is_service));
    let taken: FxHashSet<usize> = services.map(|top| together.find(top.index())).collect();
    let with_rules = collector.named("rsc_location").filter(|location| location.children().any(|rule| rule.has_tag_name("rule")));
    let placed: FxHashSet<ResourceId> = with_rules
        .filter_map(|location| Some(cluster.top_of(cluster.find_for_constraint(location.attribute("rsc")?)?)))
        .collect();
    for clone in clones {
        let own = FxHashSet::from_iter([clone]);
        let [with_primary, with_replica] = [Role::Promoted, Role::Unpromoted].map(|role| view.colocated_with(&own, role));
        // The check of promotions reports an order that lacks its colocation.
        let is_reported = with_primary.is_empty()
            && with_replica.is_empty()
            && view
                .orders
                .iter()
                .any(|order| order.is_mandatory && order.first == (clone, Task::Promote) && addresses.contains(&order.then.0));
        if is_reported || addresses.iter().any(|address| with_primary.contains(address)) {
            continue;
        }
        // Pacemaker's own promotable agent serves no clients.
        let is_database = cluster.leaves(clone).iter().any(|&leaf| cluster[leaf].meta("type") != Some("Stateful"));
        let is_meant = |address: &&ResourceId| {
            let is_loose = is_database && !taken.contains(&together.find(address.index()));
            let is_read_only = with_replica.contains(address) && placed.contains(address);
            together.equiv(address.index(), clone.index()) && !is_read_only || is_loose && !placed.contains(address)
        };
        let Some(address) = addresses.iter().find(is_meant).map(|&address| &cluster[address].xml_id) else { continue };
        let (Some(element), clone) = (collector.element(address), &cluster[clone].xml_id) else { continue };
        let message = format!(
            "no address follows the primary of {clone}, so {address} may be on a replica, where clients can't write; colocate \
             {address} with the promoted role of {clone}"
        );
        collector.warn(Code::InvalidValue, element, "", message);
    }
}
