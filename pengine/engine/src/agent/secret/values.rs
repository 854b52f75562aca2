//! Hides secrets in what an agent prints.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;

use super::{HIDDEN_VALUE, STORED_SECRET, Secrecy, SecretNames, readings};
use crate::cib::ElementRef;
use crate::cib::storable::plain;

/// A shorter secret is masked only where something else gives it away, because it would match all over a text.
pub(crate) const SHORTEST_SEARCHED: usize = 4;

/// The secret values among the parameters of a call.
#[derive(Clone, Debug, Default)]
pub struct SecretValues {
    own: BTreeSet<String>,
    /// Those of other resources, which all calls share.
    others: Arc<BTreeSet<String>>,
}

impl SecretValues {
    /// Finds them by the names of the parameters, and inside values such as URLs.
    #[must_use]
    pub fn of<'p>(parameters: impl IntoIterator<Item = (&'p String, &'p String)>, names: &SecretNames) -> Self {
        Self::in_pairs(parameters.into_iter().map(|(name, value)| (name.as_str(), value.as_str())), names)
    }

    /// Finds those of a whole document: in its pairs, its recipients of alerts, and the command lines of its containers.
    #[doc(hidden)]
    #[must_use]
    pub fn in_document(root: ElementRef<'_>) -> Self {
        let pairs = root.descendants().flat_map(|element| {
            let name = element.attr("name").unwrap_or(element.name());
            let texts = [(name, element.attr("value")), ("", element.attr("options")), ("", element.attr("run-command"))];
            texts.into_iter().filter_map(|(name, text)| Some((name, text?)))
        });
        Self::in_pairs(pairs.filter(|(_, value)| *value != STORED_SECRET), &SecretNames::default())
    }

    fn in_pairs<'p>(pairs: impl Iterator<Item = (&'p str, &'p str)>, names: &SecretNames) -> Self {
        let secrets = pairs.flat_map(|(name, value)| {
            // A few letters of a URL would also match ordinary words.
            let embedded =
                readings(value, names.parts_of(name, value)).into_iter().filter(|secret| secret.len() >= SHORTEST_SEARCHED);
            embedded.chain((names.secrecy(name) == Secrecy::Secret).then_some(value))
        });
        // Logs are handled line by line, and most texts are cleaned before they are masked.
        let lines = secrets.flat_map(str::lines).map(str::trim).flat_map(|line| [line.to_owned(), plain(line)]);
        Self { own: lines.filter(|line| !line.is_empty()).collect(), others: Arc::default() }
    }

    /// Also hides the secrets of another resource from now on.
    #[doc(hidden)]
    pub fn learn(&mut self, other: &Self) {
        for secret in other.own.iter().filter(|secret| secret.len() >= SHORTEST_SEARCHED) {
            if !self.others.contains(secret) {
                Arc::make_mut(&mut self.others).insert(secret.clone());
            }
        }
    }

    /// These secrets, with those that another value has learnt.
    #[doc(hidden)]
    #[must_use]
    pub fn beside(self, known: &Self) -> Self {
        Self { others: Arc::clone(&known.others), ..self }
    }

    /// Whether the call has no secrets.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.own.is_empty()
    }

    /// Replaces these secrets in a text, and whatever else has the form of one. Do this before the text is shortened, or a part of a
    /// secret may remain.
    #[must_use]
    pub fn hide(&self, text: &str) -> String {
        let known = self.own.iter().chain(&*self.others).flat_map(|secret| places_of(secret, text));
        masked(text, known.chain(SecretNames::default().embedded_in(text)).map(|place| (place, HIDDEN_VALUE)).collect())
    }

    /// A program's output for people. It is cleaned first, because a colour code may split a secret, or part it from its name.
    #[doc(hidden)]
    #[must_use]
    pub fn printable(&self, text: &str) -> String {
        self.hide(&plain(text))
    }
}

/// Where a text has a secret.
pub(crate) fn places_of(secret: &str, text: &str) -> impl Iterator<Item = Range<usize>> {
    text.match_indices(secret).map(|(at, found)| at..at + found.len())
}

/// A text with masks in some places. Places that overlap get one mask, that of the first and longest.
pub(crate) fn masked(text: &str, mut places: Vec<(Range<usize>, &str)>) -> String {
    places.sort_by_key(|(place, _)| (place.start, Reverse(place.end)));
    let (mut hidden, mut done) = (String::with_capacity(text.len()), 0);
    for (place, mask) in places {
        if place.start >= done {
            hidden += &text[done..place.start];
            hidden += mask;
        }
        done = done.max(place.end);
    }
    hidden + &text[done..]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_password_inside_a_parameter_is_hidden() {
        let (name, url) = ("url".to_owned(), "db://app:hunter2@oak".to_owned());
        let secrets = SecretValues::of([(&name, &url)], &SecretNames::default());
        assert_eq!(secrets.hide(&format!("can't reach {url}")), "can't reach db://app:******@oak");
        assert_eq!(secrets.hide("hunter2 or --password other"), "****** or --password ******");
    }

    #[test]
    fn a_text_is_cleaned_before_it_is_masked() {
        let (name, value) = ("password".to_owned(), "hunter2".to_owned());
        let secrets = SecretValues::of([(&name, &value)], &SecretNames::default());
        for (text, shown) in [
            ("\x1b[3mtoken\x1b(B\x1b[m=other", "token=******"),
            ("hun\x1b[1;31mte\r\u{200b}r2\tx\n", "******\tx\n"),
            ("\x1b]0;title\x07hunter2 \x1b]8;;link\x1b\\\x1bhunter2", "****** ******"),
        ] {
            assert_eq!(secrets.printable(text), shown);
        }
    }

    #[test]
    fn the_secret_of_another_resource_uncovers_no_other_one() {
        let (name, value, mut known) = ("passwd".to_owned(), "password".to_owned(), SecretValues::default());
        known.learn(&SecretValues::of([(&name, &value)], &SecretNames::default()));
        let secrets = SecretValues::default().beside(&known);
        assert!(secrets.is_empty());
        assert_eq!(secrets.hide("password=other token=password1"), "******=****** token=******");
    }
}
