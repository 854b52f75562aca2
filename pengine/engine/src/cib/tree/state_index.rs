//! Finds the state of a node by its name. A fleet has hundreds, and each event needs one of them several times.

use std::sync::OnceLock;

use rustc_hash::FxHashMap;
use smallvec::SmallVec;
use smol_str::{SmolStr, StrExt};

use super::{ElementId, ElementRef, Tree};

/// It is built on first use, and dropped when the status section or a state itself changes.
#[derive(Debug, Default)]
pub(super) struct StateIndex(OnceLock<(ElementId, FxHashMap<SmolStr, SmallVec<ElementId, 1>>)>);

/// With fewer elements in the tree, a search is faster than an index.
const FEW_ELEMENTS: usize = 1024;

impl Tree {
    pub(super) fn unindex_state(&mut self, changed: ElementId) {
        let Some(&(status, _)) = self.state_index.0.get() else { return };
        if changed == status || self.elements[changed].parent == Some(status) {
            self.state_index = StateIndex::default();
        }
    }
}

impl<'t> ElementRef<'t> {
    /// The states in this status section that have a node's name in any case, in their order.
    #[doc(hidden)]
    #[must_use]
    pub fn states_named(self, node: &str) -> SmallVec<ElementRef<'t>, 1> {
        let build = || {
            let mut by_name = FxHashMap::<SmolStr, SmallVec<ElementId, 1>>::default();
            for state in self.children_named("node_state") {
                by_name.entry(state.attr("uname").unwrap_or_default().to_ascii_lowercase_smolstr()).or_default().push(state.id);
            }
            (self.id, by_name)
        };
        let has_name = |state: &ElementRef<'_>| state.attr("uname").is_some_and(|name| name.eq_ignore_ascii_case(node));
        match (self.tree.len() > FEW_ELEMENTS).then(|| self.tree.state_index.0.get_or_init(build)) {
            Some((status, by_name)) if *status == self.id => {
                let states = by_name.get(&node.to_ascii_lowercase_smolstr()).into_iter().flatten();
                states.map(|&state| self.tree.get(state)).filter(has_name).collect()
            }
            _ => self.children_named("node_state").filter(has_name).collect(),
        }
    }
}
