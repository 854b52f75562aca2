//! Takes over a change of the configuration that was made from an older version of it.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use super::edit::is_resource;
use super::{EditableCib, ElementId, ElementRef, write_xml};

/// The name and id of an element. They tell it from its siblings.
type Key = (String, String);

/// Elements that only hold others. Tools create them with the first entry, and remove them with the last.
const LISTS: [&str; 11] = [
    "instance_attributes",
    "meta_attributes",
    "utilization",
    "cluster_property_set",
    "operations",
    "rsc_defaults",
    "op_defaults",
    "fencing-topology",
    "tags",
    "alerts",
    "acls",
];

impl EditableCib {
    /// Makes in this configuration what changed from `before` to `after`, and leaves everything else as it is. What this one has
    /// deleted stays deleted.
    pub fn merge(&mut self, before: &Self, after: &Self) {
        let configuration = |cib: &Self| cib.section("configuration").map(ElementRef::element_id);
        if let (Some(old), Some(new), Some(own)) = (configuration(before), configuration(after), configuration(self)) {
            let moves = Moves::between(before, after, self);
            for &(old, new, own) in moves.moved.values().chain(&moves.elsewhere) {
                merge_element(old, new, self, own);
            }
            merge_element(before.element(old), after.element(new), self, own);
            moves.finish(self);
        }
    }

    /// The elements whose change from `before` to `after` this configuration doesn't have. After a [merge](Self::merge), these are
    /// the ones that somebody else has deleted or moved, so that the change could not be made.
    #[doc(hidden)]
    #[must_use]
    pub fn lacks_of_change(&self, before: &Self, after: &Self) -> BTreeSet<String> {
        let (old, new, own) = (facts(before), facts(after), facts(self));
        let missing = new.iter().filter(|(fact, _)| !old.contains_key(fact) && !own.contains_key(fact));
        // A list stays for the entries of others.
        let left = old.iter().filter(|(fact, _)| !new.contains_key(fact) && own.contains_key(fact));
        let left = left.filter(|(_, element)| !LISTS.contains(&element.name()));
        missing.chain(left).map(|(_, &element)| owner_name(element).to_owned()).collect()
    }
}

/// One thing that a configuration says about an element.
#[derive(PartialEq, Eq, Hash)]
enum Fact<'c> {
    /// The element is a child of that one.
    Place { element: Key, parent: Key },
    /// A resource is the same wherever it is, so it has no parent here. Other ids may be references, which repeat.
    Attribute { element: Key, parent: Option<Key>, name: &'c str, value: &'c str },
}

fn facts(cib: &EditableCib) -> HashMap<Fact<'_>, ElementRef<'_>> {
    let mut facts = HashMap::new();
    for element in cib.section("configuration").into_iter().flat_map(ElementRef::descendants).skip(1) {
        let Some(parent) = element.parent() else { continue };
        facts.insert(Fact::Place { element: key(element), parent: key(parent) }, element);
        for (name, value) in element.attributes() {
            let parent = (!is_resource(element.name())).then(|| key(parent));
            facts.insert(Fact::Attribute { element: key(element), parent, name, value }, element);
        }
    }
    facts
}

/// The name of the resource, node, constraint or the like that an element is part of.
fn owner_name(element: ElementRef<'_>) -> &str {
    let is_in_section =
        |at: ElementRef<'_>| at.parent().and_then(ElementRef::parent).is_some_and(|top| top.name() == "configuration");
    let mut ancestry = std::iter::successors(Some(element), |at| at.parent());
    let owner = ancestry.find(|&at| is_resource(at.name()) || is_in_section(at)).unwrap_or(element);
    owner.attr("uname").or(owner.id()).unwrap_or(owner.name())
}

/// The resources that enter or leave a group or clone. Seen from their parents, they are only removed in one place and added in another.
struct Moves<'c> {
    /// Those that the change moves, by id: before, after, and in the present configuration.
    moved: BTreeMap<&'c str, (ElementRef<'c>, ElementRef<'c>, ElementId)>,
    /// Those that only somebody else has moved. Their parents no longer lead to them.
    elsewhere: Vec<(ElementRef<'c>, ElementRef<'c>, ElementId)>,
    /// The primitives that somebody else has put into a group or clone. They must not vanish with it.
    newcomers: Vec<(String, ElementId)>,
}

impl<'c> Moves<'c> {
    fn between(before: &'c EditableCib, after: &'c EditableCib, present: &EditableCib) -> Self {
        let (old, new) = (resources(before).collect::<HashMap<_, _>>(), resources(after).collect::<HashMap<_, _>>());
        let place = |resource: ElementRef<'_>| resource.parent().map(key);
        let mut moves = Self { moved: BTreeMap::new(), elsewhere: Vec::new(), newcomers: Vec::new() };
        for (id, own) in resources(present) {
            if let (Some(&old), Some(&new)) = (old.get(id), new.get(id))
                && place(old) == place(new)
                && place(old) != place(own)
                && [key(old), key(new)] == [key(own), key(own)]
                && write_xml(old) != write_xml(new)
            {
                moves.elsewhere.push((old, new, own.element_id()));
            }
            match (old.get_key_value(id), new.get(id)) {
                (Some((id, &old)), Some(&new))
                    if place(old) == place(own) && place(old) != place(new) && key(old) == key(new) =>
                {
                    moves.moved.insert(id, (old, new, own.element_id()));
                }
                (Some((_, &old)), new) if place(old) == place(own) || new.is_none() => {}
                _ if own.name() == "primitive" => moves.newcomers.push((id.to_owned(), own.element_id())),
                _ => {}
            }
        }
        moves
    }

    /// The merge has copied the moved resources from the change. This puts the present ones in the places of these copies.
    fn finish(mut self, present: &mut EditableCib) {
        let Some(section) = present.section("resources").map(ElementRef::element_id) else { return };
        let mut open = vec![section];
        while let Some(parent) = open.pop().filter(|_| !self.moved.is_empty()) {
            let members = present.element(parent).children().filter(|child| is_resource(child.name()));
            let mut own = |member: ElementRef<'_>| member.id().and_then(|id| self.moved.remove(id)).map(|(.., own)| own);
            let members: Vec<_> = members.map(|member| (member.element_id(), own(member))).collect();
            for (member, own) in members {
                if let Some(own) = own.filter(|&own| own != member) {
                    present.tree_mut().move_before(own, member);
                    present.tree_mut().remove(member);
                }
                open.push(own.unwrap_or(member));
            }
        }
        let left: HashSet<String> = resources(present).map(|(id, _)| id.to_owned()).collect();
        for (_, newcomer) in self.newcomers.iter().filter(|(id, _)| !left.contains(id)) {
            present.tree_mut().move_to(*newcomer, section);
        }
    }
}

fn resources(cib: &EditableCib) -> impl Iterator<Item = (&str, ElementRef<'_>)> {
    let all = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    all.filter(|element| is_resource(element.name())).filter_map(|resource| Some((resource.id()?, resource)))
}

fn merge_element(before: ElementRef<'_>, after: ElementRef<'_>, present: &mut EditableCib, at: ElementId) {
    for (name, value) in after.attributes().filter(|(name, value)| before.attr(name) != Some(value)) {
        present.tree_mut().set(at, name, value);
    }
    for (name, _) in before.attributes().filter(|(name, _)| after.attr(name).is_none()) {
        present.tree_mut().unset(at, name);
    }
    let (Some(old), Some(new), Some(mut there)) = (children(before), children(after), children(present.element(at))) else {
        // Without keys nobody can say what belongs together.
        let present_children: Vec<ElementId> = present.element(at).children().map(ElementRef::element_id).collect();
        present_children.into_iter().for_each(|child| present.tree_mut().remove(child));
        for child in after.children() {
            present.tree_mut().add_copy(Some(at), child);
        }
        return;
    };
    for (removed, &known) in old.iter().filter(|(key, _)| !new.contains_key(*key)) {
        if let Some(child) = there.remove(removed) {
            remove_known(before.tree().get(known), present, child);
        }
    }
    // From the last to the first, so that a new child can come before the next one.
    let mut next: Option<ElementId> = None;
    let all: Vec<ElementRef<'_>> = after.children().collect();
    for child in all.into_iter().rev() {
        let key = key(child);
        match (old.get(&key).map(|&old| before.tree().get(old)), there.get(&key).copied()) {
            (Some(old), Some(same)) => {
                if write_xml(old) != write_xml(child) {
                    merge_element(old, child, present, same);
                }
                next = Some(same);
            }
            (Some(_), None) => {}
            (None, Some(same)) if are_lists(child, present.element(same)) => {
                add_entries(child, present, same);
                next = Some(same);
            }
            (None, other) => {
                if let Some(other) = other {
                    present.tree_mut().remove(other);
                }
                let copy = present.tree_mut().add_copy(Some(at), child);
                if let Some(next) = next {
                    present.tree_mut().move_before(copy, next);
                }
                next = Some(copy);
            }
        }
    }
    keep_order(before, after, present, at);
}

/// Whether two elements with the same key only hold entries. A rule would also count for the entries of the other one.
fn are_lists(one: ElementRef<'_>, other: ElementRef<'_>) -> bool {
    let is_plain = |list: ElementRef<'_>| list.child("rule").is_none() && children(list).is_some();
    LISTS.contains(&one.name()) && one.attributes().eq(other.attributes()) && is_plain(one) && is_plain(other)
}

/// Both have created a list, so it gets the entries of both.
fn add_entries(new: ElementRef<'_>, present: &mut EditableCib, at: ElementId) {
    let there = children(present.element(at)).unwrap_or_default();
    for entry in new.children() {
        match there.get(&key(entry)).copied() {
            Some(same) if are_lists(entry, present.element(same)) => add_entries(entry, present, same),
            same => {
                let copy = present.tree_mut().add_copy(Some(at), entry);
                if let Some(same) = same {
                    present.tree_mut().move_before(copy, same);
                    present.tree_mut().remove(same);
                }
            }
        }
    }
}

/// Removes an element. A list stays with the entries that somebody else has added.
fn remove_known(known: ElementRef<'_>, present: &mut EditableCib, at: ElementId) {
    if are_lists(known, present.element(at)) {
        let there = children(present.element(at)).unwrap_or_default();
        for entry in known.children() {
            there.get(&key(entry)).into_iter().for_each(|&same| remove_known(entry, present, same));
        }
        if present.element(at).children().next().is_some() {
            return;
        }
    }
    present.tree_mut().remove(at);
}

/// If the order was changed, the children get the new one. Those of somebody else come first.
fn keep_order(before: ElementRef<'_>, after: ElementRef<'_>, present: &mut EditableCib, at: ElementId) {
    let keys = |parent: ElementRef<'_>, other: ElementRef<'_>| -> Vec<Key> {
        let known = children(other).unwrap_or_default();
        parent.children().map(key).filter(|key| known.contains_key(key)).collect()
    };
    if keys(before, after) == keys(after, before) {
        return;
    }
    let there = children(present.element(at)).unwrap_or_default();
    for child in after.children().filter_map(|child| there.get(&key(child)).copied()) {
        present.tree_mut().move_to(child, at);
    }
}

fn key(element: ElementRef<'_>) -> Key {
    (element.name().to_owned(), element.id().unwrap_or_default().to_owned())
}

/// The children by key. `None` if two have the same one.
fn children(parent: ElementRef<'_>) -> Option<HashMap<Key, ElementId>> {
    let mut found = HashMap::new();
    parent.children().all(|child| found.insert(key(child), child.element_id()).is_none()).then_some(found)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn cib(resources: &str) -> EditableCib {
        let text =
            format!("<cib validate-with='pacemaker-4.0'><configuration><resources>{resources}</resources></configuration></cib>");
        EditableCib::parse(&text).unwrap()
    }

    fn merged(before: &str, after: &str, present: &str) -> String {
        let mut result = cib(present);
        result.merge(&cib(before), &cib(after));
        let resources = result.section("resources").unwrap();
        resources.children().map(write_xml).collect::<String>().replace(['\n', '"'], "").replace("  ", "")
    }

    #[test]
    fn changes_of_two_people_are_both_kept() {
        let before = "<a id='1' x='1' y='1'/><a id='2'/><a id='3'/>";
        let after = "<a id='1' x='2' y='1'/><a id='3'/><a id='4'/>";
        let present = "<a id='1' x='1' y='5'/><a id='2'/><a id='3'/><a id='5'/>";
        assert_eq!(merged(before, after, present), "<a id=1 x=2 y=5/><a id=3/><a id=5/><a id=4/>");
        assert_eq!(merged(before, after, before), "<a id=1 x=2 y=1/><a id=3/><a id=4/>");
    }

    #[test]
    fn a_list_that_comes_or_goes_keeps_the_entries_of_others() {
        let list = |entries: &str| format!("<a id='1'><meta_attributes id='m'>{entries}</meta_attributes></a>");
        let (bare, own, theirs) = ("<a id='1'/>", "<b id='own'/>", "<b id='theirs'/>");
        let plain = |text: String| text.replace('\'', "");
        assert_eq!(merged(bare, &list(own), &list(theirs)), plain(list(&[theirs, own].concat())));
        assert_eq!(merged(&list(own), bare, &list(&[theirs, own].concat())), plain(list(theirs)));
        assert_eq!(merged(&list(own), bare, &list(own)), "<a id=1/>");
    }

    #[test]
    fn what_somebody_has_deleted_stays_deleted() {
        assert_eq!(merged("<a id='1'/><a id='2'/>", "<a id='1' x='1'/><a id='2'/>", "<a id='2'/>"), "<a id=2/>");
    }

    #[test]
    fn members_keep_their_new_order() {
        let group = |members: &str| format!("<group id='g'>{members}</group>");
        let (one, two, new) = ("<a id='1'/>", "<a id='2'/>", "<a id='3'/>");
        let result = |after: &[&str]| merged(&group(&[one, two].concat()), &group(&after.concat()), &group(&[one, two].concat()));
        assert_eq!(result(&[two, one]), "<group id=g><a id=2/><a id=1/></group>");
        assert_eq!(result(&[one, new, two]), "<group id=g><a id=1/><a id=3/><a id=2/></group>");
    }

    #[test]
    fn a_resource_that_moves_keeps_what_others_have_changed() {
        let service = |id: &str, rest: &str| format!("<primitive id='{id}'{rest}/>");
        let within = |kind: &str, content: &str| format!("<{kind} id='{kind}'>{content}</{kind}>");
        let is = |result: String, wanted: &str| assert_eq!(result, wanted.replace('\'', ""));
        let (one, two, changed) = (service("1", ""), service("2", ""), service("1", " x='1'"));
        let (group, both) = (within("group", &one), within("group", &(one.clone() + &two)));
        is(merged(&one, &group, &changed), &within("group", &changed));
        is(merged(&group, &one, &within("group", &changed)), &changed);
        is(merged(&within("clone", &group), &one, &within("clone", &within("group", &changed))), &changed);
        is(merged(&one, &within("group", &service("1", " y='2'")), &changed), &within("group", &service("1", " x='1' y='2'")));
        // Somebody has added a member.
        is(merged(&(within("clone", &group) + &two), &(group.clone() + &two), &within("clone", &both)), &both);
        is(merged(&(group.clone() + &two), &(one.clone() + &two), &both), &(one.clone() + &two));
        is(merged(&group, "", &both), &two);
        is(merged(&(group.clone() + &two), &group, &both), &both);
    }

    #[test]
    fn a_change_follows_a_resource_that_somebody_else_has_moved() {
        let (old, new) = ("<primitive id='1' x='1'/>", "<primitive id='1' x='2'/>");
        let group = |member: &str| format!("<group id='g'>{member}</group>");
        assert_eq!(merged(old, new, &group(old)), "<group id=g><primitive id=1 x=2/></group>");
        assert_eq!(merged(&group(old), &group(new), old), "<primitive id=1 x=2/>");
    }

    #[test]
    fn what_a_merge_could_not_do_is_named() {
        let lacks = |before: &str, after: &str, present: &str| {
            let (before, after, mut result) = (cib(before), cib(after), cib(present));
            result.merge(&before, &after);
            Vec::from_iter(result.lacks_of_change(&before, &after))
        };
        let (old, new) = ("<primitive id='1' x='1'/>", "<primitive id='1' x='2'/>");
        let grouped = format!("<group id='g'>{old}</group>");
        assert_eq!([lacks(old, new, ""), lacks(old, "", &grouped)], [["1"], ["1"]]);
        assert_eq!([lacks(old, new, &grouped), lacks(old, "", ""), lacks(old, &grouped, new)], [[""; 0]; 3]);
    }

    #[test]
    fn a_service_can_move_into_a_group() {
        let after = "<group id='g'><a id='1' x='1'/></group>";
        assert_eq!(
            merged("<a id='1' x='1'/>", after, "<a id='1' x='1'/><a id='2'/>"),
            "<a id=2/><group id=g><a id=1 x=1/></group>"
        );
    }
}
