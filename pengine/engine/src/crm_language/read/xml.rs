//! `xml ELEMENT`: what the language has no words for (LANG-55).

use std::ops::Range;

use super::Command;
use crate::cib::edit::is_resource;
use crate::cib::{ElementId, ElementRef, Tree, parse_tree};
use crate::crm_language::command::CommandKind;
use crate::crm_language::error::{Expected, Failure, Problem};
use crate::crm_language::words::{CommandText, Word};

/// The XML of a command, with its place in the command.
pub(super) fn source(text: &CommandText) -> Option<Range<usize>> {
    let start = text.text.len() - text.text.trim_start().len();
    let rest = text.text.get(start..)?;
    let end = rest.find([' ', '\t']).unwrap_or(rest.len());
    rest.get(..end).filter(|word| word.eq_ignore_ascii_case("xml")).map(|_| start + end..text.text.len())
}

/// Reads the element. Quotation marks have no effect.
pub(super) fn read(source: Range<usize>, text: &CommandText, comments: &[String], draft: &mut Tree) -> Result<Command, Failure> {
    let span = text.span();
    let place = text.place(source.clone());
    let xml = text.text.get(source).unwrap_or_default().trim();
    if xml.is_empty() {
        return Err(Failure::new(Problem::Missing(Expected::Element), span.end..span.end));
    }
    let (tree, root) = parse_tree(xml.to_owned())
        .map_err(|error| Failure::new(Problem::NotXml { message: error.to_string() }, place.clone()))?;
    let top = tree.get(root);
    // Defaults stand in the element of their section.
    let (element, section) = match top.name() {
        "rsc_defaults" | "op_defaults" => (top.child("meta_attributes"), top.name()),
        // crmsh 4 writes defaults without the element around them.
        "meta_attributes" => (Some(top), if sets_operations(top) { "op_defaults" } else { "rsc_defaults" }),
        name => (
            Some(top),
            CommandKind::all()
                .find(|kind| kind.element() == name && kind.section() != "rsc_defaults" && kind.section() != "op_defaults")
                .map_or("", CommandKind::section),
        ),
    };
    let found = element.and_then(|element| Some((element, CommandKind::of_element(element.name(), section)?)));
    let Some((element, kind)) = found.filter(|(_, kind)| *kind != CommandKind::Monitor) else {
        return Err(Failure::new(Problem::UnknownElement { name: top.name().to_owned() }, place));
    };
    let copy = draft.add_copy(None, element);
    draft.add_comments_first(copy, comments);
    position_all(draft, copy, span.start);
    let members = if matches!(kind, CommandKind::Group | CommandKind::Clone | CommandKind::Master | CommandKind::Bundle) {
        let resources = element.children().filter(|child| is_resource(child.name()));
        resources.filter_map(ElementRef::id).map(|id| Word { text: id.to_owned(), span: place.clone() }).collect()
    } else {
        Vec::new()
    };
    Ok(Command { kind, element: copy, members, words: Vec::new(), span })
}

/// Whether defaults are for operations, and not for resources.
fn sets_operations(defaults: ElementRef<'_>) -> bool {
    const SETTINGS: [&str; 6] = ["timeout", "interval", "on-fail", "start-delay", "interval-origin", "record-pending"];
    let is_setting = |name: &str| SETTINGS.contains(&name);
    defaults.descendants().any(|element| element.name() == "op_expression" || element.attr("name").is_some_and(is_setting))
}

fn position_all(tree: &mut Tree, top: ElementId, at: usize) {
    let all: Vec<ElementId> = tree.get(top).descendants().map(ElementRef::element_id).collect();
    all.into_iter().for_each(|element| tree.set_position(element, at));
}
