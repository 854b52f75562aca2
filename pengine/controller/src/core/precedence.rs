//! Orderings of actions that the transition itself doesn't have.

use std::collections::{BTreeMap, BTreeSet};

use pengine::Cib;
use pengine::transition::precautions::{Precedence, fencing_before_stops, inputs, primitive, with_dependents, with_inputs};
use pengine::transition::{ElementKind, GraphAction, Transition};

use super::independence::connected_to;

/// All additional orderings.
pub fn precedence(transition: &Transition) -> Vec<Precedence> {
    let stops_first = stops_before_probes(transition);
    let looks_first = probes_before_stops(transition, &stops_first);
    [probes_before_promotions(transition), stops_first, looks_first, fencing_before_stops(transition)].concat()
}

/// Promotions and shutdowns wait for probes. After a daemon has come back, something may be active or promoted on its node
/// without anybody knowing.
fn probes_before_promotions(transition: &Transition) -> Vec<Precedence> {
    let actions = || transition.synapses.iter().map(|synapse| &synapse.action).enumerate();
    let mut of_primitives: BTreeMap<&str, Vec<u32>> = BTreeMap::new();
    let mut of_nodes: BTreeMap<&str, Vec<u32>> = BTreeMap::new();
    for (at, probe) in actions().filter(|(_, action)| is_probe(action)) {
        of_nodes.entry(probe.attribute("on_node").unwrap_or_default()).or_default().push(probe.id);
        // A probe that waits for something may wait for the promotion.
        if transition.synapses[at].inputs.is_empty() {
            of_primitives.entry(primitive(probe)).or_default().push(probe.id);
        }
    }
    let probes = |action: &GraphAction| match action.attribute("operation")? {
        "promote" => of_primitives.get(primitive(action)),
        "do_shutdown" => of_nodes.get(action.attribute("on_node")?),
        _ => None,
    };
    let waiting = actions().filter_map(|(at, action)| Some((at, probes(action)?)));
    waiting.flat_map(|(at, probes)| probes.iter().map(move |&probe| (probe, at))).collect()
}

/// Demotions wait for the probes of connected resources on their nodes. A resource that is found there has to stop first.
pub(super) fn probes_before_demotions(transition: &Transition, cib: &Cib) -> Vec<Precedence> {
    let synapses = || transition.synapses.iter().enumerate();
    let is_demotion =
        |action: &GraphAction| action.kind == ElementKind::Resource && action.attribute("operation") == Some("demote");
    let demotions: Vec<_> = synapses().filter(|(_, synapse)| is_demotion(&synapse.action)).collect();
    if demotions.is_empty() || !synapses().any(|(_, synapse)| is_probe(&synapse.action)) {
        return Vec::new();
    }
    let connected = connected_to(cib, demotions.iter().map(|(_, demotion)| primitive(&demotion.action)));
    let later = with_dependents(transition, is_demotion);
    let mut probes: BTreeMap<Option<&str>, Vec<u32>> = BTreeMap::new();
    for probe in synapses().map(|(_, synapse)| &synapse.action).filter(|action| is_probe(action) && !later.contains(&action.id)) {
        probes.entry(probe.attribute("on_node")).or_default().extend(connected.contains(primitive(probe)).then_some(probe.id));
    }
    let waiting =
        demotions.into_iter().filter_map(|(at, demotion)| Some((at, probes.get(&demotion.action.attribute("on_node"))?)));
    waiting.flat_map(|(at, probes)| probes.iter().map(move |&probe| (probe, at))).collect()
}

/// Probes wait for stops of other resources with the same agent on the same node. Otherwise a probe could find the instance
/// that is still stopping, for example after a resource was renamed.
fn stops_before_probes(transition: &Transition) -> Vec<Precedence> {
    let free = || {
        let synapses = transition.synapses.iter().enumerate().filter(|(_, synapse)| synapse.inputs.is_empty());
        synapses.map(|(at, synapse)| (at, &synapse.action))
    };
    let actions = transition.synapses.iter().map(|synapse| &synapse.action);
    // What starts again is still configured, and may have to stop only because the probed resource seems to be stopped.
    let starting: BTreeSet<&str> =
        actions.filter(|action| action.attribute("operation") == Some("start")).map(primitive).collect();
    let is_final_stop =
        |action: &GraphAction| action.attribute("operation") == Some("stop") && !starting.contains(primitive(action));
    let mut stops: BTreeMap<_, Vec<&GraphAction>> = BTreeMap::new();
    for (_, stop) in free().filter(|(_, action)| is_final_stop(action)) {
        stops.entry(agent_on_node(stop)).or_default().push(stop);
    }
    let waiting = free()
        .filter(|(_, action)| is_probe(action))
        .filter_map(|(at, probe)| Some((at, probe, stops.get(&agent_on_node(probe))?)));
    let others = waiting.flat_map(|(at, probe, stops)| {
        stops.iter().filter(move |stop| primitive(stop) != primitive(probe)).map(move |stop| (stop.id, at))
    });
    others.collect()
}

/// Stops wait for probes if the stopped resource must start again after the probed one. If the probe finds that one running,
/// nothing has to stop. Probes that wait for stops don't count.
fn probes_before_stops(transition: &Transition, stops_first: &[Precedence]) -> Vec<Precedence> {
    let late: BTreeSet<usize> = stops_first.iter().map(|&(_, at)| at).collect();
    let synapses = || transition.synapses.iter().enumerate();
    let free = synapses().filter(|(at, synapse)| synapse.inputs.is_empty() && !late.contains(at));
    let probes: BTreeMap<u32, &str> =
        free.filter(|(_, synapse)| is_probe(&synapse.action)).map(|(_, at)| (at.action.id, primitive(&at.action))).collect();
    if probes.is_empty() {
        return Vec::new();
    }
    let named = |names: [&'static str; 2]| {
        synapses().filter(move |(_, at)| at.action.attribute("operation").is_some_and(|name| names.contains(&name)))
    };
    let mut stops: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (at, synapse) in named(["stop", "demote"]) {
        stops.entry(primitive(&synapse.action)).or_default().push(at);
    }
    let mut starts: BTreeMap<&str, Vec<u32>> = BTreeMap::new();
    for (_, synapse) in named(["start", "promote"]).filter(|(_, synapse)| stops.contains_key(primitive(&synapse.action))) {
        starts.entry(primitive(&synapse.action)).or_default().push(synapse.action.id);
    }
    let inputs = inputs(transition);
    let mut waiting = Vec::new();
    for (name, starts) in starts {
        let before = with_inputs(&inputs, &starts);
        let others = before.into_iter().filter(|action| probes.get(action).is_some_and(|probed| *probed != name));
        waiting.extend(others.flat_map(|probe| stops[name].iter().map(move |&at| (probe, at))));
    }
    waiting
}

pub(super) fn is_probe(action: &GraphAction) -> bool {
    action.attribute("operation") == Some("monitor") && action.interval_ms() == 0
}

/// The node, and the agent's class, provider and type.
fn agent_on_node(action: &GraphAction) -> [Option<&str>; 4] {
    [action.attribute("on_node"), action.resource("class"), action.resource("provider"), action.resource("type")]
}
