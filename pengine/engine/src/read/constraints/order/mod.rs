//! Reads `rsc_order`: which actions have to be done before others (ORD section 3).

pub mod kind;
pub mod sets;

use crate::actions::{ensure_named_action, order};
use crate::cib::Score;
use crate::model::{ActionId, ActionKey, OrderingKinds, Problem, ResourceId, SchedulerState, Side, Task};
use crate::read::constraints::expand::{ConstraintEnd, EndTarget, OptionalBool};
use crate::read::constraints::order::kind::{Direction, OrderKind, configured_symmetry};
use crate::read::constraints::{Constraint, expand, parse_score, required_attr};
use crate::read::resources::clone;

/// What applies to the whole constraint.
struct OrderOptions<'c> {
    constraint: Constraint<'c>,
    kind: OrderKind,
    symmetric: bool,
    /// The attribute `symmetrical`, which applies to sets without their own.
    symmetrical: OptionalBool,
}

/// Reads an `rsc_order`.
pub fn read<'c>(run: &mut SchedulerState<'c>, constraint: Constraint<'c>) {
    if let Some(sets) = expand::read_resource_sets(run, constraint) {
        let options = OrderOptions::read(run, constraint);
        return sets::order_sets(run, &options, &sets.sets);
    }
    let end = |name, action| ConstraintEnd { name, role: None, action: constraint.attr(action) };
    let Some(first) = required_attr(run, constraint, "first", "first") else { return };
    let Some(then) = required_attr(run, constraint, "then", "then") else { return };
    let (first, then) = (end(first, "first-action"), end(then, "then-action"));
    let Some(before) = first.find(run, constraint) else { return };
    let Some(after) = then.find(run, constraint) else { return };
    let options = OrderOptions::read(run, constraint);
    if let (&EndTarget::Resource(before), &EndTarget::Resource(after)) = (&before, &after) {
        order_pair(run, &options, (before, first.action), (after, then.action));
    } else {
        sets::order_sets(run, &options, &[first.into_set(before), then.into_set(after)]);
    }
}

impl<'c> OrderOptions<'c> {
    fn read(run: &mut SchedulerState<'_>, constraint: Constraint<'c>) -> Self {
        let kind = read_kind(run, constraint.id, constraint.attr("kind"), constraint.attr("score"));
        let kind = kind.unwrap_or(OrderKind::Mandatory);
        let symmetrical = OptionalBool::parse(constraint.attr("symmetrical"));
        let symmetric = read_symmetry(run, constraint.id, kind, configured_symmetry(symmetrical, OptionalBool::Unset));
        Self { constraint, kind, symmetric, symmetrical }
    }

    fn direction(&self) -> Direction {
        if self.symmetric { Direction::Normal } else { Direction::Asymmetric }
    }
}

/// Reads the kind of a constraint or set, from `kind` or from the old `score` (ORD-3).
fn read_kind(run: &mut SchedulerState<'_>, id: &str, kind: Option<&str>, score: Option<&str>) -> Option<OrderKind> {
    if let Some(text) = kind {
        let kind = OrderKind::parse(text);
        if kind.is_none() {
            run.diagnose(id, Problem::InvalidKind { constraint: id.to_owned(), kind: text.to_owned() });
        }
        return kind.or(Some(OrderKind::Mandatory));
    }
    let score = parse_score(run, score?).unwrap_or(Score::ZERO);
    run.diagnose(id, Problem::DeprecatedOrderScore);
    // A negative score doesn't reverse the order (ORD-3).
    Some(if score == Score::ZERO { OrderKind::Optional } else { OrderKind::Mandatory })
}

fn read_symmetry(run: &mut SchedulerState<'_>, id: &str, kind: OrderKind, configured: Option<bool>) -> bool {
    let symmetric = kind.is_symmetric(configured);
    if configured == Some(true) && !symmetric {
        run.diagnose(id, Problem::SymmetricSerialize { order: id.to_owned() });
    }
    symmetric
}

/// Orders two single resources (ORD-9).
fn order_pair(
    run: &mut SchedulerState<'_>,
    options: &OrderOptions<'_>,
    (first, first_action): (ResourceId, Option<&str>),
    (then, then_action): (ResourceId, Option<&str>),
) {
    let first_task = task_named(run, first_action, Task::Start);
    let then_task = task_named(run, then_action, first_task);
    let kinds = options.kind.kinds(options.direction(), first_task);
    let minimum = read_minimum_instances(run, options.constraint, first);
    if minimum > 0 {
        let name = format!("clone-one-or-more:{}", options.constraint.id);
        let minimum_action = ensure_minimum_action(run, &name, minimum);
        let instances = run[first].children.clone();
        order_after_minimum(run, minimum_action, (&instances, first_task), (&[then], then_task), kinds);
    } else {
        order(run, side(first, first_task), side(then, then_task), kinds);
    }
    if !options.symmetric {
        return;
    }
    let Some(first_task) = inverse_or_diagnose(run, options.constraint, first_task) else { return };
    let Some(then_task) = inverse_or_diagnose(run, options.constraint, then_task) else { return };
    let kinds = options.kind.kinds(Direction::Inverse, then_task);
    order(run, side(then, then_task), side(first, first_task), kinds);
}

/// Returns how many instances of the first resource must be up; 0 means that there is no minimum (ORD-10).
fn read_minimum_instances(run: &mut SchedulerState<'_>, constraint: Constraint<'_>, first: ResourceId) -> u32 {
    if !run[first].is_clone() {
        return 0;
    }
    if run[first].meta("clone-min").is_some() {
        return clone::number(run, first, &["clone-min"], 0);
    }
    let Some(require_all) = constraint.attr("require-all") else { return 0 };
    run.diagnose(constraint.id, Problem::DeprecatedRequireAll);
    u32::from(!OptionalBool::parse(Some(require_all)).is_true())
}

/// Creates the pseudo-action that can run as soon as a minimum of other actions can.
fn ensure_minimum_action(run: &mut SchedulerState<'_>, name: &str, minimum: u32) -> ActionId {
    let minimum_action = ensure_named_action(run, name);
    run[minimum_action].required_firsts = minimum;
    minimum_action
}

/// Orders the actions in `thens` after a minimum number of the actions in `firsts`.
fn order_after_minimum(
    run: &mut SchedulerState<'_>,
    minimum_action: ActionId,
    (firsts, first_task): (&[ResourceId], Task),
    (thens, then_task): (&[ResourceId], Task),
    kinds: OrderingKinds,
) {
    for &first in firsts {
        let counted = OrderingKinds::MIN_RUNNABLE | OrderingKinds::THEN_IN_GRAPH;
        order(run, side(first, first_task), Side::Action(minimum_action), counted);
    }
    for &then in thens {
        order(run, Side::Action(minimum_action), side(then, then_task), kinds | OrderingKinds::UNRUNNABLE_BLOCKS);
    }
}

/// Returns the task that a constraint names.
fn task_named(run: &mut SchedulerState<'_>, name: Option<&str>, default: Task) -> Task {
    name.map_or(default, |name| run.cluster.tasks.task(name))
}

fn side(resource: ResourceId, task: Task) -> Side {
    Side::Key(resource, ActionKey::once(task))
}

fn inverse_or_diagnose(run: &mut SchedulerState<'_>, constraint: Constraint<'_>, task: Task) -> Option<Task> {
    let inverse = task.inverse();
    if inverse.is_none() {
        run.diagnose(constraint.id, Problem::UnknownAction { action: run.cluster.tasks.name(task).to_owned() });
        run.diagnose(constraint.id, Problem::NotInvertible { constraint: constraint.id.to_owned() });
    }
    inverse
}
