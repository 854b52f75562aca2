//! No healthy service stops, moves or loses its promotion without a cause (NODE-24).

use std::collections::BTreeSet;

use super::{Rules, begun, ended, failed, loses_daemon};
use crate::agents::{Fault, Role};
use crate::remotes::{REMOTES, launcher_of};
use crate::trace::{Call, Entry, Event};
use crate::world::World;

/// What may make services stop.
#[derive(Debug, Clone, Default)]
pub struct Causes {
    /// All services may stop on these nodes.
    nodes: BTreeSet<u32>,
    /// These nodes have been without quorum, so they may also stop the services of their remote nodes (REMOTE-33).
    hosts: BTreeSet<u32>,
    /// These instances of clones may stop.
    instances: BTreeSet<(String, u32)>,
    /// These resources may stop anywhere. Clones among them may only be demoted.
    resources: BTreeSet<String>,
    /// These resources may be active twice, because a pending node runs them.
    unprotected: BTreeSet<String>,
}

impl Causes {
    /// Something may stop a resource anywhere, or demote it.
    pub fn allow_resource(&mut self, resource: &str) {
        self.resources.insert(resource.to_owned());
    }

    /// Something may stop all services of a node.
    pub fn allow_node(&mut self, node: u32) {
        self.nodes.insert(node);
    }

    pub fn may_be_twice(&self, resource: &str) -> bool {
        self.unprotected.contains(resource)
    }

    fn allow_instance(&mut self, world: &World, resource: &str, node: u32, is_promoting: bool) {
        self.instances.insert((resource.to_owned(), node));
        if is_promoting || !world.is_clone(resource) || world.role(node, resource) == Some(Role::Promoted) {
            self.allow_resource(resource);
        }
    }

    fn allow_services_of(&mut self, world: &World, node: u32) {
        world.machine(node).services.keys().for_each(|resource| self.allow_instance(world, resource, node, false));
    }

    pub(super) fn observe(&mut self, world: &World, rules: &Rules, entry: &Entry) {
        let node = entry.node;
        let stops_without_quorum = !matches!(rules.policy, "ignore" | "freeze");
        let is_disturbed = match &entry.event {
            Event::View(_, false) | Event::Quorum(false) => stops_without_quorum,
            event => loses_daemon(event) || matches!(event, Event::AskedToLeave),
        };
        if is_disturbed && matches!(entry.event, Event::View(..) | Event::Quorum(_)) {
            self.hosts.insert(node);
        }
        if is_disturbed {
            self.allow_node(node);
            self.allow_services_of(world, node);
            for call in world.running_calls(node).filter(|call| call.changes_role()) {
                self.allow_instance(world, &call.resource, node, call.action == "promote");
            }
        }
        if let Event::Crashed(resource) = &entry.event {
            self.allow_instance(world, resource, node, false);
        }
        let lie = ended(world, entry).filter(|call| world.fault_of(call) == Some(Fault::Lies));
        if let Some(call) = failed(world, entry).or(lie).filter(|call| !call.is_of_connection) {
            self.allow_instance(world, &call.resource, node, call.action == "promote");
            if call.action == "stop" {
                self.allow_node(node);
            }
        }
        let Some(call) = begun(world, entry) else { return };
        if call.agent == "ping" && world.fault_of(call) == Some(Fault::Lies) {
            self.allow_resource(rules.needs_ping);
        }
        if call.changes_role() {
            self.follow_remotes(world, call);
            self.nodes.clone().into_iter().for_each(|node| self.allow_services_of(world, node));
            if self.nodes.contains(&node) {
                self.allow_instance(world, &call.resource, node, call.action == "promote");
            }
            self.note_pending_nodes(world, call);
            self.check(world, rules, call);
        }
    }

    /// A guest and its launcher take each other down (REMOTE-38).
    fn follow_remotes(&mut self, world: &World, call: &Call) {
        self.nodes.clone().into_iter().for_each(|node| self.allow_services_of(world, node));
        if world.is_remote(call.node) && self.hosts.contains(&call.host) {
            self.allow_node(call.node);
        }
        for (guest, ..) in REMOTES.into_iter().filter(|_| world.site.has_remotes) {
            match launcher_of(guest) {
                Some(launcher) if self.nodes.contains(&guest) => self.allow_resource(launcher),
                Some(launcher) if self.resources.contains(launcher) => self.allow_node(guest),
                _ => {}
            }
        }
    }

    /// The cluster doesn't fence a pending node (NODE-6), not even when it goes away. If no daemon remembers it from before,
    /// its services are not protected.
    fn note_pending_nodes(&mut self, world: &World, call: &Call) {
        let is_pending = |other: &u32| world.is_pending_stranger(call.node, *other);
        if world.active(&call.resource).iter().any(is_pending) {
            self.unprotected.insert(call.resource.clone());
            self.allow_resource(&call.resource);
            self.instances.extend(world.nodes().map(|node| (call.resource.clone(), node)));
        }
    }

    fn check(&self, world: &World, rules: &Rules, call: &Call) {
        let Call { resource, action, node, .. } = call;
        let is_harmed = match (action.as_str(), world.role(*node, resource)) {
            ("stop" | "migrate_to", role) => role.is_some(),
            ("demote", role) => role == Some(Role::Promoted),
            _ => false,
        };
        let is_tied = rules.tied.contains(&resource.as_str()) && rules.tied.iter().any(|other| self.resources.contains(*other));
        let may_move = (is_tied || self.resources.contains(resource)) && (action == "demote" || !call.is_of_clone());
        let has_cause = may_move || self.instances.contains(&(resource.clone(), *node));
        assert!(!is_harmed || has_cause, "NODE-24: the healthy {resource} gets a {action} on n{node} without a cause");
    }
}

impl World {
    fn is_clone(&self, resource: &str) -> bool {
        self.all_calls.iter().find(|call| call.resource == resource).is_some_and(Call::is_of_clone)
    }

    /// Whether the daemons of a node's ring know another node only as a member of corosync. It is pending, or has been.
    fn is_pending_stranger(&self, node: u32, other: u32) -> bool {
        let ring = self.corosync.members(node);
        let fellows = || ring.iter().filter_map(|&fellow| self.daemon(fellow).filter(|_| fellow != other));
        let has_met = fellows().any(|daemon| !daemon.terms.is_disjoint(&self.machine(other).terms));
        other != node && !has_met && fellows().any(|daemon| daemon.counted.contains(&other))
    }
}
