//! Old versions of Pacemaker recorded the instances of anonymous clones with their numbers. New results go into a history without a
//! number, so such an instance would never seem to stop.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::record::Entry;
use crate::cib::{Cib, ElementId, ElementRef};
use crate::model::{Role, Settings};
use crate::read::history::matching::base_name;
use crate::schedule::Snapshot;

/// Leaves each anonymous clone one history on each node, without a number. A node with several active instances stays as it is.
pub(super) fn drop_instance_numbers(cib: &mut Cib, settings: &Settings) {
    let is_numbered = |history: &ElementRef<'_>| history.id().is_some_and(|id| base_name(id) != id);
    if !lists(cib).flat_map(ElementRef::children).any(|history| is_numbered(&history)) {
        return;
    }
    let cluster = Snapshot::read(cib, settings).run.cluster;
    let instances =
        cluster.resources.iter().map(|(_, resource)| resource).filter(|at| !at.unique && at.id != at.xml_id && !at.removed);
    let anonymous: BTreeSet<&str> = instances.map(|instance| instance.xml_id.as_str()).collect();
    let mut alike: BTreeMap<(ElementId, &str), Vec<ElementRef<'_>>> = BTreeMap::new();
    for (list, history) in lists(cib).flat_map(|list| list.children().map(move |history| (list, history))) {
        if let Some(name) = history.id().map(base_name).filter(|name| anonymous.contains(name)) {
            alike.entry((list.element_id(), name)).or_default().push(history);
        }
    }
    let (mut renamed, mut removed) = (Vec::new(), Vec::new());
    for ((_, name), mut histories) in alike.into_iter().filter(|(_, histories)| histories.iter().any(is_numbered)) {
        histories.sort_by_key(|&history| is_stopped(history));
        let Some((kept, others)) = histories.split_first().filter(|(_, others)| others.iter().all(|&other| is_stopped(other)))
        else {
            continue;
        };
        removed.extend(others.iter().map(|other| other.element_id()));
        for (element, attribute) in kept.descendants().flat_map(|element| ["id", "operation_key"].map(|name| (element, name))) {
            if let Some(rest) = element.attr(attribute).and_then(|value| value.strip_prefix(kept.id()?)) {
                renamed.push((element.element_id(), attribute, format!("{name}{rest}")));
            }
        }
    }
    removed.into_iter().for_each(|history| cib.tree_mut().remove(history));
    renamed.into_iter().for_each(|(element, attribute, value)| cib.tree_mut().set(element, attribute, &value));
}

fn lists(cib: &Cib) -> impl Iterator<Item = ElementRef<'_>> {
    let states = cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"));
    states.filter_map(|state| state.child("lrm")?.child("lrm_resources"))
}

fn is_stopped(history: ElementRef<'_>) -> bool {
    let last = Entry::all_in(history).max_by_key(Entry::call);
    last.is_none_or(|last| last.is_successful("stop") || last.is_probe() && last.reported_role() == Some(Role::Stopped))
}
