//! What the agents of a cluster do in an audit, by their models: they set node attributes, and refuse some starts.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashMap;

use super::premises::{Assumption, Premises, has_live_state};
use super::services::leaves;
use crate::agent::{Activity, AgentAttribute, AgentModel, DataLock, Instance, Reply};
use crate::analysis::readiness::{Gap, Unready};
use crate::analysis::record::StatusSection;
use crate::analysis::simulate::Event;
use crate::cib::{Cib, ElementRef, NameValues};
use crate::model::{Cluster, NodeId, ResourceId, Role, SchedulerState, Task, parameters};
use crate::read::history::matching::base_name;
use crate::transition::{ActionWork, ExecutableAction};

/// The agents that do more than succeed, by the configured ids of their primitives.
#[derive(Debug, Default)]
pub(super) struct Agents {
    /// Each change of an attribute interrupts the transition, even if no rule reads it.
    setters: FxHashMap<String, Vec<Setter>>,
    /// The agents that lock the data of a primary.
    locking: FxHashMap<String, AgentModel>,
    /// The starts that fail, because their nodes lack something.
    pub unready: BTreeMap<(String, String), Gap>,
}

/// The locks of these agents, by primitive and node.
#[derive(Debug, Clone, Default)]
pub(super) struct Locks(BTreeMap<(String, String), DataLock>);

#[derive(Debug)]
struct Setter {
    attribute: AgentAttribute,
    /// Only this instance of a unique clone sets it.
    instance: Option<String>,
    /// The values that the nodes have had, by their names.
    known: FxHashMap<String, String>,
    /// The nodes whose value the caller has given.
    given: BTreeSet<String>,
    /// The value for a node without a known one.
    guess: Option<String>,
    /// The nodes where the agent has run without setting a promotion score. They get no guess.
    unoffered: BTreeSet<String>,
    /// No instance was active in the input.
    is_new: bool,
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
            let mut setters = Vec::new();
            // The instances of an anonymous clone share their attributes.
            for &leaf in instances.iter().take(if run[first].unique { instances.len() } else { 1 }) {
                let (model, own) = (model_of(run, leaf, !read.is_empty()), run[leaf].unique.then(|| run[leaf].id.clone()));
                let matters = |attribute: &&AgentAttribute| attribute.is_score() || leaf == first;
                for attribute in model.attributes.iter().filter(matters) {
                    let (instance, is_shared) = (own.clone().filter(|_| attribute.is_score()), read.contains(&*attribute.name));
                    setters.push(Setter {
                        instance,
                        is_shared,
                        ..Setter::new(&run.cluster, &instances, attribute.clone(), premises)
                    });
                }
                agents.locking.extend(model.locks_data.then(|| (id.clone(), model)));
            }
            let guesses = setters.iter().filter(|setter| {
                setter.is_new
                    && (setter.is_shared || setter.attribute.is_score())
                    && setter.known.len() < run.cluster.node_order.len()
            });
            let (scores, others): (Vec<&AgentAttribute>, Vec<&AgentAttribute>) =
                guesses.map(|setter| &setter.attribute).partition(|attribute| attribute.is_score());
            guessed.extend(others.into_iter().map(|attribute| (attribute.name.clone(), attribute.started.clone())));
            scored.extend((!scores.is_empty()).then(|| id.clone()));
            if !setters.is_empty() {
                agents.setters.insert(id, setters);
            }
        }
        agents.unready = Unready::recorded(run).into_iter().map(|found| ((found.resource, found.node), found.gap)).collect();
        let unset = if has_live_state(run.cib) { Vec::new() } else { agents.unset(&run.cluster, read) };
        let assumptions = [
            (!scored.is_empty()).then_some(Assumption::PromotionScores(scored)),
            (!guessed.is_empty()).then(|| Assumption::AgentAttributes(guessed.into_iter().collect())),
            (!unset.is_empty()).then_some(Assumption::UnsetAttributes(unset)),
        ];
        (agents, assumptions.into_iter().flatten().collect())
    }

    /// Takes the values of a cluster at rest for known. From then on, a clone that was running in the input gets no promotion score that
    /// its agents haven't set.
    pub fn come_to_rest(&mut self, cluster: &Cluster) {
        for setter in self.setters.values_mut().flatten().filter(|setter| setter.attribute.is_score() && !setter.is_new) {
            setter.known.extend(values_of(cluster, &setter.attribute.name));
            setter.guess = None;
        }
    }

    /// The exit status with which an agent refuses an action, if it does.
    pub fn refusal(&self, cluster: &Cluster, action: &ExecutableAction, locks: &mut Locks) -> Option<i32> {
        let (ActionWork::Agent(call), Some(leaf), Some(node)) = (&action.work, action.resource, action.node) else { return None };
        let is_arrival = !self.unready.is_empty() && matches!(action.task, Task::Start | Task::MigrateFrom);
        if is_arrival && self.unready.contains_key(&(cluster[leaf].xml_id.clone(), cluster[node].name.clone())) {
            return Some(Gap::EXIT_STATUS);
        }
        let reply =
            self.answer(cluster, (&cluster[leaf].xml_id, node), cluster.tasks.name(action.task), call.interval == 0, locks)?;
        reply.reason().map(|_| reply.exit_status())
    }

    /// Follows the locks through operations that have succeeded.
    pub fn follow_locks(&self, cluster: &Cluster, events: &[Event], locks: &mut Locks) {
        for event in events {
            let Event::Resource { name, operation, node, .. } = event else { continue };
            cluster.node_named(node).and_then(|node| self.answer(cluster, (base_name(name), node), operation, false, locks));
        }
    }

    /// None for an agent that locks nothing, and so always succeeds.
    fn answer(
        &self,
        cluster: &Cluster,
        (primitive, node): (&str, NodeId),
        operation: &str,
        is_probe: bool,
        locks: &mut Locks,
    ) -> Option<Reply> {
        let model = self.locking.get(primitive)?;
        let is_peer =
            |other: ResourceId| cluster[other].xml_id == primitive && cluster[other].active_on.iter().any(|&own| own != node);
        let lock = locks.0.entry((primitive.to_owned(), cluster[node].name.clone())).or_default();
        // The plan knows what runs, so only the lock is followed here.
        let mut instance = Instance { activity: Activity::Running, lock: *lock };
        let reply = model.answer(operation, is_probe, &mut instance, leaves(cluster).any(is_peer));
        *lock = instance.lock;
        Some(reply)
    }

    /// The locks that the primaries of a cluster hold.
    pub fn locks_in(&self, cluster: &Cluster) -> Locks {
        let primaries = leaves(cluster).map(|leaf| &cluster[leaf]).filter(|instance| instance.role == Role::Promoted);
        let primaries = primaries.filter(|primary| self.locking.contains_key(&primary.xml_id));
        let places = primaries
            .flat_map(|primary| primary.active_on.iter().map(|&node| (primary.xml_id.clone(), cluster[node].name.clone())));
        Locks(places.map(|place| (place, DataLock::Held)).collect())
    }

    /// Those of some attributes that no node has and no agent sets.
    fn unset(&self, cluster: &Cluster, mut names: BTreeSet<&str>) -> Vec<String> {
        for setter in self.setters.values().flatten() {
            names.remove(setter.attribute.name.as_str());
        }
        let is_unset =
            |name: &&str| !name.starts_with('#') && cluster.nodes.iter().all(|(_, node)| node.attribute(name).is_none());
        names.into_iter().filter(is_unset).map(str::to_owned).collect()
    }

    /// What the agents set in a transition. `cluster` is the model that it was planned with.
    pub fn updates(&self, cluster: &Cluster, events: &[Event]) -> Updates<'_> {
        let mut updates = BTreeMap::new();
        if self.setters.is_empty() {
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
        let setters = self.setters.get(base_name(instance)).into_iter().flatten();
        setters.filter(move |setter| setter.instance.as_ref().is_none_or(|own| own == instance)).filter_map(move |setter| {
            let host = cluster.launcher_of(node).filter(|_| setter.is_for_host).and_then(|launcher| cluster[launcher].assigned);
            let node = host.unwrap_or(node);
            Some((setter, node, setter.value_after(operation, &cluster[node].name)?))
        })
    }
}

impl Setter {
    fn new(cluster: &Cluster, instances: &[ResourceId], attribute: AgentAttribute, premises: &Premises) -> Self {
        let known: FxHashMap<String, String> = values_of(cluster, &attribute.name).collect();
        let names = cluster.node_order.iter().map(|&node| &cluster[node].name);
        let given = names.filter(|node| premises.gives(node, &attribute.name)).cloned().collect();
        let is_starting = |leaf: ResourceId| cluster[leaf].pending.as_ref().is_some_and(|pending| pending.task == Task::Start);
        let active = instances.iter().filter(|&&leaf| !is_starting(leaf)).flat_map(|&leaf| &cluster[leaf].active_on);
        let active: BTreeSet<String> = active.map(|&node| cluster[node].name.clone()).collect();
        let is_new = active.is_empty();
        let is_for_host = instances.iter().any(|&leaf| cluster[leaf].meta("container-attribute-target") == Some("host"));
        let guess = attribute.guess(is_new, known.values().map(String::as_str));
        let unoffered = if attribute.is_score() { active } else { BTreeSet::new() };
        Self { attribute, instance: None, known, given, guess, unoffered, is_new, is_shared: false, is_for_host }
    }

    /// The value after an operation, or that there is none. Nothing if the operation doesn't change it.
    fn value_after(&self, operation: &str, node: &str) -> Option<Option<&str>> {
        let known = self.known.get(node).map(String::as_str);
        if self.given.contains(node) {
            return known.map(Some);
        }
        self.attribute.value(Activity::after(operation)?, known, self.guess.as_deref().filter(|_| !self.unoffered.contains(node)))
    }
}

/// The values of an attribute, each with its node.
fn values_of(cluster: &Cluster, name: &str) -> impl Iterator<Item = (String, String)> {
    let nodes = cluster.node_order.iter().map(|&node| &cluster[node]);
    nodes.filter_map(move |node| Some((node.name.clone(), node.attribute(name)?.to_owned())))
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

/// Parameters are costly to read, and matter only for attributes that a rule reads.
fn model_of(run: &mut SchedulerState<'_>, leaf: ResourceId, needs_parameters: bool) -> AgentModel {
    let is_ocf = run[leaf].meta("class") == Some("ocf");
    let values = (needs_parameters && is_ocf).then(|| parameters(run, leaf, None));
    let instance = if run[leaf].unique { &run[leaf].id } else { &run[leaf].xml_id };
    let agent = run[leaf].meta("type").filter(|_| is_ocf).unwrap_or_default();
    AgentModel::of(agent, instance, run.cluster.is_promotable(leaf), values.as_deref().unwrap_or(&NameValues::default()))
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
