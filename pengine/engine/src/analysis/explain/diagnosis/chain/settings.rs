//! The settings and states that decide about a resource wherever it may run.

use super::super::super::context::ExplainContext;
use super::super::{MainCause, NodeObstacle, Obstacle};
use crate::model::{LossPolicy, ResourceId, TicketUse};

impl ExplainContext<'_, '_> {
    /// A cause that affects all resources.
    pub(super) fn cause_for_all(&self, at: ResourceId) -> Option<MainCause> {
        let options = &self.run.cluster.options;
        if options.maintenance_mode {
            return Some(MainCause::MaintenanceMode);
        }
        if options.fencing_enabled && !self.run.cluster.has_fencing_device() {
            return Some(MainCause::NoFenceDevice);
        }
        if options.stop_all_resources {
            return Some(MainCause::StopAllResources);
        }
        (!self.run.cluster.has_quorum && self.waits_for_quorum(at)).then(|| self.no_quorum())
    }

    pub(super) fn no_quorum(&self) -> MainCause {
        MainCause::NoQuorum { policy: self.option("no-quorum-policy").value }
    }

    /// A cause in the settings or the state of the resource itself.
    pub(super) fn cause_in_settings(&self, at: ResourceId) -> Option<MainCause> {
        let resource = &self.run[at];
        let name = self.resource_name(at);
        if resource.removed {
            return Some(MainCause::Removed { resource: name });
        }
        if let Some(ticket) = self.frozen_by(at) {
            return Some(ticket);
        }
        if resource.blocked && resource.active_on.len() > 1 {
            let nodes = resource.active_on.iter().map(|&node| self.node_name(node)).collect();
            return Some(MainCause::ActiveOnSeveral { resource: name, nodes });
        }
        if let Some(&node) = resource.active_on.iter().find(|&&node| self.run[node].maintenance).filter(|_| !resource.managed) {
            // A remote node is also in maintenance while its connection is unmanaged, and only the connection's setting ends that.
            let connection = self.run[node].connection.filter(|&connection| connection != at && !self.run[connection].managed);
            let of_connection = connection.and_then(|connection| self.cause_in_settings(connection));
            return of_connection.or_else(|| Some(MainCause::NodeMaintenance { node: self.node_name(node) }));
        }
        if resource.blocked {
            let failure = resource.active_on.iter().find_map(|&node| self.last_failure(at, node));
            let is_fencing_off = !self.run.cluster.options.fencing_enabled;
            return Some(MainCause::Blocked { resource: name, failure, is_fencing_off });
        }
        if !resource.managed {
            let setting = self.setting(at, "maintenance").filter(|_| resource.maintenance);
            return Some(MainCause::NotManaged { resource: name, setting: setting.or_else(|| self.setting(at, "is-managed")) });
        }
        let role = resource.meta("target-role").unwrap_or_default();
        let is_kept_down = match role.to_ascii_lowercase().as_str() {
            "stopped" => true,
            "unpromoted" | "slave" => self.run.cluster.is_promotable(at),
            _ => false,
        };
        is_kept_down.then(|| MainCause::TargetRole { resource: name, setting: self.setting(at, "target-role") })
    }

    /// The missing ticket that a resource waits for without stopping.
    fn frozen_by(&self, at: ResourceId) -> Option<MainCause> {
        let (cluster, resource) = (&self.run.cluster, &self.run[at]);
        let uses = cluster.ancestry(at).flat_map(|at| &self.run[at].tickets).map(|&id| &cluster[id]);
        let is_missing =
            |usage: &TicketUse| cluster.tickets.get(usage.ticket).is_some_and(|ticket| !ticket.granted || ticket.standby);
        let mut frozen = uses.filter(|usage| resource.blocked && usage.loss_policy == LossPolicy::Freeze && is_missing(usage));
        let ticket = cluster.tickets.get(frozen.next()?.ticket)?;
        let obstacle = Obstacle::Ticket { ticket: ticket.id.clone(), standby: ticket.granted };
        let nodes =
            resource.active_on.iter().map(|&node| NodeObstacle { node: self.node_name(node), obstacle: obstacle.clone() });
        Some(MainCause::KeptOff { resource: self.resource_name(at), has_place: true, nodes: nodes.collect() })
    }
}
