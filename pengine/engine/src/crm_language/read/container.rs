//! `group`, `clone` and `ms` (LANG-34 to LANG-36).

use super::attribute_list::OF_CONTAINERS;
use super::reader::{CommandReader, Parsed, unexpected};
use crate::cib::ElementId;
use crate::crm_language::error::{Expected, Failure, Problem};

impl CommandReader<'_> {
    pub fn group(&mut self, element: ElementId) -> Parsed<()> {
        self.id(element)?;
        let is_member =
            |word: &str| !word.contains('=') && !["params", "meta"].iter().any(|keyword| keyword.eq_ignore_ascii_case(word));
        while let Some(member) = self.next_if(is_member) {
            if self.members.iter().any(|known| known.text == member.text) {
                return Err(Failure::new(Problem::DuplicateMember { id: member.text.clone() }, member.span.clone()));
            }
            self.members.push(member.clone());
        }
        if self.members.is_empty() {
            return Err(self.missing(Expected::Resource));
        }
        self.container_lists(element)
    }

    pub fn clone(&mut self, element: ElementId) -> Parsed<()> {
        self.id(element)?;
        let member = self.next(Expected::Resource)?.clone();
        self.members.push(member);
        self.container_lists(element)
    }

    fn container_lists(&mut self, element: ElementId) -> Parsed<()> {
        self.description(element);
        let mut is_first = true;
        while let Some(word) = self.peek() {
            if !self.next_list(element, OF_CONTAINERS, is_first, &[])? {
                return Err(unexpected(word));
            }
            is_first = false;
        }
        Ok(())
    }
}
