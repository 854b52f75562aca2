//! The location constraints that a command to move or ban a resource leaves.

use super::{Ids, section};
use crate::cib::{ElementId, ElementRef, Tree, xml_id};

const PREFER: &str = "cli-prefer-";
const BAN: &str = "cli-ban-";
/// Old clusters have bans with such ids.
const OLD_BAN: &str = "cli-standby-";

/// What such a constraint does.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MoveKind {
    /// It draws the resource to a node.
    Prefer,
    /// It keeps the resource off a node.
    Ban,
}

impl MoveKind {
    /// The kind that the id of a constraint tells. The rest of the id tells nothing: names can contain `-on-` too.
    #[must_use]
    pub fn of_id(id: &str) -> Option<Self> {
        let prefixes = [(PREFER, Self::Prefer), (BAN, Self::Ban), (OLD_BAN, Self::Ban)];
        prefixes.into_iter().find(|(prefix, _)| id.starts_with(prefix)).map(|(_, kind)| kind)
    }
}

/// A constraint that a move or a ban has left.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct Move<'t> {
    /// The constraint.
    pub element: ElementRef<'t>,
    /// What it does.
    pub kind: MoveKind,
    /// The resource.
    pub resource: &'t str,
    /// The node. A constraint with a rule has none.
    pub node: Option<&'t str>,
}

impl Move<'_> {
    /// Whether it is about this node.
    #[must_use]
    pub fn is_on(&self, node: &str) -> bool {
        self.node.is_some_and(|own| own.eq_ignore_ascii_case(node))
    }
}

/// The moves and bans below the `cib` element.
pub fn moves(root: ElementRef<'_>) -> impl Iterator<Item = Move<'_>> {
    let constraints = root.child("configuration").and_then(|configuration| configuration.child("constraints"));
    constraints.into_iter().flat_map(|section| section.children_named("rsc_location")).filter_map(|element| {
        Some(Move { element, kind: MoveKind::of_id(element.id()?)?, resource: element.attr("rsc")?, node: element.attr("node") })
    })
}

/// Adds the constraint of a move or a ban, or renews the one that is there.
pub fn add_move(tree: &mut Tree, root: ElementId, kind: MoveKind, resource: &str, node: &str) {
    let (wanted, score) = match kind {
        MoveKind::Prefer => (format!("{PREFER}{resource}"), "INFINITY"),
        MoveKind::Ban => (xml_id(&format!("{BAN}{resource}-on-{node}")), "-INFINITY"),
    };
    let is_same = |known: &Move<'_>| {
        (known.kind, known.resource) == (kind, resource) && (known.is_on(node) || known.element.id() == Some(&wanted))
    };
    let known = moves(tree.get(root)).find(is_same).map(|known| known.element.element_id());
    let location = known.unwrap_or_else(|| {
        // The ban of `a-on-b` from `c` wants the same id as that of `a` from `b-on-c`.
        let all = tree.get(root).child("configuration").into_iter().flat_map(ElementRef::descendants).filter_map(ElementRef::id);
        let id = all.filter(|id| id.starts_with(&wanted)).collect::<Ids>().take(&wanted);
        let constraints = section(tree, root, "constraints");
        tree.add_child_with(constraints, "rsc_location", &[("id", &id)])
    });
    for (name, value) in [("rsc", resource), ("role", "Started"), ("node", node), ("score", score)] {
        tree.set(location, name, value);
    }
}

/// Removes some moves and bans.
pub fn remove_moves(tree: &mut Tree, root: ElementId, is_meant: impl Fn(&Move<'_>) -> bool) {
    let found: Vec<ElementId> = moves(tree.get(root)).filter(is_meant).map(|found| found.element.element_id()).collect();
    found.into_iter().for_each(|constraint| tree.remove(constraint));
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cib::EditableCib;

    #[test]
    fn bans_that_want_the_same_id_stay_apart() {
        let mut cib = EditableCib::empty("pacemaker-4.0");
        let root = cib.root().element_id();
        for (resource, node) in [("a-on-b", "c"), ("a", "b-on-c"), ("a", "b-on-c"), ("a-on-b", "c")] {
            add_move(cib.tree_mut(), root, MoveKind::Ban, resource, node);
        }
        let bans: Vec<_> = moves(cib.root()).map(|ban| (ban.element.id(), ban.resource, ban.node)).collect();
        let first = (Some("cli-ban-a-on-b-on-c"), "a-on-b", Some("c"));
        assert_eq!(bans, [first, (Some("cli-ban-a-on-b-on-c-0"), "a", Some("b-on-c"))]);
        remove_moves(cib.tree_mut(), root, |ban| ban.is_on("C"));
        assert_eq!(moves(cib.root()).map(|ban| ban.resource).collect::<Vec<_>>(), ["a"]);
    }
}
