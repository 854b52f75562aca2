//! Keeps the placer's choices from acting on a guess (NODE-68).
//!
//! A resource that is not probed yet counts as stopped, and its room as free. And a healthy resource must not stop for one that turns out
//! to run elsewhere, or that can't start because a fencing fails.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::{ActionId, ActionKey, NodeId, ResourceId, Task};
use crate::schedule::Schedule;

/// A probe or an arrival of a primitive.
#[derive(Debug, Clone, Copy)]
pub(super) struct ActionOnNode {
    pub action: ActionId,
    pub leaf: ResourceId,
    pub node: NodeId,
}

impl Schedule<'_> {
    /// Further inputs of starts, migrations and stops. `departures` has the stops that each arrival waits for.
    pub(super) fn waits_for_certainty(
        &self,
        departures: &BTreeMap<ActionId, Vec<ActionId>>,
    ) -> BTreeMap<ActionId, Vec<ActionId>> {
        let (run, cluster, mut waits) = (&self.run, &self.run.cluster, BTreeMap::<ActionId, Vec<ActionId>>::new());
        if run.own_scores.is_none() {
            return waits;
        }
        let mut probes: BTreeMap<NodeId, Vec<ActionOnNode>> = BTreeMap::new();
        for probe in self.selection.chosen.iter().filter_map(|&action| self.free_probe(action)) {
            probes.entry(probe.node).or_default().push(probe);
        }
        let mut unknown: BTreeMap<NodeId, Vec<ActionOnNode>> = BTreeMap::new();
        for probe in self.probes_of_uncounted() {
            unknown.entry(probe.node).or_default().push(probe);
        }
        let short =
            BTreeSet::from_iter(unknown.iter().filter(|&(&node, probes)| self.may_be_short(node, probes)).map(|(&node, _)| node));
        for ActionOnNode { action, leaf, node } in self.arrivals_on_new_nodes().filter(|_| !probes.is_empty()) {
            let mut awaited = Vec::new();
            if short.contains(&node) && cluster.needs(leaf).next().is_some() {
                awaited.extend(unknown.get(&node).into_iter().flatten().map(|probe| probe.action));
            }
            for (partner, attribute) in cluster.domain_partners(leaf) {
                let near =
                    probes.iter().filter(|(at, _)| cluster.domain_of(**at, attribute) == cluster.domain_of(node, attribute));
                awaited
                    .extend(near.flat_map(|(_, probes)| probes).filter(|probe| probe.leaf == partner).map(|probe| probe.action));
            }
            waits.entry(action).or_default().extend(awaited);
        }
        let fencings = self.independent_fencings();
        for (&arrival, stops) in departures {
            let Some(winner) = run[arrival].resource else { continue };
            let own_probes = probes.values().flatten().filter(|probe| cluster[probe.leaf].xml_id == cluster[winner].xml_id);
            let fencings = fencings.iter().copied().filter(|_| cluster[winner].needs_fencing());
            let earlier = Vec::from_iter(own_probes.map(|probe| probe.action).chain(fencings));
            for &stop in stops.iter().filter(|&&stop| self.is_displacement(stop)) {
                waits.entry(stop).or_default().extend(&earlier);
            }
        }
        waits.retain(|_, earlier| !earlier.is_empty());
        waits
    }

    /// The starts and migrations that bring a primitive to a node where it isn't active.
    pub(super) fn arrivals_on_new_nodes(&self) -> impl Iterator<Item = ActionOnNode> {
        self.selection.chosen.iter().filter_map(|&action| {
            let planned = &self.run[action];
            let leaf = planned.resource.filter(|_| !planned.pseudo && matches!(planned.task, Task::Start | Task::MigrateTo))?;
            let node = self.run[leaf].assigned.filter(|node| !self.run[leaf].active_on.contains(node))?;
            Some(ActionOnNode { action, leaf, node })
        })
    }

    /// The probes that may find room taken which the plan counts as free.
    pub(super) fn probes_of_uncounted(&self) -> impl Iterator<Item = ActionOnNode> {
        let probes = self.selection.chosen.iter().filter_map(|&action| self.free_probe(action));
        probes.filter(|probe| self.may_be_found(probe.leaf, probe.node))
    }

    /// A probe that waits for nothing, so that waiting for it closes no loop.
    fn free_probe(&self, action: ActionId) -> Option<ActionOnNode> {
        let probe = Some(&self.run[action]).filter(|probe| probe.key == ActionKey::once(Task::Monitor) && !probe.pseudo)?;
        let (leaf, node) = (probe.resource?, probe.node?);
        (self.run.cluster.competes(leaf) && self.selection.triggers(action).next().is_none()).then_some(ActionOnNode {
            action,
            leaf,
            node,
        })
    }

    /// Whether a primitive might run on a node where the plan has not counted it. One that runs as often as it should is not looked for.
    fn may_be_found(&self, leaf: ResourceId, node: NodeId) -> bool {
        let cluster = &self.run.cluster;
        let mut namesakes = cluster.leaves(cluster.top_of(leaf));
        namesakes.retain(|&other| cluster[other].xml_id == cluster[leaf].xml_id);
        namesakes.iter().all(|&other| cluster[other].assigned != Some(node))
            && namesakes.iter().any(|&other| cluster[other].active_on.is_empty())
    }

    /// Whether a node would lack room if all these probes found their primitives.
    fn may_be_short(&self, node: NodeId, probes: &[ActionOnNode]) -> bool {
        let mut sums: BTreeMap<&str, i64> = BTreeMap::new();
        for (name, need) in probes.iter().flat_map(|probe| self.run.cluster.needs(probe.leaf)) {
            *sums.entry(name).or_default() += need;
        }
        sums.into_iter().any(|(name, sum)| sum > self.run.cluster.room(node, name))
    }

    /// Whether a stop takes a healthy primitive off a node where it would have stayed.
    fn is_displacement(&self, stop: ActionId) -> bool {
        let (run, action) = (&self.run, &self.run[stop]);
        let may_stay = |(leaf, node)| run.cluster.healthy_node(leaf) == Some(node) && run.own_score(leaf, node).is_some();
        action.resource.zip(action.node).is_some_and(may_stay) && action.resource.is_some_and(|leaf| run[leaf].assigned.is_none())
    }

    /// The fencings that wait for no stop.
    fn independent_fencings(&self) -> Vec<ActionId> {
        let is_fencing = |&action: &ActionId| {
            self.run[action].task == Task::Fence && self.run[action].node.is_some_and(|node| self.run[node].unclean)
        };
        let is_independent =
            |&action: &ActionId| self.selection.triggers(action).all(|first| self.run[first].task == Task::Fence);
        self.selection.chosen.iter().copied().filter(is_fencing).filter(is_independent).collect()
    }
}
