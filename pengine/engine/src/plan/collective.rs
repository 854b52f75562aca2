//! The actions of groups, clones and bundles: those of their parts, and pseudo-actions that stand for the whole (INST section
//! 10).

use crate::actions::ensure_pseudo_action;
use crate::cib::Score;
use crate::model::{ActionId, ActionKey, Kind, ResourceId, SchedulerState, Task};
use crate::plan::{notify, primitive};

/// Plans the actions of every resource in list order (PLACE-1 phase 22).
pub fn create_all(run: &mut SchedulerState<'_>) {
    for top in run.cluster.top.clone() {
        create(run, top);
    }
}

fn create(run: &mut SchedulerState<'_>, id: ResourceId) {
    match run[id].kind {
        Kind::Primitive => primitive::create(run, id),
        Kind::Group(_) => create_group(run, id),
        Kind::Clone(_) => create_clone(run, id),
        Kind::Bundle(_) => create_bundle(run, id),
    }
}

/// Plans a group: the actions of its members, then the group's own pseudo-actions (INST-66).
fn create_group(run: &mut SchedulerState<'_>, id: ResourceId) {
    for member in run[id].children.clone() {
        create(run, member);
    }
    let mut tasks = vec![Task::Start, Task::Running, Task::Stop, Task::Stopped];
    if run[id].promotable {
        tasks.extend([Task::Demote, Task::Demoted, Task::Promote, Task::Promoted]);
    }
    for task in tasks {
        ensure_pseudo_action(run, id, ActionKey::once(task), true);
    }
}

/// What the instances of a clone or bundle are going to do (INST-57).
#[derive(Debug, Clone, Copy, Default)]
struct CollectiveSummary {
    active: bool,
    starting: bool,
    stopping: bool,
    restarting: bool,
}

impl CollectiveSummary {
    fn add(&mut self, run: &SchedulerState<'_>, primitive: ResourceId) {
        let (mut starting, mut stopping) = (false, false);
        for &action in &run[primitive].actions {
            let action = &run[action];
            match action.task {
                Task::Start => starting |= !action.optional && action.runnable,
                Task::Stop => stopping |= !action.optional && (action.runnable || action.pseudo),
                _ => {}
            }
        }
        self.active |= !run[primitive].active_on.is_empty();
        self.starting |= starting;
        self.stopping |= stopping;
        self.restarting |= starting && stopping;
    }
}

/// Plans a clone: the actions of its instances, its own pseudo-actions, notifications and promotion (INST-58).
fn create_clone(run: &mut SchedulerState<'_>, id: ResourceId) {
    let mut summary = CollectiveSummary::default();
    let children = run[id].children.clone();
    for &child in &children {
        create(run, child);
        for leaf in run.cluster.leaves(child) {
            summary.add(run, leaf);
        }
    }
    let [start, running, stop, stopped] = create_start_and_stop(run, id, summary);
    if run[id].notify {
        let started = notify::create_pseudo(run, id, Task::Start, start, running);
        let stopped = notify::create_pseudo(run, id, Task::Stop, stop, stopped);
        notify::order_stop_before_start(run, &started, &stopped);
    }
    if run[id].promotable {
        create_promotion(run, id);
        let priority = run[id].priority;
        for child in children {
            run[child].priority = priority;
        }
    }
}

fn create_start_and_stop(run: &mut SchedulerState<'_>, id: ResourceId, summary: CollectiveSummary) -> [ActionId; 4] {
    let start = ensure_own_action(run, id, Task::Start, !summary.starting);
    let running = ensure_own_action(run, id, Task::Running, !summary.starting);
    run[running].runnable = summary.active || summary.starting;
    let stop = ensure_own_action(run, id, Task::Stop, !summary.stopping);
    run[stop].migratable = !summary.restarting;
    let stopped = ensure_own_action(run, id, Task::Stopped, !summary.stopping);
    [start, running, stop, stopped]
}

/// Creates a pseudo-action of the clone or bundle itself. One that says that a task is done has the highest priority (INST-59).
fn ensure_own_action(run: &mut SchedulerState<'_>, id: ResourceId, task: Task, optional: bool) -> ActionId {
    let is_done = task.done().as_ref() == Some(&task);
    let action = ensure_pseudo_action(run, id, ActionKey::once(task), optional);
    if is_done {
        run[action].priority = Score::INFINITY.value();
    }
    action
}

/// Plans the instances' actions once more, because their roles are known by now, and then promotion and demotion (INST-58.7 and
/// 8).
fn create_promotion(run: &mut SchedulerState<'_>, id: ResourceId) {
    let (mut promoting, mut demoting) = (false, false);
    for child in run[id].children.clone() {
        create(run, child);
        for leaf in run.cluster.leaves(child) {
            let required = |task: Task| run[leaf].actions.iter().any(|&at| run[at].task == task && !run[at].optional);
            promoting |= required(Task::Promote);
            demoting |= required(Task::Demote);
        }
    }
    let promote = ensure_own_action(run, id, Task::Promote, !promoting);
    let promoted = ensure_own_action(run, id, Task::Promoted, !promoting);
    let notified = run[id].notify;
    let promotion = notified.then(|| notify::create_pseudo(run, id, Task::Promote, promote, promoted));
    let demote = ensure_own_action(run, id, Task::Demote, !demoting);
    let demoted = ensure_own_action(run, id, Task::Demoted, !demoting);
    let demotion = notified.then(|| notify::create_pseudo(run, id, Task::Demote, demote, demoted));
    if let (Some(promotion), Some(demotion)) = (promotion, demotion) {
        notify::order_promotion(run, id, &promotion, &demotion);
    }
}

/// Plans a bundle: addresses, containers and connections, its own pseudo-actions, and the clone inside (INST-84).
fn create_bundle(run: &mut SchedulerState<'_>, id: ResourceId) {
    let Some(bundle) = run[id].bundle().cloned() else { return };
    for replica in &bundle.replicas {
        for part in [replica.ip, replica.container, replica.connection].into_iter().flatten() {
            create(run, part);
        }
    }
    let mut summary = CollectiveSummary::default();
    for container in bundle.replicas.iter().filter_map(|replica| replica.container) {
        create(run, container);
        summary.add(run, container);
    }
    create_start_and_stop(run, id, summary);
    let Some(inner) = bundle.inner else { return };
    create(run, inner);
    if run[inner].promotable {
        for task in [Task::Promote, Task::Promoted, Task::Demote, Task::Demoted] {
            ensure_own_action(run, id, task, true);
        }
    }
}

/// Plans clearing the fail counts of resources that are no longer configured (ACT-88).
pub fn clear_removed_fail_counts(run: &mut SchedulerState<'_>) {
    use crate::actions::{clear_fail_count, order};
    use crate::model::{OrderingKinds, Reason, Side};
    use crate::read::history::{CountedFailures, update_fail_count};
    if !run.cluster.options.stop_removed_resources {
        return;
    }
    for id in run.cluster.top.clone().into_iter().filter(|&id| run[id].removed).collect::<Vec<_>>() {
        for node in run.cluster.node_order.clone() {
            if run[node].online && update_fail_count(run, id, node, CountedFailures::Effective).count > 0 {
                let clear = clear_fail_count(run, id, node, Reason::Removed);
                let stop = Side::Key(id, ActionKey::once(Task::Stop));
                order(run, Side::Action(clear), stop, OrderingKinds::SEQUENCE);
            }
        }
    }
}
