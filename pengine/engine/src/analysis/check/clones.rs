//! Finds clones that wait for all instances of another clone, and constraints that name what is inside a clone.

use roxmltree::Node;
use rustc_hash::FxHashSet;

use super::Code;
use super::collector::FindingCollector;
use super::constraint_view::ConstraintView;
use crate::cib::is_true;
use crate::model::{CloneConfig, Kind, ResourceId, Task};

pub(super) fn check(collector: &mut FindingCollector<'_>, view: &ConstraintView<'_>) {
    let cluster = view.cluster;
    let mut reported = FxHashSet::default();
    for order in view.orders.iter().filter(|order| order.is_mandatory) {
        // A promotion happens on one node, and instances on other nodes have to wait for it.
        let ((first, Task::Start), (then, Task::Start)) = (order.first, order.then) else { continue };
        let (Some(before), Some(after)) = (spread_clone(view, first), spread_clone(view, then)) else { continue };
        // Only clones with the same number of instances on a node can be paired.
        let is_paired = cluster[then].meta("interleave").is_some_and(is_true);
        if first == then || is_paired || before.node_max != after.node_max || !reported.insert(then) {
            continue;
        }
        let (first, then) = (&cluster[first].id, &cluster[then].id);
        let (Some(element), Some(clone)) = (collector.element(&order.id), collector.element(then)) else { continue };
        let message = format!(
            "each instance of {then} waits for all instances of {first}, including those on other nodes; set \
             interleave=true for {then}"
        );
        collector.note_pair(Code::NoInterleave, element, (clone, "interleave=true is not set here"), message);
    }
}

/// Finds constraints that name a resource inside a clone.
pub(super) fn check_names(collector: &mut FindingCollector<'_>) {
    let constraints = collector.named("constraints").flat_map(|section| section.descendants());
    let found = constraints.flat_map(|element| {
        let is_member = element.has_tag_name("resource_ref");
        let names: &[&str] = if is_member { &["id"] } else { &crate::cib::RESOURCE_REFERENCES };
        names.iter().filter_map(move |&name| Some((element, name, element.attribute(name)?)))
    });
    let found: Vec<_> = found.collect();
    for (element, attribute, name) in found {
        if let Some(clone) = clone_around(collector, name) {
            let message = format!(
                "this constraint names '{name}', which is inside the clone '{clone}'. The cluster ignores such a constraint until it has probed the clone. To make it always apply, name '{clone}' instead"
            );
            collector.note(Code::NamesCloneContent, element, attribute, message);
        }
    }
}

/// The id of the clone that contains a resource.
pub(super) fn clone_around<'d>(collector: &FindingCollector<'d>, name: &str) -> Option<&'d str> {
    let named = collector.element(name).filter(|at| matches!(at.tag_name().name(), "primitive" | "group"))?;
    let is_clone = |at: &Node<'_, '_>| matches!(at.tag_name().name(), "clone" | "master");
    named.ancestors().skip(1).find(is_clone)?.attribute("id")
}

/// The data of a clone that can run on several nodes.
fn spread_clone<'r>(view: &ConstraintView<'r>, resource: ResourceId) -> Option<&'r CloneConfig> {
    match &view.cluster[resource].kind {
        Kind::Clone(clone) if clone.max > clone.node_max => Some(clone),
        _ => None,
    }
}
