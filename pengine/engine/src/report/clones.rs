//! Shows clones in the resource list. Instances without special state are summed up by node (RSC-138 to RSC-142).

use crate::cib::compare_names;
use crate::model::{NodeId, NodeSet, ResourceId, Role};

use super::Page;
use super::resources::{ResourceList, in_parentheses, is_disabled, target_role};

/// How one instance of a clone is shown.
enum ShownInstance {
    InFull,
    Promoted(NodeId),
    Started(NodeId),
    Nowhere,
}

impl ResourceList<'_> {
    pub(super) fn clone_set(&self, page: &mut Page, id: ResourceId) {
        let clone = &self.cluster[id];
        let mut flags = Vec::new();
        flags.extend(self.cluster.is_promotable(id).then_some("promotable"));
        flags.extend(clone.unique.then_some("unique"));
        flags.extend(is_disabled(self.cluster, id).then_some("disabled"));
        flags.extend(self.management_flag(id));
        let content = self.cloned_id(id).unwrap_or_default();
        page.begin(format_args!("Clone Set: {} [{content}]{}", clone.id, in_parentheses(&flags)));
        let (mut promoted, mut started) = (Vec::new(), Vec::new());
        for &instance in clone.children.iter().filter(|&&instance| self.has(instance)) {
            match self.instance(id, instance) {
                ShownInstance::InFull => {
                    self.resource(page, instance);
                }
                ShownInstance::Promoted(node) => promoted.push(node),
                ShownInstance::Started(node) => started.push(node),
                ShownInstance::Nowhere => {}
            }
        }
        let listed = promoted.len() + started.len();
        self.node_names(page, "Promoted", promoted);
        self.node_names(page, self.started_label(id), started);
        let sums_up = !clone.unique && !self.selection.detail && self.selection.node.is_none();
        if self.inactive && sums_up && clone.clone_config().is_some_and(|config| config.max as usize > listed) {
            self.stopped_nodes(page, id);
        }
        page.end();
    }

    /// How an instance is shown (RSC-139).
    fn instance(&self, clone: ResourceId, instance: ResourceId) -> ShownInstance {
        let cluster = self.cluster;
        if cluster[clone].unique || self.selection.detail || self.pending_task(instance).is_some() {
            return ShownInstance::InFull;
        }
        if !cluster.is_active(instance) {
            return ShownInstance::Nowhere;
        }
        let is_special = |at: &ResourceId| cluster[*at].removed || cluster[*at].failed || !cluster[*at].managed;
        if cluster.tree_of(instance).iter().any(is_special) || !cluster.is_fully_active(instance) {
            return ShownInstance::InFull;
        }
        match cluster.single_active_node(instance) {
            Some(node) if cluster[node].online || !cluster[node].unclean => {
                let promoted = cluster.role_of(instance) > Role::Unpromoted;
                if promoted { ShownInstance::Promoted(node) } else { ShownInstance::Started(node) }
            }
            _ => ShownInstance::InFull,
        }
    }

    /// The target role of the clone, or else of its first instance (RSC-140).
    fn configured_role(&self, clone: ResourceId) -> Option<Role> {
        let of_instance = || self.cluster[clone].children.first().and_then(|&first| target_role(self.cluster, first));
        if self.cluster[clone].meta("target-role").is_some() { target_role(self.cluster, clone) } else { of_instance() }
    }

    fn started_label(&self, clone: ResourceId) -> &'static str {
        if !self.cluster.is_promotable(clone) {
            "Started"
        } else if self.configured_role(clone) == Some(Role::Unpromoted) {
            "Unpromoted (target-role)"
        } else {
            "Unpromoted"
        }
    }

    /// Lists the allowed nodes without an active instance, grouped by the reason (RSC-141).
    fn stopped_nodes(&self, page: &mut Page, id: ResourceId) {
        let (clone, allowed) = (&self.cluster[id], &self.cluster.allowed[id]);
        let mut active = NodeSet::default();
        self.cluster.active_nodes(id).into_iter().for_each(|node| active.insert(node));
        let candidates: Vec<NodeId> = if allowed.is_empty() {
            self.cluster.nodes.ids().filter(|&node| clone.known_on.contains(node)).collect()
        } else {
            allowed.iter().map(|(node, _)| node).collect()
        };
        let disabled = self.configured_role(id) == Some(Role::Stopped);
        // A cloned group has no history under its own id.
        let probed = self.cloned_id(id).filter(|_| clone.children.first().is_some_and(|&at| self.cluster[at].is_primitive()));
        let mut nodes: Vec<(String, NodeId)> = Vec::new();
        for node in candidates.into_iter().filter(|&node| !active.contains(node)) {
            let failed = probed.and_then(|name| self.failed_probes.reason(name, Some(&self.cluster[node])));
            let label = match failed {
                Some(reason) => format!("Stopped ({reason})"),
                None if disabled => "Stopped (disabled)".to_owned(),
                None => "Stopped".to_owned(),
            };
            nodes.push((label, node));
        }
        nodes.sort_by(|(a, _), (b, _)| a.cmp(b));
        for same in nodes.chunk_by(|(a, _), (b, _)| a == b) {
            if let Some((label, _)) = same.first() {
                self.node_names(page, label, same.iter().map(|&(_, node)| node).collect());
            }
        }
    }

    /// Writes `LABEL: [ a b ]` with sorted names, if there are any nodes.
    fn node_names(&self, page: &mut Page, label: &str, nodes: Vec<NodeId>) {
        let mut names: Vec<&str> = nodes.into_iter().map(|node| self.cluster[node].name.as_str()).collect();
        names.sort_by(|a, b| compare_names(a, b));
        if !names.is_empty() {
            page.item(format_args!("{label}: [ {} ]", names.join(" ")));
        }
    }
}
