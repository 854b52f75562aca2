//! Finds order constraints that form a loop.

use std::collections::VecDeque;

use petgraph::algo::kosaraju_scc;
use petgraph::graph::{DiGraph, EdgeIndex, NodeIndex};
use petgraph::visit::EdgeRef;
use rustc_hash::{FxHashMap, FxHashSet};

use super::Code;
use super::collector::FindingCollector;
use super::constraint_view::ConstraintView;
use crate::model::{Cluster, Kind, ResourceId, Task};

/// The moments of a resource: before and after its start, before and after its promotion.
const MOMENTS: usize = 4;

/// The order of the moments. An edge has the index of its order constraint, if it comes from one.
type MomentGraph = DiGraph<(), Option<usize>>;

pub(super) fn check(collector: &mut FindingCollector<'_>, view: &ConstraintView<'_>) {
    let graph = moments(view);
    for component in kosaraju_scc(&graph).into_iter().filter(|component| component.len() > 1) {
        let mut orders = shortest_loop(&graph, &component);
        orders.sort_unstable();
        orders.dedup_by_key(|order| &view.orders[*order].id);
        let ids: Vec<&str> = orders.iter().map(|&order| view.orders[order].id.as_str()).collect();
        let Some((first, others)) = ids.split_first() else { continue };
        let Some(element) = collector.element(first) else { continue };
        match others.first().and_then(|other| collector.element(other)) {
            Some(other) => {
                let message = format!("these orderings form a cycle: {}", ids.join(", "));
                collector.note_pair(Code::OrderingLoop, element, (other, "and this one closes the cycle"), message);
            }
            None => {
                let order = &view.orders[orders[0]];
                let message = format!(
                    "this order constraint creates a cycle, for example by contradicting the order of a group, so {} would wait for itself",
                    view.cluster[order.then.0].id
                );
                collector.note(Code::OrderingLoop, element, "", message);
            }
        }
    }
}

/// The moment at which a task begins or has ended. Only starts and promotions have moments.
fn moment(resource: ResourceId, task: Task, ended: bool) -> Option<NodeIndex> {
    let at = match task {
        Task::Start => 0,
        Task::Promote => 2,
        _ => return None,
    };
    Some(NodeIndex::new(resource.index() * MOMENTS + at + usize::from(ended)))
}

fn moments(view: &ConstraintView<'_>) -> MomentGraph {
    let cluster = view.cluster;
    let mut graph = MomentGraph::new();
    (0..cluster.resources.len() * MOMENTS).for_each(|_| {
        graph.add_node(());
    });
    for (id, _) in cluster.resources.iter() {
        add_structure(&mut graph, cluster, id);
    }
    for (number, order) in view.orders.iter().enumerate() {
        let ends = moment(order.first.0, order.first.1, true).zip(moment(order.then.0, order.then.1, false));
        if let Some((first, then)) = ends {
            graph.add_edge(first, then, Some(number));
        }
    }
    graph
}

/// Adds the implicit orders of a resource: its parts start while it starts, and the members of a group start one after the other.
fn add_structure(graph: &mut MomentGraph, cluster: &Cluster, id: ResourceId) {
    let children = &cluster[id].children;
    let in_order = matches!(cluster[id].kind, Kind::Group(group) if group.ordered);
    let mut add = |first: Option<NodeIndex>, then: Option<NodeIndex>| {
        if let Some((first, then)) = first.zip(then) {
            graph.add_edge(first, then, None);
        }
    };
    for task in [Task::Start, Task::Promote] {
        add(moment(id, task, false), moment(id, task, true));
        for &child in children {
            add(moment(id, task, false), moment(child, task, false));
            add(moment(child, task, true), moment(id, task, true));
        }
        if in_order {
            children.windows(2).for_each(|pair| add(moment(pair[0], task, true), moment(pair[1], task, false)));
        }
    }
    add(moment(id, Task::Start, true), moment(id, Task::Promote, false));
}

/// The order constraints on a shortest path from the first constraint of a loop back to it.
fn shortest_loop(graph: &MomentGraph, component: &[NodeIndex]) -> Vec<usize> {
    let inside: FxHashSet<NodeIndex> = component.iter().copied().collect();
    let edges = component.iter().flat_map(|&at| graph.edges(at)).filter(|edge| inside.contains(&edge.target()));
    let Some(start) = edges.filter(|edge| edge.weight().is_some()).min_by_key(|edge| *edge.weight()) else { return Vec::new() };
    let mut came_by: FxHashMap<NodeIndex, EdgeIndex> = FxHashMap::default();
    let mut open = VecDeque::from([start.target()]);
    while let Some(at) = open.pop_front().filter(|at| *at != start.source()) {
        for edge in graph.edges(at).filter(|edge| inside.contains(&edge.target())) {
            if edge.target() != start.target() && !came_by.contains_key(&edge.target()) {
                came_by.insert(edge.target(), edge.id());
                open.push_back(edge.target());
            }
        }
    }
    let back = std::iter::successors(came_by.get(&start.source()), |edge| {
        let (source, _) = graph.edge_endpoints(**edge)?;
        came_by.get(&source)
    });
    back.filter_map(|edge| graph[*edge]).chain(*start.weight()).collect()
}
