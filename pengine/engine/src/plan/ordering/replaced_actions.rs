//! Actions that stand for the end of a task. An action ordered after a clone's start waits for the clone's `running` (ORD-62).

use crate::model::{ActionId, ActionKey, NotifyPhase, SchedulerState};

/// Returns the action that `then` has to wait for instead of `first`. Mostly that is `first` itself.
pub(super) fn replace(run: &SchedulerState<'_>, first: ActionId, then: ActionId) -> ActionId {
    let (Some(resource), Some(then_resource)) = (run[first].resource, run[then].resource) else { return first };
    if resource == then_resource || run.cluster.is_ancestor(resource, then_resource) {
        return first;
    }
    done_action(run, first).unwrap_or(first)
}

fn done_action(run: &SchedulerState<'_>, first: ActionId) -> Option<ActionId> {
    let action = &run[first];
    let id = action.resource?;
    let resource = &run[id];
    // An action with the word `notify` in its key is never replaced, even if the word is in the resource's id (ORD-62).
    if resource.is_primitive() || action.key.interval > 0 || action.key.notify.is_some() || resource.id.contains("notify") {
        return None;
    }
    let done = action.task.done()?;
    let is_collective = resource.is_clone() || resource.is_bundle() || run.cluster.bundle_of(id).is_some();
    let key = if resource.notify && is_collective {
        ActionKey::notification(NotifyPhase::ConfirmedPost, done)
    } else {
        ActionKey::once(done)
    };
    run.plan.with_key(id, key).first().copied()
}
