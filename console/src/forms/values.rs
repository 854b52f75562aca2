//! What a user has entered. A field that the user has left alone has what the configuration has now, so changes of others stay.

use std::collections::BTreeMap;

use super::form::{Field, Form, Input, Mistake};
use crate::fields::{Fields, contested};

/// The prefix of the hidden fields with the values that the user saw.
pub(super) const SEEN: &str = "seen:";

/// The values of all fields of a form.
#[derive(Debug)]
pub(super) struct Values(BTreeMap<String, Value>);

#[derive(Debug)]
struct Value {
    text: String,
    is_changed: bool,
    /// Somebody else has given the field another value since the user saw it.
    is_contested: bool,
}

/// A browser drops the line ends of a value in a text field.
fn is_same(one: &str, other: &str) -> bool {
    let letters = |text: &str| text.trim().replace(['\r', '\n'], "");
    letters(one) == letters(other)
}

impl Values {
    pub(super) fn read(form: &Form, sent: &Fields) -> Self {
        let value = |field: &Field| {
            let (typed, seen) = (sent.get(&field.name), sent.get(&format!("{SEEN}{}", field.name)));
            let is_changed = !is_same(typed, seen) && !is_same(typed, &field.value);
            let text = if is_changed { typed } else { &field.value };
            Value { text: text.to_owned(), is_changed, is_contested: is_changed && !is_same(seen, &field.value) }
        };
        Self(form.fields().map(|field| (field.name.clone(), value(field))).collect())
    }

    /// The value of a field. It is empty if there is no such field.
    pub(super) fn get(&self, name: &str) -> &str {
        self.0.get(name).map_or("", |value| &value.text)
    }

    /// The same, but `None` if it is empty.
    pub(super) fn given(&self, name: &str) -> Option<&str> {
        Some(self.get(name)).filter(|text| !text.is_empty())
    }

    pub(super) fn is_changed(&self, name: &str) -> bool {
        self.0.get(name).is_some_and(|value| value.is_changed)
    }

    /// The values of the fields `PREFIX1`, `PREFIX2` and so on, each with the name of its field.
    pub(super) fn numbered(&self, prefix: &str) -> impl Iterator<Item = (&str, &str)> {
        let entries = (1..).map_while(move |number: usize| self.0.get_key_value(&format!("{prefix}{number}")));
        entries.map(|(name, value)| (name.as_str(), value.text.as_str()))
    }

    /// Finds the mistakes that each form can have.
    pub(super) fn check(&self, form: &Form) -> Result<(), Mistake> {
        for Field { name, label, value, input, is_needed, .. } in form.fields() {
            let Some(Value { text, is_changed, is_contested }) = self.0.get(name) else { continue };
            let is_offered = !matches!(input, Input::Choice(choices) if choices.iter().all(|(choice, _)| choice != text));
            let mistake = if *is_contested {
                contested(label, value)
            } else if *is_needed && text.is_empty() {
                format!("“{label}” is missing.")
            } else if *is_changed && !is_offered {
                format!("'{text}' is not a valid choice for “{label}”.")
            } else {
                continue;
            };
            return Err(Mistake::at(name, mistake));
        }
        if self.0.values().any(|value| value.is_changed) {
            Ok(())
        } else {
            Err(Mistake::general("You have changed nothing, so there is no plan."))
        }
    }
}
