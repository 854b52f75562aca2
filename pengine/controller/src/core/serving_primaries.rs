//! Marks the primaries that serve, so that a leftover one never takes their place (NODE-101).
//!
//! A history can't tell that before the first monitor, or after a refresh. A decision removes the mark when maintenance begins.

use pengine::careful::{SERVING_PRIMARY, serving_primaries};

use super::attributes::{set_transient_attribute, transient_attribute};
use super::context::Context;
use super::{CallResult, Operation, base_name};

/// Marks the serving primaries of these primitives by their histories, for example before those are dropped.
pub(super) fn remember(context: &mut Context, primitives: &[String]) {
    for primitive in primitives {
        let name = format!("{SERVING_PRIMARY}{primitive}");
        let histories = context.document.histories_of(&[primitive.as_str()].into());
        let histories = Vec::from_iter(histories.filter(|(node, _)| context.is_online(node)));
        let serving = serving_primaries(&histories, |node| transient_attribute(context.document.cib(), node, &name));
        for (node, time) in Vec::from_iter(serving.into_iter().map(|(node, time)| (node.to_owned(), time.to_string()))) {
            set_transient_attribute(context, &node, &name, Some(&time));
        }
    }
}

/// Sets the mark after a promotion. Removes it when the cluster changes the role again, or finds no primary. A node that leaves loses it
/// anyway.
pub(super) fn follow_role(context: &mut Context, operation: &Operation, result: &CallResult) {
    let has_other_role = operation.action == "monitor" && matches!(result.exit_status, 0 | 7);
    // The stop of a removed resource no longer says that it was promotable.
    let may_have_mark = operation.promoted_max().is_some() || operation.action == "stop";
    if !may_have_mark || !(operation.changes_role() || has_other_role) {
        return;
    }
    let name = format!("{SERVING_PRIMARY}{}", base_name(&operation.resource));
    let value = (operation.action == "promote" && operation.is_expected(result)).then(|| context.now.epoch_s.to_string());
    if transient_attribute(context.document.cib(), &operation.node, &name) != value.as_deref() {
        set_transient_attribute(context, &operation.node, &name, value.as_deref());
    }
    if let Some(time) = value {
        renew_marks(context, base_name(&operation.resource), &time, operation.promoted_max().unwrap_or(1));
    }
}

/// Gives the primaries that serve beside a new one the same time, so that only one that was away meanwhile ranks lower. If too many
/// nodes have a mark, such a primary has just returned, and must keep its old time.
fn renew_marks(context: &mut Context, primitive: &str, time: &str, promoted_max: usize) {
    if promoted_max < 2 {
        return;
    }
    // A maintenance has ended the marks of those that were promoted before it.
    remember(context, &[primitive.to_owned()]);
    let name = &format!("{SERVING_PRIMARY}{primitive}");
    let mark_on = |node: &str| transient_attribute(context.document.cib(), node, name);
    let marked = Vec::from_iter(context.online_nodes().filter(|node| mark_on(node).is_some()));
    if marked.len() > promoted_max {
        return;
    }
    for node in Vec::from_iter(marked.into_iter().filter(|node| mark_on(node) != Some(time)).map(str::to_owned)) {
        set_transient_attribute(context, &node, name, Some(time));
    }
}
