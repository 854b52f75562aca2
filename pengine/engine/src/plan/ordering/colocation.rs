//! A resource that must run with one that can't start can't start either (ORD-57, COLO section 12).

use crate::actions::{newest_action, set_reason};
use crate::model::{ActionId, Reason, ResourceId, Role, SchedulerState, Task, with_this};
use crate::plan::ordering::update::{Changed, Update, UpdateProgress};

/// Blocks the dependents of an action's resource, and their dependents in turn.
#[derive(Debug)]
pub(super) struct ColocationBlock {
    /// What is left to do. The last one is next.
    left: Vec<BlockingTask>,
}

#[derive(Debug, Clone, Copy)]
enum BlockingTask {
    /// Blocks the dependents of an action's resource.
    Dependents(ActionId),
    /// Blocks the actions of a resource and its children.
    Resource { resource: ResourceId, task: Task, because: ResourceId },
    /// Blocks an action that could run.
    Action { action: ActionId, because: ResourceId },
    /// Updates an action.
    Update(ActionId),
}

impl ColocationBlock {
    /// Blocks the dependents of an action's resource, if the action is a start or promotion that can't run.
    pub(super) fn by(run: &SchedulerState<'_>, action: ActionId) -> Option<Self> {
        let left = dependents(run, action);
        (!left.is_empty()).then_some(Self { left })
    }

    pub(super) fn resume(&mut self, run: &mut SchedulerState<'_>) -> UpdateProgress {
        while let Some(next) = self.left.pop() {
            match next {
                BlockingTask::Dependents(action) => self.left.extend(dependents(run, action)),
                BlockingTask::Resource { resource, task, because } => {
                    let children = run[resource].children.iter().rev();
                    self.left.extend(children.map(|&resource| BlockingTask::Resource { resource, task, because }));
                    let actions = run[resource].actions.iter().filter(|&&action| run[action].task == task);
                    self.left.extend(actions.map(|&action| BlockingTask::Action { action, because }));
                }
                BlockingTask::Action { action, because } if run[action].runnable => {
                    run[action].runnable = false;
                    set_reason(run, action, Reason::Colocation(because), false);
                    self.left.extend([BlockingTask::Update(action), BlockingTask::Dependents(action)]);
                }
                BlockingTask::Action { .. } => {}
                BlockingTask::Update(action) => return UpdateProgress::Wait(Update::action(run, action)),
            }
        }
        UpdateProgress::Done(Changed::default())
    }
}

/// Returns what has to be blocked because an action can't run. The first one is last in the list.
fn dependents(run: &SchedulerState<'_>, action: ActionId) -> Vec<BlockingTask> {
    let task = run[action].task;
    let Some(resource) = run[action].resource else { return Vec::new() };
    if run[action].runnable || !matches!(task, Task::Start | Task::Promote) {
        return Vec::new();
    }
    let primary = run.cluster.outermost_of(resource);
    let is_blocked = |&child: &ResourceId| newest_action(run, child, task, None).is_some_and(|at| !run[at].runnable);
    if !run[primary].children.iter().all(is_blocked) {
        return Vec::new();
    }
    let colocations = with_this(run, primary).into_iter().rev().map(|id| &run[id]).filter(|colocation| {
        colocation.score.is_infinite() && (task != Task::Promote || colocation.primary_role == Some(Role::Promoted))
    });
    let task_for = |promoted| if promoted { Task::Promote } else { Task::Start };
    colocations
        .map(|colocation| BlockingTask::Resource {
            resource: colocation.dependent,
            task: task_for(colocation.dependent_role == Some(Role::Promoted)),
            because: resource,
        })
        .collect()
}
