//! Finds resources that follow a promotion in time but not in place, or in place but not in time.

use rustc_hash::{FxHashMap, FxHashSet};

use super::Code;
use super::collector::FindingCollector;
use super::constraint_view::ConstraintView;
use crate::model::{ResourceId, Role, Task};

pub(super) fn check(collector: &mut FindingCollector<'_>, view: &ConstraintView<'_>) {
    check_places(collector, view);
    check_times(collector, view);
    check_missing_orders(collector, view);
    check_promotable(collector, view);
}

/// Finds resources that are placed with a promoted instance, and wait for nothing of it.
fn check_missing_orders(collector: &mut FindingCollector<'_>, view: &ConstraintView<'_>) {
    let cluster = view.cluster;
    let with_promoted = view.colocations().filter(|at| at.score.is_infinite() && at.primary_role == Some(Role::Promoted));
    let mut with_promoted =
        with_promoted.filter(|at| view.is_single(at.dependent) && cluster.is_promotable(at.primary)).peekable();
    if with_promoted.peek().is_none() {
        return;
    }
    let ordered = view.ordered_sets();
    for colocation in with_promoted {
        let is_ordered = ordered.equiv(cluster.top_of(colocation.primary).index(), cluster.top_of(colocation.dependent).index());
        let Some(element) = collector.element(&colocation.id).filter(|_| !is_ordered) else { continue };
        let (primary, dependent) = (&cluster[colocation.primary].id, &cluster[colocation.dependent].id);
        let message = format!(
            "{dependent} needs the promoted {primary}, but may start before the promotion; add an order that starts {dependent} \
             after the promotion of {primary}"
        );
        collector.note(Code::StartBeforePromotion, element, "", message);
    }
}

/// Finds constraints on the promotion of a resource that is never promoted.
fn check_promotable(collector: &mut FindingCollector<'_>, view: &ConstraintView<'_>) {
    let cluster = view.cluster;
    let is_promoted = |role| role == Some(Role::Promoted);
    // Each with the resource that can't run without the promotion.
    let mut found: Vec<(&str, ResourceId, Option<ResourceId>)> = Vec::new();
    for at in view.colocations() {
        found.extend(is_promoted(at.primary_role).then_some((at.id.as_str(), at.primary, None)));
        found.extend(is_promoted(at.dependent_role).then_some((at.id.as_str(), at.dependent, None)));
    }
    let locations = cluster.locations.iter().map(|(_, location)| location).filter(|at| is_promoted(at.role));
    found.extend(locations.map(|at| (at.id.as_str(), at.resource, None)));
    for at in &view.orders {
        let waits = at.is_mandatory && at.then.1 == Task::Start;
        found.extend((at.first.1 == Task::Promote).then(|| (at.id.as_str(), at.first.0, waits.then_some(at.then.0))));
        found.extend((at.then.1 == Task::Promote).then_some((at.id.as_str(), at.then.0, None)));
    }
    let (mut seen, mut promotable) = (FxHashSet::default(), FxHashMap::default());
    for (id, resource, stranded) in found {
        let top = cluster.top_of(resource);
        let can_be_promoted =
            *promotable.entry(top).or_insert_with(|| cluster.tree_of(top).into_iter().any(|part| cluster[part].promotable));
        let element = collector.element(id).filter(|element| !can_be_promoted && !element.has_attribute("rsc-pattern"));
        let Some(element) = element.filter(|_| seen.insert(id)) else { continue };
        let message =
            format!("this constraint refers to the promotion of {}, which is not a promotable clone", cluster[resource].id);
        match stranded {
            Some(other) => {
                collector.note(Code::RunsNowhere, element, "", format!("{message}, so {} can't run", cluster[other].id))
            }
            None if element.has_tag_name("rsc_colocation") => {
                let message = format!("{message}, so it has no effect. Remove the role of {} from it", cluster[resource].id);
                collector.typo(Code::MisplacedSetting, element, "", message)
            }
            None => collector.note(Code::MisplacedSetting, element, "", message),
        }
    }
}

/// Finds orders on a promotion if nothing is placed by the role of the promoted resource.
///
/// If something is, other resources may reach the promoted instance through it, and run anywhere.
fn check_places(collector: &mut FindingCollector<'_>, view: &ConstraintView<'_>) {
    let mut placed_by_role = FxHashSet::default();
    for colocation in view.colocations() {
        placed_by_role.extend(colocation.primary_role.map(|_| colocation.primary));
        placed_by_role.extend(colocation.dependent_role.map(|_| colocation.dependent));
    }
    for order in view.orders.iter().filter(|order| order.is_mandatory) {
        let ((first, Task::Promote), (then, Task::Start)) = (order.first, order.then) else { continue };
        if placed_by_role.contains(&first) || !view.is_single(then) || !view.cluster.is_promotable(first) {
            continue;
        }
        let Some(element) = collector.element(&order.id) else { continue };
        let (first, then) = (&view.cluster[first].id, &view.cluster[then].id);
        let message = format!(
            "{then} is ordered after the promotion of {first}, but may start on another node; add a colocation of \
             {then} with the promoted role of {first}"
        );
        collector.note(Code::OrderWithoutColocation, element, "", message);
    }
}

/// Finds resources that are placed with a promoted instance, but wait only for its start.
fn check_times(collector: &mut FindingCollector<'_>, view: &ConstraintView<'_>) {
    let mut after_start: FxHashMap<(ResourceId, ResourceId), &str> = FxHashMap::default();
    let mut after_promotion = FxHashSet::default();
    for order in view.orders.iter().filter(|order| order.is_mandatory && order.then.1 == Task::Start) {
        let ends = (order.first.0, order.then.0);
        match order.first.1 {
            Task::Start => drop(after_start.insert(ends, &order.id)),
            Task::Promote => drop(after_promotion.insert(ends)),
            _ => {}
        }
    }
    let with_promoted = view.colocations().filter(|at| at.score.is_infinite() && at.primary_role == Some(Role::Promoted));
    for colocation in with_promoted.filter(|at| view.is_single(at.dependent) && view.cluster.is_promotable(at.primary)) {
        let ends = (colocation.primary, colocation.dependent);
        let Some(order) = after_start.get(&ends).filter(|_| !after_promotion.contains(&ends)) else { continue };
        let (Some(order), Some(element)) = (collector.element(order), collector.element(&colocation.id)) else { continue };
        let (primary, dependent) = (&view.cluster[ends.0].id, &view.cluster[ends.1].id);
        let message =
            format!("{dependent} needs the promoted {primary}, but may start before the promotion; set first-action=promote");
        collector.note_pair(Code::StartBeforePromotion, order, (element, "it runs with the promoted instance"), message);
    }
}
