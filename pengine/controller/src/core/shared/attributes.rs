//! What the document doesn't show of transient attributes: private values, delays, and values that wait for their delay.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::Deadline;

/// All attributes that tools have created, by name.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct NodeAttributes(BTreeMap<String, Attribute>);

/// An attribute of all nodes.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Attribute {
    /// Its values never become visible.
    pub(crate) is_private: bool,
    /// How long changes wait, in milliseconds.
    pub(crate) delay_ms: u64,
    /// The values that aren't visible, by node. None is a removal that waits.
    pub(crate) hidden: BTreeMap<String, Option<String>>,
    /// When these values become visible.
    pub(crate) release: Option<Deadline>,
    /// The keys of the last updates that must not count twice, the newest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) update_keys: Vec<String>,
}

impl NodeAttributes {
    pub(crate) fn get(&self, name: &str) -> Option<&Attribute> {
        self.0.get(name)
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&String, &Attribute)> {
        self.0.iter()
    }

    /// When the next values become visible, in milliseconds.
    pub(crate) fn deadline(&self) -> Option<u64> {
        self.0.values().filter_map(|attribute| attribute.release.as_ref()).map(Deadline::at_ms).min()
    }

    /// Whether a node has values that aren't visible.
    pub(crate) fn has_values_of(&self, node: &str) -> bool {
        self.0.values().any(|attribute| attribute.hidden.contains_key(node))
    }

    pub(super) fn set(&mut self, name: &str, attribute: Attribute) {
        self.0.insert(name.to_owned(), attribute);
    }

    pub(crate) fn drop_node(&mut self, node: &str) {
        for attribute in self.0.values_mut() {
            attribute.hidden.remove(node);
        }
    }

    pub(super) fn deadlines(&mut self) -> impl Iterator<Item = &mut Deadline> {
        self.0.values_mut().filter_map(|attribute| attribute.release.as_mut())
    }

    /// When partitions meet, the values that a node has for itself win (ATTR-3).
    pub(super) fn take_values_of(&mut self, node: &str, theirs: &Self) {
        self.drop_node(node);
        self.add_values_of(node, theirs);
    }

    /// Takes the values of a node that only the other side has.
    pub(crate) fn add_values_of(&mut self, node: &str, theirs: &Self) {
        for (name, their) in &theirs.0 {
            let without_values = || Attribute { hidden: BTreeMap::new(), release: None, ..their.clone() };
            let ours = self.0.entry(name.clone()).or_insert_with(without_values);
            let further: Vec<String> = their.update_keys.iter().filter(|key| !ours.update_keys.contains(key)).cloned().collect();
            ours.update_keys.splice(..0, further);
            if let Some(value) = their.hidden.get(node).filter(|_| ours.is_private == their.is_private) {
                ours.hidden.entry(node.to_owned()).or_insert_with(|| value.clone());
                ours.release = ours.release.take().or_else(|| their.release.clone());
            }
        }
    }
}
