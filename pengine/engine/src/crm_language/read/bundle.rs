//! Reads bundles: a container, its network and storage, and the resource in it (LANG-37).

use super::attribute_list::META;
use super::reader::{CommandReader, Parsed, choose, no_such, unexpected};
use crate::cib::ElementId;
use crate::crm_language::error::{Choice, Expected};

/// Parts of a bundle that end its meta-attributes.
const PARTS: [&str; 3] = ["network", "storage", "primitive"];

impl CommandReader<'_> {
    pub fn bundle(&mut self, element: ElementId) -> Parsed<()> {
        self.id(element)?;
        self.description(element);
        let word = self.next(Expected::Container)?;
        let known = self.language.dialect.containers();
        let container = choose(known, &word.text).ok_or_else(|| no_such(Choice::Container, word, &word.text, known))?;
        let container = self.add(element, container, word);
        self.attributes(container);
        while let Some(word) = self.peek() {
            match word.text.to_ascii_lowercase().as_str() {
                "network" => self.mappings(element, "network", "port-mapping"),
                "storage" => self.mappings(element, "storage", "storage-mapping"),
                "primitive" if self.members.is_empty() => {
                    self.next_keyword("primitive");
                    let member = self.next(Expected::Resource)?;
                    // The resource takes the place of this element.
                    self.add(element, "primitive", member);
                    self.members.push(member.clone());
                }
                _ if self.next_list(element, &[META], false, &PARTS)? => {}
                _ => return Err(unexpected(word)),
            }
        }
        Ok(())
    }

    /// Reads `network` or `storage` with the mappings in it.
    fn mappings(&mut self, bundle: ElementId, part: &str, mapping: &str) {
        let Some(start) = self.next_keyword(part) else { return };
        let part = self.add(bundle, part, start);
        self.attributes(part);
        while let Some(start) = self.next_keyword(mapping) {
            let mapping = self.add(part, mapping, start);
            self.attributes(mapping);
        }
    }

    /// Reads pairs into the attributes of an element.
    pub fn attributes(&mut self, element: ElementId) {
        let is_attribute = |word: &str| word.split_once('=').is_some_and(|(name, _)| !name.is_empty());
        while let Some(word) = self.next_if(is_attribute) {
            let (name, value) = word.text.split_once('=').unwrap_or_default();
            self.tree.set(element, name, value);
        }
    }
}
