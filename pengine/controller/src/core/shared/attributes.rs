//! What the document doesn't show of transient attributes: private values, delays, and values that wait for their delay.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::Deadline;

/// All attributes that tools have created, by name.
#[derive(Debug, Clone, Eq, Default, Serialize, Deserialize)]
#[serde(transparent)]
pub struct NodeAttributes {
    all: BTreeMap<String, Attribute>,
    /// It is known that no value waits for its delay. The deadline is asked for after each input, and each database has an attribute.
    #[serde(skip)]
    has_no_release: bool,
}

impl PartialEq for NodeAttributes {
    fn eq(&self, other: &Self) -> bool {
        self.all == other.all
    }
}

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
        self.all.get(name)
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&String, &Attribute)> {
        self.all.iter()
    }

    /// When the next values become visible, in milliseconds.
    pub(crate) fn deadline(&self) -> Option<u64> {
        if self.has_no_release {
            return None;
        }
        self.all.values().filter_map(|attribute| attribute.release.as_ref()).map(Deadline::at_ms).min()
    }

    /// Whether a node has values that aren't visible.
    pub(crate) fn has_values_of(&self, node: &str) -> bool {
        self.all.values().any(|attribute| attribute.hidden.contains_key(node))
    }

    pub(super) fn set(&mut self, name: &str, attribute: Attribute) {
        self.has_no_release &= attribute.release.is_none();
        self.all.insert(name.to_owned(), attribute);
        self.has_no_release = self.deadline().is_none();
    }

    pub(crate) fn drop_node(&mut self, node: &str) {
        for attribute in self.all.values_mut() {
            attribute.hidden.remove(node);
        }
    }

    pub(super) fn deadlines(&mut self) -> impl Iterator<Item = &mut Deadline> {
        self.all.values_mut().filter_map(|attribute| attribute.release.as_mut())
    }

    /// When partitions meet, the values that a node has for itself win (ATTR-3).
    pub(super) fn take_values_of(&mut self, node: &str, theirs: &Self) {
        self.drop_node(node);
        self.add_values_of(node, theirs);
    }

    /// Takes the values of a node that only the other side has.
    pub(crate) fn add_values_of(&mut self, node: &str, theirs: &Self) {
        self.has_no_release = false;
        for (name, their) in &theirs.all {
            let without_values = || Attribute { hidden: BTreeMap::new(), release: None, ..their.clone() };
            let ours = self.all.entry(name.clone()).or_insert_with(without_values);
            let further: Vec<String> = their.update_keys.iter().filter(|key| !ours.update_keys.contains(key)).cloned().collect();
            ours.update_keys.splice(..0, further);
            if let Some(value) = their.hidden.get(node).filter(|_| ours.is_private == their.is_private) {
                ours.hidden.entry(node.to_owned()).or_insert_with(|| value.clone());
                ours.release = ours.release.take().or_else(|| their.release.clone());
            }
        }
    }
}
