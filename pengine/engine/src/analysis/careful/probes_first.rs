//! Orders probes and other steps, so that nothing is decided on the guess that an unprobed resource is stopped.

use std::collections::{BTreeMap, BTreeSet};

use super::{Plan, PlanStep, Precedence, Verb, node_states};
use crate::cib::{Cib, ElementRef, Score, TieGraph, TieKind};
use crate::model::{Cluster, Places};

/// All orderings that concern probes.
pub(super) fn orderings(plan: &Plan, cib: &Cib) -> Vec<Precedence> {
    if !plan.steps.iter().any(PlanStep::is_probe) {
        return Vec::new();
    }
    let stops_first = stops_before_probes(plan);
    let probes_first = probes_before_stops(plan, &stops_first);
    [probes_before_promotions(plan), stops_first, probes_first, probes_before_demotions(plan, cib)].concat()
}

/// Promotions and shutdowns wait for probes. After a daemon has come back, something may be active or promoted on its node
/// without anybody knowing. The same holds for a remote node that is being connected. A promotion doesn't wait for a probe that
/// itself waits for a promotion.
fn probes_before_promotions(plan: &Plan) -> Vec<Precedence> {
    let mut of_primitives: BTreeMap<&str, Vec<u32>> = BTreeMap::new();
    let mut of_nodes: BTreeMap<&str, Vec<u32>> = BTreeMap::new();
    let later = plan.with_dependents(|step| step.verb == Verb::Promote);
    for probe in plan.steps.iter().filter(|step| step.is_probe()) {
        of_nodes.entry(probe.node().unwrap_or_default()).or_default().push(probe.id);
        let is_unawaited = |node| plan.unawaited_remotes.get(probe.primitive()).is_some_and(|nodes| nodes.contains(node));
        if probe.inputs.is_empty() || !(later.contains(&probe.id) || probe.node().is_some_and(is_unawaited)) {
            of_primitives.entry(probe.primitive()).or_default().push(probe.id);
        }
    }
    let probes = |step: &PlanStep| match step.verb {
        Verb::Promote => of_primitives.get(step.primitive()),
        Verb::Shutdown => of_nodes.get(step.node()?),
        _ => None,
    };
    let waiting = plan.steps.iter().enumerate().filter_map(|(index, step)| Some((index, probes(step)?)));
    waiting.flat_map(|(index, probes)| probes.iter().map(move |&probe| (probe, index))).collect()
}

/// The remote nodes on which a promotable primitive may not run, or to which a connection has just failed to start. The attempts to
/// reach a node can go on for ever, and must not leave a service without its primary.
pub(super) fn unawaited_remotes(cib: &Cib, cluster: &Cluster) -> Places {
    let mut found = Places::new();
    if !cluster.has_remote_nodes {
        return found;
    }
    let attributes =
        node_states(cib).flat_map(|state| state.children_named("transient_attributes")).flat_map(ElementRef::descendants);
    let failed_starts: BTreeSet<&str> =
        attributes.filter_map(|pair| pair.attr("name")?.strip_prefix("last-failure-")?.strip_suffix("#start_0")).collect();
    for (clone, resource) in cluster.resources.iter().filter(|(_, resource)| resource.promotable && resource.is_clone()) {
        let is_banned = |node| cluster.allowed[clone].score(node).is_none_or(Score::is_negative);
        let remotes = cluster.node_order.iter().copied().filter(|&node| cluster[node].is_remote_kind());
        let unawaited = remotes.filter(|&node| is_banned(node) || failed_starts.contains(cluster[node].name.as_str()));
        let names: BTreeSet<String> = unawaited.map(|node| cluster[node].name.clone()).collect();
        for leaf in resource.children.first().into_iter().flat_map(|&instance| cluster.leaves(instance)) {
            found.insert(cluster[leaf].xml_id.clone(), names.clone());
        }
    }
    found
}

/// Demotions wait for the probes of connected resources on their nodes. A resource that is found there has to stop first.
fn probes_before_demotions(plan: &Plan, cib: &Cib) -> Vec<Precedence> {
    let is_demotion = |step: &PlanStep| step.verb == Verb::Demote && step.call().is_some();
    let demotions: Vec<(usize, &PlanStep)> = plan.steps.iter().enumerate().filter(|(_, step)| is_demotion(step)).collect();
    if demotions.is_empty() {
        return Vec::new();
    }
    let connected =
        TieGraph::of(cib.root(), TieKind::affects_plans).reach(demotions.iter().map(|(_, demotion)| demotion.primitive()));
    let later = plan.with_dependents(|step| is_demotion(step) || step.verb == Verb::Promote);
    let mut probes: BTreeMap<Option<&str>, Vec<u32>> = BTreeMap::new();
    for probe in plan.steps.iter().filter(|step| step.is_probe() && !later.contains(&step.id)) {
        probes.entry(probe.node()).or_default().extend(connected.contains(probe.primitive()).then_some(probe.id));
    }
    let waiting = demotions.into_iter().filter_map(|(index, demotion)| Some((index, probes.get(&demotion.node())?)));
    waiting.flat_map(|(index, probes)| probes.iter().map(move |&probe| (probe, index))).collect()
}

/// Probes wait for stops of other resources with the same agent on the same node. Otherwise a probe could find the instance
/// that is still stopping, for example after a resource was renamed.
fn stops_before_probes(plan: &Plan) -> Vec<Precedence> {
    let free = || plan.steps.iter().enumerate().filter(|(_, step)| step.inputs.is_empty());
    // What starts again is still configured, and may have to stop only because the probed resource seems to be stopped.
    let starting: BTreeSet<&str> = plan.steps_of(Verb::Start).map(PlanStep::primitive).collect();
    let mut stops: BTreeMap<_, Vec<&PlanStep>> = BTreeMap::new();
    for (_, stop) in free().filter(|(_, step)| step.verb == Verb::Stop && !starting.contains(step.primitive())) {
        stops.entry(agent_on_node(stop)).or_default().push(stop);
    }
    let probes = free().filter(|(_, step)| step.is_probe());
    let waiting = probes.filter_map(|(index, probe)| Some((index, probe, stops.get(&agent_on_node(probe))?)));
    let others = waiting.flat_map(|(index, probe, stops)| {
        stops.iter().filter(move |stop| stop.primitive() != probe.primitive()).map(move |stop| (stop.id, index))
    });
    others.collect()
}

/// Stops wait for probes if the stopped resource must start again after the probed one. If the probe finds that one running,
/// nothing has to stop. Probes that wait for stops or promotions don't count.
fn probes_before_stops(plan: &Plan, stops_first: &[Precedence]) -> Vec<Precedence> {
    let mut stops: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (index, step) in plan.steps.iter().enumerate().filter(|(_, step)| step.verb.takes_down()) {
        stops.entry(step.primitive()).or_default().push(index);
    }
    if stops.is_empty() {
        return Vec::new();
    }
    let late: BTreeSet<u32> = stops_first.iter().filter_map(|&(_, index)| Some(plan.steps.get(index)?.id)).collect();
    let later = plan.with_dependents(|step| step.verb.takes_down() || step.verb == Verb::Promote || late.contains(&step.id));
    let earlier = plan.steps.iter().filter(|step| step.is_probe() && !later.contains(&step.id));
    let probes: BTreeMap<u32, &str> = earlier.map(|step| (step.id, step.primitive())).collect();
    if probes.is_empty() {
        return Vec::new();
    }
    let mut starts: BTreeMap<&str, Vec<u32>> = BTreeMap::new();
    for step in plan.steps.iter().filter(|step| step.verb.brings_up() && stops.contains_key(step.primitive())) {
        starts.entry(step.primitive()).or_default().push(step.id);
    }
    let inputs = plan.inputs();
    let mut waiting = Vec::new();
    for (name, starts) in starts {
        let others = inputs.reach(&starts).into_iter().filter(|step| probes.get(step).is_some_and(|probed| *probed != name));
        waiting.extend(others.flat_map(|probe| stops[name].iter().map(move |&index| (probe, index))));
    }
    waiting
}

/// The class, provider and type of an agent.
type Agent<'p> = (&'p str, Option<&'p str>, &'p str);

fn agent_on_node(step: &PlanStep) -> (Option<&str>, Option<Agent<'_>>) {
    (step.node(), step.call().map(|call| (call.class.as_str(), call.provider.as_deref(), call.kind.as_str())))
}
