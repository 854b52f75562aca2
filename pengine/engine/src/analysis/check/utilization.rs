//! Finds amounts that are no numbers, and resources that need more than any node offers.

use rustc_hash::{FxHashMap, FxHashSet};

use super::{Code, collector::FindingCollector};
use crate::cib::PlacementStrategy;
use crate::model::{Cluster, amount};

pub(super) fn check(collector: &mut FindingCollector<'_>, cluster: &Cluster) {
    check_amounts(collector);
    let mut most: FxHashMap<&str, i32> = FxHashMap::default();
    for (name, value) in cluster.nodes.iter().flat_map(|(_, node)| &node.utilization) {
        let offered = most.entry(name).or_default();
        *offered = amount(value).max(*offered);
    }
    check_strategy(collector, cluster, |name| most.contains_key(name));
    let mut reported = FxHashSet::default();
    for (_, resource) in cluster.resources.iter().filter(|(_, resource)| resource.is_primitive() && !resource.removed) {
        for (name, value) in &resource.utilization {
            let (needed, offered) = (amount(value), most.get(name.as_str()).copied());
            // The instances of a clone have the same element.
            if needed <= offered.unwrap_or(0) || !reported.insert((&resource.xml_id, name)) {
                continue;
            }
            let Some(element) = collector.element(&resource.xml_id) else { continue };
            let names_it =
                |at: &roxmltree::Node<'_, '_>| at.has_tag_name("nvpair") && at.attribute("name") == Some(name.as_str());
            let sets = element.children().filter(|child| child.has_tag_name("utilization"));
            let place = sets.flat_map(|set| set.descendants()).find(names_it).unwrap_or(element);
            let id = &resource.xml_id;
            if cluster.options.placement_strategy == PlacementStrategy::Default {
                // The amounts have no effect yet, but a misspelt name will strand the resource when they get one.
                if let Some(meant) = offered.is_none().then(|| collector.meant_among(name, most.keys().copied())).flatten() {
                    collector.unknown(
                        Code::UnofferedUtilization,
                        (place, "name"),
                        &format!("no node offers '{name}'"),
                        Some(meant),
                    );
                }
                continue;
            }
            let message = match offered {
                Some(offered) => {
                    format!("{id} can run nowhere: it needs {needed} {name}, and no node offers more than {offered}")
                }
                None => format!(
                    "{id} can run nowhere: it needs the utilization attribute '{name}', and no node offers that{}",
                    collector.suggest(name, most.keys().copied())
                ),
            };
            collector.note(Code::UnofferedUtilization, place, "name", message);
        }
    }
}

/// The scheduler reads only the digits at the start of an amount, so a node could be overfilled without any sign (PLACE-87).
fn check_amounts(collector: &mut FindingCollector<'_>) {
    for set in collector.named("utilization") {
        for pair in set.children().filter(|child| child.has_tag_name("nvpair")) {
            let (Some(name), Some(value)) = (pair.attribute("name"), pair.attribute("value")) else { continue };
            if value.trim().parse::<u64>().is_err() && !value.eq_ignore_ascii_case("INFINITY") {
                let message = format!("'{value}' is not an amount of {name}; write a whole number without a unit, at least 0");
                collector.typo(Code::InvalidValue, pair, "value", message);
            }
        }
    }
}

/// Nodes have capacities and resources need them, but nobody has chosen a strategy.
fn check_strategy(collector: &mut FindingCollector<'_>, cluster: &Cluster, is_offered: impl Fn(&str) -> bool) {
    let mut resources = cluster.resources.iter().map(|(_, resource)| resource);
    let needy = resources.find(|resource| resource.utilization.iter().any(|(name, _)| is_offered(name)));
    let Some(element) = needy.and_then(|resource| collector.element(&resource.xml_id)) else { return };
    if !element.document().descendants().any(|pair| pair.attribute("name") == Some("placement-strategy")) {
        let message = "utilization attributes have no effect until the option placement-strategy is set, for example to balanced";
        collector.warn(Code::InvalidValue, element, "", message.to_owned());
    }
}
