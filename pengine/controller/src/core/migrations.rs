//! Keeps track of guests that may have arrived on the target of a live migration.
//!
//! Until `migrate_from` has ended, only the history of the source says so. That history is dropped when the source is fenced
//! or starts a new daemon. Then the guest could start a second time (EXEC-11).

use pengine::transition::GraphAction;

use super::shared::{Migration, SharedChange};
use super::{CallResult, Core, Operation, RecurringKey, StateChange};

/// The node that an operation sends its guest to.
pub(super) fn destination(operation: &Operation) -> Option<&str> {
    operation.meta("CRM_meta_migrate_target").filter(|_| operation.action == "migrate_to")
}

impl Core {
    /// An operation begins, which may be the first half of a migration.
    pub(super) fn note_departure(&mut self, operation: &Operation) {
        let Some(target) = destination(operation) else { return };
        let resource = operation.resource.clone();
        // After an interruption the scheduler would take the arrival of an earlier migration for that of this one.
        let key = RecurringKey { resource: resource.clone(), action: "migrate_from".to_owned(), interval_ms: 0 };
        self.change_state(StateChange::RecurringCancelled { node: target.to_owned(), key });
        let migration = Migration { source: operation.node.clone(), target: target.to_owned() };
        self.share(SharedChange::Migration { resource, migration: Some(migration) });
    }

    /// An operation has ended. A migration is over when its guest has arrived, or was started anew.
    pub(super) fn note_arrival(&mut self, operation: &Operation, result: &CallResult) {
        let Some(migration) = self.shared.migrations.get(&operation.resource).filter(|_| operation.is_expected(result)) else {
            return;
        };
        let resource = operation.resource.clone();
        match operation.action.as_str() {
            "migrate_from" => {}
            "start" => {
                // If the target was stopped within the same second, the scheduler would go on taking the guest for active there.
                let key = RecurringKey { resource: resource.clone(), action: "migrate_to".to_owned(), interval_ms: 0 };
                self.change_state(StateChange::RecurringCancelled { node: migration.source.clone(), key });
            }
            _ => return,
        }
        self.share(SharedChange::Migration { resource, migration: None });
    }

    /// Whether an action starts a guest that may run in another partition. With `no-quorum-policy=freeze` the scheduler lets the
    /// source start it again, although nobody can fence the target.
    pub(super) fn starts_departed_guest(&self, action: &GraphAction) -> bool {
        let migration = action.resource("id").and_then(|resource| self.shared.migrations.get(resource));
        migration.is_some_and(|migration| !self.membership.has(&migration.target))
            && action.attribute("operation") == Some("start")
            && !self.acts_as_with_quorum()
    }

    /// Has the targets of those migrations probed that no history tells of any more.
    pub(super) fn probe_after_lost_migrations(&mut self) {
        let is_lost = |(resource, migration): &(&String, &Migration)| {
            let mut entries =
                self.document.history(&migration.source, resource).into_iter().flat_map(|history| history.children());
            !entries.any(|entry| entry.attr("operation") == Some("migrate_to"))
        };
        let lost = self.shared.migrations.iter().filter(is_lost);
        let lost: Vec<(String, String)> =
            lost.map(|(resource, migration)| (resource.clone(), migration.target.clone())).collect();
        for (resource, target) in lost {
            // An operation that runs on the target will tell.
            if self.commands.operations().any(|operation| operation.resource == resource) {
                continue;
            }
            if self.membership.has(&target) {
                self.change_state(StateChange::HistoriesRemoved { node: target, names: vec![resource.clone()] });
            }
            self.share(SharedChange::Migration { resource, migration: None });
        }
    }
}
