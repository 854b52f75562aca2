//! The changes that a user has collected and not yet applied.

use std::collections::VecDeque;

use pengine_control::{Change, CibChange, Version};

/// A change that is not made yet.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Draft {
    /// What it does, as a sentence without subject.
    pub(crate) label: String,
    pub(crate) change: Change,
    /// What the change was made from, if it is a whole new configuration.
    pub(crate) edited: Option<Edited>,
}

/// The configuration that somebody has edited.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Edited {
    pub(crate) before: String,
    /// The version of the configuration. `None` if a collected change that it contains was taken out since.
    pub(crate) version: Option<Version>,
}

impl Draft {
    /// The label of the change of somebody who edits the configuration as text.
    pub(crate) const LABEL_OF_TEXT: &str = "Edit the configuration";

    /// Whether it is a whole new configuration, which contains the changes before it.
    pub(crate) fn is_whole(&self) -> bool {
        matches!(self.change, Change::Cib(CibChange::Replace { .. }))
    }
}

/// The collected changes, in the order in which they will be made.
#[derive(Debug, Default)]
pub(crate) struct Basket {
    drafts: Vec<Draft>,
    /// The user wants one plan for several changes. Otherwise a new change takes the place of the old one.
    collects: bool,
    /// A number that grows with each change of this list, so that nothing is applied that the user hasn't seen.
    revision: u64,
}

impl Basket {
    /// Adds a change. The same change twice in a row counts once, because people press buttons twice.
    pub(crate) fn add(&mut self, draft: Draft) {
        if self.drafts.last() == Some(&draft) {
            return;
        }
        if !self.collects {
            self.drafts.clear();
        }
        // A text that was edited further contains the one before.
        if draft.is_whole() && self.drafts.last().is_some_and(|last| last.is_whole() && last.label == draft.label) {
            self.drafts.pop();
        }
        self.drafts.push(draft);
        self.revision += 1;
    }

    /// Takes over the same changes in a newer form, unless the user has changed the list meanwhile.
    pub(crate) fn update(&mut self, revision: u64, drafts: Vec<Draft>) {
        if self.revision == revision {
            self.drafts = drafts;
            self.revision += 1;
        }
    }

    /// Keeps the changes, so that the next one is added to them.
    pub(crate) fn collect(&mut self) {
        self.collects = true;
    }

    /// The changes that a new one is added to.
    pub(crate) fn kept(&self) -> &[Draft] {
        if self.collects { &self.drafts } else { &[] }
    }

    pub(crate) fn revision(&self) -> u64 {
        self.revision
    }

    pub(crate) fn drafts(&self) -> &[Draft] {
        &self.drafts
    }

    /// Takes a change out. Later configurations that contain it are out of date then.
    pub(crate) fn remove(&mut self, at: usize) {
        if at < self.drafts.len() {
            self.drafts.remove(at);
            self.drafts[at..].iter_mut().filter_map(|draft| draft.edited.as_mut()).for_each(|edited| edited.version = None);
            self.revision += 1;
        }
    }

    /// Takes all changes out to make them, if they are still those that the user has seen. So pressing a button twice makes them once.
    pub(crate) fn take(&mut self, revision: u64) -> Option<VecDeque<Draft>> {
        let is_seen = revision == self.revision && !self.drafts.is_empty();
        is_seen.then(|| {
            let drafts = std::mem::take(&mut self.drafts);
            self.clear();
            drafts.into()
        })
    }

    /// Puts changes back that could not be made.
    pub(crate) fn put_back(&mut self, drafts: VecDeque<Draft>) {
        self.collects |= drafts.len() > 1;
        self.drafts.splice(0..0, drafts);
        self.revision += 1;
    }

    /// Drops all changes.
    pub(crate) fn clear(&mut self) {
        *self = Self { revision: self.revision + 1, ..Self::default() };
    }
}

#[cfg(test)]
mod tests {
    use pengine_control::NodeChange;

    use super::*;

    fn standby(node: &str) -> Draft {
        let change = Change::Node { node: node.to_owned(), change: NodeChange::Standby { on: true } };
        Draft { label: node.to_owned(), change, edited: None }
    }

    fn replacement() -> Draft {
        let change = Change::Cib(CibChange::Replace { xml: "<cib/>".to_owned(), base: None });
        let edited = Edited { before: "<cib/>".to_owned(), version: Some(Version::default()) };
        Draft { label: "all".to_owned(), change, edited: Some(edited) }
    }

    fn labels(basket: &Basket) -> Vec<&str> {
        basket.drafts().iter().map(|draft| draft.label.as_str()).collect()
    }

    #[test]
    fn a_new_change_takes_the_place_of_one_that_was_left() {
        let mut basket = Basket::default();
        ["alice", "bob"].into_iter().for_each(|node| basket.add(standby(node)));
        assert_eq!(labels(&basket), ["bob"]);
        basket.collect();
        basket.add(standby("carol"));
        assert_eq!(labels(&basket), ["bob", "carol"]);
    }

    #[test]
    fn a_button_that_is_pressed_twice_counts_once() {
        let mut basket = Basket::default();
        basket.collect();
        ["alice", "alice", "bob", "alice"].into_iter().for_each(|node| basket.add(standby(node)));
        assert_eq!(labels(&basket), ["alice", "bob", "alice"]);
    }

    #[test]
    fn changes_are_made_once_and_only_if_the_user_has_seen_them() {
        let mut basket = Basket::default();
        basket.add(standby("alice"));
        assert_eq!(basket.take(basket.revision() + 1), None);
        let seen = basket.revision();
        let taken = basket.take(seen).unwrap_or_default();
        assert_eq!((taken.len(), basket.take(seen)), (1, None));
        basket.put_back(taken);
        assert_eq!(labels(&basket), ["alice"]);
    }

    #[test]
    fn a_configuration_is_out_of_date_without_an_earlier_change() {
        let mut basket = Basket::default();
        basket.collect();
        [standby("alice"), replacement(), standby("bob")].into_iter().for_each(|draft| basket.add(draft));
        let version = |basket: &Basket| basket.drafts().iter().find_map(|draft| draft.edited.clone()).and_then(|at| at.version);
        basket.remove(2);
        assert!(version(&basket).is_some());
        basket.remove(0);
        assert_eq!((labels(&basket), version(&basket)), (vec!["all"], None));
    }
}
