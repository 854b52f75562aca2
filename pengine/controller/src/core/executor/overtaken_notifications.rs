//! Keeps notifications in order, and true, when later transitions have overtaken the slow start of a replica (NODE-96).

use std::collections::BTreeSet;

use pengine::careful::notification_list;
use pengine::cib::ElementRef;
use pengine::record::Entry;
use pengine::report::document::Role;

use crate::core::context::Context;
use crate::core::shared::TransitionKey;
use crate::core::{Operation, base_name};

/// An instance and its node.
type Place<'c> = (&'c str, &'c str);

/// Whether a notification has to wait: its instance is changing its role, the start that it tells of has not ended, or the instance has
/// yet to hear what has happened before.
pub(super) fn is_held_back(context: &Context, transition: &TransitionKey, notification: &Operation) -> bool {
    let mut earlier = context.shared.notifications.due_before(transition);
    waits_for_agent(context, notification)
        || earlier.any(|other| place_of(other) == place_of(notification) && !waits_for_agent(context, other))
}

fn waits_for_agent(context: &Context, notification: &Operation) -> bool {
    let started = if is_about_start(notification) { listed(notification, "start") } else { Vec::new() };
    let mut changing = context.commands.operations().filter(|other| other.changes_role()).map(place_of);
    changing.any(|place| place == place_of(notification) || started.contains(&place))
}

/// Whether the last result of its instance shows that it runs.
pub(super) fn is_for_active(context: &Context, notification: &Operation) -> bool {
    context
        .document
        .history(&notification.node, &notification.resource)
        .and_then(role_in)
        .is_some_and(|role| role != Role::Stopped)
}

/// The operation as it is to be sent now. The notification about a start that was overtaken gets today's roles, because its lists could
/// name a former primary. It is dropped if its instance has stopped since, or if that start has failed.
pub(super) fn refresh_if_overtaken(context: &Context, mut operation: Operation) -> Option<Operation> {
    if !is_about_start(&operation) {
        return Some(operation);
    }
    let started = listed(&operation, "start");
    let primitives = BTreeSet::from_iter(listed(&operation, "active").iter().chain(&started).map(|&(primitive, _)| primitive));
    let histories = context.document.histories_of(&primitives).filter(|(node, _)| context.is_online(node));
    let roles = histories.filter_map(|(node, history)| Some(((history.id()?, node), role_in(history)?)));
    let (starts, others): (Vec<_>, Vec<_>) = roles.partition(|&((name, node), _)| started.contains(&(base_name(name), node)));
    if !others.iter().any(|&((name, node), role)| has_changed(&operation, (base_name(name), node), role)) {
        return Some(operation);
    }
    if !is_for_active(context, &operation) || starts.iter().all(|&(_, role)| role == Role::Stopped) {
        return None;
    }
    let with_role = |wanted: Role| Vec::from_iter(others.iter().filter(|&&(_, role)| role == wanted).map(|&(place, _)| place));
    let (promoted, others) = (with_role(Role::Promoted), with_role(Role::Started));
    let active = [&promoted[..], &others].concat();
    let unpromoted = if operation.promoted_max().is_some() { others } else { Vec::new() };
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

/// Whether an instance has another role than a notification says. Only a later transition can have done that.
fn has_changed(notification: &Operation, place: Place<'_>, role: Role) -> bool {
    let is_in = |list: &str| listed(notification, list).contains(&place);
    match role {
        Role::Promoted => !is_in("promoted"),
        Role::Stopped => is_in("active") && !is_in("stop"),
        _ => !is_in("active") || is_in("promoted") && !is_in("demote"),
    }
}

fn is_about_start(operation: &Operation) -> bool {
    operation.notification() == Some(("post", "start"))
}

fn place_of(operation: &Operation) -> Place<'_> {
    (base_name(&operation.resource), &operation.node)
}

/// The primitives and nodes in one of a notification's lists.
fn listed<'o>(notification: &'o Operation, list: &str) -> Vec<Place<'o>> {
    let words = |part: &str| {
        let text = notification.parameters.get(&format!("CRM_meta_notify_{list}_{part}"));
        text.into_iter().flat_map(|text| text.split_whitespace())
    };
    words("resource").map(base_name).zip(words("uname")).collect()
}

/// The role that the last result in a history shows. None after a failure.
fn role_in(history: ElementRef<'_>) -> Option<Role> {
    let results = Entry::all_in(history).filter(|entry| !entry.is_pending() && entry.operation() != "notify");
    let last = results.max_by_key(Entry::call).filter(|last| !last.has_failed() || last.is_probe())?;
    // A reload reports no role, and its monitors follow at once.
    last.reported_role().or_else(|| last.has_succeeded().then_some(Role::Started))
}
