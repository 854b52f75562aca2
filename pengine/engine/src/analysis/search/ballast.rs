//! Keeps the room that resources take when an excerpt leaves them out.

use std::collections::{BTreeMap, BTreeSet};

use super::Course;
use crate::cib::Cib;
use crate::model::Cluster;

/// Gives each node one primitive that needs as much as the dropped ones that end up there.
pub(super) fn add_ballast(excerpt: &mut Cib, cluster: &Cluster, course: &Course, dropped: &BTreeSet<&str>) {
    let mut used: BTreeMap<&str, BTreeMap<&str, i64>> = BTreeMap::new();
    let primitives: BTreeMap<&str, _> = cluster.resources.iter().map(|(id, resource)| (resource.xml_id.as_str(), id)).collect();
    for (name, places) in course.places.iter().filter(|(name, _)| dropped.contains(name.as_str())) {
        for (capacity, need) in primitives.get(name.as_str()).into_iter().flat_map(|&leaf| cluster.needs(leaf)) {
            places.keys().for_each(|node| *used.entry(node).or_default().entry(capacity).or_default() += need);
        }
    }
    let sections = ["resources", "constraints"].map(|name| excerpt.section(name).map(|section| section.element_id()));
    let ([Some(resources), Some(constraints)], tree) = (sections, excerpt.tree_mut()) else { return };
    for (number, (node, needs)) in used.into_iter().enumerate() {
        let id = format!("pengine-ballast-{number}");
        let primitive = tree.add_child_with(resources, "primitive", &[("id", &id), ("class", "lsb"), ("type", "ballast")]);
        let needs = Vec::from_iter(needs.into_iter().map(|(capacity, need)| (capacity, need.to_string())));
        for (kind, pairs) in [("utilization", needs), ("meta_attributes", vec![("priority", "INFINITY".to_owned())])] {
            let set = tree.add_child_with(primitive, kind, &[("id", &format!("{id}-{kind}"))]);
            for (name, value) in pairs {
                tree.add_child_with(set, "nvpair", &[("id", &format!("{id}-{name}")), ("name", name), ("value", &value)]);
            }
        }
        let place = [
            ("id", &*format!("{id}-node")),
            ("rsc", &id),
            ("node", node),
            ("score", "INFINITY"),
            ("resource-discovery", "exclusive"),
        ];
        tree.add_child_with(constraints, "rsc_location", &place);
    }
}
