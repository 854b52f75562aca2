//! Keeps passwords that a text has only in its hidden form, because it was shown and changed.

use rustc_hash::FxHashMap;

use super::{Command, Loader};
use crate::agent::{HIDDEN_VALUE, SecretNames};
use crate::cib::{ElementId, ElementRef};
use crate::crm_language::error::Problem;

impl Loader<'_> {
    /// Puts the passwords of the old version of an element into the new one. The name doesn't matter here, because the
    /// program that has shown the text may know of more secrets.
    pub(super) fn keep_hidden_passwords(&mut self, new: ElementId, old: ElementId) {
        let known = self.get(old).descendants().filter_map(|pair| Some((pair.attr("name")?, pair.attr("value")?)));
        let known: FxHashMap<String, String> = known.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
        for pair in self.hidden_passwords(new) {
            if let Some(value) = self.get(pair).attr("name").and_then(|name| known.get(name)).cloned() {
                self.tree().set(pair, "value", &value);
            }
        }
    }

    /// Refuses hidden passwords of new elements, because the real ones are not known.
    pub(super) fn check_passwords(&mut self, commands: &[Command]) {
        let secrets = SecretNames::default().with_history(self.cib.root());
        for (element, number) in self.made.clone() {
            let mut names = self.hidden_passwords(element).into_iter().filter_map(|pair| self.get(pair).attr("name"));
            let has_stars = names.any(|name| secrets.hides(name));
            if let Some(command) = commands.get(number).filter(|_| has_stars) {
                self.fail(command, Problem::HiddenPassword, HIDDEN_VALUE);
            }
        }
    }

    fn hidden_passwords(&self, element: ElementId) -> Vec<ElementId> {
        let is_hidden = |pair: &ElementRef<'_>| pair.attr("value") == Some(HIDDEN_VALUE);
        self.get(element).descendants().filter(is_hidden).map(ElementRef::element_id).collect()
    }
}
