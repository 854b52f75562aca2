//! How one kind of relation changes the flags of its two actions (ORD-71 to ORD-80).

use crate::actions::set_reason;
use crate::model::{ActionFlags, ActionId, ActionRef, NodeId, OrderingKinds, Reason, Role, SchedulerState, Task};
use crate::plan::ordering::update::Changed;

/// Which flags of the first action count.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum FlagFilter {
    Optional,
    Runnable,
    Both,
}

impl FlagFilter {
    fn optional(self) -> bool {
        self != FlagFilter::Runnable
    }

    fn runnable(self) -> bool {
        self != FlagFilter::Optional
    }
}

/// One kind of a relation, about to be applied.
#[derive(Debug, Clone, Copy)]
pub(super) struct KindEffect {
    pub first: ActionId,
    pub then: ActionId,
    /// The node whose actions count, if the resource has parts.
    pub node: Option<NodeId>,
    /// The first action's flags as they count here.
    pub flags: ActionFlags,
    pub filter: FlagFilter,
    /// Exactly one kind.
    pub kind: OrderingKinds,
}

/// Updates the two actions themselves (ORD-71).
pub(super) fn update_basic(run: &mut SchedulerState<'_>, effect: &KindEffect) -> Changed {
    let before = (snapshot(run, effect.first), snapshot(run, effect.then));
    match effect.kind {
        OrderingKinds::ASYMMETRIC => apply_asymmetric(run, effect),
        OrderingKinds::THEN_IMPLIES_FIRST => apply_then_implies_first(run, effect),
        OrderingKinds::PROMOTED_THEN_IMPLIES_FIRST => apply_promoted_then(run, effect),
        OrderingKinds::UNMIGRATABLE_THEN_BLOCKS => apply_unmigratable_then(run, effect),
        OrderingKinds::UNRUNNABLE_FIRST_REVIVES if effect.filter.optional() && !run[effect.first].runnable => {
            clear_migratable(run, effect.then, effect.first);
            run[effect.then].pseudo = false;
        }
        OrderingKinds::UNRUNNABLE_BLOCKS if effect.filter.runnable() && !effect.flags.runnable && run[effect.then].runnable => {
            clear_runnable(run, effect.then, effect.first);
            clear_migratable(run, effect.then, effect.first);
        }
        OrderingKinds::FIRST_IMPLIES_THEN
            if effect.filter.optional() && !effect.flags.optional && !run[effect.first].migratable =>
        {
            clear_optional(run, effect.then, effect.first);
        }
        OrderingKinds::RESTART => apply_restart(run, effect),
        _ => {}
    }
    Changed { first: snapshot(run, effect.first) != before.0, then: snapshot(run, effect.then) != before.1 }
}

fn snapshot(run: &SchedulerState<'_>, action: ActionId) -> (ActionFlags, bool) {
    (ActionFlags::own(run, action), run[action].pseudo)
}

/// If the first action can't run, the later one is required but can't run either, unless its resource is in the wanted state
/// already (ORD-73).
fn apply_asymmetric(run: &mut SchedulerState<'_>, effect: &KindEffect) {
    let Some(resource) = run[effect.then].resource else { return };
    if run[effect.first].runnable {
        return;
    }
    let then = &run[effect.then];
    let role = run.cluster.role_of(resource);
    let only_there = || then.node.is_some() && run.cluster.single_active_node(resource) == then.node;
    let is_settled = match then.task {
        Task::Stop => role == Role::Stopped,
        Task::Start => role >= Role::Started && only_there(),
        _ => false,
    };
    if then.optional && is_settled {
        return;
    }
    clear_optional(run, effect.then, effect.first);
    clear_runnable(run, effect.then, effect.first);
}

/// Tells the first action that the later one doesn't migrate. Despite its name, this kind never makes the first action required
/// (ORD-74).
fn apply_then_implies_first(run: &mut SchedulerState<'_>, effect: &KindEffect) {
    if !run[effect.then].optional && effect.flags.migratable && !run[effect.then].migratable {
        clear_migratable(run, effect.first, effect.then);
    }
}

fn apply_promoted_then(run: &mut SchedulerState<'_>, effect: &KindEffect) {
    let resource = run[effect.then].resource;
    let promoted = resource.is_some_and(|resource| run.cluster.role_of(resource) == Role::Promoted);
    if !promoted || !effect.filter.optional() || run[effect.then].optional {
        return;
    }
    clear_optional(run, effect.first, effect.then);
    if run[effect.first].migratable && !run[effect.then].migratable {
        clear_migratable(run, effect.first, effect.then);
    }
}

fn apply_unmigratable_then(run: &mut SchedulerState<'_>, effect: &KindEffect) {
    if !effect.filter.optional() {
        return;
    }
    let then = &run[effect.then];
    let required = !then.optional;
    if !(then.migratable && then.runnable) {
        clear_runnable(run, effect.first, effect.then);
    }
    if required {
        clear_optional(run, effect.first, effect.then);
    }
}

/// Applies the relation between a stop and the start after it (ORD-80).
fn apply_restart(run: &mut SchedulerState<'_>, effect: &KindEffect) {
    let (first, then) = (&run[effect.first], &run[effect.then]);
    let managed = then.resource.is_some_and(|resource| run[resource].managed);
    let required = !then.optional;
    let impossible = !then.runnable && managed && first.resource == then.resource;
    if !required && !impossible {
        return;
    }
    if first.runnable {
        clear_optional(run, effect.first, effect.then);
    }
    if !run[effect.then].optional {
        clear_optional(run, effect.first, effect.then);
    }
    if !run[effect.then].migratable {
        clear_migratable(run, effect.first, effect.then);
    }
    if !run[effect.first].optional && !run[effect.first].runnable {
        clear_runnable(run, effect.then, effect.first);
    }
}

/// Gives an action the reason for a change, if it has none and the other action belongs to another resource.
fn explain(run: &mut SchedulerState<'_>, action: ActionId, other: ActionId, reason: fn(ActionRef) -> Reason) {
    if run[action].resource != run[other].resource {
        let cause = ActionRef { resource: run[other].resource, task: run[other].task, action: other };
        set_reason(run, action, reason(cause), false);
    }
}

fn clear_optional(run: &mut SchedulerState<'_>, action: ActionId, because: ActionId) {
    if std::mem::take(&mut run[action].optional) {
        explain(run, action, because, Reason::Required);
    }
}

fn clear_runnable(run: &mut SchedulerState<'_>, action: ActionId, because: ActionId) {
    if std::mem::take(&mut run[action].runnable) {
        explain(run, action, because, Reason::Unrunnable);
    }
}

fn clear_migratable(run: &mut SchedulerState<'_>, action: ActionId, because: ActionId) {
    if std::mem::take(&mut run[action].migratable) {
        explain(run, action, because, Reason::Unmigrateable);
    }
}
