//! The capacities that `NodeUtilization` and the needs that `VirtualDomain` write into the configuration.
//!
//! A file from version control lacks them. Without its capacities a node has room for nothing until the agent's next monitor, so a load
//! keeps the live values that it doesn't state itself (LANG-12a).

use crate::analysis::live_settings::Owner;
use crate::cib::edit::{Sets, pairs_named};
use crate::cib::{ConfiguredResource, EditableCib, ElementId, ElementRef, parse_bool};

const MEASURED: [&str; 3] = ["cpu", "host_memory", "hv_memory"];
const KIND: &str = "utilization";

/// Gives a new configuration the measured values that it lacks.
pub(super) fn keep_measured_utilization(live: &EditableCib, new: &mut EditableCib) {
    let live_owners = Owner::all(live);
    let of_nodes = measured_capacities(new);
    for (owner, element) in Owner::all(new) {
        let Some(&live_element) = live_owners.get(&owner) else { continue };
        let names = match owner {
            Owner::Node(_) => of_nodes.clone(),
            Owner::Resource(_) => measured_by(new.element(element), "VirtualDomain", "autoset_utilization_"),
            Owner::Cluster | Owner::Defaults => continue,
        };
        keep_values(live.element(live_element), new, element, &names);
    }
}

fn measured_capacities(cib: &EditableCib) -> Vec<&'static str> {
    let resources = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    resources.flat_map(|resource| measured_by(resource, "NodeUtilization", "utilization_")).collect()
}

/// The values that a resource measures if it has this agent. A parameter with the prefix and the value's name switches one off.
fn measured_by(element: ElementRef<'_>, agent: &str, prefix: &str) -> Vec<&'static str> {
    let resource = ConfiguredResource::of(element);
    if element.name() != "primitive" || resource.agent() != Some(agent) {
        return Vec::new();
    }
    let is_on = |name: &&str| resource.parameter(&format!("{prefix}{name}")).and_then(parse_bool) != Some(false);
    MEASURED.into_iter().filter(is_on).collect()
}

/// Goes through the live pairs in their order, so that an unchanged file makes no difference.
fn keep_values(live: ElementRef<'_>, new: &mut EditableCib, owner: ElementId, names: &[&str]) {
    for pair in live.children_named(KIND).flat_map(|set| set.children_named("nvpair")) {
        let Some(name) = pair.attr("name").filter(|name| names.contains(name)) else { continue };
        if pairs_named(new.element(owner), KIND, name).next().is_none() {
            let set_id = pair.parent().and_then(ElementRef::id).unwrap_or(KIND);
            Sets::of(new.tree_mut(), owner, KIND).with_new_id(set_id).set(name, pair.attr("value"));
        }
    }
}
