//! The placer's model of a cluster.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::assignments::Claim;
use super::scores::Scores;
use super::{MAKE_ROOM, PREEMPTION};
use crate::cib::{Score, is_true};
use crate::model::{Cluster, NodeId, ResourceId};

/// Amounts in the order of [`Fleet::capacities`].
pub(super) type Amounts = smallvec::SmallVec<i64, 3>;

/// The nodes that can run resources, by name.
pub(super) fn available_nodes(cluster: &Cluster) -> Vec<NodeId> {
    let mut nodes = Vec::from_iter(cluster.nodes.ids().filter(|&node| cluster[node].is_available()));
    nodes.sort_by_key(|&node| &cluster[node].name);
    nodes
}

/// The units of a cluster, and the room for them.
#[derive(Debug, Clone)]
pub(super) struct Fleet<'c> {
    pub cluster: &'c Cluster,
    /// The nodes that can run resources, by name.
    pub nodes: Vec<NodeId>,
    /// The names of the capacities that something needs.
    pub capacities: Vec<&'c str>,
    /// What each node offers.
    pub rooms: Vec<Amounts>,
    /// The sum of each capacity on the available nodes.
    pub totals: Amounts,
    /// How many primitives each node has that don't compete.
    pub other_loads: Vec<usize>,
    /// How many primaries each node has that are none of the units.
    pub other_primaries: Vec<usize>,
    pub partitions: Vec<Partition<'c>>,
    pub units: Vec<Unit>,
    pub makes_room: bool,
    pub preempts: bool,
}

/// How a node attribute divides the nodes into domains, such as zones. All nodes without the attribute are one domain.
#[derive(Debug, Clone)]
pub(super) struct Partition<'c> {
    pub attribute: &'c str,
    /// The number of each node's domain.
    pub domains: Arc<[usize]>,
}

/// Primitives that must share a node. A clone is one unit with several instances.
#[derive(Debug, Clone)]
pub(super) struct Unit {
    pub kind: UnitKind,
    /// Each comes after those that it needs. The copies of a unit share its parts and its homes, because a fleet may have to copy all units.
    pub parts: Arc<[Part]>,
    /// How many instances it should have.
    pub count: usize,
    pub priority: i32,
    pub stickiness: Score,
    /// Where it is active or assigned.
    pub homes: Arc<[Home]>,
    pub partners: Vec<Partner>,
    /// The instances that it has to run beside, by unit and node. It never preempts one of them.
    pub followed: Vec<(usize, NodeId)>,
    pub spread: Option<Spread>,
    /// How many instances a planned change has to leave serving.
    pub min_available: usize,
    pub migrates: bool,
    /// Another resource would restart with it.
    pub is_ordered_first: bool,
    /// Another unit would move or stop with it. This is never set for a clone.
    pub is_followed: bool,
    /// Healthy instances may be moved or stopped for it.
    pub may_displace: bool,
    /// Its first part is of use without the others, and as important as they are.
    pub may_run_alone: bool,
    /// How many primaries it should have.
    pub primaries: usize,
    /// The nodes where it has failed soon after its start (NODE-86).
    pub failed_starts: Vec<NodeId>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum UnitKind {
    Single,
    Clone(ResourceId),
    /// A primitive that the scheduler places. The placer only keeps room for it.
    Reserved,
}

/// A configured primitive of a unit.
#[derive(Debug, Clone)]
pub(super) struct Part {
    /// In a clone, that of any instance.
    pub leaf: ResourceId,
    pub needs: Amounts,
    /// Where it is active, it has its stickiness.
    pub scores: Scores,
    /// The earlier parts that it can't run without.
    pub after: Vec<usize>,
}

/// A node where a unit is active, or has a stored assignment.
#[derive(Debug, Clone)]
pub(super) struct Home {
    pub node: NodeId,
    pub claim: Claim,
    /// For each part, whether it is active or assigned there.
    pub has_part: Vec<bool>,
    pub is_active: bool,
    pub is_healthy: bool,
    pub is_starting: bool,
    pub is_primary: bool,
    /// It runs with other parameters than the configured ones.
    pub is_outdated: bool,
    /// It needs more than it was granted.
    pub has_grown: bool,
    /// The cluster can't take it away: it is unmanaged, is migrating there, or is kept there to end a loop.
    pub is_fixed: bool,
}

/// A unit that another one must never share a domain with.
#[derive(Debug, Clone, Copy)]
pub(super) struct Partner {
    pub unit: usize,
    pub partition: usize,
    /// It is the dependent of their colocation, and so gives up its node if the other one has no alternative.
    pub yields: bool,
}

#[derive(Debug, Clone, Copy)]
pub(super) struct Spread {
    pub partition: usize,
    /// How many instances a domain may get.
    pub most: usize,
}

impl<'c> Partition<'c> {
    pub fn of(cluster: &Cluster, attribute: &'c str) -> Self {
        let (mut numbers, mut domains) = (BTreeMap::new(), Vec::new());
        for node in cluster.nodes.ids() {
            let next = numbers.len();
            domains.push(*numbers.entry(cluster.domain_of(node, attribute)).or_insert(next));
        }
        Self { attribute, domains: domains.into() }
    }
}

impl<'c> Fleet<'c> {
    /// A fleet without units. `nodes` are the available ones, by name.
    pub fn empty(cluster: &'c Cluster, nodes: Vec<NodeId>, capacities: Vec<&'c str>, rooms: Vec<Amounts>) -> Self {
        Self {
            cluster,
            totals: (0..capacities.len()).map(|at| nodes.iter().map(|node| rooms[node.index()][at].max(0)).sum()).collect(),
            nodes,
            capacities,
            rooms,
            other_loads: vec![0; cluster.nodes.len()],
            other_primaries: vec![0; cluster.nodes.len()],
            partitions: Vec::new(),
            units: Vec::new(),
            makes_room: is_true(cluster.options.text(MAKE_ROOM)),
            preempts: !cluster.options.text(PREEMPTION).eq_ignore_ascii_case("never"),
        }
    }

    /// One number for amounts of several capacities: the sum of their shares, in millionths.
    pub fn size(&self, amounts: &[i64]) -> i64 {
        let shares = amounts.iter().zip(&self.totals).map(|(amount, total)| amount.saturating_mul(1_000_000) / total.max(&1));
        shares.fold(0, i64::saturating_add)
    }

    pub fn share_domain(&self, partition: usize, one: NodeId, other: NodeId) -> bool {
        let domains = &self.partitions[partition].domains;
        domains[one.index()] == domains[other.index()]
    }

    /// The name by which people know a unit.
    pub fn name(&self, unit: usize) -> &str {
        let leaf = self.units[unit].parts[0].leaf;
        let group = self.cluster[leaf].parent.filter(|&parent| self.cluster[parent].is_group());
        &self.cluster[group.unwrap_or(leaf)].xml_id
    }
}

impl Unit {
    pub fn home(&self, node: NodeId) -> Option<&Home> {
        self.homes.iter().find(|home| home.node == node)
    }

    pub fn is_active_on(&self, node: NodeId) -> bool {
        self.home(node).is_some_and(|home| home.is_active)
    }

    /// The score of the parts that are not left out. None if one of them can't run there.
    pub fn score(&self, node: NodeId, left_out: &[usize]) -> Option<Score> {
        self.present(left_out).try_fold(Score::ZERO, |sum, part| Some(sum + part.scores.on(node)?))
    }

    /// The only nodes on which its score may be above this one. None if that can be any node.
    pub fn nodes_above(&self, score: Option<Score>, left_out: &[usize]) -> Option<Vec<NodeId>> {
        let mut usual = Some(Score::ZERO);
        for part in self.present(left_out) {
            usual = usual.zip(part.scores.usual()?).map(|(sum, more)| sum + more);
        }
        (usual <= score).then(|| self.parts.iter().flat_map(|part| part.scores.exceptional_nodes()).collect())
    }

    /// What the parts need that are not left out.
    pub fn needs(&self, left_out: &[usize]) -> Amounts {
        let mut needs = Amounts::from_iter(self.parts[0].needs.iter().map(|_| 0));
        for part in self.present(left_out) {
            for (sum, need) in needs.iter_mut().zip(&part.needs) {
                *sum += need;
            }
        }
        needs
    }

    fn present(&self, left_out: &[usize]) -> impl Iterator<Item = &Part> {
        self.parts.iter().enumerate().filter(move |(at, _)| !left_out.contains(at)).map(|(_, part)| part)
    }
}
