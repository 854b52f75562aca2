//! What a person has put on hold in a running cluster: maintenances, standbys, stops, moves and bans (LANG-12c).
//!
//! A file that was written before the hold began says nothing about it. So its silence must not end the hold.

use std::collections::{BTreeMap, BTreeSet};

use super::live_settings::{OWN, Owner, add_pair, node_named, temporary_constraints};
use crate::cib::edit::pairs_named;
use crate::cib::{EditableCib, ElementId, ElementRef, parse_bool};

const TARGET_ROLE: &str = "target-role";

/// The holds that a new configuration was silent about.
#[derive(Debug, Clone, Default)]
pub struct KeptHolds {
    /// Each with its name and value.
    settings: BTreeSet<(Owner, String, String)>,
    constraints: Vec<String>,
}

impl KeptHolds {
    /// Gives a new configuration the holds of the live one that it says nothing about.
    pub fn keep(live: &EditableCib, new: &mut EditableCib) -> Self {
        let (live_owners, owners, mut kept) = (Owner::all(live), Owner::all(new), Self::default());
        for (owner, &element) in &live_owners {
            let element = live.element(element);
            for (name, pair) in holds(owner, element) {
                for heir in heirs(owner, element, new, &owners) {
                    if pairs_named(new.element(heir), owner.kind_of_sets(), name).next().is_some() {
                        continue;
                    }
                    if name == TARGET_ROLE {
                        remove_new_roles_below(live, &live_owners, new, heir);
                    }
                    add_pair(new, owner, heir, name, pair);
                    kept.settings.insert((owner.clone(), name.to_owned(), pair.attr("value").unwrap_or_default().to_owned()));
                }
            }
        }
        let stated: BTreeSet<String> = temporary_constraints(new).into_iter().map(|(id, _)| id).collect();
        for (id, constraint) in temporary_constraints(live) {
            let constraint = live.element(constraint);
            let has_resource = constraint.attr("rsc").is_none_or(|id| owners.contains_key(&Owner::Resource(id.to_owned())));
            if has_resource && !stated.contains(&id) {
                let section = new.section_mut("constraints");
                new.tree_mut().add_copy(Some(section), constraint);
                kept.constraints.push(id);
            }
        }
        kept
    }

    /// What the user should know about a load. None if the file has left out no hold.
    #[must_use]
    pub fn note(&self) -> Option<String> {
        let settings = self.settings.iter().map(|(owner, name, value)| match owner {
            Owner::Cluster => format!("{name}={value}"),
            Owner::Defaults => format!("{name}={value} in rsc_defaults"),
            Owner::Node(id) | Owner::Resource(id) => format!("{name}={value} of {id}"),
        });
        let all = Vec::from_iter(settings.chain(self.constraints.iter().cloned())).join(", ");
        (!all.is_empty()).then(|| {
            format!(
                "the cluster keeps {all}, because a stop, maintenance, standby, move or ban doesn't end by being left out of a \
                 file. End it with its own command, such as 'pengine resource start'"
            )
        })
    }
}

/// The pairs that put an element on hold. A set with a rule is a schedule, which belongs to the file.
fn holds<'c>(owner: &Owner, element: ElementRef<'c>) -> Vec<(&'c str, ElementRef<'c>)> {
    let mut found = Vec::new();
    let sets = element.children_named(owner.kind_of_sets()).filter(|set| set.child("rule").is_none());
    for pair in sets.flat_map(ElementRef::children) {
        let (Some(name), Some(value)) = (pair.attr("name"), pair.attr("value")) else { continue };
        let is_hold = match (owner, name) {
            (Owner::Cluster, "maintenance-mode" | "stop-all-resources")
            | (Owner::Node(_), "standby")
            | (Owner::Node(_) | Owner::Defaults | Owner::Resource(_), "maintenance") => parse_bool(value) == Some(true),
            (Owner::Node(_), _) => name.starts_with(OWN),
            (Owner::Defaults | Owner::Resource(_), "is-managed") => parse_bool(value) == Some(false),
            (Owner::Defaults | Owner::Resource(_), TARGET_ROLE) => value.eq_ignore_ascii_case("stopped"),
            _ => false,
        };
        if is_hold {
            found.push((name, pair));
        }
    }
    found
}

/// The elements of a new configuration that take over the holds of a live one. If a group or clone is renamed or dissolved, those are
/// its primitives.
fn heirs(owner: &Owner, live: ElementRef<'_>, new: &mut EditableCib, owners: &BTreeMap<Owner, ElementId>) -> Vec<ElementId> {
    if let Some(&same) = owners.get(owner) {
        return vec![same];
    }
    match owner {
        Owner::Cluster => vec![new.section_mut("crm_config")],
        Owner::Defaults => vec![new.section_mut("rsc_defaults")],
        Owner::Node(name) => Vec::from_iter(node_named(new, name, Some(live))),
        Owner::Resource(_) => {
            let primitives = live.descendants().filter(|part| part.name() == "primitive").filter_map(ElementRef::id);
            primitives.filter_map(|id| owners.get(&Owner::Resource(id.to_owned())).copied()).collect()
        }
    }
}

/// The role of a member overrides that of its group or clone, so stopping the whole has removed it. A file may still have it.
fn remove_new_roles_below(live: &EditableCib, live_owners: &BTreeMap<Owner, ElementId>, new: &mut EditableCib, whole: ElementId) {
    let mut unwanted = Vec::new();
    for part in new.element(whole).descendants() {
        let Some(&present) = part.id().and_then(|id| live_owners.get(&Owner::Resource(id.to_owned()))) else { continue };
        if pairs_named(live.element(present), "meta_attributes", TARGET_ROLE).next().is_none() {
            unwanted.extend(pairs_named(part, "meta_attributes", TARGET_ROLE).map(ElementRef::element_id));
        }
    }
    for pair in unwanted {
        new.tree_mut().remove(pair);
    }
}
