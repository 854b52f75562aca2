//! Finds the primitives that a change of the configuration asks something of.
//!
//! The history can't tell that: it says only that a restart is due, not for which change, and nothing for a failed stop.

use std::collections::{BTreeMap, BTreeSet};

use pengine::cib::ElementRef;
use pengine::cib::edit::pairs_named;
use pengine::{Cib, Objection, Settings, Snapshot, schedule};

use super::document::base_name;

/// What the configuration asks of a primitive.
#[derive(Debug, PartialEq, Eq)]
struct Orders<'c> {
    parameters: BTreeSet<(Option<&'c str>, Option<&'c str>)>,
    is_told_to_stop: bool,
}

/// The primitives that the cluster leaves alone or that are `blocked`, and that get other parameters, target roles or bans.
pub(super) fn with_new_orders<'c>(
    before: &Cib,
    after: &'c Cib,
    mut blocked: BTreeSet<&'c str>,
    settings: &Settings,
) -> Vec<String> {
    let banned = |cib: &Cib| -> BTreeSet<(String, String)> {
        let left_alone = if blocked.is_empty() { Vec::new() } else { schedule(cib, settings).left_alone() };
        left_alone.into_iter().filter(|at| at.objections.contains(&Objection::Ban)).map(|at| (at.resource, at.node)).collect()
    };
    let (was_banned, is_banned) = (banned(before), banned(after));
    let mut found: BTreeSet<&str> = is_banned.difference(&was_banned).map(|(primitive, _)| primitive.as_str()).collect();
    let status = Snapshot::read(after, settings).status();
    let (before, after) = (by_id(before), by_id(after));
    let changed = |id: &str| orders(&before, id).zip(orders(&after, id));
    blocked.retain(|id| {
        changed(id).is_some_and(|(old, new)| old.parameters != new.parameters || (new.is_told_to_stop && !old.is_told_to_stop))
    });
    let idle = status.primitives().into_iter().filter(|at| !at.managed && at.nodes.is_empty()).map(|at| base_name(&at.name));
    found.extend(idle.filter(|id| changed(id).is_some_and(|(old, new)| old.is_told_to_stop && !new.is_told_to_stop)));
    found.extend(blocked);
    found.into_iter().map(str::to_owned).collect()
}

fn by_id(cib: &Cib) -> BTreeMap<&str, ElementRef<'_>> {
    let elements = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    elements.filter_map(|element| Some((element.id()?, element))).collect()
}

fn orders<'c>(elements: &BTreeMap<&str, ElementRef<'c>>, primitive: &str) -> Option<Orders<'c>> {
    let element = *elements.get(primitive)?;
    let referred = |from: ElementRef<'c>, attribute: &str| elements.get(from.attr(attribute)?).copied();
    let resolved = |at: ElementRef<'c>| referred(at, "id-ref").unwrap_or(at);
    let owners = || std::iter::successors(Some(element), |at| at.parent()).chain(referred(element, "template"));
    let sets = owners().flat_map(|owner| owner.children_named("instance_attributes")).map(resolved);
    let pairs = sets.flat_map(|set| set.children_named("nvpair")).map(resolved);
    let mut roles = owners().flat_map(|owner| pairs_named(owner, "meta_attributes", "target-role"));
    Some(Orders {
        parameters: pairs.map(|pair| (pair.attr("name"), pair.attr("value"))).collect(),
        is_told_to_stop: roles.any(|pair| pair.attr("value").is_some_and(|role| role.eq_ignore_ascii_case("Stopped"))),
    })
}
