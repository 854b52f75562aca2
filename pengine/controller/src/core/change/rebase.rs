//! Applies an edit that was made from an earlier configuration to the present one, if nobody has changed the same things (NODE-64).

use std::collections::{HashMap, HashSet};

use pengine::Cib;
use pengine::cib::{EditableCib, ElementRef, write_xml};
use pengine_control::{Change, CibChange, Original, Version};

use super::check_base;
use crate::core::document::{configuration_text, is_bookkeeping};
use crate::verdict::VERSION;

/// Whether a change replaces a configuration that is no longer the present one.
pub(in crate::core) fn is_overtaken(change: &Change, present: Version) -> bool {
    matches!(change, Change::Cib(CibChange::Replace { base, .. }) if check_base(*base, present).is_err())
}

/// The `configuration` element of a document as text.
pub(in crate::core) fn configuration_element(cib: &Cib) -> String {
    cib.root().child("configuration").map(write_xml).unwrap_or_default()
}

/// The same edit as a replacement of the present document. None if its author has to look at that document first.
pub(in crate::core) fn rebased(change: &Change, original: &Original, present: &Cib, version: Version) -> Option<Change> {
    let Change::Cib(CibChange::Replace { xml, base: Some(base) }) = change else { return None };
    let before = EditableCib::parse(&format!(r#"<cib validate-with="none">{}</cib>"#, original.configuration)).ok()?;
    let (after, mut merged) = (EditableCib::parse(xml).ok()?, EditableCib::parse(&configuration_text(present)).ok()?);
    let [old, ours, theirs] = [&before, &after, &merged].map(|cib| cib.section("configuration"));
    let (old, ours, theirs) = (old?, ours?, theirs?);
    let is_independent = keeps_root(after.root(), *base, merged.root())
        && !overlap(old, ours, theirs)
        && !Traces::of(old, ours).meet(&Traces::of(old, theirs))
        && are_untouched(&original.replaced, old, theirs)
        && is_mergeable(&before, &after);
    is_independent.then(|| {
        merged.merge(&before, &after);
        Change::Cib(CibChange::Replace { xml: merged.to_xml(), base: Some(version) })
    })
}

/// Whether an edit leaves the version, the schema and the other attributes of the root as they are.
fn keeps_root(edited: ElementRef<'_>, base: Version, present: ElementRef<'_>) -> bool {
    let own = |root| ElementRef::attributes(root).filter(|(name, _)| !is_bookkeeping(name)).collect::<HashSet<_>>();
    let mut numbers = VERSION.into_iter().zip([base.admin_epoch, base.epoch]);
    numbers.all(|(name, number)| edited.attr(name) == Some(&number.to_string())) && own(edited) == own(present)
}

/// Whether a merge carries over all of an edit. It can't do that for a changed comment, for example.
fn is_mergeable(before: &EditableCib, after: &EditableCib) -> bool {
    let mut replayed = before.clone();
    replayed.merge(before, after);
    replayed.section("configuration").map(write_xml) == after.section("configuration").map(write_xml)
}

fn are_untouched(ids: &[String], old: ElementRef<'_>, theirs: ElementRef<'_>) -> bool {
    let ids: HashSet<&str> = ids.iter().map(String::as_str).collect();
    let texts = |top: ElementRef<'_>| -> Vec<String> {
        top.descendants().filter(|element| element.id().is_some_and(|id| ids.contains(id))).map(write_xml).collect()
    };
    texts(old) == texts(theirs)
}

/// The name and the id of an element, which tell it from its siblings.
type Key<'t> = (&'t str, Option<&'t str>);

fn key(element: ElementRef<'_>) -> Key<'_> {
    (element.name(), element.id())
}

/// None if two children have the same key.
fn children(parent: ElementRef<'_>) -> Option<HashMap<Key<'_>, ElementRef<'_>>> {
    let mut found = HashMap::new();
    parent.children().all(|child| found.insert(key(child), child).is_none()).then_some(found)
}

/// Whether two changes of a configuration concern the same attribute, element or order. Equal changes count, too: both may have
/// added one to a number.
fn overlap<'t>(old: ElementRef<'t>, ours: ElementRef<'t>, theirs: ElementRef<'t>) -> bool {
    let mut open = vec![(old, ours, theirs)];
    while let Some((old, ours, theirs)) = open.pop() {
        let mut names = old.attributes().chain(ours.attributes()).map(|(name, _)| name);
        if names.any(|name| ours.attr(name) != old.attr(name) && theirs.attr(name) != old.attr(name)) {
            return true;
        }
        let (Some(known), Some(our), Some(their)) = (children(old), children(ours), children(theirs)) else { return true };
        let is_reordered = |new: ElementRef<'t>, kept: &HashMap<Key<'t>, ElementRef<'t>>| {
            let in_old_order = old.children().map(key).filter(|key| kept.contains_key(key));
            !in_old_order.eq(new.children().map(key).filter(|key| known.contains_key(key)))
        };
        let has_other_list = |new: ElementRef<'t>| !old.children().map(key).eq(new.children().map(key));
        if is_reordered(ours, &our) && has_other_list(theirs) || is_reordered(theirs, &their) && has_other_list(ours) {
            return true;
        }
        let added = |new: ElementRef<'t>| new.children().filter(|&child| !known.contains_key(&key(child)));
        if added(ours).any(|one| added(theirs).any(|other| compete(one, other))) {
            return true;
        }
        for (key, &child) in &known {
            let (text, ours, theirs) = (Some(write_xml(child)), our.get(key).copied(), their.get(key).copied());
            if ours.map(write_xml) != text && theirs.map(write_xml) != text {
                let Some((ours, theirs)) = ours.zip(theirs) else { return true };
                open.push((child, ours, theirs));
            }
        }
    }
    false
}

/// Whether two new siblings stand for the same thing. Programs choose different ids for a setting, and for the set around it.
fn compete(one: ElementRef<'_>, other: ElementRef<'_>) -> bool {
    let is_set = |element: ElementRef<'_>| element.child("nvpair").is_some();
    let has_same_name = one.attr("name").is_some() && one.attr("name") == other.attr("name");
    one.name() == other.name() && (one.id() == other.id() || has_same_name || is_set(one) && is_set(other))
}

/// What a change means for elements elsewhere in the configuration.
struct Traces<'t> {
    new_ids: HashSet<&'t str>,
    removed_ids: HashSet<&'t str>,
    /// The values of the attributes that it has set. Some of them refer to elements.
    new_values: HashSet<&'t str>,
}

impl<'t> Traces<'t> {
    fn of(old: ElementRef<'t>, new: ElementRef<'t>) -> Self {
        let ids = |top: ElementRef<'t>| -> HashSet<&'t str> {
            top.descendants().flat_map(|element| [element.id(), element.attr("uname")]).flatten().collect()
        };
        let attributes = |top: ElementRef<'t>| -> HashSet<_> {
            let of =
                |element: ElementRef<'t>| element.attributes().map(move |pair| (element.parent().map(key), key(element), pair));
            top.descendants().skip(1).flat_map(of).collect()
        };
        let (old_ids, ids) = (ids(old), ids(new));
        let new_values = attributes(new).difference(&attributes(old)).map(|&(.., (_, value))| value).collect();
        Self { new_ids: &ids - &old_ids, removed_ids: &old_ids - &ids, new_values }
    }

    /// Whether both use the same new id, or one refers to something that the other removes.
    fn meet(&self, other: &Self) -> bool {
        !(self.new_ids.is_disjoint(&other.new_ids)
            && self.removed_ids.is_disjoint(&other.new_values)
            && other.removed_ids.is_disjoint(&self.new_values))
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    const BEFORE: &str = r#"<configuration><crm_config/><nodes/><resources>
        <group id="shop"><primitive id="disk"/><primitive id="web"/></group>
        <primitive id="db"><meta_attributes id="m"><nvpair id="p" name="priority" value="1"/></meta_attributes></primitive>
        <primitive id="mail"/></resources><constraints></constraints></configuration>"#;

    /// A text in the document, and what takes its place.
    type Edit<'e> = (&'e str, &'e str);

    fn document(edits: &[Edit<'_>]) -> String {
        let text = format!(r#"<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1">{BEFORE}</cib>"#);
        edits.iter().fold(text, |text, (old, new)| {
            assert!(text.contains(old), "{old}");
            text.replace(old, new)
        })
    }

    fn configuration(xml: &str) -> String {
        configuration_element(&Cib::parse(xml).unwrap())
    }

    fn merged(theirs: Edit<'_>, ours: Edit<'_>, replaced: &[&str]) -> Option<String> {
        let version = |epoch| Version { epoch, ..Version::default() };
        let change = Change::Cib(CibChange::Replace { xml: document(&[ours]), base: Some(version(1)) });
        let original =
            Original { configuration: BEFORE.to_owned(), replaced: replaced.iter().map(|&id| id.to_owned()).collect() };
        match rebased(&change, &original, &Cib::parse(document(&[theirs])).unwrap(), version(2))? {
            Change::Cib(CibChange::Replace { xml, .. }) => Some(configuration(&xml)),
            other => unreachable!("{other:?}"),
        }
    }

    const BAN: Edit<'_> = ("</constraints>", r#"<rsc_location id="ban" rsc="mail"/></constraints>"#);
    const PRIORITY: Edit<'_> = (r#"value="1""#, r#"value="2""#);
    const ROLE: Edit<'_> = ("</meta_attributes>", r#"<nvpair id="r" name="target-role" value="Stopped"/></meta_attributes>"#);
    const MEMBER: Edit<'_> = ("</group>", r#"<primitive id="cache"/></group>"#);
    const NO_MAIL: Edit<'_> = (r#"<primitive id="mail"/>"#, "");

    #[test]
    fn independent_edits_have_the_result_of_one_after_the_other() {
        let home = ("</constraints>", r#"<rsc_location id="home" rsc="mail"/></constraints>"#);
        for (one, other) in [(BAN, home), (BAN, PRIORITY), (PRIORITY, ROLE), (MEMBER, NO_MAIL)] {
            for (theirs, ours) in [(one, other), (other, one)] {
                assert_eq!(merged(theirs, ours, &[]), Some(configuration(&document(&[theirs, ours]))), "{theirs:?} {ours:?}");
            }
        }
    }

    #[test]
    fn edits_of_the_same_things_are_not_merged() {
        let swap = (r#"<primitive id="disk"/><primitive id="web"/>"#, r#"<primitive id="web"/><primitive id="disk"/>"#);
        for (one, other) in [
            (PRIORITY, PRIORITY),
            (BAN, BAN),
            (BAN, NO_MAIL),
            (MEMBER, swap),
            (MEMBER, ("</resources>", r#"<primitive id="cache"/></resources>"#)),
            (ROLE, ("</meta_attributes>", r#"<nvpair id="other" name="target-role" value="Started"/></meta_attributes>"#)),
            (NO_MAIL, (r#"id="mail""#, r#"id="mail" type="Dummy""#)),
        ] {
            assert_eq!([merged(one, other, &[]), merged(other, one, &[])], [None, None], "{one:?} {other:?}");
        }
        assert_eq!(merged(ROLE, PRIORITY, &["db"]), None);
        assert!(merged(BAN, PRIORITY, &["db"]).is_some());
    }

    #[test]
    fn what_a_merge_would_lose_is_not_merged() {
        for ours in
            [(r#" epoch="1""#, r#" epoch="2""#), ("<cib ", r#"<cib remote-tls-port="1" "#), ("<group ", "<!--why--><group ")]
        {
            assert_eq!(merged(BAN, ours, &[]), None, "{ours:?}");
        }
    }
}
