//! A clone's own orderings (INST-61).

use crate::model::{OrderingKinds, ResourceId, SchedulerState, Task};
use crate::plan::ordering::implicit::link;

pub(super) fn create(run: &mut SchedulerState<'_>, id: ResourceId) {
    let Some(ordered) = run[id].clone_config().map(|config| config.ordered) else { return };
    link(run, id, Task::Stopped, id, Task::Start, OrderingKinds::SEQUENCE);
    link(run, id, Task::Start, id, Task::Running, OrderingKinds::UNRUNNABLE_BLOCKS);
    link(run, id, Task::Stop, id, Task::Stopped, OrderingKinds::UNRUNNABLE_BLOCKS);
    let promotable = run[id].promotable;
    if promotable {
        link(run, id, Task::Demoted, id, Task::Stop, OrderingKinds::SEQUENCE);
        link(run, id, Task::Running, id, Task::Promote, OrderingKinds::UNRUNNABLE_BLOCKS);
    }
    if ordered {
        run.cluster.sort_instances(id);
    }
    let children = run[id].children.clone();
    for (at, &child) in children.iter().enumerate() {
        let later = if ordered { &children[at + 1..] } else { &[] };
        order_instance(run, id, child, later);
    }
    if promotable {
        crate::plan::ordering::implicit::keep_restart_in_order(run, id);
        let mut previous = None;
        for &child in &children {
            order_promotion(run, id, child, previous.filter(|_| ordered));
            previous = Some(child);
        }
    }
}

fn order_instance(run: &mut SchedulerState<'_>, clone: ResourceId, child: ResourceId, later: &[ResourceId]) {
    crate::plan::ordering::implicit::create(run, child);
    link(run, clone, Task::Start, child, Task::Start, OrderingKinds::UNRUNNABLE_BLOCKS | OrderingKinds::FIRST_IN_GRAPH);
    link(run, child, Task::Start, clone, Task::Running, OrderingKinds::THEN_IN_GRAPH);
    link(run, clone, Task::Stop, child, Task::Stop, OrderingKinds::FIRST_IN_GRAPH);
    link(run, child, Task::Stop, clone, Task::Stopped, OrderingKinds::THEN_IN_GRAPH);
    for &other in later {
        link(run, child, Task::Start, other, Task::Start, OrderingKinds::SEQUENCE);
        link(run, other, Task::Stop, child, Task::Stop, OrderingKinds::SEQUENCE);
    }
}

fn order_promotion(run: &mut SchedulerState<'_>, clone: ResourceId, child: ResourceId, previous: Option<ResourceId>) {
    link(run, child, Task::Demote, child, Task::Promote, OrderingKinds::SEQUENCE);
    link(run, clone, Task::Promote, child, Task::Promote, OrderingKinds::SEQUENCE);
    link(run, child, Task::Promote, clone, Task::Promoted, OrderingKinds::SEQUENCE);
    if let Some(previous) = previous {
        link(run, previous, Task::Promote, child, Task::Promote, OrderingKinds::SEQUENCE);
    }
    link(run, clone, Task::Demote, child, Task::Demote, OrderingKinds::FIRST_IN_GRAPH);
    link(run, child, Task::Demote, clone, Task::Demoted, OrderingKinds::THEN_IN_GRAPH);
    if let Some(previous) = previous {
        link(run, child, Task::Demote, previous, Task::Demote, OrderingKinds::SEQUENCE);
    }
}
