//! Finds the node attributes about a resource's failures (HIST-65).

use std::sync::Arc;

use regex_lite::Regex;
use smol_str::SmolStr;

use crate::model::{FailureAttribute, FailureAttributes, NodeId, SchedulerState};
use crate::read::history::matching::base_name;

/// Returns the node attributes about failures. They are collected only once, because attributes don't change any more while histories are
/// read.
pub fn failure_attributes(run: &mut SchedulerState<'_>, node: NodeId) -> Arc<FailureAttributes> {
    if let Some(known) = run.history.caches.failures.get(&node) {
        return Arc::clone(known);
    }
    let parse = |(name, value): &(SmolStr, SmolStr)| {
        let count = name.strip_prefix("fail-count-");
        let subject = count.or_else(|| name.strip_prefix("last-failure-"))?.to_owned();
        Some(FailureAttribute { subject, value: value.clone(), is_count: count.is_some() })
    };
    let found = Arc::new(sorted(run[node].attributes.iter().filter_map(parse).collect()));
    run.history.caches.failures.insert(node, Arc::clone(&found));
    found
}

fn sorted(mut all: Vec<FailureAttribute>) -> FailureAttributes {
    all.sort_by(|a, b| a.subject.cmp(&b.subject));
    let names = all.iter().flat_map(|at| at.subject.match_indices('#').map(|(end, _)| &at.subject[..end]));
    let resources = names.flat_map(|name| [name, base_name(name)]).map(SmolStr::new).collect();
    FailureAttributes { all, resources }
}

/// Returns the attributes whose subject matches `NAME(:[0-9]+)?#.+_[0-9]+`. The instance number is allowed only if `numbered`
/// is set.
///
/// The name is a pattern, not a literal text (HIST-65). Nearly all names are literal and can be looked up. A dot is matched by
/// hand. Only names with other special characters need a regular expression.
pub(super) fn matching_attributes<'a>(
    attributes: &'a FailureAttributes,
    name: &'a str,
    numbered: bool,
) -> Box<dyn Iterator<Item = &'a FailureAttribute> + 'a> {
    if !may_concern(attributes, name) {
        return Box::new(std::iter::empty());
    }
    let attributes = attributes.all.as_slice();
    if name.bytes().any(is_special) {
        let number = if numbered { "(:[0-9]+)?" } else { "" };
        let Ok(pattern) = Regex::new(&format!("^{name}{number}#.+_[0-9]+$")) else { return Box::new(std::iter::empty()) };
        return Box::new(attributes.iter().filter(move |attribute| pattern.is_match(&attribute.subject)));
    }
    let literal = name.split('.').next().unwrap_or_default();
    let first = attributes.partition_point(|attribute| attribute.subject.as_str() < literal);
    let candidates = attributes.get(first..).unwrap_or_default().iter();
    let candidates = candidates.take_while(move |attribute| attribute.subject.starts_with(literal));
    Box::new(candidates.filter(move |attribute| {
        let rest = strip_name(&attribute.subject, name);
        rest.is_some_and(|rest| is_operation(rest) || numbered && strip_number(rest).is_some_and(is_operation))
    }))
}

/// Whether one of the attributes can be about a resource with this name.
pub(super) fn may_concern(attributes: &FailureAttributes, name: &str) -> bool {
    attributes.resources.contains(name) || name.bytes().any(|byte| byte == b'.' || is_special(byte))
}

/// Whether a character has a special meaning in a regular expression, apart from the dot.
pub fn is_special(byte: u8) -> bool {
    matches!(byte, b'\\' | b'*' | b'+' | b'?' | b'(' | b')' | b'[' | b']' | b'{' | b'}' | b'|' | b'^' | b'$')
}

/// Removes a name at the start of the text. A dot in the name matches any character.
fn strip_name<'t>(text: &'t str, name: &str) -> Option<&'t str> {
    let mut rest = text.chars();
    let matches = name.chars().all(|wanted| rest.next().is_some_and(|at| wanted == '.' || at == wanted));
    matches.then_some(rest.as_str())
}

/// Removes an instance number (`:` and digits) at the start of the text.
fn strip_number(text: &str) -> Option<&str> {
    let digits = text.strip_prefix(':')?;
    let rest = digits.trim_start_matches(|at: char| at.is_ascii_digit());
    (rest.len() < digits.len()).then_some(rest)
}

/// Whether a text has the form `#OPERATION_INTERVAL`.
fn is_operation(text: &str) -> bool {
    text.strip_prefix('#').and_then(|text| text.rsplit_once('_')).is_some_and(|(operation, interval)| {
        !operation.is_empty() && !interval.is_empty() && interval.bytes().all(|byte| byte.is_ascii_digit())
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn subjects(name: &str, numbered: bool) -> Vec<String> {
        let all = ["A.b#start_0", "Axb#start_0", "a#monitor_10000", "a#start", "a:1#start_0", "ab#start_0", "a_0"];
        let attribute =
            |subject: &str| FailureAttribute { subject: subject.to_owned(), value: SmolStr::default(), is_count: true };
        let attributes = sorted(all.into_iter().map(attribute).collect());
        matching_attributes(&attributes, name, numbered).map(|attribute| attribute.subject.clone()).collect()
    }

    #[test]
    fn a_dot_in_a_name_is_any_character() {
        assert_eq!(subjects("A.b", false), ["A.b#start_0", "Axb#start_0"]);
    }

    #[test]
    fn instances_count_for_anonymous_clones_only() {
        assert_eq!(subjects("a", false), ["a#monitor_10000"]);
        assert_eq!(subjects("a", true), ["a#monitor_10000", "a:1#start_0"]);
    }

    #[test]
    fn other_special_characters_are_patterns_too() {
        assert_eq!(subjects("[ab]+", false), ["a#monitor_10000", "ab#start_0"]);
        assert!(subjects("a[", true).is_empty());
    }
}
