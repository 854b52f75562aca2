//! Counts over the actions of a collective's parts (a collective is a group, clone or bundle). Orderings need them for every
//! relation to one of the parts, so they are updated step by step: counting all parts each time would take quadratic time.

use std::sync::Arc;

use rustc_hash::FxHashMap;
use smallvec::SmallVec;

use crate::model::{Cluster, NodeId, ResourceId, Task};

/// The flags of an action that orderings depend on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ActionFlags {
    /// The action need not be done.
    pub optional: bool,
    /// The action can be done.
    pub runnable: bool,
    /// The action is part of a live migration.
    pub migratable: bool,
}

/// Which nodes count when an instance on the same node is searched.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum PairingPhase {
    /// The nodes where instances are active.
    Current,
    /// The nodes that instances are assigned to.
    Next,
}

/// A collective's instances by node, to find many partners quickly.
#[derive(Debug, Clone)]
pub struct InstancesByNode {
    pub phase: PairingPhase,
    pub first_on: FxHashMap<NodeId, ResourceId>,
}

/// How many parts have an action, a required action, and a runnable action.
#[derive(Debug, Clone, Copy, Default)]
pub struct ActionCount {
    pub actions: usize,
    pub required: usize,
    pub runnable: usize,
}

impl ActionCount {
    pub fn add(&mut self, flags: ActionFlags) {
        self.actions += 1;
        self.required += usize::from(!flags.optional);
        self.runnable += usize::from(flags.runnable);
    }

    pub fn remove(&mut self, flags: ActionFlags) {
        self.actions -= 1;
        self.required -= usize::from(!flags.optional);
        self.runnable -= usize::from(flags.runnable);
    }
}

/// The flags of a part's newest action: over all nodes (`None`), and on each node.
pub type PartFlags = SmallVec<(Option<NodeId>, ActionFlags), 2>;

/// The counts of one collective for one task, by node; `None` is over all nodes.
#[derive(Debug, Clone, Default)]
pub struct TaskCounts {
    pub flags_by_part: FxHashMap<ResourceId, PartFlags>,
    pub counts: FxHashMap<Option<NodeId>, ActionCount>,
}

impl TaskCounts {
    /// Replaces a part's flags and updates the counts.
    pub fn replace(&mut self, part: ResourceId, new: PartFlags) {
        for (node, flags) in &new {
            self.counts.entry(*node).or_default().add(*flags);
        }
        for (node, flags) in self.flags_by_part.insert(part, new).unwrap_or_default() {
            self.counts.entry(node).or_default().remove(flags);
        }
    }
}

/// The counts of one collective.
#[derive(Debug, Clone, Default)]
pub struct CountsOfCollective {
    pub by_task: Vec<(Task, TaskCounts)>,
    /// Parts whose actions may have changed since the counts were updated.
    pub stale: Vec<ResourceId>,
}

/// The counts of all collectives that orderings asked for.
#[derive(Debug, Clone, Default)]
pub struct CollectiveCounts {
    pub by_collective: FxHashMap<ResourceId, CountsOfCollective>,
    /// The node that all parts of a collective are assigned to, once it was looked up.
    pub nodes: FxHashMap<ResourceId, Option<NodeId>>,
    /// The instances by node of collectives that others are paired with.
    pub partners: FxHashMap<(ResourceId, PairingPhase), Arc<InstancesByNode>>,
}

impl CollectiveCounts {
    /// Drops what depends on the node of a resource, because the resource lost it. Its node can't change in any other way while
    /// orderings are applied.
    pub fn note_unassigned(&mut self, cluster: &Cluster, resource: ResourceId) {
        if self.nodes.is_empty() && self.partners.is_empty() {
            return;
        }
        for collective in cluster.ancestry(resource) {
            self.nodes.remove(&collective);
            self.partners.remove(&(collective, PairingPhase::Next));
        }
    }

    /// Marks the counts that depend on a resource's actions as outdated.
    pub fn mark_outdated(&mut self, cluster: &Cluster, resource: ResourceId) {
        if self.by_collective.is_empty() {
            return;
        }
        for collective in cluster.ancestry(resource).skip(1) {
            if let Some(counts) = self.by_collective.get_mut(&collective)
                && counts.stale.last() != Some(&resource)
            {
                counts.stale.push(resource);
            }
        }
    }
}
