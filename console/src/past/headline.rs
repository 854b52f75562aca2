//! What an entry of the history is about, in few words.

use std::collections::BTreeSet;

use pengine::crm_language::{ChangeKind, CommandChange};
use pengine::history::{Cause, Moment, NodeChange, Requested};
use pengine::report::lists::{listed, with_verb};

use super::places::failed_service;

/// The changes of nodes, the gravest first, with what is said of one node and of several.
const CHANGES: [(NodeChange, &str, &str); 7] = [
    (NodeChange::Standby, "was put in standby", "were put in standby"),
    (NodeChange::Active, "left standby", "left standby"),
    (NodeChange::Maintenance, "was put in maintenance", "were put in maintenance"),
    (NodeChange::Managed, "left maintenance", "left maintenance"),
    (NodeChange::ShuttingDown, "began to shut down", "began to shut down"),
    (NodeChange::Left, "went offline", "went offline"),
    (NodeChange::Joined, "came online", "came online"),
];

/// The gravest of some causes. `None` if none of them is worth a headline.
pub(super) fn headline(causes: &[Cause], request: Option<&Requested>, now: &Moment) -> Option<String> {
    let changed = |wanted: NodeChange| {
        causes.iter().filter_map(move |cause| match cause {
            Cause::Node { node, change } if *change == wanted => Some(node.as_str()),
            _ => None,
        })
    };
    let of_nodes = |nodes: Vec<&str>, singular, plural| (!nodes.is_empty()).then(|| with_verb(&nodes, singular, plural));
    let (disconnected, lost) = changed(NodeChange::Lost).partition(|node| now.is_remote(node));
    let loses_quorum = causes.iter().any(|cause| matches!(cause, Cause::Quorum { has_quorum: false }));
    of_nodes(lost, "was lost", "were lost")
        .or_else(|| of_nodes(disconnected, "lost its connection", "lost their connections"))
        .or_else(|| loses_quorum.then(|| "The cluster lost quorum".to_owned()))
        .or_else(|| failures(causes))
        .or_else(|| {
            request.map(|asked| format!("{} requested {}", asked.author.user.as_deref().unwrap_or("Somebody"), asked.what))
        })
        .or_else(|| {
            CHANGES.into_iter().find_map(|(change, singular, plural)| of_nodes(changed(change).collect(), singular, plural))
        })
        .or_else(|| causes.iter().filter(|cause| !is_of_node_attributes(cause)).find_map(other))
        .or_else(|| causes.iter().any(is_of_node_attributes).then(|| "Node attributes were changed".to_owned()))
}

/// Whether a cause is only a change of permanent node attributes. Many agents make those all the time.
pub(super) fn is_of_node_attributes(cause: &Cause) -> bool {
    let is_of_node = |change: &CommandChange| change.kind == ChangeKind::Changed && change.element.starts_with("node ");
    matches!(cause, Cause::Configuration { changes, .. } if changes.iter().all(is_of_node))
}

fn failures(causes: &[Cause]) -> Option<String> {
    let failures = causes.iter().filter_map(|cause| match cause {
        Cause::Failure { operation } => Some((failed_service(operation), operation.node.as_str())),
        _ => None,
    });
    let (resources, nodes): (BTreeSet<&str>, BTreeSet<&str>) = failures.unzip();
    (!resources.is_empty())
        .then(|| format!("{} failed on {}", listed(&Vec::from_iter(resources)), listed(&Vec::from_iter(nodes))))
}

fn other(cause: &Cause) -> Option<String> {
    Some(match cause {
        Cause::Quorum { .. } => "The cluster gained quorum".to_owned(),
        Cause::Ticket { ticket, granted } => format!("Ticket {ticket} was {}", if *granted { "granted" } else { "revoked" }),
        Cause::Configuration { author, changes } => format!("{} {}", author.user.as_deref().unwrap_or("Somebody"), edit(changes)),
        Cause::Forgotten { node, .. } => format!("Operation history on {node} was cleared"),
        Cause::Attribute { node, name, .. } => format!("Attribute {name} changed on {node}"),
        _ => return None,
    })
}

fn edit(changes: &[CommandChange]) -> String {
    match changes {
        // A difference calls a node by its id, which people don't know.
        [CommandChange { element, kind, .. }] if !element.starts_with("node ") => match kind {
            ChangeKind::Added => format!("added {element}"),
            ChangeKind::Removed => format!("removed {element}"),
            ChangeKind::Changed => format!("changed {element}"),
        },
        _ => "changed the configuration".to_owned(),
    }
}
