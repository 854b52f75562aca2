//! The changes that a user has collected and not yet applied.

use std::collections::VecDeque;

use pengine::careful::Rebalance;
use pengine_control::{Change, CibChange, Version};

/// A change that is not made yet.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Draft {
    /// What it does, as a sentence without subject.
    pub(crate) label: String,
    pub(crate) change: Change,
    /// What the change was made from, if it is a whole new configuration.
    pub(crate) edited: Option<Edited>,
    /// The migrations that it asks for. They help only under the load that they were chosen for.
    pub(crate) rebalance: Option<Rebalance>,
}

/// The configuration that somebody has edited.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Edited {
    pub(crate) before: String,
    /// The version of the configuration. `None` if the collected changes that it contains are no longer those before it.
    pub(crate) version: Option<Version>,
    /// The revision of the collected changes when the configuration was read.
    pub(crate) revision: u64,
}

impl Draft {
    /// The label of the change of somebody who edits the configuration as text.
    pub(crate) const LABEL_OF_TEXT: &str = "Edit the configuration";

    pub(crate) fn new(label: String, change: Change) -> Self {
        Self { label, change, edited: None, rebalance: None }
    }

    /// Whether it is a whole new configuration, which contains the changes before it.
    pub(crate) fn is_whole(&self) -> bool {
        matches!(self.change, Change::Cib(CibChange::Replace { .. }))
    }

    pub(crate) fn is_text(&self) -> bool {
        self.label == Self::LABEL_OF_TEXT
    }

    fn version(&self) -> Option<Version> {
        self.edited.as_ref()?.version
    }

    /// The changes before it are other ones now, so it has to be made again from their result.
    fn outdate(&mut self) {
        if let Some(edited) = &mut self.edited {
            edited.version = None;
        }
    }
}

/// The collected changes, in the order in which they will be made.
#[derive(Debug, Clone, Default)]
pub(crate) struct Basket {
    drafts: Vec<Draft>,
    /// The user wants one plan for several changes. Otherwise a new change takes the place of the old one, so that a plan which
    /// somebody has walked away from isn't applied with the next one.
    collects: bool,
    /// The changes whose place the present ones have taken. The plan names them, and offers to bring them back.
    replaced: Vec<Draft>,
    /// A number that grows with each change of this list, so that nothing is applied that the user hasn't seen.
    revision: u64,
}

impl Basket {
    /// Adds a change. The same change twice in a row counts once, because people press buttons twice.
    pub(crate) fn add(&mut self, mut draft: Draft) {
        if self.drafts.last().is_some_and(|last| (&last.label, &last.change) == (&draft.label, &draft.change)) {
            return;
        }
        if draft.edited.as_ref().is_some_and(|edited| edited.revision != self.revision) {
            draft.outdate();
        }
        if !self.collects {
            self.replaced = std::mem::take(&mut self.drafts);
        }
        // A text that was edited further contains the one before, so both are one edit, which begins where the first one did.
        let continues =
            |last: &mut Draft| last.is_text() && draft.is_text() && last.version().is_some() && draft.version().is_some();
        if let Some(first) = self.drafts.pop_if(continues) {
            draft.edited = first.edited;
        }
        self.drafts.push(draft);
        self.revision += 1;
    }

    pub(crate) fn replaced(&self) -> &[Draft] {
        &self.replaced
    }

    /// Brings the replaced changes back, before the present ones.
    pub(crate) fn keep_replaced(&mut self) {
        let replaced = std::mem::take(&mut self.replaced);
        self.put_back(replaced.into());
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
            self.drafts[at..].iter_mut().for_each(Draft::outdate);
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

    /// Puts changes back that were not made. Another tab may have added some meanwhile.
    pub(crate) fn put_back(&mut self, drafts: VecDeque<Draft>) {
        self.drafts.iter_mut().for_each(Draft::outdate);
        self.drafts.splice(0..0, drafts);
        self.collects |= self.drafts.len() > 1;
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
        Draft::new(node.to_owned(), change)
    }

    fn replacement(revision: u64) -> Draft {
        let change = Change::Cib(CibChange::Replace { xml: "<cib/>".to_owned(), base: None });
        let edited = Edited { before: "<cib/>".to_owned(), version: Some(Version::default()), revision };
        Draft { edited: Some(edited), ..Draft::new("all".to_owned(), change) }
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
    fn a_configuration_is_out_of_date_if_another_tab_has_added_a_change_since_it_was_read() {
        let mut basket = Basket::default();
        basket.collect();
        let edit = replacement(basket.revision());
        basket.add(standby("alice"));
        basket.add(edit);
        assert_eq!(basket.drafts()[1].version(), None);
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
        [standby("alice"), replacement(1), standby("bob")].into_iter().for_each(|draft| basket.add(draft));
        let version = |basket: &Basket| basket.drafts().iter().find_map(|draft| draft.edited.clone()).and_then(|at| at.version);
        basket.remove(2);
        assert!(version(&basket).is_some());
        basket.remove(0);
        assert_eq!((labels(&basket), version(&basket)), (vec!["all"], None));
    }
}
