//! Limits the state to one resource or node, and says how much is shown of it.

use rustc_hash::FxHashSet;

use crate::cib::ElementRef;
use crate::model::{Node, ResourceId, SchedulerState};

/// What to show of the sections.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct Selection {
    /// Only the resource or tag with this id.
    pub resource: Option<String>,
    /// Only this node, and what is active on it.
    pub node: Option<String>,
    /// Also the ids of nodes, and each instance of a clone.
    pub detail: bool,
    /// Only how many primitives of each agent are active.
    pub brief: bool,
}

impl Selection {
    pub(in crate::report) fn has_node(&self, name: &str) -> bool {
        self.node.as_deref().is_none_or(|node| node == "*" || node.eq_ignore_ascii_case(name))
    }

    /// The selected primitives, and all that contains them. None stands for all resources.
    pub(in crate::report) fn resources(&self, run: &SchedulerState<'_>) -> Option<FxHashSet<ResourceId>> {
        let named = self.resource.as_deref().filter(|name| *name != "*");
        if named.is_none() && self.node.as_deref().is_none_or(|node| node == "*") {
            return None;
        }
        let cluster = &run.cluster;
        let tags = run.cib.section("tags").into_iter().flat_map(ElementRef::children).filter(|tag| tag.id() == named);
        let names: FxHashSet<&str> = tags.flat_map(ElementRef::children).filter_map(ElementRef::id).chain(named).collect();
        let is_named = |id: ResourceId| names.contains(cluster[id].xml_id.as_str()) || names.contains(cluster[id].id.as_str());
        let is_there = |node: &Node| self.has_node(&node.name);
        let primitives = cluster.resources.ids().filter(|&id: &ResourceId| {
            cluster[id].is_primitive()
                && (named.is_none() || cluster.ancestry(id).any(is_named))
                && (self.node.is_none() || cluster[id].active_on.iter().any(|&node| is_there(&cluster[node])))
        });
        Some(primitives.flat_map(|id| cluster.ancestry(id)).collect())
    }
}
