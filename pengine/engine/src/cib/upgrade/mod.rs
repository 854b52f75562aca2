//! Upgrades documents of older schemas (CIB section 2).
//!
//! Pacemaker upgrades a document only if it is invalid in the newer schema. Nearly everything that an upgrade changes is invalid there. So
//! an upgrade without validation gives the same result, and needs no schemas (CIB-10).

mod acls;
mod lifetime;
mod operations;
mod to_3_0;
mod to_4_0;
mod unsupported;

use super::document::configuration;
use super::{ElementId, ElementRef, Tree};

/// The newest schema.
const NEWEST: &str = "pacemaker-4.0";

/// The message of Pacemaker for `validate-with="none"` (CIB-11).
const VALIDATION_DISABLED: &str = "Schema validation of configuration is disabled (support for validate-with set to \
                                   \"none\" is deprecated and will be removed in a future release)";

/// The schema of a document, as far as it matters for the upgrade.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Schema {
    /// `none`: no upgrade.
    Unchecked,
    /// 1.x and 2.x.
    Before3,
    /// 3.x.
    Before4,
    /// 4.0.
    Current,
}

impl Schema {
    /// Parses the name of a schema. Returns `None` if it is unknown (CIB-8).
    pub(super) fn parse(text: &str) -> Option<Self> {
        if text == "none" {
            return Some(Self::Unchecked);
        }
        let (major, minor) = text.strip_prefix("pacemaker-")?.split_once('.')?;
        let is_up_to_ten = || minor == "10" || matches!(minor.as_bytes(), [b'0'..=b'9']);
        match major {
            "1" => matches!(minor, "0" | "2" | "3").then_some(Self::Before3),
            "2" => is_up_to_ten().then_some(Self::Before3),
            "3" => is_up_to_ten().then_some(Self::Before4),
            "4" => (minor == "0").then_some(Self::Current),
            _ => None,
        }
    }
}

/// A document during its upgrade.
struct Upgrade<'a> {
    tree: &'a mut Tree,
    root: ElementId,
    /// Messages for the user.
    notes: &'a mut Vec<String>,
    /// Whether the upgrade has changed anything.
    changed: bool,
}

/// Upgrades a document to the newest schema, except for its status section. Adds messages for the user to `notes`.
pub(super) fn upgrade(tree: &mut Tree, root: ElementId, schema: Schema, notes: &mut Vec<String>) {
    let mut upgrade = Upgrade { tree, root, notes, changed: false };
    match schema {
        Schema::Unchecked => return upgrade.notes.push(VALIDATION_DISABLED.to_owned()),
        Schema::Current => return,
        Schema::Before3 => {
            upgrade.upgrade_acls();
            upgrade.upgrade_to_3_0();
            upgrade.upgrade_to_4_0();
        }
        Schema::Before4 => upgrade.upgrade_to_4_0(),
    }
    upgrade.tree.set(root, "validate-with", NEWEST);
}

impl Upgrade<'_> {
    /// Returns the document for changes.
    fn edit(&mut self) -> &mut Tree {
        self.changed = true;
        self.tree
    }

    /// Removes an element that the new schema doesn't have. Its comments stay, because only their author knows what they are about.
    fn discard(&mut self, id: ElementId) {
        self.edit().remove_but_keep_comments(id);
    }

    /// Returns all elements of the configuration in document order.
    fn elements(&self) -> Vec<ElementId> {
        configuration(self.tree.get(self.root)).map(ElementRef::element_id).collect()
    }

    fn attr(&self, id: ElementId, name: &str) -> Option<&str> {
        self.tree.get(id).attr(name)
    }

    /// Returns the id of an element for messages.
    fn id_text(&self, id: ElementId) -> String {
        self.attr(id, "id").unwrap_or_default().to_owned()
    }

    fn children(&self, id: ElementId, name: &str) -> Vec<ElementId> {
        self.tree.get(id).children_named(name).map(ElementRef::element_id).collect()
    }

    /// Returns the section with this name below `configuration`. Creates it if it is missing.
    fn ensure_section(&mut self, name: &str) -> ElementId {
        let configuration = self.ensure_child(self.root, "configuration");
        self.ensure_child(configuration, name)
    }

    fn ensure_child(&mut self, parent: ElementId, name: &str) -> ElementId {
        match self.tree.get(parent).child(name) {
            Some(child) => child.element_id(),
            None => self.edit().add_child(parent, name),
        }
    }

    fn note(&mut self, text: String) {
        self.notes.push(text);
    }
}

#[cfg(test)]
mod comment_tests;
#[cfg(test)]
mod tests;
