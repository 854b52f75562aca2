//! Edits of the configuration that a remedy may consist of.

use super::super::change::section;
use crate::analysis::record::StatusSection;
use crate::cib::edit::Sets;
use crate::cib::{Cib, ElementRef, Score};

/// Where an element has a value.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(rename_all = "snake_case"))]
#[non_exhaustive]
pub enum ValueList {
    /// Among its XML attributes. If the element is a set of options or defaults, among its pairs.
    Own,
    /// Among its meta-attributes.
    Meta,
    /// Among its parameters, or the attributes of a node.
    Parameters,
    /// Among its capacities or needs.
    Utilization,
}

/// A constraint that the configuration lacks.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "kind", rename_all = "snake_case"))]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum NewConstraint {
    /// A resource, or only its promoted role, prefers or avoids a node.
    #[non_exhaustive]
    Location { resource: String, is_promoted: bool, node: String, score: Score },
    /// A resource follows or avoids another one, or the promoted role of that one.
    #[non_exhaustive]
    Colocation { resource: String, with: String, with_promoted: bool, score: Score },
    /// An action waits for another one.
    #[non_exhaustive]
    Order { first: String, first_action: &'static str, then: String, then_action: &'static str, is_symmetrical: bool },
}

impl ValueList {
    /// The name of the elements that hold such pairs.
    pub(crate) fn set_name(self) -> Option<&'static str> {
        match self {
            Self::Own => None,
            Self::Meta => Some("meta_attributes"),
            Self::Parameters => Some("instance_attributes"),
            Self::Utilization => Some("utilization"),
        }
    }
}

impl NewConstraint {
    pub(super) fn add_to(&self, cib: &mut Cib, id: &str) {
        let (Self::Location { score, .. } | Self::Colocation { score, .. }) = self else { return self.add_with(cib, id, "") };
        self.add_with(cib, id, &score.to_string());
    }

    fn add_with(&self, cib: &mut Cib, id: &str, score: &str) {
        let (name, mut attributes, optional) = match self {
            Self::Location { resource, is_promoted, node, .. } => (
                "rsc_location",
                vec![("rsc", resource.as_str()), ("node", node), ("score", score)],
                is_promoted.then_some(("role", "Promoted")),
            ),
            Self::Colocation { resource, with, with_promoted, .. } => (
                "rsc_colocation",
                vec![("rsc", resource.as_str()), ("with-rsc", with), ("score", score)],
                with_promoted.then_some(("with-rsc-role", "Promoted")),
            ),
            Self::Order { first, first_action, then, then_action, is_symmetrical } => (
                "rsc_order",
                vec![("first", first.as_str()), ("first-action", first_action), ("then", then), ("then-action", then_action)],
                (!is_symmetrical).then_some(("symmetrical", "false")),
            ),
        };
        attributes.insert(0, ("id", id));
        attributes.extend(optional);
        let constraints = section(cib, "constraints");
        cib.tree_mut().add_child_with(constraints, name, &attributes);
    }
}

/// The element of the configuration with an id, or else the node with that name.
pub(crate) fn owner_named<'c>(cib: &'c Cib, name: &str) -> Option<ElementRef<'c>> {
    let all = || cib.root().children_named("configuration").flat_map(ElementRef::descendants);
    let defines_it = |at: &ElementRef<'_>| at.id() == Some(name) && !matches!(at.name(), "resource_ref" | "obj_ref" | "node");
    all().find(defines_it).or_else(|| all().find(|at| at.name() == "node" && at.attr("uname") == Some(name)))
}

/// Whether an element is a set of pairs.
pub(super) fn is_set(element: ElementRef<'_>) -> bool {
    matches!(element.name(), "cluster_property_set" | "meta_attributes")
}

pub(crate) fn set_value(cib: &mut Cib, owner: &str, list: ValueList, name: &str, value: Option<&str>) {
    let Some(element) = owner_named(cib, owner) else { return };
    let (id, kind, section) = (element.element_id(), element.name().to_owned(), element.parent().filter(|_| is_set(element)));
    match (list.set_name(), section.map(ElementRef::element_id), value) {
        (Some(kind), ..) => Sets::of(cib.tree_mut(), id, kind).set(name, value),
        (None, Some(section), _) => Sets::of(cib.tree_mut(), section, &kind).set_in(owner, name, value),
        (None, None, Some(value)) => cib.tree_mut().set(id, name, value),
        (None, None, None) => cib.tree_mut().unset(id, name),
    }
}

pub(super) fn set_transient(cib: &mut Cib, node: &str, name: &str, value: Option<&str>) {
    let mut section = StatusSection::new(cib, false);
    if let Ok(state) = section.node_state(node, None) {
        section.remove_transient_attributes(state, |other| other == name);
        value.into_iter().for_each(|value| section.set_transient_attribute(state, name, value));
    }
    section.finish();
}
