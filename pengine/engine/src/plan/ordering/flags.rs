//! An action's flags as its relations see them. The flags of a group's, clone's or bundle's action are those of its parts
//! (ORD-63).
//!
//! Reading them also updates the collective's own action, and that decides results: so they are read exactly when the rules say.

use crate::actions::newest_action;
use crate::model::{ActionCount, ActionFlags, ActionId, Kind, NodeId, ResourceId, SchedulerState, Task};
use crate::plan::ordering::collective_counts;

impl ActionFlags {
    /// Returns an action's own flags.
    #[must_use]
    pub fn own(run: &SchedulerState<'_>, action: ActionId) -> Self {
        let action = &run[action];
        Self { optional: action.optional, runnable: action.runnable, migratable: action.migratable }
    }

    /// The flags of a whole as long as no part changes them.
    const COLLECTIVE: Self = Self { optional: true, runnable: true, migratable: false };
}

/// Updates and returns the flags of an action. `node` is that of the other action (ORD-63).
pub(super) fn refresh_flags(run: &mut SchedulerState<'_>, action: ActionId, node: Option<NodeId>) -> ActionFlags {
    let Some(resource) = run[action].resource else { return ActionFlags::own(run, action) };
    match run[resource].kind {
        Kind::Primitive => ActionFlags::own(run, action),
        Kind::Group(_) => refresh_group_flags(run, resource, action, None),
        Kind::Bundle(_) => refresh_collective_flags(run, resource, action, None),
        Kind::Clone(_) => {
            let anywhere = refresh_collective_flags(run, resource, action, None);
            if node.is_none() {
                return anywhere;
            }
            let there = refresh_collective_flags(run, resource, action, node);
            ActionFlags { runnable: there.runnable || anywhere.runnable, ..there }
        }
    }
}

/// Updates and returns the flags of a part's action.
pub(super) fn refresh_part_flags(
    run: &mut SchedulerState<'_>,
    part: ResourceId,
    action: ActionId,
    node: Option<NodeId>,
) -> ActionFlags {
    match run[part].kind {
        Kind::Group(_) => refresh_group_flags(run, part, action, node),
        _ => ActionFlags::own(run, action),
    }
}

/// Updates and returns the flags of a group's action. A member has no `running`, so its start counts in place of it (INST-70,
/// ORD-64).
fn refresh_group_flags(run: &mut SchedulerState<'_>, group: ResourceId, action: ActionId, node: Option<NodeId>) -> ActionFlags {
    let task = run[action].task;
    let wanted = task.original();
    let count = collective_counts::count(run, group, wanted, node).unwrap_or_default();
    let is_blocked = count.runnable < count.actions && wanted != task;
    let may_miss = matches!(wanted, Task::Stop | Task::Demote);
    if count.required > 0 {
        require(run, action);
    }
    if is_blocked {
        forbid(run, action);
    }
    let runnable = !is_blocked && (may_miss || count.actions == run[group].children.len());
    ActionFlags { optional: count.required == 0, runnable, ..ActionFlags::COLLECTIVE }
}

/// Returns the task of the parts that an action of the whole stands for (INST-68).
pub(super) fn original_task(run: &SchedulerState<'_>, collective: ResourceId, action: ActionId) -> Task {
    let action = &run[action];
    let task = if action.key.notify.is_some() { action.key.task } else { action.task };
    let folds = run[collective].children.first().is_some_and(|&child| run[child].is_primitive());
    if folds { task.original() } else { task }
}

/// Returns the parts whose actions count for a task: in a bundle the containers, or the instances inside (INST-69).
pub(super) fn parts(run: &SchedulerState<'_>, collective: ResourceId, task: Task) -> Vec<ResourceId> {
    match &run[collective].kind {
        Kind::Bundle(bundle) => match task {
            Task::Start | Task::Running | Task::Stop | Task::Stopped | Task::Monitor => {
                bundle.replicas.iter().filter_map(|replica| replica.container).collect()
            }
            _ => bundle.inner.map_or_else(Vec::new, |inner| run[inner].children.clone()),
        },
        _ => run[collective].children.clone(),
    }
}

/// Updates and returns the flags of a clone's or bundle's action. It is required if a part's is, and can run if a part's can
/// (INST-69).
pub fn refresh_collective_flags(
    run: &mut SchedulerState<'_>,
    collective: ResourceId,
    action: ActionId,
    node: Option<NodeId>,
) -> ActionFlags {
    let task = original_task(run, collective, action);
    let count = collective_counts::count(run, collective, task, node)
        .unwrap_or_else(|| refresh_parts(run, collective, action, task, node));
    let flags = ActionFlags { optional: count.required == 0, runnable: count.runnable > 0, ..ActionFlags::COLLECTIVE };
    if !flags.optional {
        require(run, action);
    }
    if !flags.runnable && node.is_none() {
        forbid(run, action);
    }
    flags
}

/// Updates the flags part by part. This is for groups, which have flags of their own.
fn refresh_parts(
    run: &mut SchedulerState<'_>,
    collective: ResourceId,
    action: ActionId,
    task: Task,
    node: Option<NodeId>,
) -> ActionCount {
    let mut count = ActionCount::default();
    for part in parts(run, collective, task) {
        let node_filter = node.filter(|_| run[part].is_primitive());
        let Some(found) = newest_action(run, part, task, node_filter) else { continue };
        let flags = refresh_part_flags(run, part, found, node);
        if !flags.optional {
            require(run, action);
        }
        count.add(flags);
    }
    count
}

fn require(run: &mut SchedulerState<'_>, action: ActionId) {
    if run[action].optional {
        run[action].optional = false;
    }
}

fn forbid(run: &mut SchedulerState<'_>, action: ActionId) {
    if run[action].runnable {
        run[action].runnable = false;
    }
}

/// Brings the flags of a clone's own actions up to date, newest first (GRAPH-7).
pub fn refresh_collective(run: &mut SchedulerState<'_>, collective: ResourceId) {
    for action in run[collective].actions.clone().into_iter().rev() {
        refresh_collective_flags(run, collective, action, None);
    }
}
