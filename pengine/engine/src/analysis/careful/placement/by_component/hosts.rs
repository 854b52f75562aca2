//! The nodes as they are without any resource.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;

use super::super::fleet::{Amounts, available_nodes};
use super::excerpt::{NodeParts, copy};
use super::records::name_of;
use crate::analysis::careful::is_cordoned;
use crate::analysis::record::{LAST_PRIMARY, REPORTED_CAPACITY};
use crate::cib::{Cib, ElementId, ElementRef, Score};
use crate::model::{Cluster, Node, NodeId, NodeMembership, Settings};
use crate::read::status::inventory::inventory;
use crate::schedule::Snapshot;

/// The attributes that the scheduler gives to each node.
const BUILT_IN: [&str; 6] = ["#kind", "#uname", "#id", "#is_dc", "#cluster-name", "#site-name"];

#[derive(Debug, Clone)]
pub(super) struct Host {
    pub parts: NodeParts,
    pub membership: Option<NodeMembership>,
    /// Any resource may have another score there than on other nodes, as on one that is cordoned or unhealthy.
    pub is_peculiar: bool,
    /// Each resource without a history there is probed.
    pub needs_probes: bool,
}

#[derive(Debug, Clone)]
pub(super) struct Hosts {
    /// The options and the nodes.
    pub cluster: Cluster,
    all: Vec<Host>,
    by_state: FxHashMap<ElementId, NodeId>,
    /// The membership in the settings that they were read with.
    pub membership: Vec<NodeMembership>,
    /// The nodes that can run resources, by name.
    pub available: Vec<NodeId>,
    pub peculiar: Vec<NodeId>,
    pub unclean: Vec<NodeId>,
    pub probed: Vec<NodeId>,
    /// The names of all capacities, and what each node offers.
    pub capacities: Vec<String>,
    pub rooms: Vec<Amounts>,
}

impl Hosts {
    /// None if there are other nodes than cluster nodes, or if their attributes depend on each other.
    pub fn read(cib: &Cib, settings: &Settings) -> Option<Self> {
        let elements = Vec::from_iter(cib.section("nodes")?.children());
        let states = cib.section("status")?.children_named("node_state");
        let states = states.enumerate().map(|(position, state)| state_parts(state, position)).collect::<Option<Vec<_>>>()?;
        let all = elements.iter().map(|node| NodeParts { definition: Some(node.element_id()), ..NodeParts::default() });
        let excerpt = copy(cib, &Vec::from_iter(all.chain(states.iter().cloned())).iter().collect::<Vec<_>>(), &[], &[]);
        let cluster = Snapshot::read(&excerpt, settings).run.cluster;
        let has_references = elements.iter().flat_map(|node| node.descendants()).any(|element| element.attr("id-ref").is_some());
        if cluster.nodes.len() != elements.len()
            || cluster.node_by_name.len() != elements.len()
            || cluster.has_remote_nodes
            || has_references
        {
            return None;
        }

        let mut all = Vec::from_iter(cluster.nodes.ids().zip(&elements).map(|(node, element)| Host {
            parts: NodeParts { definition: Some(element.element_id()), ..NodeParts::default() },
            membership: None,
            is_peculiar: is_peculiar(&cluster, node),
            needs_probes: cluster[node].online && cluster.options.enable_startup_probes,
        }));
        let mut by_state = FxHashMap::default();
        for parts in states {
            let state = cib.element(parts.state?);
            let Some(node) = cluster.node_by_id_or_name(state.id()?, state.attr("uname")) else { continue };
            let host = all.get_mut(node.index()).filter(|host| host.parts.state.is_none())?;
            host.parts = NodeParts { definition: host.parts.definition, ..parts };
            host.needs_probes &= inventory(state).is_none();
            by_state.insert(state.element_id(), node);
        }
        for given in &settings.membership {
            if let Some(node) = cluster.node_named(&given.node) {
                all[node.index()].membership = Some(given.clone());
            }
        }

        Some(Self::of(cluster, all, by_state, settings))
    }

    /// Reads only some nodes again: those with these states, and those whose definition or membership has changed. None if that isn't
    /// enough.
    pub fn following(&self, cib: &Cib, settings: &Settings, touched: &BTreeSet<ElementId>) -> Option<Self> {
        let elements = Vec::from_iter(cib.section("nodes")?.children().map(ElementRef::element_id));
        let mut states = cib.section("status")?.children_named("node_state").enumerate();
        let has_same_states = states.all(|(position, state)| {
            self.with_state(state.element_id()).is_some_and(|node| self.get(node).parts.position == position)
        });
        let has_all_states = self.by_state.keys().all(|&state| cib.element(state).parent().is_some());
        (elements.len() == self.len() && has_same_states && has_all_states && self.cluster.recheck_by.is_none()).then_some(())?;

        let mut given = vec![None; self.len()];
        for membership in &settings.membership {
            if let Some(node) = self.cluster.node_named(&membership.node) {
                given[node.index()] = Some(membership);
            }
        }
        let (mut nodes, mut parts, mut membership) = (Vec::new(), Vec::new(), Vec::new());
        for (node, host) in self.cluster.nodes.ids().zip(&self.all) {
            let (definition, given) = (elements[node.index()], given[node.index()]);
            let is_touched = touched.contains(&definition) || host.parts.state.is_some_and(|state| touched.contains(&state));
            if is_touched || host.parts.definition != Some(definition) || host.membership.as_ref() != given {
                let of_state = host
                    .parts
                    .state
                    .map_or(Some(NodeParts::default()), |state| state_parts(cib.element(state), host.parts.position))?;
                nodes.push(node);
                parts.push(NodeParts { definition: Some(definition), ..of_state });
                membership.extend(given.cloned());
            }
        }
        let excerpt = copy(cib, &Vec::from_iter(&parts), &[], &[]);
        let few = Self::read(&excerpt, &Settings { now: settings.now, membership, ..Settings::default() })?;
        (few.len() == nodes.len() && few.by_state.len() == parts.iter().flat_map(|parts| parts.state).count()).then_some(())?;
        few.cluster.recheck_by.is_none().then_some(())?;

        let (mut cluster, mut all) = (self.cluster.clone(), self.all.clone());
        for ((node, parts), (inner, read)) in nodes.into_iter().zip(parts).zip(few.cluster.nodes.iter()) {
            (read.name == cluster[node].name && read.id == cluster[node].id).then_some(())?;
            cluster[node] = read.clone();
            all[node.index()] = Host { parts, ..few.get(inner).clone() };
        }
        Some(Self::of(cluster, all, self.by_state.clone(), settings))
    }

    fn of(cluster: Cluster, all: Vec<Host>, by_state: FxHashMap<ElementId, NodeId>, settings: &Settings) -> Self {
        let those = |is_meant: &dyn Fn(NodeId) -> bool| Vec::from_iter(cluster.nodes.ids().filter(|&node| is_meant(node)));
        let capacities = BTreeSet::from_iter(cluster.nodes.iter().flat_map(|(_, node)| node.utilization.names()));
        Self {
            by_state,
            membership: settings.membership.clone(),
            available: available_nodes(&cluster),
            peculiar: those(&|node| all[node.index()].is_peculiar),
            unclean: those(&|node| cluster[node].unclean),
            probed: those(&|node| all[node.index()].needs_probes),
            rooms: cluster.nodes.ids().map(|node| capacities.iter().map(|name| cluster.room(node, name)).collect()).collect(),
            capacities: capacities.into_iter().map(str::to_owned).collect(),
            all,
            cluster,
        }
    }

    /// All that it knows of the nodes, to compare two readings.
    pub fn description(&self) -> String {
        format!("{:?} {:?} {:?}", self.cluster.nodes, self.all, self.cluster.recheck_by)
    }

    pub fn get(&self, node: NodeId) -> &Host {
        &self.all[node.index()]
    }

    pub fn len(&self) -> usize {
        self.all.len()
    }

    pub fn with_state(&self, state: ElementId) -> Option<NodeId> {
        self.by_state.get(&state).copied()
    }

    /// Whether the nodes of an earlier reading, and the capacities, still have their numbers.
    pub fn continues(&self, old: &Self) -> bool {
        let is_kept = |(id, node): (NodeId, &Node)| {
            self.cluster.nodes.get(id).is_some_and(|new| new.name == node.name && new.id == node.id)
        };
        old.cluster.nodes.iter().all(is_kept) && self.capacities == old.capacities
    }
}

/// Whether two readings of a node agree on what may happen there.
pub(super) fn has_same_state(one: &Node, other: &Node) -> bool {
    let flags = |node: &Node| {
        [node.online, node.unclean, node.pending, node.standby, node.maintenance, node.shutting_down, node.expected_up]
    };
    flags(one) == flags(other)
}

/// None if the state has more than one list of histories or attributes, or an attribute that is no plain pair.
fn state_parts(state: ElementRef<'_>, position: usize) -> Option<NodeParts> {
    let mut attributes = Vec::new();
    for name in ["lrm", "transient_attributes"] {
        if state.children_named(name).flat_map(ElementRef::children).count() > 1 || state.children_named(name).count() > 1 {
            return None;
        }
    }
    for pair in state.children_named("transient_attributes").flat_map(ElementRef::children).flat_map(ElementRef::children) {
        pair.attr("name")?;
        attributes.extend(name_of(pair).is_none().then_some(pair.element_id()));
    }
    Some(NodeParts { definition: None, state: Some(state.element_id()), position, attributes })
}

fn is_peculiar(cluster: &Cluster, id: NodeId) -> bool {
    let node = &cluster[id];
    let is_record = |name: &str| name.starts_with('#') && !BUILT_IN.contains(&name) && !name.starts_with(REPORTED_CAPACITY);
    let has_score = node.online && !node.shutting_down && node.score != Score::ZERO;
    has_score
        || is_cordoned(cluster, id)
        || node.attributes.names().any(|name| name.ends_with(LAST_PRIMARY) || node.online && is_record(name))
}
