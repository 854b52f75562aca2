//! Finds the components that a change of the configuration concerns. All others keep their numbers, and what is known about them.

use rustc_hash::{FxHashMap, FxHashSet};

use super::components::{ComponentId, ComponentSet, Components};
use super::pieces::is_list;
use crate::cib::{Change, Cib, ElementId};

/// The components of a changed configuration.
#[derive(Debug)]
pub(super) struct Regrouping {
    pub components: Components,
    /// The components that exist no more.
    pub dissolved: ComponentSet,
    /// Those that take their place.
    pub formed: ComponentSet,
}

impl Regrouping {
    /// Returns nothing if the changes may concern all resources.
    pub fn of(old: &Components, cib: &Cib, changes: &[Change]) -> Option<Self> {
        let (edited, new) = (edited_pieces(cib, changes)?, Components::of(cib)?);
        let mut owners: FxHashMap<ElementId, ComponentId> = old.elements.iter().copied().collect();
        let (mut dissolved, mut formed, mut unchanged) = (ComponentSet::new(), ComponentSet::new(), Vec::new());
        for &(element, component) in &new.elements {
            match owners.remove(&element) {
                Some(before) if !edited.contains(&element) => unchanged.push((before, component)),
                before => {
                    dissolved.extend(before);
                    formed.insert(component);
                }
            }
        }
        dissolved.extend(owners.into_values());
        // An unchanged piece ties the component that it had to the one that it has.
        let mut is_growing = true;
        while std::mem::take(&mut is_growing) {
            unchanged.retain(|&(before, now)| {
                let is_concerned = dissolved.contains(&before) || formed.contains(&now);
                if is_concerned {
                    is_growing |= dissolved.insert(before) | formed.insert(now);
                }
                !is_concerned
            });
        }
        let is_common = dissolved.contains(&ComponentId::COMMON) || formed.contains(&ComponentId::COMMON);
        // A name with a dot can match the attributes of any other resource (HIST-65).
        if is_common || new.by_name.with_dots().any(|component| formed.contains(&component)) {
            return None;
        }
        let kept: FxHashMap<ComponentId, ComponentId> = unchanged.into_iter().map(|(before, now)| (now, before)).collect();
        let components = new.following(old, &kept);
        let formed = formed.into_iter().map(|component| old.number_after(component)).collect();
        Some(Self { components, dissolved, formed })
    }
}

/// The pieces in which something has changed. Returns nothing if anything else has.
fn edited_pieces(cib: &Cib, changes: &[Change]) -> Option<FxHashSet<ElementId>> {
    let mut edited = FxHashSet::default();
    for &change in changes {
        let place = cib.element(change.place());
        if !is_list(place) {
            edited.insert(place.ancestry().find(|at| at.parent().is_some_and(is_list))?.element_id());
        } else if let Change::Removed { element, .. } = change {
            // It may have come back in another place.
            edited.insert(element);
        }
    }
    Some(edited)
}
