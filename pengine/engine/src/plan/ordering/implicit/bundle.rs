//! A bundle's own orderings, and the colocations of its parts (INST-85).

use crate::cib::Score;
use crate::model::{OrderingKinds, Replica, ResourceId, SchedulerState, Task};
use crate::plan::ordering::implicit::{colocate_parts, link};

pub(super) fn create(run: &mut SchedulerState<'_>, id: ResourceId) {
    let Some(bundle) = run[id].bundle().cloned() else { return };
    for replica in &bundle.replicas {
        order_replica(run, id, replica);
    }
    let Some(inner) = bundle.inner else { return };
    order_around_inner(run, id, inner, Task::Start, Task::Running);
    order_around_inner(run, id, inner, Task::Stop, Task::Stopped);
    crate::plan::ordering::implicit::create(run, inner);
    if run[inner].promotable {
        crate::plan::ordering::implicit::keep_restart_in_order(run, id);
        order_around_inner(run, id, inner, Task::Demote, Task::Demoted);
        order_around_inner(run, id, inner, Task::Promote, Task::Promoted);
    }
}

/// Orders a task of the bundle before that of the clone inside, and the end of the inner task before that of the bundle's.
fn order_around_inner(run: &mut SchedulerState<'_>, bundle: ResourceId, inner: ResourceId, task: Task, done: Task) {
    link(run, bundle, task, inner, task, OrderingKinds::FIRST_IN_GRAPH);
    link(run, inner, done, bundle, done, OrderingKinds::THEN_IN_GRAPH);
}

fn order_replica(run: &mut SchedulerState<'_>, bundle: ResourceId, replica: &Replica) {
    let Some(container) = replica.container else { return };
    crate::plan::ordering::implicit::create(run, container);
    link(run, bundle, Task::Start, container, Task::Start, OrderingKinds::UNRUNNABLE_BLOCKS | OrderingKinds::FIRST_IN_GRAPH);
    if let Some(child) = replica.child {
        link(run, bundle, Task::Stop, child, Task::Stop, OrderingKinds::FIRST_IN_GRAPH);
    }
    link(run, bundle, Task::Stop, container, Task::Stop, OrderingKinds::FIRST_IN_GRAPH);
    link(run, container, Task::Start, bundle, Task::Running, OrderingKinds::THEN_IN_GRAPH);
    link(run, container, Task::Stop, bundle, Task::Stopped, OrderingKinds::THEN_IN_GRAPH);
    if let Some(ip) = replica.ip {
        crate::plan::ordering::implicit::create(run, ip);
        link(run, ip, Task::Start, container, Task::Start, OrderingKinds::UNRUNNABLE_BLOCKS | OrderingKinds::GUEST_ALLOWED);
        link(run, container, Task::Stop, ip, Task::Stop, OrderingKinds::THEN_IMPLIES_FIRST | OrderingKinds::GUEST_ALLOWED);
        colocate_parts(run, "#ip-with-container", ip, container, Score::INFINITY, true);
    }
    if let Some(connection) = replica.connection {
        crate::plan::ordering::implicit::create(run, connection);
    }
}
