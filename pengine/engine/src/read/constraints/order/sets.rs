//! Orders the resources of sets: inside each set, and between neighbouring sets (ORD-11 to ORD-13).

use std::slice;

use crate::actions::order;
use crate::model::{Problem, ResourceId, SchedulerState, Task};
use crate::read::constraints::expand::ResourceSet;
use crate::read::constraints::order::kind::{Direction, OrderKind, configured_symmetry};
use crate::read::constraints::order::{
    OrderOptions, ensure_minimum_action, inverse_or_diagnose, order_after_minimum, read_kind, read_symmetry, side, task_named,
};

/// A set whose resources all exist.
struct ResolvedSet<'s, 'c> {
    set: &'s ResourceSet<'c>,
    resources: Vec<ResourceId>,
    task: Task,
}

/// Orders the resources of all sets. An unknown name ends the constraint, but the orderings before it stay.
pub(super) fn order_sets(run: &mut SchedulerState<'_>, options: &OrderOptions<'_>, sets: &[ResourceSet<'_>]) {
    let mut previous: Option<ResolvedSet<'_, '_>> = None;
    for set in sets.iter().filter(|set| !set.id.is_empty()) {
        let Some(next) = ResolvedSet::resolve(run, options, set) else { return };
        order_within(run, options, &next);
        if let Some(previous) = &previous {
            order_between(run, options, options.direction(), (previous, previous.task), (&next, next.task));
            if options.symmetric {
                order_inverse(run, options, previous, &next);
            }
        }
        previous = Some(next);
    }
}

impl<'s, 'c> ResolvedSet<'s, 'c> {
    fn resolve(run: &mut SchedulerState<'_>, options: &OrderOptions<'_>, set: &'s ResourceSet<'c>) -> Option<Self> {
        if let Some(unknown) = set.members.iter().find(|member| member.resource.is_none()) {
            let problem = Problem::UnknownMember { set: set.id.to_owned(), name: unknown.name.clone() };
            run.diagnose(options.constraint.id, problem);
            return None;
        }
        let resources = set.members.iter().filter_map(|member| member.resource).collect();
        Some(Self { set, resources, task: task_named(run, set.action, Task::Start) })
    }

    /// Returns the resources that are ordered with a neighbouring set. For a set with `sequential="true"`, that is only the
    /// nearest one. Between sets, `sequential` is false by default (ORD-13).
    fn nearest_resources(&self, last: bool) -> &[ResourceId] {
        if !self.set.sequential.is_true() {
            return &self.resources;
        }
        let nearest = if last { self.resources.last() } else { self.resources.first() };
        nearest.map(slice::from_ref).unwrap_or_default()
    }
}

/// Orders the resources inside a set (ORD-12).
fn order_within(run: &mut SchedulerState<'_>, options: &OrderOptions<'_>, resolved: &ResolvedSet<'_, '_>) {
    let (set, resources) = (resolved.set, &resolved.resources);
    if resources.len() < 2 {
        return;
    }
    let own_kind = read_kind(run, set.id, set.kind, set.score);
    // The set's `score` counts for symmetry only, not for the kind (ORD-12).
    let kind = own_kind.filter(|_| set.kind.is_some()).unwrap_or(options.kind);
    let configured = configured_symmetry(set.symmetrical, options.symmetrical);
    let symmetric = read_symmetry(run, set.id, own_kind.unwrap_or(options.kind), configured);
    let direction = if symmetric { Direction::Normal } else { Direction::Asymmetric };
    let kinds = kind.kinds(direction, resolved.task);
    // Inside a set, `sequential` is true by default, but an invalid value means false (ORD-12).
    let sequential = set.sequential.is_true() || set.sequential == crate::read::constraints::order::OptionalBool::Unset;
    if kind == OrderKind::Serialize {
        for (at, &earlier) in resources.iter().enumerate() {
            for &later in resources.iter().skip(at + 1) {
                order(run, side(earlier, resolved.task), side(later, resolved.task), kinds);
            }
        }
    } else if sequential {
        for (&earlier, &later) in resources.iter().zip(resources.iter().skip(1)) {
            order(run, side(earlier, resolved.task), side(later, resolved.task), kinds);
        }
    }
    if !(symmetric && sequential) {
        return;
    }
    let Some(task) = inverse_or_diagnose(run, options.constraint, resolved.task) else { return };
    let kinds = kind.kinds(Direction::Inverse, task);
    for (&earlier, &later) in resources.iter().zip(resources.iter().skip(1)) {
        order(run, side(later, task), side(earlier, task), kinds);
    }
}

/// Orders all of one set before another one. For the inverse direction, `first` is the later set in the document (ORD-13).
fn order_between(
    run: &mut SchedulerState<'_>,
    options: &OrderOptions<'_>,
    direction: Direction,
    (first, first_task): (&ResolvedSet<'_, '_>, Task),
    (then, then_task): (&ResolvedSet<'_, '_>, Task),
) {
    let kinds = options.kind.kinds(direction, first_task);
    // For a stop or demotion, all resources of the first set have to be finished (ORD-13).
    let one_is_enough = first.set.require_all.is_false() && !matches!(first_task, Task::Stop | Task::Demote);
    if one_is_enough {
        let minimum_action = ensure_minimum_action(run, &format!("one-or-more:{}", first.set.id), 1);
        order_after_minimum(run, minimum_action, (&first.resources, first_task), (&then.resources, then_task), kinds);
        return;
    }
    let inverse = direction == Direction::Inverse;
    for &before in first.nearest_resources(!inverse) {
        for &after in then.nearest_resources(inverse) {
            order(run, side(before, first_task), side(after, then_task), kinds);
        }
    }
}

fn order_inverse(
    run: &mut SchedulerState<'_>,
    options: &OrderOptions<'_>,
    previous: &ResolvedSet<'_, '_>,
    next: &ResolvedSet<'_, '_>,
) {
    let Some(first_task) = inverse_or_diagnose(run, options.constraint, next.task) else { return };
    let Some(then_task) = inverse_or_diagnose(run, options.constraint, previous.task) else { return };
    order_between(run, options, Direction::Inverse, (next, first_task), (previous, then_task));
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::read::constraints::expand::OptionalBool;

    #[test]
    fn between_sets_sequence_has_to_be_said() {
        let mut set = ResourceSet::default();
        let resources: Vec<_> = (0..3).map(ResourceId::new).collect();
        let nearest_resources = |set: &ResourceSet<'_>, last| {
            ResolvedSet { set, resources: resources.clone(), task: Task::Start }.nearest_resources(last).to_vec()
        };
        assert_eq!(nearest_resources(&set, true), resources);
        set.sequential = OptionalBool::Invalid;
        assert_eq!(nearest_resources(&set, true), resources);
        set.sequential = OptionalBool::Valid(true);
        assert_eq!(nearest_resources(&set, true), resources[2..]);
        assert_eq!(nearest_resources(&set, false), resources[..1]);
    }
}
