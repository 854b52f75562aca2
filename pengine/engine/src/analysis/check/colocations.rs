//! Finds colocations that contradict each other, that can't be satisfied, or that contradict an order.

use petgraph::unionfind::UnionFind;
use rustc_hash::{FxHashMap, FxHashSet};

use super::Code;
use super::collector::FindingCollector;
use super::constraint_view::ConstraintView;
use crate::model::{Colocation, Kind, NodeId, ResourceId, Role, Task};

pub(super) fn check(collector: &mut FindingCollector<'_>, view: &ConstraintView<'_>) {
    let reported = check_pairs(collector, view);
    let together = ColocatedSets::of(view);
    together.check_separations(collector, view, &reported);
    together.check_nodes(collector, view);
    together.check_roles(collector, view);
    check_orders(collector, view);
}

/// Finds pairs that have to be together and apart in the same roles. Returns the ids of the reported constraints.
fn check_pairs<'r>(collector: &mut FindingCollector<'_>, view: &ConstraintView<'r>) -> FxHashSet<&'r str> {
    let mut mandatory = FxHashMap::default();
    let mut reported = FxHashSet::default();
    let ends = |at: &Colocation| {
        let (one, other) = ((at.dependent, at.dependent_role), (at.primary, at.primary_role));
        (one.min(other), one.max(other), at.attribute.clone())
    };
    for colocation in view.colocations().filter(|at| at.score.is_infinite()) {
        mandatory.insert(ends(colocation), &colocation.id);
    }
    for colocation in view.colocations().filter(|at| at.score.is_minus_infinite()) {
        let Some(mandatory_id) = mandatory.get(&ends(colocation)) else { continue };
        note_contradiction(collector, view, colocation, Some(mandatory_id));
        reported.insert(colocation.id.as_str());
    }
    reported
}

fn note_contradiction(
    collector: &mut FindingCollector<'_>,
    view: &ConstraintView<'_>,
    colocation: &Colocation,
    mandatory_id: Option<&str>,
) {
    let Some(element) = collector.element(&colocation.id) else { return };
    let name = |resource: ResourceId| &view.cluster[resource].id;
    let (one, other) = (name(colocation.dependent), name(colocation.primary));
    let message =
        format!("{one} and {other} are kept apart by this constraint, but other constraints require them to run together");
    match mandatory_id.and_then(|id| collector.element(id)) {
        Some(other) => {
            collector.note_pair(Code::ContradictingColocations, element, (other, "they have to be together"), message);
        }
        None => collector.note(Code::ContradictingColocations, element, "", message),
    }
}

/// Sets of resources that have to be on the same node.
struct ColocatedSets {
    sets: UnionFind<usize>,
    /// The first colocation of a set, by the set's representative.
    bound_by: FxHashMap<usize, String>,
}

impl ColocatedSets {
    fn of(view: &ConstraintView<'_>) -> Self {
        let cluster = view.cluster;
        let mut sets = UnionFind::new(cluster.resources.len());
        for (id, resource) in cluster.resources.iter() {
            if matches!(resource.kind, Kind::Group(group) if group.collocated) && view.is_single(id) {
                resource.children.iter().for_each(|child| {
                    sets.union(id.index(), child.index());
                });
            }
        }
        let mandatory = || {
            let infinite = view.plain_colocations().filter(|at| at.score.is_infinite());
            infinite.filter(|at| view.is_single(at.dependent) && view.is_single(at.primary))
        };
        for colocation in mandatory() {
            sets.union(colocation.dependent.index(), colocation.primary.index());
        }
        let mut bound_by = FxHashMap::default();
        for colocation in mandatory() {
            bound_by.entry(sets.find(colocation.dependent.index())).or_insert_with(|| colocation.id.clone());
        }
        Self { sets, bound_by }
    }

    /// Finds two members of a set that may not be together.
    fn check_separations(&self, collector: &mut FindingCollector<'_>, view: &ConstraintView<'_>, reported: &FxHashSet<&str>) {
        let separations = view.plain_colocations().filter(|at| at.score.is_minus_infinite());
        for separation in separations {
            let (one, other) = (separation.dependent.index(), separation.primary.index());
            if one != other && self.sets.equiv(one, other) && !reported.contains(separation.id.as_str()) {
                note_contradiction(collector, view, separation, None);
            }
        }
    }

    /// Finds sets that have to be with a promoted and with an unpromoted instance of the same resource.
    fn check_roles(&self, collector: &mut FindingCollector<'_>, view: &ConstraintView<'_>) {
        let has_one_per_node = |at: ResourceId| matches!(&view.cluster[at].kind, Kind::Clone(clone) if clone.node_max == 1);
        let by_role = view.colocations().filter(|at| at.score.is_infinite() && at.attribute == "#uname");
        let mut first_of: FxHashMap<(usize, ResourceId), (Role, &str)> = FxHashMap::default();
        for colocation in by_role.filter(|at| view.is_single(at.dependent) && has_one_per_node(at.primary)) {
            let Some(role) = colocation.primary_role.filter(|role| matches!(role, Role::Promoted | Role::Unpromoted)) else {
                continue;
            };
            let key = (self.sets.find(colocation.dependent.index()), colocation.primary);
            let &mut (first_role, first) = first_of.entry(key).or_insert((role, &colocation.id));
            let (Some(element), Some(first)) = (collector.element(&colocation.id), collector.element(first)) else { continue };
            if first_role != role {
                let (dependent, primary) = (&view.cluster[colocation.dependent].id, &view.cluster[colocation.primary].id);
                let message = format!(
                    "{dependent} can't run on any node, because it must run with both the promoted and an unpromoted instance of {primary}; \
                     use scores below INFINITY"
                );
                collector.note_pair(Code::ContradictingRoles, element, (first, "the other role"), message);
            }
        }
    }

    /// Finds sets that no node is allowed for, though each member has an allowed node.
    fn check_nodes(&self, collector: &mut FindingCollector<'_>, view: &ConstraintView<'_>) {
        let mut banned: FxHashMap<usize, FxHashSet<NodeId>> = FxHashMap::default();
        let mut banned_everywhere = FxHashSet::default();
        for (&resource, nodes) in &view.bans {
            let set = self.sets.find(resource.index());
            banned.entry(set).or_default().extend(nodes);
            if view.are_all(nodes) {
                banned_everywhere.insert(set);
            }
        }
        for (set, _) in banned.iter().filter(|(set, nodes)| !banned_everywhere.contains(*set) && view.are_all(nodes)) {
            let message = "on every node, at least one of these resources is banned, so they can't run together";
            let group = || view.cluster[view.cluster.outermost_of(ResourceId::new(*set))].id.as_str();
            let id = self.bound_by.get(set).map_or_else(group, String::as_str);
            if let Some(element) = collector.element(id) {
                collector.note(Code::ImpossibleColocation, element, "", message.to_owned());
            }
        }
    }
}

/// Finds resources that are placed with another one but start before it.
fn check_orders(collector: &mut FindingCollector<'_>, view: &ConstraintView<'_>) {
    let starts = view.orders.iter().filter(|order| order.is_mandatory && order.then.1 == Task::Start);
    let mut by_ends = FxHashMap::default();
    for order in starts {
        // A group can't start without its first member.
        let is_first = |&at: &ResourceId| view.cluster[at].is_group() && view.cluster[at].children.first() == Some(&order.then.0);
        let group = view.cluster[order.then.0].parent.filter(is_first);
        by_ends.extend([order.then.0].into_iter().chain(group).map(|then| ((order.first, then), &order.id)));
    }
    let on_nodes = view.colocations().filter(|at| at.attribute == "#uname" && at.primary_role.is_none());
    for colocation in on_nodes.filter(|at| at.score.is_infinite()) {
        let (dependent, primary) = (colocation.dependent, colocation.primary);
        let (task, verb) = match colocation.dependent_role {
            None => (Task::Start, "start"),
            Some(Role::Promoted) => (Task::Promote, "be promoted"),
            Some(_) => continue,
        };
        let Some(order) = by_ends.get(&((dependent, task), primary)) else { continue };
        let (Some(element), Some(order)) = (collector.element(&colocation.id), collector.element(order)) else { continue };
        let (dependent, primary) = (&view.cluster[dependent].id, &view.cluster[primary].id);
        let message = format!(
            "the colocation makes {dependent} depend on {primary}, but the order makes {primary} wait for {dependent} to {verb}; you probably meant to colocate {primary} with {dependent}"
        );
        collector.note_pair(Code::ColocationAgainstOrder, element, (order, "the order"), message);
    }
}
