//! Finds out whether a text gives an element again (LANG-73).

use super::Writer;
use crate::cib::edit::is_resource;
use crate::cib::{ElementRef, Tree};
use crate::crm_language::command::CommandKind;
use crate::crm_language::load::{defines_id, fill_in_targets, node_names, usual_id};
use crate::crm_language::read::{Language, read_command};
use crate::crm_language::words::commands;

/// No command makes elements inside each other that are deeper than this.
const MAX_DEPTH: usize = 8;

impl Writer<'_> {
    /// Reads a text again, and compares the result with the element. Ids of inner elements and the order of elements don't matter.
    pub fn gives(&self, text: &str, kind: CommandKind, element: ElementRef<'_>) -> bool {
        let found = commands(text);
        let [command] = found.as_slice() else { return false };
        let mut draft = Tree::default();
        let language = Language { dialect: self.dialect, provider: &|_| None };
        let Ok(read) = read_command(command, &[], &mut draft, language, &mut Vec::new()) else { return false };
        if kind == CommandKind::FencingTopology {
            fill_in_targets(&mut draft, read.element, &node_names(self.cib));
        }
        if draft.get(read.element).id().is_none()
            && let Some(id) = usual_id(kind)
        {
            draft.set(read.element, "id", id);
        }
        read.kind == kind && self.described(element, 0) == self.described(draft.get(read.element), 0)
    }

    /// Describes an element so that equal ones have the same text. `None` if it is too deep for the language.
    fn described(&self, element: ElementRef<'_>, depth: usize) -> Option<String> {
        if depth > MAX_DEPTH {
            return None;
        }
        let keeps_id = depth == 0 || !defines_id(element);
        let is_target_role = element.attr("name") == Some("target-role");
        let is_role = |name: &str| matches!(name, "role" | "rsc-role" | "with-rsc-role") || is_target_role && name == "value";
        let attributes = element.attributes().filter(|(name, _)| *name != "id" || keeps_id);
        let mut attributes: Vec<String> = attributes
            .map(|(name, text)| format!("{name}={:?}", if is_role(name) { self.dialect.role(text) } else { text }))
            .collect();
        if depth == 0 && element.name() == "node" && element.attr("id").is_none() {
            attributes.push(format!("id={:?}", element.attr("uname").unwrap_or_default()));
        }
        attributes.sort_unstable();
        let mut children = Vec::new();
        for child in element.children().filter(|child| !is_resource(child.name())) {
            children.push(self.described(child, depth + 1)?);
        }
        if element.name() != "resource_set" {
            children.sort_unstable();
        }
        // The comments of the command itself stand before it.
        let comments: Vec<&str> = if depth == 0 { Vec::new() } else { comments_in(element).collect() };
        Some(format!("{}({}){comments:?}[{}]", element.name(), attributes.join(" "), children.join(",")))
    }
}

/// The comments directly in an element.
pub(super) fn comments_in(element: ElementRef<'_>) -> impl Iterator<Item = &str> {
    element.children().flat_map(ElementRef::comments_before).chain(element.comments_at_end())
}
