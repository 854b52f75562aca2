//! Transient attributes that the core looks for at many events, and that most clusters don't have. A fleet has an assignment for each
//! instance, so a search through all attributes would cost more than the event itself.

use pengine::Cib;
use pengine::cib::ElementRef;
use pengine::fencing::LACKS_SBD;

use super::Document;
use crate::core::StateChange;
use crate::core::change::records::WATCHDOG;
use crate::core::status_change::node_states;

/// The attribute with the digests of the devices that have unfenced a node.
pub(in crate::core) const UNFENCING_DIGESTS: &str = "#digests-all";

const RARE: [&str; 3] = [WATCHDOG, LACKS_SBD, UNFENCING_DIGESTS];

impl Document {
    /// Whether any node may have one of the rare attributes.
    pub(in crate::core) fn may_have_attribute(&self, name: &str) -> bool {
        debug_assert!(RARE.contains(&name));
        let known = self.rare_attributes.get_or_init(|| present_in(&self.cib));
        debug_assert!(present_in(&self.cib).iter().all(|present| known.contains(present)));
        known.contains(&name)
    }
}

/// Whether a change sets or removes one of them.
pub(super) fn are_changed_by(change: &StateChange) -> bool {
    matches!(change, StateChange::Attribute { name, .. } if RARE.contains(&name.as_str()))
}

fn present_in(cib: &Cib) -> Vec<&'static str> {
    let sets = node_states(cib).flat_map(|state| state.children_named("transient_attributes"));
    let mut found = Vec::new();
    for name in sets.flat_map(ElementRef::descendants).filter_map(|pair| pair.attr("name")) {
        if let Some(rare) = RARE.into_iter().find(|&rare| rare == name && !found.contains(&rare)) {
            found.push(rare);
        }
    }
    found
}
