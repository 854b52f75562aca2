//! Copies and replaces parts of a document. The histories are by far its largest part, and few changes concern them.

use std::sync::OnceLock;

use super::{Cib, Sections};
use crate::cib::tree::Treatment;
use crate::cib::write::{write_comments, write_without};
use crate::cib::{ElementRef, Tree};

impl Cib {
    /// A copy without some elements and their content. It also lacks the memory that earlier changes have left behind.
    #[doc(hidden)]
    #[must_use]
    pub fn without(&self, is_left_out: impl Fn(ElementRef<'_>) -> bool) -> Self {
        let (tree, root) = Tree::copy_without(self.root(), is_left_out);
        Self::of_tree(tree, root).with_given_time_of(self)
    }

    /// The text of such a copy.
    #[doc(hidden)]
    #[must_use]
    pub fn to_xml_without(&self, is_left_out: impl Fn(ElementRef<'_>) -> bool) -> String {
        let mut text = String::new();
        write_comments(&mut text, self.root().comments_before(), 0);
        write_without(&mut text, self.root(), &is_left_out);
        text
    }

    /// Whether two documents are the same, apart from their status sections and some attributes of their roots.
    #[doc(hidden)]
    #[must_use]
    pub fn has_configuration_of(&self, other: &Self, is_ignored: impl Fn(&str) -> bool) -> bool {
        let roots = [self.root(), other.root()];
        let [attributes, other_attributes] = roots.map(|root| root.attributes().filter(|(name, _)| !is_ignored(name)));
        let [sections, other_sections] = roots.map(|root| root.children().filter(|at| at.name() != "status").collect::<Vec<_>>());
        attributes.eq(other_attributes)
            && self.root().comments_before().eq(other.root().comments_before())
            && sections.len() == other_sections.len()
            && sections.into_iter().zip(other_sections).all(|(own, other)| own.is_same_as(other))
    }

    /// Takes over all of another document but its status section. Elements that are equal in both stay, so a
    /// planner sees only the real differences. Returns how many elements were copied.
    #[doc(hidden)]
    pub fn take_configuration_of(&mut self, other: &Self) -> usize {
        let status = |cib: &Self| cib.root().child("status").map(ElementRef::element_id);
        // The comparison goes from the first child to the last, and must not pass the status section by.
        if let Some(own) = status(self).filter(|&own| self.element(own).next_sibling().is_some()) {
            self.tree.move_to(own, self.root);
        }
        let treatment = |element: ElementRef<'_>| match element.ancestry().count() {
            2 if element.name() == "status" => Treatment::Keep,
            2 | 3 => Treatment::Descend,
            _ => Treatment::Compare,
        };
        let is_last = |status: ElementRef<'_>| status.next_sibling().is_none();
        let copied = if other.root().child("status").is_some_and(is_last) {
            self.tree.assimilate(self.root, other.root(), treatment)
        } else {
            let mut other = other.without(|element| element.name() == "status");
            other.tree.add_child(other.root, "status");
            self.tree.assimilate(self.root, other.root(), treatment)
        };
        (self.sections, self.ids) = (Sections::of(self.root()), OnceLock::new());
        copied
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    const STATUS: &str = "<status zone='x'><node_state id='1'/></status>";

    fn cib(epoch: u32, configuration: &str, status: &str) -> Cib {
        let text =
            format!("<cib validate-with='none' epoch='{epoch}'><configuration>{configuration}</configuration>{status}</cib>");
        Cib::parse(text).unwrap()
    }

    #[test]
    fn any_configuration_can_follow_any_other() {
        let configurations = [
            "",
            "<resources><primitive id='a'/><primitive id='b'/><primitive id='c'/></resources>",
            "<resources><primitive id='c'/><primitive id='a'/><primitive id='a' type='t'/></resources><tags/>",
            "<tags/><resources><!-- first --><primitive id='a'/><group id='b'><primitive id='c'/></group><!-- last --></resources>",
            "<!-- top --><resources x='1'><primitive id='a'><!-- in a --></primitive><group id='b'/><primitive id='c'/></resources>",
        ];
        for (old, new) in configurations.iter().flat_map(|old| configurations.map(|new| (old, new))) {
            let mut document = cib(1, old, STATUS);
            document.take_configuration_of(&cib(2, new, ""));
            assert_eq!(document.to_xml(), cib(2, new, STATUS).to_xml());
            assert_eq!(document.section("tags").is_some(), new.contains("tags"));
        }
    }

    #[test]
    fn only_the_changed_resource_is_copied() {
        let resources = |middle: &str| format!("<resources><primitive id='a'/>{middle}<primitive id='c'/></resources>");
        let mut document = cib(1, &resources("<primitive id='b'/>"), STATUS);
        assert_eq!(document.take_configuration_of(&cib(2, &resources("<primitive id='b'><operations/></primitive>"), "")), 2);
    }
}
