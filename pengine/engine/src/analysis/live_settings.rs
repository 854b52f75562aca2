//! The settings that belong to a running cluster, and not to the file that describes it (LANG-12b).

use std::collections::{BTreeMap, BTreeSet};

use crate::agent::DRBD_CONSTRAINT;
use crate::cib::edit::{MoveKind, Sets, is_resource};
use crate::cib::{EditableCib, ElementId, ElementRef, parse_bool};

/// Our own commands begin the names of their attributes and constraints with this.
pub(super) const OWN: &str = "pengine-";
const OPTIONS: [&str; 7] = [
    "maintenance-mode",
    "stop-all-resources",
    "dc-version",
    "cluster-infrastructure",
    "cluster-name",
    "have-watchdog",
    "last-lrm-refresh",
];

/// An element that can have such settings.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Owner {
    Cluster,
    Defaults,
    Node(String),
    Resource(String),
}

impl Owner {
    pub(super) fn all(cib: &EditableCib) -> BTreeMap<Self, ElementId> {
        let owner = |element: ElementRef<'_>| match element.name() {
            "crm_config" => Some(Self::Cluster),
            "rsc_defaults" => Some(Self::Defaults),
            "node" => Some(Self::Node(element.attr("uname")?.to_owned())),
            name if is_resource(name) => Some(Self::Resource(element.id()?.to_owned())),
            _ => None,
        };
        let elements = cib.section("configuration").into_iter().flat_map(ElementRef::descendants);
        elements.filter_map(|element| Some((owner(element)?, element.element_id()))).collect()
    }

    pub(super) fn kind_of_sets(&self) -> &'static str {
        match self {
            Self::Cluster => "cluster_property_set",
            Self::Node(_) => "instance_attributes",
            Self::Defaults | Self::Resource(_) => "meta_attributes",
        }
    }

    /// A set with a rule is a schedule, which belongs to the file.
    fn live_pairs<'c>(&self, element: ElementRef<'c>) -> Vec<(&'c str, ElementRef<'c>)> {
        let is_live = |name: &&str| match self {
            Self::Cluster => OPTIONS.contains(name),
            Self::Node(_) => matches!(*name, "standby" | "maintenance" | "cordon") || name.starts_with(OWN),
            Self::Defaults | Self::Resource(_) => matches!(*name, "maintenance" | "is-managed"),
        };
        let sets = element.children_named(self.kind_of_sets()).filter(|set| set.child("rule").is_none());
        sets.flat_map(ElementRef::children).filter_map(|pair| Some((pair.attr("name").filter(is_live)?, pair))).collect()
    }
}

/// The groups and clones that have a maintenance, a move or a ban, and that a new configuration dissolves or renames while it keeps
/// a member. That member would lose it.
#[must_use]
pub fn dissolved_with_live_settings(live: &EditableCib, new: &EditableCib) -> Vec<String> {
    let (owners, constraints) = (Owner::all(new), temporary_constraints(live));
    let stays = |id: &str| owners.contains_key(&Owner::Resource(id.to_owned()));
    let is_in_force =
        |(name, pair): &(&str, ElementRef<'_>)| pair.attr("value").and_then(parse_bool) == Some(*name == "maintenance");
    let mut dissolved = Vec::new();
    for (owner, element) in Owner::all(live) {
        let (Owner::Resource(id), element) = (&owner, live.element(element)) else { continue };
        let has_any = owner.live_pairs(element).iter().any(is_in_force)
            || constraints.iter().any(|&(_, constraint)| live.element(constraint).attr("rsc") == Some(id));
        if has_any && !stays(id) && element.descendants().filter_map(ElementRef::id).any(stays) {
            dissolved.push(id.clone());
        }
    }
    dissolved
}

/// The resources, constraints, fencing levels, alerts, options, defaults and other named elements that a new configuration lacks.
/// Moves and bans don't count, because they only go with their resources.
#[must_use]
pub fn removed_elements(live: &EditableCib, new: &EditableCib) -> Vec<String> {
    let kept = BTreeSet::from_iter(named_elements(new));
    let temporary = BTreeSet::from_iter(temporary_constraints(live).into_iter().map(|(id, _)| id));
    // A guard follows its resource to a new name.
    named_elements(live).into_iter().filter(|id| !kept.contains(id) && !temporary.contains(id) && !guards_data(id)).collect()
}

fn named_elements(cib: &EditableCib) -> Vec<String> {
    let mut names = Vec::new();
    for element in cib.section("configuration").into_iter().flat_map(ElementRef::descendants) {
        let section = element.parent().map(ElementRef::name).unwrap_or_default();
        if element.name() == "fencing-level" {
            // A text has no ids for levels.
            let target = ["target", "target-pattern", "target-value"].into_iter().find_map(|name| element.attr(name));
            names.push(format!("fencing level {} of {}", element.attr("index").unwrap_or_default(), target.unwrap_or_default()));
        } else if is_resource(element.name()) || matches!(section, "resources" | "constraints" | "tags" | "alerts" | "acls") {
            names.extend(element.id().map(str::to_owned));
        }
    }
    for (section, kind) in
        [("crm_config", "the option"), ("rsc_defaults", "the resource default"), ("op_defaults", "the operation default")]
    {
        let pairs = cib.section(section).into_iter().flat_map(ElementRef::descendants).filter(|pair| pair.name() == "nvpair");
        names.extend(pairs.filter_map(|pair| pair.attr("name")).map(|name| format!("{kind} {name}")));
    }
    names
}

/// Gives a new configuration the standbys, maintenances, moves and bans of the live one, and what the cluster has set itself. Returns
/// the settings and constraints of the new one that this has overruled.
pub fn keep_live_settings(live: &EditableCib, new: &mut EditableCib) -> BTreeSet<String> {
    let (live_owners, mut overruled) = (Owner::all(live), BTreeSet::new());
    if live_owners.contains_key(&Owner::Defaults) {
        new.section_mut("rsc_defaults");
    }
    let owners = Owner::all(new);
    for (owner, &element) in &owners {
        // A new resource may well be meant to begin unmanaged.
        let Some(kept) = live_owners.get(owner).map(|&at| owner.live_pairs(live.element(at))) else { continue };
        let mut unwanted = Vec::new();
        for (name, pair) in owner.live_pairs(new.element(element)) {
            if !kept.iter().any(|(own, kept)| *own == name && kept.attr("value") == pair.attr("value")) {
                overruled.insert(name.to_owned());
            }
            unwanted.push(pair.element_id());
        }
        unwanted.into_iter().for_each(|pair| new.tree_mut().remove(pair));
        kept.into_iter().for_each(|(name, pair)| add_pair(new, owner, element, name, pair));
    }
    for (id, constraint) in temporary_constraints(new) {
        new.tree_mut().remove(constraint);
        overruled.insert(id);
    }
    let section = new.section_mut("constraints");
    for (id, constraint) in temporary_constraints(live) {
        overruled.remove(&id);
        let constraint = live.element(constraint);
        if constraint.attr("rsc").is_none_or(|resource| owners.contains_key(&Owner::Resource(resource.to_owned()))) {
            new.tree_mut().add_copy(Some(section), constraint);
        }
    }
    overruled
}

pub(super) fn add_pair(new: &mut EditableCib, owner: &Owner, element: ElementId, name: &str, live: ElementRef<'_>) {
    Sets::of(new.tree_mut(), element, owner.kind_of_sets()).set(name, live.attr("value"));
    // `cluster start` knows the maintenance of `cluster stop` by its id.
    let added = owner.live_pairs(new.element(element)).into_iter().find(|(own, _)| *own == name).map(|(_, at)| at.element_id());
    if let Some((added, id)) = added.zip(live.id().filter(|id| id.starts_with(OWN))) {
        new.tree_mut().set(added, "id", id);
    }
}

/// Whether the location constraint with this id keeps outdated data from being used.
#[must_use]
pub fn guards_data(id: &str) -> bool {
    id.starts_with(DRBD_CONSTRAINT)
}

/// Moves and bans. Those that guard data are kept with the records of agents.
pub(super) fn temporary_constraints(cib: &EditableCib) -> Vec<(String, ElementId)> {
    let is_temporary = |id: &&str| MoveKind::of_id(id).is_some() || id.starts_with(OWN) && !guards_data(id);
    let locations = cib.section("constraints").into_iter().flat_map(|all| all.children_named("rsc_location"));
    locations.filter_map(|location| Some((location.id().filter(is_temporary)?.to_owned(), location.element_id()))).collect()
}

pub(super) fn nodes(cib: &EditableCib) -> impl Iterator<Item = ElementRef<'_>> {
    cib.section("nodes").into_iter().flat_map(|nodes| nodes.children_named("node"))
}

/// Finds a node, or adds the live one without its attributes. The cluster would add it again, too, but its records would be gone.
pub(super) fn node_named(new: &mut EditableCib, name: &str, live: Option<ElementRef<'_>>) -> Option<ElementId> {
    if let Some(node) = nodes(new).find(|node| node.attr("uname") == Some(name)) {
        return Some(node.element_id());
    }
    // Another node may have got its id.
    let live = live.filter(|live| nodes(new).all(|node| node.id() != live.id()))?;
    let section = new.section_mut("nodes");
    Some(new.tree_mut().copy_one(Some(section), live))
}
