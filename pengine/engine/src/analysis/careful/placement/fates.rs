//! What becomes of each primitive in a plan, and which of two plans is better.

use std::cmp::Reverse;

use crate::model::{ActionKey, Cluster, NodeId, ResourceId, Role, Task};
use crate::schedule::Schedule;

/// What a plan does to a healthy primitive, the mildest first.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Harm {
    #[default]
    None,
    Migration,
    Restart,
    Stop,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Fate {
    /// Where it has its place in the end.
    pub node: Option<NodeId>,
    /// Its start there waits for something else. It keeps its room, because that may come with any decision.
    pub is_blocked: bool,
    pub is_promoted: bool,
    pub harm: Harm,
}

/// The fates by the indices of the resources. Those of groups, clones and bundles are empty.
#[derive(Debug, Clone)]
pub(super) struct Fates(pub Vec<Fate>);

/// The lower one is better.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Cost {
    /// The priority of each primitive that is down in the end, the highest first.
    pub down: Vec<i32>,
    /// How many healthy primitives are stopped, restarted and migrated.
    harms: [usize; 3],
}

pub(super) fn priority(cluster: &Cluster, leaf: ResourceId) -> i32 {
    cluster[cluster.top_of(leaf)].priority
}

impl Fate {
    fn of(Schedule { run, selection, .. }: &Schedule<'_>, leaf: ResourceId) -> Self {
        let resource = &run[leaf];
        let is_planned = |task, node| {
            run.plan.on_node(leaf, ActionKey::once(task), node).any(|id| selection.in_graph.get(id.index()) == Some(&true))
        };
        let runs_on =
            |&node: &NodeId| is_planned(Task::Start, node) || resource.active_on.contains(&node) && !is_planned(Task::Stop, node);
        let node = resource.assigned.filter(runs_on);
        let harm = match run.cluster.healthy_node(leaf) {
            Some(_) if node.is_none() => Harm::Stop,
            Some(home) if is_planned(Task::MigrateTo, home) => Harm::Migration,
            Some(home) if is_planned(Task::Stop, home) || is_planned(Task::Demote, home) => Harm::Restart,
            _ => Harm::None,
        };
        Self {
            node: resource.assigned,
            is_blocked: node != resource.assigned,
            is_promoted: resource.next_role == Role::Promoted,
            harm,
        }
    }
}

impl Fates {
    pub fn of(schedule: &Schedule<'_>) -> Self {
        let resources = schedule.run.cluster.resources.iter();
        Self(
            resources
                .map(|(id, resource)| if resource.is_primitive() { Fate::of(schedule, id) } else { Fate::default() })
                .collect(),
        )
    }

    fn iter(&self) -> impl Iterator<Item = (ResourceId, Fate)> {
        self.0.iter().enumerate().map(|(index, &fate)| (ResourceId::new(index), fate))
    }

    pub fn cost(&self, cluster: &Cluster) -> Cost {
        let down = self.iter().filter(|&(id, fate)| fate.node.is_none() && cluster.is_single(id));
        let mut down = Vec::from_iter(down.map(|(leaf, _)| priority(cluster, leaf)));
        down.sort_unstable_by_key(|&priority| Reverse(priority));
        let count = |harm| self.iter().filter(|&(id, fate)| fate.harm == harm && !cluster[id].fencing_device).count();
        Cost { down, harms: [Harm::Stop, Harm::Restart, Harm::Migration].map(count) }
    }

    /// The single primitives that run in the end, and don't in the other plan.
    pub fn gains_over(&self, other: &Self, cluster: &Cluster) -> Vec<ResourceId> {
        let gains = self.iter().zip(&other.0).filter(|((_, own), other)| own.node.is_some() && other.node.is_none());
        gains.map(|((leaf, _), _)| leaf).filter(|&leaf| cluster.is_single(leaf)).collect()
    }

    /// Whether it costs less, and gives up a start only for a resource that has the better claim.
    pub fn is_better_than(&self, old: &Self, cluster: &Cluster) -> bool {
        let claim = |leaf| (priority(cluster, leaf), cluster.healthy_node(leaf).is_some());
        let gains = self.gains_over(old, cluster);
        let best = gains.iter().map(|&leaf| claim(leaf)).max();
        // The direction of a colocation says which of two partners has to give way.
        let may_lose = |leaf| {
            cluster.healthy_node(leaf).is_none()
                && Some(claim(leaf)) < best
                && !cluster.partners(leaf).any(|partner| gains.contains(&partner))
        };
        self.cost(cluster) < old.cost(cluster) && old.gains_over(self, cluster).into_iter().all(may_lose)
    }

    /// Whether the scheduler has done no more harm than foreseen, and has kept each instance and each role where it was foreseen.
    pub fn keeps_to(&self, foreseen: &Self, cluster: &Cluster) -> bool {
        if self.0.len() != foreseen.0.len() {
            return false;
        }
        // Instances may take each other's numbers.
        let places = |fates: &Self| {
            let placed = fates.iter().filter(|&(id, fate)| fate.node.is_some() && !cluster.is_single(id));
            let mut places = Vec::from_iter(placed.map(|(id, fate)| (&cluster[id].xml_id, fate.node, fate.is_promoted)));
            places.sort_unstable();
            places
        };
        let real = places(self);
        self.0
            .iter()
            .zip(&foreseen.0)
            .all(|(real, foreseen)| real.harm <= foreseen.harm && real.is_blocked <= foreseen.is_blocked)
            && places(foreseen).iter().all(|place| real.binary_search(place).is_ok())
    }
}
