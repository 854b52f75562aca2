//! Finds the part of a plan that can start while agents are still running.
//!
//! A decision that is made while a resource starts can't know how that ends. So it leaves out this resource, and everything
//! that the configuration connects to it, directly or through others. The rest of the plan doesn't wait, unless it needs the
//! room that such a resource is to give up (NODE-68).

use std::collections::BTreeSet;

use pengine::careful::{AgentInput, Plan, PlanStep, Verb};
use pengine::cib::{ElementRef, TieGraph, TieKind, resources_share_capacity};
use pengine::record::{configured_remotes, guest_of, is_made_for};
use pengine::{Cib, base_name};

use crate::core::Operation;

/// A resource that an agent is working on, with its node.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct BusyResource<'a> {
    /// The resource's name in histories.
    pub resource: &'a str,
    /// The node's name.
    pub node: &'a str,
}

/// The bundles and launchers, for which the scheduler makes primitives that the configuration doesn't name.
struct Owners<'c>(Vec<ElementRef<'c>>);

impl<'c> Owners<'c> {
    fn of(cib: &'c Cib) -> Self {
        let tops = cib.section("resources").into_iter().flat_map(ElementRef::children);
        let resources = tops.flat_map(|top| top.children_named("primitive").chain([top]));
        Self(resources.filter(|resource| resource.name() == "bundle" || guest_of(*resource).is_some()).collect())
    }

    /// The id that stands for a primitive in the configuration.
    fn id_for(&self, primitive: &'c str) -> &'c str {
        self.0.iter().find(|owner| is_made_for(primitive, **owner)).and_then(|owner| owner.id()).unwrap_or(primitive)
    }
}

/// The part of a plan that doesn't depend on running agents.
#[must_use]
pub fn independent_part(mut plan: Plan, cib: &Cib, busy: &BTreeSet<BusyResource<'_>>) -> Plan {
    if busy.is_empty() {
        return plan;
    }
    let busy_nodes: BTreeSet<&str> = busy.iter().map(|busy| busy.node).collect();
    let owners = Owners::of(cib);
    let mut busy_ids = Vec::new();
    for BusyResource { resource, node } in busy {
        if !plan.go_on_without_start(base_name(resource), node) {
            busy_ids.push(owners.id_for(base_name(resource)));
        }
    }
    let connected = TieGraph::of(cib.root(), TieKind::affects_plans).reach(busy_ids);
    // A connection has the name of its node. It waits for the work on that node, and that work waits for it.
    let busy_resources: BTreeSet<&str> = busy.iter().map(|busy| busy.resource).collect();
    let remotes: BTreeSet<String> = configured_remotes(cib.root()).into_iter().map(|remote| remote.name).collect();
    let is_connecting = |node: &str| remotes.contains(node) && busy_resources.contains(node);
    let disconnects = |step: &PlanStep| {
        (step.verb == Verb::Migrate || step.verb == Verb::Stop)
            && step.call().is_some_and(AgentInput::is_connection)
            && busy_nodes.contains(step.primitive())
    };
    let is_dependent = |step: &PlanStep| match step.instance {
        Some(_) if step.node().is_some_and(is_connecting) || disconnects(step) => true,
        Some(_) => connected.contains(owners.id_for(step.primitive())),
        None => step.verb == Verb::Shutdown && step.node().is_some_and(|node| busy_nodes.contains(node)),
    };
    let mut left_out = plan.with_dependents(is_dependent);
    left_out.extend(waiting_for_probes(&plan, cib, &left_out));
    plan.without_waiting(&left_out)
}

/// The numbers of the steps that have to wait for the probes among some steps (NODE-37).
fn waiting_for_probes(plan: &Plan, cib: &Cib, steps: &BTreeSet<u32>) -> Vec<u32> {
    let probes = plan.steps.iter().filter(|step| step.is_probe() && steps.contains(&step.id));
    let probes: BTreeSet<u32> = probes.map(|probe| probe.id).collect();
    if probes.is_empty() {
        return Vec::new();
    }
    let orderings = plan.orderings(cib).into_iter().filter(|(first, _)| probes.contains(first));
    orderings.filter_map(|(_, then)| Some(plan.steps.get(then)?.id)).collect()
}

/// Leaves out the arrivals on nodes where a running agent takes room that the plan hasn't counted.
pub fn without_uncounted_room<'o>(plan: Plan, cib: &Cib, running: impl Iterator<Item = &'o Operation>) -> Plan {
    let is_planned = |operation: &Operation| {
        plan.steps
            .iter()
            .any(|step| step.instance() == Some(&operation.resource) && step.destination() == operation.destination())
    };
    let nodes = BTreeSet::from_iter(running.filter_map(|operation| match operation.destination() {
        Some(target) => (!is_planned(operation)).then_some(target),
        None => (operation.action == "start" && !operation.is_recorded_as_pending()).then_some(operation.node.as_str()),
    }));
    if nodes.is_empty() || !resources_share_capacity(cib) {
        return plan;
    }
    plan.without(|step| step.destination().is_some_and(|node| nodes.contains(node)))
}
