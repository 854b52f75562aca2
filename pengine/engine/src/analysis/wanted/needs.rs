//! Which resources can't run without which.
//!
//! Only groups, mandatory colocations and mandatory orderings are needs. An optional ordering or a negative colocation is none.

use rustc_hash::{FxHashMap, FxHashSet};

use crate::analysis::blocked::ticket_uses;
use crate::model::{ActionId, Kind, LossPolicy, OrderingKinds, ResourceId, Role, SchedulerState, Side, Task};
use crate::read::resources::properties::requested_role;

/// Something that a resource can need. The names are those of the configuration.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Need<'r> {
    Running(&'r str),
    Promoted(&'r str),
    /// One of the needs that lead to this pseudo-action (`require-all=false`, `clone-min`).
    OneOf(ActionId),
}

/// For each need, those that can't be met without it.
pub(super) struct Needs<'r> {
    dependents: FxHashMap<Need<'r>, Vec<Need<'r>>>,
    /// How many ways lead to each [`Need::OneOf`].
    alternatives: FxHashMap<Need<'r>, usize>,
}

impl<'r> Needs<'r> {
    pub(super) fn of(run: &'r SchedulerState<'_>) -> Self {
        let mut needs = Self { dependents: FxHashMap::default(), alternatives: FxHashMap::default() };
        needs.add_collectives(run);
        needs.add_colocations(run);
        needs.add_orderings(run);
        needs
    }

    fn add(&mut self, first: Need<'r>, thens: impl IntoIterator<Item = Need<'r>>) {
        self.dependents.entry(first).or_default().extend(thens);
    }

    /// Whoever needs a collective needs all its primitives.
    fn add_collectives(&mut self, run: &'r SchedulerState<'_>) {
        for (id, resource) in run.cluster.resources.iter() {
            self.add(need(run, id, false), [need(run, id, true)]);
            for promoted in [false, true] {
                self.add(need(run, id, promoted), resource.parent.map(|parent| need(run, parent, promoted)));
            }
            if matches!(resource.kind, Kind::Group(group) if group.ordered || group.collocated) {
                for (&first, &then) in resource.children.iter().zip(resource.children.iter().skip(1)) {
                    self.add(need(run, first, false), [need(run, then, false)]);
                }
            }
        }
    }

    fn add_colocations(&mut self, run: &'r SchedulerState<'_>) {
        let is_promoted = |role: Option<Role>| role == Some(Role::Promoted);
        for (_, colocation) in run.cluster.colocations.iter() {
            if colocation.explicit && colocation.score == crate::cib::Score::INFINITY {
                let dependents = of_primitives(run, colocation.dependent, is_promoted(colocation.dependent_role));
                self.add(need(run, colocation.primary, is_promoted(colocation.primary_role)), dependents);
            }
        }
    }

    fn add_orderings(&mut self, run: &'r SchedulerState<'_>) {
        let activation = |side: Side| match side {
            Side::Key(id, key) if key.notify.is_none() && matches!(key.task, Task::Start | Task::Promote) => {
                Some((id, key.task == Task::Promote))
            }
            _ => None,
        };
        let minimum = |side: Side| match side {
            Side::Action(action) if run[action].required_firsts > 0 => Some(Need::OneOf(action)),
            _ => None,
        };
        let mandatory = OrderingKinds::UNRUNNABLE_BLOCKS | OrderingKinds::ASYMMETRIC | OrderingKinds::MIN_RUNNABLE;
        for ordering in run.plan.orderings.iter().filter(|ordering| ordering.kinds.intersects(mandatory)) {
            match (activation(ordering.first), activation(ordering.then)) {
                // Orderings within a collective only say how it starts.
                (Some((first, _)), Some((then, _))) if run.cluster.outermost_of(first) == run.cluster.outermost_of(then) => {}
                (first, Some((then, promoted))) => {
                    if let Some(first) = first.map(|(id, promoted)| need(run, id, promoted)).or(minimum(ordering.first)) {
                        self.add(first, of_primitives(run, then, promoted));
                    }
                }
                (Some((first, promoted)), None) => {
                    if let Some(then) = minimum(ordering.then) {
                        *self.alternatives.entry(then).or_default() += 1;
                        self.add(need(run, first, promoted), [then]);
                    }
                }
                (None, None) => {}
            }
        }
    }

    /// These needs, and all that can't be met without them.
    pub(super) fn with_dependents(&self, mut waiting: Vec<Need<'r>>) -> FxHashSet<Need<'r>> {
        let (mut found, mut alternatives) = (FxHashSet::default(), self.alternatives.clone());
        while let Some(need) = waiting.pop() {
            if let Some(left) = alternatives.get_mut(&need).filter(|left| **left > 1) {
                *left -= 1;
            } else if found.insert(need) {
                waiting.extend(self.dependents.get(&need).into_iter().flatten());
            }
        }
        found
    }
}

fn need<'r>(run: &'r SchedulerState<'_>, id: ResourceId, promoted: bool) -> Need<'r> {
    if promoted { Need::Promoted(&run[id].xml_id) } else { Need::Running(&run[id].xml_id) }
}

fn of_primitives<'r>(run: &'r SchedulerState<'_>, id: ResourceId, promoted: bool) -> Vec<Need<'r>> {
    run.cluster.leaves(id).into_iter().map(|leaf| need(run, leaf, promoted)).collect()
}

/// What somebody has switched off: with a target role, an option, a number of instances, or a ticket.
pub(super) fn switched_off<'r>(run: &'r SchedulerState<'_>) -> Vec<Need<'r>> {
    let mut off = Vec::new();
    for (id, resource) in run.cluster.resources.iter() {
        match resource.clone_config() {
            Some(clone) if clone.max == 0 || clone.node_max == 0 => {
                off.extend(of_primitives(run, id, false).into_iter().chain([need(run, id, false)]));
            }
            Some(clone) if clone.promoted_max == 0 && run.cluster.is_promotable(id) => off.extend(of_primitives(run, id, true)),
            _ => {}
        }
        if !resource.is_primitive() || resource.removed {
            continue;
        }
        off.extend(run.cluster.options.stop_all_resources.then(|| need(run, id, false)));
        // A device fences without being started. That of an embedder is unmanaged for this reason.
        off.extend((resource.fencing_device && !resource.managed).then(|| need(run, id, false)));
        off.extend(requested_role(run, id).map(|role| need(run, id, role != Role::Stopped)));
        for usage in ticket_uses(&run.cluster, id) {
            if run.cluster.tickets.get(usage.ticket).is_some_and(|ticket| !ticket.granted || ticket.standby) {
                off.push(need(run, id, usage.role == Some(Role::Promoted) && usage.loss_policy != LossPolicy::Stop));
            }
        }
    }
    off
}
