//! Turns a configuration of heartbeat 2 into one of Pacemaker 1.0.

use super::super::draft::Draft;
use super::super::notes::Advice;
use super::super::xml::XmlFile;
use super::{constraints, resources};
use pengine::cib::{ElementId, ElementRef, HealthWords, Score, option_names};

/// Options that parts of a cluster other than the scheduler use, or that the upgrade changes.
const OTHER_OPTIONS: &[&str] = &[
    "cluster-name",
    "cluster-recheck-interval",
    "dc-deadtime",
    "default-action-timeout",
    "default-migration-threshold",
    "default-resource-stickiness",
    "election-timeout",
    "enable-acl",
    "is-managed-default",
    "remove-after-stop",
    "shutdown-escalation",
];

/// Options that the cluster itself wrote.
const STATE: &[&str] = &["dc-version", "cluster-infrastructure", "last-lrm-refresh", "expected-quorum-votes"];

/// Changes the document. Notes what is dropped.
pub(super) fn normalize(file: &mut XmlFile<'_>, draft: &mut Draft<'_>) {
    let root = file.root;
    file.tree.set(root, "validate-with", "pacemaker-1.0");
    if let Some(status) = file.root().child("status") {
        let (id, is_empty) = (status.element_id(), status.children().next().is_none());
        if !is_empty {
            draft.note(file.name, file.line(id), Advice::Status);
        }
        file.tree.remove(id);
    }
    let elements: Vec<ElementId> = file.root().descendants().map(ElementRef::element_id).collect();
    for &id in &elements {
        if file.tree.get(id).name() == "attributes" {
            unwrap_attributes(file, id);
        }
    }
    let stickiness = option_score(file, &elements, "default-resource-stickiness").unwrap_or_default();
    for id in elements {
        match file.tree.get(id).name() {
            "cluster_property_set" => normalize_options(file, id, stickiness, draft),
            "primitive" | "group" | "clone" | "master_slave" | "master" => {
                resources::normalize_resource(file, id, stickiness, draft);
            }
            "op" => resources::normalize_operation(file, id),
            "rsc_order" => constraints::normalize_order(file, id),
            "rsc_colocation" => constraints::normalize_colocation(file, id),
            "rule" => {
                file.tree.rename_attribute(id, "boolean_op", "boolean-op");
                file.tree.rename_attribute(id, "score_attribute", "score-attribute");
            }
            "node" => note_node_attributes(file, id, draft),
            _ => {}
        }
    }
}

/// Moves the pairs of an `attributes` element up, and removes it.
fn unwrap_attributes(file: &mut XmlFile<'_>, id: ElementId) {
    let pairs: Vec<ElementId> = file.tree.get(id).children().map(ElementRef::element_id).collect();
    pairs.into_iter().for_each(|pair| file.tree.move_before(pair, id));
    file.tree.remove(id);
}

/// Finds the score that a cluster option has.
fn option_score(file: &XmlFile<'_>, elements: &[ElementId], wanted: &str) -> Option<Score> {
    let sets = elements.iter().map(|&id| file.tree.get(id)).filter(|element| element.name() == "cluster_property_set");
    let mut pairs = sets.flat_map(|set| set.children_named("nvpair"));
    let pair = pairs.find(|pair| pair.attr("name").is_some_and(|name| name.replace('_', "-") == wanted))?;
    Score::parse(pair.attr("value")?, HealthWords::default())
}

fn normalize_options(file: &mut XmlFile<'_>, set: ElementId, stickiness: Score, draft: &mut Draft<'_>) {
    let pairs: Vec<ElementId> = file.tree.get(set).children_named("nvpair").map(ElementRef::element_id).collect();
    for id in pairs {
        let pair = file.tree.get(id);
        let old_name = pair.attr("name").unwrap_or_default();
        let name = match old_name.replace('_', "-") {
            name if name == "transition-idle-timeout" => "cluster-delay".to_owned(),
            name => name,
        };
        match name.as_str() {
            "default-resource-failure-stickiness" => {
                let failure = pair.attr("value").and_then(|value| Score::parse(value, HealthWords::default()));
                if let Some(threshold) = failure.and_then(|failure| migration_threshold(stickiness, failure)) {
                    draft.rsc_defaults.push(("migration-threshold".to_owned(), threshold.to_string()));
                }
                file.tree.remove(id);
                continue;
            }
            name if STATE.contains(&name) => {
                file.tree.remove(id);
                continue;
            }
            name if !OTHER_OPTIONS.contains(&name) && !option_names().any(|known| known == name) => {
                draft.note(file.name, file.line(id), Advice::UnknownOption { name: old_name.to_owned() });
                file.tree.remove(id);
                continue;
            }
            _ => {}
        }
        file.tree.set(id, "name", &name);
    }
}

/// Returns the number of failures that outweigh the stickiness (OLD-20).
pub(super) fn migration_threshold(stickiness: Score, failure_stickiness: Score) -> Option<i32> {
    let each = failure_stickiness.value().abs();
    if failure_stickiness.is_minus_infinite() {
        return Some(1);
    }
    let is_finite = !stickiness.is_mandatory() && !failure_stickiness.is_mandatory();
    (is_finite && each > 0).then(|| ((stickiness.value().max(0) + each - 1) / each).max(1))
}

/// Nodes get new ids from corosync, so their attributes are not converted.
fn note_node_attributes(file: &XmlFile<'_>, id: ElementId, draft: &mut Draft<'_>) {
    let node = file.tree.get(id);
    let pairs = node.children().flat_map(|set| set.children_named("nvpair"));
    let attributes: Vec<String> = pairs.filter_map(|pair| pair.attr("name").map(str::to_owned)).collect();
    if !attributes.is_empty() {
        let node = node.attr("uname").unwrap_or_default().to_owned();
        draft.note(file.name, file.line(id), Advice::NodeAttributes { node, attributes });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_threshold_is_the_number_of_failures_that_outweigh_the_stickiness() {
        let threshold = |stickiness, failure| migration_threshold(Score::new(stickiness), Score::new(failure));
        assert_eq!(threshold(100, -30), Some(4));
        assert_eq!(threshold(100, -50), Some(2));
        assert_eq!(threshold(0, -50), Some(1));
        assert_eq!(threshold(100, -1_000_000), Some(1));
        assert_eq!(threshold(1_000_000, -50), None);
        assert_eq!(threshold(100, 0), None);
    }
}
