//! A group's own orderings and the colocation of its members (INST-67).

use crate::cib::Score;
use crate::model::{Group, OrderingKinds, ResourceId, SchedulerState, Task};
use crate::plan::ordering::implicit::{colocate_parts, link};

/// A member of a group, with what its orderings depend on.
struct GroupMember {
    group: ResourceId,
    id: ResourceId,
    previous: Option<ResourceId>,
    last_active: Option<ResourceId>,
    config: Group,
    promotable: bool,
}

pub(super) fn create(run: &mut SchedulerState<'_>, id: ResourceId) {
    let Some(config) = run[id].group() else { return };
    link(run, id, Task::Stop, id, Task::Stopped, OrderingKinds::UNRUNNABLE_BLOCKS);
    link(run, id, Task::Stopped, id, Task::Start, OrderingKinds::SEQUENCE);
    link(run, id, Task::Start, id, Task::Running, OrderingKinds::UNRUNNABLE_BLOCKS);
    let promotable = run.cluster.is_promotable(id);
    let (mut previous, mut last_active) = (None, None);
    for member in run[id].children.clone() {
        crate::plan::ordering::implicit::create(run, member);
        let member = GroupMember { group: id, id: member, previous, last_active, config, promotable };
        member.create(run);
        previous = Some(member.id);
        if is_active(run, member.id) {
            last_active = Some(member.id);
        }
    }
}

/// Whether a member counts as active here: also on a remote node that has lost its connection.
fn is_active(run: &SchedulerState<'_>, member: ResourceId) -> bool {
    run.cluster.is_active(member) || run[member].active_on.iter().any(|&node| run[node].is_remote_kind())
}

impl GroupMember {
    fn create(&self, run: &mut SchedulerState<'_>) {
        let is_first = self.previous.is_none();
        if let Some(previous) = self.previous.filter(|_| self.config.collocated) {
            let influence = run[self.id].critical;
            colocate_parts(run, "#group-members", self.id, previous, Score::INFINITY, influence);
        }
        let leads = is_first && self.config.ordered;
        if self.promotable {
            self.order_stop_or_demote(run, Task::Demote, Task::Demoted, leads);
            self.order_start_or_promote(run, Task::Promote, Task::Promoted, true);
        }
        self.order_stop_or_demote(run, Task::Stop, Task::Stopped, leads);
        self.order_start_or_promote(run, Task::Start, Task::Running, false);
        match self.previous {
            _ if !self.config.ordered => {
                let kinds = OrderingKinds::FIRST_IMPLIES_THEN | OrderingKinds::UNRUNNABLE_BLOCKS | OrderingKinds::FIRST_IN_GRAPH;
                self.order_after_group(run, kinds);
            }
            // An ordering without kind has no effect of its own, but its first action is created if it is missing (ORD-52).
            None => self.order_after_group(run, OrderingKinds::empty()),
            Some(previous) => self.order_after_member(run, previous),
        }
    }

    /// Orders the group's stop, the member's stop and the group's `stopped`; or the same for demotion.
    fn order_stop_or_demote(&self, run: &mut SchedulerState<'_>, task: Task, done: Task, leads: bool) {
        let sequence = if leads { OrderingKinds::SEQUENCE } else { OrderingKinds::empty() };
        link(run, self.group, task, self.id, task, OrderingKinds::FIRST_IN_GRAPH | sequence);
        let kinds = if leads { OrderingKinds::FIRST_IMPLIES_THEN } else { OrderingKinds::THEN_IN_GRAPH };
        link(run, self.id, task, self.group, done, kinds);
    }

    /// Orders the group's start, the member's start and the group's `running`; or the same for promotion. `done_first` says which
    /// of the two orderings is created first.
    fn order_start_or_promote(&self, run: &mut SchedulerState<'_>, task: Task, done: Task, done_first: bool) {
        let completes = OrderingKinds::UNRUNNABLE_BLOCKS | OrderingKinds::FIRST_IMPLIES_THEN | OrderingKinds::THEN_IN_GRAPH;
        if done_first {
            link(run, self.id, task, self.group, done, completes);
        }
        link(run, self.group, task, self.id, task, OrderingKinds::FIRST_IN_GRAPH);
        if !done_first {
            link(run, self.id, task, self.group, done, completes);
        }
    }

    fn order_after_group(&self, run: &mut SchedulerState<'_>, kinds: OrderingKinds) {
        link(run, self.group, Task::Start, self.id, Task::Start, kinds);
        if self.promotable {
            link(run, self.group, Task::Promote, self.id, Task::Promote, kinds);
        }
    }

    fn order_after_member(&self, run: &mut SchedulerState<'_>, previous: ResourceId) {
        let follows = OrderingKinds::FIRST_IMPLIES_THEN | OrderingKinds::UNRUNNABLE_BLOCKS;
        link(run, previous, Task::Start, self.id, Task::Start, follows);
        link(run, self.id, Task::Stop, previous, Task::Stop, OrderingKinds::SEQUENCE | OrderingKinds::RESTART);
        let active = is_active(run, self.id);
        let previous_active = is_active(run, previous);
        if active && !previous_active {
            let kinds = OrderingKinds::THEN_IMPLIES_FIRST | OrderingKinds::UNRUNNABLE_BLOCKS;
            link(run, self.id, Task::Stop, previous, Task::Start, kinds);
        }
        if self.promotable {
            link(run, previous, Task::Promote, self.id, Task::Promote, follows);
            link(run, self.id, Task::Demote, previous, Task::Demote, OrderingKinds::SEQUENCE);
        }
        if let Some(earlier) = self.last_active
            && active
            && !previous_active
        {
            link(run, self.id, Task::Stop, earlier, Task::Stop, OrderingKinds::SEQUENCE);
        }
    }
}
