//! What the next host of a remote node has to know.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::core::{Operation, StartedInstance};

/// What all nodes know about remote nodes beside the document.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct SharedRemotes {
    /// The instances that may be running, by node and name.
    instances: BTreeMap<String, BTreeMap<String, StartedInstance>>,
    /// The nodes that were connected again while they had such instances, and whose probes have not ended.
    probing: BTreeSet<String>,
    /// The monitors that have succeeded, by node and [`Operation::key`]. Some may have been cancelled, which the history shows.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) monitors: BTreeMap<String, BTreeMap<String, Operation>>,
    /// The last change of each instance's role that was commanded, by node and name. The history shows whether it is still pending.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) begun: BTreeMap<String, BTreeMap<String, BegunOperation>>,
    /// The probes with which hosts are to connect again after a crash of their daemons.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) reconnections: Vec<Operation>,
}

/// An operation that was commanded on a remote node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct BegunOperation {
    pub(crate) operation: Operation,
    /// When, in seconds since the epoch.
    pub(crate) at: i64,
}

/// A change of that.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum RemotesChange {
    /// An instance runs with these parameters, or has stopped.
    Instance {
        node: String,
        resource: String,
        instance: Option<StartedInstance>,
    },
    Probing {
        node: String,
        is_on: bool,
    },
    /// The reconnections have begun. Nodes before version 0.1.3 can't read this.
    Reconnecting,
    /// A monitor has succeeded. They can't read this either.
    Monitor(Box<Operation>),
    /// Nothing runs on a node any more.
    Forgotten {
        node: String,
    },
}

impl SharedRemotes {
    pub(crate) fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    pub(crate) fn instances_on<'s>(&'s self, node: &str) -> impl Iterator<Item = &'s StartedInstance> + use<'s> {
        self.instances.get(node).into_iter().flat_map(BTreeMap::values)
    }

    pub(crate) fn instance(&self, node: &str, resource: &str) -> Option<&StartedInstance> {
        self.instances.get(node)?.get(resource)
    }

    /// Takes the instances and operations on a node from the other side, unless some are known.
    pub(crate) fn add_instances_on(&mut self, node: &str, theirs: &Self) {
        if let Some(instances) = theirs.instances.get(node) {
            self.instances.entry(node.to_owned()).or_insert_with(|| instances.clone());
        }
        if let Some(monitors) = theirs.monitors.get(node) {
            self.monitors.entry(node.to_owned()).or_insert_with(|| monitors.clone());
        }
        if let Some(begun) = theirs.begun.get(node) {
            self.begun.entry(node.to_owned()).or_insert_with(|| begun.clone());
        }
    }

    pub(super) fn note_beginning(&mut self, operation: &Operation, at: i64) {
        let begun = BegunOperation { operation: operation.clone(), at };
        self.begun.entry(operation.node.clone()).or_default().insert(operation.resource.clone(), begun);
    }

    pub(crate) fn probing(&self) -> &BTreeSet<String> {
        &self.probing
    }

    pub(super) fn apply(&mut self, change: &RemotesChange) {
        match change {
            RemotesChange::Instance { node, resource, instance } => {
                let instances = self.instances.entry(node.clone()).or_default();
                instances.remove(resource);
                instances.extend(instance.clone().map(|instance| (resource.clone(), instance)));
                if let Some(monitors) = self.monitors.get_mut(node).filter(|_| instance.is_none()) {
                    monitors.retain(|_, monitor| monitor.resource != *resource);
                }
                if let Some(begun) = self.begun.get_mut(node).filter(|_| instance.is_none()) {
                    begun.remove(resource);
                }
            }
            RemotesChange::Monitor(monitor) => {
                self.monitors.entry(monitor.node.clone()).or_default().insert(monitor.key(), (**monitor).clone());
            }
            RemotesChange::Probing { node, is_on: true } => drop(self.probing.insert(node.clone())),
            RemotesChange::Probing { node, is_on: false } => drop(self.probing.remove(node)),
            RemotesChange::Reconnecting => self.reconnections.clear(),
            RemotesChange::Forgotten { node } => {
                self.instances.remove(node);
                self.monitors.remove(node);
                self.begun.remove(node);
                self.probing.remove(node);
            }
        }
    }
}
