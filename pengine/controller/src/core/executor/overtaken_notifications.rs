//! Keeps notifications in order, and true, when later transitions have overtaken the slow start of a replica (NODE-96).

use std::collections::BTreeSet;

use pengine::careful::notification_list;
use pengine::cib::ElementRef;
use pengine::record::Entry;
use pengine::report::document::Role;

use crate::core::context::Context;
use crate::core::shared::{ActionKey, TransitionKey};
use crate::core::{Operation, base_name};

/// An instance and its node.
type Place<'c> = (&'c str, &'c str);

/// Whether a notification has to wait, because its instance is still starting, or has yet to hear what has happened before.
pub(super) fn is_behind_start(context: &Context, transition: &TransitionKey, notification: &Operation) -> bool {
    let is_same = |other: &Operation| other.resource == notification.resource && other.node == notification.node;
    let owed = context.shared.notifications.of_primitive(base_name(&notification.resource));
    // This also holds while the others hear of that start, so that they all find it overtaken.
    let mut earlier = owed.take_while(|(key, _)| *key != transition).map(|(_, other)| other);
    earlier.any(|other| is_same(other) || other.notification() == Some(("post", "start")))
        || context.commands.operations().any(|other| other.action == "start" && is_same(other))
}

/// The operation as it is to be sent now. The notification about a start that was overtaken gets today's roles, because its lists could
/// name a former primary. It is not sent to an instance that has stopped since.
pub(super) fn refresh_if_overtaken(context: &Context, mut operation: Operation) -> Option<Operation> {
    if operation.notification() != Some(("post", "start")) || !is_overtaken(context, &operation) {
        return Some(operation);
    }
    let own = context.document.history(&operation.node, &operation.resource);
    own.and_then(active_role)?;
    let started = listed(&operation, "start");
    let is_started =
        |(instance, node): Place<'_>| started.iter().any(|at| (base_name(at.0), at.1) == (base_name(instance), node));
    let primitives = BTreeSet::from_iter(listed(&operation, "active").iter().chain(&started).map(|at| base_name(at.0)));
    let (mut promoted, mut others) = (Vec::new(), Vec::new());
    for (node, history) in context.document.histories_of(&primitives).filter(|(node, _)| context.is_online(node)) {
        let place = (history.id().unwrap_or_default(), node);
        match active_role(history).filter(|_| !is_started(place)) {
            Some(Role::Promoted) => promoted.push(place),
            Some(_) => others.push(place),
            None => {}
        }
    }
    let active = [&promoted[..], &others].concat();
    let unpromoted = if operation.is_of_promotable_clone() { others } else { Vec::new() };
    let lists: [(&[&str], &[Place<'_>]); 4] = [
        (&["active"], &active),
        (&["promoted", "master"], &promoted),
        (&["unpromoted", "slave"], &unpromoted),
        (&["stop", "demote", "promote"], &[]),
    ];
    for (names, places) in lists {
        let (instances, nodes): (Vec<&str>, Vec<&str>) = places.iter().copied().unzip();
        for name in names {
            operation.parameters.insert(format!("CRM_meta_notify_{name}_resource"), notification_list(&instances));
            operation.parameters.insert(format!("CRM_meta_notify_{name}_uname"), notification_list(&nodes));
        }
    }
    Some(operation)
}

/// Whether a later transition has changed the clone. It then still owes the starting replica a notification.
fn is_overtaken(context: &Context, notification: &Operation) -> bool {
    let own = ActionKey::of(notification).transition;
    let owed = context.shared.notifications.of_primitive(base_name(&notification.resource));
    owed.skip_while(|(key, _)| **key != own).any(|(key, _)| *key != own)
}

/// The instances in one of a notification's lists.
fn listed<'o>(notification: &'o Operation, list: &str) -> Vec<Place<'o>> {
    let words = |part: &str| {
        let text = notification.parameters.get(&format!("CRM_meta_notify_{list}_{part}"));
        text.into_iter().flat_map(|text| text.split_whitespace())
    };
    words("resource").zip(words("uname")).collect()
}

/// The role that the last result in a history shows, unless it shows a stop or a failure.
fn active_role(history: ElementRef<'_>) -> Option<Role> {
    let results = Entry::all_in(history).filter(|entry| !entry.is_pending() && entry.operation() != "notify");
    let last = results.max_by_key(Entry::call)?;
    // A reload reports no role, and its monitors follow at once.
    let role = last.reported_role().or_else(|| last.has_succeeded().then_some(Role::Started));
    role.filter(|&role| role != Role::Stopped)
}
