//! Access control: `role`, `acl_target` and `acl_group` (LANG-52, LANG-53).

use super::attribute_list::is_score;
use super::reader::{CommandReader, Parsed, choose, no_such, unexpected};
use crate::cib::ElementId;
use crate::crm_language::error::{Choice, Expected, Failure, Problem};
use crate::crm_language::shortcuts;
use crate::crm_language::words::Word;

pub(super) const RIGHTS: [&str; 3] = ["read", "write", "deny"];

/// What a right is for.
enum Subject<'w> {
    Path(String),
    Reference(&'w str),
    ElementType(&'w str),
    Attribute(&'w str),
}

impl<'w> Subject<'w> {
    fn of(word: &'w str) -> Option<Self> {
        if let Some(path) = shortcuts::path(word) {
            return Some(Self::Path(path));
        }
        let (kind, value) = word.split_once(':')?;
        match kind {
            "xpath" => Some(Self::Path(value.to_owned())),
            "ref" | "reference" => Some(Self::Reference(value)),
            "type" | "tag" => Some(Self::ElementType(value)),
            "attr" | "attribute" => Some(Self::Attribute(value)),
            _ => None,
        }
    }
}

impl CommandReader<'_> {
    pub fn role(&mut self, element: ElementId) -> Parsed<()> {
        self.id(element)?;
        self.description(element);
        if self.peek().is_none() {
            return Err(self.missing(Expected::Right));
        }
        while let Some(word) = self.next_if(|_| true) {
            let right = choose(&RIGHTS, &word.text).ok_or_else(|| no_such(Choice::Right, word, &word.text, &RIGHTS))?;
            self.right(element, right, word)?;
        }
        Ok(())
    }

    /// Reads what a right is for. Each path, reference and type is a permission of its own.
    fn right(&mut self, role: ElementId, kind: &str, start: &Word) -> Parsed<()> {
        let id = self.next_if(|word| is_score(word) && Subject::of(word).is_none()).and_then(|word| word.text.strip_suffix(':'));
        let description = self.next_after("description=");
        // An attribute may stand before or behind the type that it belongs to.
        let (mut open_type, mut open_attribute, mut count) = (None, None, 0);
        while let Some(word) = self.next_if(|word| !RIGHTS.iter().any(|right| right.eq_ignore_ascii_case(word))) {
            let subject = Subject::of(&word.text).ok_or_else(|| unexpected(word))?;
            if let Subject::Attribute(name) = subject {
                match open_type.take() {
                    Some(permission) => self.tree.set(permission, "attribute", name),
                    None => open_attribute = Some((name, word)),
                }
                continue;
            }
            count += 1;
            let permission = self.add(role, "acl_permission", start);
            if let Some(id) = id.filter(|_| count == 1) {
                self.tree.set(permission, "id", id);
            }
            self.tree.set(permission, "kind", kind);
            if let Some(description) = description {
                self.tree.set(permission, "description", description);
            }
            match subject {
                Subject::Path(path) => self.tree.set(permission, "xpath", &path),
                Subject::Reference(id) => self.tree.set(permission, "reference", id),
                Subject::ElementType(name) => {
                    self.tree.set(permission, "object-type", name);
                    match open_attribute.take() {
                        Some((name, _)) => self.tree.set(permission, "attribute", name),
                        None => open_type = Some(permission),
                    }
                }
                Subject::Attribute(_) => {}
            }
        }
        match open_attribute {
            Some((_, word)) => Err(Failure::new(Problem::AttributeWithoutType, word.span.clone())),
            None if count == 0 => Err(self.missing(Expected::Right)),
            None => Ok(()),
        }
    }

    /// Reads the roles of a user or a group of users.
    pub fn roles_of_user(&mut self, element: ElementId) -> Parsed<()> {
        let word = self.next(Expected::Id)?;
        self.tree.set(element, "id", &word.text);
        if self.peek().is_none() {
            return Err(self.missing(Expected::Role));
        }
        for word in self.rest() {
            let role = self.add(element, "role", word);
            self.tree.set(role, "id", &word.text);
        }
        Ok(())
    }
}
