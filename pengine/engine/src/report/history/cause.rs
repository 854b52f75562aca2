//! Why the cluster made a new plan: what changed since the moment before.

use std::collections::BTreeSet;

use super::moment::{FailureId, Moment};
use crate::analysis::record::LAST_ENTRY;
use crate::crm_language::CommandChange;
use crate::read::history::matching::base_name;
use crate::report::document::{FailedAction, NodeStatus, PlannedAction};

/// A cause of a transition.
#[derive(Debug, Clone, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "kind", rename_all = "snake_case"))]
pub enum Cause {
    /// An operation failed.
    Failure {
        /// The operation.
        operation: FailedAction,
    },
    /// The state of a node changed.
    Node {
        /// The node.
        node: String,
        /// How it changed.
        change: NodeChange,
    },
    /// The partition gained or lost quorum.
    Quorum {
        /// It has quorum now.
        has_quorum: bool,
    },
    /// A ticket was granted or revoked.
    Ticket {
        /// The ticket.
        ticket: String,
        /// It is granted now.
        granted: bool,
    },
    /// Somebody changed the configuration.
    Configuration {
        /// Who made the change. Empty if there were several changes.
        author: Author,
        /// What changed.
        changes: Vec<CommandChange>,
    },
    /// A failure is no longer in the history: somebody cleaned it up, or it expired. Or the whole history of a resource is gone.
    Forgotten {
        /// The failed operation, or `RESOURCE_last_0` for a whole history.
        operation: String,
        /// Its node.
        node: String,
    },
    /// A transient attribute of a node changed, such as a promotion score.
    Attribute {
        /// The node.
        node: String,
        /// The attribute.
        name: String,
        /// Its value before, if it had one.
        before: Option<String>,
        /// Its value now, if it has one.
        now: Option<String>,
    },
    /// Nothing else changed. The transition goes on with what the one before began.
    Continuation,
    /// Nothing in the inputs shows a cause. A time limit may have passed.
    Unknown,
    /// There is no earlier input to compare with.
    Beginning,
}

/// How the state of a node changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
pub enum NodeChange {
    /// It came online.
    Joined,
    /// It has left in order, or was fenced.
    Left,
    /// It was lost.
    Lost,
    /// It is shutting down.
    ShuttingDown,
    /// It went into standby.
    Standby,
    /// It left standby.
    Active,
    /// It went into maintenance.
    Maintenance,
    /// It left maintenance.
    Managed,
}

/// Who changed the configuration last, as far as the CIB says.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Author {
    /// The user.
    pub user: Option<String>,
    /// The program.
    pub client: Option<String>,
    /// The node where the program ran.
    pub node: Option<String>,
}

/// Finds the causes of a transition, the most important first. `configuration` has the changes of the configuration since the moment
/// before.
#[must_use]
pub fn causes(before: Option<&Moment>, now: &Moment, configuration: Vec<CommandChange>) -> Vec<Cause> {
    let Some(before) = before else { return vec![Cause::Beginning] };
    let mut found: Vec<Cause> =
        new_failures(before, now).map(|operation| Cause::Failure { operation: operation.clone() }).collect();
    for node in &now.nodes {
        let old = before.nodes.iter().find(|old| old.name == node.name);
        found.extend(node_change(old, node).map(|change| Cause::Node { node: node.name.clone(), change }));
    }
    if before.has_quorum != now.has_quorum {
        found.push(Cause::Quorum { has_quorum: now.has_quorum });
    }
    for (ticket, &granted) in &now.tickets {
        if before.tickets.get(ticket).copied().unwrap_or(false) != granted {
            found.push(Cause::Ticket { ticket: ticket.clone(), granted });
        }
    }
    if !configuration.is_empty() {
        // The CIB only says who made the last change.
        let is_one_change = now.version[0] == before.version[0] && now.version[1] == before.version[1] + 1;
        let author = if is_one_change { now.author.clone() } else { Author::default() };
        found.push(Cause::Configuration { author, changes: configuration });
    }
    let gone = before.failures.iter().filter(|old| !now.failures.iter().any(|new| is_same_operation(old, new)));
    found.extend(gone.map(|old| Cause::Forgotten { operation: old.key.clone(), node: old.node.clone() }));
    found.extend(dropped_histories(before, now, &found));
    found.extend(changed_attributes(before, now));
    if found.is_empty() {
        // A blocked change stays in each plan.
        let mut possible = now.changes.iter().filter(|change| !change.is_blocked());
        let goes_on = possible.any(|change| before.changes.iter().any(|old| old.action == change.action));
        found.push(if goes_on { Cause::Continuation } else { Cause::Unknown });
    }
    found
}

/// The dropped histories of the planned resources. A cleanup or a join in `found` already explains those of its node.
fn dropped_histories(before: &Moment, now: &Moment, found: &[Cause]) -> Vec<Cause> {
    let explained: BTreeSet<&String> = found
        .iter()
        .filter_map(|cause| match cause {
            Cause::Forgotten { node, .. } | Cause::Node { node, change: NodeChange::Joined } => Some(node),
            _ => None,
        })
        .collect();
    let planned = now.changes.iter().filter_map(|change| match &change.action {
        PlannedAction::Resource(planned) => Some(base_name(&planned.resource)),
        PlannedAction::Node(_) => None,
    });
    let mut causes = Vec::new();
    for resource in planned.collect::<BTreeSet<_>>() {
        let nodes = now.last_operations.dropped_since(&before.last_operations, resource).into_iter();
        let cause = |node: &String| Cause::Forgotten { operation: format!("{resource}{LAST_ENTRY}"), node: node.clone() };
        causes.extend(nodes.filter(|node| !explained.contains(node)).map(cause));
    }
    causes
}

fn is_same_operation(one: &FailedAction, other: &FailedAction) -> bool {
    one.key == other.key && one.node == other.node
}

pub(super) fn new_failures<'m>(before: &'m Moment, now: &'m Moment) -> impl Iterator<Item = &'m FailedAction> {
    let old: BTreeSet<FailureId> =
        before.failures.iter().map(FailureId::of).chain(before.recorded_failures.iter().cloned()).collect();
    now.failures.iter().filter(move |new| !old.contains(&FailureId::of(new)))
}

fn node_change(old: Option<&NodeStatus>, new: &NodeStatus) -> Option<NodeChange> {
    let was = |state: fn(&NodeStatus) -> bool| old.is_some_and(state);
    let changes = [
        // A node that is online, or has left before, is fenced because of a failure, a request or a change.
        (new.unclean && !new.online && !was(|old| old.unclean || !old.online), NodeChange::Lost),
        (!new.online && was(|old| old.online), NodeChange::Left),
        (new.online && !was(|old| old.online), NodeChange::Joined),
        (new.shutting_down && !was(|old| old.shutting_down), NodeChange::ShuttingDown),
        (new.standby && !was(|old| old.standby), NodeChange::Standby),
        (!new.standby && was(|old| old.standby), NodeChange::Active),
        (new.maintenance && !was(|old| old.maintenance), NodeChange::Maintenance),
        (!new.maintenance && was(|old| old.maintenance), NodeChange::Managed),
    ];
    changes.into_iter().find_map(|(applies, change)| applies.then_some(change))
}

fn changed_attributes(before: &Moment, now: &Moment) -> Vec<Cause> {
    let mut names: Vec<&(String, String)> = before.attributes.keys().chain(now.attributes.keys()).collect();
    names.sort_unstable();
    names.dedup();
    let changed = names.into_iter().filter(|key| before.attributes.get(key) != now.attributes.get(key));
    let cause = |key: &(String, String)| Cause::Attribute {
        node: key.0.clone(),
        name: key.1.clone(),
        before: before.attributes.get(key).cloned(),
        now: now.attributes.get(key).cloned(),
    };
    changed.map(cause).collect()
}
