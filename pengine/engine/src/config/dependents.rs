//! Refuses to remove a resource that another one needs. That one would stop, and then start without it.

use rustc_hash::FxHashSet;

use crate::cib::{EditableCib, ElementRef, HealthWords, Score, parse_bool};

/// Says which remaining resources need one that is `gone`. The constraints and groups in `redefined` don't count.
pub(super) fn problems(before: &EditableCib, gone: &FxHashSet<&str>, redefined: &FxHashSet<&str>) -> Vec<String> {
    let below = |section| before.section(section).into_iter().flat_map(ElementRef::descendants);
    let problem = |bond: ElementRef<'_>| {
        let id = bond.id().filter(|id| !redefined.contains(id))?;
        let mut stages = stages(bond).into_iter();
        let needed = stages.find_map(|stage| stage.into_iter().find(|name| gone.contains(name)))?;
        let dependent = stages.flatten().find(|name| !gone.contains(name))?;
        let remedy = match bond.name() {
            "group" => format!("define the group '{id}' without it"),
            _ => format!("remove the constraint '{id}'"),
        };
        Some(format!("'{dependent}' needs '{needed}'; remove both, or {remedy} if '{dependent}' can run alone"))
    };
    below("resources").chain(below("constraints")).filter_map(problem).collect()
}

/// The resources of a group or a mandatory constraint. Those of each stage need all before them.
fn stages(bond: ElementRef<'_>) -> Vec<Vec<&str>> {
    let score = bond.attr("score").and_then(|text| Score::parse(text, HealthWords::default()));
    let pair = |needed, dependent| [needed, dependent].into_iter().filter_map(|name| Some(vec![bond.attr(name)?]));
    let sets = || bond.children_named("resource_set");
    match bond.name() {
        "group" => bond.children_named("primitive").filter_map(ElementRef::id).map(|id| vec![id]).collect(),
        "rsc_order" if bond.attr("kind").map_or(score != Some(Score::ZERO), |kind| kind == "Mandatory") => {
            pair("first", "then").chain(sets().flat_map(stages_of_set)).collect()
        }
        "rsc_colocation" if score == Some(Score::INFINITY) => {
            let sets: Vec<ElementRef<'_>> = sets().collect();
            pair("with-rsc", "rsc").chain(sets.into_iter().rev().flat_map(stages_of_set)).collect()
        }
        _ => Vec::new(),
    }
}

fn stages_of_set(set: ElementRef<'_>) -> Vec<Vec<&str>> {
    let members = set.children_named("resource_ref").filter_map(ElementRef::id);
    if set.attr("sequential").and_then(parse_bool) == Some(false) {
        vec![members.collect()]
    } else {
        members.map(|id| vec![id]).collect()
    }
}
