//! Makes requested changes to the input (SIM section 8).

use crate::analysis::record::{Failure, Outcome, StatusSection};
use crate::cib::edit::{OPTIONS_SET, Sets, pairs_named};
use crate::cib::{Cib, ElementId};
use crate::model::{Cluster, PrintedKey};

use super::agent::{AgentAttributes, find_or_add_history};
use super::specification::Specification;
use super::{Complaint, Event, Modification, SimulateError, TicketChange};

/// The origin that a simulation notes in the entries that it writes.
pub const ORIGIN: &str = "crm_simulate";

/// Requested changes to the input.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Injections {
    /// Whether this partition has quorum, as text; alone it has no effect (SIM-60).
    pub quorum: Option<String>,
    /// The value of the option `have-watchdog`.
    pub watchdog: Option<String>,
    /// Nodes to bring online; unknown ones are added.
    pub node_up: Vec<String>,
    /// Nodes to take offline.
    pub node_down: Vec<String>,
    /// Nodes to fail.
    pub node_fail: Vec<String>,
    /// Changes of tickets: the kind of change and the ticket.
    pub tickets: Vec<(TicketChange, String)>,
    /// Results of operations: `RESOURCE_TASK_INTERVAL@NODE=STATUS`.
    pub operations: Vec<String>,
}

impl Injections {
    /// Whether there is nothing to change.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        let Self { quorum: _, watchdog, node_up, node_down, node_fail, tickets, operations } = self;
        let lists = [node_up, node_down, node_fail, operations];
        watchdog.is_none() && tickets.is_empty() && lists.iter().all(|list| list.is_empty())
    }

    /// Whether nodes that are used but not configured are added to the configuration (SIM-67.1).
    #[must_use]
    pub fn invents_nodes(&self) -> bool {
        !self.node_up.is_empty()
    }
}

/// Makes the changes, and returns them as events in order (SIM-61). `cluster` is the model of the same CIB.
///
/// # Errors
///
/// If a node is unknown, or if it is ambiguous what to change.
pub fn inject(cib: &mut Cib, cluster: &Cluster, injections: &Injections, real_now: i64) -> Result<Vec<Event>, SimulateError> {
    let mut section = StatusSection::new(cib, injections.invents_nodes());
    let mut events = Vec::new();
    set_options(&mut section, injections, &mut events)?;
    let up = injections.node_up.iter().map(|node| Modification::NodeUp(node.clone()));
    let down = injections.node_down.iter().map(|node| Modification::NodeDown(node.clone()));
    let fail = injections.node_fail.iter().map(|node| Modification::NodeFail(node.clone()));
    for modification in up.chain(down).chain(fail) {
        change_node(&mut section, &modification)?;
        events.push(Event::Modified(modification));
    }
    for kind in [TicketChange::Grant, TicketChange::Revoke, TicketChange::Standby, TicketChange::Activate] {
        for (_, ticket) in injections.tickets.iter().filter(|(change, _)| *change == kind) {
            events.push(Event::Modified(Modification::Ticket(kind, ticket.clone())));
            change_ticket(&mut section, kind, ticket);
        }
    }
    for text in &injections.operations {
        events.push(Event::Modified(Modification::Operation(text.clone())));
        inject_operation(&mut section, cluster, text, real_now, &mut events)?;
    }
    section.finish();
    Ok(events)
}

fn set_options(section: &mut StatusSection<'_>, injections: &Injections, events: &mut Vec<Event>) -> Result<(), SimulateError> {
    let quorum = injections.quorum.iter().map(|value| Modification::Quorum(value.clone()));
    let watchdog = injections.watchdog.iter().map(|value| Modification::Watchdog(value.clone()));
    events.extend(quorum.chain(watchdog).map(Event::Modified));
    if let Some(value) = &injections.quorum {
        section.set_quorum(value);
    }
    if let Some(value) = &injections.watchdog {
        set_watchdog(section, value)?;
    }
    Ok(())
}

/// Sets the option `have-watchdog` where the configuration has it, or in the default set of options (SIM-62).
fn set_watchdog(section: &mut StatusSection<'_>, value: &str) -> Result<(), SimulateError> {
    const NAME: &str = "have-watchdog";
    const KIND: &str = "cluster_property_set";
    let options = section.configuration_part("crm_config");
    let count = pairs_named(section.tree.get(options), KIND, NAME).count();
    let mut sets = Sets::of(section.tree, options, KIND);
    match count {
        0 => sets.set_in(OPTIONS_SET, NAME, Some(value)),
        1 => sets.set(NAME, Some(value)),
        _ => return Err(SimulateError::AmbiguousWatchdog),
    }
    section.configuration_changed();
    Ok(())
}

fn change_node(section: &mut StatusSection<'_>, modification: &Modification) -> Result<(), SimulateError> {
    match modification {
        Modification::NodeUp(node) => {
            let state = section.node_state(node, None)?;
            section.set_membership(state, true, ORIGIN);
        }
        Modification::NodeDown(node) => {
            let state = section.node_state(node, None)?;
            section.set_membership(state, false, ORIGIN);
            section.forget(state);
        }
        Modification::NodeFail(node) => {
            let state = section.node_state(node, None)?;
            section.set_membership(state, true, ORIGIN);
            section.tree.set(state, "in_ccm", "false");
        }
        _ => {}
    }
    Ok(())
}

/// Grants or revokes a ticket, or sets it in standby or active (SIM-63).
fn change_ticket(section: &mut StatusSection<'_>, change: TicketChange, ticket: &str) {
    let (name, value) = match change {
        TicketChange::Grant => ("granted", "true"),
        TicketChange::Revoke => ("granted", "false"),
        TicketChange::Standby => ("standby", "true"),
        TicketChange::Activate => ("standby", "false"),
    };
    section.set_ticket(ticket, name, Some(value));
}

/// Counts a failure, and returns the changed attributes as events.
pub(super) fn count_failure(failure: &Failure<'_>, section: &mut StatusSection<'_>, state: ElementId) -> Vec<Event> {
    let node = section.state_id(state);
    let changes = failure.count(section, state).into_iter();
    changes.map(|(name, value)| Event::Attribute { name, value, node: node.clone() }).collect()
}

/// Whether a single failure of an operation sets the fail count to infinity.
pub(super) fn is_fatal(cluster: &Cluster, operation: &str) -> bool {
    operation == "stop" || (operation == "start" && cluster.options.start_failure_is_fatal)
}

/// Writes the result of an operation into the history (SIM-70 to SIM-77).
fn inject_operation(
    section: &mut StatusSection<'_>,
    cluster: &Cluster,
    text: &str,
    real_now: i64,
    events: &mut Vec<Event>,
) -> Result<(), SimulateError> {
    let Specification { key, node, status } = match Specification::parse(text) {
        Ok(specification) => specification,
        Err(fields) => {
            events.push(Event::Complaint(Complaint::Specification { text: text.to_owned(), fields }));
            return Ok(());
        }
    };
    let key = PrintedKey::parse(key);
    let (Some(key), Some(resource)) = (key, key.and_then(|key| cluster.find(key.resource))) else {
        let name = key.map(|key| key.resource.to_owned());
        events.push(Event::Complaint(Complaint::UnknownResource(name)));
        return Ok(());
    };
    let PrintedKey { resource: name, task, interval } = key;
    let state = section.node_state(node, None)?;
    let fatal = is_fatal(cluster, task);
    let failure = Failure { resource: name, operation: task, interval, status, fatal, real_now };
    events.extend(count_failure(&failure, section, state));
    let meta = |name| cluster[resource].meta(name);
    let agent = AgentAttributes { class: meta("class"), provider: meta("provider"), kind: meta("type") };
    let history = find_or_add_history(section, state, name, None, agent).map_err(SimulateError::Refused)?;
    let (reason, failed, origin) = ("Simulated action result", status != 0, ORIGIN);
    let outcome = Outcome {
        resource: name,
        operation: task,
        interval,
        node,
        status,
        failed,
        reason,
        real_now,
        origin,
        ..Outcome::default()
    };
    outcome.record(section, history);
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quorum_alone_is_no_injection() {
        let quorum = Injections { quorum: Some("true".to_owned()), ..Injections::default() };
        assert!(quorum.is_empty());
        assert!(!Injections { watchdog: Some("true".to_owned()), ..quorum }.is_empty());
    }
}
