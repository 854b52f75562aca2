//! Adds, changes and removes single elements of a configuration.

use pengine::Cib;
use pengine::cib::{ElementId, ElementRef, Tree};

use crate::session::ToolError;
use pengine_controller::core::change::{Editor, SECTIONS, merge};
use pengine_controller::core::{section, set_own_schema};

/// Adds an element to a section. If it is the section itself, adds everything in it.
pub(crate) fn create(cib: &mut Cib, scope: Option<&str>, element: ElementRef<'_>) -> Result<(), ToolError> {
    if element.name() == "configuration" {
        return element.children().try_for_each(|section| create(cib, None, section));
    }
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
    match find(cib, element)? {
        Some(present) => modify_element(cib, present, element),
        None if may_create => create(cib, scope, element),
        None => Err(missing(element)),
    }
}

/// The same for an element that is found already. `epoch="epoch++"` and `score="score+=5"` add to a number.
pub(crate) fn modify_element(cib: &mut Cib, present: ElementId, element: ElementRef<'_>) -> Result<(), ToolError> {
    let mut wanted = Tree::default();
    let top = wanted.add_copy(None, element);
    let mut open = vec![(top, Some(cib.element(present)))];
    while let Some((id, old)) = open.pop() {
        let sum = |(name, value): (&str, &str)| {
            let step = value
                .strip_prefix(name)
                .and_then(|rest| if rest == "++" { Some(1) } else { rest.strip_prefix("+=")?.parse().ok() })?;
            let number: i64 = old.and_then(|old| old.attr(name)?.parse().ok()).unwrap_or(0);
            Some((name.to_owned(), number.saturating_add(step).to_string()))
        };
        let sums: Vec<(String, String)> = wanted.get(id).attributes().filter_map(sum).collect();
        sums.iter().for_each(|(name, value)| wanted.set(id, name, value));
        let same = |child: ElementRef<'_>| old?.children().find(|at| at.name() == child.name() && at.id() == child.id());
        open.extend(wanted.get(id).children().map(|child| (child.element_id(), same(child))));
    }
    if element.attr("validate-with").is_some() {
        set_own_schema(cib, None);
    }
    merge(&mut Editor::new(cib), present, wanted.get(top));
    Ok(())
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
    replace_element(cib, present, element)
}

/// Puts an element in the place of another one.
pub(crate) fn replace_element(cib: &mut Cib, present: ElementId, element: ElementRef<'_>) -> Result<(), ToolError> {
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
    let found = if element.id().is_none() && element.attributes().next().is_some() && element.name() != "cib" {
        cib.root().descendants().find(|&at| at.name() == element.name() && is_alike(at)).map(ElementRef::element_id)
    } else {
        find(cib, element)?.filter(|&present| is_alike(cib.element(present)))
    };
    if let Some(present) = found {
        if present == cib.root().element_id() {
            return Err(ToolError::usage("<cib> can't be removed; --erase empties the configuration"));
        }
        cib.tree_mut().remove(present);
    }
    Ok(())
}

/// The element with the same name and id. A section needs only the name.
fn find(cib: &Cib, element: ElementRef<'_>) -> Result<Option<ElementId>, ToolError> {
    let name = element.name();
    if name == "cib" {
        return Ok(Some(cib.root().element_id()));
    }
    if name == "status" {
        return Err(ToolError::usage("<status> as a whole can't be changed; name an element in it"));
    }
    if name == "configuration" || SECTIONS.contains(&name) {
        return Ok(section(cib, name).map(ElementRef::element_id));
    }
    if element.id().is_none() {
        return Err(ToolError::usage(format_args!("<{name}> has no id to find it by")));
    }
    let mut alike = cib.root().descendants().filter(|at| at.name() == name && at.id() == element.id());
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
