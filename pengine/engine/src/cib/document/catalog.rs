//! Finds the histories of a resource, and recognizes those that say nothing, without going through all of them.
//!
//! With many nodes, nearly all histories are *quiet*: they only say that the resource doesn't run there. The quiet histories of one
//! resource and agent are of one *kind*, so a reader needs to look at only one of them. A document has a catalog only if its owner keeps
//! one up to date. That pays off if it is read many times.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;
use smol_str::SmolStr;

use super::Cib;
use crate::cib::tree::Mark;
use crate::cib::{ElementId, ElementRef};

/// The mark of a history that is not quiet. Those of the kinds follow it.
const NOT_QUIET: Mark = Mark::MIN;

#[derive(Debug, Clone, Default)]
pub(super) struct HistoryCatalog {
    /// How many elements the tree had at the last update.
    elements: usize,
    /// The histories of each primitive's instances. Some may have been removed or renamed since.
    by_primitive: FxHashMap<SmolStr, Vec<ElementId>>,
    /// The mark for each name and agent.
    kinds: FxHashMap<[Option<SmolStr>; 4], Mark>,
}

/// The name of a history without the number of an instance.
fn primitive_of(history: ElementRef<'_>) -> Option<&str> {
    history.id()?.split(':').next()
}

impl Cib {
    /// Adds the histories that are new or have changed since the last call.
    pub(crate) fn update_catalog(&mut self, is_quiet: impl Fn(ElementRef<'_>) -> bool) {
        let HistoryCatalog { elements, by_primitive, kinds } = &mut self.catalog;
        let new = (std::mem::replace(elements, self.tree.len())..self.tree.len()).map(ElementId::new);
        for id in self.tree.take_lost_marks().into_iter().chain(new) {
            let history = self.tree.get(id);
            if history.name() != "lrm_resource" {
                continue;
            }
            let known = by_primitive.entry(primitive_of(history).unwrap_or_default().into()).or_default();
            if !known.contains(&id) {
                known.push(id);
            }
            let next = NOT_QUIET.saturating_add(u32::try_from(kinds.len() + 1).unwrap_or(u32::MAX));
            let kind = || ["id", "class", "provider", "type"].map(|name| history.attr(name).map(SmolStr::new));
            let mark = if is_quiet(history) { *kinds.entry(kind()).or_insert(next) } else { NOT_QUIET };
            self.tree.set_mark(id, mark);
        }
    }

    /// The number of a history's kind, if the catalog knows it to be quiet.
    pub(crate) fn quiet_kind(&self, history: ElementRef<'_>) -> Option<usize> {
        Some(history.mark().filter(|&mark| mark != NOT_QUIET)?.get() as usize)
    }

    /// The histories of some primitives and of their instances. Those of each node are in the order of the document.
    #[doc(hidden)]
    #[must_use]
    pub fn histories_of(&self, primitives: &BTreeSet<&str>) -> Vec<ElementRef<'_>> {
        let is_meant = |history: &ElementRef<'_>| {
            let place = ["lrm_resource", "lrm_resources", "lrm", "node_state", "status", "cib"];
            primitive_of(*history).is_some_and(|primitive| primitives.contains(primitive))
                && history.ancestry().map(ElementRef::name).eq(place)
        };
        if self.catalog.elements != self.tree.len() || self.tree.has_lost_marks() {
            let all = self.root().children_named("status").flat_map(ElementRef::descendants);
            return all.filter(is_meant).collect();
        }
        let known = primitives.iter().filter_map(|&primitive| self.catalog.by_primitive.get(primitive));
        let known: BTreeSet<ElementId> = known.flatten().copied().collect();
        known.into_iter().map(|id| self.element(id)).filter(is_meant).collect()
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn the_catalog_follows_changes_and_is_never_wrong_in_between() {
        let history = |id: &str| format!("<lrm_resource id='{id}'><lrm_rsc_op rc-code='7'/></lrm_resource>");
        let list = format!("<lrm><lrm_resources>{}</lrm_resources></lrm>", ["a", "b:0", "b:1"].map(history).concat());
        let states = format!("<node_state>{list}</node_state>").repeat(2);
        let mut cib = Cib::parse(format!("<cib validate-with='none'><status>{states}</status></cib>")).unwrap();
        let update = |cib: &mut Cib| cib.update_catalog(|history| history.children().all(|at| at.attr("rc-code") == Some("7")));
        let found = |cib: &Cib, name| -> Vec<_> {
            cib.histories_of(&[name].into()).into_iter().map(|at| (at.element_id(), cib.quiet_kind(at))).collect()
        };
        update(&mut cib);
        let [(first, kind), (second, same)] = found(&cib, "a")[..] else { unreachable!() };
        assert!(kind.is_some() && kind == same);
        assert_eq!(found(&cib, "b").len(), 4);

        let entry = cib.element(first).child("lrm_rsc_op").unwrap().element_id();
        cib.tree_mut().set(entry, "rc-code", "0");
        cib.tree_mut().set(second, "id", "c");
        for _ in 0..2 {
            assert_eq!((found(&cib, "a"), found(&cib, "c").len()), (vec![(first, None)], 1));
            update(&mut cib);
        }
        cib.tree_mut().remove(first);
        assert_eq!(found(&cib, "a"), []);
    }
}
