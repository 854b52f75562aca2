//! Remembers which primary serves when a refresh drops the histories that tell it from a leftover one (NODE-101).

use pengine::careful::{SERVING_PRIMARY, serving_primaries};

use super::attributes::{set_transient_attribute, transient_attribute};
use super::context::Context;
use super::{CallResult, Operation, base_name};

/// Marks the nodes where these primitives serve as primaries.
pub(super) fn remember(context: &mut Context, primitives: &[String]) {
    for primitive in primitives {
        let name = format!("{SERVING_PRIMARY}{primitive}");
        let histories = context.document.histories_of(&[primitive.as_str()].into());
        let histories = Vec::from_iter(histories.filter(|(node, _)| context.is_online(node)));
        let is_marked = |node: &str| transient_attribute(context.document.cib(), node, &name).is_some();
        for node in Vec::from_iter(serving_primaries(&histories, is_marked).into_iter().map(str::to_owned)) {
            set_transient_attribute(context, &node, &name, Some("true"));
        }
    }
}

/// Removes the mark when the cluster changes the role of the instance, or finds no primary. A node that leaves loses it anyway.
pub(super) fn forget_after(context: &mut Context, operation: &Operation, result: &CallResult) {
    let has_other_role = operation.action == "monitor" && matches!(result.exit_status, 0 | 7);
    if operation.is_of_promotable_clone() && (operation.changes_role() || has_other_role) {
        forget(context, &operation.resource, &operation.node);
    }
}

/// Removes the mark of an instance, if it has one.
pub(super) fn forget(context: &mut Context, instance: &str, node: &str) {
    let name = format!("{SERVING_PRIMARY}{}", base_name(instance));
    if transient_attribute(context.document.cib(), node, &name).is_some() {
        set_transient_attribute(context, node, &name, None);
    }
}
