//! What each turn leaves of the nodes' capacities, if the placement strategy counts them.
//!
//! An excerpt gets the room that the last whole plan had before each of its turns. If these turns keep their places in the order and
//! leave the same room as then, every other turn finds what it found then, and so decides the same. That holds however tight the
//! capacities are, with or without stickiness, and for resources that wait for room. Any difference needs a plan for all resources.

use rustc_hash::FxHashMap;
use smol_str::SmolStr;

use crate::model::{ActionId, NodeId, OrderingKinds, OtherUsers, Precedence, ResourceId, Room, SchedulerState, Side};
use crate::plan::ordering::implicit::primitive::is_load_stopped;

/// What a top-level resource means for the others.
#[derive(Debug, Clone, PartialEq)]
struct Usage {
    resource: SmolStr,
    precedence: Precedence,
    left: Vec<(NodeId, Room)>,
    /// The nodes whose `load_stopped` it is ordered with. The first resource that needs such an action creates it, so these lists decide
    /// which of them exist, and in which order (PLACE-94).
    load_nodes: Vec<NodeId>,
}

/// The capacities in a plan for all resources.
#[derive(Debug, Clone)]
pub(super) struct Capacities {
    original: Vec<Room>,
    turns: Vec<Usage>,
    /// For each node, the turns that change its room, each with the node's position in [`Usage::left`].
    changes: Vec<Vec<(usize, usize)>>,
    load_nodes: Vec<NodeId>,
}

impl Capacities {
    /// Takes the trace of a finished run. Returns nothing if it has none.
    pub fn of(run: &mut SchedulerState<'_>) -> Option<Self> {
        let (original, turns) = take_trace(run)?;
        let mut changes = vec![Vec::new(); original.len()];
        for (number, usage) in turns.iter().enumerate() {
            for (position, (node, _)) in usage.left.iter().enumerate() {
                changes[node.index()].push((number, position));
            }
        }
        let mut actions: Vec<ActionId> = run.plan.by_name.values().copied().filter(|&id| is_load_stopped(&run[id])).collect();
        actions.sort_unstable();
        Some(Self { original, turns, changes, load_nodes: actions.into_iter().filter_map(|id| run[id].node).collect() })
    }

    /// Returns what an excerpt with the turns of these numbers has to know.
    pub fn around(&self, numbers: &[usize]) -> OtherUsers {
        let rooms = numbers.iter().copied().chain([self.turns.len()]).map(|number| self.rooms_before(number)).collect();
        OtherUsers { rooms, load_nodes: self.load_nodes.clone() }
    }

    fn rooms_before(&self, number: usize) -> Vec<Room> {
        let room = |(changes, original): (&Vec<(usize, usize)>, &Room)| {
            let earlier = &changes[..changes.partition_point(|&(turn, _)| turn < number)];
            earlier.last().map_or(original, |&(turn, position)| &self.turns[turn].left[position].1).clone()
        };
        self.changes.iter().zip(&self.original).map(room).collect()
    }

    /// Whether the finished run of an excerpt uses the capacities as the turns of these numbers did.
    pub fn are_used_alike(&self, numbers: &[usize], run: &mut SchedulerState<'_>) -> bool {
        // The status section can have capacities, too.
        take_trace(run).is_some_and(|(original, turns)| {
            original == self.original && turns.iter().eq(numbers.iter().map(|&number| &self.turns[number]))
        })
    }
}

/// Returns the original room on each node, and the usage of each turn.
fn take_trace(run: &mut SchedulerState<'_>) -> Option<(Vec<Room>, Vec<Usage>)> {
    let trace = run.capacity_trace.take()?;
    let mut load_nodes = load_nodes_by_top(run);
    let usage = |((top, precedence), left): ((&ResourceId, _), _)| Usage {
        resource: run[*top].id.as_str().into(),
        precedence,
        left,
        load_nodes: load_nodes.remove(top).unwrap_or_default(),
    };
    Some((trace.original, run.cluster.top.iter().zip(trace.precedences).zip(trace.left).map(usage).collect()))
}

fn load_nodes_by_top(run: &SchedulerState<'_>) -> FxHashMap<ResourceId, Vec<NodeId>> {
    let mut found: FxHashMap<_, Vec<_>> = FxHashMap::default();
    for ordering in run.plan.orderings.iter().filter(|ordering| ordering.kinds == OrderingKinds::LOAD) {
        if let (Side::Key(resource, _), Side::Action(load)) | (Side::Action(load), Side::Key(resource, _)) =
            (ordering.first, ordering.then)
        {
            found.entry(run.cluster.top_of(resource)).or_default().extend(run[load].node);
        }
    }
    found
}
