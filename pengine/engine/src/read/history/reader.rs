//! Reads the history of one resource on one node (HIST section 2).

use crate::actions::ensure_action;
use crate::base::passes;
use crate::cib::{ElementRef, Score, ms_to_seconds, parse_integer};
use crate::model::{
    ActionKey, AllowedNode, Cause, FailedOperation, FailedProbe, HistoryIndex, KnownHistory, Node, NodeId, NodeTable, OnFail,
    Resource, ResourceId, Role, SchedulerState, ShutdownLock, Task, add_score, replace_table,
};
use crate::read::history::apply::make_stops_optional;
use crate::read::history::entry::HistoryEntry;
use crate::read::history::index::index;
use crate::read::history::known::known_history;
use crate::read::history::matching;
use crate::read::history::order::{ActiveSpan, sorted_entries};
use crate::read::history::quiet_probe::is_quiet_probe;
use crate::read::resources::properties::requested_role;
use std::sync::Arc;

/// The state while the history of a resource on a node is read.
pub(super) struct HistoryReader<'r, 'c> {
    pub run: &'r mut SchedulerState<'c>,
    pub id: ResourceId,
    pub node: NodeId,
    /// The most severe response to failures that weren't cleared.
    pub response: OnFail,
    pub last_failure: Option<HistoryEntry<'c>>,
    pub failed_probe: Option<FailedProbe>,
}

/// Reads an `lrm_resource`. Returns the resource that it belongs to (HIST-11, HIST-12).
pub(super) fn read_resource<'c>(run: &mut SchedulerState<'c>, node: NodeId, history: ElementRef<'c>) -> Option<ResourceId> {
    passes::count(|passes| passes.read_histories += 1);
    if let Some(known) = known_history(run, node, history)
        && let Some(id) = read_known(run, node, history, known)
    {
        return Some(id);
    }
    let name = history.id()?;
    let is_empty = history.children_named("lrm_rsc_op").next().is_none();
    if is_empty && !run.cluster.options.shutdown_lock {
        return None;
    }
    let id = match matching::attach_history(run, node, name) {
        Some(id) => id,
        None if is_empty => return None,
        None => crate::read::resources::removed::add_removed_resource(run, history)?,
    };
    let is_quiet = run[id].failure_timeout_ms == 0 && is_quiet_probe(history);
    let is_plain =
        run[id].unique && run[id].history_name.is_none() && !run[id].is_connection && run.cluster.bundle_of(id).is_none();
    if is_quiet && is_plain && !run[id].removed && !run.cluster.options.shutdown_lock {
        leave_inactive(run, node, id, requested_role(run, id).unwrap_or_default());
        return Some(id);
    }
    let mut reader = HistoryReader { run, id, node, response: OnFail::Ignore, last_failure: None, failed_probe: None };
    if reader.run.cluster.options.shutdown_lock {
        reader.read_lock(history);
    }
    if is_quiet {
        reader.finish(HistoryReader::read_quiet_probe);
    } else if reader.run.precautions.strays.get(&reader.resource().id).is_some_and(|nodes| nodes.contains(&reader.node().name)) {
        reader.read_stray(history);
    } else {
        reader.finish(|reader| {
            let entries = sorted_entries(history);
            for entry in &entries {
                reader.read_entry(entry);
            }
            reader.mark_recurring(&entries);
        });
    }
    Some(id)
}

/// Reads a history that an earlier run has looked at, if that tells enough about it.
fn read_known(run: &mut SchedulerState<'_>, node: NodeId, history: ElementRef<'_>, known: KnownHistory) -> Option<ResourceId> {
    let id = match known {
        KnownHistory::Quiet { resource, next_role } => {
            leave_inactive(run, node, resource, next_role);
            return Some(resource);
        }
        KnownHistory::AsConfigured { monitor_ms: None, .. } => return None,
        KnownHistory::AsConfigured { resource, is_instance: false, .. } => resource,
        KnownHistory::AsConfigured { .. } => matching::attach_history(run, node, history.id()?)?,
    };
    let mut reader = HistoryReader { run, id, node, response: OnFail::Ignore, last_failure: None, failed_probe: None };
    reader.finish(|reader| {
        reader.resource_mut().role = Role::Started;
        reader.resource_mut().next_role = Role::Unknown;
        if let KnownHistory::AsConfigured { monitor_ms: Some(interval @ 1..), .. } = known
            && reader.node().online
        {
            ensure_action(reader.run, id, ActionKey::recurring(Task::Monitor, interval), Some(node), true);
        }
    });
    Some(id)
}

/// Does what [`HistoryReader::apply`] comes to if nothing failed and the resource doesn't run. The resource is no part of an anonymous clone
/// or bundle.
fn leave_inactive(run: &mut SchedulerState<'_>, node: NodeId, id: ResourceId, next_role: Role) {
    let resource = &mut run[id];
    resource.known_on.insert(node);
    resource.next_role = next_role;
    let is_source = resource.partial_migration.is_some_and(|migration| migration.source == node);
    let role = if is_source && !resource.active_on.is_empty() { Role::Started } else { Role::Stopped };
    resource.role = role.max(resource.role);
    make_stops_optional(run, id, node);
}

impl<'c> HistoryReader<'_, 'c> {
    /// Reads the entries, and applies what they say. The highest role of all nodes stays.
    fn finish(&mut self, read_entries: impl FnOnce(&mut Self)) {
        let saved_role = std::mem::take(&mut self.resource_mut().role);
        read_entries(self);
        self.note_failed_probe();
        self.apply();
        self.limit_next_role();
        let role = &mut self.resource_mut().role;
        *role = saved_role.max(*role);
    }

    /// Keeps a failed probe for the careful policy, which limits its consequences (NODE-81).
    fn note_failed_probe(&mut self) {
        let Some(mut probe) = self.failed_probe else { return };
        probe.is_unsettled &= self.resource().role > Role::Stopped;
        if probe.is_unsettled {
            self.run.history.caches.unsettled_probes.insert((self.id, self.node));
        }
        if probe.is_unsettled || probe.bans_everywhere {
            self.run.history.failed_probes.push(probe);
            // No later excerpt may leave it out.
            self.run.history.expiring.push(self.id);
        }
    }

    /// What reading a quiet probe comes to.
    fn read_quiet_probe(&mut self) {
        self.resource_mut().role = Role::Stopped;
        self.resource_mut().next_role = Role::Unknown;
    }

    pub fn resource(&self) -> &Resource {
        &self.run[self.id]
    }

    pub fn resource_mut(&mut self) -> &mut Resource {
        &mut self.run[self.id]
    }

    pub fn node(&self) -> &Node {
        &self.run[self.node]
    }

    /// Returns the histories of all resources.
    pub fn index(&mut self) -> Arc<HistoryIndex<'c>> {
        index(self.run)
    }

    /// Marks the resource as failed, so that it has to stop.
    pub fn must_stop(&mut self) {
        self.resource_mut().failed = true;
        self.resource_mut().must_stop = true;
    }

    /// Makes the resource active. A higher role stays (HIST-40).
    pub fn activate(&mut self) {
        if self.resource().role < Role::Started {
            self.resource_mut().role = self.active_role();
        }
    }

    /// Returns the role of a resource that is known to be active, but not more.
    pub fn active_role(&self) -> Role {
        if self.run.cluster.is_promotable(self.id) { Role::Unpromoted } else { Role::Started }
    }

    /// Adds an entry to the list of failed operations (HIST-76).
    pub fn record_failure(&mut self, entry: &HistoryEntry<'c>) {
        let is_online = self.run[self.node].online;
        let Some(key) = entry.key().filter(|_| is_online || self.run.settings.keep_causes) else { return };
        let history = &mut self.run.history;
        if !is_online {
            history.failed_offline.push(FailedOperation { entry: entry.element, node: self.node, resource: self.id });
        } else if history.caches.failed_keys.insert((self.node, key)) {
            history.failed.push(FailedOperation { entry: entry.element, node: self.node, resource: self.id });
        }
    }

    /// Bans the resource from one node or from all. For an anonymous clone, the whole clone is banned (HIST-37).
    pub fn ban(&mut self, node: Option<NodeId>, cause: Cause) {
        let banned = if self.resource().unique { self.id } else { self.run.cluster.top_of(self.id) };
        add_score(self.run, banned, node, Score::MINUS_INFINITY, cause);
    }

    /// Reads the shutdown lock. A lock beyond its time limit is not set, and the history is deleted (HIST-75).
    fn read_lock(&mut self, history: ElementRef<'_>) {
        let since = history.attr("shutdown-lock").and_then(parse_integer).unwrap_or(0);
        if since == 0 {
            return;
        }
        let limit = ms_to_seconds(self.run.cluster.options.shutdown_lock_limit_ms);
        if limit > 0 && self.run.cluster.now > since.saturating_add(limit) {
            ensure_action(self.run, self.id, ActionKey::once(Task::LrmDelete), Some(self.node), false);
        } else {
            self.resource_mut().lock = Some(ShutdownLock { node: self.node, since });
        }
    }

    /// Adds optional actions for the recurring operations that the node carries out (HIST-28).
    fn mark_recurring(&mut self, entries: &[HistoryEntry<'c>]) {
        if !self.node().online {
            return;
        }
        let span = ActiveSpan::of(entries);
        for (index, entry) in entries.iter().enumerate() {
            let interval = entry.interval_ms();
            if !span.covers(index) || interval == 0 || entry.op_status == Some("-1") || entry.is_cancelled() {
                continue;
            }
            let key = entry.action_key(self.run);
            ensure_action(self.run, self.id, key, Some(self.node), true);
        }
    }

    /// Limits the next role to the configured `target-role`. A lower role stays (HIST-12).
    fn limit_next_role(&mut self) {
        if let Some(limit) = requested_role(self.run, self.id) {
            let next = &mut self.resource_mut().next_role;
            if *next == Role::Unknown || *next > limit {
                *next = limit;
            }
        }
    }
}

/// Bans a resource from all nodes by replacing its table (HIST-42).
pub(super) fn ban_everywhere(run: &mut SchedulerState<'_>, id: ResourceId, cause: Cause) {
    let mut table = NodeTable::default();
    for &node in &run.cluster.node_order {
        let discovery = run[node].discovery;
        table.insert(node, AllowedNode { score: Score::MINUS_INFINITY, count: 0, discovery });
    }
    replace_table(run, id, table, cause);
}
