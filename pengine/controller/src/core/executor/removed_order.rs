//! Orders the stops of resources that were removed while they ran, for example in maintenance.
//!
//! Their groups and constraints are gone, so the core notes their order when they are removed, and later stops them one at a time.
//! Without such a note, their histories say which one started last. Their timeouts are gone, too, so each gets a long one.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use pengine::careful::{Plan, PlanStep, Precedence, StepWork};
use pengine::cib::ElementRef;
use pengine::record::Entry;

use super::independence::BusyResource;
use crate::core::Draft;
use crate::core::configurator::removal::{configured_primitives, missing_primitives};
use crate::core::context::Context;
use crate::core::document::base_name;
use crate::core::{Document, SharedChange};

/// The least timeout for ending a removed resource, in milliseconds. A stop that times out gets its node fenced.
const TIMEOUT_MS: u32 = 600_000;

/// Notes the order of stops, if the next configuration lacks a primitive that runs.
pub(in crate::core) fn note_stop_order(context: &mut Context, next: &Draft) {
    if context.present_instances_of(&missing_primitives(context, next)).is_empty() {
        return;
    }
    let configured = configured_primitives(context.document.cib());
    let active = context.active_in(context.document.cib());
    let active: BTreeSet<&str> = active.iter().map(|primitive| base_name(&primitive.name)).collect();
    // The present configuration lacks what an earlier change has removed, so keep the earlier order.
    let earlier = context.shared.stop_order.iter().filter(|_| active.iter().any(|id| !configured.contains(id)));
    let earlier: Vec<String> = earlier.filter(|id| active.contains(id.as_str())).cloned().collect();
    let mut known: BTreeSet<String> = earlier.iter().cloned().collect();
    let mut order = pengine::careful::stop_order(context.document.cib(), &context.engine_settings());
    order.retain(|id| known.insert(id.clone()));
    order.extend(earlier);
    context.share(SharedChange::StopOrder(order));
}

/// The part of a plan that may begin, and the orderings that it needs.
pub(super) fn in_order(
    plan: Plan,
    document: &Document,
    noted: &[String],
    busy: &BTreeSet<BusyResource<'_>>,
) -> (Plan, Vec<Precedence>) {
    if plan.steps.iter().all(|step| ended_by(step).is_none()) {
        return (plan, Vec::new());
    }
    let mut plan = after_running_stops(plan, document, busy);
    extend_timeouts(&mut plan, document);
    let orderings = stops_in_order(&plan, document, noted);
    (plan, orderings)
}

fn extend_timeouts(plan: &mut Plan, document: &Document) {
    let configured = document.primitives();
    for step in plan.steps.iter_mut().filter(|step| ended_by(step).is_some_and(|place| !configured.have(place.resource))) {
        if let StepWork::Call(call) = &mut step.work {
            call.extend_timeout(TIMEOUT_MS);
        }
    }
}

/// Makes removed resources stop one at a time, in the noted order. Those without a note follow, the last started first.
fn stops_in_order(plan: &Plan, document: &Document, noted: &[String]) -> Vec<Precedence> {
    let ranks: BTreeMap<&str, _> = noted.iter().enumerate().map(|(rank, id)| (id.as_str(), Reverse(rank))).collect();
    let actions = plan.steps.iter().enumerate();
    let ending = actions.filter_map(|(index, action)| Some((ended_by(action)?, index, action)));
    let configured = document.primitives();
    let histories = document.histories_of(&ending.clone().map(|(place, ..)| place.resource).collect());
    let histories = histories.filter_map(|(node, history)| Some((BusyResource { resource: history.id()?, node }, history)));
    let starts: BTreeMap<_, _> = histories
        .filter(|(place, _)| !configured.have(place.resource))
        .map(|(place, history)| ((place.node, base_name(place.resource)), moment_of_start(history)))
        .collect();
    let mut in_order: BTreeMap<_, Vec<(usize, &PlanStep)>> = BTreeMap::new();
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

/// A plan that stops no removed resource while an agent still works on one.
fn after_running_stops(plan: Plan, document: &Document, busy: &BTreeSet<BusyResource<'_>>) -> Plan {
    let configured = document.primitives();
    let is_busy = busy.iter().any(|busy| !configured.have(busy.resource));
    let has_to_wait = |place: BusyResource<'_>| is_busy && !configured.have(place.resource);
    plan.without(|step| ended_by(step).is_some_and(has_to_wait))
}

/// The primitive that an agent stops or demotes in this step.
fn ended_by(step: &PlanStep) -> Option<BusyResource<'_>> {
    let (instance, node) = step.place().filter(|_| step.verb.takes_down())?;
    Some(BusyResource { resource: base_name(instance), node })
}

/// When a primitive was started or probed: the second, the transition, and the action. The members of a group get their action numbers
/// in the group's order.
fn moment_of_start(history: ElementRef<'_>) -> Option<[i64; 3]> {
    let moment = |entry: Entry<'_>| {
        let (transition, action) = entry.planned_as()?;
        Some([entry.changed_at()?, transition, action])
    };
    Entry::all_in(history).filter(|entry| entry.interval_ms() == 0).filter_map(moment).max()
}
