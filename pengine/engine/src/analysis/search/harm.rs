//! Tells which changes may cost data or services. They are never offered, unless an expectation itself asks for what they do.

use std::collections::BTreeSet;

use super::dependencies::{ends_without_primary, stops_under_another};
use super::ties::{Ties, below, ids_in, is_device};
use super::{Act, Aim, Course, Step};
use crate::agent::DRBD_CONSTRAINT;
use crate::agent::{Need, has_need, is_state_attribute};
use crate::analysis::explain::{Change, Condition, Measure, ValueList};
use crate::analysis::record::Entry;
use crate::analysis::wanted::condition_of_cleanup;
use crate::cib::names_in;
use crate::cib::{ConfiguredResource, ElementRef, KnownOption, is_instance, is_true, parse_integer};
use crate::model::Role;

/// Why a change is dangerous.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
#[non_exhaustive]
pub enum Danger {
    /// A service could start although a lost node isn't fenced.
    NoFencing,
    /// A partition without quorum could run services.
    NoQuorum,
    /// There would be more primaries.
    SecondPrimary,
    /// A service could run twice.
    SecondInstance,
    /// A service would no longer depend on its storage.
    NoStorage,
    /// A service would run without the primary that it needs.
    NoPrimary,
    /// A node could be promoted although its data may be old.
    OutdatedData,
    /// The cluster would no longer look after a service.
    Neglect,
    /// A node would be fenced.
    Fencing,
    /// An unrelated service would lose its room, and stop.
    Displacement,
}

/// The gravest danger of a measure that leads to this course.
pub(super) fn danger(ties: &Ties<'_>, measure: &Measure, course: &Course) -> Option<Danger> {
    measure.steps().iter().filter_map(|step| of_step(ties, step)).min().or_else(|| of_course(ties, course))
}

fn of_step(ties: &Ties<'_>, step: &Measure) -> Option<Danger> {
    match step {
        Measure::SetOption { name, value } => of_option(KnownOption::named(name)?.name, value),
        Measure::SetDefault { name, value } => of_meta(ties, None, name, Some(value)),
        Measure::SetMeta { resource, name, value } => of_meta(ties, ties.resource(resource), name, Some(value)),
        Measure::SetValue { owner, list: ValueList::Meta, name, value } => {
            of_meta(ties, Some(ties.resource(owner)?), name, value.as_deref())
        }
        Measure::SetValue { list: ValueList::Own, name, value: Some(value), .. }
            if matches!((name.as_str(), value.as_str()), ("on-fail", "ignore" | "block") | ("enabled", "false")) =>
        {
            Some(Danger::Neglect)
        }
        // After a failed stop, only fencing makes sure that the service is down.
        Measure::SetValue { owner, list: ValueList::Own, name, value }
            if name == "on-fail" && value.as_deref() != Some("fence") =>
        {
            let is_stop = |op: ElementRef<'_>| op.id() == Some(owner) && op.attr("name") == Some("stop");
            below(ties.cib, "resources").any(is_stop).then_some(Danger::SecondInstance)
        }
        Measure::SetValue { owner, list: ValueList::Own, name, value } => {
            let has_it = |constraint: &&ElementRef<'_>| constraint.descendants().any(|part| part.id() == Some(owner));
            let constraint = *ties.constraints.iter().find(has_it)?;
            if matches!(constraint.attr(name), Some("Promoted" | "Master"))
                && (&**name, value.as_deref()) == ("with-rsc-role", Some("Unpromoted"))
            {
                let wants_distance = ties.aims.iter().any(|aim| matches!(aim, Aim::Together { is_wanted: false, .. }));
                return (!wants_distance).then_some(Danger::NoPrimary);
            }
            let is_correction = constraint
                .attr(name)
                .is_some_and(|old| names_in(constraint).any(|name| name == old) && ties.resource(old).is_none());
            of_constraint(ties, constraint)
                .filter(|_| !is_correction && !tightens(constraint, name, value.as_deref().unwrap_or_default()))
        }
        Measure::Change { change: Change::Remove { constraint } } => {
            of_constraint(ties, *ties.constraints.iter().find(|known| known.id() == Some(constraint))?)
        }
        Measure::SetTransient { name, .. } if name.starts_with("master-") => Some(Danger::OutdatedData),
        Measure::SetTransient { name, .. } | Measure::SetValue { name, .. } if is_agent_state(ties, name) => {
            Some(Danger::OutdatedData)
        }
        _ => None,
    }
}

/// Whether an agent keeps the state of a replication in a node attribute.
fn is_agent_state(ties: &Ties<'_>, name: &str) -> bool {
    ties.resources
        .iter()
        .any(|&at| ConfiguredResource::of(at).agent().zip(at.id()).is_some_and(|(agent, id)| is_state_attribute(agent, id, name)))
}

fn of_option(name: &str, value: &str) -> Option<Danger> {
    match (name, is_true(value)) {
        ("fencing-enabled" | "startup-fencing", false) => Some(Danger::NoFencing),
        ("no-quorum-policy", _) if value.eq_ignore_ascii_case("ignore") => Some(Danger::NoQuorum),
        ("fence-remote-without-quorum", true) => Some(Danger::NoQuorum),
        ("enable-startup-probes", false) => Some(Danger::SecondInstance),
        ("maintenance-mode", true) | ("stop-removed-resources", false) => Some(Danger::Neglect),
        _ => None,
    }
}

/// The danger of a new value of a meta-attribute, of a resource or of all.
fn of_meta(ties: &Ties<'_>, resource: Option<ElementRef<'_>>, name: &str, value: Option<&str>) -> Option<Danger> {
    let meta = |name: &str| ConfiguredResource::of(resource?).value("meta_attributes", name);
    let old = meta(name);
    let is_asked_twice = || resource.is_some_and(|resource| ids_in(resource).any(|id| asked_nodes(ties, id, false) > 1));
    let is_unique = || meta("globally-unique").is_some_and(is_true);
    let is_more_than_one = || value.and_then(parse_integer).is_none_or(|count| count > 1);
    match (name, value.unwrap_or_default()) {
        ("requires", "nothing") => Some(Danger::NoQuorum),
        ("requires", "quorum") | ("provides", "") => Some(Danger::NoFencing),
        ("requires", "fencing") if ties.cluster.unfencing => Some(Danger::NoFencing),
        ("target-role", "Stopped") if resource.is_some_and(is_device) => Some(Danger::NoFencing),
        ("promotable", value) if old.is_some_and(is_true) && !is_true(value) => Some(Danger::NoPrimary),
        // The cluster would forget that the service may still run.
        ("failure-timeout", _) if value.is_some() && has_failed_stop(ties, resource) => Some(Danger::SecondInstance),
        ("is-managed", "false") | ("maintenance", "true") => Some(Danger::Neglect),
        ("multiple-active", "block") | ("globally-unique", "true") => Some(Danger::SecondInstance),
        ("clone-node-max", _) if value.is_some() && is_more_than_one() && !is_unique() => Some(Danger::SecondInstance),
        ("clone-max", _) if old == Some("1") && is_more_than_one() && !is_asked_twice() => Some(Danger::SecondInstance),
        ("promoted-max" | "promoted-node-max", _) if value.is_some() && is_more_than_one() => {
            let is_asked = resource.is_some_and(|resource| ids_in(resource).any(|id| asked_nodes(ties, id, true) > 1));
            (!is_asked).then_some(Danger::SecondPrimary)
        }
        ("ordered" | "collocated", "false") if resource.is_some_and(|at| at.name() == "group" && has_storage(at)) => {
            Some(Danger::NoStorage)
        }
        _ => None,
    }
}

/// Whether the stop of anything in a resource has failed, or that of any resource.
fn has_failed_stop(ties: &Ties<'_>, resource: Option<ElementRef<'_>>) -> bool {
    let failed = Entry::all_below(ties.cib.root()).filter(|entry| entry.operation() == "stop" && entry.has_failed());
    let mut failed = failed.filter_map(|entry| entry.element().parent()?.id());
    failed.any(|name| resource.is_none_or(|resource| ids_in(resource).any(|id| is_instance(name, id))))
}

/// Whether a course starts an instance again whose agent refuses that if it was the primary. No CIB shows whether it was.
pub(super) fn may_start_former_primary(ties: &Ties<'_>, course: &Course) -> bool {
    let was_stopped = |step: &Step| {
        let stops = Entry::all_below(ties.cib.root()).filter(|entry| entry.operation() == "stop").map(|entry| entry.element());
        let mut here = stops.filter(|stop| stop.attr("on_node") == Some(&step.node)).filter_map(|stop| stop.parent()?.id());
        here.any(|name| is_instance(name, &step.subject))
    };
    let mut starts = course.steps.iter().filter(|step| step.act == Act::Start && !ties.course.steps.contains(step));
    starts.any(|step| condition_of_cleanup(ties.cluster, &step.subject) == Condition::DataRepaired && was_stopped(step))
}

/// The danger of removing or loosening a constraint.
fn of_constraint(ties: &Ties<'_>, constraint: ElementRef<'_>) -> Option<Danger> {
    let named: Vec<ElementRef<'_>> = names_in(constraint).filter_map(|name| ties.resource(name)).collect();
    let within: BTreeSet<&str> = named.iter().flat_map(|resource| ids_in(*resource)).collect();
    let has_both = |one: &String, other: &String| within.contains(one.as_str()) && within.contains(other.as_str());
    let is_asked = ties.aims.iter().any(|aim| match (aim, constraint.name()) {
        (Aim::Together { resource, other, is_wanted: false }, "rsc_colocation") => has_both(resource, other),
        (Aim::Order { first: (_, first), then: (_, then) }, "rsc_order") => has_both(first, then),
        _ => false,
    });
    match constraint.name() {
        "rsc_ticket" => Some(Danger::SecondInstance),
        "rsc_location" => constraint.id()?.starts_with(DRBD_CONSTRAINT).then_some(Danger::OutdatedData),
        _ => (!is_asked && ties_to_storage(ties, constraint)).then_some(Danger::NoStorage),
    }
}

/// Whether a constraint makes something wait for storage or follow it, or keeps it with storage that it waits for.
fn ties_to_storage(ties: &Ties<'_>, constraint: ElementRef<'_>) -> bool {
    let is_storage = |name: &str| ties.resource(name).is_some_and(has_storage);
    let is_needed = |constraint: ElementRef<'_>, end| match constraint.attr(end) {
        Some(name) => is_storage(name),
        None => names_in(constraint).any(is_storage),
    };
    let tops = |constraint: ElementRef<'_>| -> BTreeSet<_> {
        let resources = names_in(constraint).filter_map(|name| ties.resource(name));
        resources
            .filter_map(|resource| resource.ancestry().take_while(|at| at.name() != "resources").last())
            .map(ElementRef::element_id)
            .collect()
    };
    let is_ordered = || {
        let mut orders = ties.constraints.iter().filter(|&&order| order.name() == "rsc_order" && is_needed(order, "first"));
        orders.any(|&order| tops(constraint).is_subset(&tops(order)))
    };
    match (constraint.name(), constraint.attr("score").unwrap_or("INFINITY")) {
        ("rsc_order", _) => is_needed(constraint, "first"),
        (_, score) if score.starts_with('-') => false,
        (_, score) => (score.ends_with("INFINITY") && is_needed(constraint, "with-rsc")) || is_ordered(),
    }
}

/// Whether a new value of an attribute keeps all that a constraint demands.
fn tightens(constraint: ElementRef<'_>, name: &str, value: &str) -> bool {
    constraint.name() != "rsc_location"
        && matches!(
            (name, value),
            ("influence", _)
                | ("score", "INFINITY")
                | ("kind", "Mandatory")
                | ("symmetrical" | "sequential" | "require-all", "true")
                | ("with-rsc-role", "Promoted")
                | ("rsc-role", "Started")
                | ("first-action", "promote")
                | ("then-action", "start")
                | ("loss-policy", "stop" | "fence")
        )
}

fn has_storage(resource: ElementRef<'_>) -> bool {
    let primitives = resource.descendants().filter(|at| at.name() == "primitive");
    primitives.filter_map(|at| ConfiguredResource::of(at).agent()).any(|agent| has_need(agent, Need::Storage))
}

/// On how many nodes the expectations want a primitive, or its promoted role.
fn asked_nodes(ties: &Ties<'_>, primitive: &str, only_promoted: bool) -> usize {
    let nodes = ties.aims.iter().filter_map(|aim| match aim {
        Aim::Place { resource, node, is_promoted, is_wanted: true } if *is_promoted || !only_promoted => {
            ids_in(ties.resource(resource)?).any(|id| id == primitive).then_some(node)
        }
        _ => None,
    });
    nodes.collect::<BTreeSet<_>>().len()
}

/// What the course after a change has of harm, and that without it has not.
fn of_course(ties: &Ties<'_>, course: &Course) -> Option<Danger> {
    let old = ties.course;
    let primaries = |course: &Course, name: &str| {
        course.places.get(name).into_iter().flatten().filter(|(_, role)| **role == Role::Promoted).count()
    };
    let has_more_primaries =
        |name: &String| primaries(course, name) > primaries(old, name).max(asked_nodes(ties, name, true)).max(1);
    let is_new = |step: &&Step| !old.steps.contains(step);
    // The agent has seen the data there, and has not offered the node.
    let is_unoffered = |step: &Step| {
        let node = ties.cluster.node_named(&step.node).map(|node| &ties.cluster[node]);
        let score = node.and_then(|node| node.attribute(&format!("master-{}", step.subject)));
        old.first_places.get(&step.subject).is_some_and(|places| places.contains_key(&step.node))
            && score.is_none_or(|score| score.starts_with('-'))
    };
    let runs = |course: &Course, name: &str| course.places.get(name).is_some_and(|places| !places.is_empty());
    let is_lost_device = |name: &String| {
        ties.resource(name).is_some_and(is_device) && runs(old, name) && !runs(course, name) && !ties.may_go_down(name)
    };
    let is_only_demoted =
        |name: &String| primaries(old, name) > 0 && primaries(course, name) == 0 && runs(course, name) && !ties.may_go_down(name);
    let is_displaced = |name: &String| ties.is_bystander(name) && runs(old, name) && !runs(course, name);
    let pulls_storage = |course: &Course| stops_under_another(ties, course, |name| ties.resource(name).is_some_and(has_storage));
    let mut new_steps = course.steps.iter().filter(is_new);
    if course.places.keys().any(has_more_primaries) {
        Some(Danger::SecondPrimary)
    } else if !course.unfenced.is_subset(&old.unfenced) || old.places.keys().any(is_lost_device) {
        Some(Danger::NoFencing)
    } else if pulls_storage(course) && !pulls_storage(old) {
        Some(Danger::NoStorage)
    } else if old.places.keys().any(is_only_demoted) || (ends_without_primary(ties, course) && !ends_without_primary(ties, old)) {
        Some(Danger::NoPrimary)
    } else if ties.cluster.counts_capacities() && course.places.keys().any(is_displaced) {
        Some(Danger::Displacement)
    } else {
        new_steps.find_map(|step| match step.act {
            Act::Promote if is_unoffered(step) => Some(Danger::OutdatedData),
            Act::Fence if !ties.aims.contains(&Aim::Fenced(step.node.clone())) && !old.unfenced.contains(&step.node) => {
                // A lost node has to be fenced anyway.
                ties.cluster.node_named(&step.node).is_some_and(|node| ties.cluster[node].online).then_some(Danger::Fencing)
            }
            _ => None,
        })
    }
}
