//! Live migrations. An entry on one node has to be read together with the entries on the other node (HIST section 11).

use crate::model::{NodeId, PartialMigration, Role};
use crate::read::history::active::add_active;
use crate::read::history::entry::{HistoryEntry, OperationStatus, exit};
use crate::read::history::index::entries;
use crate::read::history::order::compare;
use crate::read::history::reader::HistoryReader;
use std::cmp::Ordering;

/// The source and the target of a migration, with the resource's entries on both.
struct MigrationEnds<'c> {
    source_name: &'c str,
    /// The other node: the target of a `migrate_to`, the source of a `migrate_from`.
    other: Option<NodeId>,
    on_source: Vec<HistoryEntry<'c>>,
    on_target: Vec<HistoryEntry<'c>>,
}

impl<'c> MigrationEnds<'c> {
    /// Returns the `migrate_from` on the target that belongs to this source.
    fn migrate_from(&self) -> Option<&HistoryEntry<'c>> {
        single_entry(&self.on_target, |entry| {
            entry.is_operation("migrate_from") && entry.migrate_source == Some(self.source_name)
        })
    }

    fn migrate_to(&self, target_name: &str) -> Option<&HistoryEntry<'c>> {
        single_entry(&self.on_source, |entry| entry.is_operation("migrate_to") && entry.migrate_target == Some(target_name))
    }
}

/// Returns the entry that matches, if there is exactly one.
fn single_entry<'e, 'c>(
    entries: &'e [HistoryEntry<'c>],
    matches: impl Fn(&HistoryEntry<'c>) -> bool,
) -> Option<&'e HistoryEntry<'c>> {
    let mut found = entries.iter().filter(|entry| matches(entry));
    found.next().filter(|_| found.next().is_none())
}

fn is_newer(a: &HistoryEntry<'_>, b: &HistoryEntry<'_>) -> bool {
    compare(a, b) == Ordering::Greater
}

/// Whether the resource was started, stopped or migrated on this node after the entry.
fn has_change_after(entries: &[HistoryEntry<'_>], after: &HistoryEntry<'_>) -> bool {
    let is_change = |entry: &HistoryEntry<'_>| {
        matches!(entry.operation, Some("start" | "stop" | "migrate_to" | "migrate_from")) && entry.element != after.element
    };
    entries.iter().any(|entry| is_change(entry) && is_newer(entry, after))
}

/// Whether a monitor found after the entry that the resource doesn't run on this node.
fn is_not_running_after(entries: &[HistoryEntry<'_>], after: &HistoryEntry<'_>) -> bool {
    let monitor = single_entry(entries, |entry| entry.is_operation("monitor"));
    monitor.is_some_and(|monitor| monitor.is_done_with(exit::NOT_RUNNING) && is_newer(monitor, after))
}

/// Whether a node's entries show a state that is newer than the migration.
fn has_newer_state(entries: &[HistoryEntry<'_>], migration: &HistoryEntry<'_>) -> bool {
    has_change_after(entries, migration) || is_not_running_after(entries, migration)
}

/// Whether a node's entries say nothing about the resource's state.
fn is_unknown(entries: &[HistoryEntry<'_>]) -> bool {
    !entries.iter().any(|entry| entry.rc().is_some_and(|rc| rc != exit::NONE))
}

impl<'c> HistoryReader<'_, 'c> {
    /// Applies a successful `migrate_to`. The result depends on what happened on the target.
    pub fn apply_migrate_to(&mut self, entry: &HistoryEntry<'c>) {
        let Some(ends) = self.ends_from_source(entry) else { return };
        let from = ends.migrate_from();
        let source_changed = has_change_after(&ends.on_source, entry);
        let target_changed = has_newer_state(&ends.on_target, from.unwrap_or(entry));
        if source_changed && (from.is_some() || target_changed) {
            return;
        }
        if from.is_some_and(|from| from.is_done_with(exit::OK)) {
            self.resource_mut().role = Role::Stopped;
            self.add_dangling_source();
            return;
        }
        self.resource_mut().role = Role::Started;
        let online_target = ends.other.filter(|&target| self.run[target].online);
        if from.is_some_and(|from| from.op_status.is_some() && from.status() != Some(OperationStatus::Pending)) {
            match online_target.filter(|_| !target_changed) {
                Some(target) => add_active(self.run, self.id, target, true),
                None => self.restart_completely(),
            }
            return;
        }
        match online_target {
            // The resource will be probed on the target.
            Some(_) if is_unknown(&ends.on_target) => {}
            Some(target) if !target_changed => {
                add_active(self.run, self.id, target, false);
                if self.node().online {
                    self.resource_mut().partial_migration = Some(PartialMigration { source: self.node, target });
                }
            }
            _ if !source_changed => self.restart_completely(),
            _ => {}
        }
    }

    /// Applies a failed `migrate_to`.
    pub fn apply_failed_migrate_to(&mut self, entry: &HistoryEntry<'c>) {
        let Some(ends) = self.ends_from_source(entry) else { return };
        self.resource_mut().role = Role::Started;
        let from = ends.migrate_from().filter(|from| from.is_done_with(exit::OK));
        let target_changed = has_newer_state(&ends.on_target, from.unwrap_or(entry));
        if !is_unknown(&ends.on_target) && !target_changed {
            self.add_if_online(ends.other, false);
        } else if !has_change_after(&ends.on_source, entry) {
            self.add_dangling_source();
        }
    }

    /// Applies a failed `migrate_from`.
    pub fn apply_failed_migrate_from(&mut self, entry: &HistoryEntry<'c>) {
        let (Some(source), Some(target)) = (entry.migrate_source, entry.migrate_target) else { return };
        if !target.eq_ignore_ascii_case(&self.node().name) {
            return;
        }
        self.resource_mut().role = Role::Started;
        let ends = self.ends(source, target, source);
        // The state on the source is compared with the successful `migrate_to`, if there is one (HIST-63).
        let to = ends.migrate_to(target).filter(|to| to.is_done_with(exit::OK));
        if !is_unknown(&ends.on_source) && !has_newer_state(&ends.on_source, to.unwrap_or(entry)) {
            self.add_if_online(ends.other, true);
        }
    }

    /// Returns source and target of a migration away from this node. Returns `None` if the entry names other nodes (HIST-64).
    fn ends_from_source(&mut self, entry: &HistoryEntry<'c>) -> Option<MigrationEnds<'c>> {
        let (source, target) = (entry.migrate_source?, entry.migrate_target?);
        source.eq_ignore_ascii_case(&self.node().name).then(|| self.ends(source, target, target))
    }

    fn ends(&mut self, source: &'c str, target: &'c str, other: &str) -> MigrationEnds<'c> {
        let index = self.index();
        let id = &self.resource().id;
        MigrationEnds {
            source_name: source,
            other: self.run.cluster.node_named(other),
            on_source: entries(&index, source, id),
            on_target: entries(&index, target, id),
        }
    }

    fn add_if_online(&mut self, node: Option<NodeId>, failed: bool) {
        if let Some(node) = node.filter(|&node| self.run[node].online) {
            add_active(self.run, self.id, node, failed);
        }
    }

    /// Records that the migration has to be cleaned up on the source.
    fn add_dangling_source(&mut self) {
        let node = self.node;
        self.resource_mut().dangling_sources.insert(0, node);
    }

    /// Plans a full restart, because it isn't known where the resource is.
    fn restart_completely(&mut self) {
        self.must_stop();
        self.resource_mut().may_migrate = false;
    }
}
