//! What an agent would be told about a resource.

use std::collections::BTreeMap;

use crate::cib::NameValues;
use crate::model::parameters;
use crate::schedule::Snapshot;

/// A primitive with its templates, defaults and rules applied.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct ResourceSettings {
    /// The id of the primitive.
    pub id: String,
    /// Its parameters.
    pub parameters: BTreeMap<String, String>,
    /// Its meta-attributes. They include `class`, `provider` and `type`.
    pub meta: BTreeMap<String, String>,
    /// Whether it is in a clone.
    pub is_cloned: bool,
}

impl Snapshot<'_> {
    /// The settings on a node of a primitive, or of the only primitive in a clone.
    #[doc(hidden)]
    #[must_use]
    pub fn resource_settings(&mut self, name: &str, node: &str) -> Option<ResourceSettings> {
        let cluster = &self.run.cluster;
        let named = cluster.resources.ids().find(|&id| cluster[id].xml_id == name && !cluster[id].removed)?;
        let id = if cluster[named].is_clone() { *cluster[named].children.first()? } else { named };
        let (node, is_cloned) = (cluster.node_named(node), cluster[cluster.top_of(id)].is_clone());
        let pairs = |values: &NameValues| values.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect();
        let resource = Some(&cluster[id]).filter(|resource| resource.is_primitive())?;
        let (xml_id, meta) = (resource.xml_id.clone(), pairs(&resource.meta.all()));
        Some(ResourceSettings { id: xml_id, parameters: pairs(&parameters(&mut self.run, id, node)), meta, is_cloned })
    }
}
