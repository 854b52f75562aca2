//! Sets the node attributes that agents would set. A simulated agent only succeeds, so nothing would be promoted without this.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashMap;

use super::premises::{Assumption, Premises, has_live_state};
use super::services::{leaves, promotable_clone};
use crate::agent::{AfterStop, AgentAttribute};
use crate::analysis::record::StatusSection;
use crate::analysis::simulate::Event;
use crate::cib::{Cib, ElementRef};
use crate::model::{Cluster, NodeId, ResourceId, SchedulerState, parameters};
use crate::read::history::matching::base_name;
use crate::transition::{ActionWork, ExecutableAction};

/// The attributes that matter for decisions, by the configured ids of the primitives that set them.
#[derive(Debug, Default)]
pub(super) struct Agents(FxHashMap<String, Vec<Setter>>);

#[derive(Debug)]
struct Setter {
    attribute: AgentAttribute,
    /// Only this instance of a unique clone sets it.
    instance: Option<String>,
    /// The values that the nodes had in the input, by their names.
    known: FxHashMap<String, String>,
    /// The nodes whose value the caller has given.
    given: BTreeSet<String>,
    /// A node without a known value gets the usual one. A running cluster gets no promotion score that its agents haven't set.
    may_guess: bool,
    /// A constraint reads it, so it may concern any resource.
    is_shared: bool,
    /// In a guest, the agent sets it for the host.
    is_for_host: bool,
}

/// The new values of attributes, by node and name. Each says also whether it is shared.
#[derive(Debug, Default)]
pub(super) struct Updates<'a>(BTreeMap<(NodeId, &'a str), (Option<&'a str>, bool)>);

impl Agents {
    /// Finds the agents of a cluster that set attributes, and what is only assumed about them.
    pub fn of(run: &mut SchedulerState<'_>, premises: &Premises) -> (Self, Vec<Assumption>) {
        let read = attributes_in_rules(run.cib);
        let mut instances: BTreeMap<String, Vec<ResourceId>> = BTreeMap::new();
        leaves(&run.cluster).for_each(|leaf| instances.entry(run[leaf].xml_id.clone()).or_default().push(leaf));
        let (mut agents, mut scored, mut guessed) = (Self::default(), Vec::new(), BTreeSet::new());
        for (id, instances) in instances {
            let Some(&first) = instances.first() else { continue };
            let is_new = instances.iter().all(|&leaf| run[leaf].active_on.is_empty());
            let attributes = read_attributes(run, first, &read);
            let cluster = &run.cluster;
            let setter = |attribute: AgentAttribute| {
                let is_shared = read.contains(attribute.name.as_str());
                Setter { is_shared, ..Setter::new(cluster, first, attribute, premises) }
            };
            let is_guess = |setter: &Setter| is_new && setter.known.len() < cluster.node_order.len();
            let mut setters: Vec<Setter> = attributes.into_iter().map(setter).collect();
            let guesses = setters.iter().filter(|setter| is_guess(setter));
            guessed.extend(guesses.map(|setter| (setter.attribute.name.clone(), setter.attribute.started.clone())));
            if promotable_clone(cluster, first).is_some() {
                let own = |&leaf: &ResourceId| cluster[leaf].unique.then(|| cluster[leaf].id.clone());
                let owners: BTreeSet<Option<String>> = instances.iter().map(own).collect();
                let score = |instance: Option<String>| {
                    let attribute = AgentAttribute::promotion_score(instance.as_ref().unwrap_or(&id));
                    Setter { instance, may_guess: is_new, ..setter(attribute) }
                };
                let scores: Vec<Setter> = owners.into_iter().map(score).collect();
                scored.extend(scores.iter().any(is_guess).then(|| id.clone()));
                setters.extend(scores);
            }
            if !setters.is_empty() {
                agents.0.insert(id, setters);
            }
        }
        let unset = if has_live_state(run.cib) { Vec::new() } else { agents.unset(&run.cluster, read) };
        let assumptions = [
            (!scored.is_empty()).then_some(Assumption::PromotionScores(scored)),
            (!guessed.is_empty()).then(|| Assumption::AgentAttributes(guessed.into_iter().collect())),
            (!unset.is_empty()).then_some(Assumption::UnsetAttributes(unset)),
        ];
        (agents, assumptions.into_iter().flatten().collect())
    }

    /// Those of some attributes that no node has and no agent sets.
    fn unset(&self, cluster: &Cluster, mut names: BTreeSet<&str>) -> Vec<String> {
        for setter in self.0.values().flatten() {
            names.remove(setter.attribute.name.as_str());
        }
        let is_unset =
            |name: &&str| !name.starts_with('#') && cluster.nodes.iter().all(|(_, node)| node.attribute(name).is_none());
        names.into_iter().filter(is_unset).map(str::to_owned).collect()
    }

    /// What the agents set in a transition. `cluster` is the model that it was planned with.
    pub fn updates(&self, cluster: &Cluster, events: &[Event]) -> Updates<'_> {
        let mut updates = BTreeMap::new();
        if self.0.is_empty() {
            return Updates(updates);
        }
        for (at, event) in events.iter().enumerate() {
            let Event::Resource { name, operation, node, .. } = event else { continue };
            let has_failed = matches!(events.get(at + 1), Some(Event::Pretended { .. }));
            let Some(node) = cluster.node_named(node).filter(|_| !has_failed) else { continue };
            for (setter, node, value) in self.values_after(cluster, name, operation, node) {
                updates.insert((node, setter.attribute.name.as_str()), (value, setter.is_shared));
            }
        }
        // A guest that has restarted has lost what the model knows of it.
        updates.retain(|&(node, name), (value, _)| cluster[node].is_remote_kind() || cluster[node].attribute(name) != *value);
        Updates(updates)
    }

    /// Whether an action changes an attribute at once. That interrupts the transition.
    pub fn interrupt(&self, cluster: &Cluster, action: &ExecutableAction) -> bool {
        let (ActionWork::Agent(_), Some(leaf), Some(node)) = (&action.work, action.resource, action.node) else { return false };
        let mut values = self.values_after(cluster, &cluster[leaf].id, cluster.tasks.name(action.task), node);
        values.any(|(Setter { attribute, .. }, node, value)| {
            !attribute.is_dampened && cluster[node].attribute(&attribute.name) != value
        })
    }

    /// What an operation of an instance sets, and for which node.
    fn values_after(
        &self,
        cluster: &Cluster,
        instance: &str,
        operation: &str,
        node: NodeId,
    ) -> impl Iterator<Item = (&Setter, NodeId, Option<&str>)> {
        let setters = self.0.get(base_name(instance)).into_iter().flatten();
        setters.filter(move |setter| setter.instance.as_ref().is_none_or(|own| own == instance)).filter_map(move |setter| {
            let host = cluster.launcher_of(node).filter(|_| setter.is_for_host).and_then(|launcher| cluster[launcher].assigned);
            let node = host.unwrap_or(node);
            Some((setter, node, setter.value_after(operation, &cluster[node].name)?))
        })
    }
}

impl Setter {
    fn new(cluster: &Cluster, leaf: ResourceId, attribute: AgentAttribute, premises: &Premises) -> Self {
        let nodes = || cluster.node_order.iter().map(|&node| &cluster[node]);
        let known = nodes().filter_map(|node| Some((node.name.clone(), node.attribute(&attribute.name)?.to_owned()))).collect();
        let given = nodes().filter(|node| premises.gives(&node.name, &attribute.name)).map(|node| node.name.clone()).collect();
        let is_for_host = cluster[leaf].meta("container-attribute-target") == Some("host");
        Self { attribute, instance: None, known, given, may_guess: true, is_shared: false, is_for_host }
    }

    /// The value after an operation, or that there is none. Nothing if the operation doesn't change it.
    fn value_after(&self, operation: &str, node: &str) -> Option<Option<&str>> {
        let AgentAttribute { started, is_measured, promoted, stopped, .. } = &self.attribute;
        let known = self.known.get(node).map(String::as_str);
        if self.given.contains(node) {
            return known.map(Some);
        }
        match operation {
            "start" | "migrate_from" | "demote" => {
                // What a node has had in another role says nothing about this one.
                let is_of_other_role =
                    |value: &str| Some(value) == *promoted || matches!(stopped, AfterStop::Becomes(off) if off == value);
                let measured = known.filter(|value| *is_measured && !is_of_other_role(value));
                measured.or(self.may_guess.then_some(started.as_str())).map(Some)
            }
            "promote" => promoted.map(Some),
            "stop" | "migrate_to" => stopped.value(),
            _ => None,
        }
    }
}

impl Updates<'_> {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether they may concern other resources than those that make them.
    pub fn are_shared(&self) -> bool {
        self.0.values().any(|&(_, is_shared)| is_shared)
    }

    pub fn write(self, cib: &mut Cib, cluster: &Cluster) {
        if self.is_empty() {
            return;
        }
        let mut section = StatusSection::new(cib, false);
        for ((node, name), (value, _)) in self.0 {
            let Ok(state) = section.node_state(&cluster[node].name, Some(&cluster[node].id)) else { continue };
            // The input may have the attribute under another id than we would give it.
            if cluster[node].attribute(name).is_some() {
                section.remove_transient_attributes(state, |other| other == name);
            }
            if let Some(value) = value {
                section.set_transient_attribute(state, name, value);
            }
        }
        section.finish();
    }
}

/// The attributes that a primitive's agent sets, as far as anybody reads them.
fn read_attributes(run: &mut SchedulerState<'_>, leaf: ResourceId, read: &BTreeSet<&str>) -> Vec<AgentAttribute> {
    if read.is_empty() || run[leaf].meta("class") != Some("ocf") {
        return Vec::new();
    }
    let values = parameters(run, leaf, None);
    let (agent, is_promotable) = (run[leaf].meta("type").unwrap_or_default(), run.cluster.is_promotable(leaf));
    let mut attributes = AgentAttribute::of_agent(agent, &run[leaf].xml_id, is_promotable, &values);
    attributes.retain(|attribute| read.contains(attribute.name.as_str()));
    attributes
}

/// The node attributes that rules and colocations read.
fn attributes_in_rules(cib: &Cib) -> BTreeSet<&str> {
    let elements = cib.root().children_named("configuration").flat_map(ElementRef::descendants);
    let names = elements.filter_map(|element| match element.name() {
        "expression" => element.attr("attribute"),
        "rule" => element.attr("score-attribute"),
        "rsc_colocation" => element.attr("node-attribute"),
        _ => None,
    });
    names.collect()
}
