//! Remembers which primary serves when a refresh drops the histories that tell it from a leftover one (NODE-101).

use pengine::careful::{SERVING_PRIMARY, serving_primaries};

use super::attributes::{set_transient_attribute, transient_attribute};
use super::context::Context;
use super::{CallResult, Operation, base_name};

/// Marks the nodes where these primitives serve as primaries.
pub(super) fn remember(context: &mut Context, primitives: &[String]) {
    for primitive in primitives {
        let name = format!("{SERVING_PRIMARY}{primitive}");
        let histories = context.document.histories_of(&[primitive.as_str()].into()).filter(|(node, _)| context.is_online(node));
        let serving = Vec::from_iter(serving_primaries(histories).into_iter().map(str::to_owned));
        // After an earlier refresh, the marks know more than the histories.
        let is_marked = |node: &str| transient_attribute(context.document.cib(), node, &name).is_some();
        if serving.is_empty() || context.online_nodes().any(is_marked) {
            continue;
        }
        for node in serving {
            set_transient_attribute(context, &node, &name, Some("true"));
        }
    }
}

/// Removes the mark when the cluster changes the role of the instance, or a probe finds no primary. A node that leaves loses it anyway.
pub(super) fn forget_after(context: &mut Context, operation: &Operation, result: &CallResult) {
    let has_other_role = operation.is_probe() && matches!(result.exit_status, 0 | 7);
    if !operation.is_of_promotable_clone() || !(operation.changes_role() || has_other_role) {
        return;
    }
    let name = format!("{SERVING_PRIMARY}{}", base_name(&operation.resource));
    if transient_attribute(context.document.cib(), &operation.node, &name).is_some() {
        set_transient_attribute(context, &operation.node, &name, None);
    }
}
