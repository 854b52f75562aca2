//! Applying one relation to its two actions, one kind after the other (ORD-61, ORD-65).

use crate::actions::relate;
use crate::model::{ActionFlags, ActionId, NodeId, OrderingKinds, ResourceId, SchedulerState, Task};
use crate::plan::ordering::kind_effect::{FlagFilter, KindEffect};
use crate::plan::ordering::update::{Changed, Update, UpdateProgress};
use crate::plan::ordering::{collective_counts, flags, replaced_actions, variant};
use petgraph::graph::EdgeIndex;

/// A relation that is being applied.
#[derive(Debug)]
pub(super) struct RelationUpdate {
    edge: EdgeIndex,
    first: ActionId,
    then: ActionId,
    first_flags: ActionFlags,
    then_flags: ActionFlags,
    kinds: OrderingKinds,
    /// The node whose actions count, if the resource has parts.
    node: Option<NodeId>,
    /// How many of the first actions can run, up to this one. The later action may need several.
    runnable_firsts: u32,
    /// How many rules of [`KIND_RULES`] were applied.
    rules: usize,
    changed: Changed,
}

/// What a relation does if it has one of these kinds.
type KindRule = (OrderingKinds, fn(&mut RelationUpdate, &mut SchedulerState<'_>) -> Option<Update>);

/// The kinds, in the order in which they apply (ORD-65).
const KIND_RULES: [KindRule; 13] = [
    (OrderingKinds::FIRST_IMPLIES_THEN, RelationUpdate::require_then),
    (OrderingKinds::RESTART, |update, run| update.pass(run, OrderingKinds::RESTART, FlagFilter::Both)),
    (OrderingKinds::THEN_IMPLIES_FIRST, RelationUpdate::require_first),
    (OrderingKinds::PROMOTED_THEN_IMPLIES_FIRST, RelationUpdate::require_first_of_promoted),
    (OrderingKinds::MIN_RUNNABLE, RelationUpdate::count),
    (OrderingKinds::NESTED_PROBE, RelationUpdate::apply_nested_probe),
    (OrderingKinds::UNRUNNABLE_BLOCKS, RelationUpdate::block_then),
    (OrderingKinds::UNMIGRATABLE_THEN_BLOCKS, |update, run| {
        update.pass(run, OrderingKinds::UNMIGRATABLE_THEN_BLOCKS, FlagFilter::Optional)
    }),
    (OrderingKinds::UNRUNNABLE_FIRST_REVIVES, |update, run| {
        update.pass(run, OrderingKinds::UNRUNNABLE_FIRST_REVIVES, FlagFilter::Optional)
    }),
    (OrderingKinds::SEQUENCE, |update, run| update.pass(run, OrderingKinds::SEQUENCE, FlagFilter::Runnable)),
    (OrderingKinds::ASYMMETRIC, |update, run| update.pass(run, OrderingKinds::ASYMMETRIC, FlagFilter::Runnable)),
    (OrderingKinds::THEN_IN_GRAPH.and(OrderingKinds::FIRST_IN_GRAPH), RelationUpdate::put_in_graph),
    (
        OrderingKinds::FIRST_IMPLIES_THEN.and(OrderingKinds::THEN_IMPLIES_FIRST).and(OrderingKinds::RESTART),
        RelationUpdate::block_by_frozen_stop,
    ),
];

impl RelationUpdate {
    /// Begins to apply a relation (steps 1 to 5 of ORD-61). If there is nothing more to do, returns what has changed.
    pub(super) fn begin(
        run: &mut SchedulerState<'_>,
        edge: EdgeIndex,
        first: ActionId,
        then: ActionId,
        runnable_firsts: u32,
    ) -> Result<Self, Changed> {
        let mut kinds = run.plan.graph[edge].before;
        let (first_node, then_node) = (effective_node(run, first), effective_node(run, then));
        if kinds.contains(OrderingKinds::SAME_NODE) && first_node.is_some() && then_node.is_some() && first_node != then_node {
            disable(run, edge);
            return Err(Changed::default());
        }
        if kinds.contains(OrderingKinds::THEN_CANCELS_FIRST) && !run[then].optional {
            cancel(run, first);
        }
        let replaced = replaced_actions::replace(run, first, then);
        if replaced != first {
            let is_new = relate(run, replaced, then, kinds);
            if is_new {
                disable(run, edge);
            }
            return Err(Changed { first: false, then: is_new });
        }
        let first_flags = flags::refresh_flags(run, first, then_node);
        let then_flags = flags::refresh_flags(run, then, first_node);
        let mut node = run[then].node;
        if kinds.contains(OrderingKinds::FIRST_IMPLIES_SAME_NODE_THEN) {
            kinds -= OrderingKinds::FIRST_IMPLIES_SAME_NODE_THEN;
            kinds |= OrderingKinds::FIRST_IMPLIES_THEN;
            run.plan.graph[edge].before = kinds;
            node = run[first].node;
        }
        let (rules, changed) = (0, Changed::default());
        Ok(Self { edge, first, then, first_flags, then_flags, kinds, node, runnable_firsts, rules, changed })
    }

    pub(super) fn first(&self) -> ActionId {
        self.first
    }

    pub(super) fn runnable_firsts(&self) -> u32 {
        self.runnable_firsts
    }

    /// Applies the next rules. `result` is that of the update that this one waited for.
    pub(super) fn resume(&mut self, run: &mut SchedulerState<'_>, result: Changed) -> UpdateProgress {
        self.changed |= result;
        while let Some((kinds, apply)) = KIND_RULES.get(self.rules) {
            self.rules += 1;
            if self.kinds.intersects(*kinds)
                && let Some(update) = apply(self, run)
            {
                return UpdateProgress::Wait(update);
            }
        }
        UpdateProgress::Done(self.changed)
    }

    /// If the first action is required, the later one is too.
    fn require_then(&mut self, run: &mut SchedulerState<'_>) -> Option<Update> {
        if run[self.then].resource.is_some() {
            return self.pass_flags(run, self.only_optional(), FlagFilter::Optional, OrderingKinds::FIRST_IMPLIES_THEN);
        }
        if !self.first_flags.optional && run[self.then].optional {
            run[self.then].optional = false;
            self.changed.then = true;
        }
        None
    }

    fn require_first(&mut self, run: &mut SchedulerState<'_>) -> Option<Update> {
        if let Some(resource) = run[self.first].resource {
            let effect = self.effect(self.first_flags, FlagFilter::Optional, OrderingKinds::THEN_IMPLIES_FIRST);
            return self.apply(run, resource, &effect);
        }
        if !self.first_flags.optional && run[self.first].runnable {
            run[self.first].runnable = false;
            self.changed.first = true;
        }
        None
    }

    fn require_first_of_promoted(&mut self, run: &mut SchedulerState<'_>) -> Option<Update> {
        self.pass_flags(run, self.only_optional(), FlagFilter::Optional, OrderingKinds::PROMOTED_THEN_IMPLIES_FIRST)
    }

    /// Counts the first action if it can run. If enough of them can, the later action can run.
    fn count(&mut self, run: &mut SchedulerState<'_>) -> Option<Update> {
        if run[self.then].resource.is_none() && self.first_flags.runnable {
            self.runnable_firsts += 1;
            let then = &mut run[self.then];
            if self.runnable_firsts >= then.required_firsts && !then.runnable {
                then.runnable = true;
                self.changed.then = true;
            }
        }
        None
    }

    fn apply_nested_probe(&mut self, run: &mut SchedulerState<'_>) -> Option<Update> {
        let active = run[self.first].resource.is_some_and(|resource| run.cluster.is_active(resource));
        if !self.first_flags.runnable && active {
            disable(run, self.edge);
            self.rules = KIND_RULES.len();
            return None;
        }
        self.pass(run, OrderingKinds::UNRUNNABLE_BLOCKS, FlagFilter::Runnable)
    }

    /// If the first action can't run, the later one can't either.
    fn block_then(&mut self, run: &mut SchedulerState<'_>) -> Option<Update> {
        if run[self.then].resource.is_some() {
            return self.pass(run, OrderingKinds::UNRUNNABLE_BLOCKS, FlagFilter::Runnable);
        }
        if !self.first_flags.runnable && run[self.then].runnable {
            run[self.then].runnable = false;
            self.changed.then = true;
        }
        None
    }

    fn put_in_graph(&mut self, run: &mut SchedulerState<'_>) -> Option<Update> {
        if self.kinds.contains(OrderingKinds::THEN_IN_GRAPH) && run[self.first].runnable && !self.first_flags.optional {
            run[self.then].always_in_graph = true;
        }
        if self.kinds.contains(OrderingKinds::FIRST_IN_GRAPH) && !self.then_flags.optional {
            run[self.first].always_in_graph = true;
        }
        None
    }

    /// The stop of an unmanaged, blocked resource blocks the later action. The plan gives no reason for that (ORD-66).
    fn block_by_frozen_stop(&mut self, run: &mut SchedulerState<'_>) -> Option<Update> {
        let first = &run[self.first];
        let frozen = || first.resource.is_some_and(|resource| !run[resource].managed && run[resource].blocked);
        if first.task == Task::Stop && !first.runnable && frozen() && run[self.then].runnable {
            run[self.then].runnable = false;
            self.changed.then = true;
        }
        None
    }

    fn only_optional(&self) -> ActionFlags {
        ActionFlags { runnable: false, migratable: false, ..self.first_flags }
    }

    fn effect(&self, flags: ActionFlags, filter: FlagFilter, kind: OrderingKinds) -> KindEffect {
        KindEffect { first: self.first, then: self.then, node: self.node, flags, filter, kind }
    }

    /// Applies a kind to the later action, by the rules of its resource.
    fn pass(&mut self, run: &mut SchedulerState<'_>, kind: OrderingKinds, filter: FlagFilter) -> Option<Update> {
        self.pass_flags(run, self.first_flags, filter, kind)
    }

    fn pass_flags(
        &mut self,
        run: &mut SchedulerState<'_>,
        flags: ActionFlags,
        filter: FlagFilter,
        kind: OrderingKinds,
    ) -> Option<Update> {
        let resource = run[self.then].resource?;
        self.apply(run, resource, &self.effect(flags, filter, kind))
    }

    fn apply(&mut self, run: &mut SchedulerState<'_>, resource: ResourceId, effect: &KindEffect) -> Option<Update> {
        let (changed, update) = variant::apply(run, resource, effect);
        self.changed |= changed;
        update
    }
}

fn disable(run: &mut SchedulerState<'_>, edge: EdgeIndex) {
    run.plan.graph[edge].before = OrderingKinds::empty();
}

/// Returns the node of an action. The start of a group has the node of all its members.
fn effective_node(run: &mut SchedulerState<'_>, action: ActionId) -> Option<NodeId> {
    let group = run[action].resource.filter(|&id| run[id].is_group() && run[action].task == Task::Start);
    match group {
        Some(group) => collective_counts::single_node(run, group),
        None => run[action].node,
    }
}

fn cancel(run: &mut SchedulerState<'_>, first: ActionId) {
    let Some(resource) = run[first].resource else { return };
    run[first].optional = true;
    if run[first].task == Task::ReloadAgent {
        run[resource].reload = false;
    }
}
