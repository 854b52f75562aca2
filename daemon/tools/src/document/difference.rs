//! Compares two documents. The result is a patch for `cibadmin --patch`.
//!
//! A patch names only what differs. Clients apply it to a CIB that others may have changed meanwhile.

use std::collections::{HashMap, HashSet};

use pengine::cib::{ElementRef, write_xml};

use super::version_of;
use super::xpath::step;
use crate::xml;

const VERSION: [&str; 3] = ["admin_epoch", "epoch", "num_updates"];
/// The depth of the elements in the sections of a CIB.
const ENTRY_DEPTH: usize = 3;

/// The changes of a patch. Removals come first, so that an element can move to another parent.
#[derive(Default)]
struct Changes {
    removals: String,
    others: String,
}

/// A patch from one element to another of the same name. None if they are equal.
pub(crate) fn difference(old: ElementRef<'_>, new: ElementRef<'_>, with_version: bool) -> Option<String> {
    let (mut changes, path) = (Changes::default(), step(old));
    changes.compare_attributes(&path, old, new, if with_version { &[] } else { &VERSION });
    let mut open = vec![(path, old, new, 0)];
    while let Some((path, old, new, depth)) = open.pop() {
        for (old, new) in changes.compare_children(&path, old, new, depth + 1) {
            let path = format!("{path}{}", step(old));
            changes.compare_attributes(&path, old, new, &[]);
            open.push((path, old, new, depth + 1));
        }
    }
    let version = |name, root| {
        let version = version_of(root);
        let numbers = [version.admin_epoch, version.epoch, version.num_updates].map(|number| number.to_string());
        xml::element(name, &VERSION.into_iter().zip(numbers.iter().map(String::as_str)).collect::<Vec<_>>(), "")
    };
    let versions = with_version.then(|| xml::element("version", &[], &(version("source", old) + &version("target", new))));
    let changes = changes.removals + &changes.others;
    (!changes.is_empty()).then(|| xml::element("diff", &[("format", "2")], &(versions.unwrap_or_default() + &changes)))
}

impl Changes {
    fn compare_attributes(&mut self, path: &str, old: ElementRef<'_>, new: ElementRef<'_>, ignored: &[&str]) {
        let set = new.attributes().filter(|&(name, value)| old.attr(name) != Some(value) && !ignored.contains(&name));
        let unset = old.attributes().filter(|(name, _)| new.attr(name).is_none() && !ignored.contains(name));
        let set =
            set.map(|(name, value)| xml::element("change-attr", &[("name", name), ("operation", "set"), ("value", value)], ""));
        let unset = unset.map(|(name, _)| xml::element("change-attr", &[("name", name), ("operation", "unset")], ""));
        let list: String = set.chain(unset).collect();
        if !list.is_empty() {
            let result = xml::element(new.name(), &new.attributes().collect::<Vec<_>>(), "");
            let content = xml::element("change-list", &[], &list) + &xml::element("change-result", &[], &result);
            self.others += &xml::element("change", &[("operation", "modify"), ("path", path)], &content);
        }
    }

    /// Removes, adds and moves children. Returns the pairs of those that stay.
    fn compare_children<'t>(
        &mut self,
        path: &str,
        old: ElementRef<'t>,
        new: ElementRef<'t>,
        depth: usize,
    ) -> Vec<(ElementRef<'t>, ElementRef<'t>)> {
        let wanted: HashMap<String, ElementRef<'t>> = new.children().map(|child| (step(child), child)).collect();
        let stays =
            |child: &ElementRef<'t>| wanted.get(&step(*child)).is_some_and(|&new| depth < ENTRY_DEPTH || can_patch(*child, new));
        let (kept, removed): (Vec<_>, Vec<_>) = old.children().partition(stays);
        for child in removed {
            self.removals += &xml::element("change", &[("operation", "delete"), ("path", &format!("{path}{}", step(child)))], "");
        }
        let mut unplaced: HashMap<String, ElementRef<'t>> = kept.iter().map(|&child| (step(child), child)).collect();
        let (mut in_old_order, mut pairs) = (kept.iter().peekable(), Vec::new());
        for (position, child) in new.children().enumerate() {
            while in_old_order.next_if(|&&next| !unplaced.contains_key(&step(next))).is_some() {}
            let (position, own) = (position.to_string(), step(child));
            let Some(before) = unplaced.remove(&own) else {
                self.others += &xml::element(
                    "change",
                    &[("operation", "create"), ("path", path), ("position", &position)],
                    &write_xml(child),
                );
                continue;
            };
            if in_old_order.peek().is_none_or(|next| next.element_id() != before.element_id()) {
                self.others += &xml::element(
                    "change",
                    &[("operation", "move"), ("path", &format!("{path}{own}")), ("position", &position)],
                    "",
                );
            }
            pairs.push((before, child));
        }
        pairs
    }
}

/// Whether a patch can name each difference in an element. It can't name comments, or one of several children without ids.
fn can_patch(old: ElementRef<'_>, new: ElementRef<'_>) -> bool {
    let has_twins =
        |element: ElementRef<'_>| element.children().map(step).collect::<HashSet<_>>().len() < element.children().count();
    let comments = |element: ElementRef<'_>| {
        let text = write_xml(element);
        text.split("<!--").skip(1).map(|rest| rest.split("-->").next().unwrap_or_default().to_owned()).collect::<Vec<_>>()
    };
    comments(old) == comments(new) && (!has_twins(old) && !has_twins(new) || write_xml(old) == write_xml(new))
}
