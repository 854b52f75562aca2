//! What resources need each other for, and whether a change or a course disregards that.

use super::ties::{Ties, ids_in};
use super::{Act, Aim, Course, Step};
use crate::analysis::explain::{Change, Measure, ValueList};
use crate::cib::{ElementRef, HealthWords, Score, Tie, TieKind};
use crate::model::Role;

/// Whether a change weakens what a group, a mandatory order or a mandatory colocation demands.
pub(super) fn loosens(ties: &Ties<'_>, step: &Measure) -> bool {
    match step {
        Measure::SetMeta { resource, name, value } => {
            matches!((&**name, &**value), ("ordered" | "collocated", "false"))
                && ties.resource(resource).is_some_and(|resource| resource.name() == "group")
        }
        Measure::SetValue { owner, list: ValueList::Own, name, value } => {
            let owns = |constraint: &&ElementRef<'_>| constraint.descendants().any(|part| part.id() == Some(owner));
            let is_weaker = match (&**name, value.as_deref().unwrap_or_default()) {
                ("score", score) => !is_infinite(score),
                ("kind", kind) => kind != "Mandatory",
                ("sequential" | "require-all", value) => value == "false",
                ("with-rsc-role", role) => role != "Promoted",
                _ => false,
            };
            is_weaker && ties.constraints.iter().find(owns).is_some_and(|&constraint| is_mandatory(constraint))
        }
        _ => false,
    }
}

/// Whether a change edits or removes an order or a colocation, or loosens a group.
pub(super) fn changes_dependency(ties: &Ties<'_>, step: &Measure) -> bool {
    let (Measure::SetValue { owner: id, list: ValueList::Own, .. }
    | Measure::Change { change: Change::Remove { constraint: id } }) = step
    else {
        return loosens(ties, step);
    };
    let dependencies = ties.constraints.iter().filter(|at| matches!(at.name(), "rsc_order" | "rsc_colocation"));
    dependencies.flat_map(|constraint| constraint.descendants()).any(|part| part.id() == Some(id))
}

fn is_infinite(score: &str) -> bool {
    Score::parse(score, HealthWords::default()) == Some(Score::INFINITY)
}

fn is_mandatory(constraint: ElementRef<'_>) -> bool {
    TieKind::of(constraint).is_need()
}

/// The primitives and collectives that a name in a constraint stands for.
fn within<'c>(ties: &Ties<'c>, name: Option<&str>) -> impl Iterator<Item = &'c str> + use<'c> {
    name.and_then(|name| ties.resource(name)).into_iter().flat_map(ids_in)
}

/// The resources that start only after a primitive, by a mandatory order or as later members of its group.
fn waiting_for<'c>(ties: &Ties<'c>, primitive: &str) -> Vec<&'c str> {
    let group = ties.resource(primitive).and_then(ElementRef::parent).filter(|parent| parent.name() == "group");
    let mut all: Vec<&str> = group.into_iter().flat_map(ids_in).skip_while(|&id| id != primitive).skip(1).collect();
    let is_upward = |order: ElementRef<'_>| order.attr("first-action").is_none_or(|action| matches!(action, "start" | "promote"));
    for &order in ties.constraints.iter().filter(|&&at| at.name() == "rsc_order" && is_mandatory(at) && is_upward(at)) {
        let has_primitive = |stage: &Vec<&str>| stage.iter().any(|&name| within(ties, Some(name)).any(|id| id == primitive));
        let later = Tie::of(order).stages.into_iter().skip_while(|stage| !has_primitive(stage)).skip(1);
        all.extend(later.flatten().flat_map(|name| within(ties, Some(name))));
    }
    all
}

/// Whether a primitive of some kind stops on a node while a resource that needs it still runs there.
pub(super) fn stops_under_another(ties: &Ties<'_>, course: &Course, is_of_kind: impl Fn(&str) -> bool) -> bool {
    let runs_until = |name: &str, at: usize, node: &str| {
        let has_left = |step: &Step| step.subject == name && step.act == Act::Stop && step.node == node;
        course.first_places.get(name).is_some_and(|places| places.contains_key(node)) && !course.steps[..at].iter().any(has_left)
    };
    let mut stops = course.steps.iter().enumerate().filter(|(_, step)| step.act == Act::Stop && is_of_kind(&step.subject));
    stops.any(|(at, stop)| waiting_for(ties, &stop.subject).into_iter().any(|name| runs_until(name, at, &stop.node)))
}

/// Whether a resource ends on a node without the primary that both a mandatory colocation and an order tie it to, and nobody has asked for
/// that.
pub(super) fn ends_without_primary(ties: &Ties<'_>, course: &Course) -> bool {
    let mut colocations = ties
        .constraints
        .iter()
        .filter(|&&at| is_mandatory(at) && matches!(at.attr("with-rsc-role"), Some("Promoted" | "Master")));
    colocations.any(|colocation| {
        let primaries: Vec<&str> = within(ties, colocation.attr("with-rsc")).filter(|id| ties.is_promotable(id)).collect();
        let has_primary = |node: &String| {
            primaries.iter().filter_map(|&id| course.places.get(id)?.get(node)).any(|&role| role == Role::Promoted)
        };
        let is_asked = |name: &str| {
            ties.aims.iter().any(|aim| matches!(aim, Aim::Together { resource, is_wanted: false, .. } if resource == name))
        };
        let waiting: Vec<&str> = primaries.iter().flat_map(|id| waiting_for(ties, id)).collect();
        // A clone that follows with only one of its roles runs elsewhere, too.
        let dependents = within(ties, colocation.attr("rsc")).filter(|name| waiting.contains(name) && !ties.is_promotable(name));
        dependents
            .filter(|name| !is_asked(name))
            .filter_map(|name| course.places.get(name))
            .any(|places| !places.keys().all(has_primary))
    })
}
