//! Names the kinds of changes for the log.

use pengine::cib::is_true;
use pengine_control::{Change, CibChange, NodeChange, ResourceChange, TicketChange};

/// How many changes of a list are named.
const NAMED: usize = 5;

/// The kind of a change, and what it changes.
pub fn describe(change: &Change) -> String {
    match change {
        Change::Node { node, change: NodeChange::Attribute { name, .. } } => {
            format!("a change of the attribute {name} of node {node}")
        }
        Change::Node { node, change } => format!("{} of node {node}", of_node(change)),
        Change::Resource { resource, change } => format!("{} of resource {resource}", of_resource(change)),
        Change::Cib(CibChange::Replace { .. }) => "an edit of the configuration".to_owned(),
        Change::Cib(CibChange::Patch { .. }) => "a patch of the document".to_owned(),
        Change::Ticket { ticket, change } => format!("{} of ticket {ticket}", of_ticket(change)),
        Change::Several { changes, .. } => {
            let named: Vec<String> = changes.iter().take(NAMED).map(describe).collect();
            let more = if changes.len() > NAMED { ", …" } else { "" };
            format!("{} changes as one: {}{more}", changes.len(), named.join(", "))
        }
    }
}

fn of_node(change: &NodeChange) -> &'static str {
    match change {
        NodeChange::Standby { on: true } => "standby",
        NodeChange::Standby { on: false } => "end of standby",
        NodeChange::Maintenance { on: true } => "maintenance",
        NodeChange::Maintenance { on: false } => "end of maintenance",
        NodeChange::Fence => "fencing",
        NodeChange::ConfirmOff => "the confirmed power-off",
        NodeChange::Attribute { .. } => "an attribute",
    }
}

fn of_ticket(change: &TicketChange) -> &'static str {
    let TicketChange::Set { attributes } = change else { return "deletion" };
    let is_on = |name: &str| attributes.get(name).map(|value| value.as_deref().is_some_and(is_true));
    match (is_on("granted"), is_on("standby")) {
        (Some(true), _) => "grant",
        (Some(false), _) => "revocation",
        (None, Some(true)) => "standby",
        (None, Some(false)) => "end of standby",
        (None, None) => "a change",
    }
}

fn of_resource(change: &ResourceChange) -> &'static str {
    match change {
        ResourceChange::Start => "start",
        ResourceChange::Stop => "stop",
        ResourceChange::Restart => "restart",
        ResourceChange::Move { .. } => "move",
        ResourceChange::Ban { .. } => "ban",
        ResourceChange::Clear { .. } => "clearing of moves and bans",
        ResourceChange::Cleanup { .. } => "cleanup",
        ResourceChange::Manage => "end of unmanaged mode",
        ResourceChange::Unmanage => "unmanaged mode",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_list_is_shortened() {
        let stop = Change::Resource { resource: "web".to_owned(), change: ResourceChange::Stop };
        let standby = Change::Node { node: "alice".to_owned(), change: NodeChange::Standby { on: true } };
        let several = |changes| describe(&Change::Several { changes, base: None });
        assert_eq!(several(vec![stop.clone(), standby]), "2 changes as one: stop of resource web, standby of node alice");
        let long = several(vec![stop; 9]);
        assert!(long.starts_with("9 changes") && long.ends_with(", …") && long.matches("web").count() == NAMED, "{long}");
    }
}
