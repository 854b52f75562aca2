//! A map for the content of `nvpair` elements.

use hashbrown::HashTable;
use rustc_hash::FxBuildHasher;
use smol_str::SmolStr;
use std::hash::BuildHasher;

/// Up to this number of names, a linear search is faster than a hash table.
const MAX_LINEAR_SEARCH: usize = 12;

/// A map from names to values that keeps the order of insertion. It is made for many small sets.
#[derive(Debug, Clone, Default)]
pub struct NameValues {
    pairs: Vec<(SmolStr, SmolStr)>,
    /// The position of each name in `pairs`, if there are many names.
    index: Option<Box<HashTable<u32>>>,
}

impl NameValues {
    /// Returns the value of a name.
    #[must_use]
    pub fn get(&self, name: &str) -> Option<&str> {
        self.position(name).map(|at| self.pairs[at].1.as_str())
    }

    /// Whether the name has a value.
    #[must_use]
    pub fn contains_key(&self, name: &str) -> bool {
        self.position(name).is_some()
    }

    fn position(&self, name: &str) -> Option<usize> {
        match &self.index {
            None => self.pairs.iter().position(|(at, _)| at == name),
            Some(index) => index.find(hash(name), |&at| self.pairs[at as usize].0 == name).map(|&at| at as usize),
        }
    }

    /// Sets the value of a name. A new name comes last.
    pub fn insert(&mut self, name: impl Into<SmolStr>, value: impl Into<SmolStr>) {
        let name = name.into();
        match self.position(&name) {
            Some(at) => self.pairs[at].1 = value.into(),
            None => self.push(name, value.into()),
        }
    }

    /// Sets the value of a name unless it has one.
    pub fn insert_new(&mut self, name: impl Into<SmolStr> + AsRef<str>, value: impl Into<SmolStr>) {
        if !self.contains_key(name.as_ref()) {
            self.push(name.into(), value.into());
        }
    }

    fn push(&mut self, name: SmolStr, value: SmolStr) {
        self.pairs.push((name, value));
        if self.index.is_some() || self.pairs.len() > MAX_LINEAR_SEARCH {
            self.update_index();
        }
    }

    /// Adds the names to the index that are not in it yet.
    fn update_index(&mut self) {
        let Self { pairs, index } = self;
        let index = index.get_or_insert_default();
        for at in index.len()..pairs.len() {
            let position = u32::try_from(at).unwrap_or(u32::MAX);
            index.insert_unique(hash(&pairs[at].0), position, |&at| hash(&pairs[at as usize].0));
        }
    }

    /// Removes a name.
    pub fn remove(&mut self, name: &str) {
        if let Some(at) = self.position(name) {
            self.pairs.remove(at);
            self.rebuild_index();
        }
    }

    /// Keeps only the names for which the function returns true.
    pub fn retain(&mut self, keep: impl Fn(&str) -> bool) {
        self.pairs.retain(|(name, _)| keep(name));
        self.rebuild_index();
    }

    /// Rebuilds the index after names have been removed.
    fn rebuild_index(&mut self) {
        if self.index.take().is_some() && self.pairs.len() > MAX_LINEAR_SEARCH {
            self.update_index();
        }
    }

    /// Returns all names with their values.
    pub fn iter(&self) -> std::slice::Iter<'_, (SmolStr, SmolStr)> {
        self.pairs.iter()
    }

    /// Returns all names.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.pairs.iter().map(|(name, _)| name.as_str())
    }

    /// Returns the number of names.
    #[must_use]
    pub fn len(&self) -> usize {
        self.pairs.len()
    }

    /// Whether there are no names.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.pairs.is_empty()
    }
}

fn hash(name: &str) -> u64 {
    FxBuildHasher.hash_one(name)
}

impl<N: Into<SmolStr>, V: Into<SmolStr>> Extend<(N, V)> for NameValues {
    fn extend<I: IntoIterator<Item = (N, V)>>(&mut self, pairs: I) {
        pairs.into_iter().for_each(|(name, value)| self.insert(name, value));
    }
}

impl<N: Into<SmolStr>, V: Into<SmolStr>> FromIterator<(N, V)> for NameValues {
    fn from_iter<I: IntoIterator<Item = (N, V)>>(pairs: I) -> Self {
        let mut values = Self::default();
        values.extend(pairs);
        values
    }
}

impl<'v> IntoIterator for &'v NameValues {
    type Item = &'v (SmolStr, SmolStr);
    type IntoIter = std::slice::Iter<'v, (SmolStr, SmolStr)>;
    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

impl IntoIterator for NameValues {
    type Item = (SmolStr, SmolStr);
    type IntoIter = std::vec::IntoIter<(SmolStr, SmolStr)>;
    fn into_iter(self) -> Self::IntoIter {
        self.pairs.into_iter()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_keep_their_order_and_are_found() {
        let mut values = NameValues::default();
        for number in 0..40 {
            values.insert(format!("n{number}"), number.to_string());
        }
        values.insert("n7", "seven");
        values.insert_new("n8", "eight");
        values.remove("n0");
        assert_eq!((values.get("n7"), values.get("n8"), values.get("n0")), (Some("seven"), Some("8"), None));
        assert!(values.names().eq((1..40).map(|number| format!("n{number}"))));
        values.retain(|name| name < "n2");
        assert_eq!(values.len(), 11);
        assert_eq!((values.get("n19"), values.get("n20")), (Some("19"), None));
        values.insert("n20", "new");
        assert_eq!(values.iter().last(), Some(&("n20".into(), "new".into())));
    }
}
