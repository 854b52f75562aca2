//! Adds, changes and removes single elements of a configuration.

use pengine::Cib;
use pengine::cib::{ElementId, ElementRef};

use crate::session::ToolError;
use pengine_controller::core::change::{Editor, SECTIONS, merge};
use pengine_controller::core::section;

/// Adds an element to a section. If it is the section itself, adds everything in it.
pub(crate) fn create(cib: &mut Cib, scope: Option<&str>, element: ElementRef<'_>) -> Result<(), ToolError> {
    let scope = scope.filter(|scope| SECTIONS.contains(scope));
    let section = scope.or_else(|| SECTIONS.contains(&element.name()).then(|| element.name()));
    let section = section.ok_or_else(|| ToolError::usage("say by --scope which section of the configuration it belongs to"))?;
    if element.name() == section {
        return element.children().try_for_each(|child| create(cib, Some(section), child));
    }
    if find(cib, element)?.is_some() {
        return Err(ToolError::exists(format_args!("there is {} already", named(element))));
    }
    let mut editor = Editor::new(cib);
    let section = editor.section(section);
    editor.tree().add_copy(Some(section), element);
    Ok(())
}

/// Sets the attributes of the element with this name and id, and changes its children in the same way. Missing children are
/// added.
pub(crate) fn modify(cib: &mut Cib, scope: Option<&str>, element: ElementRef<'_>, may_create: bool) -> Result<(), ToolError> {
    let mut values = element.descendants().flat_map(ElementRef::attributes).map(|(_, value)| value);
    if let Some(value) = values.find(|value| value.ends_with("++") || value.contains("+=")) {
        return Err(ToolError::usage(format_args!("'{value}' would have to be added up, which is not supported; write the sum")));
    }
    match find(cib, element)? {
        Some(present) => {
            merge(&mut Editor::new(cib), present, element);
            Ok(())
        }
        None if may_create => create(cib, scope, element),
        None => Err(missing(element)),
    }
}

/// Replaces the element with the same name and id. Nothing outside the scope changes: of a whole document, only that section
/// counts.
pub(crate) fn replace(cib: &mut Cib, scope: Option<&str>, mut element: ElementRef<'_>) -> Result<(), ToolError> {
    if let Some(scope) = scope.filter(|_| element.name() == "cib") {
        let given = element.child(scope).or_else(|| element.child("configuration")?.child(scope));
        element = given.ok_or_else(|| ToolError::no_such(format_args!("the new document has no <{scope}>")))?;
    }
    let present = find(cib, element)?.ok_or_else(|| missing(element))?;
    let mut above = std::iter::successors(Some(cib.element(present)), |inner| inner.parent());
    if let Some(scope) = scope.filter(|&scope| !above.any(|outer| outer.name() == scope)) {
        return Err(ToolError::no_such(format_args!("there is no {} in <{scope}>; check --scope", named(element))));
    }
    let tree = cib.tree_mut();
    let Some(parent) = tree.get(present).parent().map(ElementRef::element_id) else { return Err(missing(element)) };
    let new = tree.add_copy(Some(parent), element);
    tree.move_before(new, present);
    tree.remove(present);
    Ok(())
}

/// Removes the element with the same name and id, if it has all these attributes. Otherwise does nothing.
pub(crate) fn delete(cib: &mut Cib, element: ElementRef<'_>) -> Result<(), ToolError> {
    let is_alike = |at: ElementRef<'_>| element.attributes().all(|(name, value)| at.attr(name) == Some(value));
    if let Some(present) = find(cib, element)?.filter(|&present| is_alike(cib.element(present))) {
        cib.tree_mut().remove(present);
    }
    Ok(())
}

/// The element of the configuration with the same name and id. A section needs only the name.
fn find(cib: &Cib, element: ElementRef<'_>) -> Result<Option<ElementId>, ToolError> {
    let name = element.name();
    if name == "cib" || name == "status" {
        return Err(ToolError::usage(format_args!("only the configuration can be changed in that way, not <{name}>")));
    }
    if name == "configuration" || SECTIONS.contains(&name) {
        return Ok(section(cib, name).map(ElementRef::element_id));
    }
    if element.id().is_none() {
        return Err(ToolError::usage(format_args!("<{name}> has no id to find it by")));
    }
    let configuration = cib.root().child("configuration").into_iter().flat_map(ElementRef::descendants);
    let mut alike = configuration.filter(|at| at.name() == name && at.id() == element.id());
    Ok(alike.next().map(ElementRef::element_id))
}

fn missing(element: ElementRef<'_>) -> ToolError {
    ToolError::no_such(format_args!("there is no {}", named(element)))
}

fn named(element: ElementRef<'_>) -> String {
    match element.id() {
        Some(id) => format!("<{}> with the id '{id}'", element.name()),
        None => format!("<{}>", element.name()),
    }
}
