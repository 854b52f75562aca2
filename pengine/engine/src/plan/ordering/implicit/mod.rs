//! Orderings and colocations that every group, clone, bundle and primitive has without any constraint (PLACE-1 phase 16).

pub mod bundle;
pub mod clone;
pub mod group;
pub mod primitive;

use crate::actions::order_tasks;
use crate::cib::Score;
use crate::model::{Colocation, Kind, OrderingKinds, ResourceId, SchedulerState, Task};
use crate::read::constraints::colocate::colocate;

/// Creates them for every resource in list order.
pub fn create_all(run: &mut SchedulerState<'_>) {
    // A run with only some of the resources has the same of these actions as one with all.
    for node in run.capacity_trace.as_ref().map(|trace| trace.load_nodes.clone()).unwrap_or_default() {
        primitive::load_stopped(run, node);
    }
    for top in run.cluster.top.clone() {
        create(run, top);
    }
}

fn create(run: &mut SchedulerState<'_>, id: ResourceId) {
    match run[id].kind {
        Kind::Primitive => primitive::create(run, id),
        Kind::Group(_) => group::create(run, id),
        Kind::Clone(_) => clone::create(run, id),
        Kind::Bundle(_) => bundle::create(run, id),
    }
}

/// Orders two one-time actions, of one resource or of two.
fn link(run: &mut SchedulerState<'_>, first: ResourceId, task: Task, then: ResourceId, then_task: Task, kinds: OrderingKinds) {
    order_tasks(run, (first, task), (then, then_task), kinds);
}

/// Orders demotions and stops of a promotable clone or bundle before its starts and promotions (INST-61.5).
fn keep_restart_in_order(run: &mut SchedulerState<'_>, id: ResourceId) {
    const PAIRS: [(Task, Task); 7] = [
        (Task::Stopped, Task::Start),
        (Task::Stopped, Task::Promote),
        (Task::Demoted, Task::Stop),
        (Task::Demoted, Task::Start),
        (Task::Demoted, Task::Promote),
        (Task::Running, Task::Promote),
        (Task::Demote, Task::Demoted),
    ];
    for (first, then) in PAIRS {
        link(run, id, first, id, then, OrderingKinds::SEQUENCE);
    }
}

/// Creates a colocation that isn't in the configuration.
fn colocate_parts(
    run: &mut SchedulerState<'_>,
    id: &str,
    dependent: ResourceId,
    primary: ResourceId,
    score: Score,
    influence: bool,
) {
    colocate(
        run,
        Colocation {
            id: id.to_owned(),
            attribute: "#uname".to_owned(),
            dependent,
            primary,
            dependent_role: None,
            primary_role: None,
            score,
            influence,
            explicit: false,
        },
    );
}
