//! Orders the stops of resources that were removed while they ran, for example in maintenance.
//!
//! Their groups and constraints are gone, so the core notes their order when they are removed, and later stops them one at a time.
//! Without such a note, their histories say which one started last. Their timeouts are gone, too, so each gets a long one.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use pengine::cib::{ElementId, ElementRef};
use pengine::petgraph::algo::toposort;
use pengine::transition::precautions::Precedence;
use pengine::transition::{Action, GraphAction, Transition, Work};
use pengine::{Cib, Settings, schedule};

use super::change::{Editor, set_option};
use super::document::base_name;
use super::independence::{BusyResource, without_actions};
use super::removal::configured_primitives;
use super::{Core, Document, SharedChange};

/// The least timeout for ending a removed resource, in milliseconds. A stop that times out gets its node fenced.
const TIMEOUT_MS: u32 = 600_000;

impl Core {
    /// Notes the order of stops, if the next configuration lacks a primitive that runs.
    pub(super) fn note_stop_order(&mut self, next: &Cib) {
        let (configured, kept) = (configured_primitives(self.document.cib()), configured_primitives(next));
        if configured.is_subset(&kept) {
            return;
        }
        let active = self.active_in(self.document.cib());
        let active: BTreeSet<&str> = active.iter().map(|primitive| base_name(&primitive.name)).collect();
        if !configured.difference(&kept).any(|id| active.contains(id)) {
            return;
        }
        // The present configuration lacks what an earlier change has removed, so keep the earlier order.
        let earlier = self.shared.stop_order.iter().filter(|_| !active.is_subset(&configured));
        let earlier: Vec<String> = earlier.filter(|id| active.contains(id.as_str())).cloned().collect();
        let mut known: BTreeSet<String> = earlier.iter().cloned().collect();
        let mut order = stop_order(self.document.cib(), &self.engine_settings());
        order.retain(|id| known.insert(id.clone()));
        order.extend(earlier);
        self.share(SharedChange::StopOrder(order));
    }
}

/// The primitives in an order in which the cluster could stop all of them, if it managed all.
fn stop_order(cib: &Cib, settings: &Settings) -> Vec<String> {
    let is_switch = |pair: &ElementRef<'_>| {
        pair.name() == "nvpair" && matches!(pair.attr("name"), Some("maintenance-mode" | "maintenance" | "is-managed"))
    };
    let switches: Vec<ElementId> = cib.root().descendants().filter(is_switch).map(ElementRef::element_id).collect();
    let mut stopping = cib.clone();
    switches.into_iter().for_each(|switch| stopping.tree_mut().remove(switch));
    set_option(&mut Editor::new(&mut stopping), "stop-all-resources", Some("true"), None);
    let Ok(stopping) = Cib::parse(stopping.to_xml()) else { return Vec::new() };
    let graph = schedule(&stopping, settings).transition().to_graph();
    let stopped = |index| match graph.node_weight(index)? {
        Action::Work(Work::Stop { resource, .. }) => Some(base_name(resource).to_owned()),
        _ => None,
    };
    toposort(&graph, None).unwrap_or_default().into_iter().filter_map(stopped).collect()
}

/// The part of a transition that may begin, and the orderings that it needs.
pub(super) fn in_order(
    transition: Transition,
    document: &Document,
    noted: &[String],
    busy: &BTreeSet<BusyResource<'_>>,
) -> (Transition, Vec<Precedence>) {
    let mut transition = after_running_stops(transition, document, busy);
    extend_timeouts(&mut transition, document);
    let orderings = stops_in_order(&transition, document, noted);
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

/// Makes removed resources stop one at a time, in the noted order. Those without a note follow, the last started first.
fn stops_in_order(transition: &Transition, document: &Document, noted: &[String]) -> Vec<Precedence> {
    let ranks: BTreeMap<&str, _> = noted.iter().enumerate().map(|(rank, id)| (id.as_str(), Reverse(rank))).collect();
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
            in_order.entry((ranks.get(resource), *start, resource, node)).or_default().push((index, action));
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
