//! Takes over a change of the configuration that was made from an older version of it.

use std::collections::HashMap;

use super::{EditableCib, ElementId, ElementRef, write_xml};

/// The name and id of an element. They tell it from its siblings.
type Key = (String, String);

impl EditableCib {
    /// Makes in this configuration what changed from `before` to `after`, and leaves everything else as it is. What this one has
    /// deleted stays deleted.
    pub fn merge(&mut self, before: &Self, after: &Self) {
        let configuration = |cib: &Self| cib.section("configuration").map(ElementRef::element_id);
        if let (Some(old), Some(new), Some(own)) = (configuration(before), configuration(after), configuration(self)) {
            merge_element(before.element(old), after.element(new), self, own);
        }
    }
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
    for removed in old.keys().filter(|key| !new.contains_key(*key)) {
        if let Some(child) = there.remove(removed) {
            present.tree_mut().remove(child);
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
    fn a_service_can_move_into_a_group() {
        let after = "<group id='g'><a id='1' x='1'/></group>";
        assert_eq!(
            merged("<a id='1' x='1'/>", after, "<a id='1' x='1'/><a id='2'/>"),
            "<a id=2/><group id=g><a id=1 x=1/></group>"
        );
    }
}
