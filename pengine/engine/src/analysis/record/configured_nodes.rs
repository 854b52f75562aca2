//! The nodes that the configuration defines.

use rustc_hash::FxHashMap;

use crate::cib::{ElementId, ElementRef};

/// An index of the configured nodes by name.
#[derive(Debug, Default)]
pub(super) struct ConfiguredNodes {
    /// Ids of nodes by lower-case name.
    ids: FxHashMap<String, String>,
    /// The names of the `node` elements.
    names: FxHashMap<String, ElementId>,
}

impl ConfiguredNodes {
    /// Finds the nodes below the root of a CIB.
    pub fn of(root: ElementRef<'_>) -> Self {
        let mut nodes = Self::default();
        for element in root.child("configuration").into_iter().flat_map(ElementRef::descendants) {
            let Some((name, id)) = configured_node(element) else { continue };
            if element.name() == "node" {
                nodes.add(name, id, element.element_id());
            } else {
                nodes.add_id(name, id);
            }
        }
        nodes
    }

    /// Adds a `node` element.
    pub fn add(&mut self, name: &str, id: &str, element: ElementId) {
        self.names.entry(name.to_owned()).or_insert(element);
        self.add_id(name, id);
    }

    fn add_id(&mut self, name: &str, id: &str) {
        self.ids.entry(name.to_ascii_lowercase()).or_insert_with(|| id.to_owned());
    }

    /// Whether there is a `node` element with this name.
    pub fn has(&self, name: &str) -> bool {
        self.names.contains_key(name)
    }

    /// The id of the node with this name, in upper or lower case.
    pub fn id(&self, name: &str) -> Option<&str> {
        self.ids.get(&name.to_ascii_lowercase()).map(String::as_str)
    }
}

/// The name and id of the node that an element of the configuration defines (SIM-67.3).
fn configured_node(element: ElementRef<'_>) -> Option<(&str, &str)> {
    match element.name() {
        "node" => {
            let name = element.attr("uname")?;
            let remote = element.attr("type") == Some("remote");
            Some((name, if remote { name } else { element.id()? }))
        }
        "primitive" => {
            let agent = ["class", "provider", "type"].map(|name| element.attr(name).unwrap_or_default());
            let id = element.id()?;
            (agent == ["ocf", "pacemaker", "remote"]).then_some((id, id))
        }
        "nvpair" if element.attr("name") == Some("remote-node") => {
            let name = element.attr("value")?;
            Some((name, name))
        }
        _ => None,
    }
}
