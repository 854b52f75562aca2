//! An element of a configuration that is not in a document yet.

use std::time::Duration;

use crate::cib::edit::{Ids, Sets};
use crate::cib::{ElementId, Tree};

/// Names with values, in the order in which they were first set.
#[derive(Debug, Clone, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub(super) struct Values(pub(super) Vec<(String, String)>);

impl Values {
    pub(super) fn set(&mut self, name: impl Into<String>, value: impl ToString) {
        let name = name.into();
        match self.0.iter_mut().find(|(known, _)| *known == name) {
            Some((_, known)) => *known = value.to_string(),
            None => self.0.push((name, value.to_string())),
        }
    }

    pub(super) fn get(&self, name: &str) -> Option<&str> {
        self.0.iter().find(|(known, _)| known == name).map(|(_, value)| value.as_str())
    }

    /// Sets the values in the sets of one kind that an element has.
    pub(super) fn write(&self, mut sets: Sets<'_>) {
        self.0.iter().for_each(|(name, value)| sets.set(name, Some(value)));
    }
}

type ElementName = &'static str;

/// An element with its attributes, its sets of values, and its children.
#[derive(Debug, Clone)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub(super) struct Part {
    #[cfg_attr(feature = "serde", serde(deserialize_with = "known_name"))]
    pub(super) name: ElementName,
    pub(super) attributes: Values,
    /// Only constraints are serialized as parts, and they have no sets.
    #[cfg_attr(feature = "serde", serde(skip))]
    sets: Vec<(ElementName, Values)>,
    pub(super) children: Vec<Part>,
}

impl Part {
    pub(super) fn new(name: &'static str) -> Self {
        Self { name, attributes: Values::default(), sets: Vec::new(), children: Vec::new() }
    }

    pub(super) fn with(mut self, name: &str, value: impl ToString) -> Self {
        self.attributes.set(name, value);
        self
    }

    pub(super) fn with_some(self, name: &str, value: Option<impl ToString>) -> Self {
        value.into_iter().fold(self, |part, value| part.with(name, value))
    }

    pub(super) fn with_set(mut self, kind: &'static str, values: &Values) -> Self {
        self.sets.push((kind, values.clone()));
        self
    }

    pub(super) fn with_children(mut self, children: impl IntoIterator<Item = Self>) -> Self {
        self.children.extend(children);
        self
    }

    pub(super) fn id(&self) -> &str {
        self.attributes.get("id").unwrap_or_default()
    }

    /// Appends it to an element. A child without an id gets one that begins with that of its parent.
    pub(super) fn write(&self, tree: &mut Tree, parent: ElementId) -> ElementId {
        self.write_as(tree, parent, self.id())
    }

    fn write_as(&self, tree: &mut Tree, parent: ElementId, id: &str) -> ElementId {
        let element = tree.add_child(parent, self.name);
        if self.name != "operations" {
            tree.set(element, "id", id);
        }
        self.attributes.0.iter().for_each(|(name, value)| tree.set(element, name, value));
        self.sets.iter().for_each(|(kind, values)| values.write(Sets::of(tree, element, kind)));
        let mut ids = Ids::default();
        for child in &self.children {
            let own = child.attributes.get("id").map_or_else(|| ids.take(&format!("{id}-{}", child.name)), str::to_owned);
            child.write_as(tree, element, &own);
        }
        element
    }
}

/// A time as configurations have it.
pub(super) fn time(time: Duration) -> String {
    if time.subsec_millis() == 0 { format!("{}s", time.as_secs()) } else { format!("{}ms", time.as_millis()) }
}

#[cfg(feature = "serde")]
fn known_name<'de, D: serde::Deserializer<'de>>(deserializer: D) -> Result<ElementName, D::Error> {
    const NAMES: [ElementName; 9] = [
        "rsc_location",
        "rsc_colocation",
        "rsc_order",
        "rsc_ticket",
        "resource_set",
        "resource_ref",
        "rule",
        "expression",
        "fencing-level",
    ];
    let name: String = serde::Deserialize::deserialize(deserializer)?;
    NAMES.into_iter().find(|known| *known == name).ok_or_else(|| serde::de::Error::unknown_variant(&name, &NAMES))
}
