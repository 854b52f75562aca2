//! Applies what a resource's history on a node says about the resource and the node (HIST section 10).

use crate::actions::{claim_on_node, ensure_action, request_fencing};
use crate::cib::Score;
use crate::model::{ActionKey, Cause, FenceReason, NodeId, OnFail, ResourceId, Role, SchedulerState, Task, add_score};
use crate::read::history::active::add_active;
use crate::read::history::reader::HistoryReader;

impl HistoryReader<'_, '_> {
    /// Applies the role and the failure response that result from all entries.
    pub fn apply(&mut self) {
        let known_active = self.resource().role > Role::Stopped;
        if self.resource().role != Role::Unknown {
            self.mark_known();
        }
        let failed = self.response != OnFail::Ignore;
        if known_active && !self.node().online && !self.node().maintenance && self.resource().managed {
            self.fence_offline_node();
        }
        // If the node is unclean, it will be fenced, and nothing else is done about failures (HIST-53).
        let response = if self.node().unclean { OnFail::Ignore } else { self.response };
        if failed && known_active && self.node().unclean && self.node().online {
            self.resource_mut().has_unheeded_failure = true;
        }
        self.apply_response(response, known_active);
        self.mark_node_seen();
        if known_active {
            self.record_active(failed, response);
        } else {
            self.clear_inactive();
        }
        let resource = &mut self.run[self.id];
        let is_source = resource.partial_migration.is_some_and(|migration| migration.source == self.node);
        if resource.role == Role::Stopped && !resource.active_on.is_empty() && is_source {
            resource.role = Role::Started;
        }
    }

    /// Records that the resource's state on the node is known. One instance's history is enough for a whole anonymous clone
    /// (HIST-51).
    pub(super) fn mark_known(&mut self) {
        let mut at = Some(self.id);
        while let Some(id) = at {
            self.run[id].known_on.insert(self.node);
            at = self.run[id].parent.filter(|_| !self.run[id].unique);
        }
    }

    /// Fences an offline node that the resource was active on. Fencing of a remote node is revoked if its connection recovers
    /// (HIST-52).
    pub(super) fn fence_offline_node(&mut self) {
        let active = FenceReason::ActiveThere(self.id);
        if self.run.cluster.is_guest(self.node) {
            self.must_stop();
            request_fencing(self.run, self.node, active, false);
        } else if self.run.cluster.options.fencing_enabled {
            let connection = self.node().connection;
            let may_return = connection.is_some_and(|connection| !self.run[connection].failed);
            if may_return {
                self.run[self.node].seen = false;
            }
            let reason = if may_return { FenceReason::ActiveThereRevocable(self.id) } else { active };
            request_fencing(self.run, self.node, reason, false);
        }
    }

    /// Carries out the response to a failure (HIST-54).
    pub(super) fn apply_response(&mut self, response: OnFail, known_active: bool) {
        match response {
            OnFail::Ignore => {}
            OnFail::Demote => {
                self.resource_mut().failed = true;
                self.require_action(self.id, Task::Demote);
            }
            OnFail::FenceNode => request_fencing(self.run, self.node, FenceReason::FailedThere(self.id), false),
            OnFail::Standby => {
                self.run[self.node].standby = true;
                self.run[self.node].standby_on_fail = true;
            }
            OnFail::Block => {
                self.resource_mut().managed = false;
                self.resource_mut().blocked = true;
            }
            OnFail::Ban => self.ban_self(Cause::Failure),
            OnFail::Stop => self.resource_mut().next_role = Role::Stopped,
            OnFail::Restart => {
                if known_active {
                    self.must_stop();
                    self.require_action(self.id, Task::Stop);
                }
            }
            OnFail::RestartContainer => self.restart_container(known_active),
            OnFail::ResetRemote => self.reset_remote(known_active),
        }
    }

    /// Plans a stop of the resource's container. Without a container, the resource itself stops (HIST-56).
    fn restart_container(&mut self, known_active: bool) {
        self.must_stop();
        match self.resource().launcher {
            Some(container) if self.run.cluster.bundle_of(self.id).is_some() => {
                // The container's node may not be known yet, so the stop is planned after all histories are read.
                self.run.history.containers_to_stop.push(container);
            }
            Some(container) => self.require_action(container, Task::Stop),
            None if known_active => self.require_action(self.id, Task::Stop),
            None => {}
        }
    }

    /// Carries out the response to a failed remote connection: fences the remote node and stops the connection (HIST-57).
    fn reset_remote(&mut self, known_active: bool) {
        self.must_stop();
        let remote = self.connected_node().filter(|&node| self.run.cluster.is_remote(node) && !self.run[node].fenced);
        if let Some(node) = remote.filter(|_| self.run.cluster.options.fencing_enabled) {
            request_fencing(self.run, node, FenceReason::RemoteConnectionUnrecoverable, false);
        }
        if known_active {
            self.require_action(self.id, Task::Stop);
        }
        if self.resource().reconnect_interval_ms > 0 {
            self.resource_mut().next_role = Role::Stopped;
        }
    }

    /// If a connection failed and its node is unclean, the node must be fenced even if the connection recovers (HIST-58).
    fn mark_node_seen(&mut self) {
        if self.resource().failed
            && let Some(node) = self.connected_node()
            && self.run[node].unclean
        {
            self.run[node].seen = true;
        }
    }

    fn record_active(&mut self, failed: bool, response: OnFail) {
        add_active(self.run, self.id, self.node, failed);
        match response {
            OnFail::Ignore => {}
            OnFail::Demote | OnFail::Block => self.resource_mut().failed = true,
            _ => self.must_stop(),
        }
    }

    /// Removes the traces of a resource that isn't active here. A numbered instance loses its history name. Any other resource
    /// need not be stopped on this node (HIST-60).
    fn clear_inactive(&mut self) {
        if self.resource().history_name.as_ref().is_some_and(|name| name.contains(':')) {
            self.run.cluster.set_history_name(self.id, None);
            return;
        }
        make_stops_optional(self.run, self.id, self.node);
    }

    /// Returns the node that the resource connects, if it is a connection.
    fn connected_node(&self) -> Option<NodeId> {
        if self.resource().is_connection { self.run.cluster.node_of_connection(self.id) } else { None }
    }

    fn require_action(&mut self, id: ResourceId, task: Task) {
        ensure_action(self.run, id, ActionKey::once(task), Some(self.node), false);
    }

    /// Bans the resource from the node. Other instances of an anonymous clone aren't affected.
    pub fn ban_self(&mut self, cause: Cause) {
        add_score(self.run, self.id, Some(self.node), Score::MINUS_INFINITY, cause);
    }
}

/// Makes the stops of a resource optional on a node where it isn't active.
pub(super) fn make_stops_optional(run: &mut SchedulerState<'_>, id: ResourceId, node: NodeId) {
    if run.plan.with_task(id, Task::Stop).is_empty() {
        return;
    }
    for stop in claim_on_node(run, id, ActionKey::once(Task::Stop), node) {
        run[stop].optional = true;
    }
}
