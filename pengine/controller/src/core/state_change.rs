//! Changes of the state as values. Each node applies them to its copy of the document in the same way.

use std::collections::BTreeMap;

use pengine::cib::ElementId;
use pengine::cib::storable::as_stored;
use pengine::record::{
    AgentName, Failure, Outcome, StatusSection, TransitionKey, is_instance, last_failure_entry, remembers_failures,
};
use serde::{Deserialize, Serialize};

use super::attributes::new_value;
use super::change::Forget;
use super::recording::{self, ORIGIN};
use super::{CallResult, Digests, Membership, Operation, RecurringKey};

/// A change of the state.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum StateChange {
    /// The membership or the coordinator has changed.
    Members {
        /// The members.
        membership: Membership,
        /// The id of the coordinator.
        coordinator: String,
    },
    /// An operation has a result.
    Result(Box<RecordedResult>),
    /// A node was fenced, so nothing runs there.
    Fenced {
        /// Its name.
        node: String,
    },
    /// A node may leave, because it runs nothing any more.
    #[serde(rename = "LetGo")]
    ShutdownAllowed {
        /// Its name.
        node: String,
    },
    /// Histories on a node are removed.
    #[serde(rename = "HistoryForgotten")]
    HistoriesRemoved {
        /// The node's name.
        node: String,
        /// The names of the histories.
        names: Vec<String>,
    },
    /// A recurring operation was cancelled.
    #[serde(rename = "NotRepeated")]
    RecurringCancelled {
        /// The node's name.
        node: String,
        /// The operation.
        key: RecurringKey,
    },
    /// The history of primitives is forgotten, or counts as out of date.
    Forgotten {
        /// Their ids.
        primitives: Vec<String>,
        /// The node; none means all.
        node: Option<String>,
        /// What to forget.
        what: Forget,
    },
    /// The failures of a resource are forgotten.
    FailuresForgotten {
        /// Its name.
        resource: String,
        /// The node; none means all.
        node: Option<String>,
    },
    /// A transient attribute of a node was set or removed.
    Attribute {
        /// The node's name.
        node: String,
        /// The attribute's name.
        name: String,
        /// The value. None removes the attribute.
        value: Option<String>,
    },
    /// A ticket has changed.
    Ticket {
        /// Its name.
        ticket: String,
        /// Attributes to set, or to remove if they have no value. None forgets the ticket.
        attributes: Option<BTreeMap<String, Option<String>>>,
    },
}

/// A result for the history.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordedResult {
    /// The operation.
    pub operation: Operation,
    /// Its result.
    pub result: CallResult,
    /// Digests of the parameters that were used.
    pub digests: Digests,
    /// When it arrived, in seconds since the epoch.
    pub at: i64,
}

impl StateChange {
    /// Whether it forgets the whole history of some primitives on a node.
    #[must_use]
    pub fn forgets_history_on(&self, name: &str) -> bool {
        matches!(self, Self::Forgotten { node, what: Forget::History, .. } if is_meant(node.as_deref(), name))
    }

    /// Makes the change in a status section.
    pub fn apply(&self, section: &mut StatusSection<'_>) {
        match self {
            Self::Members { membership, coordinator } => change_members(section, membership, coordinator),
            Self::Result(recorded) => recorded.apply(section),
            Self::Fenced { node } => {
                if let Ok(state) = section.node_state(node, None) {
                    if !section.is_remote(state) {
                        section.set_membership(state, false, ORIGIN);
                    }
                    section.forget(state);
                }
            }
            Self::ShutdownAllowed { node } => {
                if let Ok(state) = section.node_state(node, None) {
                    section.expect_down(state, ORIGIN);
                }
            }
            Self::HistoriesRemoved { node, names } => {
                if let Ok(state) = section.node_state(node, None) {
                    names.iter().for_each(|name| section.remove_history(state, name));
                }
            }
            Self::RecurringCancelled { node, key } => {
                let Ok(state) = section.node_state(node, None) else { return };
                if let Some(history) = section.find_history(state, &key.resource, None) {
                    section.cancel_recurring(history, &key.name());
                }
            }
            Self::Forgotten { primitives, node, what } => forget(section, primitives, node.as_deref(), *what),
            Self::FailuresForgotten { resource, node } => forget_failures(section, resource, node.as_deref()),
            Self::Attribute { node, name, value } => {
                let Ok(state) = section.node_state(node, None) else { return };
                // A saved controller of version 0.1.0 may have any character. The attribute must keep its name when the document is parsed again.
                let name = as_stored(name);
                match value {
                    Some(value) => section.set_transient_attribute(state, &name, &as_stored(value)),
                    None => section.remove_transient_attributes(state, |at| at == name),
                }
            }
            Self::Ticket { ticket, attributes: None } => section.forget_ticket(ticket),
            Self::Ticket { ticket, attributes: Some(attributes) } => {
                attributes.iter().for_each(|(name, value)| section.set_ticket(ticket, name, value.as_deref()));
            }
        }
    }
}

/// A lost node loses its transient attributes. It is expected to be online until it was allowed to leave.
fn change_members(section: &mut StatusSection<'_>, membership: &Membership, coordinator: &str) {
    section.set_quorum(if membership.quorum { "1" } else { "0" });
    section.set_coordinator(coordinator);
    for (state, name) in section.states() {
        if !membership.has(&name) && section.is_there(state) && !section.is_remote(state) {
            section.set_lost(state, ORIGIN);
            section.remove_transient_attributes(state, |_| true);
        }
    }
    for member in &membership.members {
        if let Ok(state) = section.node_state(&member.name, Some(&member.id)) {
            section.set_membership(state, true, ORIGIN);
        }
    }
}

fn is_meant(node: Option<&str>, name: &str) -> bool {
    node.is_none_or(|node| name.eq_ignore_ascii_case(node))
}

/// The last failure has its own entry in a history. The entries of successful operations stay.
fn forget_failures(section: &mut StatusSection<'_>, resource: &str, node: Option<&str>) {
    for (state, _) in section.states().into_iter().filter(|(_, at)| is_meant(node, at)) {
        section.remove_transient_attributes(state, |attribute| remembers_failures(attribute, resource));
        for name in section.history_names(state).into_iter().filter(|name| is_instance(name, resource)) {
            if let Some(history) = section.find_history(state, &name, None) {
                section.remove_entry(history, &last_failure_entry(&name));
            }
        }
    }
}

fn forget(section: &mut StatusSection<'_>, primitives: &[String], node: Option<&str>, what: Forget) {
    for (state, at) in section.states().into_iter().filter(|(_, at)| is_meant(node, at)) {
        let names = section.history_names(state).into_iter();
        for name in names.filter(|name| primitives.iter().any(|primitive| is_instance(name, primitive))) {
            match what {
                Forget::History => section.remove_history(state, &name),
                Forget::Parameters => {
                    if let Some(history) = section.find_history(state, &name, None) {
                        section.outdate_parameters(history);
                    }
                }
            }
        }
        if what == Forget::History {
            for primitive in primitives {
                forget_failures(section, primitive, Some(&at));
                section.add_to_inventory(state, primitive);
            }
        }
    }
}

impl RecordedResult {
    /// Writes the result into the history, and counts it if it is a failure.
    fn apply(&self, section: &mut StatusSection<'_>) {
        let Self { operation, result, .. } = self;
        let Ok(state) = section.node_state(&operation.node, None) else { return };
        let agent = AgentName { class: &operation.class, provider: operation.provider.as_deref(), kind: &operation.kind };
        let history = section.find_history(state, &operation.resource, None);
        let history = history.unwrap_or_else(|| section.add_history(state, &operation.resource, agent));
        operation.launcher().into_iter().for_each(|launcher| section.set_launcher(history, launcher));
        if operation.changes_role() && !operation.is_migration() {
            // This entry said that the operation is pending. The result of a migration replaces it.
            section.remove_entry(history, &operation.key());
        }
        let failed = operation.is_failure(result);
        if operation.is_reload() && failed {
            // The instance still has its old parameters, so it must restart.
            return section.outdate_parameters(history);
        }
        let reason =
            if failed || Operation::is_degraded(result.exit_status) { recording::reason_of(result) } else { String::new() };
        // An instance that must restart must still do so after it was promoted or demoted.
        let keeps_digests = matches!(operation.action.as_str(), "promote" | "demote") && section.has_outdated_parameters(history);
        let digests = if keeps_digests { Digests::default() } else { self.digests.clone() };
        let recorded_as = match operation.action.as_str() {
            // Only a start and a promotion say which parameters an instance has. A primary must not pass for unpromoted (EXEC-24).
            _ if operation.is_reload() && section.is_promoted(history) => "promote",
            _ if operation.is_reload() => "start",
            // The scheduler doesn't compare the parameters of a demotion, so it would not restart the instance.
            "demote" if !failed && keeps_digests => "start",
            action => action,
        };
        let outcome = Outcome {
            resource: &operation.resource,
            operation: recorded_as,
            interval: operation.interval_ms,
            node: &operation.node,
            status: result.exit_status,
            failed,
            execution: recording::execution_status(result.end),
            reason: &reason,
            notify: operation.notification(),
            migrate_source: operation.migration_source(),
            migrate_target: operation.migration_target(),
            digest: Some(operation.digest.as_str()).filter(|digest| !keeps_digests && !digest.is_empty()),
            restart: digests.restart,
            secure: digests.secure,
            real_now: self.at,
            exec_ms: result.exec_ms,
            queue_ms: result.queue_ms,
            origin: ORIGIN,
            key: TransitionKey {
                action: Some(operation.number),
                transition: i64::from(operation.transition),
                expected: operation.expected,
                owner: &operation.owner,
            },
        };
        if operation.action == "start" || operation.is_probe() {
            section.forget_partial_digests(history);
        }
        outcome.record(section, history);
        if failed && !operation.is_probe() && !operation.is_migration() {
            self.count_failure(section, state);
        }
    }

    /// Counts a failure with any exit status (EXEC-6, EXEC-7). A simulation leaves some out, as Pacemaker's does.
    fn count_failure(&self, section: &mut StatusSection<'_>, state: ElementId) {
        let [count_name, time_name] = self.failure().attribute_names();
        if !self.operation.ignores_failure() {
            let step = if self.operation.is_fatal { "INFINITY" } else { "value++" };
            let count = new_value(section.transient_attribute(state, &count_name), step);
            section.set_transient_attribute(state, &count_name, &count);
        }
        section.set_transient_attribute(state, &time_name, &self.at.to_string());
    }

    pub(super) fn failure(&self) -> Failure<'_> {
        Failure {
            resource: &self.operation.resource,
            operation: &self.operation.action,
            interval: self.operation.interval_ms,
            status: self.result.exit_status,
            fatal: self.operation.is_fatal,
            real_now: self.at,
        }
    }
}
