//! Where a controller of ours is more careful than the transition. An audit has to foresee that.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use super::{ElementKind, GraphAction, Transition};

/// The number of an action, and the index of the synapse that waits for it.
pub type Precedence = (u32, usize);

/// The instances that are demoted and started again, and not promoted, each with its node.
///
/// If an ordering restarts a primary, the scheduler may leave the promotion to its next plan.
#[must_use]
pub fn restarted_primaries(transition: &Transition) -> BTreeSet<(&str, &str)> {
    let places = |operation: &str| -> BTreeSet<(&str, &str)> {
        let actions = transition.synapses.iter().map(|synapse| &synapse.action);
        actions.filter(|action| action.attribute("operation") == Some(operation)).filter_map(place).collect()
    };
    let demoted = places("demote");
    if demoted.is_empty() { demoted } else { &(&demoted & &places("start")) - &places("promote") }
}

/// The numbers of the monitors that expect one of the [`restarted_primaries`] to be promoted. They would report a failure of a
/// healthy instance.
#[must_use]
pub fn premature_monitors(transition: &Transition) -> BTreeSet<u32> {
    let restarted = restarted_primaries(transition);
    let is_premature = |action: &&GraphAction| {
        place(action).is_some_and(|place| restarted.contains(&place))
            && action.interval_ms() > 0
            && action.detail("CRM_meta_op_target_rc") == Some("8")
    };
    transition.synapses.iter().map(|synapse| &synapse.action).filter(is_premature).map(|action| action.id).collect()
}

/// The instance and the node of a call of an agent.
fn place(action: &GraphAction) -> Option<(&str, &str)> {
    action.resource("id").zip(action.attribute("on_node")).filter(|_| action.kind == ElementKind::Resource)
}

/// Stops wait for fencing if the resource can start again only after it, because fencing may fail for a long time. A node that
/// leaves doesn't wait.
#[must_use]
pub fn fencing_before_stops(transition: &Transition) -> Vec<Precedence> {
    let actions = || transition.synapses.iter().map(|synapse| &synapse.action);
    let is_fencing = |action: &GraphAction| {
        action.attribute("operation") == Some("stonith") && action.detail("CRM_meta_stonith_action") != Some("on")
    };
    let fencing: Vec<u32> = actions().filter(|action| is_fencing(action)).map(|action| action.id).collect();
    if fencing.is_empty() {
        return Vec::new();
    }
    let after = with_dependents(transition, is_fencing);
    let before = with_inputs(&inputs(transition), &fencing);
    let later = actions().filter(|action| after.contains(&action.id));
    let later = later.filter(|action| matches!(action.attribute("operation"), Some("start" | "promote")));
    let come_back: BTreeSet<&str> = later.map(primitive).collect();
    let leaving = actions().filter(|action| action.attribute("operation") == Some("do_shutdown"));
    let leaving: BTreeSet<Option<&str>> = leaving.map(|action| action.attribute("on_node")).collect();
    let has_to_wait = |action: &GraphAction| {
        matches!(action.attribute("operation"), Some("stop" | "demote"))
            && come_back.contains(primitive(action))
            && !leaving.contains(&action.attribute("on_node"))
            && !after.contains(&action.id)
            && !before.contains(&action.id)
    };
    let waiting = actions().enumerate().filter(|(_, action)| has_to_wait(action));
    waiting.flat_map(|(at, _)| fencing.iter().map(move |&fencing| (fencing, at))).collect()
}

/// The inputs of each action, by its number.
#[must_use]
pub fn inputs(transition: &Transition) -> BTreeMap<u32, &[u32]> {
    transition.synapses.iter().map(|synapse| (synapse.action.id, synapse.inputs.as_slice())).collect()
}

/// The numbers of some actions and of all that they wait for.
#[must_use]
pub fn with_inputs(inputs: &BTreeMap<u32, &[u32]>, actions: &[u32]) -> BTreeSet<u32> {
    let mut waiting = actions.to_vec();
    let mut found = BTreeSet::new();
    while let Some(action) = waiting.pop() {
        if found.insert(action) {
            waiting.extend(inputs.get(&action).copied().unwrap_or_default());
        }
    }
    found
}

/// The numbers of the actions that match, and of all that wait for them.
pub fn with_dependents(transition: &Transition, holds: impl Fn(&GraphAction) -> bool) -> BTreeSet<u32> {
    let mut dependents: BTreeMap<u32, Vec<u32>> = BTreeMap::new();
    for synapse in &transition.synapses {
        for &input in &synapse.inputs {
            dependents.entry(input).or_default().push(synapse.action.id);
        }
    }
    let actions = transition.synapses.iter().map(|synapse| &synapse.action);
    let mut waiting: VecDeque<u32> = actions.filter(|action| holds(action)).map(|action| action.id).collect();
    let mut found = BTreeSet::new();
    while let Some(action) = waiting.pop_front() {
        if found.insert(action) {
            waiting.extend(dependents.remove(&action).unwrap_or_default());
        }
    }
    found
}

/// The name of an action's primitive, without the number of the instance.
#[must_use]
pub fn primitive(action: &GraphAction) -> &str {
    let name = action.resource("id").unwrap_or_default();
    name.split_once(':').map_or(name, |(name, _)| name)
}
