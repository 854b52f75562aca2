//! Sets and removes name-value pairs.

use super::{Ids, OPTIONS_SET, is_resource};
use crate::cib::configured::resolved_pair;
use crate::cib::{ElementId, ElementRef, Tree, xml_id};

/// The pairs with a name in an element's sets of one kind.
pub fn pairs_named<'t>(owner: ElementRef<'t>, kind: &str, name: &str) -> impl Iterator<Item = ElementRef<'t>> {
    owner.children_named(kind).flat_map(move |set| pairs_in(set, name))
}

fn pairs_in<'t>(set: ElementRef<'t>, name: &str) -> impl Iterator<Item = ElementRef<'t>> {
    set.children_named("nvpair").filter(move |pair| pair.attr("name") == Some(name))
}

/// An element's sets of one kind, such as the `meta_attributes` of a resource.
#[derive(Debug)]
pub struct Sets<'t> {
    tree: &'t mut Tree,
    owner: ElementId,
    kind: &'t str,
    /// The id that a new set wants.
    new_id: String,
    /// Sets stand before the members of a group or clone.
    first_member: Option<ElementId>,
    /// The ids of the owner's sets and pairs. New ids begin with the owner's, so the rest of a large document isn't searched.
    ids: Ids,
}

impl<'t> Sets<'t> {
    /// The sets of one kind. A new one is named after its owner and its kind, such as `web-meta_attributes`.
    pub fn of(tree: &'t mut Tree, owner: ElementId, kind: &'t str) -> Self {
        let element = tree.get(owner);
        let new_id = match element.name() {
            "crm_config" => OPTIONS_SET.to_owned(),
            "node" => format!("{}-{kind}", element.attr("uname").unwrap_or_default()),
            _ => format!("{}-{kind}", element.id().unwrap_or_default()),
        };
        let pairs = element.children().flat_map(|set| set.children_named("nvpair"));
        let ids = element.children().chain(pairs).filter_map(ElementRef::id).collect();
        let first_member = element.children().find(|child| is_resource(child.name())).map(ElementRef::element_id);
        Self { tree, owner, kind, new_id, first_member, ids }
    }

    /// Chooses another id for a new set.
    #[must_use]
    pub fn with_new_id(self, id: &str) -> Self {
        Self { new_id: id.to_owned(), ..self }
    }

    /// Sets a value. The first pair with the name is changed in place. A new one goes to the first set that always applies, or else to a
    /// new set. Without a value, the name is removed from all sets.
    pub fn set(&mut self, name: &str, value: Option<&str>) {
        self.copy_references(name);
        let owner = self.tree.get(self.owner);
        let pairs: Vec<ElementId> = pairs_named(owner, self.kind, name).map(ElementRef::element_id).collect();
        let Some(value) = self.change(&pairs, value) else { return };
        // A set with a rule applies only at times, and one that refers to another has no pairs of its own.
        let is_plain = |set: &ElementRef<'_>| set.child("rule").is_none() && set.attr("id-ref").is_none();
        let plain = self.tree.get(self.owner).children_named(self.kind).find(is_plain).map(ElementRef::element_id);
        let set = plain.unwrap_or_else(|| self.add_set());
        self.add_pair(set, name, value);
    }

    /// Sets or removes a value in the set with this id. The set is added if it is missing.
    pub fn set_in(&mut self, id: &str, name: &str, value: Option<&str>) {
        self.copy_references(name);
        let found = self.tree.get(self.owner).children_named(self.kind).find(|set| set.id().unwrap_or_default() == id);
        let set = found.map(ElementRef::element_id).unwrap_or_else(|| self.add_set_with(id));
        let pairs: Vec<ElementId> = pairs_in(self.tree.get(set), name).map(ElementRef::element_id).collect();
        if let Some(value) = self.change(&pairs, value) {
            self.add_pair(set, name, value);
        }
    }

    /// Adds a new set with these pairs.
    pub fn add(&mut self, pairs: &[(impl AsRef<str>, impl AsRef<str>)]) {
        let set = self.add_set();
        pairs.iter().for_each(|(name, value)| self.add_pair(set, name.as_ref(), value.as_ref()));
    }

    /// Replaces the references to pairs with a name by copies. A new pair would lose to a reference before it, and a change of the
    /// original would concern others, too.
    pub(crate) fn copy_references(&mut self, name: &str) {
        let (owner, mut copies) = (self.tree.get(self.owner), Vec::new());
        for set in owner.children_named(self.kind) {
            for reference in set.children_named("nvpair").filter(|pair| pair.attr("id-ref").is_some()) {
                let Some(original) = resolved_pair(reference).filter(|pair| pair.attr("name") == Some(name)) else { continue };
                let id = self.ids.take(&xml_id(&format!("{}-{name}", set.id().unwrap_or_default())));
                copies.push((reference.element_id(), id, original.attr("value").unwrap_or_default().to_owned()));
            }
        }
        for (pair, id, value) in copies {
            self.tree.unset(pair, "id-ref");
            for (attribute, text) in [("id", id.as_str()), ("name", name), ("value", &value)] {
                self.tree.set(pair, attribute, text);
            }
        }
    }

    /// Changes or removes present pairs. Returns the value if it needs a new pair.
    fn change<'v>(&mut self, pairs: &[ElementId], value: Option<&'v str>) -> Option<&'v str> {
        match (pairs.first(), value) {
            (None, _) => return value,
            (Some(&first), Some(value)) => self.tree.set(first, "value", value),
            (Some(_), None) => pairs.iter().for_each(|&pair| self.tree.remove(pair)),
        }
        None
    }

    fn add_set(&mut self) -> ElementId {
        let id = self.ids.take(&self.new_id);
        self.add_set_with(&id)
    }

    fn add_set_with(&mut self, id: &str) -> ElementId {
        let set = self.tree.add_child_with(self.owner, self.kind, &[("id", id)]);
        if let Some(member) = self.first_member {
            self.tree.move_before(set, member);
        }
        set
    }

    fn add_pair(&mut self, set: ElementId, name: &str, value: &str) {
        let id = self.ids.take(&xml_id(&format!("{}-{name}", self.tree.get(set).id().unwrap_or_default())));
        self.tree.add_child_with(set, "nvpair", &[("id", &id), ("name", name), ("value", value)]);
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::cib::EditableCib;

    /// The ids and values in the group `g` after a change of its meta-attributes.
    fn after(content: &str, change: impl FnOnce(&mut Sets<'_>)) -> Vec<String> {
        let configuration = format!("<configuration><resources><group id='g'>{content}</group></resources></configuration>");
        let mut cib = EditableCib::parse(&format!("<cib validate-with='none'>{configuration}</cib>")).unwrap();
        let group = cib.section("resources").unwrap().child("group").unwrap().element_id();
        change(&mut Sets::of(cib.tree_mut(), group, "meta_attributes"));
        let described = |part: ElementRef<'_>| {
            let value = part.attr("value").map(|value| format!("={value}")).unwrap_or_default();
            Some(format!("{}{value}", part.id()?))
        };
        cib.element(group).descendants().skip(1).filter_map(described).collect()
    }

    #[test]
    fn a_new_set_stands_before_the_members() {
        let parts = after("<primitive id='p'/>", |sets| sets.set("x", Some("1")));
        assert_eq!(parts, ["g-meta_attributes", "g-meta_attributes-x=1", "p"]);
        assert_eq!(after("<primitive id='p'/>", |sets| sets.set("x", None)), ["p"]);
    }

    #[test]
    fn a_new_value_goes_to_a_set_that_always_applies() {
        let others = "<meta_attributes id-ref='other'/><meta_attributes id='g-meta_attributes'><rule id='r'/></meta_attributes>";
        let parts = after(others, |sets| sets.set("x", Some("1")));
        assert_eq!(parts, ["g-meta_attributes", "r", "g-meta_attributes-0", "g-meta_attributes-0-x=1"]);
    }

    #[test]
    fn the_first_value_is_changed_and_all_are_removed() {
        let two = "<meta_attributes id='a'><nvpair id='ax' name='x' value='1'/></meta_attributes>\
                   <meta_attributes id='b'><nvpair id='bx' name='x' value='2'/></meta_attributes>";
        assert_eq!(after(two, |sets| sets.set("x", Some("3"))), ["a", "ax=3", "b", "bx=2"]);
        assert_eq!(after(two, |sets| sets.set("x", None)), ["a", "b"]);
        assert_eq!(after(two, |sets| sets.set_in("b", "x", None)), ["a", "ax=1", "b"]);
    }

    #[test]
    fn a_reference_gives_way_and_its_original_stays() {
        let content = "<meta_attributes id='a'><nvpair id-ref='px'/></meta_attributes>\
                       <primitive id='p'><meta_attributes id='b'><nvpair id='px' name='x' value='1'/></meta_attributes></primitive>";
        assert_eq!(after(content, |sets| sets.set("x", Some("2"))), ["a", "a-x=2", "p", "b", "px=1"]);
        assert_eq!(after(content, |sets| sets.set("y", Some("2"))), ["a", "a-y=2", "p", "b", "px=1"]);
    }

    #[test]
    fn names_that_give_the_same_id_get_different_ones() {
        let parts = after("", |sets| ["a b", "a.b"].into_iter().for_each(|name| sets.set_in("s", name, Some("1"))));
        assert_eq!(parts, ["s", "s-a.b=1", "s-a.b-0=1"]);
    }
}
