//! What changed between two configurations, as commands of the language.

use std::collections::BTreeMap;

use super::{WriteOptions, write_hiding};
use crate::agent::SecretNames;
use crate::cib::EditableCib;

/// A command that only one of two configurations has, or that differs.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct CommandChange {
    /// What the command defines, such as `primitive web`.
    pub element: String,
    /// Whether the element is new, gone or different.
    pub kind: ChangeKind,
    /// The lines that only the first configuration has.
    pub removed: Vec<String>,
    /// The lines that only the second configuration has.
    pub added: Vec<String>,
}

/// How an element changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
pub enum ChangeKind {
    /// Only the second configuration has it.
    Added,
    /// Only the first configuration has it.
    Removed,
    /// Both have it, but not with the same content.
    Changed,
}

/// Compares two configurations. The changes are in the order of the elements' names. Stars stand for passwords.
#[must_use]
pub fn difference(first: &EditableCib, second: &EditableCib) -> Vec<CommandChange> {
    difference_hiding(first, second, &SecretNames::default().with_history(first.root()).with_history(second.root()))
}

/// Like [`difference`], for a caller that knows which parameters are secret.
#[must_use]
pub fn difference_hiding(first: &EditableCib, second: &EditableCib, secrets: &SecretNames) -> Vec<CommandChange> {
    let mut changes = changes(first, second, Some(secrets));
    // A password may also be a part of a value, such as a URL.
    for line in changes.iter_mut().flat_map(|change| change.removed.iter_mut().chain(&mut change.added)) {
        *line = secrets.without_embedded(line).into_owned();
    }
    changes
}

/// The same without regard to the order of the values in a set. An element that differs only in a secret is listed without lines.
#[must_use]
pub fn difference_in_settings(first: &EditableCib, second: &EditableCib, secrets: &SecretNames) -> Vec<CommandChange> {
    let [first, second] = [first, second].map(with_sorted_pairs);
    let all = changes(&first, &second, None);
    let mut shown = if all.is_empty() { Vec::new() } else { difference_hiding(&first, &second, secrets) };
    for change in all {
        if shown.iter().all(|known| known.element != change.element) {
            shown.push(CommandChange { removed: Vec::new(), added: Vec::new(), ..change });
        }
    }
    shown
}

/// Whether [`difference_in_settings`] finds nothing.
#[must_use]
pub fn have_same_settings(first: &EditableCib, second: &EditableCib) -> bool {
    let [first, second] = [first, second].map(with_sorted_pairs);
    changes(&first, &second, None).is_empty()
}

fn with_sorted_pairs(cib: &EditableCib) -> EditableCib {
    let mut pairs = Vec::from_iter(cib.root().descendants().filter(|element| element.name() == "nvpair"));
    pairs.sort_by_key(|pair| pair.attr("name"));
    let mut sorted = cib.clone();
    for (pair, set) in pairs.into_iter().filter_map(|pair| Some((pair, pair.parent()?))) {
        sorted.tree_mut().move_to(pair.element_id(), set.element_id());
    }
    sorted
}

fn changes(first: &EditableCib, second: &EditableCib, secrets: Option<&SecretNames>) -> Vec<CommandChange> {
    let texts = [first, second].map(|cib| write_hiding(cib, &WriteOptions::default(), secrets));
    let [mut old, new] = [0, 1].map(|at| commands(&texts[at]));
    let mut changes = Vec::new();
    for (element, lines) in &new {
        let before = old.remove(element);
        if before.as_ref() == Some(lines) {
            continue;
        }
        let kind = if before.is_some() { ChangeKind::Changed } else { ChangeKind::Added };
        let change = CommandChange::of(element, kind, &before.unwrap_or_default(), lines);
        // Pacemaker's tools leave empty sets of attributes behind.
        if !change.removed.is_empty() || !change.added.is_empty() {
            changes.push(change);
        }
    }
    changes.extend(old.iter().map(|(element, lines)| CommandChange::of(element, ChangeKind::Removed, lines, &[])));
    changes.sort_by(|one, other| one.element.cmp(&other.element));
    changes
}

impl CommandChange {
    fn of(element: &str, kind: ChangeKind, old: &[&str], new: &[&str]) -> Self {
        let missing = |these: &[&str], those: &[&str]| -> Vec<String> {
            let says_something = |line: &&&str| !those.contains(line) && line.contains([' ', '=']);
            these.iter().filter(says_something).map(|line| (*line).to_owned()).collect()
        };
        Self { element: element.to_owned(), kind, removed: missing(old, new), added: missing(new, old) }
    }
}

/// What the start of an XML element defines, in the words of the command that would define it.
fn element_in_xml(tag: &str) -> Option<String> {
    let (kind, id) = (tag.split(' ').next()?, tag.split_once(" id=\"")?.1.split('"').next()?);
    let kind = kind.strip_prefix("rsc_").filter(|kind| ["location", "colocation", "order"].contains(kind)).unwrap_or(kind);
    Some(format!("{kind} {id}"))
}

/// Splits a text into commands: what each of them defines, and its lines.
fn commands(text: &str) -> BTreeMap<String, Vec<&str>> {
    let mut found: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    let mut element = String::new();
    for line in text.lines().filter(|line| !line.starts_with('#')) {
        if let Some(name) = line.strip_prefix("xml <").and_then(element_in_xml) {
            element = name;
        } else if !line.starts_with(['\t', ' ', '<']) {
            let mut words = line.trim_end_matches('\\').split_whitespace();
            let (kind, name) = (words.next().unwrap_or_default(), words.next().filter(|name| !name.contains('=')));
            element = name.map_or_else(|| kind.to_owned(), |name| format!("{kind} {}", name.trim_end_matches(':')));
        }
        found.entry(element.clone()).or_default().push(line.trim_end_matches('\\').trim());
    }
    found
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::crm_language::{LoadMode, LoadOptions, load};

    fn cib(text: &str) -> EditableCib {
        let mut cib = EditableCib::empty("pacemaker-4.0");
        load(&mut cib, text, &LoadOptions::new(LoadMode::Update)).unwrap();
        cib
    }

    #[test]
    fn only_what_changed_is_named() {
        let old =
            cib("primitive vip IPaddr2 params ip=192.0.2.10 op monitor interval=10s\nprimitive old Dummy\nprimitive same Dummy");
        let new =
            cib("primitive vip IPaddr2 params ip=192.0.2.10 op monitor interval=20s\nprimitive new Dummy\nprimitive same Dummy");
        let text = |changes: Vec<CommandChange>| -> Vec<String> {
            changes.iter().map(|at| format!("{:?} {}: -{:?} +{:?}", at.kind, at.element, at.removed, at.added)).collect()
        };
        assert_eq!(
            text(difference(&old, &new)),
            [
                r#"Added primitive new: -[] +["primitive new Dummy"]"#,
                r#"Removed primitive old: -["primitive old Dummy"] +[]"#,
                r#"Changed primitive vip: -["op monitor interval=10s"] +["op monitor interval=20s"]"#,
            ]
        );
    }
}
