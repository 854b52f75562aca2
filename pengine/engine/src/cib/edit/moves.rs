//! The location constraints that a command to move or ban a resource leaves.

use super::{Ids, section};
use crate::cib::{ElementId, ElementRef, Tree, format_utc, xml_id};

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
    /// The node, if the constraint or its rule names one.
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
        let is_about_node =
            |test: &ElementRef<'_>| test.attr("attribute") == Some("#uname") && test.attr("operation") == Some("eq");
        let node = element.attr("node").or_else(|| element.descendants().find(is_about_node)?.attr("value"));
        Some(Move { element, kind: MoveKind::of_id(element.id()?)?, resource: element.attr("rsc")?, node })
    })
}

/// What limits a move or a ban.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct MoveLimits {
    /// It is only about the promoted role.
    pub is_of_primary: bool,
    /// When it ends, in seconds since the epoch.
    pub until: Option<i64>,
}

/// Adds the constraint of a move or a ban, or renews the one that is there.
pub fn add_move(tree: &mut Tree, root: ElementId, kind: MoveKind, resource: &str, node: &str, limits: MoveLimits) {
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
    let rules: Vec<ElementId> = tree.get(location).children().map(ElementRef::element_id).collect();
    rules.into_iter().for_each(|rule| tree.remove(rule));
    let role = if limits.is_of_primary { "Promoted" } else { "Started" };
    for (name, value) in [("rsc", resource), ("role", role), ("node", node), ("score", score)] {
        tree.set(location, name, value);
    }
    let Some(until) = limits.until else { return };
    ["node", "score"].into_iter().for_each(|name| tree.unset(location, name));
    let id = tree.get(location).id().unwrap_or_default().to_owned();
    let rule = [("id", &*format!("{id}-rule")), ("score", score), ("boolean-op", "and"), ("role", role)];
    let rule = tree.add_child_with(location, "rule", &rule);
    let on_node = [("id", &*format!("{id}-node")), ("attribute", "#uname"), ("operation", "eq"), ("value", node)];
    tree.add_child_with(rule, "expression", &on_node);
    tree.add_child_with(
        rule,
        "date_expression",
        &[("id", &format!("{id}-end")), ("operation", "lt"), ("end", &format_utc(until))],
    );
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
            add_move(cib.tree_mut(), root, MoveKind::Ban, resource, node, MoveLimits::default());
        }
        let bans: Vec<_> = moves(cib.root()).map(|ban| (ban.element.id(), ban.resource, ban.node)).collect();
        let first = (Some("cli-ban-a-on-b-on-c"), "a-on-b", Some("c"));
        assert_eq!(bans, [first, (Some("cli-ban-a-on-b-on-c-0"), "a", Some("b-on-c"))]);
        remove_moves(cib.tree_mut(), root, |ban| ban.is_on("C"));
        assert_eq!(moves(cib.root()).map(|ban| ban.resource).collect::<Vec<_>>(), ["a"]);
    }
}
