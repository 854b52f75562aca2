//! Changes of the document itself: a new configuration, or changes of single elements.

use pengine::Cib;
use pengine::cib::storable::check_element;
use pengine::cib::{ElementId, ElementRef};
use pengine_control::Refusal;

use super::Editor;
use super::short_list;
use crate::core::own_schema::parse_noting_schema;
use crate::rejection::{Rejection, SEE_CONFIGURATION};

/// The sections of a configuration.
pub const SECTIONS: [&str; 10] = [
    "crm_config",
    "nodes",
    "resources",
    "constraints",
    "fencing-topology",
    "op_defaults",
    "rsc_defaults",
    "tags",
    "alerts",
    "acls",
];
/// Elements whose ids refer to others.
const REFERENCES: [&str; 3] = ["role", "resource_ref", "obj_ref"];

/// Parses the document that will replace the present one.
pub(super) fn replacement(xml: &str) -> Result<Cib, Rejection> {
    parse_noting_schema(xml).map_err(|error| Rejection::UnreadableConfiguration(error.to_string()))
}

/// Makes the changes of a patch in order, or none of them.
pub(super) fn apply(editor: &mut Editor<'_>, xml: &str) -> Result<(), Rejection> {
    // The parser needs a whole document. The element around the patch changes only the column in errors.
    let wrapped = Cib::parse(format!("<cib validate-with=\"none\">{xml}</cib>"));
    let patch = wrapped.map_err(|error| Rejection::UnreadablePatch(error.to_string()))?;
    // `modify` calls itself for each level.
    check_element(patch.root())?;
    let mut steps: Vec<ElementRef<'_>> = Vec::new();
    for element in patch.root().children().filter(|element| element.name() != "status") {
        match element.name() {
            "patch" => steps.extend(element.children()),
            _ => steps.push(element),
        }
    }
    if steps.is_empty() {
        return Err(Rejection::EmptyPatch);
    }
    steps.into_iter().try_for_each(|step| carry_out(editor, step))
}

fn carry_out(editor: &mut Editor<'_>, step: ElementRef<'_>) -> Result<(), Rejection> {
    match step.name() {
        "create" => {
            let parent = step.attr("parent").unwrap_or_default();
            let parent = place(editor, parent)?;
            step.children().try_for_each(|element| create(editor, parent, element))
        }
        "modify" => step.children().try_for_each(|element| {
            let present = find(editor, element)?;
            modify(editor, present, element);
            Ok(())
        }),
        "delete" => step.children().try_for_each(|element| {
            let present = find(editor, element)?;
            editor.tree().remove(present);
            Ok(())
        }),
        other => Err(Rejection::UnknownPatchStep(other.to_owned())),
    }
}

/// The element that gets the new ones: the one with this id, or else the section with this name.
fn place(editor: &mut Editor<'_>, parent: &str) -> Result<ElementId, Rejection> {
    if let Some(element) = editor.with_id(parent) {
        return Ok(element);
    }
    if SECTIONS.contains(&parent) {
        return Ok(editor.section(parent));
    }
    let what = "element or section".to_owned();
    Err(Refusal::Unknown { what, id: parent.to_owned(), known: short_list(SECTIONS.into_iter()) }.into())
}

fn create(editor: &mut Editor<'_>, parent: ElementId, element: ElementRef<'_>) -> Result<(), Rejection> {
    for id in element.descendants().filter(|new| !REFERENCES.contains(&new.name())).filter_map(ElementRef::id) {
        if editor.configuration().any(|at| at.id() == Some(id) && !REFERENCES.contains(&at.name())) {
            return Err(Rejection::DuplicateId(id.to_owned()));
        }
    }
    editor.tree().add_copy(Some(parent), element);
    Ok(())
}

/// The present element that an element of a patch means.
fn find(editor: &Editor<'_>, element: ElementRef<'_>) -> Result<ElementId, Rejection> {
    let Some(id) = element.id() else {
        return Err(Rejection::MissingId(element.name().to_owned()));
    };
    let (name, wanted) = (element.name(), Some(id));
    let mut alike = editor.configuration().filter(|at| at.name() == name && at.id() == wanted).map(ElementRef::element_id);
    let (element, same_id, id) = (name.to_owned(), editor.with_id(id), id.to_owned());
    match (alike.next(), alike.next(), same_id) {
        (Some(only), None, _) => Ok(only),
        (Some(_), Some(_), _) => Err(Rejection::AmbiguousId { element, id }),
        (None, _, Some(other)) => Err(Rejection::IdOfAnother { element, id, found: editor.get(other).name().to_owned() }),
        (None, _, None) => {
            Err(Refusal::Unknown { what: format!("<{name}> with the id"), id, known: SEE_CONFIGURATION.to_owned() }.into())
        }
    }
}

/// Sets the given attributes, changes children with known ids in the same way, and adds the others.
pub fn modify(editor: &mut Editor<'_>, present: ElementId, element: ElementRef<'_>) {
    for (name, value) in element.attributes() {
        editor.tree().set(present, name, value);
    }
    for child in element.children() {
        let same = same_below(editor.tree().get(present), child);
        match same {
            Some(same) => modify(editor, same, child),
            None => {
                editor.tree().add_copy(Some(present), child);
            }
        }
    }
}

/// The child with the same name and id.
fn same_below(parent: ElementRef<'_>, element: ElementRef<'_>) -> Option<ElementId> {
    let mut children = parent.children();
    children.find(|at| at.name() == element.name() && at.id() == element.id()).map(ElementRef::element_id)
}
