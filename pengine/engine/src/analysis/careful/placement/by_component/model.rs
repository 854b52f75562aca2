//! The placer's model of one component, with the nodes and the capacities of the whole cluster.

use std::collections::BTreeSet;
use std::sync::Arc;

use smol_str::SmolStr;

use super::super::fleet::{Amounts, Fleet, Unit, UnitKind};
use super::super::scores::Scores;
use super::super::units::needs_of;
use super::hosts::Hosts;
use super::nodes::{Cast, Excerpt};
use crate::model::{Cluster, NodeId, ResourceId};
use crate::schedule::Schedule;

#[derive(Debug, Clone)]
pub(super) struct Model {
    pub cast: Cast,
    /// Its excerpt had all nodes, so that a change of any node concerns it.
    pub has_all_nodes: bool,
    /// They refer to each other by their numbers in this list. The resources that they name are those of a run that has ended.
    pub units: Vec<Unit>,
    pub labels: Vec<Label>,
    /// The numbers of the capacities that it needs.
    pub capacities: Vec<usize>,
    /// The nodes of its active primitives that don't compete.
    pub loads: Vec<NodeId>,
    /// The room that its primitives have.
    pub occupied: Vec<Occupied>,
    pub has_managed: bool,
    pub has_unmanaged: bool,
    pub has_fence_device: bool,
}

/// The names of a unit.
#[derive(Debug, Clone)]
pub(super) struct Label {
    /// It finds the unit in another run.
    pub name: SmolStr,
    /// The outermost resource of its first part.
    pub top: SmolStr,
    pub primitives: Vec<SmolStr>,
}

/// A primitive on a node where it is active.
#[derive(Debug, Clone)]
pub(super) struct Occupied {
    pub primitive: SmolStr,
    pub node: NodeId,
    pub needs: Amounts,
}

pub(super) fn name_of<'c>(cluster: &'c Cluster, unit: &Unit) -> &'c str {
    let first = &cluster[unit.parts[0].leaf];
    if unit.kind == UnitKind::Reserved { &first.id } else { &first.xml_id }
}

impl Model {
    /// `attributes` has those that divide the nodes into domains, and gets further ones. None if no node offers what it needs.
    pub fn of(
        prepared: &Schedule<'_>,
        fleet: &Fleet<'_>,
        excerpt: &Excerpt,
        cast: Cast,
        hosts: &Hosts,
        attributes: &mut Vec<String>,
    ) -> Option<Self> {
        let cluster = fleet.cluster;
        let all_capacities = Vec::from_iter(hosts.capacities.iter().map(String::as_str));
        let capacities =
            fleet.capacities.iter().map(|name| all_capacities.iter().position(|known| known == name)).collect::<Option<_>>()?;
        let mut partitions = Vec::new();
        for partition in &fleet.partitions {
            let known = attributes.iter().position(|attribute| attribute == partition.attribute);
            attributes.extend(known.is_none().then(|| partition.attribute.to_owned()));
            partitions.push(known.unwrap_or(attributes.len() - 1));
        }

        let (mut units, mut labels) = (fleet.units.clone(), Vec::new());
        for unit in &mut units {
            labels.push(Label {
                name: name_of(cluster, unit).into(),
                top: cluster[cluster.outermost_of(unit.parts[0].leaf)].id.as_str().into(),
                primitives: unit.parts.iter().map(|part| cluster[part.leaf].xml_id.as_str().into()).collect(),
            });
            for part in Arc::make_mut(&mut unit.parts) {
                part.needs = needs_of(cluster, part.leaf, &all_capacities);
                part.scores = outer_scores(&part.scores, excerpt, &cast, hosts);
            }
            for node in Arc::make_mut(&mut unit.homes).iter_mut().map(|home| &mut home.node).chain(&mut unit.failed_starts) {
                *node = excerpt.outer(*node);
            }
            for (_, node) in &mut unit.followed {
                *node = excerpt.outer(*node);
            }
            let of_partners = unit.partners.iter_mut().map(|partner| &mut partner.partition);
            for partition in of_partners.chain(unit.spread.as_mut().map(|spread| &mut spread.partition)) {
                *partition = partitions[*partition];
            }
        }

        let occupied = places(prepared).into_iter().map(|(leaf, node)| Occupied {
            primitive: cluster[leaf].xml_id.as_str().into(),
            node: excerpt.outer(node),
            needs: needs_of(cluster, leaf, &all_capacities),
        });
        let loads = fleet.other_loads.iter().zip(&excerpt.nodes).flat_map(|(&count, &node)| std::iter::repeat_n(node, count));
        let resources = || cluster.resources.iter().map(|(_, resource)| resource);
        Some(Self {
            has_all_nodes: excerpt.spares.is_empty(),
            units,
            labels,
            capacities,
            loads: loads.collect(),
            occupied: occupied.collect(),
            has_managed: resources().any(|resource| resource.managed),
            has_unmanaged: prepared.has_unmanaged_resources(),
            has_fence_device: resources().any(|resource| resource.fencing_device),
            cast,
        })
    }
}

/// The scores on all nodes. Those that the excerpt lacks have the score of its spare nodes.
fn outer_scores(scores: &Scores, excerpt: &Excerpt, cast: &Cast, hosts: &Hosts) -> Scores {
    let Some(&spare) = excerpt.spares.first() else { return scores.clone() };
    // An unclean node may be like any other one again when it returns.
    let differing = BTreeSet::from_iter(cast.special.iter().chain(&hosts.peculiar).copied());
    let exceptions = differing.into_iter().filter_map(|node| Some((node, scores.on(excerpt.inner(node)?))));
    Scores::alike(scores.on(spare), exceptions.collect())
}

/// The primitives with needs, each with a node where it is active.
fn places(schedule: &Schedule<'_>) -> Vec<(ResourceId, NodeId)> {
    let (run, mut found) = (&schedule.run, Vec::new());
    for (leaf, resource) in
        run.cluster.resources.iter().filter(|&(leaf, at)| at.is_primitive() && run.cluster.needs(leaf).next().is_some())
    {
        let nodes = BTreeSet::from_iter(resource.active_on.iter().chain(&resource.dangling_sources).copied());
        found.extend(nodes.into_iter().map(|node| (leaf, node)));
    }
    found
}
