//! The actions of a transition as an enum, and their order as a graph.

use std::fmt;

use petgraph::graph::DiGraph;
use rustc_hash::FxHashMap;

use super::{ElementKind, GraphAction, Transition, Work};

/// An action of a transition.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
#[non_exhaustive]
// `resource` is the name of the resource, and `node` that of the node.
#[allow(missing_docs)]
pub enum Action {
    /// An agent or a fence device has to do something.
    Work(Work),
    /// Stop repeating a monitor.
    #[non_exhaustive]
    CancelMonitor { resource: String, node: String },
    /// Forget the failures of a resource on a node.
    #[non_exhaustive]
    ForgetFailures { resource: String, node: String },
    /// Forget all that is known about a resource on a node.
    #[non_exhaustive]
    ForgetHistory { resource: String, node: String },
    /// The node may leave the cluster.
    #[non_exhaustive]
    Shutdown { node: String },
    /// Nothing to do. It marks a point in the order, such as "all members of the group have started".
    #[non_exhaustive]
    Milestone { name: String },
    /// An action that can't run. Nothing that waits for it may run either.
    #[non_exhaustive]
    Impossible { name: String },
}

impl GraphAction {
    /// What the action is.
    #[must_use]
    pub fn to_action(&self) -> Action {
        let operation = self.attribute("operation").unwrap_or_default();
        let text = |text: Option<&str>| text.unwrap_or_default().to_owned();
        let (resource, node) = (text(self.resource("id")), text(self.attribute("on_node")));
        let name = || text(self.attribute("operation_key"));
        match (self.kind, operation) {
            _ if self.details.is_none() => Action::Impossible { name: name() },
            (ElementKind::Cluster, "stonith") => {
                Action::Work(Work::of_fencing(self.detail("CRM_meta_stonith_action").unwrap_or("reboot"), &node))
            }
            (ElementKind::Cluster, "do_shutdown") => Action::Shutdown { node },
            (ElementKind::Cluster, "clear_failcount") => Action::ForgetFailures { resource, node },
            (ElementKind::Cluster, "lrm_delete") | (ElementKind::Resource, "delete") => Action::ForgetHistory { resource, node },
            (ElementKind::Resource, "cancel") => Action::CancelMonitor { resource, node },
            (ElementKind::Resource, _) => Action::Work(Work::of_operation(operation, &resource, &node, |name| self.detail(name))),
            (ElementKind::Cluster | ElementKind::Pseudo, _) => Action::Milestone { name: name() },
        }
    }
}

impl Transition {
    /// The actions as a graph of [`petgraph`]. An edge leads from an action to one that waits for it.
    #[must_use]
    pub fn to_graph(&self) -> DiGraph<Action, ()> {
        let mut graph = DiGraph::new();
        let actions = self.synapses.iter().map(|synapse| &synapse.action).chain(&self.absent);
        let places: FxHashMap<u32, _> = actions.map(|action| (action.id, graph.add_node(action.to_action()))).collect();
        for synapse in &self.synapses {
            let edges = synapse.inputs.iter().filter_map(|input| places.get(input).zip(places.get(&synapse.action.id)));
            for (&first, &then) in edges {
                graph.add_edge(first, then, ());
            }
        }
        graph
    }
}

impl fmt::Display for Action {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Work(work) => work.fmt(out),
            Self::CancelMonitor { resource, node } => write!(out, "cancel a monitor of {resource} on {node}"),
            Self::ForgetFailures { resource, node } => write!(out, "forget the failures of {resource} on {node}"),
            Self::ForgetHistory { resource, node } => write!(out, "forget the history of {resource} on {node}"),
            Self::Shutdown { node } => write!(out, "shut down {node}"),
            Self::Milestone { name } => write!(out, "reach {name}"),
            Self::Impossible { name } => write!(out, "{name} (impossible)"),
        }
    }
}
