//! Primitives whose state the engine only assumes.

use std::collections::BTreeMap;

use crate::model::{ActionId, ActionKey, NodeId, ResourceId, Task};

use super::super::context::ExplainContext;

/// Why a primitive may not be in the role that the plan starts from.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Doubt {
    /// This action has begun on a node, and has no result yet.
    Pending(Task, String),
    /// Its only node is lost, and not fenced yet.
    LostNode,
    /// It runs on the other nodes, and these ones are lost.
    PartlyLost(Vec<String>),
    /// It runs on no known node, but the plan still has to probe some.
    NotProbed,
}

/// The doubts about primitives, by their ids.
pub(crate) type Doubts = BTreeMap<String, Doubt>;

impl ExplainContext<'_, '_> {
    /// Whether the input has any history. Without one it is only a configuration, in which nothing runs.
    pub(super) fn has_state(&self) -> bool {
        self.run.cib.section("status").is_some_and(|status| status.descendants().any(|entry| entry.name() == "lrm_rsc_op"))
    }

    /// The doubts about the primitives of a resource.
    pub(super) fn doubts(&self, resource: ResourceId) -> Doubts {
        let run = self.run;
        let has_state = self.has_state();
        // A bundle orders probes of its containers even if none is due. Such a probe has no node.
        let is_probe = |&action: &ActionId| run[action].key == ActionKey::once(Task::Monitor) && run[action].node.is_some();
        let is_probed_later = |leaf: ResourceId| run[leaf].actions.iter().any(is_probe);
        // In maintenance no remote node is connected, and so none is probed.
        let may_be_on_remote = |leaf: ResourceId| {
            let mut unseen = run.cluster.nodes.iter().filter(|(_, node)| node.is_remote_kind() && node.unclean && !node.online);
            run.cluster.options.maintenance_mode && unseen.any(|(node, _)| !run[leaf].known_on.contains(node))
        };
        let is_lost = |node: &NodeId| run[*node].unclean && !run[*node].online;
        let doubt = |leaf: ResourceId| match (&run[leaf].active_on[..], &run[leaf].pending) {
            ([node], _) if is_lost(node) => Some(Doubt::LostNode),
            (nodes, _) if nodes.iter().any(is_lost) && !nodes.iter().all(is_lost) => {
                Some(Doubt::PartlyLost(nodes.iter().filter(|node| is_lost(node)).map(|&node| self.node_name(node)).collect()))
            }
            ([] | [_], Some(pending)) => Some(Doubt::Pending(pending.task, self.node_name(pending.node))),
            ([], None) if has_state && (is_probed_later(leaf) || may_be_on_remote(leaf)) => Some(Doubt::NotProbed),
            _ => None,
        };
        run.cluster.leaves(resource).into_iter().filter_map(|leaf| Some((run[leaf].id.clone(), doubt(leaf)?))).collect()
    }
}
