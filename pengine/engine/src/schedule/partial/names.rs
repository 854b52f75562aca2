//! Finds the resource that a name in the status section is about.

use rustc_hash::{FxHashMap, FxHashSet};
use smol_str::SmolStr;

use crate::model::{ASSIGNED, AWAITS_TRIAL, PLANNED_START, SERVING_PRIMARY};
use crate::read::history::failure_attributes::is_special;

/// How the names of node attributes begin that are about one resource.
const RESOURCE_ATTRIBUTES: [&str; 7] =
    ["fail-count-", "last-failure-", "master-", ASSIGNED, AWAITS_TRIAL, PLANNED_START, SERVING_PRIMARY];

/// Returns a name without the number of an instance, and without an operation: `web` for `web:1#start_0`.
pub(crate) fn stem(name: &str) -> &str {
    name.split([':', '#']).next().unwrap_or(name)
}

/// Returns the rest of an attribute's name if it is about one resource. The rest begins with the resource's name.
pub(crate) fn subject(attribute: &str) -> Option<&str> {
    RESOURCE_ATTRIBUTES.iter().find_map(|prefix| attribute.strip_prefix(prefix))
}

/// Whether a resource's name is a pattern that can match the failures of any other (HIST-65).
pub(crate) fn is_pattern(name: &str) -> bool {
    name.bytes().any(is_special)
}

/// A value for each stem.
#[derive(Debug, Clone)]
pub(crate) struct ByStem<T> {
    values: FxHashMap<SmolStr, T>,
    /// For each form of stems with dots: which characters are dots.
    dots: FxHashSet<Vec<bool>>,
}

impl<T: Copy> ByStem<T> {
    pub fn new(values: FxHashMap<SmolStr, T>) -> Self {
        let with_dots = values.keys().filter(|stem| stem.contains('.'));
        let dots = with_dots.map(|stem| stem.chars().map(|at| at == '.').collect()).collect();
        Self { values, dots }
    }

    pub fn get(&self, name: &str) -> Option<T> {
        self.values.get(stem(name)).copied()
    }

    pub fn iter(&self) -> impl Iterator<Item = (&SmolStr, T)> {
        self.values.iter().map(|(stem, &value)| (stem, value))
    }

    /// The values of the stems that have dots.
    pub fn with_dots(&self) -> impl Iterator<Item = T> {
        self.values.iter().filter(|(stem, _)| stem.contains('.')).map(|(_, &value)| value)
    }

    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut T> {
        self.values.values_mut()
    }

    /// Whether an attribute's subject also matches another stem than its own. A dot matches any character (HIST-65).
    pub fn is_ambiguous(&self, subject: &str) -> bool {
        let fits = |dots: &&Vec<bool>| matches!(subject.chars().nth(dots.len()), Some(':' | '#'));
        self.dots.iter().filter(fits).any(|dots| {
            let masked: SmolStr = subject.chars().zip(dots).map(|(at, &is_dot)| if is_dot { '.' } else { at }).collect();
            masked != stem(subject) && self.values.contains_key(&masked)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_dot_makes_only_similar_names_ambiguous() {
        let names = ByStem::new(["ip.1", "ip.10", "ip-1", "ip-2"].into_iter().map(SmolStr::new).zip(0..).collect());
        assert_eq!(names.get("ip.10:3#start_0"), Some(1));
        assert!(names.is_ambiguous("ip-1#start_0") && names.is_ambiguous("ip-1:0#start_0"));
        assert!(!["ip.1#start_0", "ip.10#start_0", "ip-2#start_0"].iter().any(|subject| names.is_ambiguous(subject)));
    }
}
