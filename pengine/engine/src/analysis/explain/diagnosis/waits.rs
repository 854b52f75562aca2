//! What the planned actions of a resource wait for.

use std::collections::BTreeSet;

use rustc_hash::FxHashSet;

use crate::analysis::blocked::{BlockedChange, Blocker};
use crate::analysis::careful::{Policy, starts_of_group};
use crate::analysis::fencing::callers;
use crate::cib::is_true;
use crate::model::{ActionId, ActionKey, NodeId, ResourceId, Task};

use super::super::Verdict;
use super::super::context::ExplainContext;

/// Something that has to be done before a resource or a node changes.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "kind", rename_all = "snake_case"))]
#[non_exhaustive]
pub enum Wait {
    /// The fencing of a node.
    #[non_exhaustive]
    Fencing {
        /// The node.
        node: String,
        /// Why the devices can't fence it; `None` if one can, as far as the configuration tells.
        obstacles: Option<Vec<DeviceObstacle>>,
    },
    /// The probes on these nodes. A start is dropped if they find the resource running.
    Probes {
        /// The nodes.
        nodes: Vec<String>,
    },
    /// A primitive can't stop or be demoted, because the cluster leaves another one alone.
    #[non_exhaustive]
    InTheWay {
        /// The primitive that stays.
        resource: String,
        /// What should happen to it: `stop`, `restart`, `move` or `demote`.
        change: &'static str,
        /// The primitive that is left alone.
        by: String,
    },
    /// The stop waits for no other resource, although an order constraint makes the start wait.
    UnorderedStop {
        /// The constraint.
        constraint: String,
        /// The resource that it names as the earlier one.
        first: String,
        /// The resource that it names as the later one.
        then: String,
    },
    /// The end of the maintenance of a remote node. `pengined` doesn't connect to it before that.
    #[non_exhaustive]
    RemoteMaintenance {
        /// The node.
        node: String,
    },
    /// The connection to a remote node. Nobody knows whether its machine is up.
    #[non_exhaustive]
    Connection {
        /// The node.
        node: String,
    },
}

/// Why a device can't fence a node.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct DeviceObstacle {
    /// The device.
    pub device: String,
    /// The reason in words, with the settings that say so.
    pub reason: String,
}

impl ExplainContext<'_, '_> {
    pub(super) fn waits(&self, resource: ResourceId) -> Vec<Wait> {
        let run = self.run;
        let leaves = run.cluster.leaves(resource);
        let steps: Vec<ActionId> =
            leaves.iter().flat_map(|&leaf| &run[leaf].actions).copied().filter(|&id| self.is_step(id)).collect();
        let earlier = self.earlier_actions(&steps);
        let is_held = !steps.is_empty() && Policy::of(run.cib) == Policy::Careful;
        let of_groups = leaves.iter().filter(|_| is_held).flat_map(|&leaf| starts_of_group(run, leaf));
        let before_groups =
            self.earlier_actions(&Vec::from_iter(of_groups.filter(|&start| self.schedule.is_in_transition(start))));
        let fences = |node: &NodeId| {
            let mut there = leaves.iter().filter(|&&leaf| run[leaf].active_on.contains(node));
            let is_there = there.any(|&leaf| run[leaf].needs_fencing() || self.schedule.runs_until_fencing(leaf));
            run[*node].unclean
                && self
                    .fencing_of(*node)
                    .is_some_and(|action| is_there || earlier.contains(&action) || before_groups.contains(&action))
        };
        let mut waits = self.fencing_waits(run.cluster.node_order.iter().copied().filter(fences).collect());
        let stopped = leaves.iter().filter(|&&leaf| !run.cluster.is_active(leaf) && run[leaf].assigned.is_some());
        let probes = stopped.flat_map(|&leaf| run.plan.with_key(leaf, ActionKey::once(Task::Monitor)));
        let probed: FxHashSet<NodeId> =
            probes.filter(|probe| earlier.contains(probe)).filter_map(|&probe| run[probe].node).collect();
        if !probed.is_empty() && self.has_state() {
            let nodes = run.cluster.node_order.iter().filter(|node| probed.contains(node));
            waits.push(Wait::Probes { nodes: nodes.map(|&node| self.node_name(node)).collect() });
        }
        waits.extend(self.unordered_stops(resource, &steps));
        let starting = || leaves.iter().copied().filter(|&leaf| run[leaf].assigned.is_some() && self.can_run(leaf));
        let remotes: BTreeSet<String> =
            starting().filter_map(|leaf| self.awaited_remote(leaf)).map(|node| self.node_name(node)).collect();
        waits.extend(remotes.into_iter().map(|node| Wait::RemoteMaintenance { node }));
        let remotes: BTreeSet<String> =
            starting().filter_map(|leaf| self.awaited_connection(leaf)).map(|node| self.node_name(node)).collect();
        waits.extend(remotes.into_iter().map(|node| Wait::Connection { node }));
        waits
    }

    /// The remote node that `pengined` is about to connect to, if a primitive is that connection or is placed on the node.
    fn awaited_connection(&self, leaf: ResourceId) -> Option<NodeId> {
        let cluster = &self.run.cluster;
        let is_awaited = |node: &NodeId| cluster.is_remote(*node) && self.is_unconnected(*node) && !cluster[*node].maintenance;
        let own = cluster.node_order.iter().copied().filter(|&node| cluster[node].connection == Some(leaf));
        let node = own.chain(cluster[leaf].assigned).find(is_awaited)?;
        (cluster[leaf].managed && self.has_state() && Policy::of(self.run.cib) == Policy::Careful).then_some(node)
    }

    /// The remote node in maintenance that `pengined` would have to connect to before a primitive can start (REMOTE-43).
    pub(super) fn awaited_remote(&self, leaf: ResourceId) -> Option<NodeId> {
        let cluster = &self.run.cluster;
        let is_held = |node: &NodeId| cluster[*node].maintenance && self.is_unconnected(*node) && !cluster.is_bundle_node(*node);
        let is_needed = |node: &NodeId| cluster[*node].connection == Some(leaf) || cluster[leaf].assigned == Some(*node);
        let node = cluster.node_order.iter().copied().filter(is_held).find(is_needed)?;
        (!cluster.is_active(leaf) && Policy::of(self.run.cib) == Policy::Careful).then_some(node)
    }

    /// Whether a node is a remote one without a connection. The model has it as online as soon as its connection is placed.
    pub(super) fn is_unconnected(&self, node: NodeId) -> bool {
        self.run[node].connection.is_some_and(|connection| !self.run.cluster.is_active(connection))
    }

    /// The blocked changes that keep the primitives of a resource as they are. A primary that the controller holds has its own cause.
    pub(super) fn obstacles(&self, resource: ResourceId, blocked: Vec<BlockedChange>) -> impl Iterator<Item = Wait> {
        let leaves = self.run.cluster.leaves(resource).into_iter().filter(|&leaf| self.held(leaf).is_none());
        let mut names: BTreeSet<&str> = leaves.map(|leaf| self.run[leaf].xml_id.as_str()).collect();
        let stays = move |at: &BlockedChange| {
            at.obstacle != Blocker::Stopped && !matches!(at.change, "start" | "promote") && names.remove(at.resource.as_str())
        };
        blocked.into_iter().filter(stays).map(|BlockedChange { resource, change, by, .. }| Wait::InTheWay {
            resource,
            change,
            by,
        })
    }

    /// All actions that some actions wait for, directly or through others.
    fn earlier_actions(&self, actions: &[ActionId]) -> FxHashSet<ActionId> {
        let (mut found, mut open) = (FxHashSet::default(), actions.to_vec());
        while let Some(action) = open.pop() {
            open.extend(self.selection.triggers(action).filter(|&first| found.insert(first)));
        }
        found
    }

    /// The order constraints that hold back the start of a resource, but not its stop on the node where the other one starts.
    fn unordered_stops(&self, resource: ResourceId, steps: &[ActionId]) -> Vec<Wait> {
        let run = self.run;
        let stops: Vec<ActionId> = steps.iter().copied().filter(|&id| run[id].task == Task::Stop).collect();
        let earlier = self.earlier_actions(&stops);
        let names: Vec<&str> = run.cluster.ancestry(resource).map(|at| run[at].xml_id.as_str()).collect();
        let orders = names
            .iter()
            .flat_map(|name| self.orders_of(name))
            .filter(|order| order.attr("then-action").is_none_or(|action| action == "start"));
        // A symmetrical order says itself when the stop comes.
        let orders = orders.filter(|order| {
            order.attr("symmetrical").is_some_and(|text| !is_true(text)) || order.attr("kind") == Some("Optional")
        });
        let waits = orders.filter_map(|order| {
            let then = order.attr("then").filter(|then| names.contains(then))?;
            let first = run.cluster.leaves(run.cluster.find_for_constraint(order.attr("first")?)?);
            let starts = first.into_iter().flat_map(|leaf| run.plan.with_key(leaf, ActionKey::once(Task::Start)));
            let takes_over = |&start: &ActionId| {
                let is_new =
                    run[start].resource.zip(run[start].node).is_some_and(|(leaf, node)| !run[leaf].active_on.contains(&node));
                let leaves = |&stop: &ActionId| {
                    run[stop].node == run[start].node
                        && run[stop].resource.is_some_and(|leaf| run[leaf].assigned != run[stop].node)
                };
                is_new && self.verdict_of(start) == Verdict::Planned && !earlier.contains(&start) && stops.iter().any(leaves)
            };
            starts.into_iter().any(takes_over).then(|| Wait::UnorderedStop {
                constraint: order.id().unwrap_or_default().to_owned(),
                first: order.attr("first").unwrap_or_default().to_owned(),
                then: then.to_owned(),
            })
        });
        waits.collect()
    }

    /// Says for nodes that have to be fenced whether a device can do that.
    pub(super) fn fencing_waits(&self, nodes: Vec<NodeId>) -> Vec<Wait> {
        let (run, cluster) = (self.run, &self.run.cluster);
        let nodes: Vec<NodeId> =
            nodes.into_iter().filter(|&node| cluster.options.fencing_enabled && !cluster.is_guest(node)).collect();
        if nodes.is_empty() {
            return Vec::new();
        }
        let setup = self.fence_setup();
        let wait = |node: NodeId| {
            let (target, callers) = (run[node].name.as_str(), callers(cluster, node));
            let obstacle = |(device, reason)| DeviceObstacle { device, reason };
            let obstacles = (!setup.can_be_fenced_by(target, &callers))
                .then(|| setup.obstacles(target, &callers).into_iter().map(obstacle).collect());
            Wait::Fencing { node: target.to_owned(), obstacles }
        };
        nodes.into_iter().map(wait).collect()
    }
}

/// Says why no device can fence these nodes.
#[cfg(feature = "check")]
pub(crate) fn unfenceable(cib: &crate::cib::Cib, settings: &crate::model::Settings, nodes: &BTreeSet<String>) -> Vec<Wait> {
    if nodes.is_empty() {
        return Vec::new();
    }
    let schedule = crate::schedule::schedule_stored(cib, settings);
    let context = ExplainContext::of(&schedule);
    let mut waits = context.fencing_waits(nodes.iter().filter_map(|node| context.run.cluster.node_named(node)).collect());
    waits.retain(|wait| matches!(wait, Wait::Fencing { obstacles: Some(_), .. }));
    waits
}
