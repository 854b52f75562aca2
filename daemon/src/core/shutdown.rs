//! Shutdown of nodes, and of the daemon without its services.

use std::collections::BTreeSet;

use pengine::transition::{ElementKind, Transition};
use pengine_control::Happening;

use super::{Command, Core, CoreEffect, StateChange};

/// What is shutting down.
#[derive(Debug, Default)]
pub struct Shutdown {
    /// The nodes that want to leave the cluster.
    leaving: BTreeSet<String>,
    /// The daemon ends, its services continue, and nothing is started any more.
    leaves_services: bool,
}

impl Shutdown {
    /// Whether a node wants to leave the cluster.
    pub fn is_leaving(&self, node: &str) -> bool {
        self.leaving.contains(node)
    }

    /// Whether the daemon ends and its services continue.
    pub fn leaves_services(&self) -> bool {
        self.leaves_services
    }

    /// Removes a node from those that want to leave. Returns whether it was one.
    pub fn remove(&mut self, node: &str) -> bool {
        self.leaving.remove(node)
    }

    fn take_all_but(&mut self, busy: &BTreeSet<&str>) -> BTreeSet<String> {
        let (busy, others) = std::mem::take(&mut self.leaving).into_iter().partition(|node| busy.contains(node.as_str()));
        self.leaving = busy;
        others
    }
}

impl Core {
    /// A node wants to leave: first its services are stopped, or moved to other nodes.
    pub(super) fn request_shutdown(&mut self, node: String) {
        let value = Some(self.now.epoch_s.to_string());
        self.change_state(StateChange::Attribute { node: node.clone(), name: "shutdown".to_owned(), value });
        self.backoff.reset();
        self.request_decision(&format!("{node} is to end"));
        self.shutdown.leaving.insert(node);
    }

    /// Starts nothing more. Agents that are running continue: a service whose start is interrupted would neither run nor be stopped.
    pub(super) fn leave_services(&mut self) {
        self.shutdown.leaves_services = true;
        self.fencing.give_up();
        self.transitions.halt("the daemon is to end");
    }

    /// Lets a node leave that wants to.
    pub(super) fn allow_shutdown(&mut self, node: String) {
        let active = self.active_resources().active;
        let left: Vec<&str> = active.iter().filter(|(_, at)| *at == node).map(|(resource, _)| resource.as_str()).collect();
        if !left.is_empty() {
            let text = format!("{node} ends without stopping these unmanaged or blocked services: {}", left.join(", "));
            self.publish(Happening::Warning { text });
        }
        self.change_state(StateChange::ShutdownAllowed { node: node.clone() });
        self.effects.push(CoreEffect::ShutdownAllowed(node));
    }

    /// Nothing is left to do: lets all nodes leave that want to.
    pub(super) fn allow_all_shutdowns(&mut self) {
        if !self.is_busy() {
            self.allow_shutdowns_except(&BTreeSet::new());
        }
    }

    fn allow_shutdowns_except(&mut self, busy: &BTreeSet<&str>) {
        self.shutdown.take_all_but(busy).into_iter().for_each(|node| self.allow_shutdown(node));
    }

    /// Lets nodes leave for which a transition has no actions. They need not wait for actions that are repeated on other nodes.
    pub(super) fn allow_shutdowns_without_actions(&mut self, transition: &Transition) {
        let actions = transition.synapses.iter().map(|synapse| &synapse.action);
        let planned =
            actions.filter(|action| action.kind != ElementKind::Pseudo).filter_map(|action| action.attribute("on_node"));
        let running: Vec<String> = self.busy_nodes();
        self.allow_shutdowns_except(&planned.chain(running.iter().map(String::as_str)).collect());
    }

    /// Lets nodes leave that run nothing. They need not wait for what fails on others.
    pub(super) fn allow_shutdowns_without_services(&mut self) {
        if self.shutdown.leaving.is_empty() {
            return;
        }
        let active = self.active_resources().active;
        let running = self.busy_nodes();
        self.allow_shutdowns_except(&active.iter().map(|(_, node)| node).chain(&running).map(String::as_str).collect());
    }

    /// The nodes where agents are running.
    fn busy_nodes(&self) -> Vec<String> {
        self.commands.iter().map(|Command { node, .. }| node.clone()).collect()
    }
}
