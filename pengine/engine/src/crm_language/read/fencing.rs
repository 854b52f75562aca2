//! `fencing_topology` (LANG-50).

use rustc_hash::FxHashMap;

use super::reader::{CommandReader, Parsed};
use crate::cib::ElementId;
use crate::crm_language::dialect::Dialect;
use crate::crm_language::error::Expected;

/// The nodes that fencing levels are for.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
enum Target<'w> {
    /// All nodes of the configuration. They are filled in when the command is loaded.
    All,
    Node(&'w str),
    Attribute(&'w str, &'w str),
    Pattern(&'w str),
}

impl<'w> Target<'w> {
    fn of(word: &'w str) -> Option<Self> {
        let is_plain =
            |text: &str| !text.is_empty() && text.chars().all(|letter| letter.is_alphanumeric() || matches!(letter, '_' | '-'));
        if let Some(pattern) = word.strip_prefix("pattern:") {
            return Some(Self::Pattern(pattern));
        }
        if let Some((name, value)) = word.strip_prefix("attr:").and_then(|pair| pair.split_once('=')) {
            return (is_plain(name) && is_plain(value)).then_some(Self::Attribute(name, value));
        }
        word.strip_suffix(':').filter(|name| !name.is_empty()).map(Self::Node)
    }

    fn attributes(&self) -> Vec<(&'static str, &'w str)> {
        match *self {
            Self::All => Vec::new(),
            Self::Node(name) => vec![("target", name)],
            Self::Attribute(name, value) => vec![("target-attribute", name), ("target-value", value)],
            Self::Pattern(pattern) => vec![("target-pattern", pattern)],
        }
    }
}

impl CommandReader<'_> {
    /// The target whose levels are counted. crmsh 4 counts those of an attribute together, whatever its value is (LANG-51).
    fn counted<'w>(&self, target: &Target<'w>) -> Target<'w> {
        match *target {
            Target::Attribute(name, _) if self.language.dialect == Dialect::Crmsh4 => Target::Attribute(name, ""),
            ref other => other.clone(),
        }
    }

    pub fn fencing_topology(&mut self, element: ElementId) -> Parsed<()> {
        let mut target = Target::All;
        let mut levels: FxHashMap<Target<'_>, u32> = FxHashMap::default();
        if self.peek().is_none() {
            return Err(self.missing(Expected::Device));
        }
        while let Some(word) = self.next_if(|_| true) {
            if let Some(next) = Target::of(&word.text) {
                target = next;
                self.peek().ok_or_else(|| self.missing(Expected::Device))?;
                continue;
            }
            let index = levels.entry(self.counted(&target)).or_default();
            *index += 1;
            let level = self.add(element, "fencing-level", word);
            for (name, value) in target.attributes() {
                self.tree.set(level, name, value);
            }
            self.tree.set(level, "index", &index.to_string());
            self.tree.set(level, "devices", &word.text);
        }
        Ok(())
    }
}
