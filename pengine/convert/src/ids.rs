//! Ids of the new elements.

use rustc_hash::{FxHashMap, FxHashSet};

/// The ids in use.
#[derive(Debug, Default)]
pub(super) struct Ids {
    used: FxHashSet<String>,
    /// The last number that each id got.
    numbers: FxHashMap<String, u32>,
}

impl Ids {
    /// Makes a valid id from a text. If the id is already used, it gets a number (OLD-5).
    pub(super) fn take(&mut self, wanted: &str) -> String {
        let base = valid_id(wanted);
        if self.used.insert(base.clone()) {
            return base;
        }
        let number = self.numbers.entry(base.clone()).or_insert(1);
        loop {
            *number += 1;
            let id = format!("{base}-{number}");
            if self.used.insert(id.clone()) {
                return id;
            }
        }
    }

    /// Takes the first id that is free, or the last one with a number.
    pub(super) fn take_first(&mut self, wanted: &[&str]) -> String {
        let free = wanted.iter().find(|wanted| !self.used.contains(&valid_id(wanted)));
        let id = free.or(wanted.last()).copied().unwrap_or_default();
        self.take(id)
    }
}

/// Replaces what an id can't have (LANG-13): it begins with a letter, and goes on with letters, digits, `_`, `-` and `.`.
fn valid_id(text: &str) -> String {
    let is_valid = |sign: char| sign.is_ascii_alphanumeric() || matches!(sign, '_' | '-' | '.');
    let id: String = text.chars().map(|sign| if is_valid(sign) { sign } else { '-' }).collect();
    let id = id.trim_matches('-');
    if id.starts_with(|first: char| first.is_ascii_alphabetic() || first == '_') { id.to_owned() } else { format!("r{id}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_are_valid_and_unique() {
        let mut ids = Ids::default();
        assert_eq!(["web", "web", "web", "web-2"].map(|wanted| ids.take(wanted)), ["web", "web-2", "web-3", "web-2-2"]);
        assert_eq!(["/my disk/", "10.0.0.1", ""].map(|wanted| ids.take(wanted)), ["my-disk", "r10.0.0.1", "r"]);
        assert_eq!(ids.take_first(&["web", "web-group"]), "web-group");
    }
}
