//! A cluster with its transition.

use std::collections::BTreeSet;

use pengine::report::document::{ActiveNode, PlannedAction, Role, Verb};
use pengine::transition::{GraphAction, Transition};
use pengine::{Cib, Snapshot};

use super::graph::{Action, Graph};
use super::random_cluster::{
    Constraint, Fencing, History, Kind, Link, Management, Meta, NodeState, Part, RandomCluster, RemoteState, Resource,
};
use super::{parse, settings};

/// The reason to leave a resource alone after its ticket was lost.
const FROZEN: &str = "frozen";

/// The reason to leave a resource alone after it failed.
const BLOCKED: &str = "blocked";

pub struct Plan<'c> {
    pub cluster: &'c RandomCluster,
    pub graph: Graph,
    pub transition: Transition,
    /// Names of primitives that are left alone because of a failure, and the nodes where they are active according to the
    /// status.
    blocked: Vec<(String, BTreeSet<String>)>,
    /// Names of primitives with an action that is blocked.
    with_blocked_action: BTreeSet<String>,
    /// Names of primitives that stop on their node and can't start on the new one.
    cannot_start_again: BTreeSet<String>,
    /// Names of nodes that should be fenced.
    unclean: BTreeSet<String>,
}

impl<'c> Plan<'c> {
    pub fn of(cluster: &'c RandomCluster) -> Self {
        Self::at(cluster, &parse(&cluster.to_xml()))
    }

    /// The generated cluster with the transition for its current CIB.
    pub fn at(cluster: &'c RandomCluster, cib: &Cib) -> Self {
        let settings = settings();
        let mut snapshot = Snapshot::read(cib, &settings);
        let status = snapshot.status();
        let blocked = status.primitives().into_iter().filter(|primitive| primitive.blocked);
        let places = |nodes: &[ActiveNode]| nodes.iter().map(|node| node.name.clone()).collect();
        let blocked = blocked.map(|primitive| (primitive.id.clone(), places(&primitive.nodes))).collect();
        let mut unclean: BTreeSet<_> = status.nodes.into_iter().filter(|node| node.unclean).map(|node| node.name).collect();
        let (mut with_blocked_action, mut cannot_start_again) = (BTreeSet::new(), BTreeSet::new());
        let schedule = snapshot.schedule();
        for planned in schedule.summary() {
            match planned {
                PlannedAction::Resource(action) if action.blocked => with_blocked_action.insert(action.resource),
                PlannedAction::Resource(action) if action.action == Verb::Stop && action.next_role != Role::Stopped => {
                    cannot_start_again.insert(action.resource)
                }
                // The summary shows the fencing even if it can't be done (FENCE-37).
                PlannedAction::Node(action) if action.fencing.is_some() => unclean.insert(action.node),
                _ => false,
            };
        }
        let transition = schedule.transition();
        Self { cluster, graph: Graph::of(&transition), transition, blocked, with_blocked_action, cannot_start_again, unclean }
    }

    pub fn resource(&self, part: &Part) -> &'c Resource {
        &self.cluster.resources[part.resource]
    }

    pub fn meta(&self, part: &Part) -> Meta {
        self.cluster.meta(part)
    }

    /// The state of a cluster node.
    pub fn member(&self, node: usize) -> Option<NodeState> {
        self.cluster.members.get(node).copied()
    }

    /// The reason why the cluster must not start or stop a primitive on a node, if there is one. For an anonymous clone, each
    /// instance has its own reason.
    pub fn left_alone(&self, part: &Part, node: usize) -> Option<&'static str> {
        // The ticket of a virtual machine doesn't apply to the connection to its guest.
        let is_guest_connection = part.role.is_connection() && self.resource(part).kind == Kind::Guest;
        let is_frozen = |constraint: &Constraint| {
            let Constraint::Ticket { resource, granted: false, loss_policy: "freeze" } = constraint else { return false };
            *resource == part.resource && !is_guest_connection
        };
        let is_single = part.is_single;
        let active: Vec<usize> = self.cluster.may_be_active_on(part).filter(|&active| is_single || active == node).collect();
        let is_blocked = |(name, nodes): &(String, BTreeSet<String>)| {
            part.is_called(name) && (is_single || nodes.contains(&self.cluster.node_name(node)))
        };
        match self.meta(part).management {
            Management::Unmanaged => Some("unmanaged"),
            Management::Maintenance => Some("maintenance"),
            Management::Managed if self.cluster.options.maintenance => Some("maintenance of the cluster"),
            Management::Managed if self.cluster.options.fencing == Fencing::WithoutDevice => Some("no fencing device"),
            Management::Managed if active.iter().any(|&node| self.is_in_maintenance(node)) => Some("maintenance of its node"),
            Management::Managed if !active.is_empty() && self.cluster.constraints.iter().any(is_frozen) => Some(FROZEN),
            Management::Managed if self.blocked.iter().any(is_blocked) => Some(BLOCKED),
            Management::Managed => None,
        }
    }

    /// Whether another instance may start on a node where an instance is left alone because of a failure. Promotable clones
    /// allow this (INST-21).
    pub fn allows_another_instance(&self, part: &Part, node: usize) -> bool {
        !part.is_single && self.resource(part).is_promotable() && self.left_alone(part, node) == Some(BLOCKED)
    }

    /// Whether the cluster reads the history of a node. With fencing, it reads all histories. Without fencing, the node must be
    /// online (STATE-45), or its connection must be active, even if the connection failed (HIST-3).
    pub fn reads_history(&self, node: usize) -> bool {
        let cluster = self.cluster;
        let is_active = |part: &Part| cluster.may_be_active_on(part).any(|host| self.reads_history(host));
        let is_reached = || match cluster.link(node) {
            Some(link) => is_active(cluster.connection(link)) && cluster.launcher(link).is_none_or(is_active),
            None => cluster.accepts_actions(node),
        };
        cluster.options.fencing != Fencing::Disabled || is_reached()
    }

    /// Whether a node is in maintenance. A node whose connection is not managed counts as in maintenance (STATE-54).
    fn is_in_maintenance(&self, node: usize) -> bool {
        let Some(link) = self.cluster.link(node) else { return self.member(node) == Some(NodeState::Maintenance) };
        let connection = self.cluster.connection(link);
        let is_blocked = self.blocked.iter().any(|(name, _)| connection.is_called(name));
        let is_managed = self.meta(connection).management == Management::Managed && !is_blocked;
        let is_kept = || self.cluster.may_be_active_on(connection).any(|host| self.is_in_maintenance(host));
        self.reads_history(node) && (link.remote_state == RemoteState::Maintenance || !is_managed || is_kept())
    }

    /// Whether a primitive keeps its state because it lost its ticket.
    pub fn is_frozen(&self, part: &Part) -> bool {
        self.cluster.nodes().any(|node| self.left_alone(part, node) == Some(FROZEN))
    }

    /// Whether an action of a primitive is blocked.
    pub fn has_blocked_action(&self, part: &Part) -> bool {
        self.with_blocked_action.iter().any(|name| part.is_called(name))
    }

    /// Whether a primitive stops on its node and can't start on the new one.
    pub fn cannot_start_again(&self, part: &Part) -> bool {
        self.cannot_start_again.iter().any(|name| part.is_called(name))
    }

    /// Whether the cluster leaves any primitive alone.
    pub fn leaves_something_alone(&self) -> bool {
        self.cluster.parts().any(|part| self.is_partly_left_alone(part))
    }

    /// Whether the cluster leaves any primitive of a resource alone.
    pub fn is_left_alone(&self, resource: usize) -> bool {
        self.cluster.parts_of(resource).iter().any(|part| self.is_partly_left_alone(part))
    }

    /// Whether any primitive of a resource is starting.
    pub fn is_any_starting(&self, resource: usize) -> bool {
        self.cluster.parts_of(resource).iter().any(|part| self.is_starting(part))
    }

    /// Whether a node is lost or will be fenced. This also applies to a node whose connection runs on such a node.
    pub fn is_lost_or_fenced(&self, node: usize) -> bool {
        let is_lost = self.member(node).map_or_else(|| !self.cluster.accepts_actions(node), NodeState::is_lost);
        let name = self.cluster.node_name(node);
        let is_cut_off =
            |link: &Link| self.cluster.may_be_active_on(self.cluster.connection(link)).any(|host| self.is_lost_or_fenced(host));
        let is_fenced = self.unclean.contains(&name) || self.graph.fencing_of(&name).is_some();
        is_lost || is_fenced || self.cluster.link(node).is_some_and(is_cut_off)
    }

    /// Whether a node should be fenced and can't be.
    pub fn is_left_unclean(&self, node: usize) -> bool {
        let name = self.cluster.node_name(node);
        self.unclean.contains(&name) && self.graph.fencing_of(&name).is_none()
    }

    /// Whether any node is lost or will be fenced.
    pub fn loses_a_node(&self) -> bool {
        self.cluster.nodes().any(|node| self.is_lost_or_fenced(node))
    }

    /// Whether the cluster leaves a primitive alone on any node.
    pub fn is_partly_left_alone(&self, part: &Part) -> bool {
        self.cluster.nodes().any(|node| self.left_alone(part, node).is_some())
    }

    /// Whether the transition connects a remote node. The machine may be running already.
    pub fn is_being_connected(&self, node: usize) -> bool {
        let link = self.cluster.link(node).filter(|link| link.launcher.is_none());
        link.is_some_and(|link| self.graph.of_part(self.cluster.connection(link)).any(Action::activates))
    }

    /// Whether a remote node stays connected, perhaps by one of several connections, or a guest stays active.
    fn stays_connected(&self, node: usize) -> bool {
        let Some(link) = self.cluster.link(node) else { return false };
        let ends = |part: &Part| (0..self.cluster.members.len()).any(|host| self.will_be_active_on(part, host));
        let goes_on = |part: &Part| ends(part) && !self.graph.of_part(part).any(Action::activates);
        let connection = self.cluster.connection(link);
        self.cluster.launcher(link).map_or_else(|| ends(connection), |launcher| goes_on(launcher) && goes_on(connection))
    }

    /// The actions that make primitives active on a node, with the primitives.
    pub fn activations(&self) -> impl Iterator<Item = (&'c Part, &Action)> {
        let activations = self.graph.done().filter(|action| action.activates());
        activations.filter_map(|action| Some((self.cluster.parts().find(|part| part.is_called(&action.resource))?, action)))
    }

    /// The node of an action.
    pub fn node_of(&self, action: &Action) -> Option<usize> {
        self.cluster.nodes().find(|&node| action.node == Some(self.cluster.node_name(node)))
    }

    /// Whether a primitive is active on a node after the transition.
    pub fn will_be_active_on(&self, part: &Part, node: usize) -> bool {
        let name = self.cluster.node_name(node);
        let done = |task: &str| self.graph.at_node(part, task, &name).is_some();
        let is_reached = self.cluster.accepts_actions(node)
            || (self.reads_history(node) && (self.is_being_connected(node) || self.stays_connected(node)));
        let stays = is_reached && self.cluster.history(part, node).may_be_active() && !done("stop");
        done("start") || done("migrate_from") || (stays && self.graph.fencing_of(&name).is_none())
    }

    /// Whether an instance of an interleaved clone may lack a partner in a clone or bundle that must start first. Such an
    /// instance gets no node. The cluster notices this only when it applies orders (INST-64), and resources colocated with the
    /// instance already have their nodes then.
    pub fn may_lack_partners(&self, resource: usize) -> bool {
        let all_resources = &self.cluster.resources;
        let waits = |constraint: &Constraint| match constraint {
            Constraint::Order { pair, .. } => pair.dependent == resource && all_resources[pair.primary].has_instances(),
            Constraint::OrderSet { resources, .. } => {
                resources.contains(&resource)
                    && resources.iter().any(|&other| other != resource && all_resources[other].has_instances())
            }
            _ => false,
        };
        all_resources[resource].is_interleaved() && self.cluster.constraints.iter().any(waits)
    }

    /// Whether a primitive is starting on any node. The cluster continues such a start in any case (ACT-50).
    pub fn is_starting(&self, part: &Part) -> bool {
        self.cluster.nodes().any(|node| self.cluster.history(part, node) == History::StartPending)
    }

    /// Actions that others wait for, but that are not in the graph.
    pub fn absent(&self) -> &[GraphAction] {
        &self.transition.absent
    }
}
