//! Makes ids that nothing else has.

use rustc_hash::{FxHashMap, FxHashSet};

/// The id of the usual set of cluster options. It comes before all others (CIB-33).
pub const OPTIONS_SET: &str = "cib-bootstrap-options";

/// Whether a text can be an id (LANG-13).
#[must_use]
pub fn is_id(text: &str) -> bool {
    let mut letters = text.chars();
    letters.next().is_some_and(|first| first.is_alphabetic() || first == '_')
        && letters.all(|letter| letter.is_alphanumeric() || matches!(letter, '_' | '-' | '.'))
}

/// The ids in use.
#[derive(Debug, Default)]
pub struct Ids {
    used: FxHashSet<String>,
    /// The next number for each id that came up more than once.
    next: FxHashMap<String, u32>,
    style: Style,
}

/// What new ids look like.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
enum Style {
    /// For parts that people rarely name: `web`, `web-0`, `web-1` (LANG-58).
    #[default]
    Inner,
    /// For names that people type: `web`, `web-2`, `web-3`, made from any text (OLD-5).
    Readable,
}

impl Ids {
    /// Makes ids for people to read and type, from any text.
    #[must_use]
    pub fn readable() -> Self {
        Self { style: Style::Readable, ..Self::default() }
    }

    /// Whether an id is in use.
    #[must_use]
    pub fn contains(&self, id: &str) -> bool {
        self.used.contains(id)
    }

    /// Notes that an id is in use. Returns whether it was free.
    pub fn reserve(&mut self, id: &str) -> bool {
        self.used.insert(id.to_owned())
    }

    /// Makes ids free again.
    pub fn release<'i>(&mut self, ids: impl Iterator<Item = &'i str>) {
        for id in ids {
            self.used.remove(id);
        }
        // Numbers may be free again too.
        self.next.clear();
    }

    /// Takes an id. If it is in use, it gets a number.
    pub fn take(&mut self, wanted: &str) -> String {
        let base = self.base(wanted);
        if self.used.insert(base.clone()) {
            return base;
        }
        let first = if self.style == Style::Readable { 2 } else { 0 };
        let next = self.next.entry(base.clone()).or_insert(first);
        loop {
            let id = format!("{base}-{next}");
            *next += 1;
            if self.used.insert(id.clone()) {
                return id;
            }
        }
    }

    /// Takes the first id that is free, or the last one with a number.
    pub fn take_first(&mut self, wanted: &[&str]) -> String {
        let free = wanted.iter().find(|wanted| !self.contains(&self.base(wanted)));
        self.take(free.or(wanted.last()).copied().unwrap_or_default())
    }

    fn base(&self, wanted: &str) -> String {
        match self.style {
            Style::Inner => wanted.to_owned(),
            Style::Readable => readable_id(wanted),
        }
    }
}

impl<'i> FromIterator<&'i str> for Ids {
    fn from_iter<I: IntoIterator<Item = &'i str>>(used: I) -> Self {
        Self { used: used.into_iter().map(str::to_owned).collect(), ..Self::default() }
    }
}

/// Replaces what an id can't have, or what is hard to type.
fn readable_id(text: &str) -> String {
    let is_valid = |sign: char| sign.is_ascii_alphanumeric() || matches!(sign, '_' | '-' | '.');
    let id: String = text.chars().map(|sign| if is_valid(sign) { sign } else { '-' }).collect();
    let id = id.trim_matches('-');
    if is_id(id) { id.to_owned() } else { format!("r{id}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn readable_ids_are_valid_and_unique() {
        let mut ids = Ids::readable();
        assert_eq!(["web", "web", "web", "web-2"].map(|wanted| ids.take(wanted)), ["web", "web-2", "web-3", "web-2-2"]);
        assert_eq!(["/my disk/", "10.0.0.1", ""].map(|wanted| ids.take(wanted)), ["my-disk", "r10.0.0.1", "r"]);
        assert_eq!(ids.take_first(&["web", "web-group"]), "web-group");
    }

    #[test]
    fn inner_ids_count_from_zero_and_can_be_used_again() {
        let mut ids = Ids::from_iter(["a", "a-1"]);
        assert_eq!(["a", "a", "b"].map(|wanted| ids.take(wanted)), ["a-0", "a-2", "b"]);
        ids.release(["a-0"].into_iter());
        assert_eq!(ids.take("a"), "a-0");
    }
}
