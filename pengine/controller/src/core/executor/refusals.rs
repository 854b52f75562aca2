//! Records that a live migration was refused, and that its resource still runs on the source (NODE-69).

use pengine::record::REFUSED_MIGRATION;

use crate::core::attributes::{newest_attribute, set_transient_attribute};
use crate::core::context::Context;
use crate::core::shared::SharedChange;
use crate::core::{CallResult, Operation, RecurringKey, StateChange};

impl CallResult {
    /// The exit status of a refused migration. No process can exit with it.
    pub(crate) const REFUSED: i32 = 1000;
}

/// Returns whether the result is a refusal. It must stay out of the history then, where it would get the resource restarted.
pub(super) fn note_refusal(context: &mut Context, operation: &Operation, result: &CallResult) -> bool {
    let Operation { node, resource, action, .. } = operation;
    // The scheduler can't hold one instance of a clone.
    let is_refused = result.exit_status == CallResult::REFUSED && operation.meta("clone").is_none() && !operation.is_connection();
    let name = || format!("{REFUSED_MIGRATION}{resource}");
    let Some(target) = operation.destination().filter(|_| is_refused) else {
        if action == "stop" && newest_attribute(context, node, &name()).is_some() {
            set_transient_attribute(context, node, &name(), None);
            context.decide_after(0, &format!("{resource} has left {node}, so the refusal of its migration no longer counts"));
        }
        return false;
    };
    let targets = Vec::from_iter(newest_attribute(context, node, &name()).into_iter().chain([target])).join(" ");
    set_transient_attribute(context, node, &name(), Some(&targets));
    let key = RecurringKey { resource: resource.clone(), action: action.clone(), interval_ms: 0 };
    context.change_state(StateChange::RecurringCancelled { node: node.clone(), key });
    context.share(SharedChange::Migration { resource: resource.clone(), migration: None });
    true
}
