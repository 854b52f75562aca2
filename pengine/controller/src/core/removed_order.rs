//! Orders the stops of resources that were removed while they ran, for example in maintenance.
//!
//! Their groups and constraints are gone, but their histories still say in which order they started. So the cluster stops them one
//! at a time, the last one first. Their timeouts are gone, too, so each gets a long one.

use std::collections::{BTreeMap, BTreeSet};

use pengine::cib::ElementRef;
use pengine::transition::{GraphAction, Transition};

use super::Document;
use super::document::base_name;
use super::independence::{BusyResource, without_actions};
use super::precedence::Precedence;

/// The least timeout for ending a removed resource, in milliseconds. A stop that times out gets its node fenced.
const TIMEOUT_MS: u32 = 600_000;

/// The part of a transition that may begin, and the orderings that it needs.
pub(super) fn in_order(
    transition: Transition,
    document: &Document,
    busy: &BTreeSet<BusyResource<'_>>,
) -> (Transition, Vec<Precedence>) {
    let mut transition = after_running_stops(transition, document, busy);
    extend_timeouts(&mut transition, document);
    let orderings = stops_in_order(&transition, document);
    (transition, orderings)
}

fn extend_timeouts(transition: &mut Transition, document: &Document) {
    let configured = document.primitives();
    let actions = transition.synapses.iter_mut().map(|synapse| &mut synapse.action);
    let ending = actions.filter(|action| ended_by(action).is_some_and(|place| !configured.have(place.resource)));
    for (name, value) in ending.filter_map(|action| action.details.as_mut()).flat_map(|details| &mut details.attributes) {
        if &**name == "CRM_meta_timeout" && value.parse().is_ok_and(|timeout_ms: u32| timeout_ms < TIMEOUT_MS) {
            *value = TIMEOUT_MS.to_string().into();
        }
    }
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
            in_order.entry((*start, resource, node)).or_default().push((index, action));
        }
    }
    let neighbours = in_order.values().zip(in_order.values().skip(1));
    let mut orderings = Vec::new();
    for (earlier, later) in neighbours {
        orderings.extend(later.iter().flat_map(|(_, first)| earlier.iter().map(|&(index, _)| (first.id, index))));
    }
    orderings
}

/// A transition that stops no removed resource while an agent still works on one.
fn after_running_stops(transition: Transition, document: &Document, busy: &BTreeSet<BusyResource<'_>>) -> Transition {
    let configured = document.primitives();
    let is_busy = busy.iter().any(|busy| !configured.have(busy.resource));
    let has_to_wait = |place: BusyResource<'_>| is_busy && !configured.have(place.resource);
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
