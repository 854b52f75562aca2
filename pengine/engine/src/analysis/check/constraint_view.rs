//! The constraints as the scheduler reads them, without those that depend on rules or on the state of the cluster.

use petgraph::unionfind::UnionFind;
use rustc_hash::{FxHashMap, FxHashSet};

use super::collector::FindingCollector;
use crate::cib::{ElementRef, Score};
use crate::model::{Cluster, Colocation, Kind, NodeId, ResourceId, Role, SchedulerState, Task};
use crate::read::constraints::expand::{ConstraintEnd, EndTarget, OptionalBool, ResourceSet};
use crate::read::constraints::order::kind::OrderKind;
use crate::read::constraints::{Constraint, expand};

/// The constraints as the scheduler reads them.
pub(super) struct ConstraintView<'r> {
    pub(super) cluster: &'r Cluster,
    /// The nodes that resources can be on.
    pub(super) nodes: FxHashSet<NodeId>,
    /// The nodes that each resource is banned from by constraints without rules.
    pub(super) bans: FxHashMap<ResourceId, FxHashSet<NodeId>>,
    pub(super) orders: Vec<Order>,
}

/// One action has to come before another one.
#[derive(Debug, Clone)]
pub(super) struct Order {
    /// The constraint's id.
    pub(super) id: String,
    pub(super) first: (ResourceId, Task),
    pub(super) then: (ResourceId, Task),
    pub(super) is_mandatory: bool,
}

impl<'r> ConstraintView<'r> {
    pub(super) fn of(run: &'r mut SchedulerState<'_>, collector: &FindingCollector<'_>) -> Self {
        let orders = read_orders(run);
        let cluster = &run.cluster;
        let nodes = cluster.node_order.iter().copied().filter(|&node| !cluster.is_bundle_node(node)).collect();
        let mut bans: FxHashMap<ResourceId, FxHashSet<NodeId>> = FxHashMap::default();
        for (resource, node, _) in fixed_locations(cluster, collector).filter(|(_, _, score)| score.is_minus_infinite()) {
            bans.entry(resource).or_default().insert(node.0);
        }
        Self { cluster, nodes, bans, orders }
    }

    /// Whether a set has all nodes.
    pub(super) fn are_all(&self, nodes: &FxHashSet<NodeId>) -> bool {
        !self.nodes.is_empty() && self.nodes.is_subset(nodes)
    }

    /// The colocations of the configuration.
    pub(super) fn colocations(&self) -> impl Iterator<Item = &'r Colocation> {
        self.cluster.colocations.iter().map(|(_, colocation)| colocation).filter(|colocation| colocation.explicit)
    }

    /// The colocations that apply to all roles and to the node itself, not to a node attribute.
    pub(super) fn plain_colocations(&self) -> impl Iterator<Item = &'r Colocation> {
        let is_plain = |at: &&Colocation| at.attribute == "#uname" && at.dependent_role.is_none() && at.primary_role.is_none();
        self.colocations().filter(is_plain)
    }

    /// The outermost resources that any chain of orders puts after an action of these outermost ones.
    pub(super) fn ordered_after(&self, firsts: &FxHashSet<ResourceId>, task: Task) -> FxHashSet<ResourceId> {
        let ends = |order: &Order| (self.cluster.top_of(order.first.0), self.cluster.top_of(order.then.0));
        let direct = self.orders.iter().filter(|order| order.first.1 == task).map(ends);
        reach(direct.filter(|(first, _)| firsts.contains(first)).map(|(_, then)| then), self.orders.iter().map(ends))
    }

    /// The outermost resources that any chain of colocations joins with a role of these outermost ones.
    pub(super) fn colocated_with(&self, primaries: &FxHashSet<ResourceId>, role: Role) -> FxHashSet<ResourceId> {
        let attracting = || self.colocations().filter(|at| at.score > Score::ZERO);
        let sides = |at: &Colocation| {
            let (primary, dependent) = (self.cluster.top_of(at.primary), self.cluster.top_of(at.dependent));
            [(primary, at.primary_role, dependent), (dependent, at.dependent_role, primary)]
        };
        let direct = attracting().flat_map(sides).filter(|(own, own_role, _)| primaries.contains(own) && *own_role == Some(role));
        let links = attracting().flat_map(sides).filter(|(own, ..)| !primaries.contains(own));
        reach(direct.map(|(.., other)| other), links.map(|(own, _, other)| (own, other)))
    }

    /// The outermost resources that any chain of colocations joins, by their indices.
    pub(super) fn colocated_sets(&self) -> UnionFind<usize> {
        let mut together = UnionFind::new(self.cluster.resources.len());
        for colocation in self.colocations().filter(|at| at.score > Score::ZERO) {
            together.union(self.cluster.top_of(colocation.primary).index(), self.cluster.top_of(colocation.dependent).index());
        }
        together
    }

    /// The same for orders of any kind. One shows that somebody has thought about it, and a chain of them may have the same effect.
    pub(super) fn ordered_sets(&self) -> UnionFind<usize> {
        let mut ordered = UnionFind::new(self.cluster.resources.len());
        for order in &self.orders {
            ordered.union(self.cluster.top_of(order.first.0).index(), self.cluster.top_of(order.then.0).index());
        }
        ordered
    }

    /// Whether a resource runs on one node at most: it is no clone or bundle, nor part of one.
    pub(super) fn is_single(&self, resource: ResourceId) -> bool {
        self.cluster.ancestry(resource).all(|at| matches!(self.cluster[at].kind, Kind::Primitive | Kind::Group(_)))
    }
}

/// Some resources, and all that links lead to from them.
fn reach(from: impl Iterator<Item = ResourceId>, links: impl Iterator<Item = (ResourceId, ResourceId)>) -> FxHashSet<ResourceId> {
    let mut next: FxHashMap<ResourceId, Vec<ResourceId>> = FxHashMap::default();
    links.for_each(|(one, other)| next.entry(one).or_default().push(other));
    let (mut waiting, mut found) = (Vec::from_iter(from), FxHashSet::default());
    while let Some(resource) = waiting.pop() {
        found.insert(resource);
        waiting.extend(next.remove(&resource).unwrap_or_default());
    }
    found
}

/// The scores of location constraints without rules and roles: resource, node, id of the constraint, and score.
pub(super) fn fixed_locations<'r>(
    cluster: &'r Cluster,
    collector: &FindingCollector<'_>,
) -> impl Iterator<Item = (ResourceId, (NodeId, &'r str), Score)> {
    let is_fixed = |id: &str| {
        let element = collector.element(id);
        element.is_some_and(|at| at.has_tag_name("rsc_location") && !at.children().any(|child| child.has_tag_name("rule")))
    };
    let locations = cluster.locations.iter().map(|(_, location)| location);
    let fixed = locations.filter(|location| location.role.is_none() && !location.is_health && is_fixed(&location.id));
    let fixed: Vec<_> = fixed.collect();
    fixed
        .into_iter()
        .flat_map(|location| location.nodes.iter().map(|&(node, score)| (location.resource, (node, location.id.as_str()), score)))
}

/// Reads the order constraints, including those with sets.
fn read_orders(run: &mut SchedulerState<'_>) -> Vec<Order> {
    let cib = run.cib;
    let mut orders = Vec::new();
    for element in cib.section("constraints").into_iter().flat_map(|section| section.children_named("rsc_order")) {
        let Some(id) = element.id() else { continue };
        let kind = kind_of(element);
        if kind == OrderKind::Serialize {
            continue;
        }
        let mut add = |first, then| {
            orders.push(Order { id: id.to_owned(), first, then, is_mandatory: kind == OrderKind::Mandatory });
        };
        let steps = read_steps(run, Constraint { id, element });
        for step in &steps {
            if step.in_sequence {
                step.resources.windows(2).for_each(|pair| add((pair[0], step.task), (pair[1], step.task)));
            }
        }
        for pair in steps.windows(2) {
            let [before, after] = pair else { continue };
            for &first in before.ends(true) {
                for &then in after.ends(false) {
                    add((first, before.task), (then, after.task));
                }
            }
        }
    }
    orders
}

fn kind_of(element: ElementRef<'_>) -> OrderKind {
    let by_score = || match element.attr("score").map(|text| Score::parse(text, Default::default()).unwrap_or_default()) {
        Some(Score::ZERO) => OrderKind::Optional,
        _ => OrderKind::Mandatory,
    };
    element.attr("kind").map_or_else(by_score, |kind| OrderKind::parse(kind).unwrap_or(OrderKind::Mandatory))
}

/// Resources with the same action in an order constraint.
struct OrderStep {
    resources: Vec<ResourceId>,
    task: Task,
    /// Whether the resources follow each other.
    in_sequence: bool,
    /// Whether the neighbouring steps are ordered with its first and last resource only.
    is_chain: bool,
}

impl OrderStep {
    fn ends(&self, last: bool) -> &[ResourceId] {
        if !self.is_chain {
            return &self.resources;
        }
        let end = if last { self.resources.last() } else { self.resources.first() };
        end.map(std::slice::from_ref).unwrap_or_default()
    }
}

fn read_steps<'c>(run: &mut SchedulerState<'c>, constraint: Constraint<'c>) -> Vec<OrderStep> {
    if let Some(sets) = expand::read_resource_sets(run, constraint) {
        return sets.sets.iter().map(|set| step(run, set, Task::Start)).collect();
    }
    let end = |name, action| Some(ConstraintEnd { name: constraint.attr(name)?, role: None, action: constraint.attr(action) });
    let (Some(first), Some(then)) = (end("first", "first-action"), end("then", "then-action")) else { return Vec::new() };
    let (Some(before), Some(after)) = (first.find(run, constraint), then.find(run, constraint)) else { return Vec::new() };
    let as_set = |end: ConstraintEnd<'c>, named: EndTarget| end.into_set(named);
    let before = step(run, &as_set(first, before), Task::Start);
    let after = step(run, &as_set(then, after), before.task);
    vec![before, after]
}

fn step(run: &mut SchedulerState<'_>, set: &ResourceSet<'_>, default: Task) -> OrderStep {
    OrderStep {
        resources: set.members.iter().filter_map(|member| member.resource).collect(),
        task: set.action.map_or(default, |name| run.cluster.tasks.task(name)),
        in_sequence: set.sequential.is_true() || set.sequential == OptionalBool::Unset,
        is_chain: set.sequential.is_true(),
    }
}
