//! Operations that were started and have no result yet (HIST section 8).

use crate::actions::ensure_action;
use crate::cib::leading_integer;
use crate::model::{ActionKey, Pending, Role, Task};
use crate::read::history::entry::HistoryEntry;
use crate::read::history::matching;
use crate::read::history::outcome::OperationOutcome;
use crate::read::history::reader::HistoryReader;

impl<'c> HistoryReader<'_, 'c> {
    /// Applies a pending operation. A pending start or promotion counts as if it had succeeded.
    pub fn read_pending(&mut self, entry: &HistoryEntry<'c>, outcome: &OperationOutcome) {
        if self.is_outdated(entry) {
            return;
        }
        match outcome.task {
            Task::Start => {
                self.resource_mut().start_pending = true;
                self.resource_mut().role = self.active_role();
            }
            Task::Promote => self.resource_mut().role = Role::Promoted,
            Task::MigrateTo if self.node().unclean => {
                // The result will stay unknown, so the resource has to stop on the target (HIST-45).
                let target = entry.migrate_target.and_then(|name| self.run.cluster.node_named(name));
                if target.is_some() {
                    ensure_action(self.run, self.id, ActionKey::once(Task::Stop), target, false);
                }
            }
            _ => {}
        }
        if self.resource().pending.is_none() && !outcome.is_probe() {
            let target = entry.migrate_target.filter(|_| matches!(outcome.task, Task::MigrateTo | Task::MigrateFrom));
            let target = target.and_then(|name| self.run.cluster.node_named(name));
            self.resource_mut().pending = Some(Pending { task: outcome.task, node: self.node, target });
            matching::record_instance_on_node(self.run, self.id, self.node);
        }
    }

    /// Whether the entry is outdated because the same operation failed later (HIST-43).
    fn is_outdated(&self, entry: &HistoryEntry<'c>) -> bool {
        let interval = |entry: &HistoryEntry<'c>| entry.interval.and_then(leading_integer).map(|number| number.value);
        self.last_failure.is_some_and(|failure| {
            failure.operation == entry.operation
                && interval(&failure).is_some()
                && interval(&failure) == interval(entry)
                && entry.last_rc_change.is_some()
                && failure.last_rc_change >= entry.last_rc_change
        })
    }
}
