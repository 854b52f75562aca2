//! Reports the problems that the scheduler finds while it reads resources and constraints, with their places in the text.

use roxmltree::Node;
use rustc_hash::FxHashSet;

use super::clones::clone_around;
use super::{Code, collector::FindingCollector};
use crate::cib::edit::is_resource;
use crate::model::{Cluster, Diagnostic, Problem};

pub(super) fn check(collector: &mut FindingCollector<'_>, cluster: &Cluster, diagnostics: &[Diagnostic]) {
    let mut reported = FxHashSet::default();
    for diagnostic in diagnostics {
        let element = collector.element(&diagnostic.element).unwrap_or_else(|| collector.root());
        match &diagnostic.what {
            // These follow from other problems, which are reported elsewhere.
            Problem::UnsupportedConstraint { .. } if !collector.follows_no_schema() => {}
            Problem::InvalidName { .. } | Problem::InvalidSets { .. } | Problem::DanglingReference { .. } => {}
            Problem::InvalidResource { .. } if is_of_unknown_template(collector, element) => {}
            Problem::UnknownName { name }
            | Problem::UnknownMember { name, .. }
            | Problem::UnknownFromHere { name, .. }
            | Problem::UnknownDependent { name, .. }
            | Problem::UnknownPrimary { name, .. } => {
                if reported.insert((&diagnostic.element, name)) {
                    note_unknown_resource(collector, cluster, element, name);
                }
            }
            Problem::UnknownNode { node, .. } => {
                let names = cluster.nodes.iter().map(|(_, node)| node.name.as_str());
                let meant = collector.meant_among(node, names);
                collector.unknown(Code::UnknownNode, (element, "node"), &format!("there is no node '{node}'"), meant);
            }
            Problem::UnusedTemplate { name } | Problem::EmptyTag { name } => {
                let (place, attribute) = reference_to(element, name);
                collector.note(Code::DanglingReference, place, attribute, format!("'{name}' matches no resource"));
            }
            other => collector.note(Code::SchedulerWarning, element, "", other.to_string()),
        }
    }
}

fn is_of_unknown_template(collector: &FindingCollector<'_>, element: Node<'_, '_>) -> bool {
    element.attribute("template").is_some_and(|id| collector.element(id).is_none())
}

fn note_unknown_resource<'d>(collector: &mut FindingCollector<'d>, cluster: &Cluster, constraint: Node<'d, 'd>, name: &str) {
    // The scheduler finds the content of a clone only by the history. There is a finding of its own for that.
    if clone_around(collector, name).is_some() {
        return;
    }
    let known = cluster.templates.keys().chain(cluster.tags.keys()).map(String::as_str);
    let suggestion = collector.suggest(name, cluster.by_name.keys().map(|name| name.as_str()).chain(known));
    let (place, attribute) = reference_to(constraint, name);
    let message = match collector.element(name).filter(|element| is_resource(element.tag_name().name())) {
        Some(_) => format!("the cluster ignores the resource '{name}', because its configuration is invalid"),
        None => format!("there is no resource, template or tag '{name}'{suggestion}"),
    };
    collector.note(Code::DanglingReference, place, attribute, message);
}

/// The element and attribute of a constraint that name a resource.
fn reference_to<'d>(constraint: Node<'d, 'd>, name: &str) -> (Node<'d, 'd>, &'static str) {
    const ENDS: [&str; 4] = crate::cib::RESOURCE_REFERENCES;
    if let Some(end) = ENDS.into_iter().find(|end| constraint.attribute(*end) == Some(name)) {
        return (constraint, end);
    }
    let names_it = |at: &Node<'_, '_>| at.has_tag_name("resource_ref") && at.attribute("id") == Some(name);
    (constraint.descendants().find(names_it).unwrap_or(constraint), "id")
}
