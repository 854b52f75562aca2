//! `node` and `tag` (LANG section 5.2).

use super::attribute_list::{OF_NODES, is_score};
use super::reader::{CommandReader, Parsed, no_such, unexpected};
use crate::cib::ElementId;
use crate::crm_language::error::{Choice, Expected};

impl CommandReader<'_> {
    pub fn node(&mut self, element: ElementId) -> Parsed<()> {
        let id = self.next_after("$id=").or_else(|| self.next_if(is_score).and_then(|word| word.text.strip_suffix(':')));
        if let Some(id) = id {
            self.tree.set(element, "id", id);
        }
        let word = self.next(Expected::Node)?;
        let (name, kind) = word.text.rsplit_once(':').map_or((word.text.as_str(), None), |(name, kind)| (name, Some(kind)));
        self.tree.set(element, "uname", name);
        if let Some(kind) = kind {
            let known = self.language.dialect.node_types();
            if !known.contains(&kind) {
                return Err(no_such(Choice::NodeType, word, kind, known));
            }
            self.tree.set(element, "type", kind);
        }
        self.description(element);
        let mut is_first = true;
        while let Some(word) = self.peek() {
            if !self.next_list(element, OF_NODES, is_first, &[])? {
                return Err(unexpected(word));
            }
            is_first = false;
        }
        Ok(())
    }

    pub fn tag(&mut self, element: ElementId) -> Parsed<()> {
        let word = self.next(Expected::Id)?;
        let id = word.text.strip_suffix(':').unwrap_or(&word.text);
        self.check_id(id, word.span.clone())?;
        self.tree.set(element, "id", id);
        if self.peek().is_none() {
            return Err(self.missing(Expected::Resource));
        }
        for thing in self.rest() {
            let reference = self.add(element, "obj_ref", thing);
            self.tree.set(reference, "id", &thing.text);
        }
        Ok(())
    }
}
