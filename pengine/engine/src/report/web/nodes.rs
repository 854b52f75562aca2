//! Collects what the page says about each node: its condition before and after the transition, and what is planned for it.

use std::collections::HashMap;

use crate::report::document::{NodeAction, NodeStatus, NodeVerb, PlannedAction, SimulationReport};

/// The fencing action that gives a node its access back.
pub(super) const SWITCH_ON: &str = "on";

pub(super) struct Node<'r> {
    pub(super) name: &'r str,
    pub(super) before: Option<&'r NodeStatus>,
    pub(super) after: Option<&'r NodeStatus>,
    pub(super) actions: Vec<&'r NodeAction>,
}

impl Node<'_> {
    pub(super) fn changes(&self) -> bool {
        !self.actions.is_empty() || self.before.map(condition) != self.after.map(condition)
    }

    pub(super) fn is_fenced(&self) -> bool {
        self.actions.iter().any(|action| action.action == NodeVerb::Fence && action.fencing.as_deref() != Some(SWITCH_ON))
    }

    /// Whether it is down, and nothing is planned about it.
    pub(super) fn stays_down(&self) -> bool {
        self.actions.is_empty() && self.after.is_some_and(|node| node.unclean || !node.online)
    }
}

#[derive(Default)]
struct Collector<'r> {
    nodes: Vec<Node<'r>>,
    index: HashMap<&'r str, usize>,
}

impl<'r> Collector<'r> {
    fn named(&mut self, name: &'r str) -> &mut Node<'r> {
        let nodes = &mut self.nodes;
        let at = *self.index.entry(name).or_insert_with(|| {
            nodes.push(Node { name, before: None, after: None, actions: Vec::new() });
            nodes.len() - 1
        });
        &mut nodes[at]
    }
}

/// Returns all nodes by name.
pub(super) fn collect(report: &SimulationReport) -> Vec<Node<'_>> {
    let mut collector = Collector::default();
    for node in report.current_status.iter().flat_map(|status| &status.nodes) {
        collector.named(&node.name).before = Some(node);
    }
    for node in report.revised_status.iter().flat_map(|status| &status.nodes) {
        collector.named(&node.name).after = Some(node);
    }
    for action in report.actions.iter().flatten() {
        if let PlannedAction::Node(action) = action {
            collector.named(&action.node).actions.push(action);
        }
    }
    collector.nodes
}

/// Says in a word how a node is.
pub(super) fn condition(node: &NodeStatus) -> &'static str {
    match node {
        _ if node.unclean => "unclean",
        _ if !node.online => "offline",
        _ if node.pending => "joining",
        _ if node.shutting_down => "shutting down",
        _ if node.standby || node.standby_on_fail => "standby",
        _ if node.maintenance => "maintenance",
        _ => "online",
    }
}
