//! Patches in the form that `crm_diff` writes.

use pengine::Cib;
use pengine::cib::{ElementId, ElementRef};

use super::xpath::step;
use super::{epochs, version_of};
use crate::session::ToolError;

/// Applies a patch to a CIB. That must have the version that the patch was made from, if the patch names one.
pub(crate) fn apply(cib: &mut Cib, patch: ElementRef<'_>) -> Result<(), ToolError> {
    let version = |name| patch.child("version").and_then(|version| version.child(name)).map(version_of);
    let (root, present) = (cib.root().element_id(), version_of(cib.root()));
    // The state may have changed since.
    if let Some(source) = version("source").filter(|source| epochs(*source) != epochs(present)) {
        return Err(ToolError::outdated(format_args!("the patch was made from version {source}, but the CIB is at {present}")));
    }
    if let Some(target) = version("target").filter(|target| target.admin_epoch > present.admin_epoch) {
        cib.tree_mut().set(root, "admin_epoch", &target.admin_epoch.to_string());
    }
    // The other attributes of the root belong to the daemon.
    changes(patch)?.filter(|change| change.attr("path") != Some("/cib")).try_for_each(|change| carry_out(cib, root, change))
}

/// Applies a patch to any element of a document.
pub(crate) fn apply_changes(cib: &mut Cib, top: ElementId, patch: ElementRef<'_>) -> Result<(), ToolError> {
    changes(patch)?.try_for_each(|change| carry_out(cib, top, change))
}

fn changes(patch: ElementRef<'_>) -> Result<impl Iterator<Item = ElementRef<'_>>, ToolError> {
    if patch.name() != "diff" || patch.attr("format") != Some("2") {
        return Err(ToolError::unusable("that is no patch of crm_diff, a <diff format=\"2\">"));
    }
    Ok(patch.children_named("change"))
}

fn carry_out(cib: &mut Cib, top: ElementId, change: ElementRef<'_>) -> Result<(), ToolError> {
    let path = change.attr("path").unwrap_or_default();
    let Some(target) = find(cib.element(top), path) else {
        // Histories come and go, and what is gone needs no removal.
        let is_needless = change.attr("operation") == Some("delete") || path.contains("/lrm[");
        return if is_needless {
            Ok(())
        } else {
            Err(ToolError::no_such(format_args!("the patch changes {path}, which is not there")))
        };
    };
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
    if let Some(next) = next.filter(|&next| next != child) {
        cib.tree_mut().move_before(child, next);
    }
}

/// The element at a path.
fn find(top: ElementRef<'_>, path: &str) -> Option<ElementId> {
    let (mut at, mut rest) = (top, path.strip_prefix(&step(top))?);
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
