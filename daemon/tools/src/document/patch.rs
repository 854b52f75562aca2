//! Patches in the form that `crm_diff` writes.

use pengine::Cib;
use pengine::cib::{ElementId, ElementRef};

use super::version_of;
use super::xpath::step;
use crate::session::ToolError;

/// Applies a patch. The document must have the version that the patch was made from.
pub(crate) fn apply(cib: &mut Cib, patch: ElementRef<'_>) -> Result<(), ToolError> {
    if patch.name() != "diff" || patch.attr("format") != Some("2") {
        return Err(ToolError::unusable("that is no patch of crm_diff, a <diff format=\"2\">"));
    }
    let source = patch.child("version").and_then(|version| version.child("source"));
    let (present, made_from) = (version_of(cib.root()), source.map(version_of));
    // The state may have changed since, but patches don't include it.
    let configuration = |version: pengine_control::Version| (version.admin_epoch, version.epoch);
    if let Some(source) = made_from.filter(|source| configuration(*source) != configuration(present)) {
        return Err(ToolError::outdated(format_args!("the patch was made from version {source}, but the CIB is at {present}")));
    }
    patch.children_named("change").try_for_each(|change| carry_out(cib, change))
}

fn carry_out(cib: &mut Cib, change: ElementRef<'_>) -> Result<(), ToolError> {
    let path = change.attr("path").unwrap_or_default();
    // The daemon itself counts versions, and keeps the state.
    if path == "/cib" || path.starts_with("/cib/status") {
        return Ok(());
    }
    let target =
        find(cib, path).ok_or_else(|| ToolError::no_such(format_args!("the patch changes {path}, which is not there")))?;
    match change.attr("operation") {
        Some("create") => {
            for element in change.children() {
                let new = cib.tree_mut().add_copy(Some(target), element);
                put(cib, new, target, change);
            }
        }
        Some("delete") => cib.tree_mut().remove(target),
        Some("move") => {
            if let Some(parent) = cib.element(target).parent().map(ElementRef::element_id) {
                cib.tree_mut().move_to(target, parent);
                put(cib, target, parent, change);
            }
        }
        Some("modify") => {
            for attribute in change.child("change-list").into_iter().flat_map(ElementRef::children) {
                let name = attribute.attr("name").unwrap_or_default();
                match attribute.attr("operation") {
                    Some("unset") => cib.tree_mut().unset(target, name),
                    _ => cib.tree_mut().set(target, name, attribute.attr("value").unwrap_or_default()),
                }
            }
        }
        other => return Err(ToolError::unusable(format_args!("a patch can't '{}'", other.unwrap_or_default()))),
    }
    Ok(())
}

/// Moves the last child of an element to the position in a change.
fn put(cib: &mut Cib, child: ElementId, parent: ElementId, change: ElementRef<'_>) {
    let position = change.attr("position").and_then(|text| text.parse().ok());
    let next = position.and_then(|position: usize| cib.element(parent).children().nth(position)).map(ElementRef::element_id);
    if let Some(next) = next {
        cib.tree_mut().move_before(child, next);
    }
}

/// The element at a path.
fn find(cib: &Cib, path: &str) -> Option<ElementId> {
    let mut rest = path.strip_prefix("/cib")?;
    let mut at = cib.root();
    while !rest.is_empty() {
        // An id may contain a slash, so the path can't be split at slashes.
        let next = at.children().find_map(|child| {
            let rest = rest.strip_prefix(&step(child))?;
            (rest.is_empty() || rest.starts_with('/')).then_some((child, rest))
        });
        (at, rest) = next?;
    }
    Some(at.element_id())
}
