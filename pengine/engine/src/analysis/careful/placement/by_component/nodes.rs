//! Chooses the nodes that the excerpt of a component needs, and makes that excerpt.
//!
//! Most nodes are alike for a component: it has nothing on them, and its constraints don't name them. A few *spare* ones stand for
//! all of these.

use std::collections::{BTreeMap, BTreeSet};

use super::definitions::{Definition, Key};
use super::excerpt::copy;
use super::index::Index;
use crate::analysis::careful::Policy;
use crate::analysis::record::StatusSection;
use crate::cib::{Cib, ElementId, ElementRef};
use crate::model::{Beyond, NodeId, Precautions, Settings};
use crate::read::history::known::AGENT;
use crate::read::history::quiet_probe::is_quiet_probe;
use crate::schedule::names::{is_pattern, subject};
use crate::schedule::{Schedule, Snapshot};

/// The nodes of a component's excerpt, apart from those that each excerpt has.
#[derive(Debug, Clone, Default)]
pub(super) struct Cast {
    /// The nodes that differ from others for it, sorted.
    pub special: Vec<NodeId>,
    /// How many spare nodes it needs. None stands for all nodes.
    pub spares: Option<usize>,
}

/// A small CIB with some components.
#[derive(Debug)]
pub(super) struct Excerpt {
    cib: Cib,
    settings: Settings,
    beyond: Beyond,
    /// The number that each of its nodes has in the whole cluster.
    pub nodes: Vec<NodeId>,
    /// Its spare nodes, by their numbers in the excerpt. It has none if it has all nodes.
    pub spares: Vec<NodeId>,
}

impl Cast {
    /// None if the state has something about the component that may concern others, too.
    pub fn of(index: &Index, cib: &Cib, definition: &Definition) -> Option<Self> {
        let hosts = &index.hosts;
        let mut special = BTreeSet::from_iter(definition.named_nodes.iter().filter_map(|name| hosts.cluster.node_named(name)));
        let mut histories = vec![0; if hosts.probed.is_empty() { 0 } else { hosts.len() }];
        for name in &definition.names {
            let mut plain_kind = None;
            for record in index.records.of(name) {
                let Some(element) = record.element.map(|id| cib.element(id)) else {
                    special.insert(record.node);
                    continue;
                };
                // Without inventories nearly all records are such histories, and those of one kind are alike.
                let kind = cib.quiet_kind(element);
                if kind.is_some() && kind == plain_kind {
                    histories.get_mut(record.node.index()).into_iter().for_each(|count| *count += 1);
                    continue;
                }
                let is_history = element.name() == "lrm_resource";
                let is_plain = if is_history {
                    !is_pattern(element.id()?) && element.attr("container").is_none()
                } else {
                    !index.definitions.is_ambiguous(subject(element.attr("name")?)?)
                };
                is_plain.then_some(())?;
                // A history of another agent has to be dropped, even if it only says "stopped".
                let is_configured = element.id() == Some(name) && has_agent_of(element, definition.primitives.get(name), cib);
                if is_history && is_configured && is_quiet_probe(element) {
                    histories.get_mut(record.node.index()).into_iter().for_each(|count| *count += 1);
                    plain_kind = kind;
                } else {
                    special.insert(record.node);
                    special.extend(migration_ends(element).filter_map(|name| hosts.cluster.node_named(name)));
                }
            }
        }
        special.extend(hosts.probed.iter().filter(|node| histories[node.index()] < definition.primitives.len()));
        // Most clones have at most three instances.
        let spares = if definition.has_clone { 4 } else { 1 };
        Some(Self { special: special.into_iter().collect(), spares: (!definition.reads_all_nodes).then_some(spares) })
    }
}

fn has_agent_of(history: ElementRef<'_>, primitive: Option<&ElementId>, cib: &Cib) -> bool {
    primitive.is_some_and(|&primitive| AGENT.iter().all(|name| history.attr(name) == cib.element(primitive).attr(name)))
}

fn migration_ends(history: ElementRef<'_>) -> impl Iterator<Item = &str> {
    history.children().flat_map(|entry| ["migrate_source", "migrate_target"].into_iter().filter_map(move |name| entry.attr(name)))
}

fn set_on_nodes<'n>(cib: &mut Cib, nodes: impl Iterator<Item = &'n str>, name: &str, value: &str) {
    let mut section = StatusSection::new(cib, false);
    for node in nodes {
        // An online node has a state.
        let Ok(state) = section.node_state(node, None) else { continue };
        section.put_transient_attribute(state, name, value);
    }
    section.finish();
}

impl Excerpt {
    /// The excerpt with some components, their nodes, and further nodes.
    pub fn of(index: &Index, cib: &Cib, settings: &Settings, components: &[(&Key, &Cast)], further: &[NodeId]) -> Self {
        let hosts = &index.hosts;
        let mut nodes =
            BTreeMap::from_iter(hosts.peculiar.iter().chain(&hosts.unclean).chain(further).map(|&node| (node, false)));
        let mut wanted = Some(0);
        for (_, cast) in components {
            nodes.extend(cast.special.iter().map(|&node| (node, false)));
            wanted = wanted.zip(cast.spares).map(|(most, spares)| spares.max(most));
        }
        let spares =
            wanted.map(|wanted| Vec::from_iter(hosts.available.iter().filter(|node| !nodes.contains_key(node)).take(wanted)));
        match spares.filter(|spares| Some(spares.len()) == wanted) {
            Some(spares) => nodes.extend(spares.into_iter().map(|&node| (node, true))),
            None => nodes = hosts.cluster.nodes.ids().map(|node| (node, false)).collect(),
        }

        let (mut pieces, mut records) = (index.definitions.shared.clone(), Vec::new());
        for (key, _) in components {
            let definition = index.definitions.get(key);
            pieces.extend(&definition.pieces);
            for record in
                definition.names.iter().flat_map(|name| index.records.of(name)).filter(|at| nodes.contains_key(&at.node))
            {
                records.extend(hosts.get(record.node).parts.state.zip(record.element));
            }
        }
        // The numbers of elements differ in a controller that was saved and restored, and the order must not.
        records.sort_unstable_by_key(|&(state, record): &(ElementId, ElementId)| (state, cib.element(record).id()));
        let parts = Vec::from_iter(nodes.keys().map(|&node| &hosts.get(node).parts));
        let mut excerpt = copy(cib, &parts, &pieces, &records);
        if let Some((tickets, status)) = index.tickets.zip(excerpt.root().child("status").map(ElementRef::element_id)) {
            excerpt.tree_mut().add_copy(Some(status), cib.element(tickets));
        }
        let is_own = |name: &str| {
            subject(name).is_some_and(|name| components.iter().any(|(key, _)| **key == index.definitions.key_of(name)))
        };
        for (name, value) in index.everywhere.iter().filter(|(name, _)| is_own(name)) {
            let online = nodes.keys().map(|&node| &hosts.cluster[node]).filter(|node| node.is_online_clean());
            set_on_nodes(&mut excerpt, online.map(|node| node.name.as_str()), name, value);
        }
        let membership = nodes.keys().filter_map(|&node| hosts.get(node).membership.clone()).collect();
        Self {
            cib: excerpt,
            settings: Settings {
                now: settings.now,
                sanitized: settings.sanitized,
                limits: settings.limits,
                membership,
                ..Settings::default()
            },
            beyond: Beyond { has_fence_device: index.definitions.has_fence_device },
            spares: nodes.values().enumerate().filter(|(_, is_spare)| **is_spare).map(|(at, _)| NodeId::new(at)).collect(),
            nodes: nodes.into_keys().collect(),
        }
    }

    /// The same with a change of its resources and constraints.
    pub fn edited(mut self, edit: impl FnOnce(&mut Cib)) -> Self {
        edit(&mut self.cib);
        self
    }

    #[cfg(feature = "check")]
    pub fn cib(&self) -> &Cib {
        &self.cib
    }

    pub fn into_cib(self) -> Cib {
        self.cib
    }

    /// The scheduler's run on it, with the precautions that come before the placer.
    pub fn prepare(&self, policy: Policy) -> Schedule<'_> {
        let precautions = Precautions { beyond: Some(self.beyond), ..Precautions::default() };
        let schedule = Snapshot::read_with(&self.cib, &self.settings, precautions).schedule();
        if policy == Policy::Careful { schedule.prepared().unwrap_or(schedule) } else { schedule }
    }

    /// The number in the whole cluster of one of its nodes.
    pub fn outer(&self, node: NodeId) -> NodeId {
        self.nodes[node.index()]
    }

    /// The reverse.
    pub fn inner(&self, node: NodeId) -> Option<NodeId> {
        self.nodes.binary_search(&node).ok().map(NodeId::new)
    }
}
