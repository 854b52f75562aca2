//! Orders the stops of resources that were removed while they ran, for example in maintenance.
//!
//! Their groups and constraints are gone, but their histories still say in which order they started. So each node stops them one
//! at a time, the last one first.

use std::collections::{BTreeMap, BTreeSet};

use pengine::cib::ElementRef;
use pengine::transition::{GraphAction, Transition};

use super::Document;
use super::document::base_name;
use super::independence::{BusyResource, without_actions};
use super::precedence::Precedence;

/// The part of a transition that may begin, and the orderings that it needs.
pub(super) fn in_order(
    transition: Transition,
    document: &Document,
    busy: &BTreeSet<BusyResource<'_>>,
) -> (Transition, Vec<Precedence>) {
    let transition = after_running_stops(transition, document, busy);
    let orderings = stops_in_order(&transition, document);
    (transition, orderings)
}

/// Makes each removed resource wait for the stop of the one that started after it.
fn stops_in_order(transition: &Transition, document: &Document) -> Vec<Precedence> {
    let actions = transition.synapses.iter().map(|synapse| &synapse.action).enumerate();
    let ending = actions.filter_map(|(index, action)| Some((ended_by(action)?, index, action)));
    let configured = document.primitives();
    let histories =
        document.histories().filter_map(|(node, history)| Some((BusyResource { resource: history.id()?, node }, history)));
    let starts: BTreeMap<_, _> = histories
        .filter(|(place, _)| !configured.have(place.resource))
        .map(|(place, history)| ((place.node, base_name(place.resource)), moment_of_start(history)))
        .collect();
    let mut in_order: BTreeMap<_, Vec<(usize, &GraphAction)>> = BTreeMap::new();
    for (BusyResource { resource, node }, index, action) in ending {
        if let Some(start) = starts.get(&(node, resource)) {
            in_order.entry((node, *start, resource)).or_default().push((index, action));
        }
    }
    let neighbours = in_order.iter().zip(in_order.iter().skip(1)).filter(|((earlier, _), (later, _))| earlier.0 == later.0);
    let mut orderings = Vec::new();
    for ((_, earlier), (_, later)) in neighbours {
        orderings.extend(later.iter().flat_map(|(_, first)| earlier.iter().map(|&(index, _)| (first.id, index))));
    }
    orderings
}

/// A transition that stops no removed resource on a node where an agent still works on one.
fn after_running_stops(transition: Transition, document: &Document, busy: &BTreeSet<BusyResource<'_>>) -> Transition {
    let configured = document.primitives();
    let nodes: BTreeSet<&str> = busy.iter().filter(|busy| !configured.have(busy.resource)).map(|busy| busy.node).collect();
    let has_to_wait = |place: BusyResource<'_>| nodes.contains(place.node) && !configured.have(place.resource);
    without_actions(transition, |action| ended_by(action).is_some_and(has_to_wait))
}

/// The primitive that an agent stops or demotes by this action.
fn ended_by(action: &GraphAction) -> Option<BusyResource<'_>> {
    let resource = action.resource("id").filter(|_| matches!(action.attribute("operation"), Some("stop" | "demote")))?;
    Some(BusyResource { resource: base_name(resource), node: action.attribute("on_node")? })
}

/// When a primitive was started or probed: the second, the transition, and the action. The members of a group get their action numbers
/// in the group's order.
fn moment_of_start(history: ElementRef<'_>) -> Option<[i64; 3]> {
    let moment = |entry: ElementRef<'_>| {
        let mut key = entry.attr("transition-key")?.split(':').map(str::parse);
        let (action, transition) = (key.next()?.ok()?, key.next()?.ok()?);
        Some([entry.attr("last-rc-change")?.parse().ok()?, transition, action])
    };
    history.children().filter(|entry| entry.attr("interval") == Some("0")).filter_map(moment).max()
}
