//! Questions about nodes and resources that all phases ask.

use crate::cib::ElementRef;
use crate::model::{Cluster, Kind, NodeId, Resource, ResourceId, Role};

/// The nodes that the parts of a resource are on: none, one, or several.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum NodeSpan {
    Nowhere,
    One(NodeId),
    Several,
}

impl NodeSpan {
    fn with(self, other: Self) -> Self {
        match (self, other) {
            (NodeSpan::Nowhere, span) | (span, NodeSpan::Nowhere) => span,
            _ if self == other => self,
            _ => NodeSpan::Several,
        }
    }

    fn single(self) -> Option<NodeId> {
        match self {
            NodeSpan::One(node) => Some(node),
            NodeSpan::Nowhere | NodeSpan::Several => None,
        }
    }
}

impl Cluster {
    /// Returns the node with this name, ignoring case.
    #[must_use]
    pub fn node_named(&self, name: &str) -> Option<NodeId> {
        self.node_by_name.get(&name.to_ascii_lowercase()).copied()
    }

    /// Returns the node with this id, or else the one with this name, ignoring case (STATE-13).
    #[must_use]
    pub fn node_by_id_or_name(&self, id: &str, name: Option<&str>) -> Option<NodeId> {
        let by_id = self.node_by_id.get(&id.to_ascii_lowercase()).copied();
        by_id.or_else(|| self.node_named(name?))
    }

    /// Returns the resource that launches a guest or bundle node. Other nodes have none.
    #[must_use]
    pub fn launcher_of(&self, node: NodeId) -> Option<ResourceId> {
        self[self[node].connection?].launcher
    }

    /// Whether a node is a guest node. Bundle nodes count as guest nodes.
    #[must_use]
    pub fn is_guest(&self, node: NodeId) -> bool {
        self[node].is_remote_kind() && self.launcher_of(node).is_some()
    }

    /// Whether a node is a remote node that no resource launches.
    #[must_use]
    pub fn is_remote(&self, node: NodeId) -> bool {
        self[node].is_remote_kind() && self.launcher_of(node).is_none()
    }

    /// The online nodes that have to be fenced, if the others would normally be too few for quorum. The scheduler doesn't foresee that.
    pub(crate) fn fenced_out_of_quorum(&self) -> Vec<NodeId> {
        let members: Vec<NodeId> = self.node_order.iter().copied().filter(|&id| !self[id].is_remote_kind()).collect();
        let (due, left): (Vec<NodeId>, Vec<NodeId>) =
            members.iter().filter(|&&id| self[id].online || self[id].pending).partition(|&&id| self[id].unclean);
        let matters = self.has_quorum && self.options.no_quorum_policy != crate::cib::NoQuorumPolicy::Ignore;
        if matters && left.len() < Self::usual_quorum(members.len()) { due } else { Vec::new() }
    }

    /// How many nodes have quorum without a quorum device. One of two is enough, as with corosync's `two_node`.
    pub(crate) fn usual_quorum(nodes: usize) -> usize {
        if nodes == 2 { 1 } else { nodes / 2 + 1 }
    }

    /// The remote nodes that are unclean only because no connection starts in maintenance mode. They may be running services.
    pub(crate) fn unconnected_remotes(&self) -> impl Iterator<Item = NodeId> {
        self.node_order.iter().copied().filter(|&id| {
            let node = &self[id];
            let is_untried = node.connection.is_some_and(|connection| !self[connection].failed);
            self.options.maintenance_mode && self.is_remote(id) && node.unclean && !node.online && is_untried
        })
    }

    /// Whether a node is the one inside a bundle's container.
    #[must_use]
    pub fn is_bundle_node(&self, node: NodeId) -> bool {
        self[node].connection.is_some_and(|connection| self.bundle_of(connection).is_some())
    }

    /// Whether a node is a remote, guest or bundle node with a connection resource. Some resources must not run there
    /// (PLACE-26).
    #[must_use]
    pub fn is_connected_remote_kind(&self, node: NodeId) -> bool {
        self[node].is_remote_kind() && self[node].connection.is_some()
    }

    /// Returns the connection of the first guest node that a resource launches.
    #[must_use]
    pub fn guest_connection_of(&self, resource: ResourceId) -> Option<ResourceId> {
        self[resource].launched.iter().copied().find(|&launched| self[launched].is_connection)
    }

    /// Returns the node that a connection is for: it has the connection's name.
    #[must_use]
    pub fn node_of_connection(&self, connection: ResourceId) -> Option<NodeId> {
        self.node_named(&self[connection].id)
    }

    /// Returns the bundle that a resource belongs to. A bundle belongs to itself.
    #[must_use]
    pub fn bundle_of(&self, resource: ResourceId) -> Option<ResourceId> {
        self.ancestry(resource).find(|&at| self[at].is_bundle())
    }

    /// The resource, its parent, and so on up to the top.
    pub fn ancestry(&self, resource: ResourceId) -> impl Iterator<Item = ResourceId> {
        std::iter::successors(Some(resource), |&at| self[at].parent)
    }

    /// Whether `ancestor` contains `resource`, directly or not.
    #[must_use]
    pub fn is_ancestor(&self, ancestor: ResourceId, resource: ResourceId) -> bool {
        self.ancestry(resource).skip(1).any(|at| at == ancestor)
    }

    /// Returns the outermost ancestor that is still inside a bundle, or the outermost one if there is no bundle.
    #[must_use]
    pub fn top_of(&self, resource: ResourceId) -> ResourceId {
        let mut top = resource;
        while let Some(parent) = self[top].parent {
            if self[parent].is_bundle() {
                break;
            }
            top = parent;
        }
        top
    }

    /// Returns the outermost ancestor, which may be a bundle.
    #[must_use]
    pub fn outermost_of(&self, resource: ResourceId) -> ResourceId {
        self.ancestry(resource).last().unwrap_or(resource)
    }

    /// Returns all primitives in a resource, depth first.
    #[must_use]
    pub fn leaves(&self, resource: ResourceId) -> Vec<ResourceId> {
        let mut found = Vec::with_capacity(self[resource].children.len().max(1));
        self.visit(resource, &mut |at| found.extend(self[at].is_primitive().then_some(at)));
        found
    }

    /// Returns the resource and everything inside it, depth first, each before its children.
    #[must_use]
    pub fn tree_of(&self, resource: ResourceId) -> Vec<ResourceId> {
        let mut found = Vec::with_capacity(self[resource].children.len() + 1);
        self.visit(resource, &mut |at| found.push(at));
        found
    }

    fn visit(&self, resource: ResourceId, visitor: &mut impl FnMut(ResourceId)) {
        visitor(resource);
        for &child in &self[resource].children {
            self.visit(child, visitor);
        }
    }

    /// The name-value sets in the resource's own element.
    pub fn sets_of(&self, resource: ResourceId) -> impl Iterator<Item = ElementRef<'_>> {
        self[resource].sets.iter().map(|&set| self.definitions.get(set))
    }

    /// Returns all resources in list order, depth first.
    #[must_use]
    pub fn all_resources(&self) -> Vec<ResourceId> {
        let mut found = Vec::with_capacity(self.resources.len());
        self.top.iter().for_each(|&top| self.visit(top, &mut |at| found.push(at)));
        found
    }

    /// Whether a resource can be promoted. The flag of its outermost clone decides, not its own (RSC-41).
    #[must_use]
    pub fn is_promotable(&self, resource: ResourceId) -> bool {
        self[self.top_of(resource)].promotable
    }

    /// Whether a resource is an anonymous clone.
    #[must_use]
    pub fn is_anonymous_clone(&self, resource: ResourceId) -> bool {
        self[resource].is_clone() && !self[resource].unique
    }

    /// Returns the current role. A group or clone has the highest role of its children; a bundle has none (INST-7).
    #[must_use]
    pub fn role_of(&self, resource: ResourceId) -> Role {
        self.highest_role(resource, &|resource| resource.role)
    }

    /// Returns the next role. A group or clone has the highest role of its children; a bundle has none.
    #[must_use]
    pub fn next_role_of(&self, resource: ResourceId) -> Role {
        self.highest_role(resource, &|resource| resource.next_role)
    }

    fn highest_role(&self, resource: ResourceId, role: &impl Fn(&Resource) -> Role) -> Role {
        match self[resource].kind {
            Kind::Primitive => role(&self[resource]),
            Kind::Bundle(_) => Role::Unknown,
            Kind::Group(_) | Kind::Clone(_) => {
                let children = self[resource].children.iter();
                children.map(|&child| self.highest_role(child, role)).max().unwrap_or_default()
            }
        }
    }

    /// Whether every part of a resource is active (RSC-123).
    #[must_use]
    pub fn is_fully_active(&self, resource: ResourceId) -> bool {
        match self[resource].kind {
            Kind::Primitive => self.is_primitive_active(resource),
            _ => self.active_parts(resource).iter().all(|&child| self.is_fully_active(child)),
        }
    }

    /// Whether any part of a resource is active (RSC-123).
    #[must_use]
    pub fn is_active(&self, resource: ResourceId) -> bool {
        match self[resource].kind {
            Kind::Primitive => self.is_primitive_active(resource),
            _ => self.active_parts(resource).iter().any(|&child| self.is_active(child)),
        }
    }

    fn active_parts(&self, resource: ResourceId) -> Vec<ResourceId> {
        match &self[resource].kind {
            Kind::Bundle(bundle) => {
                let parts = |replica: &crate::model::Replica| [replica.ip, replica.child, replica.container, replica.connection];
                bundle.replicas.iter().flat_map(parts).flatten().collect()
            }
            _ => self[resource].children.clone(),
        }
    }

    fn is_primitive_active(&self, resource: ResourceId) -> bool {
        let resource = &self[resource];
        let counts = |&node: &NodeId| self[node].unclean || self[node].online || !resource.managed;
        resource.active_on.iter().any(counts)
    }

    /// Returns the node that a resource is on. If it is active on several nodes, one of them is chosen (RSC-124, PLACE-64).
    #[must_use]
    pub fn current_node(&self, resource: ResourceId) -> Option<NodeId> {
        if let Kind::Bundle(bundle) = &self[resource].kind {
            let containers: Vec<_> = bundle.replicas.iter().filter_map(|replica| replica.container).collect();
            let active: Vec<_> = containers.iter().copied().filter(|&at| !self[at].active_on.is_empty()).collect();
            if let [only] = active[..] {
                return self.current_node(only);
            }
            let mut nodes = Vec::new();
            for node in active.iter().flat_map(|&container| self[container].active_on.iter().copied()) {
                if !nodes.contains(&node) {
                    nodes.push(node);
                }
            }
            return self.preferred_node(resource, &nodes);
        }
        if let Some(migration) = self[resource].partial_migration
            && self[resource].active_on.contains(&migration.source)
        {
            return Some(migration.source);
        }
        if self[resource].partial_migration.is_some() {
            return self[resource].active_on.first().copied();
        }
        self.preferred_node(resource, &self[resource].active_on)
    }

    fn preferred_node(&self, resource: ResourceId, nodes: &[NodeId]) -> Option<NodeId> {
        let first = nodes.first().copied();
        if self[resource].needs_fencing() {
            return first;
        }
        nodes.iter().copied().find(|&node| self[node].is_online_clean()).or(first)
    }

    /// Returns on how many nodes a resource is active. Offline and unclean nodes count only if the resource requires fencing.
    #[must_use]
    pub fn active_count(&self, resource: ResourceId) -> usize {
        let nodes = &self[resource].active_on;
        if self[resource].needs_fencing() {
            nodes.len()
        } else {
            nodes.iter().filter(|&&node| self[node].is_online_clean()).count()
        }
    }

    /// Returns the nodes that the parts of a resource are assigned to, each once (RSC-125).
    #[must_use]
    pub fn assigned_nodes(&self, resource: ResourceId) -> Vec<NodeId> {
        self.distinct_nodes(resource, &|resource, nodes| nodes.extend(resource.assigned))
    }

    /// Returns the nodes that the parts of a resource are active on, each once (RSC-125).
    #[must_use]
    pub fn active_nodes(&self, resource: ResourceId) -> Vec<NodeId> {
        self.distinct_nodes(resource, &|resource, nodes| nodes.extend(&resource.active_on))
    }

    /// Returns the nodes where the parts of a resource are active or have a pending action, each once (RSC-125).
    #[must_use]
    pub fn active_or_pending_nodes(&self, resource: ResourceId) -> Vec<NodeId> {
        self.distinct_nodes(resource, &|resource, nodes| {
            nodes.extend(&resource.active_on);
            nodes.extend(resource.pending.as_ref().map(|pending| pending.node));
        })
    }

    fn distinct_nodes(&self, resource: ResourceId, nodes_of: &impl Fn(&Resource, &mut Vec<NodeId>)) -> Vec<NodeId> {
        let mut all = Vec::new();
        self.visit(resource, &mut |at| {
            if self[at].is_primitive() {
                nodes_of(&self[at], &mut all);
            }
        });
        if all.len() < 2 {
            return all;
        }
        let mut seen = crate::model::NodeSet::default();
        all.retain(|&node| {
            !seen.contains(node) && {
                seen.insert(node);
                true
            }
        });
        all
    }

    /// Returns the node that all parts of a resource are assigned to, or `None` if they are assigned to several (INST-8).
    #[must_use]
    pub fn single_assigned_node(&self, resource: ResourceId) -> Option<NodeId> {
        self.node_span(resource, &|leaf| leaf.assigned.as_slice()).single()
    }

    /// Returns the node that all parts of a resource are active on, or `None` if they are active on several (INST-8).
    #[must_use]
    pub fn single_active_node(&self, resource: ResourceId) -> Option<NodeId> {
        self.node_span(resource, &|leaf| &leaf.active_on).single()
    }

    /// Returns whether the parts of a resource are on no node, one node, or several.
    fn node_span(&self, resource: ResourceId, nodes_of: &impl Fn(&Resource) -> &[NodeId]) -> NodeSpan {
        if self[resource].is_primitive() {
            return nodes_of(&self[resource]).iter().fold(NodeSpan::Nowhere, |span, &node| span.with(NodeSpan::One(node)));
        }
        self[resource].children.iter().fold(NodeSpan::Nowhere, |span, &child| match span {
            NodeSpan::Several => span,
            _ => span.with(self.node_span(child, nodes_of)),
        })
    }

    /// Returns the bundle replica that a container, address, connection or inner instance belongs to.
    #[must_use]
    pub fn replica_of(&self, part: ResourceId) -> Option<&crate::model::Replica> {
        let bundle = self[self.bundle_of(part)?].bundle()?;
        bundle
            .replicas
            .iter()
            .find(|replica| [replica.container, replica.ip, replica.connection, replica.child].contains(&Some(part)))
    }

    /// Returns the number at the end of an instance's id: after the last `:`, or for a container after the last `-` (INST-11).
    #[must_use]
    pub fn instance_number(&self, resource: ResourceId) -> u64 {
        let Resource { id, instance, .. } = &self[resource];
        if let Some(number) = *instance {
            return number.into();
        }
        let number = id.rsplit_once(':').or_else(|| id.rsplit_once('-'));
        number.and_then(|(_, digits)| digits.parse().ok()).unwrap_or(0)
    }

    /// Returns the resource with this id or history name: the first in list order, depth first (RSC-120).
    #[must_use]
    pub fn find(&self, name: &str) -> Option<ResourceId> {
        let candidates = self.by_name.get(name)?;
        let (&first, others) = candidates.split_first()?;
        let top = self.outermost_of(first);
        // The resources of one tree are created in list order, so the oldest candidate is also the first in the list.
        if others.iter().all(|&other| self.outermost_of(other) == top) {
            return Some(first);
        }
        self.all_resources().into_iter().find(|at| candidates.binary_search(at).is_ok())
    }

    /// Returns the resource that a constraint means by a name. A history name means the outermost ancestor (COLO-7).
    #[must_use]
    pub fn find_for_constraint(&self, name: &str) -> Option<ResourceId> {
        let found = self.find(name)?;
        Some(if self[found].id == name { found } else { self.top_of(found) })
    }

    /// Whether the cluster has a fencing device or a watchdog (STATE-5).
    #[must_use]
    pub fn has_fencing_device(&self) -> bool {
        self.fencing_device_exists || self.options.have_watchdog
    }
}
