//! The agents of a [`Rehearsal`](super::Rehearsal). They begin with what the CIB knows, and answer by their models.

use std::collections::{BTreeMap, BTreeSet};

use pengine::agent::{Activity, AgentAttribute, AgentModel, Instance, Reply};
use pengine::report::PendingState;
use pengine::report::document::{PrimitiveStatus, Role};

use super::Operation;
use super::attributes::newest_attribute;
use super::calls::agents::permanent_attribute;
use super::context::Context;
use super::document::base_name;

/// A primitive and a node.
pub(super) type Place = (String, String);

#[derive(Debug, Default)]
pub(super) struct RehearsedAgents {
    instances: BTreeMap<Place, Instance>,
    /// Where agents had finished a start at the beginning.
    started: BTreeSet<Place>,
    /// The values that attributes had at the beginning, by name and node. An attribute is read before its first change.
    first_values: BTreeMap<String, BTreeMap<String, String>>,
    /// The changes that the cluster hears of only when its transition has ended.
    pub dampened: Vec<Update>,
}

/// The change of a node attribute.
#[derive(Debug)]
pub(super) struct Update {
    pub node: String,
    pub name: String,
    pub value: Option<String>,
}

impl RehearsedAgents {
    /// Adds instances that were active at the beginning.
    pub fn learn(&mut self, active: Vec<PrimitiveStatus>) {
        let Self { instances, started, .. } = self;
        for instance in active {
            let found = Instance::found(if instance.role == Role::Promoted { Activity::Promoted } else { Activity::Running });
            // A failed instance that isn't blocked will stop anyway. A blocked one may well run.
            let activity = if instance.failed && !instance.blocked { Activity::Stopped } else { found.activity };
            for node in instance.nodes {
                let place = (base_name(&instance.name).to_owned(), node.name);
                started.extend((instance.pending != Some(PendingState::Starting)).then(|| place.clone()));
                instances.insert(place, Instance { activity, ..found });
            }
        }
    }

    /// Where something runs.
    pub fn active(&self) -> impl Iterator<Item = &Place> {
        self.instances.iter().filter(|(_, instance)| instance.activity != Activity::Stopped).map(|(place, _)| place)
    }

    pub fn is_active(&self, place: &Place) -> bool {
        self.instances.get(place).is_some_and(|instance| instance.activity != Activity::Stopped)
    }

    pub fn switch_off(&mut self, node: &str) {
        for (_, instance) in self.instances.iter_mut().filter(|((_, own), _)| own == node) {
            instance.activity = Activity::Stopped;
        }
    }

    pub fn answer(&mut self, operation: &Operation) -> Reply {
        let place = (base_name(&operation.resource).to_owned(), operation.node.clone());
        let same =
            self.instances.range((place.0.clone(), String::new())..).take_while(|((primitive, _), _)| *primitive == place.0);
        let has_peers = same.into_iter().any(|(other, peer)| *other != place && peer.activity != Activity::Stopped);
        let instance = self.instances.entry(place).or_default();
        // The cluster has seen it run, or it would not ask for this. It may have recovered from a failure.
        if matches!(operation.action.as_str(), "promote" | "demote" | "migrate_to") && instance.activity == Activity::Stopped {
            instance.activity = Activity::Running;
        }
        model_of(operation).answer(&operation.action, operation.is_probe(), instance, has_peers)
    }

    /// The attributes that the agent sets or removes at once if an operation succeeds.
    pub fn attributes(&mut self, context: &Context, operation: &Operation) -> Vec<Update> {
        let Some(activity) = Activity::after(&operation.action) else { return Vec::new() };
        let (primitive, node) = (base_name(&operation.resource), &operation.node);
        let mut changes = Vec::new();
        for attribute in model_of(operation).attributes {
            let AgentAttribute { name, .. } = &attribute;
            // What people have configured is not the agent's to change.
            if permanent_attribute(context.document.cib(), node, name).is_some() {
                continue;
            }
            let values = self.first_values.entry(name.clone()).or_insert_with(|| {
                let value = |node: &str| Some((node.to_owned(), newest_attribute(context, node, name)?.to_owned()));
                context.online_nodes().filter_map(value).collect()
            });
            let is_new = self.started.iter().all(|(own, _)| own != primitive);
            let is_unoffered = attribute.is_score() && self.started.contains(&(primitive.to_owned(), node.clone()));
            let guess = attribute.guess(is_new, values.values().map(String::as_str)).filter(|_| !is_unoffered);
            let value = attribute.value(activity, values.get(node).map(String::as_str), guess.as_deref());
            let update = value.map(|value| Update { node: node.clone(), name: name.clone(), value: value.map(str::to_owned) });
            if attribute.is_dampened { &mut self.dampened } else { &mut changes }.extend(update);
        }
        changes
    }
}

fn model_of(operation: &Operation) -> AgentModel {
    let parameters = operation.parameters.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    AgentModel::of(&operation.kind, &operation.resource, operation.meta("CRM_meta_promoted_max").is_some(), &parameters)
}
