//! What a daemon notes about its node for the next daemon, in case it crashes (NODE-51, NODE-54).

use std::collections::{BTreeMap, BTreeSet};

use pengine::cib::{ElementRef, Escaped, write_xml};
use pengine::record::{Entry, last_failure_entry};
use serde::{Deserialize, Serialize};

use super::kept_state::{keep_remotes, kept_state};
use crate::core::shared::{KeptState, Migration, OwedNotifications};
use crate::core::status_change::StatusChange;
use crate::core::{
    AgentClass, CallId, Command, Document, NodeDetails, Operation, ReportSource, SharedChange, SharedState, StateChange,
    WorkerReport,
};

/// The memo is written anew after each of the owed notifications, so very many of them would slow the coordinator down.
const MOST_NOTIFICATIONS: usize = 128;

/// What a daemon knows about its node, and probes can't find out again.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct NodeMemo {
    kept: KeptState,
    /// The histories of the instances that are in the middle of something, as text. A probe would mistake their state.
    histories: BTreeMap<String, String>,
    /// The live migrations to the node, by resource. Its histories have these resources as stopped, although they may have arrived.
    arrivals: BTreeMap<String, Migration>,
    /// What the transitions owe, if the daemon is the coordinator.
    notifications: OwedNotifications,
    pub operations: OpenOperations,
}

/// The operations of a node that have begun, and whose results no coordinator has handled.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct OpenOperations {
    /// Those without a result, by the numbers of their calls.
    pub running: BTreeMap<CallId, Command>,
    pub ended: Vec<WorkerReport>,
}

impl OpenOperations {
    /// Whether the result of a command must outlast the daemon. Monitors are simply repeated. Started fence devices and connections
    /// end with the daemon, and fencing that has no result is tried again.
    pub(crate) fn include(command: &Command) -> bool {
        command.operation().is_some_and(|operation| {
            let is_device = AgentClass::from_name(&operation.class) == Some(AgentClass::Stonith);
            let has_effect = operation.changes_role() || operation.is_reload() || operation.action == "notify";
            has_effect && operation.node == command.node && !is_device && !operation.is_connection()
        })
    }

    /// The commands of all of them.
    pub fn commands(&self) -> impl Iterator<Item = &Command> {
        let ended = self.ended.iter().filter_map(|report| match &report.source {
            ReportSource::Command(command) => Some(command),
            ReportSource::Recurring { .. } => None,
        });
        ended.chain(self.running.values())
    }

    fn instances(&self) -> impl Iterator<Item = &str> {
        self.commands().filter_map(Command::operation).map(|operation| operation.resource.as_str())
    }
}

impl NodeMemo {
    /// Whether a change may alter the attributes, failures or due restarts of a node. Most results don't.
    #[must_use]
    pub fn is_outdated_by(&self, change: &StateChange, node: &str) -> bool {
        match change {
            StateChange::Result(recorded) => {
                let (operation, kept) = (&recorded.operation, &self.kept);
                let is_noted = kept.failures.contains_key(&operation.resource)
                    || kept.restarts.contains(pengine::base_name(&operation.resource));
                operation.node == node && (is_noted || operation.is_failure(&recorded.result))
            }
            StateChange::Attribute { node: other, .. } => {
                other.eq_ignore_ascii_case(node) || self.kept.remotes.contains_key(other)
            }
            StateChange::HistoriesRemoved { node: other, .. } => other.eq_ignore_ascii_case(node),
            StateChange::RecurringCancelled { .. } => false,
            _ => true,
        }
    }

    /// The same for a change of the shared state.
    #[must_use]
    pub fn is_outdated_by_shared(change: &SharedChange) -> bool {
        matches!(
            change,
            SharedChange::Attribute { .. }
                | SharedChange::AttributesDropped { .. }
                | SharedChange::Restart { .. }
                | SharedChange::Status(StatusChange::FailureRestored { .. } | StatusChange::Remote { .. })
        )
    }

    /// Notes the attributes, failures and due restarts. This reads all histories of the node.
    pub fn note_state(&mut self, node: &str, document: &Document, shared: &SharedState) {
        self.kept = kept_state(document, shared, node);
        keep_remotes(&mut self.kept, document, shared, node);
    }

    /// Notes what the open operations, and the migrations and notifications that are due, need to go on.
    pub fn note_work(&mut self, node: &str, document: &Document, shared: &SharedState, is_coordinator: bool) {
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
        let keeps_notifications = is_coordinator && shared.notifications.operations().count() <= MOST_NOTIFICATIONS;
        self.notifications = if keeps_notifications { shared.notifications.clone() } else { OwedNotifications::default() };
    }

    /// Forgets all work but the operations that are running or have failed. After a long time, only a probe can tell what runs.
    pub fn forget_finished_work(&mut self) {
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

    /// Adds the notifications that the node owed as the coordinator, and the migrations to it, for a cluster that knows nothing of them.
    pub fn restore_shared(&self, shared: &mut SharedState) {
        shared.notifications.add_unknown(&self.notifications);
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
