//! The memo as version 0.1.2 stores it and sends it.

use std::collections::{BTreeMap, BTreeSet};

use pengine::CibError;
use pengine::cib::{ElementRef, Escaped, write_xml};
use pengine::record::{Entry, last_failure_entry};
use serde::{Deserialize, Serialize};

use super::kept_state::{keep_remotes, kept_state};
use crate::core::members::work_memo::command_of;
use crate::core::shared::{KeptState, Migration, OwedNotifications};
use crate::core::{CallId, Command, Document, NodeDetails, NodeMemo, Operation, SharedState, WorkMemo, WorkerReport};

/// What a daemon knows about its node, and probes can't find out again.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct OlderMemo {
    kept: KeptState,
    /// The histories of the instances that are in the middle of something, as text. A probe would mistake their state.
    histories: BTreeMap<String, String>,
    /// The live migrations to the node, by resource. Its histories have these resources as stopped, although they may have arrived.
    arrivals: BTreeMap<String, Migration>,
    /// What the transitions owe.
    notifications: OwedNotifications,
    operations: OpenOperations,
}

/// The operations of a node that have begun, and whose results no coordinator has handled.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
struct OpenOperations {
    /// Those without a result, by the numbers of their calls.
    running: BTreeMap<CallId, Command>,
    ended: Vec<WorkerReport>,
}

impl OpenOperations {
    fn of(work: &WorkMemo) -> Self {
        let ended = work.reports.values().filter(|report| command_of(report).is_some_and(WorkMemo::is_lasting));
        Self { running: work.running.clone(), ended: ended.cloned().collect() }
    }

    fn commands(&self) -> impl Iterator<Item = &Command> {
        self.ended.iter().filter_map(command_of).chain(self.running.values())
    }

    fn instances(&self) -> impl Iterator<Item = &str> {
        self.commands().filter_map(Command::operation).map(|operation| operation.resource.as_str())
    }
}

impl OlderMemo {
    /// What an older coordinator needs of a memo. The document has the configuration.
    ///
    /// # Errors
    ///
    /// The memo is damaged.
    pub fn of(node: &str, memo: &NodeMemo, configured: &Document) -> Result<Self, CibError> {
        let document = Document::assemble(&configured.configuration(), &memo.states.values().cloned().collect::<Vec<_>>())?;
        let mut kept = kept_state(&document, &memo.shared, node);
        keep_remotes(&mut kept, &document, &memo.shared, node);
        let mut older = Self { kept, operations: OpenOperations::of(&memo.work), ..Self::default() };
        older.note_work(node, &document, &memo.shared);
        Ok(older)
    }

    /// Its operations, for a worker.
    #[must_use]
    pub fn work(&self) -> WorkMemo {
        let reports = self.operations.ended.iter().map(|report| (report.number, report.clone())).collect();
        WorkMemo { running: self.operations.running.clone(), reports, ..WorkMemo::default() }
    }

    /// The same memo with the present operations of that worker.
    #[must_use]
    pub fn with_work_of(&self, memo: &NodeMemo) -> Self {
        let mut older = Self { operations: OpenOperations::of(&memo.work), ..self.clone() };
        if memo.is_old {
            older.forget_finished_work();
        }
        older
    }

    /// Notes what the open operations, and the migrations and notifications that are due, need to go on.
    fn note_work(&mut self, node: &str, document: &Document, shared: &SharedState) {
        // A connection ends with the daemon, wherever it was about to move.
        let migrations = || shared.migrations.iter().filter(|(instance, _)| !document.defines_remote(instance));
        let migrating = migrations().filter(|(_, migration)| migration.source == node || migration.target == node);
        let notified = shared.notifications.operations().filter(|operation| operation.node == node);
        let instances: BTreeSet<&str> = (self.operations.instances())
            .chain(migrating.map(|(instance, _)| instance.as_str()))
            .chain(notified.map(|operation| operation.resource.as_str()))
            .collect();
        let history_of = |instance: &str| Some((instance.to_owned(), finished_part(document.history(node, instance)?)?));
        self.histories = instances.into_iter().filter_map(history_of).collect();
        let arrivals = migrations().filter(|(_, migration)| migration.target == node);
        self.arrivals = arrivals.map(|(instance, migration)| (instance.clone(), migration.clone())).collect();
        self.notifications = shared.notifications.clone();
    }

    /// Forgets all work but the operations that are running or have failed. After a long time, only a probe can tell what runs.
    fn forget_finished_work(&mut self) {
        let has_failed =
            |report: &WorkerReport| report.source.operation().is_some_and(|operation| operation.is_failure(&report.result));
        self.operations.ended.retain(has_failed);
        let open: BTreeSet<&str> = self.operations.instances().collect();
        self.histories.retain(|instance, _| open.contains(instance.as_str()));
        self.arrivals.retain(|instance, _| open.contains(instance.as_str()));
        self.notifications = OwedNotifications::default();
    }

    /// The commands whose results the cluster can record. In an empty history, a notification or a reload would pass for a probe.
    pub fn commands(&self) -> impl Iterator<Item = &Command> {
        let can_be_recorded =
            |operation: &Operation| operation.changes_role() || self.histories.contains_key(&operation.resource);
        self.operations.commands().filter(move |command| command.operation().is_some_and(can_be_recorded))
    }

    /// The state with which the node joins, as text. None if it has no history.
    #[must_use]
    pub fn state_at_start(&self, node: &str, id: &str, document: &Document) -> Option<String> {
        document.state_at_start(node, id, &self.histories)
    }

    /// Adds the notifications that were owed, and the migrations to the node, for a cluster that knows nothing of them.
    pub fn restore_shared(&self, shared: &mut SharedState) {
        shared.notifications.combine(&self.notifications);
        for (instance, migration) in &self.arrivals {
            shared.migrations.entry(instance.clone()).or_insert_with(|| migration.clone());
        }
    }

    /// Adds what a coordinator has to give back to the node.
    pub fn complete(&self, details: &mut NodeDetails) {
        details.kept = Some(self.kept.clone());
    }
}

/// A history as text, without the monitors, which end with the daemon, and without pending operations, which may never have begun.
/// None if nothing is left.
fn finished_part(history: ElementRef<'_>) -> Option<String> {
    let failure = last_failure_entry(history.id()?);
    let is_finished =
        |entry: &Entry<'_>| entry.element().id() == Some(&failure) || (entry.interval_ms() == 0 && !entry.is_pending());
    let entries: String = Entry::all_in(history).filter(is_finished).map(|entry| write_xml(entry.element())).collect();
    let attributes: Vec<String> = history.attributes().map(|(name, value)| format!(r#"{name}="{}""#, Escaped(value))).collect();
    (!entries.is_empty()).then(|| format!("<lrm_resource {}>{entries}</lrm_resource>", attributes.join(" ")))
}
