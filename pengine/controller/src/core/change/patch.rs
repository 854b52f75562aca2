//! Changes of the document itself: a new configuration, or changes of single elements.

use pengine::Cib;
use pengine::cib::storable::check_element;
use pengine::cib::{ElementId, ElementRef};
use pengine_control::Refusal;

use super::Editor;
use super::short_list;
use crate::core::own_schema::parse_noting_schema;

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
pub(super) fn replacement(xml: &str) -> Result<Cib, Refusal> {
    parse_noting_schema(xml).map_err(|error| invalid(format!("the configuration is not valid: {error}")))
}

fn invalid(reason: String) -> Refusal {
    Refusal::Invalid { reason }
}

/// Makes the changes of a patch in order, or none of them.
pub(super) fn apply(editor: &mut Editor<'_>, xml: &str) -> Result<(), Refusal> {
    // The parser needs a whole document. The element around the patch changes only the column in errors.
    let wrapped = Cib::parse(format!("<cib validate-with=\"none\">{xml}</cib>"));
    let patch = wrapped.map_err(|error| invalid(format!("the patch is not valid: {error}")))?;
    // `modify` calls itself for each level.
    check_element(patch.root()).map_err(|problem| invalid(problem.to_string()))?;
    let mut steps: Vec<ElementRef<'_>> = Vec::new();
    for element in patch.root().children().filter(|element| element.name() != "status") {
        match element.name() {
            "patch" => steps.extend(element.children()),
            _ => steps.push(element),
        }
    }
    if steps.is_empty() {
        return Err(invalid("the patch changes nothing; it needs <create>, <modify> or <delete>".to_owned()));
    }
    steps.into_iter().try_for_each(|step| carry_out(editor, step))
}

fn carry_out(editor: &mut Editor<'_>, step: ElementRef<'_>) -> Result<(), Refusal> {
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
        other => Err(invalid(format!("a patch consists of <create>, <modify> and <delete>, not of <{other}>"))),
    }
}

/// The element that gets the new ones: the one with this id, or else the section with this name.
fn place(editor: &mut Editor<'_>, parent: &str) -> Result<ElementId, Refusal> {
    if let Some(element) = editor.with_id(parent) {
        return Ok(element);
    }
    if SECTIONS.contains(&parent) {
        return Ok(editor.section(parent));
    }
    let what = "element or section".to_owned();
    Err(Refusal::Unknown { what, id: parent.to_owned(), known: short_list(SECTIONS.into_iter()) })
}

fn create(editor: &mut Editor<'_>, parent: ElementId, element: ElementRef<'_>) -> Result<(), Refusal> {
    for id in element.descendants().filter(|new| !REFERENCES.contains(&new.name())).filter_map(ElementRef::id) {
        if editor.configuration().any(|at| at.id() == Some(id) && !REFERENCES.contains(&at.name())) {
            return Err(invalid(format!("an element with the id '{id}' already exists; modify it, or choose another id")));
        }
    }
    editor.tree().add_copy(Some(parent), element);
    Ok(())
}

/// The present element that an element of a patch means.
fn find(editor: &Editor<'_>, element: ElementRef<'_>) -> Result<ElementId, Refusal> {
    let Some(id) = element.id() else {
        return Err(invalid(format!("<{}> has no id to find it by", element.name())));
    };
    let (name, wanted) = (element.name(), Some(id));
    let mut alike = editor.configuration().filter(|at| at.name() == name && at.id() == wanted).map(ElementRef::element_id);
    match (alike.next(), alike.next(), editor.with_id(id)) {
        (Some(only), None, _) => Ok(only),
        (Some(_), Some(_), _) => Err(invalid(format!(
            "there are several <{name} id=\"{id}\">, and a patch can't tell them apart; use 'pengine cib replace'"
        ))),
        (None, _, Some(other)) => Err(invalid(format!("'{id}' is the id of <{}>, not of <{name}>", editor.get(other).name()))),
        (None, _, None) => {
            let (what, known) = (format!("<{name}> with the id"), "see 'pengine cib query'".to_owned());
            Err(Refusal::Unknown { what, id: id.to_owned(), known })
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
