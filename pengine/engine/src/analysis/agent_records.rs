//! What agents record in the configuration, such as which node has the current data.
//!
//! A file has these records as they were when it was saved. Loading them could demote a healthy primary, or promote outdated data. So
//! the live values stay (LANG-12a).

use std::collections::{BTreeMap, BTreeSet};

use crate::agent::{is_kept_by_agent, is_setting_of_agent};
use crate::analysis::check::is_option;
use crate::analysis::data_guards::{differing_guards, guards, remove_guards, restore_guards};
use crate::analysis::live_settings::{node_named, nodes};
use crate::analysis::measured_utilization::keep_measured_utilization;
use crate::cib::edit::{OPTIONS_SET, Sets, pairs_named};
use crate::cib::{ConfiguredResource, EditableCib, ElementRef};
use crate::read::history::matching::base_name;

/// A permanent attribute of a node, or a cluster property.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Record {
    name: String,
    node: Option<String>,
}

/// The records of agents in which a new configuration differs from the live one.
#[derive(Debug, Clone, Default)]
pub struct AgentRecords {
    /// Those for which the live configuration decides, even if it has no value.
    kept: Vec<Record>,
    /// Those of resources that the live configuration knows nothing about.
    taken: Vec<Record>,
    /// The ids of the constraints that guard data. The live configuration decides about these, too.
    guards: Vec<String>,
}

impl AgentRecords {
    /// Compares two configurations.
    #[must_use]
    pub fn between(live: &EditableCib, new: &EditableCib) -> Self {
        let (old_pairs, new_pairs) = (pairs(live), pairs(new));
        let (old_agents, new_agents) = (Agents::of(live), Agents::of(new));
        let all: BTreeSet<&Record> = old_pairs.keys().chain(new_pairs.keys()).collect();
        let differing = all.into_iter().filter(|record| value(&old_pairs, record) != value(&new_pairs, record));
        // A record outlasts the removal of its resource.
        let is_known = |record: &Record| old_agents.own(&record.name) || old_pairs.keys().any(|old| old.name == record.name);
        let (kept, taken) = differing.filter(|record| new_agents.own(&record.name)).cloned().partition(is_known);
        Self { kept, taken, guards: differing_guards(live, new) }
    }

    /// Gives a new configuration the live values.
    pub fn keep(live: &EditableCib, new: &mut EditableCib) -> Self {
        let (records, live_pairs) = (Self::between(live, new), pairs(live));
        for record in &records.kept {
            restore(new, record, live_pairs.get(record).copied());
        }
        restore_guards(live, new, &records.guards);
        keep_measured_utilization(live, new);
        records
    }

    /// The same for only the constraints that guard data.
    pub fn keep_guards(live: &EditableCib, new: &mut EditableCib) -> Self {
        let guards = differing_guards(live, new);
        restore_guards(live, new, &guards);
        Self { guards, ..Self::default() }
    }

    /// Removes all records from a configuration that has no live cluster to take them from. Returns their list, if it had any.
    pub fn remove(cib: &mut EditableCib) -> Option<String> {
        let agents = Agents::of(cib);
        let records = Vec::from_iter(pairs(cib).into_keys().filter(|record| agents.own(&record.name)));
        records.iter().for_each(|record| restore(cib, record, None));
        let guards = Vec::from_iter(guards(cib).into_keys().map(str::to_owned));
        remove_guards(cib, &guards);
        let removed = Vec::from_iter((!records.is_empty()).then(|| list(&records)).into_iter().chain(guards));
        (!removed.is_empty()).then(|| removed.join(", "))
    }

    /// The same without the records that the new configuration doesn't mention.
    #[must_use]
    pub fn stated_in(mut self, new: &EditableCib) -> Self {
        let stated = pairs(new);
        self.kept.retain(|record| stated.contains_key(record));
        self.guards.retain(|id| guards(new).contains_key(id.as_str()));
        self
    }

    /// Whether both configurations have the same records.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.kept.is_empty() && self.taken.is_empty() && self.guards.is_empty()
    }

    /// Whether they differ in a constraint that guards data.
    #[must_use]
    pub fn has_guard(&self) -> bool {
        !self.guards.is_empty()
    }

    /// What the user should know about a load.
    #[must_use]
    pub fn notes(&self) -> Vec<String> {
        let mut notes = Vec::new();
        if !self.kept.is_empty() {
            notes.push(format!(
                "the cluster keeps its own values of {}, because agents record there which node has the current data. To change one, \
                 use 'pengine node attribute' or 'pengine configure set'",
                list(&self.kept)
            ));
        }
        if !self.taken.is_empty() {
            notes.push(format!(
                "the cluster has no values of its own for {}, so the loaded ones apply. If they are from a backup, they may favour a \
                 node with outdated data",
                list(&self.taken)
            ));
        }
        if !self.guards.is_empty() {
            notes.push(format!(
                "a load doesn't add or lift {}, because such a constraint keeps outdated data from being used. It follows a renamed \
                 resource. To remove one, use 'pengine configure delete'",
                self.guards.join(", ")
            ));
        }
        notes
    }
}

/// Each name with its nodes, as in `master-db (alice, bob)`.
fn list(records: &[Record]) -> String {
    let of_name = |same: &[Record]| {
        let nodes: Vec<&str> = same.iter().filter_map(|record| record.node.as_deref()).collect();
        let name = &same.first()?.name;
        Some(if nodes.is_empty() { name.clone() } else { format!("{name} ({})", nodes.join(", ")) })
    };
    records.chunk_by(|one, next| one.name == next.name).filter_map(of_name).collect::<Vec<_>>().join(", ")
}

/// The agents of a configuration.
struct Agents<'c> {
    primitives: Vec<Primitive<'c>>,
    /// The node attributes that rules and constraints read.
    tested: BTreeSet<&'c str>,
}

struct Primitive<'c> {
    id: &'c str,
    agent: &'c str,
    has_instances: bool,
}

impl<'c> Agents<'c> {
    fn of(cib: &'c EditableCib) -> Self {
        let elements = || cib.section("configuration").into_iter().flat_map(ElementRef::descendants);
        let primitive = |at: ElementRef<'c>| {
            let agent = ConfiguredResource::of(at).agent()?;
            let has_instances = at.ancestry().any(|whole| matches!(whole.name(), "clone" | "master" | "bundle"));
            Some(Primitive { id: at.id()?, agent, has_instances })
        };
        let tested = elements().flat_map(|at| ["attribute", "score-attribute", "node-attribute"].map(|name| at.attr(name)));
        Self {
            primitives: elements().filter(|at| at.name() == "primitive").filter_map(primitive).collect(),
            tested: tested.flatten().collect(),
        }
    }

    /// Whether an agent writes the attribute or property with this name.
    fn own(&self, name: &str) -> bool {
        let scored = name.strip_prefix("master-").map(base_name);
        self.primitives.iter().any(|&Primitive { id, agent, has_instances }| {
            // Any agent names what its instances share after their resource. Administrators set attributes for their rules.
            let is_named_after = has_instances && name.strip_prefix(id).is_some_and(|rest| rest.starts_with(['-', '_', ':']));
            let is_of_administrator = || self.tested.contains(name) || is_option(name) || is_setting_of_agent(agent, name);
            scored == Some(id) || is_kept_by_agent(agent, id, name) || is_named_after && !is_of_administrator()
        })
    }
}

type Pairs<'c> = BTreeMap<Record, ElementRef<'c>>;

fn value<'c>(pairs: &Pairs<'c>, record: &Record) -> Option<&'c str> {
    pairs.get(record)?.attr("value")
}

fn kind_of_sets(node: Option<&str>) -> &'static str {
    if node.is_some() { "instance_attributes" } else { "cluster_property_set" }
}

/// The first pair of each name, which is the one that agents change.
fn pairs(cib: &EditableCib) -> Pairs<'_> {
    let named_nodes = nodes(cib).filter_map(|node| Some((Some(node.attr("uname")?), node)));
    let mut found = Pairs::new();
    for (node, owner) in named_nodes.chain(cib.section("crm_config").map(|properties| (None, properties))) {
        for pair in owner.children_named(kind_of_sets(node)).flat_map(|set| set.children_named("nvpair")) {
            if let Some(name) = pair.attr("name") {
                found.entry(Record { name: name.to_owned(), node: node.map(str::to_owned) }).or_insert(pair);
            }
        }
    }
    found
}

/// Gives a record its live value, or removes it.
fn restore(new: &mut EditableCib, record: &Record, live: Option<ElementRef<'_>>) {
    let (set, value) = (live.and_then(ElementRef::parent), live.and_then(|pair| pair.attr("value")));
    let owner = match &record.node {
        Some(name) => node_named(new, name, set.and_then(ElementRef::parent)),
        None => Some(new.section_mut("crm_config")),
    };
    let Some(owner) = owner else { return };
    let kind = kind_of_sets(record.node.as_deref());
    let is_missing = pairs_named(new.element(owner), kind, &record.name).next().is_none();
    let mut sets = Sets::of(new.tree_mut(), owner, kind);
    match set {
        // Agents look for their properties in sets of their own, such as `mysql_replication`.
        Some(set) if is_missing && record.node.is_none() => sets.set_in(set.id().unwrap_or(OPTIONS_SET), &record.name, value),
        _ => sets.set(&record.name, value),
    }
}
