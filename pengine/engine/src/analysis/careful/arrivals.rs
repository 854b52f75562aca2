//! Lets a start or a live migration wait until its node has room, and until its partners have left that node (NODE-68).
//!
//! The scheduler lets it wait for all stops on the node, needed or not, and for none if that would close a loop (GRAPH-31). Here the
//! transition is played once, and each arrival gets the departures that it has needed as its inputs. It also waits for the probes that
//! may find its room taken.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::{ActionId, ActionKey, Cluster, NodeId, ResourceId, Task};
use crate::plan::ordering::implicit::primitive::is_load_stopped;
use crate::plan::selection::progress::Progress;
use crate::schedule::Schedule;

/// An action that takes room on a node.
#[derive(Debug, Clone, Copy)]
struct Arrival {
    action: ActionId,
    leaf: ResourceId,
    node: NodeId,
    /// Where it comes from, if it is a live migration.
    source: Option<NodeId>,
}

/// A node that something leaves.
#[derive(Debug, Clone, Default)]
struct Host<'c> {
    /// What is free after the arrivals so far and the first `awaited` departures, by capacity.
    free: BTreeMap<&'c str, i64>,
    leaving: BTreeSet<ResourceId>,
    /// The departures so far, with their stops.
    gone: Vec<(ResourceId, ActionId)>,
    awaited: usize,
}

/// The result of playing a transition.
#[derive(Debug, Default)]
struct Sequence {
    /// The stops that each start or migration waits for. One that can never begin is missing, and keeps its inputs.
    inputs: BTreeMap<ActionId, Vec<ActionId>>,
    /// The primitives whose migrations would wait for each other.
    swapping: BTreeSet<ResourceId>,
}

impl<'c> Host<'c> {
    /// Gives back what a primitive needs. With a factor of -1, takes it.
    fn add(&mut self, cluster: &'c Cluster, node: NodeId, leaf: ResourceId, factor: i64) {
        for (name, need) in cluster.needs(leaf) {
            *self.free.entry(name).or_insert_with(|| cluster.room(node, name).max(0)) += factor * need;
        }
    }

    fn is_short_for(&self, cluster: &Cluster, leaf: ResourceId) -> bool {
        cluster.needs(leaf).any(|(name, _)| self.free.get(name).is_some_and(|&free| free < 0))
    }

    /// The host after an arrival, and the stops that this waits for. None if the departures so far are not enough.
    fn admitting(&self, cluster: &'c Cluster, Arrival { leaf, node, .. }: Arrival) -> Option<(Self, Vec<ActionId>)> {
        let mut host = self.clone();
        host.add(cluster, node, leaf, -1);
        while host.is_short_for(cluster, leaf) {
            host.add(cluster, node, self.gone.get(host.awaited)?.0, 1);
            host.awaited += 1;
        }
        let has_needs = |leaf| cluster.needs(leaf).next().is_some();
        let awaited = self.gone.iter().take(host.awaited).filter(|&&(gone, _)| has_needs(leaf) && has_needs(gone));
        let stops = awaited.map(|&(_, stop)| stop).collect();
        Some((host, stops))
    }
}

impl Schedule<'_> {
    /// Gives each arrival its inputs.
    pub(super) fn order_arrivals(&mut self) {
        let Sequence { inputs, swapping } = self.sequence();
        for (&action, stops) in &inputs {
            self.selection.replace_inputs(action, |first| is_load_stopped(&self.run[first]), stops);
        }
        for (action, earlier) in self.waits_for_certainty(&inputs) {
            self.selection.replace_inputs(action, |_| false, &earlier);
        }
        self.selection.swapping = swapping;
    }

    /// Whether an arrival may have to wait: something leaves a node, or is probed.
    pub(super) fn may_have_waits(&self) -> bool {
        let has = |is_meant: fn(ActionKey) -> bool| self.selection.chosen.iter().any(|&action| is_meant(self.run[action].key));
        has(|key| matches!(key.task, Task::Start | Task::MigrateTo))
            && (has(|key| key == ActionKey::probe()) || !self.hosts().is_empty())
    }

    /// The primitives whose live migrations can't all wait for room, because they need each other's nodes.
    pub(super) fn swapping(&self) -> BTreeSet<ResourceId> {
        let migrations = self.selection.chosen.iter().filter(|&&action| self.run[action].task == Task::MigrateTo);
        if migrations.count() > 1 { self.sequence().swapping } else { BTreeSet::new() }
    }

    fn sequence(&self) -> Sequence {
        let mut hosts = if self.run.own_scores.is_some() { self.hosts() } else { BTreeMap::new() };
        if hosts.is_empty() {
            return Sequence::default();
        }
        let arrivals = self.arrivals(&mut hosts);
        // A resource that is down gets the free room first, unless the migrations can't pass each other without it.
        let urgent = self.play(hosts.clone(), &arrivals, true);
        let patient = (!urgent.swapping.is_empty()).then(|| self.play(hosts, &arrivals, false));
        patient.filter(|patient| patient.swapping.is_empty()).unwrap_or(urgent)
    }

    /// The nodes that something leaves. Their room is counted back from that at the end, so this also works for an excerpt.
    fn hosts(&self) -> BTreeMap<NodeId, Host<'_>> {
        let (cluster, mut hosts) = (&self.run.cluster, BTreeMap::<NodeId, Host<'_>>::new());
        for (leaf, resource) in cluster.resources.iter().filter(|(_, resource)| resource.is_primitive() && resource.managed) {
            for &node in resource.active_on.iter().chain(&resource.dangling_sources) {
                // No arrival comes to a node in standby, but one may come to its domain.
                let counts = || cluster[node].is_available() || cluster[node].is_online_clean() && cluster.competes(leaf);
                if resource.assigned != Some(node) && counts() {
                    let host = hosts.entry(node).or_default();
                    if host.leaving.insert(leaf) {
                        host.add(cluster, node, leaf, -1);
                    }
                }
            }
        }
        hosts
    }

    /// The arrivals on these nodes. This gives their room back to the hosts.
    fn arrivals<'s>(&'s self, hosts: &mut BTreeMap<NodeId, Host<'s>>) -> BTreeMap<ActionId, Arrival> {
        let cluster = &self.run.cluster;
        let arrival = |&id: &ActionId| {
            let action =
                Some(&self.run[id]).filter(|action| !action.pseudo && matches!(action.task, Task::Start | Task::MigrateTo))?;
            let (leaf, source) = (action.resource?, action.node.filter(|_| action.task == Task::MigrateTo));
            let node = cluster[leaf].assigned.filter(|&node| source.is_none() || cluster.migration_target(leaf) != Some(node))?;
            Some(Arrival { action: id, leaf, node, source })
        };
        let is_restart = |arrival: &Arrival| cluster[arrival.leaf].active_on.contains(&arrival.node);
        let (mut all, mut found) = (Vec::from_iter(self.selection.chosen.iter().filter_map(arrival)), BTreeMap::new());
        all.sort_by_key(is_restart);
        for arrival in all {
            if !leaving_partners(cluster, hosts, arrival).is_empty() {
                hosts.entry(arrival.node).or_default();
            }
            // A restart keeps its room, unless its needs have grown beyond that.
            if let Some(host) =
                hosts.get_mut(&arrival.node).filter(|host| !is_restart(&arrival) || host.is_short_for(cluster, arrival.leaf))
            {
                host.add(cluster, arrival.node, arrival.leaf, 1);
                found.insert(arrival.action, arrival);
            }
        }
        found
    }

    fn play<'s>(
        &'s self,
        mut hosts: BTreeMap<NodeId, Host<'s>>,
        arrivals: &BTreeMap<ActionId, Arrival>,
        starts_first: bool,
    ) -> Sequence {
        let (run, cluster) = (&self.run, &self.run.cluster);
        let mut progress = Progress::of(&self.selection, |first| !is_load_stopped(&run[first]));
        let (mut sequence, mut waiting) = (Sequence::default(), Vec::new());
        loop {
            while let Some(id) = progress.take_ready() {
                if let Some(&arrival) = arrivals.get(&id) {
                    waiting.push(arrival);
                    continue;
                }
                let action = &run[id];
                if let Some((leaf, host)) = action.resource.zip(action.node.and_then(|node| hosts.get_mut(&node))) {
                    host.gone.extend(
                        (action.key == ActionKey::once(Task::Stop) && host.leaving.contains(&leaf)).then_some((leaf, id)),
                    );
                }
                sequence.inputs.extend(self.awaits_all_stops(id).then_some((id, Vec::new())));
                progress.finish(id);
            }
            waiting.sort_by_key(|arrival| (arrival.source.is_some() == starts_first, arrival.action));
            let mut admitted = Vec::new();
            for &arrival in &waiting {
                // Further migrations may become possible first.
                if !starts_first && arrival.source.is_none() && !admitted.is_empty() {
                    break;
                }
                let stop_of =
                    |(partner, node)| hosts.get(&node)?.gone.iter().find(|&&(gone, _)| gone == partner).map(|&(_, stop)| stop);
                let of_partners: Option<Vec<ActionId>> =
                    leaving_partners(cluster, &hosts, arrival).into_iter().map(stop_of).collect();
                let admission = of_partners.zip(hosts.get(&arrival.node).and_then(|host| host.admitting(cluster, arrival)));
                if let Some((of_partners, (host, stops))) = admission {
                    hosts.insert(arrival.node, host);
                    admitted.push((arrival.action, [of_partners, stops].concat()));
                }
            }
            if admitted.is_empty() {
                let circle = in_circles(&waiting);
                let Some(first) = circle.iter().find(|arrival| !self.awaits_all_stops(arrival.action)) else { return sequence };
                sequence.swapping.extend(circle.iter().map(|arrival| arrival.leaf));
                hosts.entry(first.node).or_default().add(cluster, first.node, first.leaf, -1);
                admitted.push((first.action, Vec::new()));
            }
            admitted.iter().for_each(|&(action, _)| progress.finish(action));
            sequence.inputs.extend(admitted);
            waiting.retain(|arrival| !sequence.inputs.contains_key(&arrival.action));
        }
    }

    fn awaits_all_stops(&self, action: ActionId) -> bool {
        self.selection.triggers(action).any(|first| is_load_stopped(&self.run[first]))
    }
}

/// The partners that leave the domain which an arrival comes to, each with its node.
fn leaving_partners(cluster: &Cluster, hosts: &BTreeMap<NodeId, Host<'_>>, arrival: Arrival) -> Vec<(ResourceId, NodeId)> {
    let mut found = Vec::new();
    for (partner, attribute) in cluster.domain_partners(arrival.leaf) {
        for &node in cluster[partner].active_on.iter().chain(&cluster[partner].dangling_sources) {
            let leaves = hosts.get(&node).is_some_and(|host| host.leaving.contains(&partner));
            if leaves && cluster.domain_of(node, attribute) == cluster.domain_of(arrival.node, attribute) {
                found.push((partner, node));
            }
        }
    }
    found
}

/// The migrations that lead from node to node in circles.
fn in_circles(waiting: &[Arrival]) -> Vec<Arrival> {
    let mut left = waiting.to_vec();
    loop {
        let (sources, targets): (BTreeSet<_>, BTreeSet<_>) =
            left.iter().map(|arrival| (arrival.source, Some(arrival.node))).unzip();
        let count = left.len();
        left.retain(|arrival| targets.contains(&arrival.source) && sources.contains(&Some(arrival.node)));
        if left.len() == count {
            return left;
        }
    }
}
