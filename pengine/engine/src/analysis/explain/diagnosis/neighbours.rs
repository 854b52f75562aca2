//! Other resources that change together with the explained one, and what waits for it.

use rustc_hash::{FxHashMap, FxHashSet};

use crate::model::{ActionId, Kind, ResourceId, Task, this_with, with_this};

use super::super::context::ExplainContext;
use super::super::{ActionNote, Verdict};
use super::{Companion, LaterAction};

impl ExplainContext<'_, '_> {
    /// The primitives that colocations connect with a resource, directly or through others, and that change their place or role.
    pub(super) fn companions(&self, resource: ResourceId) -> Vec<Companion> {
        let cluster = &self.run.cluster;
        let own = cluster.tree_of(resource);
        let changes = |at: ResourceId| cluster.leaves(at).into_iter().any(|leaf| self.changes_place(leaf));
        if !changes(resource) {
            return Vec::new();
        }
        let mut seen: FxHashSet<ResourceId> = own.iter().copied().collect();
        let (mut companions, mut next) = (Vec::new(), own);
        while let Some(at) = next.pop() {
            let colocations = this_with(self.run, at).into_iter().chain(with_this(self.run, at));
            for colocation in colocations.map(|id| &cluster[id]).filter(|colocation| colocation.explicit) {
                for other in [colocation.primary, colocation.dependent] {
                    if seen.contains(&other) || !changes(other) {
                        continue;
                    }
                    let parts = cluster.tree_of(other);
                    let leaves = parts.iter().filter(|&&part| cluster[part].is_primitive() && self.changes_place(part));
                    let leaves = leaves.filter(|&&leaf| !self.has_impossible_action(leaf));
                    companions.extend(
                        leaves.map(|&leaf| Companion { part: self.part(leaf), constraint: self.constraint_id(&colocation.id) }),
                    );
                    seen.extend(&parts);
                    next.extend(parts);
                }
            }
        }
        companions
    }

    fn has_impossible_action(&self, leaf: ResourceId) -> bool {
        let mut actions = self.run[leaf].actions.iter().filter(|&&action| self.run[action].node.is_some());
        let is_due_stop = |action: ActionId| self.run[action].task == Task::Stop && !self.run[action].optional;
        actions.any(|&action| (self.is_relevant(action) || is_due_stop(action)) && self.verdict_of(action) == Verdict::Impossible)
    }

    pub(super) fn changes_place(&self, leaf: ResourceId) -> bool {
        let part = self.part(leaf);
        part.active_on.iter().ne(part.assigned_to.iter()) || self.run[leaf].role != self.run[leaf].next_role
    }

    /// The planned actions of other resources that come next after those of a resource.
    pub(super) fn later_actions(&self, resource: ResourceId) -> Vec<LaterAction> {
        let mut after: FxHashMap<ActionId, Vec<ActionId>> = FxHashMap::default();
        for &then in &self.selection.chosen {
            self.selection.triggers(then).for_each(|first| after.entry(first).or_default().push(then));
        }
        let own = self.run.cluster.tree_of(resource);
        let is_own = |id: ActionId| self.run[id].resource.is_some_and(|at| own.contains(&at));
        let mut found = Vec::new();
        let mut seen: FxHashSet<ActionId> = FxHashSet::default();
        for &first in self.selection.chosen.iter().filter(|&&id| is_own(id) && self.is_step(id)) {
            // Pseudo-actions only pass the order on.
            let mut open = vec![first];
            while let Some(at) = open.pop() {
                for &then in after.get(&at).into_iter().flatten().filter(|&&then| seen.insert(then)) {
                    match self.is_step(then) {
                        true if !is_own(then) => {
                            let pair = self.run[first].resource.zip(self.run[then].resource);
                            found.push(LaterAction {
                                first: self.action_note(first),
                                then: self.action_note(then),
                                constraint: pair.and_then(|(first, then)| self.order_between(first, then)),
                                group: pair.and_then(|(first, then)| self.shared_group(first, then)),
                            });
                        }
                        true => {}
                        false => open.push(then),
                    }
                }
            }
        }
        found
    }

    fn shared_group(&self, one: ResourceId, other: ResourceId) -> Option<String> {
        let parent = &self.run[self.run[one].parent.filter(|&parent| self.run[other].parent == Some(parent))?];
        matches!(parent.kind, Kind::Group(_)).then(|| parent.xml_id.clone())
    }

    /// The id of an order constraint between two resources, or between what contains them.
    pub(super) fn order_between(&self, first: ResourceId, then: ResourceId) -> Option<String> {
        let cluster = &self.run.cluster;
        // What contains both is no end of a constraint between them.
        let orders = |own: ResourceId, other: ResourceId| {
            let ends = cluster.ancestry(own).filter(move |&at| cluster.ancestry(other).all(|shared| shared != at));
            ends.flat_map(|at| self.orders_of(&cluster[at].xml_id)).filter_map(|order| order.id())
        };
        let of_first: FxHashSet<&str> = orders(first, then).collect();
        orders(then, first).find(|id| of_first.contains(id)).map(str::to_owned)
    }

    /// Whether an action starts, stops, promotes, demotes or migrates a primitive.
    pub(super) fn is_step(&self, id: ActionId) -> bool {
        let action = &self.run[id];
        let is_change =
            matches!(action.task, Task::Start | Task::Stop | Task::Promote | Task::Demote | Task::MigrateTo | Task::MigrateFrom);
        is_change && action.resource.is_some_and(|at| self.run[at].is_primitive()) && self.verdict_of(id) == Verdict::Planned
    }

    fn action_note(&self, id: ActionId) -> ActionNote {
        let action = crate::transition::key_text(self.run, id);
        ActionNote { action, node: self.run[id].node.map(|node| self.node_name(node)) }
    }
}
