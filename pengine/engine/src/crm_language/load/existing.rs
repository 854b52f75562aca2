//! What a configuration has already.

use rustc_hash::FxHashMap;

use super::{Command, Loader, named_ids};
use crate::cib::edit::is_resource;
use crate::cib::{EditableCib, ElementId, ElementRef};
use crate::crm_language::command::CommandKind;

/// The elements that commands can name.
#[derive(Debug, Default)]
pub(super) struct Existing {
    /// Resources, templates, constraints and so on by id.
    pub by_id: FxHashMap<String, ElementId>,
    /// Nodes by id and by name.
    pub nodes: FxHashMap<String, ElementId>,
}

impl Existing {
    pub fn of(cib: &EditableCib) -> Self {
        let mut existing = Self::default();
        for (kind, element) in elements(cib) {
            if kind == CommandKind::Node {
                existing.nodes.extend(
                    [element.id(), element.attr("uname")]
                        .into_iter()
                        .flatten()
                        .map(|name| (name.to_owned(), element.element_id())),
                );
            } else if let Some(id) = element.id() {
                existing.by_id.insert(id.to_owned(), element.element_id());
            }
        }
        existing
    }
}

/// The names of the nodes, sorted.
pub(in crate::crm_language) fn node_names(cib: &EditableCib) -> Vec<String> {
    let nodes = cib.section("nodes").into_iter().flat_map(|section| section.children().filter_map(|node| node.attr("uname")));
    let mut names: Vec<String> = nodes.map(str::to_owned).collect();
    names.sort_unstable();
    names
}

/// All elements of a configuration that a command can make, also resources in other ones.
pub(in crate::crm_language) fn elements(cib: &EditableCib) -> Vec<(CommandKind, ElementRef<'_>)> {
    let mut found = Vec::new();
    let sections = cib.section("configuration").into_iter().flat_map(ElementRef::children);
    for section in sections {
        if let Some(kind) = CommandKind::of_element(section.name(), "configuration") {
            found.push((kind, section));
            continue;
        }
        // Groups, clones and bundles have resources inside.
        let mut open: Vec<ElementRef<'_>> = section.children().collect();
        open.reverse();
        while let Some(element) = open.pop() {
            if let Some(kind) = CommandKind::of_element(element.name(), section.name()) {
                found.push((kind, element));
                let inside: Vec<ElementRef<'_>> = element.children().filter(|child| is_resource(child.name())).collect();
                open.extend(inside.into_iter().rev());
            }
        }
    }
    found
}

/// Removes everything that commands can make, except the nodes.
pub(super) fn clear(cib: &mut EditableCib) {
    let unwanted = elements(cib).into_iter().filter(|(kind, _)| *kind != CommandKind::Node);
    let unwanted: Vec<ElementId> = unwanted.map(|(_, element)| element.element_id()).collect();
    unwanted.into_iter().for_each(|element| cib.tree_mut().remove(element));
}

impl Loader<'_> {
    /// Removes what no command names. Members of a removed group or clone stay, if a command names them.
    pub(super) fn remove_unnamed(&mut self, commands: &[Command]) {
        let named = named_ids(commands, self.draft);
        let nodes: Vec<&str> = commands
            .iter()
            .filter(|command| command.kind == CommandKind::Node)
            .flat_map(|command| {
                let node = self.draft.get(command.element);
                [node.id(), node.attr("uname")].into_iter().flatten()
            })
            .collect();
        let all: Vec<(CommandKind, ElementId, bool)> = elements(&self.cib)
            .into_iter()
            .map(|(kind, element)| {
                let is_named = if kind == CommandKind::Node {
                    [element.id(), element.attr("uname")].into_iter().flatten().any(|name| nodes.contains(&name))
                } else {
                    named.contains(super::id_of(kind, element))
                };
                (kind, element.element_id(), is_named || is_set(kind) && !self.replaces_options)
            })
            .collect();
        let resources = self.cib.section_mut("resources");
        for (_, element, _) in all.into_iter().filter(|(.., stays)| !stays) {
            let members: Vec<ElementId> = self
                .cib
                .element(element)
                .children()
                .filter(|child| is_resource(child.name()))
                .map(ElementRef::element_id)
                .collect();
            members.into_iter().for_each(|member| self.cib.tree_mut().move_to(member, resources));
            self.ids.release(self.cib.element(element));
            self.cib.tree_mut().remove(element);
        }
        self.existing = Existing::of(&self.cib);
    }
}

/// Whether elements of this kind are sets of options, which stay.
fn is_set(kind: CommandKind) -> bool {
    matches!(kind, CommandKind::Property | CommandKind::ResourceDefaults | CommandKind::OperationDefaults)
}
