//! Shutdown of nodes, and of the daemon without its services.

use std::collections::BTreeSet;

use pengine::Snapshot;
use pengine::report::document::PrimitiveStatus;
use pengine::transition::{ElementKind, GraphAction, Transition};
use pengine_control::Happening;
use serde::{Deserialize, Serialize};

use super::migrations::destination;
use super::{Core, CoreEffect, Membership, StateChange, TransitionRunner};

/// What is shutting down.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Shutdown {
    /// The nodes that want to leave the cluster.
    leaving: BTreeSet<String>,
    /// The members that were fenced or allowed to leave. Their daemons are about to end.
    departed: BTreeSet<String>,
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

    /// Whether a node may still be a member, but was fenced or allowed to leave.
    pub fn has_departed(&self, node: &str) -> bool {
        self.departed.contains(node)
    }

    /// Forgets that nodes wanted to leave which are gone.
    pub fn keep_leaving_of(&mut self, membership: &Membership) {
        self.leaving.retain(|node| membership.has(node));
    }

    /// Forgets departed nodes that are no members any more.
    pub fn keep_departed_of(&mut self, membership: &Membership) {
        self.departed.retain(|node| membership.has(node));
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
        self.transitions.halt("the daemon is to end");
    }

    /// Lets the nodes leave that want to, and for which a decision has nothing to do. `whole` also has the actions that must
    /// wait for running agents or for a pause (NODE-9).
    pub(super) fn allow_shutdowns(&mut self, whole: &Transition) {
        if !self.shutdown.leaving.is_empty() {
            let planned: BTreeSet<&str> = working_nodes(whole).collect();
            let idle = self.shutdown.leaving.iter().filter(|node| !planned.contains(node.as_str()));
            self.allow_shutdowns_among(idle.cloned().collect());
        }
    }

    /// Decides again if a transition did work on a node that is still there. Its shutdown may have waited for something else.
    /// Work that could not begin doesn't count: the next decision would be the same.
    pub(super) fn look_at_leaving_nodes_after(&mut self, runner: &TransitionRunner) {
        let mut nodes = runner.ended_actions().filter_map(working_node).filter(|node| self.shutdown.is_leaving(node));
        if let Some(node) = nodes.next().filter(|node| self.failed_fencing().iter().all(|failed| failed.node != *node)) {
            self.timer.request(self.now, 0, &format!("{node} is to end"));
        }
    }

    /// Lets those of these nodes leave that want to, unless an agent or a managed service runs there (NODE-10, NODE-36).
    pub(super) fn allow_shutdowns_among(&mut self, mut nodes: BTreeSet<String>) {
        nodes.retain(|node| self.shutdown.is_leaving(node));
        for command in self.commands.iter() {
            nodes.remove(&command.node);
        }
        for node in self.commands.operations().filter_map(destination) {
            nodes.remove(node);
        }
        for node in self.transitions.waiting_notifications().filter_map(working_node) {
            nodes.remove(node);
        }
        if nodes.is_empty() {
            return;
        }
        let settings = self.engine_settings();
        let mut snapshot = Snapshot::read(self.document.cib(), &settings);
        // Without a fence device the cluster starts and stops nothing.
        let manages = !snapshot.misses_fence_device();
        let status = snapshot.status();
        let primitives = status.primitives();
        for node in nodes {
            let active = primitives.iter().filter(|primitive| primitive.nodes.iter().any(|active| active.name == node));
            let (held, left): (Vec<_>, Vec<_>) =
                active.partition(|primitive| manages && !primitive.maintenance && (primitive.managed || primitive.blocked));
            let names = |primitives: &[&&PrimitiveStatus]| {
                primitives.iter().map(|primitive| primitive.name.as_str()).collect::<Vec<_>>().join(", ")
            };
            if !held.is_empty() {
                let text =
                    format!("{node} can't end while these services are not stopped: {}; see 'pengine status'", names(&held));
                self.publish_warnings(vec![text]);
                continue;
            }
            if !left.is_empty() {
                let text = format!("{node} ends without stopping these unmanaged services: {}", names(&left));
                self.publish(Happening::Warning { text });
            }
            self.change_state(StateChange::ShutdownAllowed { node: node.clone() });
            self.depart(&node);
            self.emit(CoreEffect::ShutdownAllowed(node));
        }
    }

    /// Takes a member for gone whose daemon is about to end, so that nothing marks it as online again.
    pub(super) fn depart(&mut self, node: &str) {
        self.shutdown.leaving.remove(node);
        if self.membership.has(node) {
            self.membership.members.retain(|member| member.name != node);
            self.shutdown.departed.insert(node.to_owned());
        }
    }
}

/// The nodes where a transition calls an agent, or that it fences.
fn working_nodes(transition: &Transition) -> impl Iterator<Item = &str> {
    transition.synapses.iter().filter_map(|synapse| working_node(&synapse.action))
}

fn working_node(action: &GraphAction) -> Option<&str> {
    let works = action.kind == ElementKind::Resource || action.attribute("operation") == Some("stonith");
    action.attribute("on_node").filter(|_| works)
}
