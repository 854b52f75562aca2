//! The inputs of an action: the actions that it waits for (GRAPH sections 5 and 6).

use std::collections::BTreeSet;
use std::ops::Range;

use petgraph::Direction::Incoming;
use petgraph::visit::EdgeRef;

use crate::model::{ActionId, ActionKey, OrderingKinds, ResourceId, SchedulerState, Task};

/// All relations from one action to another, merged into one.
#[derive(Debug, Clone, Copy)]
pub struct Input {
    /// The action that comes first.
    pub first: ActionId,
    /// The kinds of all these relations.
    pub kinds: OrderingKinds,
    /// True if it is in the graph.
    pub used: bool,
}

/// The actions and inputs that are in the graph.
#[derive(Debug, Clone, Default)]
pub struct Selection {
    /// The actions in the graph, in the order in which they entered it.
    pub chosen: Vec<ActionId>,
    /// Whether an action is in the graph.
    pub in_graph: Vec<bool>,
    /// The primitives of a careful decision whose live migrations swap nodes, and can't wait for each other.
    pub swapping: BTreeSet<ResourceId>,
    /// The inputs of all actions that were considered, one action after the other.
    inputs: Vec<Input>,
    /// The range of each action's inputs.
    ranges: Vec<Option<(u32, u32)>>,
}

impl Selection {
    /// Returns the inputs of an action; none if it was never considered.
    pub fn inputs(&self, id: ActionId) -> &[Input] {
        self.range(id).and_then(|range| self.inputs.get(range)).unwrap_or_default()
    }

    fn range(&self, id: ActionId) -> Option<Range<usize>> {
        let (start, end) = (*self.ranges.get(id.index())?)?;
        Some(start as usize..end as usize)
    }

    /// Returns the actions that an action waits for, by number.
    pub fn triggers(&self, id: ActionId) -> impl Iterator<Item = ActionId> + '_ {
        self.inputs(id).iter().filter(|input| input.used).map(|input| input.first)
    }

    /// Drops some inputs of an action in the graph, and adds others.
    pub fn replace_inputs(&mut self, id: ActionId, is_dropped: impl Fn(ActionId) -> bool, added: &[ActionId]) {
        let kept = self.inputs(id).iter().copied().filter(|input| !is_dropped(input.first));
        let mut inputs =
            Vec::from_iter(kept.chain(added.iter().map(|&first| Input { first, kinds: OrderingKinds::LOAD, used: true })));
        inputs.sort_by_key(|input| (input.first, !input.used));
        inputs.dedup_by_key(|input| input.first);
        let number = |at: usize| u32::try_from(at).unwrap_or(u32::MAX);
        self.ranges[id.index()] = Some((number(self.inputs.len()), number(self.inputs.len() + inputs.len())));
        self.inputs.append(&mut inputs);
    }

    /// Makes room for this number of actions.
    pub(super) fn make_room(&mut self, count: usize) {
        self.in_graph.resize(count, false);
        self.ranges.resize(count, None);
    }

    /// Returns the range of an action's inputs. They are merged when the action is considered for the first time (GRAPH-17).
    pub(super) fn merge_inputs(&mut self, run: &SchedulerState<'_>, id: ActionId) -> Range<usize> {
        if let Some(known) = self.range(id) {
            return known;
        }
        let start = self.inputs.len();
        self.add_inputs(run, id);
        let end = self.inputs.len();
        let number = |at: usize| u32::try_from(at).unwrap_or(u32::MAX);
        self.ranges[id.index()] = Some((number(start), number(end)));
        start..end
    }

    /// Adds the relations that lead to an action, sorted by their first actions. Several between the same two become one.
    fn add_inputs(&mut self, run: &SchedulerState<'_>, then: ActionId) {
        let start = self.inputs.len();
        let edges = run.plan.graph.edges_directed(then, Incoming);
        self.inputs.extend(edges.map(|edge| Input { first: edge.source(), kinds: edge.weight().before, used: false }));
        self.inputs[start..].sort_unstable_by_key(|input| input.first);
        let mut end = start;
        for at in start..self.inputs.len() {
            let input = self.inputs[at];
            match self.inputs[start..end].last_mut() {
                Some(same) if same.first == input.first => same.kinds |= input.kinds,
                _ => {
                    self.inputs[end] = input;
                    end += 1;
                }
            }
        }
        self.inputs.truncate(end);
    }

    /// Adds an action to the graph, and decides which of its inputs are used.
    pub(super) fn choose(&mut self, run: &SchedulerState<'_>, id: ActionId, inputs: Range<usize>) {
        self.in_graph[id.index()] = true;
        self.chosen.push(id);
        for input in &mut self.inputs[inputs] {
            let known = self.in_graph[input.first.index()];
            input.used = selects_input(run, &mut input.kinds, input.first, id, known);
        }
    }

    /// Returns the actions that others wait for although they are not in the graph.
    pub fn absent(&self) -> BTreeSet<ActionId> {
        self.inputs.iter().filter(|input| input.used && !self.in_graph[input.first.index()]).map(|input| input.first).collect()
    }
}

/// Returns whether a relation becomes an input of the graph (GRAPH-21). Kinds that can never count are cleared.
pub fn selects_input(
    run: &SchedulerState<'_>,
    kinds: &mut OrderingKinds,
    first: ActionId,
    then: ActionId,
    first_in_graph: bool,
) -> bool {
    let (before, after) = (&run[first], &run[then]);
    let is_stop = before.key == ActionKey::once(Task::Stop) && before.name.is_none();
    let weak = OrderingKinds::SEQUENCE | OrderingKinds::THEN_IN_GRAPH | OrderingKinds::FIRST_IN_GRAPH;
    let strong = OrderingKinds::MIN_RUNNABLE | OrderingKinds::UNMIGRATABLE_THEN_BLOCKS;
    if kinds.is_empty() || !before.runnable && (weak.contains(*kinds) || kinds.intersects(strong)) {
        return false;
    }
    if before.migratable && (kinds.contains(OrderingKinds::UNLESS_MIGRATABLE) || *kinds == OrderingKinds::SEQUENCE && is_stop) {
        return false;
    }
    if *kinds == OrderingKinds::LOAD {
        let migrating = after.resource.filter(|_| after.task == Task::MigrateTo);
        let node = migrating.map_or(after.node, |resource| run[resource].assigned);
        let same = node.is_some() && before.node == node;
        if !same || before.optional && migrating.is_none() {
            *kinds = OrderingKinds::empty();
            return false;
        }
        return true;
    }
    if *kinds == OrderingKinds::REQUIRED_ON_SAME_NODE {
        let differ = before.node.is_some() && after.node.is_some() && before.node != after.node;
        if differ || before.optional {
            *kinds = OrderingKinds::empty();
            return false;
        }
        return true;
    }
    if is_stop && is_hopeless_stop(run, first, then) {
        return false;
    }
    !before.optional || before.always_in_graph || first_in_graph
}

/// Returns whether an action is the stop of a failed, unmanaged resource. A clone doesn't wait for it (GRAPH-25).
fn is_hopeless_stop(run: &SchedulerState<'_>, first: ActionId, then: ActionId) -> bool {
    let (before, after) = (run[first].resource, run[then].resource);
    let hopeless = before.is_some_and(|resource| run[resource].failed && !run[resource].managed);
    hopeless && before != after && after.is_some_and(|resource| run[resource].is_clone())
}
